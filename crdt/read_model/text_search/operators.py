"""Parses the search operators of Obsidian; see docs/reference/search.md.

    query    = all ("OR" all)*
    all      = factor+
    factor   = "-" factor | operator ":" factor | "(" query ")" | property
             | phrase | regex | word
    property = "[" query (":" query)? "]"

Rule: a text that does not parse is searched as words, and a remark says so.
"""

import re
from collections import deque
from collections.abc import Iterator
from typing import Final

import msgspec

from crdt.read_model.text_search.conditions import (
    PASSAGE_KINDS,
    And,
    Not,
    Or,
    Property,
    QueryCondition,
    RegularExpression,
    Text,
    Within,
)
from crdt.read_model.text_search.conditions import SearchCondition as SearchCondition
from crdt.read_model.text_search.regular_expressions import translated
from crdt.read_model.text_search.terms import term_forms
from fractality_client.messages import Message

_MAX_TOKENS: Final = 64
_QUOTES: Final = str.maketrans(dict.fromkeys("\u201c\u201d\u201e", '"'))
"""Phones replace straight quotes as one types."""
CASE_OPERATORS: Final = ("match-case", "ignore-case")
_TEXT_OPERATORS: Final = ("content", *PASSAGE_KINDS)
_OPERATORS: Final = ("tag", "path", "file", *_TEXT_OPERATORS, *CASE_OPERATORS)
_PHRASE: Final = r'(?:\\"|[^"])*'
_REGEX: Final = r"(?!\s)(?>\\.|\[(?>\\.|[^\]\\])*+\]|[^/\\])++"
_QUOTED: Final = rf'(?<![^\s:(\[-])(?:"{_PHRASE}"|/{_REGEX}/)(?=[\s):\]])'
_NAME: Final = rf"(?>{_QUOTED}|[^\[\]:])++"
_VALUE: Final = rf"(?>{_QUOTED}|[^\[\]]|\[\[[^\[\]]*+\]\])*+"
_COMMON_TOKENS: Final = rf"""
    | (?P<minus>-(?=[^\s\d-]))
    | "(?P<phrase>{_PHRASE})"
    | /(?P<regex>{_REGEX})/(?=[\s)]|$)
    | (?P<open>\() | (?P<close>\))
    | (?P<or>OR(?![^\s("]))
    | (?P<word>[^\s()"](?>[^\s()]|\([^\s()]*+\))*+)
    | (?P<stray>\S)
"""
_TOKEN: Final = re.compile(
    rf"""(?P<operator>(?i:{"|".join(_OPERATORS)})):
    | (?P<property>\[(?!\ ?[xX]?\]){_NAME}(?::{_VALUE})?\])(?=[\s)]|$)
    {_COMMON_TOKENS}""",
    re.VERBOSE,
)
_PROPERTY_TOKEN: Final = re.compile(
    rf"""(?P<operator>(?i:{"|".join(CASE_OPERATORS)})):
    | (?P<comparison>[<>]=?\s*+(?:"[^"]*+"|[^\s()]++))
    {_COMMON_TOKENS}""",
    re.VERBOSE,
)
_PROPERTY: Final = re.compile(rf"\[({_NAME}):?(.*)\]", re.DOTALL)
_NEGATIVE: Final = re.compile(r"-\d")
_IN_PROPERTY: Final = "[]"
type _Tokens = deque[tuple[str, str]]


class ParsedQuery(msgspec.Struct, frozen=True):
    """A parsed search: its operators select nodes, and its words rank them."""

    text: str
    """All words and phrases that are not excluded."""
    condition: QueryCondition | None = None
    remark: str | None = None
    """A hint that part of the query may have been misread."""

    @property
    def has_plain_words(self) -> bool:
        """Whether a word is outside of all operators.

        If not, the condition alone decides what is a hit.
        """
        return self.condition is None or bool(self.condition.words)


class _Place(msgspec.Struct, frozen=True):
    """The context that enclosing operators set for a token."""

    operator: str | None = None
    matches_case: bool = False

    @property
    def compares_words(self) -> bool:
        return self.operator is None or self.operator in _TEXT_OPERATORS


class _UnreadableError(Exception):
    """A query does not parse. The argument, if any, is the remark."""


def parse_query(text: str) -> ParsedQuery:
    """Parse a search text. This never fails."""
    tokens = _tokens(_TOKEN, text.translate(_QUOTES))
    has_operators = any(
        kind not in {"word", "open", "close"} for kind, _ in tokens
    ) and any(kind != "or" for kind, _ in tokens)
    remark = _about_numbers(tokens)
    try:
        root = _whole(tokens, _Place())
    except _UnreadableError as error:
        malformed = Message(
            "search.malformed",
            "The query was searched as plain words: an operator, a quote or a"
            " parenthesis in it is incomplete.",
        )
        told = error.args[0] if error.args else malformed
        return ParsedQuery(text, None, told if has_operators else remark)
    parts = root.parts if isinstance(root, And) else (root,)
    words = [e for e in parts if isinstance(e, Text) and not e.is_exact]
    required = tuple(each for each in parts if each not in words)
    if not required:
        return ParsedQuery(text, None, remark)
    condition = QueryCondition(required, " ".join(each.text for each in words))
    return ParsedQuery(" ".join(_texts(root)), condition, remark)


