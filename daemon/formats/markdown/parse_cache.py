"""Keeps the results of parsing texts, so that each version is parsed once."""

import hashlib
import threading
from collections import OrderedDict
from collections.abc import Callable, Hashable
from typing import Generic, TypeVar

Parsed = TypeVar("Parsed")


class ParseCache(Generic[Parsed]):
    """A least recently used cache for any thread. It holds hashes, not texts."""

    def __init__(self, capacity: int, size_of: Callable[[Parsed], int]) -> None:
        """Hold results whose sizes add up to at most `capacity`."""
        self._room = capacity
        self._size_of = size_of
        self._results = OrderedDict[tuple[bytes, Hashable], Parsed]()
        self._lock = threading.Lock()

    def get(self, text: str, rules: Hashable, parse: Callable[[], Parsed]) -> Parsed:
        """Return the result for a text under some rules. Callers must not change it."""
        key = hashlib.sha256(text.encode(errors="surrogatepass")).digest(), rules
        with self._lock:
            if key in self._results:
                self._results.move_to_end(key)
                return self._results[key]
        result = parse()
        with self._lock:
            if key not in self._results:
                self._results[key] = result
                self._room -= self._size_of(result)
            while self._room < 0:
                self._room += self._size_of(self._results.popitem(last=False)[1])
        return result
