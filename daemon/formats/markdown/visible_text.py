"""Reduces a note to the blocks that a reader sees, as other people may get them.

Rules of this file:
1. Comments, properties, embeds, hidden HTML, tags, addresses and commands of plugins
   are left out, in any syntax. In doubt, text is left out. `OMISSION` stands for a part
   that the note's reader may see.
2. A link becomes a `VISIBLE_LINK`, whatever its syntax was, so that the caller can
   decide about each name. A link to the web keeps only its words.
3. The time is linear: a text that needs too many parses loses its end.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import accumulate, groupby, pairwise
from typing import TYPE_CHECKING, Final, Literal

import msgspec

from crdt.properties import front_matter
from daemon.formats.markdown.block_parser import parse_blocks
from daemon.formats.markdown.comment_callouts import comment_lines
from daemon.formats.markdown.parse_cache import ParseCache
from daemon.formats.markdown.passages import begins_table, reference_name
from daemon.formats.markdown.visible_inline import (
    OMISSION,
    InlineReader,
    as_written,
    has_markup,
    restored,
    without_note_names,
)

if TYPE_CHECKING:
    from markdown_it.token import Token

type _Kind = Literal["text", "table", "code", "rule"]

_MAX_PARSES: Final = 8
_SPARE_CHARACTERS: Final = 300_000
"""Extra characters to parse beyond `_MAX_PARSES`, which short notes may need."""
_CONTROLS: Final = re.compile(
    r"[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069\ufeff]"
)
_EMPTY_LINES: Final = re.compile(r"\n\n++")
_MARKERS: Final = r"(?>[ \t]*+(?:>|[-*+](?=\s)|\d{1,9}[.)](?=\s)))*+[ \t]*+"
_LINE_START: Final = re.compile(_MARKERS)
_DEFINITION: Final = re.compile(
    rf"^{_MARKERS}\[([^\[\]\n]++)\]:[ \t]*+<?([^\s>]*+)", re.MULTILINE
)
_FIELD_LINE: Final = re.compile(
    rf"{_MARKERS}(?:[^\s:`$\[(][^:`$\[(\n]{{0,60}}::(?:\s|$)|(?P<tight>[\w-]++::))"
)
"""Matches a `name:: value` line. If `tight`, it may be prose about `std::vector`."""
_FIELD: Final = re.compile(r"\([\w *-]{1,60}::[^()\n]{0,999}\)|(?<!\S)\^[\w-]++[ \t]*$")
_ADDRESS: Final = re.compile(r"\b\w++://[^\s|\x01-\x03]*[^\s|\x01-\x03.,;:)*]")
_APP_ADDRESS: Final = re.compile(rf"(?!https?:){_ADDRESS.pattern}")
"""A URL other than HTTP(S), which may reveal a file name."""
_PLUGIN: Final = re.compile(
    r"(?!objective-|run-)\w++-|dataview|datacore|query|tasks|base\b|button|mermaid|toc"
    r"|embed|leaflet|tracker|chart|ccard|cardlink|dbfolder|yaml:|todoist|timeline",
    re.IGNORECASE,
)
"""Plugins replace the code in these languages, so a reader does not see it."""


class VisibleBlock(msgspec.Struct, frozen=True):
    """A paragraph, list item, heading, table, rule or block of code, as Markdown."""

    text: str
    kind: _Kind = "text"
    separator: str = "\n\n"
    """Stands between the block before and this one."""
    level: int = 0
    """The heading level, or 0 for other blocks."""
    heading: str = ""
    """The line of a heading with wiki links, and without marks of omissions."""


class _Passage(msgspec.Struct, frozen=True):
    start: int
    type: str = "text"
    """`text`, `comment`, or a token type: `fence`, `code_block`, `formula` or `hr`."""
    level: int = 0
    language: str = ""
    is_closed: bool = False


_BLOCKS: Final = ParseCache[Sequence[VisibleBlock]](
    16_000_000, lambda blocks: 500 + sum(150 + len(each.text) for each in blocks)
)
"""A cache: each tick in a preview and each list of posts rereads hundreds of notes."""


def visible_blocks(body: str) -> Sequence[VisibleBlock]:
    """Return the blocks of a body without their hidden parts; none is empty."""
    return _BLOCKS.get(body, None, lambda: _read_blocks(body))


def line_markers(text: str) -> str:
    """Return the indentation and the signs of quotes and lists that begin a text."""
    found = _LINE_START.match(text)
    return found[0] if found else ""


def _read_blocks(body: str) -> list[VisibleBlock]:
    text = _CONTROLS.sub("", re.sub(r"\r\n?", "\n", body))
    while (rest := front_matter.split(text.lstrip("\n"))[1]) != text:
        text = rest
    # A definition counts wherever it stands, as a comment may mislead the parser.
    found = reversed(_DEFINITION.findall(text))
    definitions = {reference_name(name): target for name, target in found}
    reader, blocks = _BlockReader(text, definitions), list[VisibleBlock]()
    room = _MAX_PARSES * len(text) + _SPARE_CHARACTERS
    while reader.rest and (room := room - len(reader.rest)) >= 0:
        blocks += reader.blocks()
    return [*blocks, VisibleBlock(OMISSION)] if reader.rest else blocks


def _passages(text: str) -> list[_Passage]:
    """Return the blocks of a text, each up to the next one; the last marks the end."""
    lines = text.split("\n")
    starts = [0, *accumulate(len(each) + 1 for each in lines)]
    found, fenced = {0: _Passage(0)}, set[int]()

    def take(tokens: list[Token]) -> None:
        for token in (each for each in tokens if each.map and each.type != "inline"):
            first, end = (min(starts[at], len(text)) for at in token.map or ())
            if token.type == "fence":
                fenced.update(range(*token.map or ()))
                line_ends = text[first:end].removesuffix("\n").count("\n")
                is_closed = len(token.content.splitlines()) < line_ends
                language = token.info.strip()
                found[first] = _Passage(first, token.type, 0, language, is_closed)
            elif token.type in ("code_block", "formula", "hr"):
                found[first] = _Passage(first, token.type)
            elif token.type == "heading_open" and token.markup.startswith("#"):
                found[first] = _Passage(first, level=len(token.markup))
            elif token.type in ("paragraph_open", "heading_open", "html_block"):
                found[first] = _Passage(first)
            else:
                continue
            found[end] = _Passage(end)

    parse_blocks(text, take, has_indented_code=True)
    found[len(text)] = _Passage(len(text))
    for start, end in pairwise(sorted(found)):
        if found[start].type == "text":  # the parser joins plain paragraphs
            for gap in _EMPTY_LINES.finditer(text, start, end):
                found.setdefault(gap.end(), _Passage(gap.end()))
    for comment in comment_lines(lines, fenced):
        start, end = starts[comment.start], min(starts[comment.stop], len(text))
        for at in comment:
            found.pop(starts[at], None)
        found[start] = _Passage(start, "comment")
        found.setdefault(end, _Passage(end))
    return [found[at] for at in sorted(found)]


class _BlockReader:
    """Reads a text, and stops where a comment or a formula has misled the parser."""

    def __init__(self, text: str, definitions: dict[str, str]) -> None:
        self.rest = text
        """The text that is still to be parsed."""
        self._definitions = definitions
        self._separator = "\n"
        self._are_fences_paired = True

    def blocks(self) -> Iterator[VisibleBlock]:
        text, self.rest = self.rest, ""
        inline = InlineReader(text, self._definitions)
        for passage, following in pairwise(_passages(text)):
            start, end = passage.start, following.start
            if start > inline.read_until:
                self._follow_line(text[text.rfind("\n", 0, start - 1) + 1 : start])
            if passage.type == "formula" and start >= inline.read_until:
                yield from self._prose(inline.read(start, text.index("$$", start) + 2))
            first = max(start, inline.read_until)
            if not text[first:end].strip():
                continue
            if passage.type == "comment":
                inline.read(first, end)  # a `%%` in it may hide more
                inline.read_until = max(inline.read_until, end)
            elif passage.type == "text":
                level = passage.level if first == start else 0
                yield from self._prose(inline.read(first, end), level)
            elif first > start:
                self.rest = text[first:].lstrip(" ").removeprefix("\n")
                return
            elif passage.type == "hr":
                yield self._block("***", "rule")
            else:
                yield self._code(passage, text[start:end].rstrip(), inline)

    def _follow_line(self, line: str) -> None:
        """Put a blank line before the next block if `line` is one, also in a quote."""
        if not line.strip("> \t\n") and self._separator != "\n\n":
            self._separator = f"\n{line.rstrip()}\n"

    def _block(self, text: str, kind: _Kind) -> VisibleBlock:
        separator, self._separator = self._separator, "\n"
        return VisibleBlock(text, kind, separator)

    def _code(self, passage: _Passage, code: str, inline: InlineReader) -> VisibleBlock:
        """Return a block of code; an omission if its author may take it for prose."""
        is_fence = passage.type == "fence"
        self._are_fences_paired &= passage.is_closed or not is_fence
        is_shown = not _PLUGIN.match(passage.language) and code.count("%%") <= 1
        is_certain = is_fence and self._are_fences_paired
        if not is_certain and has_markup(code.replace("```", "")):
            inline.read(passage.start, passage.start + len(code))  # may open a comment
            is_shown = False
        if is_shown:
            return self._block(without_note_names(code), "code")
        return self._block(line_markers(code) * is_fence + OMISSION, "text")

    def _prose(self, text: str, level: int = 0) -> Iterator[VisibleBlock]:
        for is_table, lines in groupby(_lines_of(text), lambda each: each[1]):
            joined = "\n".join(line for line, _ in lines)
            shown = restored(_ADDRESS.sub(OMISSION, joined))
            block = self._block(shown, "table" if is_table else "text")
            heading = as_written(_APP_ADDRESS.sub("", joined)) if level else ""
            yield msgspec.structs.replace(block, level=level, heading=heading)


def _lines_of(text: str) -> Iterator[tuple[str, bool]]:
    """Yield each line but fields and definitions, and whether it is in a table."""
    is_in_table = False
    for line, below in pairwise([*text.split("\n"), ""]):
        if definition := _DEFINITION.match(line):
            if definition[1].startswith("^") or below.strip()[:1] not in ("", "["):
                yield OMISSION, False
            return  # a footnote may go on in the following lines
        under = below.removeprefix(line_markers(below)).strip()
        is_in_table = begins_table(line, under) or (is_in_table and "|" in line)
        shown = _FIELD.sub("", line).rstrip()
        if field := _FIELD_LINE.match(line):
            shown = line_markers(line) + OMISSION if field["tight"] else ""
        if _LINE_START.fullmatch(f"{shown} ") is None:
            yield shown, is_in_table or shown.lstrip("> \t").startswith("| ")
