"""The folders of shared spaces: each is a small home, `spaces/ID` in the home."""

import re
from pathlib import Path
from typing import Final

SPACES_NAME: Final = "spaces"
_ID: Final = re.compile(r"[a-z2-7]{26}")


def space_folders(home: Path) -> list[Path]:
    """Return the folder of each shared space. Its name is the space's id."""
    found = (home / SPACES_NAME).glob("*")
    return sorted(each for each in found if _ID.fullmatch(each.name) and each.is_dir())


def home_of(folder: Path) -> Path:
    """Return the home that has the folder of a space; for a home, the home itself."""
    is_space = folder.parent.name == SPACES_NAME and _ID.fullmatch(folder.name)
    return folder.parent.parent if is_space else folder
