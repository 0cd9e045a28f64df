"""Each constraint that msgspec checks is told in ordinary words."""

from datetime import datetime
from typing import Annotated

import msgspec
import pytest

from crdt.errors import decoder_message
from daemon.api.access.programs import ProgramContent


def limited(kind, **limits):
    return Annotated[kind, msgspec.Meta(**limits)]


@pytest.mark.parametrize(
    ("kind", "value", "told"),
    [
        (limited(str, max_length=2), "abc", "must be at most 2 characters"),
        (limited(str, min_length=1), "", "must not be empty"),
        (limited(bytes, max_length=1), b"ab", "must be at most 1 bytes"),
        (limited(list, max_length=2), [1] * 3, "must have at most 2 items"),
        (limited(dict, min_length=2), {}, "is too short: the minimum is 2"),
        (tuple[int, int], [1], "must have 2 items"),
        (limited(int, ge=1), 0, "must be at least 1"),
        (limited(int, le=9), 10, "must be at most 9"),
        (limited(float, gt=0), 0, "must be more than 0"),
        (limited(float, lt=0.5), 1, "must be less than 0.5"),
        (limited(int, multiple_of=2), 1, "must be a multiple of 2"),
        (limited(datetime, tz=True), "2026-01-02T03:04:05", "must have a time zone"),
        (limited(datetime, tz=False), "2026-01-02T03:04:05Z", "must not have a time"),
        (limited(str, pattern=r"\S"), " ", "must not consist only of whitespace"),
        (limited(str, pattern="^a$"), "b", "does not have the required form"),
        (ProgramContent, {"name": "My App"}, "name: must have 1 to 32 lower-case"),
        (list[limited(int, ge=1)], [1, 0], "[1]: must be at least 1"),
    ],
)
def test_a_limit_is_told_in_words(kind, value, told):
    """The code stays the one that programs know."""
    with pytest.raises(msgspec.ValidationError) as caught:
        msgspec.convert(value, kind)

    message = decoder_message(caught.value)

    assert message.startswith(told)
    assert message.code == "value.malformed"
