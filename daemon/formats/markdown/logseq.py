"""Interprets Logseq pages where their rules differ from Obsidian's.

A graph of Logseq has its pages in the folder `pages` and its days in `journals`. There
a tag is a link to the page of that name, and links may lead to single blocks.
"""

import posixpath
import re
from collections import Counter
from datetime import date
from typing import Final
from urllib.parse import unquote

import msgspec

from crdt.properties.days import logseq_name, read_day
from daemon.formats.markdown.links import FoundLinks, MarkdownLink

_PROPERTY: Final = re.compile(r"(?:- )?([A-Za-z][\w./-]{0,99}):: *(.*)")
_BLOCK: Final = re.compile(r"^[ \t]*(?:- )?id:: ([0-9a-f-]{36})[ \t]*$", re.MULTILINE)
_REFERENCE: Final = re.compile(r"\(\([0-9a-f-]{36}\)\)")
_LONG_TAG: Final = re.compile(r"(?<!\S)#\[\[([^\[\]\n]{1,200})\]\]")
_NAME: Final = re.compile(r"#?\[\[(.+?)\]\]|#?([^,\uff0c\s\[][^,\uff0c]*)")
"""An entry of a list of pages. It has brackets if a comma is part of the name."""
_MAX_PROPERTIES: Final = 100


class LogseqPage(msgspec.Struct, frozen=True):
    """The title, names and journal date of a Logseq page."""

    title: str
    """Its property `title`, else its name; that of a day is spelled out."""
    file_name: str
    """Without the escapes that Logseq has for `/` and other signs."""
    names: list[str]
    """All names by which links may mean the page: its own, and those of its blocks."""
    day: date | None
    """The day of a page in the journal."""
    properties: dict[str, str]


def is_page(path: str) -> bool:
    """Whether the note at `path` lies where Logseq has its pages or its journal."""
    return posixpath.basename(posixpath.dirname(path)) in {"pages", "journals"}


def page_of(path: str, body: str, title: str = "") -> LogseqPage:
    """Return the page in the note at `path` (without `.md`).

    `title` is that of its front matter.
    """
    parent, name = posixpath.split(path)
    properties = _properties(body)
    day = read_day(name) if posixpath.basename(parent) == "journals" else None
    file_name = unquote(name.replace("___", "/"))
    own_name = file_name if day is None else logseq_name(day)
    title = title or properties.get("title") or own_name
    aliases = _NAME.findall(properties.get("alias", ""))
    others = [(bracketed or plain).strip() for bracketed, plain in aliases]
    blocks = _BLOCK.findall(body) if "id:: " in body else []
    names = [title, own_name, *others, *(f"(({block}))" for block in blocks)]
    return LogseqPage(title, file_name, names, day, properties)


def block_references(body: str) -> list[str]:
    """Return the block references `((id))`, in the form of `LogseqPage.names`."""
    return _REFERENCE.findall(body) if "((" in body else []


def adapted(found: FoundLinks, body: str) -> FoundLinks:
    """Apply Logseq's rules to `found`: `#[[name]]` is a tag, and tags and block
    references are also links if their target exists.
    """
    links, tags = Counter(found.links), [*found.tags]
    for tag in _LONG_TAG.findall(body) if "#[[" in body else ():
        link = MarkdownLink(tag, is_relative=False)
        if links[link] > 0:
            links[link] -= 1
            tags.append(tag)
    names = [*tags, *block_references(body)]
    links.update(MarkdownLink(n, is_relative=False, is_tentative=True) for n in names)
    return msgspec.structs.replace(found, links=dict(+links), tags=tags)


def _properties(body: str) -> dict[str, str]:
    """Return the properties of a page: the lines `name:: value` at its begin."""
    found: dict[str, str] = {}
    for line in body.lstrip().split("\n", _MAX_PROPERTIES)[:_MAX_PROPERTIES]:
        match = _PROPERTY.match(line.strip())
        if match is None:
            break
        found[match[1].lower()] = match[2]
    return found
