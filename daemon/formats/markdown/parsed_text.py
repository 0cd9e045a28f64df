"""Parses the text of a note into its passages and the roles of its lines.

A long text is parsed in chunks, whose results are cached. So after an edit only the
chunks around it are parsed. The content of a line decides whether a chunk ends there.
The last block of a chunk may go on, so the next chunk begins with it.
"""

import re
from collections.abc import Hashable, Sequence
from functools import partial
from typing import TYPE_CHECKING, Final
from zlib import crc32

import msgspec

from daemon.formats.markdown.block_parser import parse_blocks
from daemon.formats.markdown.line_roles import (
    BLANK,
    HIDDEN,
    LineKind,
    LineRole,
    block_roles,
    is_blank,
)
from daemon.formats.markdown.parse_cache import ParseCache
from daemon.formats.markdown.passages import Passages

if TYPE_CHECKING:
    from markdown_it.token import Token

_LINE: Final = re.compile(r"[^\r\n]*+(?:\r\n?|\n)|[^\r\n]++")
_LONG_TEXT: Final = 16_000
_MIN_LINES: Final = 8
_MEAN_LINES: Final = 8
"""The mean number of lines that a chunk has beyond `_MIN_LINES`."""
_MAX_LINES: Final = 100
_GROWTH: Final = 8
_END: Final = "\n\n***\n"
"""Sentinel appended to a text. If the last block swallows it, that block
is unclosed.
"""
_KINDS: Final = {
    "paragraph_open": LineKind.TEXT,
    "heading_open": LineKind.TEXT,
    "list_item_open": LineKind.ITEM,
    "blockquote_open": LineKind.QUOTE,
    "hr": LineKind.RULE,
    "html_block": LineKind.HTML,
    "fence": LineKind.CODE,
    "code_block": LineKind.CODE,
    "formula": LineKind.CODE,
}


class ParsedText(msgspec.Struct):
    """The passages and line roles of a text, or of one chunk."""

    passages: Passages = msgspec.field(default_factory=Passages)
    roles: list[LineRole] = []
    """One for each of its `markdown_lines`."""

    @property
    def begins_with_title(self) -> bool:
        """Whether a heading of the first level stands before all else."""
        first = next((each for each in self.roles if each is not BLANK), BLANK)
        return first.level == 1 and bool(first.name)


type KnownChunks = dict[tuple[str, Hashable], ParsedText]
"""A caller's own cache of parsed chunks, without a size limit."""


def _estimated_bytes(chunk: ParsedText) -> int:
    return 700 + 60 * len(chunk.roles) + sum(map(len, chunk.passages.texts))


_CHUNKS: Final = ParseCache[ParsedText](4_000_000, _estimated_bytes)


def markdown_lines(text: str) -> list[str]:
    """Return the lines of a text with their ends: LF, CR LF or CR."""
    return _LINE.findall(text)


def parse(
    text: str, *, has_indented_code: bool = True, known: KnownChunks | None = None
) -> ParsedText:
    """Parse a text. With `known`, which is filled, no chunk is parsed a second time."""
    lines = markdown_lines(text)
    if len(text) < _LONG_TEXT and known is None:
        return _parsed_chunk(lines, has_indented_code=has_indented_code, is_last=True)
    known = {} if known is None else known
    whole, least = ParsedText(), _MIN_LINES
    while (start := len(whole.roles)) < len(lines):
        end = _chunk_end(lines, start + least)
        own, is_last = lines[start:end], end == len(lines)
        key = "".join(own), (has_indented_code, is_last)
        if key not in known:
            parse_chunk = partial(
                _parsed_chunk, own, has_indented_code=has_indented_code, is_last=is_last
            )
            known[key] = _CHUNKS.get(*key, parse_chunk)
        chunk = known[key]
        whole.passages.extend(chunk.passages)
        whole.roles += chunk.roles
        least = _MIN_LINES if chunk.roles else _GROWTH * len(own)
    return whole


def _chunk_end(lines: Sequence[str], least: int) -> int:
    most = min(len(lines), least + _MAX_LINES)
    for at in range(least, most):
        if crc32(lines[at].encode(errors="replace")) % _MEAN_LINES == 0:
            return at
    return most


def _parsed_chunk(
    lines: Sequence[str], *, has_indented_code: bool, is_last: bool
) -> ParsedText:
    """Return the blocks of some lines; the last one only if the text ends with it."""
    reader, text = _ChunkReader(lines), "".join(lines) + (_END if is_last else "")
    parse_blocks(text, reader.take, has_indented_code=has_indented_code)
    if is_last:
        reader.finish()
    return reader.parsed


def _is_open_fence(token: Token, span: Sequence[int]) -> bool:
    """Whether a fence has only one line besides its content."""
    return token.type == "fence" and token.content.count("\n") == span[1] - span[0] - 1


class _ChunkReader:
    """Collects the tokens of each top-level block, until the next one begins."""

    def __init__(self, lines: Sequence[str]) -> None:
        self.parsed = ParsedText()
        self._lines = lines
        self._first = BLANK
        self._passages = Passages()
        self._code: set[int] = set()
        self._ends_in_open_fence = False

    def take(self, tokens: list[Token]) -> None:
        for at, token in enumerate(tokens):
            if token.map is None:
                continue
            kind = _KINDS.get(token.type)
            if kind is not None and token.level == (kind is LineKind.ITEM):
                self._end_block(token.map[0])
                self._first = LineRole(kind, begins_block=True)
            self._ends_in_open_fence = _is_open_fence(token, token.map)
            if kind is LineKind.CODE:
                start = len(self.parsed.roles)
                self._code.update(range(token.map[0] - start, token.map[1] - start))
            elif token.type == "inline":
                self._take_text(tokens[at - 1], token.content)

    def _take_text(self, opening: Token, text: str) -> None:
        if opening.type != "heading_open":
            self._passages.add_paragraph(text)
            return
        is_top = opening.tag == "h1" and opening.level == 0
        self._passages.add_heading(text, is_top=is_top)
        if opening.level == 0 and "\n" not in text:
            level = int(opening.tag[1])
            self._first = LineRole(
                LineKind.HEADING, begins_block=True, level=level, name=text
            )

    def finish(self) -> None:
        """End the last block of a text, which is open if it has taken in `_END`."""
        roles = self.parsed.roles
        roles += (BLANK if is_blank(e) else HIDDEN for e in self._lines[len(roles) :])
        self.parsed.passages.extend(self._passages)

    def _end_block(self, end: int) -> None:
        roles = self.parsed.roles
        is_open = self._ends_in_open_fence and self._first.kind is LineKind.ITEM
        first = HIDDEN if is_open else self._first
        roles += block_roles(self._lines[len(roles) : end], first, self._code)
        self.parsed.passages.extend(self._passages)
        self._passages, self._code = Passages(), set()
