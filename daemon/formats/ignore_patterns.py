"""Translates a line of gitignore(5) into a regular expression.

As in `fnmatch`, each star but the last takes its shortest match in an atomic group. So
matching takes polynomial time, which the libraries for gitignore do not ensure.
"""

import re
import string
from collections.abc import Sequence
from typing import Final, NamedTuple

_TOKEN: Final = re.compile(
    r"\\.|\*+|\[([!^]?+)(\]?+(?>\[:\w+:\]|\\.|[^\]\\])*+)\]|.", re.DOTALL
)
_IN_BRACKETS: Final = re.compile(r"\[:(\w+):\]|\\?(.)(?:-\\?(.))?", re.DOTALL)
_CLASSES: Final = {
    "alnum": "a-zA-Z0-9",
    "alpha": "a-zA-Z",
    "blank": r" \t",
    "cntrl": r"\x00-\x1f\x7f",
    "digit": "0-9",
    "graph": "!-~",
    "lower": "a-z",
    "print": " -~",
    "punct": re.escape(string.punctuation),
    "space": r" \t\r\n",
    "upper": "A-Z",
    "xdigit": "0-9a-fA-F",
}


class IgnorePattern(NamedTuple):
    """One compiled line of an ignore file."""

    regex: re.Pattern[str]
    """Matches a whole path, to which a slash was appended."""
    is_ignored: bool
    is_for_folders: bool


def pattern_of(line: str, flags: re.RegexFlag = re.NOFLAG) -> IgnorePattern | None:
    """Compile a gitignore line; None for a comment or, as in git, a malformed pattern.

    Raises `KeyError` with the name of an unknown class of characters.
    """
    tokens: list[str] = []
    for found in (
        () if line.startswith("#") else _TOKEN.finditer(line.removeprefix("!"))
    ):
        if found[0] in ("[", "\\"):
            return None
        tokens.append(found[0])
    while tokens[-1:] == [" "]:
        tokens.pop()
    if is_for_folders := tokens[-1:] == ["/"]:
        tokens.pop()
    names: list[list[str]] = [[]] if "/" in "".join(tokens) else [["**"], []]
    for token in tokens[tokens[:1] == ["/"] :]:
        if token in ("/", "\\/"):
            names.append([])
        else:
            names[-1].append("**" if token.startswith("**") else token)
    if not names[-1]:
        return None
    if names[-1] == ["**"]:
        names.append(["*"])
    regex = re.compile(_path(names), flags)
    return IgnorePattern(regex, not line.startswith("!"), is_for_folders)


def _path(names: Sequence[list[str]]) -> str:
    parts = [None if each == ["**"] else f"(?>{_name(each)}/)" for each in names]
    return _with_stars(parts, "(?:[^/]*+/)*")


def _name(tokens: Sequence[str]) -> str:
    return _with_stars(
        [None if e[0] == "*" else _character(e) for e in tokens], "[^/]*"
    )


def _with_stars(parts: Sequence[str | None], star: str) -> str:
    """Join regular expressions, with the wildcard `star` in place of each None."""
    runs: list[list[str]] = [[]]
    for part in parts:
        if part is None:
            runs.append([])
        else:
            runs[-1].append(part)
    first, *rest = map("".join, runs)
    middle = "".join(f"(?>{star}?{each})" for each in rest[:-1])
    return first + middle + (star + rest[-1] if rest else "")


def _character(token: str) -> str:
    if token[0] != "[":
        return "[^/]" if token == "?" else re.escape(token[-1])  # noqa: S105  # no secret
    is_negated, listed = token[1] in "!^", []
    for kind, first, last in _IN_BRACKETS.findall(token[1 + is_negated : -1]):
        span = f"{re.escape(first)}-{re.escape(max(first, last))}"
        listed.append(_CLASSES[kind] if kind else span)
    return f"(?!/)[{'^' * is_negated}{''.join(listed)}]"
