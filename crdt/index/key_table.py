"""Maps node keys to numbers and back, in a few bytes per node.

Numbers begin at 1, in order of first mention, and are the row numbers of the read
model. All keys lie one after the other in one buffer, and a sorted column of 64-bit
hashes finds them. Recent keys wait in a dict until they are folded into the column.

Rules of this file:
1. One thread adds, folds and truncates; any thread may look up meanwhile. So what
   readers use is replaced whole, the sorted columns before the dict.
2. Equal hashes are not enough: the bytes of the keys decide.
"""

from array import array
from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice
from typing import Final

import numpy as np
import numpy.typing as npt

from crdt.ids import NodeKey, key_hash
from crdt.index.folding import Folding, inserted

_SPREAD: Final = 96
"""Distance from the guessed position within which a hash nearly always lies."""


class KeyTable:
    """The keys of all nodes that a graph knows, visible or not."""

    def __init__(self) -> None:
        self._arena = bytearray()
        self._ends = array("Q", [0])
        self._recent: dict[str, int] = {}
        self._recent_hashes = (1, array("Q"))
        """(number of the first recent key, hashes of the recent keys)."""
        self._sorted = memoryview(array("Q")), memoryview(array("I"))
        """Hashes in order, and the number of each."""
        self._folding = Folding()

    def __len__(self) -> int:
        """Return the greatest number in use."""
        return len(self._ends) - 1

    def number(self, key: str) -> int:
        """Return the number of `key`; 0 if it is unknown or not valid Unicode."""
        recent = self._recent.get(key)
        if recent is not None:
            return recent
        wanted = key_hash(key)
        hashes, numbers = self._sorted
        count = len(hashes)
        # Interpolation search: hashes are spread evenly, so the first guess is near
        # and the second one nearer.
        low = high = 0
        guess = wanted * count >> 64
        if guess < count:
            guess += (wanted - hashes[guess]) * count >> 64
            low, high = guess - _SPREAD, guess + _SPREAD
        if not (0 <= low and high < count and hashes[low] < wanted <= hashes[high]):
            low, high = 0, count
        at = bisect_left(hashes, wanted, low, high)
        if at == len(hashes) or hashes[at] != wanted:
            return 0
        encoded = key.encode("utf-8", "surrogatepass")
        while at < len(hashes) and hashes[at] == wanted:
            number = numbers[at]
            if self._arena[self._ends[number - 1] : self._ends[number]] == encoded:
                return number
            at += 1
        return 0

    def find_all(self, keys: Iterable[str]) -> dict[str, int]:
        """Return the number of each key, omitting unknown keys."""
        return {key: number for key in keys if (number := self.number(key))}

    def numbers(self, wanted: int) -> list[int]:
        """Return the numbers of all keys with this `key_hash`, nearly always one."""
        first_recent, recent = self._recent_hashes
        found = [
            number
            for number, value in enumerate(recent, first_recent)
            if value == wanted
        ]
        hashes, numbers = self._sorted
        first, end = bisect_left(hashes, wanted), bisect_right(hashes, wanted)
        return [*numbers[first:end], *found]

    def hashes(self) -> npt.NDArray[np.uint64]:
        """Return the `key_hash` of each key, at the place of its number."""
        # In this order, a concurrent fold duplicates entries instead of hiding them.
        first, recent = self._recent_hashes
        fresh = np.array(recent[:], np.uint64)
        hashes, numbers = map(np.asarray, self._sorted)
        length = max(first + len(fresh), int(numbers.max(initial=0)) + 1)
        found = np.zeros(length, np.uint64)
        found[numbers] = hashes
        found[first : first + len(fresh)] = fresh
        return found

    def key(self, number: int) -> NodeKey:
        """Return the key of a number that `number` or `add` returned."""
        ends = self._ends
        return NodeKey(self._arena[ends[number - 1] : ends[number]].decode())

    def keys(self, numbers: Iterable[int]) -> list[NodeKey]:
        """Return the keys of numbers, in order."""
        arena, ends = self._arena, self._ends
        return [NodeKey(arena[ends[n - 1] : ends[n]].decode()) for n in numbers]

    def add(self, key: NodeKey) -> int:
        """Return a new number for `key`, which must not be known yet."""
        self._arena += key.encode()
        self._ends.append(len(self._arena))
        number = len(self._ends) - 1
        self._recent_hashes[1].append(key_hash(key))
        self._recent[key] = number
        return number

    def add_all(self, keys: Sequence[NodeKey]) -> range:
        """Add many unknown keys; return their numbers."""
        first = len(self) + 1
        for key in keys:
            self.add(key)
        return range(first, len(self) + 1)

    def truncate(self, length: int) -> None:
        """Remove keys numbered above `length`; they must not be sorted in yet."""
        for number in range(len(self), length, -1):
            del self._recent[self.key(number)]
            self._recent_hashes[1].pop()
            self._ends.pop()
        del self._arena[self._ends[-1] :]

    def fold_some(self, *, everything: bool = False) -> bool:
        """Do one step of merging recent keys into the sorted columns, if many wait or
        `everything` is set. Return whether a step was due.
        """
        folded, recent = len(self._sorted[0]), len(self._recent)
        return self._folding.step(
            self._fold, folded=folded, recent=recent, everything=everything
        )

    def _fold(self, count: int) -> Iterator[None]:
        first_recent, recent = self._recent_hashes
        fresh = np.array(recent[:count], np.uint64)
        order = np.argsort(fresh, kind="stable")
        hashes, numbers = map(np.asarray, self._sorted)
        places = np.searchsorted(hashes, fresh[order])
        hashes = yield from inserted(hashes, places, fresh[order])
        fresh_numbers = (order + first_recent).astype(np.uint32)
        numbers = yield from inserted(numbers, places, fresh_numbers)
        self._sorted = hashes.data, numbers.data
        self._recent_hashes = first_recent + count, recent[count:]
        self._recent = dict(islice(self._recent.items(), count, None))

    def columns(self) -> dict[str, memoryview]:
        """Merge all recent keys into the columns, and return those for `restore`."""
        while self.fold_some(everything=True):
            pass
        hashes, numbers = self._sorted
        return {
            "keys": memoryview(self._arena),
            "key_ends": memoryview(self._ends).cast("B"),
            "key_hashes": hashes.cast("B"),
            "key_numbers": numbers.cast("B"),
        }

    def restore(self, columns: Mapping[str, bytearray]) -> None:
        """Load columns saved by `columns`."""
        self._arena = columns["keys"]
        self._ends = array("Q")
        self._ends.frombytes(columns["key_ends"])
        self._sorted = (
            memoryview(columns["key_hashes"]).cast("Q"),
            memoryview(columns["key_numbers"]).cast("I"),
        )
        self._recent_hashes = (len(self) + 1, array("Q"))
        self._recent = {}
