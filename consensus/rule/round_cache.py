"""Keeps values from one computation of the consensus to the next."""

from collections.abc import Callable, Hashable


class RoundCache[Key: Hashable, Value]:
    """A cache that evicts the values unused between two calls of `begin_round`."""

    def __init__(self) -> None:
        self._former: dict[Key, Value] = {}
        self._present: dict[Key, Value] = {}

    def begin_round(self) -> None:
        """Drop the values that the last round did not ask for."""
        self._former, self._present = self._present, {}

    def get(self, key: Key, make: Callable[[], Value]) -> Value:
        """Return the value of `key`; compute it by `make` if it is not cached."""
        if key not in self._present:
            former = self._former.get(key)
            self._present[key] = make() if former is None else former
        return self._present[key]
