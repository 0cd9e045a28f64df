"""The Windows installer changes only its own entry of PATH."""

import pytest

from installers.windows.user_path import edited

FOLDER = r"C:\Users\Zoë King\Fractality\Scripts"


@pytest.mark.parametrize(
    "path", ["", r"%A%\b;;C:\c;", f"{FOLDER}2", "x;" * 5000], ids=len
)
def test_removal_restores_the_path(path):
    """A second installation adds nothing, however the folder is spelled."""
    added = edited(path, FOLDER, is_wanted=True)

    assert added.split(";")[0] == FOLDER
    assert edited(f"{added};{FOLDER.upper()}\\", FOLDER, is_wanted=True) == added
    assert edited(added, FOLDER, is_wanted=False) == path
