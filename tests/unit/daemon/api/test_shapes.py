"""What the types of requests refuse."""

import msgspec
import pytest

from daemon.api.access.programs import ProgramContent
from daemon.api.shapes import PatternsQuery


@pytest.mark.parametrize(
    ("kind", "name", "good"),
    [(ProgramContent, "name", "diary"), (PatternsQuery, "window", "7d")],
)
def test_a_line_break_at_the_end_is_refused(
    kind: type[msgspec.Struct], name: str, good: str
) -> None:
    """For a regular expression, `$` alone would also stand before it."""
    msgspec.convert({name: good}, kind)

    with pytest.raises(msgspec.ValidationError):
        msgspec.convert({name: f"{good}\n"}, kind)
