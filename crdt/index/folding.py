"""Merges recent entries into sorted columns, in steps of bounded size.

A fold builds new columns while the old ones are in use, and replaces them at the end.
"""

from collections.abc import Callable, Generator, Iterator
from typing import Final

import numpy as np
import numpy.typing as npt

STEP: Final = 1 << 17
"""Entries that one step copies, in a millisecond or two."""
_LEAST_RECENT: Final = 16_384
_MOST_RECENT: Final = 65_536
"""Maximum number of recent entries that a fold sorts in one step."""
_RECENT_FRACTION: Final = 16


class Folding:
    """Runs one table's merges of recent entries into sorted columns, one at a time."""

    def __init__(self) -> None:
        self._steps: Iterator[None] | None = None

    def step(
        self,
        fold: Callable[[int], Iterator[None]],
        *,
        folded: int,
        recent: int,
        everything: bool,
    ) -> bool:
        """Do one merge step if it is due; return whether it was.

        `fold(n)` merges n recent entries, and yields after each step. Unless
        `everything` is set, a merge starts only when enough entries have accumulated.
        """
        if self._steps is None:
            enough = min(max(_LEAST_RECENT, folded // _RECENT_FRACTION), _MOST_RECENT)
            if recent < (1 if everything else enough):
                return False
            self._steps = fold(min(recent, _MOST_RECENT))
        steps, self._steps = self._steps, None  # after a failure it begins anew
        for _ in steps:
            self._steps = steps
            break
        return True


def inserted[Value: np.generic](
    old: npt.NDArray[Value], places: npt.NDArray[np.intp], new: npt.NDArray[Value]
) -> Generator[None, None, npt.NDArray[Value]]:
    """Return what `numpy.insert` does for ascending places; yield after each step."""
    merged = np.empty(len(old) + len(new), old.dtype)
    for start in range(0, len(old) + 1, STEP):
        first, end = np.searchsorted(places, (start, start + STEP))
        part = np.insert(
            old[start : start + STEP], places[first:end] - start, new[first:end]
        )
        merged[start + first : start + first + len(part)] = part
        yield
    return merged
