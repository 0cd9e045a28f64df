"""Parts the text of a note into passages: the pieces in which links and tags count.

A passage is a paragraph, a heading or a cell of a table. What an editor does not show
as text is left out: code, HTML, and formulas that take whole lines. The comments of
Obsidian, between `%%`, are text: it finds links in them.

The blocks are those of CommonMark, found by markdown-it-py. Its rule for tables stays
off, because it would cut `[[a|b]]`.
"""

import re
from functools import cache
from itertools import islice, pairwise
from typing import TYPE_CHECKING, Final

import msgspec

if TYPE_CHECKING:
    from markdown_it import MarkdownIt
    from markdown_it.rules_block import StateBlock
    from markdown_it.token import Token

_MAX_NESTING: Final = 100
_PROSE: Final = re.compile(r"\n\n(?:[^\W\d_][^\n\r\[#$>]*+\n\n)++")
"""Paragraphs without a link, a tag or the end of a block: most of a note. One letter
can stand for them, and the parser takes time for each one."""
_BLANK_LINES: Final = re.compile(r"\A(?:[ \t]*+[\r\n])++")
_TOP_HEADING: Final = re.compile(
    r"(?:\A|[\r\n])[ \t]*+(?:#(?![^ \t\r\n])[^\r\n]*+|=++[ \t]*+(?![^\r\n]))"
)
"""A line that may be a heading of the first level, or may underline one."""
_TWO_LINES: Final = re.compile(r"[^\r\n]*+(?:\r\n?|\n)?[^\r\n]*+")
_UNDER_HEADER: Final = re.compile(
    r"\|?[ \t]*+:?-+:?[ \t]*+(?:\|[ \t]*+:?-+:?[ \t]*+)*+\|?$"
)
_CELL: Final = re.compile(r"(?:\[\[(?:[^\[\]]|\[[^\[\]]*\])*+\]\]|`[^`]*`|\\.|[^|])++")
_DEFINITION: Final = re.compile(r"\[([^\[\]^][^\[\]]*)\]:[ \t]*(?:<([^<>]*)>|(\S+))")
_ATTRIBUTE: Final = (
    r"\s+[A-Za-z_:][\w.:-]*+(?:\s*=\s*(?:[^\s\"'=<>`]++|'[^']*'|\"[^\"]*\"))?+"
)
HTML_TAG: Final = (
    rf"<(?:[A-Za-z][A-Za-z0-9-]*+(?:{_ATTRIBUTE})*+\s*/?|/[A-Za-z][A-Za-z0-9-]*\s*)>"
)


class Passages(msgspec.Struct):
    """The text of a note in its pieces."""

    texts: list[str] = []
    heading: str | None = None
    """The first heading, without its marks."""
    top_headings: int = 0
    """How many headings have the first level, outside of lists and quotes."""
    begins_with_heading: bool = False
    """Whether one of these stands before all else."""
    definitions: dict[str, str] = {}
    """Targets of reference definitions, `[name]: target`, by their names."""


def part(body: str, *, has_indented_code: bool = True) -> Passages:
    """Return the passages of `body`, in their order, without plain prose."""
    found = Passages()
    body = _PROSE.sub("\n\nx\n\n", _BLANK_LINES.sub("", body))
    parser = _parser(has_indented_code=has_indented_code)
    _take(found, parser.parse(body, {"found": found}))
    return found


def leading_lines(body: str) -> str:
    """Return the first two lines of `body` if they may hold a heading of level 1."""
    start = _TWO_LINES.match(_BLANK_LINES.sub("", body))
    return start[0] if start and _TOP_HEADING.search(start[0]) else ""


def may_have_top_headings(body: str) -> bool:
    """Whether several lines may be headings of level 1."""
    return len([*islice(_TOP_HEADING.finditer(body), 2)]) > 1


def reference_name(text: str) -> str:
    """Return the name of a reference definition, as others may write it."""
    return " ".join(text.split()).casefold()


@cache
def _parser(*, has_indented_code: bool) -> "MarkdownIt":
    from markdown_it import MarkdownIt  # slow, and a start does not need it

    parser = MarkdownIt("commonmark", {"maxNesting": _MAX_NESTING})
    # The rule for definitions would take footnotes, `[^1]: [[a]]`, for such.
    parser.disable(["inline", "text_join", "reference"])
    ends = ["paragraph", "blockquote", "list"]
    parser.block.ruler.before("fence", "formula", _formula, {"alt": ends})
    parser.block.ruler.before("code", "between", _between, {"alt": ["blockquote"]})
    if not has_indented_code:
        parser.disable("code")
    return parser


def _between(state: "StateBlock", _line: int, _end: int, silent: bool) -> bool:  # noqa: FBT001
    """Take the tokens before each block: a million of them would need a gigabyte.

    It also ends a quote at the first line without `>`. Else each quote would look at
    all lines up to a blank one, which takes quadratic time.
    """
    if not silent:
        _take(state.env["found"], state.tokens)
        state.tokens.clear()
    return silent


def _formula(state: "StateBlock", line: int, end: int, silent: bool) -> bool:  # noqa: FBT001
    """Pass over lines between `$$`; as with a fence, the last ones may lack."""

    def text(at: int) -> str:
        return state.src[state.bMarks[at] + state.tShift[at] : state.eMarks[at]]

    first = text(line)
    if not first.startswith("$$") or "$$" in first[2:] or state.is_code_block(line):
        return False
    if not silent:
        line += 1
        while line < end and (
            state.isEmpty(line) or state.sCount[line] >= state.blkIndent
        ):
            line += 1
            if text(line - 1).rstrip().endswith("$$"):
                break
        state.line = line
    return True


def _take(found: Passages, tokens: "list[Token]") -> None:
    for before, token in pairwise(tokens):
        if token.type != "inline":
            continue
        # With several lines it is more likely a paragraph with a rule below it.
        if before.type != "heading_open" or "\n" in token.content:
            _add_paragraph(found, token.content)
        elif token.content:
            _add_heading(found, before, token.content)


def _add_heading(found: Passages, opening: "Token", text: str) -> None:
    found.texts.append(text)
    found.heading = found.heading or text
    if opening.tag == "h1" and opening.level == 0:
        found.top_headings += 1
        found.begins_with_heading |= opening.map is not None and opening.map[0] == 0


def _add_paragraph(found: Passages, text: str) -> None:
    """Add a paragraph, which may begin with definitions or be a table."""
    if "|" not in text and "]:" not in text:
        found.texts.append(text)
        return
    lines = [line.strip() for line in text.split("\n")]
    at = 0
    while at < len(lines) and (definition := _DEFINITION.match(lines[at])):
        name = reference_name(definition[1])
        found.definitions.setdefault(name, definition[2] or definition[3])
        at += 1
    if at + 1 < len(lines) and "|" in lines[at] and _UNDER_HEADER.match(lines[at + 1]):
        while at < len(lines) and "|" in lines[at]:
            found.texts += _CELL.findall(lines[at])
            at += 1
    found.texts.append("\n".join(lines[at:]))
