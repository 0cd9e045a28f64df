"""Rewords msgspec's constraint errors in plain language."""

import re
from typing import Final

from fractality_client.messages import Message, join_messages

_CONSTRAINT: Final = re.compile(
    r"Expected `(?P<kind>\w+)` (?P<rule>[<>]=?|that's a multiple of|matching regex"
    r"|of length(?: [<>]=)?|of at (?:least|most) length|with (?:a|no) timezone)"
    r" (?P<limit>.*?)(?:, got \d+)?(?: - at `(?:key in )?\$\.?(?P<place>[^`]*)`)?",
    re.DOTALL,
)
_PATTERNS: Final = {
    repr(r"\S"): Message("value.blank", "must not consist only of whitespace"),
    repr("^[a-z0-9][a-z0-9-]{0,31}$(?!\n)"): Message(
        "value.not_a_plain_name",
        "must have 1 to 32 lower-case letters, digits or '-', and not begin with '-'",
    ),
}


def worded_limit(complaint: str) -> str:
    """Reword a msgspec constraint error as a `Message`; return other
    errors unchanged.
    """
    found = _CONSTRAINT.fullmatch(complaint)
    if found is None:
        return complaint
    kind, rule, limit, place = found.groups()
    told = _of_length(kind, rule, limit) if "length" in rule else _of_value(rule, limit)
    return join_messages([place, told], ": ") if place else told


def _of_length(kind: str, rule: str, text: str) -> Message:
    if rule == "of length":
        return Message("value.wrong_count", "must have {count} items", count=text)
    limit = int(text)
    if rule in ("of length >=", "of at least length"):
        if limit == 1:
            return Message("value.empty", "must not be empty")
        return Message(
            "value.too_short", "is too short: the minimum is {limit}", limit=limit
        )
    if kind == "str":
        return Message(
            "value.too_long", "must be at most {limit} characters", limit=limit
        )
    if kind == "bytes":
        return Message("value.too_large", "must be at most {limit} bytes", limit=limit)
    return Message(
        "value.too_many_items", "must have at most {limit} items", limit=limit
    )


def _of_value(rule: str, text: str) -> Message:
    limit = text.removesuffix(".0")
    return {
        ">=": Message("value.below_minimum", "must be at least {limit}", limit=limit),
        "<=": Message("value.above_maximum", "must be at most {limit}", limit=limit),
        ">": Message("value.not_above", "must be more than {limit}", limit=limit),
        "<": Message("value.not_below", "must be less than {limit}", limit=limit),
        "that's a multiple of": Message(
            "value.not_a_multiple", "must be a multiple of {limit}", limit=limit
        ),
        "with a timezone": Message("value.needs_zone", "must have a time zone"),
        "with no timezone": Message("value.has_zone", "must not have a time zone"),
        "matching regex": _PATTERNS.get(text)
        or Message(
            "value.wrong_form",
            "does not have the required form, which is the regular expression {form}",
            form=text,
        ),
    }[rule]
