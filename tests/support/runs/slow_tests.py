"""Says which tests `make quick` leaves out; tests/slow.txt lists them."""

from functools import cache
from pathlib import Path
from typing import Final

LIST: Final = Path(__file__).parents[2] / "slow.txt"
_LONG: Final = "# They only take long"


@cache
def entries(*, with_long: bool = False) -> tuple[str, ...]:
    """Return the lines of the list; `with_long` ends it before its second part."""
    text = LIST.read_text()
    lines = (text[: text.index(_LONG)] if with_long else text).splitlines()
    return tuple(each for each in lines if each and not each.startswith("#"))


def is_slow(test: str, *, with_long: bool = False) -> bool:
    """Whether a file or a test, named from `tests/` on, is listed and not excepted."""
    listed = entries(with_long=with_long)
    name = test.partition("[")[0]
    if any(name.startswith(each[1:]) for each in listed if each[0] == "!"):
        return False
    return any(
        name == each or name.startswith(each if each[-1] == "/" else f"{each}::")
        for each in listed
    )
