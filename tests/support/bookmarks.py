"""Builds the content of Obsidian's `bookmarks.json`."""

import re


def bookmarks(outline):
    """Return the settings for an outline such as `a G( b c2 )`.

    A capital is a group. The first letter decides the time, so `c2` is `c` renamed.
    """
    levels = [[]]
    for name in re.findall(r"\w+|\)", outline):
        ctime = 1_767_225_600_000 + ord(name[0])
        if name == ")":
            levels.pop()
        elif name[0].isupper():
            group = {"type": "group", "ctime": ctime, "items": [], "title": name}
            levels[-1].append(group)
            levels.append(group["items"])
        else:
            levels[-1].append({"type": "file", "ctime": ctime, "path": name})
    return {"items": levels[0]}
