"""A hook of MkDocs that makes the search find sections by the words that people use."""

import html
import json
import re
from pathlib import Path

# These pages have nearly every word, and the answer to none.
FOUND_BY_TITLE_ONLY = ("index.", "CHANGELOG.")
# The search cannot split Chinese into words, and their English words are on the English pages.
CHINESE = ".zh-CN."

MESSAGES_PAGE = "troubleshooting.html"
MESSAGE_ROW = re.compile(r'<tr>\n<td>("[^\n]*)</td>\n(.*?)</tr>', re.DOTALL)
# An entry of the index for each row that quotes a message, so that a pasted message finds its row.
messages: list[dict[str, str]] = []


def plain(markup: str) -> str:
    return html.unescape(re.sub(r"<.*?>", "", markup.replace("</td>", ".")))


def on_page_content(content: str, page, **_) -> str:
    def with_anchor(row: re.Match[str]) -> str:
        anchor = re.sub(r"\W+", "-", plain(row[1])).strip("-").lower()
        messages.append({"location": f"{MESSAGES_PAGE}#{anchor}", "title": plain(row[1]).replace('"', ""),
                         "text": plain(row[2])})
        return row[0].replace("<tr>", f'<tr id="{anchor}">')

    return MESSAGE_ROW.sub(with_anchor, content) if page.url == MESSAGES_PAGE else content


def titles_by_location(overview: str) -> dict[str, str]:
    """The texts of the links under the overview's common questions, by their targets."""
    links = re.findall(r"\[(.+?)\]\((.+?)\)", overview.split("\n## Common questions\n")[1])
    return {link.replace(".md", ".html"): text[0].upper() + text[1:] for text, link in links}


def on_post_build(config: dict[str, str]) -> None:
    # The theme of Debian 12 cannot weigh pages, so the text and the sections are left out.
    file = Path(config["site_dir"], "search", "search_index.json")
    index = json.loads(file.read_text(encoding="utf-8"))
    titles = titles_by_location(Path(config["docs_dir"], "index.md").read_text(encoding="utf-8"))
    entries = []
    for entry in index["docs"]:
        # A word in a title weighs a thousand times as much as one in the text.
        entry["title"] = titles.get(entry["location"], entry["title"])
        if not entry["location"].startswith(FOUND_BY_TITLE_ONLY) and CHINESE not in entry["location"]:
            entries.append(entry)
        elif "#" not in entry["location"]:
            entries.append(entry | {"text": ""})
    file.write_text(json.dumps(index | {"docs": entries + messages}), encoding="utf-8")
