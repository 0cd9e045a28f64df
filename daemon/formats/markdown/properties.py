"""Reads the title, tags, aliases and links in front matter, as Obsidian does."""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final

from daemon.formats.field_times import by_plain_names
from daemon.formats.markdown.links import MarkdownLink, wiki_links

_SEPARATORS: Final = re.compile(r"[,\s]+")
_TITLE: Final = re.compile(r"^title:[ \t]*+(.*?)[ \t]*(?:[ \t]#.*)?$", re.MULTILINE)


def title(fields: Mapping[str, Any], front: str) -> str:
    """Return the title as the person wrote it, whatever YAML takes it for."""
    value = fields.get("title")
    if value is None or isinstance(value, str):
        return value or ""
    written = _TITLE.search(front)
    return "" if written is None else written[1]


def tags(fields: Mapping[str, Any]) -> Iterator[str]:
    """Yield the tags: those of a text, or of a list of texts."""
    named = by_plain_names(fields)
    for value in (named.get("tags"), named.get("tag")):
        for text in value if isinstance(value, list) else [value]:
            if isinstance(text, str):
                yield from split_tags(text)


def split_tags(text: str) -> list[str]:
    """Split a string of tags at commas and spaces, even if it is a list item."""
    return _SEPARATORS.split(text)


def aliases(fields: Mapping[str, Any]) -> Iterator[str]:
    """Yield the other names of the note: those of a list, or of a text with commas."""
    named = by_plain_names(fields)
    for value in (named.get("aliases"), named.get("alias")):
        if isinstance(value, list):
            yield from (str(name) for name in value if isinstance(name, str | int))
        elif isinstance(value, str):
            yield from value.split(",")


def links(values: Iterable[Any]) -> Iterator[MarkdownLink]:
    """Yield the links in texts, at any depth."""
    for value in values:
        match value:
            case str() if "[[" in value:
                yield from wiki_links(value)
            case list():
                yield from links(value)
            case dict():
                yield from links(value.values())
            case _:
                pass
