"""The names of daily notes that the daemon can give without a locale."""

from datetime import date

import pytest

from daemon.core.date_formats import numeric_date


@pytest.mark.parametrize(
    ("form", "name"),
    [
        ("YYYY-MM-DD", "2031-01-05"),
        ("YYYY/MM/YYYYMMDD", "2031/01/20310105"),
        ("D.M.YY", "5.1.31"),
        ("[Day] YYYY年M月D日", "Day 2031年1月5日"),
        ("[MM]-DD", "MM-05"),
        ("YYYY/MMMM/DD", None),
        ("YYYY-MM-Do", None),
        ("YYYY-MM-DD dddd", None),
        ("YYYY-DDDD", None),
        ("gggg-[W]ww", None),
        ("L", None),
    ],
)
def test_only_numbers_are_formatted(form, name):
    """Any other token may be written in another language."""
    assert numeric_date(form, date(2031, 1, 5)) == name
