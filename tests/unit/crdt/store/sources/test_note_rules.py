"""Which releases have the rules that came with a release."""

import pytest

from crdt.store.sources.note_rules import is_upgraded


@pytest.mark.parametrize(
    ("version", "since", "expected"),
    [
        ("0.9.0", (0, 9), True),
        ("0.10.0", (0, 9), True),
        ("0.9.12", (0, 10), False),
        ("0.1.0", (0, 10), False),
        ("1.0.0", (0, 10), True),
        ("", (0, 6), False),
    ],
)
def test_versions_are_compared_as_numbers(version, since, expected):
    """As text, 0.10.0 would come before 0.9.0."""
    assert is_upgraded(version, since) is expected
