"""Splits Markdown into the blocks that a merge never cuts.

A block is one line, a fenced block or a table. Empty lines are not blocks, but the gaps
between them: they say nothing about which passages belong together.

A CommonMark parser would not do. It joins the lines of a paragraph, reads Logseq's
outlines as code, and devices with different versions of it would merge differently.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from typing import Final

from crdt.yjs.text_difference import lines_of

_HEADING: Final = re.compile(r"(#{1,6})\s")
_BULLET: Final = r"(?:[-*+]|\d{1,9}[.)])"
_ITEM: Final = re.compile(rf"\s*+{_BULLET}\s")
_BOX: Final = re.compile(r"^(\s*+[-*+] )\[.\]")
_OPENING: Final = re.compile(
    rf"[\s>]*+(?:{_BULLET} ++)?"
    r"(`{3,}+(?!.*`)|~{3,}+|\$\$(?!.*\$\$)|<!--(?!.*-->))"
)
_DELIMITER: Final = re.compile(r"[\s>]*+\|?(?>\s*+:?-++:?\s*+(?:\||$))++\s*")
_PROPERTY: Final = re.compile(
    r"\s*+([\w.-]++(?=::\s)|(?:SCHEDULED|DEADLINE)(?=: <)|<!--SR(?=:))"
)
_MARKUP: Final = re.compile(r"^\s*\d+[.)]\s|</?\w+>|\[!\w+\]")
_WORD: Final = re.compile(r"[^\W_]|[^\s\x00-\x7f]")
_BOLD_LABEL: Final = re.compile(r"(\*\*|__)\*?[^*_]++(?<![.!\u3002\uff01])\*?\1:?")
_LABEL_DEPTH: Final = 7
_TEXT_DEPTH: Final = 8
_MAX_INDENT: Final = 64
_PROPERTY_DEPTH: Final = _TEXT_DEPTH + _MAX_INDENT + 2


class BlockKind(Enum):
    """The syntactic kind of a block."""

    TEXT = auto()
    HEADING = auto()
    ITEM = auto()
    QUOTE = auto()
    FENCE = auto()
    """Code, a formula or an HTML comment of several lines."""
    TABLE = auto()
    CODE = auto()
    """A line inside a fenced block."""
    ROW = auto()
    """A line inside a table."""


@dataclass(slots=True, eq=False)
class TextBlock:
    """A block of one version of a text."""

    text: str
    kind: BlockKind
    index: int
    key: str
    """The comparison key, equal for blocks with the same content."""
    before: str | None = None
    """The empty lines before it; None at the start of the text."""
    after: str | None = None
    depth: int = _TEXT_DEPTH
    """The nesting depth. A block's parent is the nearest shallower block above it."""
    parent: TextBlock | None = None
    is_in_comment: bool = False
    """Whether it stands between lines of `%%`, where plugins keep their data."""
    is_in_loose_list: bool = False
    """Whether an empty line parts it from an item before or after it."""
    property_name: str = ""
    """The name of the inline property in this line, if it allows only one value."""

    @property
    def has_words(self) -> bool:
        """Whether it is more than markup, such as a rule or an empty list item."""
        return _WORD.search(_MARKUP.sub("", self.text)) is not None

    @property
    def begins_section(self) -> bool:
        """Whether it is a heading, or a bold line that stands for one."""
        return self.depth <= _LABEL_DEPTH

    def ancestors(self) -> Iterator[TextBlock]:
        """Yield the items and headings above it, the nearest first."""
        block = self
        while block.parent is not None:
            block = block.parent
            yield block


def markdown_blocks(text: str) -> list[TextBlock]:
    """Return the blocks of a text whose last line is terminated."""
    blocks = _with_gaps(_split(lines_of(text)))
    previous, is_in_comment = None, False
    for block in blocks:
        block.property_name = _property_name(block, previous)
        block.depth = _depth(block, previous)
        above: list[TextBlock] = [previous, *previous.ancestors()] if previous else []
        block.parent = next((e for e in above if e.depth < block.depth), None)
        if block.before and previous and previous.kind is block.kind is BlockKind.ITEM:
            previous.is_in_loose_list = block.is_in_loose_list = True
        is_in_comment ^= block.key.startswith("%%") and block.key.count("%%") == 1
        block.is_in_comment, previous = is_in_comment, block
    return blocks


