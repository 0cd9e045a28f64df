"""Says which tests `make quick` leaves out; tests/slow.txt lists them."""

from functools import cache
from pathlib import Path
from typing import Final

LIST: Final = Path(__file__).parents[2] / "slow.txt"


@cache
def entries() -> tuple[str, ...]:
    """Return the lines of the list, without comments."""
    lines = (each.strip() for each in LIST.read_text().splitlines())
    return tuple(each for each in lines if each and not each.startswith("#"))


def is_slow(test: str) -> bool:
    """Whether a file or a test, named from `tests/` on, is listed and not excepted."""
    name = test.partition("[")[0]
    if any(name.startswith(each[1:]) for each in entries() if each[0] == "!"):
        return False
    return any(
        name == each or name.startswith(each if each[-1] == "/" else f"{each}::")
        for each in entries()
    )
