"""Finds the links in a JSON export of Roam Research.

Its pages have a `title`, and their blocks a `string`. Both may refer to pages as
`[[title]]`, `#title`, `#[[title]]` or `title::`, and to blocks as `((uid))`.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any, Final

from crdt.graph.commands import PutEdge
from daemon.formats.foreign.rows import FileGraph
from daemon.formats.graphml_reader import LINK
from daemon.formats.records import RecordFailure
from daemon.formats.unconverted import Unconverted
from fractality_client.messages import Message

_MAX_TITLE: Final = 1_000
_MAX_NESTING: Final = 16
_CODE: Final = re.compile(r"```.*?(?:```|\Z)|`[^`]*`", re.DOTALL)
_BRACKETS: Final = re.compile(r"\[\[|\]\]")
_TAG: Final = re.compile(r"(?<![^\s(*^])#([\w/@:-]+(?:\.[\w/@:-]+)*|\.[\w-]+)")
_ATTRIBUTE: Final = re.compile(rf"([^\n]{{1,{_MAX_TITLE}}}?)::")
_MARKUP: Final = re.compile(
    r"\{\{(?:\[\[)?([\w/-]{1,40})|(\^\^)[^^\n]++\^\^|(__)[^_\n]++__"
)
"""Components such as `{{table}}`, highlights and italics: Markdown has other signs."""
_BLOCK: Final = re.compile(r"\(\(([\w-]{1,64})\)\)")


class RoamLinks:
    """Collects the pages and references of one file."""

    def __init__(self) -> None:
        self._pages: dict[str, str] = {}
        """The key of each page, by its title."""
        self._texts: list[tuple[str, str]] = []
        """(key, text) of each page or block that may contain references."""
        self._has_blocks = False
        self._unconverted = Unconverted()

    def add(self, key: str, fields: Mapping[str, Any]) -> None:
        """Record a Roam page or block, which has become the node `key`."""
        title, block = fields.get("title"), fields.get("string")
        if isinstance(block, str):
            self._has_blocks = True
            for name, *signs in _MARKUP.findall(_CODE.sub(" ", block)):
                self._unconverted.add("{{" + name + "}}" if name else "".join(signs))
            if any(sign in block for sign in ("[[", "((", "#", "::")):
                self._texts.append((key, block))
        elif isinstance(title, str):
            self._pages.setdefault(title, key)
            if "[[" in title:
                self._texts.append((key, title))

    def add_edges(self, rows: FileGraph, remarks: list[str]) -> Iterator[RecordFailure]:
        """Add an edge for each reference to something in the file."""
        if not (self._has_blocks and self._pages):
            return
        remarks += self._unconverted.remarks()
        missing = 0
        for key, whole in self._texts:
            text = _CODE.sub(" ", whole)
            found = {each: self._pages.get(each) for each in _bracketed(text)}
            for uid in (each[1] for each in _BLOCK.finditer(text)):
                found[f"(({uid}))"] = uid if rows.has(uid) else None
            missing += sum(each is None for each in found.values())
            named = (self._pages.get(each) for each in _unbracketed(text))
            for target in dict.fromkeys((*found.values(), *named)):
                if target not in (None, key):
                    yield from rows.edges.take(PutEdge(key, target or "", LINK), key)
        if missing:
            remarks.append(
                Message(
                    "import.roam_links_missing",
                    "Links to pages or blocks that are not in this file have no edge:"
                    " {count:,}.",
                    count=missing,
                )
            )


def _bracketed(text: str) -> Iterator[str]:
    """Yield the titles in double brackets. A title may contain other titles."""
    starts: list[int] = []
    for match in _BRACKETS.finditer(text):
        if match[0] == "[[":
            starts = [*starts[-_MAX_NESTING:], match.end()]
        elif starts and 0 < match.start() - (start := starts.pop()) <= _MAX_TITLE:
            yield text[start : match.start()]


def _unbracketed(text: str) -> Iterator[str]:
    yield from (each[1] for each in _TAG.finditer(text))
    if attribute := _ATTRIBUTE.match(text):
        yield attribute[1].strip()