def plain_blocks(lines: Iterable[str], kind: BlockKind) -> list[TextBlock]:
    """Return the lines inside a fenced block or a table as blocks."""
    return _with_gaps((line, kind) for line in lines)


def unticked(line: str) -> str:
    """Return a task with an empty checkbox, and any other line as it is."""
    return _BOX.sub(r"\1[ ]", line)


def is_unclosed_fence(block: TextBlock) -> bool:
    """Whether a block is the first line of a fenced block that never ends."""
    return block.kind is not BlockKind.FENCE and _OPENING.match(block.text) is not None


def _is_delimiter_row(line: str) -> bool:
    """Whether a line is the one below the header of a table."""
    return "|" in line and _DELIMITER.fullmatch(line) is not None


def _with_gaps(parts: Iterable[tuple[str, BlockKind]]) -> list[TextBlock]:
    blocks, gap = list[TextBlock](), list[str]()
    for text, kind in parts:
        if text.isspace():
            gap.append(text)
            continue
        block = TextBlock(text, kind, len(blocks), text.rstrip())
        if blocks:
            block.before = blocks[-1].after = "".join(gap)
        blocks.append(block)
        gap = []
    return blocks


def _split(lines: Sequence[str]) -> Iterator[tuple[str, BlockKind]]:
    at = 0
    unclosed: dict[str, int] = {}  # the shortest fence of each sign that has no end
    while at < len(lines):
        end, kind = at + 1, _line_kind(lines[at])
        if opening := _OPENING.match(lines[at]):
            fence = opening[1]
            if len(fence) < unclosed.get(fence[0], len(fence) + 1):
                if closed := _fence_end(lines, end, fence):
                    end, kind = closed, BlockKind.FENCE
                elif fence != "$$":  # that search ends with the paragraph
                    unclosed[fence[0]] = len(fence)
        elif "|" in lines[at] and end < len(lines) and _is_delimiter_row(lines[end]):
            end, kind = end + 1, BlockKind.TABLE
            while end < len(lines) and _is_row(lines[end]):
                end += 1
        yield "".join(lines[at:end]), kind
        at = end


def _fence_end(lines: Sequence[str], start: int, fence: str) -> int | None:
    for at in range(start, len(lines)):
        signs = lines[at].lstrip(" \t>").rstrip()
        if fence == "<!--" and "-->" in signs:
            return at + 1
        if signs.startswith(fence) and not signs.strip(fence[0]):
            return at + 1
        if fence == "$$" and (not signs or fence in signs):
            return at + 1 if signs else None
    return None


def _is_row(line: str) -> bool:
    return "|" in line and _line_kind(line) in (BlockKind.TEXT, BlockKind.QUOTE)


def _line_kind(line: str) -> BlockKind:
    if _HEADING.match(line):
        return BlockKind.HEADING
    if _ITEM.match(line):
        return BlockKind.ITEM
    return BlockKind.QUOTE if _is_quoted(line) else BlockKind.TEXT


def _is_quoted(text: str) -> bool:
    return text.lstrip().startswith(">")


def _property_name(block: TextBlock, previous: TextBlock | None) -> str:
    """Return the name of the Logseq property or flashcard schedule in a line, or "".

    Elsewhere, `name:: value` is a field of Dataview, which may be repeated.
    """
    found = _PROPERTY.match(block.text)
    if found is None:
        return ""
    is_of_page = previous is None or (previous.property_name and not block.before)
    return found[1] if is_of_page or block.text[0] in " \t<" else ""


def _depth(block: TextBlock, previous: TextBlock | None) -> int:
    if block.kind is BlockKind.HEADING:
        return len(block.text) - len(block.text.lstrip("#"))
    if _BOLD_LABEL.fullmatch(block.key):
        return _LABEL_DEPTH
    if block.property_name:
        return _PROPERTY_DEPTH
    start = block.text[:_MAX_INDENT].expandtabs(4)[:_MAX_INDENT]
    continues_quote = (
        previous is not None
        and not block.before
        and _is_quoted(previous.text)
        and _is_quoted(block.text)
    )
    return _TEXT_DEPTH + len(start) - len(start.lstrip(" ")) + continues_quote
