"""`make changed` selects the tests of a change, and its table is up to date."""

import pytest

from tests.support.runs.changed import REPOSITORY, TABLE, TESTS, select

SOURCES = [each for heading in TABLE for each in heading.split()]
PATTERNS = [
    f"{folder}/test_{each}.py"
    for folders in TABLE.values()
    for folder, patterns in folders.items()
    for each in patterns.split()
]


@pytest.mark.parametrize(
    ("changed", "test"),
    [
        ("page/src/shell/redirect.ts", "page/test_loading.py"),
        ("page/src/main.tsx", "page/test_loading.py"),
        ("crdt/merging/deleted/file.py", "unit/crdt/merging/test_branch_moves.py"),
        ("crdt/merging/deleted/file.py", "system/test_household.py"),
        ("tests/page/test_say.py", "page/test_say.py"),
        ("tests/page/conftest.py", "page/test_say.py"),
        ("tests/support/relay/nginx.py", "system/test_phones_at_relay.py"),
    ],
)
def test_a_change_selects_its_tests_in_any_suite(changed, test):
    """It selects no tests of another subject."""
    selected = select([changed])

    assert f"tests/{test}" in selected
    assert "tests/system/test_pairing.py" not in selected


def test_tests_that_cannot_run_are_not_selected():
    """One is deleted, and one has a target of its own."""
    selected = select(["tests/page/test_deleted.py", "tests/windows/test_devices.py"])

    assert {each.split("/")[1] for each in selected} == {"architecture"}


def test_the_table_names_only_files_that_exist():
    """A renamed folder or test is renamed there too."""
    assert [each for each in SOURCES if not any(REPOSITORY.glob(each))] == []
    assert [each for each in PATTERNS if not any(TESTS.glob(each))] == []


def test_the_table_has_all_that_the_unit_tests_do_not_mirror():
    """A new folder of the web app, or a new file of long tests, needs its place."""
    listed = {file for each in PATTERNS for file in TESTS.glob(each)}
    folders = {each.parent for each in listed}
    of_app = {each.parent.name for each in REPOSITORY.glob("page/src/*/*")}

    assert {file for each in folders for file in each.glob("test_*.py")} == listed
    assert [each for each in of_app if f"page/src/{each}" not in SOURCES] == []
