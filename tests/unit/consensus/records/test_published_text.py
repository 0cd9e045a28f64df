"""Direction controls of older releases stay valid, and are shown alike everywhere."""

import pytest

from consensus.records.published_text import check_text, shown_text
from daemon.cli.text import safe_line
from tests.support.circles.contributions import RIGHT_TO_LEFT


@pytest.mark.parametrize("code", [*range(0x202A, 0x202F), *range(0x2066, 0x206A)])
def test_a_direction_control_is_valid_and_escaped(code: int) -> None:
    """As on the command line, and a second escape changes nothing."""
    text = f"stop {chr(code)}ton"

    check_text(text)

    assert shown_text(text) == safe_line(text) == f"stop \\u{code:04x}ton"
    assert safe_line(shown_text(text)) == shown_text(text)


@pytest.mark.parametrize("text", RIGHT_TO_LEFT)
def test_right_to_left_text_is_shown_as_it_is(text: str) -> None:
    """With its marks and joiners."""
    assert shown_text(text) == safe_line(text) == text
