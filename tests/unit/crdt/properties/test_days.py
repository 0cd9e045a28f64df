"""Days and times are read as people write them, and never guessed."""

from datetime import UTC, date, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.properties.days import logseq_name, read_day, read_time
from daemon.formats.timestamps import format_time

_days = st.dates(date(1970, 1, 1), date(9999, 12, 31))


@given(_days)
def test_every_usual_form_of_a_day_is_read(day: date) -> None:
    """Numbers with the year first, German ones, and names of months."""
    forms = ("%Y-%m-%d", "%Y/%m/%d", "%Y_%m_%d", "%Y%m%d", "%d.%m.%Y", "%B %d, %Y")
    texts = [day.strftime(form).rjust(len("2024"), "0") for form in forms]

    assert {day} == {read_day(text) for text in texts}
    assert day == read_day(logseq_name(day))


@given(st.datetimes(datetime(1970, 1, 2), datetime(9999, 12, 30)))  # noqa: DTZ001  # hypothesis adds the zone
def test_an_exact_time_is_kept(moment: datetime) -> None:
    """To the millisecond, as the program itself writes it."""
    time_ms = (moment.replace(tzinfo=UTC) - datetime(1970, 1, 1, tzinfo=UTC)) // (
        timedelta(milliseconds=1)
    )

    assert time_ms == read_time(format_time(time_ms))


@pytest.mark.parametrize(
    ("text", "moment"),
    [
        ("2024-01-02", "2024-01-02T12:00:00.000Z"),
        ("[[2024-01-02]]", "2024-01-02T12:00:00.000Z"),
        ("2024-01-02 Tuesday", "2024-01-02T12:00:00.000Z"),
        ("2024-01-02 12:30", "2024-01-02T12:30:00.000Z"),
        ("2024-01-02T12:30:05+02:00", "2024-01-02T10:30:05.000Z"),
        ("202401021230", "2024-01-02T12:30:00.000Z"),
        ("Tuesday, January 2nd 2024, 3:04:05 pm", "2024-01-02T15:04:05.000Z"),
        ("1704196800", "2024-01-02T12:00:00.000Z"),
        ("1704196800123", "2024-01-02T12:00:00.123Z"),
    ],
)
def test_times_as_programs_write_them(text: str, moment: str) -> None:
    """A day alone is its noon, so that it is the same day almost everywhere."""
    time_ms = read_time(text)

    assert time_ms is not None
    assert moment == format_time(time_ms)


@pytest.mark.parametrize(
    "text", ["", "2024", "02/03/2024", "2024-13-01", "1850-01-02", "soon", "May"]
)
def test_what_is_no_clear_time_is_none(text: str) -> None:
    """The order of day and month is not guessed."""
    assert read_time(text) is None


@pytest.mark.parametrize(("day", "ending"), [(1, "1st"), (12, "12th"), (23, "23rd")])
def test_days_have_the_names_of_logseq(day: int, ending: str) -> None:
    """As in its journal."""
    assert f"Feb {ending}, 2024" == logseq_name(date(2024, 2, day))
