"""Titles that name no subject are recognised in the languages of common editors."""

import pytest

from daemon.circles.publishing.generic_titles import says_nothing


@pytest.mark.parametrize(
    "title",
    [
        "Sin título",
        "Sin título 2",
        "Apuntes",
        "Apuntes de clase",
        "Sans titre",
    ],
)
def test_a_default_name_says_nothing(title):
    """Such notes start unticked."""
    assert says_nothing(title)


@pytest.mark.parametrize("title", ["Sin", "Apuntes de química", "Título", "De", "DES"])
def test_a_word_of_a_default_name_can_be_a_subject(title):
    """Only the whole phrase is generic."""
    assert not says_nothing(title)
