"""Finds the blocks of Markdown: those of CommonMark, by markdown-it-py, and formulas.

The rule for tables stays off, because it would cut `[[a|b]]`.
"""

import re
from functools import cache
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from collections.abc import Callable

    from markdown_it import MarkdownIt
    from markdown_it.rules_block import StateBlock
    from markdown_it.token import Token

_MAX_NESTING: Final = 100
_PROSE: Final = re.compile(r"\n\n(?>[^\W\d_][^\n\r\[#$>]*+\n\n)++")
"""Paragraphs without a link, a tag or the end of a block: most of a note. One letter
can stand for them, and the parser takes time for each one."""


def parse_blocks(
    text: str,
    take: Callable[[list[Token]], None],
    *,
    has_indented_code: bool,
    with_prose: bool = False,
) -> None:
    """Give the tokens of a text to `take`, in order and a few at a time.

    Unless `with_prose` is set, consecutive paragraphs of plain prose come as one,
    without their words. That is faster, but also shortens such lines in code.
    """
    if not with_prose:
        text = _PROSE.sub(lambda run: "\n\nx" + "\n" * (run[0].count("\n") - 2), text)
    take(_parser(has_indented_code=has_indented_code).parse(text, {"take": take}))


@cache
def _parser(*, has_indented_code: bool) -> MarkdownIt:
    from markdown_it import MarkdownIt  # slow, and a start does not need it

    parser = MarkdownIt("commonmark", {"maxNesting": _MAX_NESTING})
    # The reference rule would mistake footnotes, `[^1]: [[a]]`, for definitions.
    parser.disable(["inline", "text_join", "reference"])
    ends = ["paragraph", "blockquote", "list"]
    parser.block.ruler.before("fence", "formula", _formula, {"alt": ends})
    parser.block.ruler.before("code", "between", _between, {"alt": ["blockquote"]})
    if not has_indented_code:
        parser.disable("code")
    return parser


def _between(state: StateBlock, _line: int, _end: int, silent: bool) -> bool:  # noqa: FBT001
    """Flush the tokens before each block: a million of them would need a gigabyte.

    It also ends a quote at the first line without `>`. Else each quote would look at
    all lines up to a blank one, which takes quadratic time.
    """
    if not silent:
        state.env["take"](state.tokens)
        state.tokens.clear()
    return silent


def _formula(state: StateBlock, line: int, end: int, silent: bool) -> bool:  # noqa: FBT001
    """Skip a `$$` formula block; as with a fence, the closing mark may be missing."""

    def text(at: int) -> str:
        return state.src[state.bMarks[at] + state.tShift[at] : state.eMarks[at]]

    first = text(line)
    if not first.startswith("$$") or "$$" in first[2:] or state.is_code_block(line):
        return False
    if not silent:
        start, line = line, line + 1
        while line < end and (
            state.isEmpty(line) or state.sCount[line] >= state.blkIndent
        ):
            line += 1
            if text(line - 1).rstrip().endswith("$$"):
                break
        state.line = line
        state.push("formula", "", 0).map = [start, line]
    return True