def _tokens(pattern: re.Pattern[str], text: str) -> _Tokens:
    matches = pattern.finditer(text)
    return deque((str(each.lastgroup), each[str(each.lastgroup)]) for each in matches)


def _about_numbers(tokens: _Tokens) -> str | None:
    """Return a hint if a negative number was searched as a word. Obsidian would exclude
    `-5`, but people mean a temperature as often.
    """
    before = ""
    for kind, text in tokens:
        if kind == "word" and before != "operator" and _NEGATIVE.match(text):
            return Message(
                "search.negative_number",
                '-{number} was searched as a word. To exclude it, write -"{number}".',
                number=text[1:],
            )
        before = kind
    return None


def _whole(tokens: _Tokens, place: _Place) -> SearchCondition:
    if len(tokens) > _MAX_TOKENS:
        raise _UnreadableError(
            Message(
                "search.too_many_operators",
                "The query was searched as plain words: it has more than {limit} words"
                " and operators.",
                limit=_MAX_TOKENS,
            )
        )
    root = _any(tokens, place)
    if tokens:
        raise _UnreadableError
    return root


def _any(tokens: _Tokens, place: _Place) -> SearchCondition:
    parts = [_all(tokens, place)]
    while tokens and tokens[0][0] == "or":
        tokens.popleft()
        parts.append(_all(tokens, place))
    return parts[0] if len(parts) == 1 else Or((*parts,))


def _all(tokens: _Tokens, place: _Place) -> SearchCondition:
    parts: list[SearchCondition] = []
    while tokens and tokens[0][0] not in {"or", "close"}:
        part = _factor(tokens, place)
        if isinstance(part, And):
            parts += part.parts
        elif place.operator or not _is_punctuation(part):
            parts.append(part)
    if not parts:
        raise _UnreadableError
    return parts[0] if len(parts) == 1 else And((*parts,))


def _is_punctuation(part: SearchCondition) -> bool:
    """Whether a condition is an empty phrase, or a word like the dash in `a - b`."""
    if not isinstance(part, Text):
        return False
    return not (part.text.strip() if part.is_exact else term_forms(part.text))


def _factor(tokens: _Tokens, place: _Place) -> SearchCondition:
    kind, text = tokens.popleft() if tokens else ("end", "")
    match kind:
        case "minus":
            return Not(_factor(tokens, place))
        case "operator":
            return _operator(text.lower(), tokens, place)
        case "word" | "comparison" | "phrase":
            is_exact = kind == "phrase"
            text = text.replace('\\"', '"') if is_exact else text
            return Text(text, is_exact, place.matches_case)
        case "regex":
            return _regular_expression(text, place)
        case "property":
            return _property(text, place)
        case "open":
            group = _any(tokens, place)
            if tokens and tokens.popleft()[0] == "close":
                return group
        case _:
            pass
    raise _UnreadableError


def _operator(name: str, tokens: _Tokens, place: _Place) -> SearchCondition:
    if name in CASE_OPERATORS:
        part = _factor(tokens, _Place(place.operator, name == "match-case"))
        return part if place.operator else Within(name, part)
    if place.operator and not (place.compares_words and name in PASSAGE_KINDS):
        raise _misplaced(f"{name}:", place)
    return Within(name, _factor(tokens, _Place(name, place.matches_case)))


def _regular_expression(source: str, place: _Place) -> RegularExpression:
    if place.operator == "tag":
        raise _misplaced(f"/{source}/", place)
    try:
        return RegularExpression(translated(source), place.matches_case)
    except ValueError:
        raise _UnreadableError(
            Message(
                "search.bad_regular_expression",
                "The query was searched as plain words: the regular expression"
                " /{source}/ is invalid or not supported.",
                source=source,
            )
        ) from None


def _property(text: str, place: _Place) -> Property:
    found = _PROPERTY.fullmatch(text)
    if place.operator or found is None:
        raise _misplaced(text, place)
    inner = _Place(_IN_PROPERTY, place.matches_case)
    names, values = (_tokens(_PROPERTY_TOKEN, each) for each in found.groups())
    if all(kind == "word" for kind, _ in names):  # a name may have spaces
        names = deque([("phrase", found[1].strip())])
    return Property(_whole(names, inner), _whole(values, inner) if values else None)


def _misplaced(inner: str, place: _Place) -> _UnreadableError:
    return _UnreadableError(
        Message(
            "search.misplaced_operator",
            "The query was searched as plain words: {inner} is not supported inside"
            " {outer}:.",
            inner=inner,
            outer=place.operator,
        )
    )


def _texts(condition: SearchCondition) -> Iterator[str]:
    match condition:
        case Text(text) if text:
            yield text
        case And(parts) | Or(parts):
            for part in parts:
                yield from _texts(part)
        case Within(operator, part) if operator in _TEXT_OPERATORS + CASE_OPERATORS:
            yield from _texts(part)
        case _:
            pass
