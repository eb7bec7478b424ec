"""Hooks of MkDocs for what its strict mode does not check. Each fault is a warning, which fails a strict build."""

import logging
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit

log = logging.getLogger("mkdocs.checks")


class Page(HTMLParser):
    """The anchors of a built page, its links, and the files that a browser loads for it."""

    def __init__(self, file):
        super().__init__()
        self.anchors, self.links, self.loaded = set(), set(), set()
        self.feed(file.read_text(encoding="utf-8"))

    def handle_starttag(self, tag, attrs):
        for name, value in attrs:
            if name == "id":
                self.anchors.add(value)
            elif name in ("href", "src"):
                (self.links if tag == "a" else self.loaded).add(value)


def on_config(config):
    # That page names its styles by absolute paths, which are wrong unless the site is the root of its host.
    config["theme"].static_templates.discard("404.html")


def on_nav(nav, config, files):
    listed = {page.file.src_uri for page in nav.pages}
    for file in files.documentation_pages():
        if file.src_uri not in listed:
            log.warning("%s is not in the navigation; add it to docs/site/mkdocs.yml", file.src_uri)


def on_post_build(config):
    site = Path(config["site_dir"]).resolve()
    pages = {file: Page(file) for file in site.rglob("*.html")}
    for file, page in sorted(pages.items()):
        name = file.relative_to(site).with_suffix(".md")
        for address in sorted(page.links | page.loaded):
            url = urlsplit(address)
            target = (file.parent / unquote(url.path)).resolve() if url.path else file
            if url.scheme or url.netloc:
                if address in page.loaded:
                    log.warning("%s loads %s from another host; put the file into docs/", name, address)
            elif not target.exists() or not target.is_relative_to(site):
                log.warning("%s links to %s, which is not in the site", name, address)
            elif url.fragment and target in pages and unquote(url.fragment) not in pages[target].anchors:
                log.warning("%s links to %s, but that page has no such heading", name, address)
