"""Parses the search operators of Obsidian; see docs/search.md.

    query  = all ("OR" all)*
    all    = factor+
    factor = "-" factor | field ":" factor | "(" query ")" | property | phrase | word

Rule: a text that does not parse is searched as words.
"""

import re
from collections import deque
from collections.abc import Iterator
from typing import Final, TypeAlias

import msgspec

from crdt.read_model.words.terms import term_forms

_MAX_TOKENS: Final = 64
_QUOTES: Final = str.maketrans(dict.fromkeys("\u201c\u201d\u201e", '"'))
"""Phones replace straight quotes as one types."""
_TOKEN: Final = re.compile(
    r"""
      (?P<minus>-(?=[^\s\d-]))
    | (?P<field>(?i:tag|path|file)):
    | "(?P<phrase>[^"]*+)"
    | \[(?!\ ?[xX]?\])
      (?P<property>[^\[\]:]++(?::(?:[^\[\]]|\[\[[^\[\]]*+\]\])*+)?)\](?=[\s)]|$)
    | (?P<open>\() | (?P<close>\))
    | (?P<or>OR(?![^\s("]))
    | (?P<word>[^\s()"](?:[^\s()]|\([^\s()]*+\))*+)
    | (?P<stray>\S)
    """,
    re.VERBOSE,
)


class Text(msgspec.Struct, frozen=True):
    """A word in any of its forms, or an exact phrase."""

    text: str
    is_exact: bool


class FieldFilter(msgspec.Struct, frozen=True):
    """`tag:`, `path:` or `file:` with its value."""

    name: str
    value: str


class Property(msgspec.Struct, frozen=True):
    """`[name:value]`; the value of `[name]` is empty."""

    name: str
    value: str


class Not(msgspec.Struct, frozen=True):
    """What does not match a condition."""

    part: "SearchCondition"


class And(msgspec.Struct, frozen=True):
    """What matches all of some conditions."""

    parts: "tuple[SearchCondition, ...]"


class Or(msgspec.Struct, frozen=True):
    """What matches any of some conditions."""

    parts: "tuple[SearchCondition, ...]"


SearchCondition: TypeAlias = Text | FieldFilter | Property | Not | And | Or
_Tokens: TypeAlias = deque[tuple[str, str]]


class ParsedQuery(msgspec.Struct, frozen=True):
    """Operators choose the nodes, and words rank them."""

    text: str
    """All words and phrases that are not excluded."""
    condition: SearchCondition | None = None
    has_plain_words: bool = True
    """Whether a word is outside of all operators. If not, the condition alone decides
    what is a hit."""


def parse_query(text: str) -> ParsedQuery:
    """Return what a text asks for. It never fails."""
    matches = _TOKEN.finditer(text.translate(_QUOTES))
    tokens = deque((str(each.lastgroup), each[str(each.lastgroup)]) for each in matches)
    if len(tokens) > _MAX_TOKENS:
        return ParsedQuery(text)
    try:
        root = _any(tokens, None)
    except ValueError:
        return ParsedQuery(text)
    parts = root.parts if isinstance(root, And) else (root,)
    required = tuple(e for e in parts if not isinstance(e, Text) or e.is_exact)
    if tokens or not required:
        return ParsedQuery(text)
    return ParsedQuery(
        " ".join(_texts(root)), And(required), len(required) < len(parts)
    )


def _any(tokens: _Tokens, field: str | None) -> SearchCondition:
    parts = [_all(tokens, field)]
    while tokens and tokens[0][0] == "or":
        tokens.popleft()
        parts.append(_all(tokens, field))
    return parts[0] if len(parts) == 1 else Or((*parts,))


def _all(tokens: _Tokens, field: str | None) -> SearchCondition:
    parts: list[SearchCondition] = []
    while tokens and tokens[0][0] not in {"or", "close"}:
        part = _factor(tokens, field)
        if isinstance(part, And):
            parts += part.parts
        elif not isinstance(part, Text) or term_forms(part.text):
            parts.append(part)
    if not parts:
        raise ValueError
    return parts[0] if len(parts) == 1 else And((*parts,))


def _factor(tokens: _Tokens, field: str | None) -> SearchCondition:
    kind, text = tokens.popleft() if tokens else ("end", "")
    match kind:
        case "minus":
            return Not(_factor(tokens, field))
        case "field":
            return _factor(tokens, text.lower())
        case "word" | "phrase":
            return FieldFilter(field, text) if field else Text(text, kind == "phrase")
        case "property":
            name, _, value = text.partition(":")
            values = (each.strip(' "') for each in value.split(" OR ", _MAX_TOKENS))
            return Or(tuple(Property(name.strip(' "'), each) for each in values))
        case "open":
            group = _any(tokens, field)
            if tokens and tokens.popleft()[0] == "close":
                return group
        case _:
            pass
    raise ValueError


def _texts(condition: SearchCondition) -> Iterator[str]:
    if isinstance(condition, Text):
        yield condition.text
    elif isinstance(condition, And | Or):
        for part in condition.parts:
            yield from _texts(part)
