"""Translates JavaScript's regular expressions for the library `regex`.

Rule: only JavaScript's syntax gets through. The library has more, such as recursion,
and its timeout covers matching but not compiling.
"""

import re
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    import regex

_MAX_SIZE: Final = 20_000
"""Size limit of an expression with its repetitions expanded, as compiling does."""
_MAX_DEPTH: Final = 20
_ESCAPE: Final = r"\\(?:x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|k<\w+>|.)"
_PIECE: Final = re.compile(
    rf"""(?P<escape>{_ESCAPE})
    | \[(?P<set>(?>\\.|[^\]\\])*+)\]
    | (?P<open>\((?:\?(?:[:=!]|<[=!]|<\w+>)|(?![?*])))
    | (?P<close>\))
    | (?P<repeat>(?:[*+?]|\{{(?P<least>[0-9]+)(?:,[0-9]*)?\}})\??)
    | (?P<invalid>[(\[\\])
    | (?P<other>.)""",
    re.VERBOSE | re.DOTALL,
)
_IN_SET: Final = re.compile(
    rf"(?P<before>-?)(?P<class>\\[dDsSwW])(?P<after>-?)|{_ESCAPE}|\[", re.DOTALL
)
_WITH_CR: Final = {"$": r"(?![^\r\n])", ".": r"[^\r\n]"}
"""JavaScript also ends a line at a carriage return."""
_RANGES: Final = {r"\d": "0-9", r"\w": "0-9A-Za-z_"}
_ASCII_ONLY: Final = frozenset("dDwWbB")
_SAME: Final = frozenset("sSfnrtv") | _ASCII_ONLY


def translated(source: str) -> str:
    """Return an expression for `compiled`; raise `ValueError` if there is none."""
    pieces: list[str] = []
    sizes, last = [0], 0  # expanded sizes of the open groups and of the last atom
    for found in _PIECE.finditer(source):
        kind = found.lastgroup
        if kind == "open":
            sizes.append(0)
            last = 0
        elif kind == "close" and len(sizes) > 1:
            last = sizes.pop() + 1
            sizes[-1] += last
        elif kind == "repeat" and last:
            sizes[-1] += last * int(found["least"] or found[0].startswith("+"))
            last = 0
        elif kind in {"escape", "set", "other"}:
            last = len(found[0])
            sizes[-1] += last
        else:
            raise ValueError(source)
        if sizes[-1] > _MAX_SIZE or len(sizes) > _MAX_DEPTH:
            raise ValueError(source)
        pieces.append(_piece(found))
    if len(sizes) > 1:
        raise ValueError(source)
    expression = "".join(pieces)
    compiled(expression, matches_case=False)
    return expression


def compiled(expression: str, *, matches_case: bool) -> regex.Pattern[str]:
    """Compile what `translated` returned. `^` and `$` match at each line."""
    import regex  # most searches need none

    flags = regex.V0 | regex.MULTILINE | (0 if matches_case else regex.IGNORECASE)
    try:
        return regex.compile(expression, flags, cache_pattern=False)
    except (regex.error, OverflowError) as error:
        raise ValueError(expression) from error


def _piece(found: re.Match[str]) -> str:
    text = found[0]
    match found.lastgroup:
        case "escape":
            return f"(?a:{text})" if text[1] in _ASCII_ONLY else _escape(text)
        case "set" if text in {"[]", "[^]"}:
            return "(?!)" if text == "[]" else "(?s:.)"
        case "set":
            return f"[{_IN_SET.sub(_in_set, found['set'])}]"
        case _:
            return _escape(text) if text in "{}" else _WITH_CR.get(text, text)


def _in_set(found: re.Match[str]) -> str:
    if not found["class"]:
        return _escape(found[0])
    # Beside a class such as `\w`, a hyphen makes no range.
    before, after = (found[side] and r"\-" for side in ("before", "after"))
    return before + _RANGES.get(found["class"], found["class"]) + after


def _escape(text: str) -> str:
    letter = text[-1]
    if text.startswith(r"\k<"):
        return f"(?P={text[3:-1]})"
    if len(text) == 1:
        return f"\\{letter}"
    if text == f"\\{letter}" and letter.isalpha() and letter not in _SAME:
        raise ValueError(text)  # `\A` or `\p` would mean something else here
    return text
