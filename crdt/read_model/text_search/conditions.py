"""The conditions that the operators of a search are parsed into."""

from typing import Final, Literal, get_args

import msgspec

type PassageKind = Literal["line", "block", "section", "task", "task-todo", "task-done"]
PASSAGE_KINDS: Final[tuple[PassageKind, ...]] = get_args(PassageKind.__value__)


class Text(msgspec.Struct, frozen=True):
    """A word in any of its forms, or an exact phrase."""

    text: str
    is_exact: bool
    matches_case: bool = False


class RegularExpression(msgspec.Struct, frozen=True):
    """`/source/`, translated for the library `regex`."""

    source: str
    matches_case: bool


class Within(msgspec.Struct, frozen=True):
    """`operator:part`, such as `path:2026` or `line:(mix flour)`."""

    operator: str
    part: SearchCondition


class Property(msgspec.Struct, frozen=True):
    """`[name:value]`, or `[name]` without a value."""

    name: SearchCondition
    value: SearchCondition | None


class Not(msgspec.Struct, frozen=True):
    """The negation of a condition."""

    part: SearchCondition


class And(msgspec.Struct, frozen=True):
    """The conjunction of conditions."""

    parts: tuple[SearchCondition, ...]


class Or(msgspec.Struct, frozen=True):
    """The disjunction of conditions."""

    parts: tuple[SearchCondition, ...]


class QueryCondition(And, frozen=True):
    """All operators of a query."""

    words: str = ""
    """The query's words outside of operators. Nodes that have them are tested first."""


type SearchCondition = Text | RegularExpression | Within | Property | Not | And | Or


def exact_where_excluded(
    condition: SearchCondition, *, is_excluded: bool = False
) -> SearchCondition:
    """Make excluded words exact: a guess at a typo or a form must not hide a note."""
    match condition:
        case Text() if is_excluded:
            return msgspec.structs.replace(condition, is_exact=True)
        case Not(part):
            return Not(exact_where_excluded(part, is_excluded=not is_excluded))
        case Within(name, part):
            return Within(name, exact_where_excluded(part, is_excluded=is_excluded))
        case And(parts) | Or(parts):
            each = (exact_where_excluded(e, is_excluded=is_excluded) for e in parts)
            return msgspec.structs.replace(condition, parts=tuple(each))
        case _:
            return condition
