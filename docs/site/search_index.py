"""A hook of MkDocs that keeps the developers' pages from crowding the users' pages out of the search results."""

import json
from pathlib import Path

FOUND_BY_TITLE_ONLY = ("dev/", "CONTRIBUTING.", "CHANGELOG.")


def on_post_build(config: dict[str, str]) -> None:
    # The theme of Debian 12 cannot weigh pages, so the text and the sections are left out.
    file = Path(config["site_dir"], "search", "search_index.json")
    index = json.loads(file.read_text(encoding="utf-8"))
    entries = []
    for entry in index["docs"]:
        if not entry["location"].startswith(FOUND_BY_TITLE_ONLY):
            entries.append(entry)
        elif "#" not in entry["location"]:
            entries.append(entry | {"text": ""})
    file.write_text(json.dumps(index | {"docs": entries}), encoding="utf-8")
