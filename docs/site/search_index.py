"""A hook of MkDocs that makes the search lead to the users' pages first."""

import json
import re
from pathlib import Path

FOUND_BY_TITLE_ONLY = ("CHANGELOG.",)


def words_by_location(overview: str) -> dict[str, str]:
    """What people look for, by the first link in its row of the overview's first table."""
    table = overview.split("| If you are looking for |")[1].split("\n\n")[0]
    rows = re.findall(r"^\| ([^|:]+)[^|]*\| .*?\]\((.+?)\)", table, re.MULTILINE)
    return {link.replace(".md", ".html"): words.strip() for words, link in rows}


def on_post_build(config: dict[str, str]) -> None:
    # The theme of Debian 12 cannot weigh pages, so the text and the sections are left out.
    file = Path(config["site_dir"], "search", "search_index.json")
    index = json.loads(file.read_text(encoding="utf-8"))
    words = words_by_location(Path(config["docs_dir"], "index.md").read_text(encoding="utf-8"))
    entries = []
    for entry in index["docs"]:
        # A word in a title weighs a thousand times as much as one in the text.
        if entry["location"] in words:
            entry["title"] = words[entry["location"]]
        if not entry["location"].startswith(FOUND_BY_TITLE_ONLY):
            entries.append(entry)
        elif "#" not in entry["location"]:
            entries.append(entry | {"text": ""})
    file.write_text(json.dumps(index | {"docs": entries}), encoding="utf-8")
