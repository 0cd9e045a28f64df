"""Keeps the results of parsing texts, so that each version is parsed once."""

import hashlib
import threading
from collections import OrderedDict
from collections.abc import Callable, Hashable
from typing import Any, Final


class ParseCache[Parsed]:
    """A least recently used cache for any thread. Its keys are hashes of texts."""

    def __init__(self, capacity: int, size_of: Callable[[Parsed], int]) -> None:
        """Hold results whose sizes add up to at most `capacity`."""
        self._room = capacity
        self._size_of = size_of
        self._results = OrderedDict[tuple[bytes, Hashable], Parsed]()
        self._lock = threading.Lock()
        self._generation = 0
        _CACHES.append(self)

    def clear(self) -> None:
        """Forget all results, also those of parses that are still running."""
        with self._lock:
            self._room += sum(map(self._size_of, self._results.values()))
            self._results.clear()
            self._generation += 1

    def get(self, text: str, rules: Hashable, parse: Callable[[], Parsed]) -> Parsed:
        """Return the cached result for `text` and the parser options `rules`, calling
        `parse` on a miss. Callers must not mutate it.
        """
        key = hashlib.sha256(text.encode(errors="surrogatepass")).digest(), rules
        with self._lock:
            if key in self._results:
                self._results.move_to_end(key)
                return self._results[key]
            generation = self._generation
        result = parse()
        with self._lock:
            if key not in self._results and generation == self._generation:
                self._results[key] = result
                self._room -= self._size_of(result)
            while self._room < 0:
                self._room += self._size_of(self._results.popitem(last=False)[1])
        return result


_CACHES: Final[list[ParseCache[Any]]] = []


def clear_parse_caches() -> None:
    """Empty every `ParseCache`: the results hold words of notes that may be erased."""
    for cache in _CACHES:
        cache.clear()
