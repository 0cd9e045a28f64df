"""Writes plain text as Markdown that shows the same characters.

The dialect is that of docs/reference/formatting.md. The text may be a part of a line,
so a sign at its edge is escaped if a neighbour could make it markup.
"""

import re
from typing import Final

NO_BREAK_SPACE: Final = "\xa0"
_INLINE: Final = r"""
    [`\[\]$]
  | \\(?![^\W_])
  | (?<![ ])\* | \*(?![ ])
  | (?<![^\W_])_ | _(?![^\W_])
  | <(?![ ])
  | &(?=\#?\w{1,32};)
  | ^[~=] | [~=]$ | ~(?=~) | (?<=~)~ | =(?==) | (?<==)= | ^% | (?<=%)%
  | (?<!\w)\^(?=[A-Za-z0-9-]++\s*+$)
  | (?<!\S)\#(?=\#*+\s*+$)
"""
_SIGN: Final = re.compile(_INLINE, re.VERBOSE)
_SIGN_OR_TAG: Final = re.compile(_INLINE + r"| (?<![^\W_])\#(?=\S)", re.VERBOSE)
_BEFORE_BLOCK_SIGN: Final = re.compile(
    r"""[ \t]*+ (?:
        (?= > | [-+*=](?!\S) | \#{1,6}(?!\S) )
      | [0-9]{1,9} (?=[.)](?!\S))
      | [|:\s]*+ (?=-[-|:\s]*+$)
    )""",
    re.VERBOSE,
)
_ADDRESS: Final = re.compile(r"(?<![A-Za-z0-9])((?:https?://|www\.)[^\s<>]+)")
_AFTER_ADDRESS: Final = ".,:;!?*_~]\"'"
_INDENT: Final = re.compile(r"[ \t\xa0]++(?=\S)")
_LINE_END: Final = re.compile(r"\r\n|[\r\n]")
_TAB_WIDTH: Final = 4
WORD_JOINER: Final = "\u2060"
_COMMAND_START: Final = re.compile(
    r"""(?:
        <(?=\S)                            # Templater; HTML, which can be code
      | :(?=:) | `(?!`) | ~~~(?!~)         # Dataview's fields and queries
      | \((?=\() | \{(?=\{)                # Logseq's references and macros
      | \\(?=[^\w\s]) | &(?=\#?\w+;) | %(?=%)  # ways to spell one of the above
    )(?!\u2060)""",
    re.VERBOSE,
)


def escaped(
    text: str,
    *,
    starts_line: bool = True,
    ends_word: bool = True,
    has_hashtags: bool = False,
    is_in_link: bool = False,
) -> str:
    """Return one line as Markdown. With `has_hashtags`, a `#word` stays a tag.

    Without `ends_word`, markup may follow it directly.
    """
    signs = _SIGN if has_hashtags else _SIGN_OR_TAG
    parts = _ADDRESS.split(text)
    parts[::2] = [signs.sub(r"\\\g<0>", each) for each in parts[::2]]
    for at in range(1, len(parts), 2):
        is_followed = not parts[at + 1][0].isspace() if parts[at + 1] else not ends_word
        is_followed |= is_in_link and not ends_word
        parts[at] = _address(parts[at], is_followed=is_followed, is_in_link=is_in_link)
    line = "".join(parts)
    if is_in_link and line.startswith("^"):  # it would begin a footnote
        return f"\\{line}"
    if starts_line and (before := _BEFORE_BLOCK_SIGN.match(line)):
        return f"{before[0]}\\{line[before.end() :]}"
    return line


def without_commands(text: str) -> str:
    """Break each command of an editor's plugin with an invisible word joiner.

    A backslash would not do: Templater and Dataview also run the rendered text.
    """
    return _COMMAND_START.sub(rf"\g<0>{WORD_JOINER}", text)


def escaped_foreign(
    text: str,
    *,
    starts_line: bool = True,
    ends_word: bool = True,
    is_in_link: bool = False,
) -> str:
    """Return another person's text as one line that links, embeds and runs nothing."""
    line = without_commands(" ".join(text.split()))
    return escaped(
        line, starts_line=starts_line, ends_word=ends_word, is_in_link=is_in_link
    )


def escaped_lines(text: str, *, has_hashtags: bool = False) -> str:
    """Return a whole text as Markdown."""
    lines = map(with_fixed_indent, _LINE_END.split(text))
    return "\n".join(escaped(each, has_hashtags=has_hashtags) for each in lines)


def link_text(text: str) -> str:
    """Return a text as it can stand between the brackets of a link."""
    return escaped(" ".join(text.split()), starts_line=False, is_in_link=True)


def with_fixed_indent(line: str) -> str:
    """Indent by no-break spaces: Markdown drops others, or takes them for code."""
    indent = _INDENT.match(line)
    if indent is None:
        return line
    return NO_BREAK_SPACE * len(indent[0].expandtabs(_TAB_WIDTH)) + line[indent.end() :]


def _address(word: str, *, is_followed: bool, is_in_link: bool) -> str:
    """Escape a bare URL. It becomes an autolink, which would show backslashes."""
    plain = _SIGN.sub(r"\\\g<0>", word)
    if plain == word and not is_followed:
        return word
    if is_in_link or word.startswith("www") or "$$" in word:
        return re.sub(r"(?<=www)\.|:(?=//)", r"\\\g<0>", plain)
    address = word.rstrip(_AFTER_ADDRESS + ")" * ("(" not in word))
    return f"<{address}>" + _SIGN.sub(r"\\\g<0>", word[len(address) :])
