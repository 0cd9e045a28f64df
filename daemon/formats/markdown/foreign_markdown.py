"""Keeps the form of another person's Markdown, but lets it link, tag and run nothing.

Editors disagree about where inline code and formulas end, so the signs are separated
in these too. Only blocks of code keep theirs. They get new fences in quotes of their
own, which no open formula before them can reach.
"""

import re
from typing import TYPE_CHECKING, Final

from daemon.formats.escaping import WORD_JOINER
from daemon.formats.markdown.block_parser import parse_blocks
from daemon.formats.markdown.inline_spans import split_at_spans

if TYPE_CHECKING:
    from markdown_it.token import Token

_ACTIVE_SIGN: Final = re.compile(
    r"""<(?=\S)                                      # Templater and HTML
      | :(?=\\?[:/]) | \((?=\\?\() | \{(?=\\?\{)     # fields, addresses, Logseq
      | \[(?=[\[^]) | \](?=[(\[:]) | \#(?=[^\s\#])   # links, embeds and tags
      | &(?=\#?\w+;) | %(?=%)                        # ways to spell one of the above
      | `(?=``|\s*+\$?=) | ~(?=~~)                   # fences and Dataview's queries
      | ^[ \t>*+\d.)-]*+(?=\$?=(?!=++$))             # a query in indented code
      | \\(?=href|style|class|cssId|require|includegraphics)  # HTML in a formula
    """,
    re.VERBOSE | re.MULTILINE,
)
_ACTIVE_IN_CODE: Final = re.compile(r"<(?=%)|:(?=:)|\A\s*+(?=\$?=)")
_LANGUAGES: Final = frozenset(
    """
    asm bash c c++ cpp cs csharp css diff go haskell html java javascript js json julia
    kotlin latex lua matlab php py python r ruby rust scala sh shell sql swift text toml
    ts typescript xml yaml
    """.split()  # noqa: SIM905  # shorter than a list
)
"""Code languages that are only highlighted. Any other name may invoke a plugin."""


def inert_quote(text: str) -> str:
    """Return Markdown as a quote in which no link, tag or command works."""
    lines, blocks = text.split("\n"), list["Token"]()

    def take(tokens: list[Token]) -> None:
        blocks.extend(each for each in tokens if each.type == "fence")

    parse_blocks(text, take, has_indented_code=True, with_prose=True)
    parts, at = list[str](), 0
    for block in blocks:
        start, end = block.map or (at, at)
        parts += _prose("\n".join(lines[at:start])), _fenced(block)
        at = end
    parts.append(_prose("\n".join(lines[at:])))
    return "\n\n".join(_quoted(each) for each in parts if each.strip())


def _quoted(text: str) -> str:
    return "\n".join(f"> {each}".rstrip() for each in text.split("\n"))


def _prose(text: str) -> str:
    """Disable markup with word joiners; in a formula with spaces, which TeX skips."""
    parts = split_at_spans(text.strip("\n").expandtabs(4))
    for at, part in enumerate(parts):
        if at % 2 and part.startswith("$"):
            parts[at] = _ACTIVE_SIGN.sub(r"\g<0> ", part[:-1]).lstrip() + "$"
    return _ACTIVE_SIGN.sub(rf"\g<0>{WORD_JOINER}", "".join(parts))


def _fenced(block: Token) -> str:
    code = _ACTIVE_IN_CODE.sub(rf"\g<0>{WORD_JOINER}", block.content.rstrip("\n"))
    fence = "`" * max(3, 1 + max(map(len, re.findall("`+", code)), default=0))
    language = block.info.strip().lower()
    return f"{fence}{language if language in _LANGUAGES else ''}\n{code}\n{fence}"
