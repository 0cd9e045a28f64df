"""The hashes of the files that an attachment has replaced, newest first."""

from collections.abc import Collection
from typing import Final

_MAX_BEFORE: Final = 16
_DIGITS: Final = 16


def is_known(file: str, before: Collection[str]) -> bool:
    """Whether a file is among those that a node had before."""
    return file[:_DIGITS] in before


def with_replaced(replaced: str, before: Collection[str]) -> tuple[str, ...]:
    """Return what a node had before when its file is replaced."""
    others = (each for each in before if each != replaced[:_DIGITS])
    return (replaced[:_DIGITS], *others)[:_MAX_BEFORE]
