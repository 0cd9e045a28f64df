"""Times as text, without loss."""

from datetime import UTC, datetime, timedelta

from hypothesis import example, given
from hypothesis import strategies as st

from crdt.graph.schema import MAX_TIME_MS
from daemon.formats.timestamps import format_time, parse_time


@given(st.integers(0, MAX_TIME_MS))
@example(0)
@example(MAX_TIME_MS)
def test_a_time_is_written_to_the_millisecond(time_ms: int) -> None:
    """It is what `datetime` writes, and is read as the same time again."""
    text = format_time(time_ms)
    moment = datetime(1970, 1, 1, tzinfo=UTC) + timedelta(milliseconds=time_ms)
    assert text == moment.isoformat(timespec="milliseconds").replace("+00:00", "Z")
    assert parse_time(text, "time") == time_ms
