"""Chooses another name for a file whose name is taken."""

from collections.abc import Iterator
from itertools import count


def numbered_names(stem: str, ending: str = "") -> Iterator[str]:
    """Yield a name, then its alternatives as in Obsidian: `Barn 1`, `Barn 2`."""
    yield stem + ending
    yield from (f"{stem} {number}{ending}" for number in count(1))
