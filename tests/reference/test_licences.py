"""The packages of the extra `meaning` are permissive, or listed in the manual."""

from tests.support.runs.licences import dependencies, licence_of, listed, not_permissive


def test_packages_of_the_extra_are_permissive_or_listed():
    """Indirect dependencies count, on every system."""
    added = dependencies("meaning") - dependencies()
    licences = {name: licence_of(name) for name in added}

    assert not_permissive(licences) == listed("The extra `meaning`")
