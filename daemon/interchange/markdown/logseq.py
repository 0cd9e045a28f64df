"""Says what a page of Logseq means where that is not the same as in Obsidian.

A graph of Logseq has its pages in the folder `pages` and its days in `journals`. There
a tag is a link to the page of that name, and links may lead to single blocks.
"""

import re
from collections import Counter
from datetime import date
from typing import Final
from urllib.parse import unquote

import msgspec

from daemon.interchange.days import logseq_name, read_day
from daemon.interchange.markdown.links import FoundLinks, MarkdownLink

_PROPERTY: Final = re.compile(r"(?:- )?([A-Za-z][\w./-]{0,99}):: *(.*)")
_BLOCK: Final = re.compile(r"^[ \t]*(?:- )?id:: ([0-9a-f-]{36})[ \t]*$", re.MULTILINE)
_REFERENCE: Final = re.compile(r"\(\([0-9a-f-]{36}\)\)")
_LONG_TAG: Final = re.compile(r"(?<!\S)#\[\[([^\[\]\n]{1,200})\]\]")
_MAX_PROPERTIES: Final = 100


class LogseqPage(msgspec.Struct, frozen=True):
    """What Logseq knows of a page."""

    title: str
    names: list[str]
    """All names by which links may mean the page: its own, and those of its blocks."""
    day: date | None
    """The day of a page in the journal."""
    properties: dict[str, str]


def page_of(path: str, body: str) -> LogseqPage | None:
    """Return the page in the note at `path` (without `.md`); None if it is no page."""
    parent, _, name = path.rpartition("/")
    folder = parent.rpartition("/")[2]
    if folder not in {"pages", "journals"}:
        return None
    properties = _properties(body)
    day = read_day(name) if folder == "journals" else None
    own_name = unquote(name.replace("___", "/")) if day is None else logseq_name(day)
    title = properties.get("title") or own_name
    others = (properties.get("alias") or "").split(",")
    blocks = _BLOCK.findall(body) if "id:: " in body else []
    names = [title, own_name, *others, *(f"(({block}))" for block in blocks)]
    return LogseqPage(title, names, day, properties)


def adapted(found: FoundLinks, body: str) -> FoundLinks:
    """Return the links and tags of a page as Logseq means them."""
    links, tags = Counter(found.links), [*found.tags]
    for tag in _LONG_TAG.findall(body) if "#[[" in body else ():
        link = MarkdownLink(tag, is_relative=False)
        if links[link] > 0:
            links[link] -= 1
            tags.append(tag)
    names = [*tags, *(_REFERENCE.findall(body) if "((" in body else ())]
    links.update(MarkdownLink(n, is_relative=False, is_tentative=True) for n in names)
    return FoundLinks(found.heading, dict(+links), tags)


def _properties(body: str) -> dict[str, str]:
    """Return the properties of a page: the lines `name:: value` at its begin."""
    found: dict[str, str] = {}
    for line in body.lstrip().split("\n", _MAX_PROPERTIES)[:_MAX_PROPERTIES]:
        match = _PROPERTY.match(line.strip())
        if match is None:
            break
        found[match[1].lower()] = match[2]
    return found
