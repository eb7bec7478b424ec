"""A hook of MkDocs that makes the search find sections by the words that people use."""

import json
import re
from pathlib import Path

# These pages have nearly every word, and the answer to none.
FOUND_BY_TITLE_ONLY = ("index.", "CHANGELOG.")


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
        if not entry["location"].startswith(FOUND_BY_TITLE_ONLY):
            entries.append(entry)
        elif "#" not in entry["location"]:
            entries.append(entry | {"text": ""})
    file.write_text(json.dumps(index | {"docs": entries}), encoding="utf-8")
