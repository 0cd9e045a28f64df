"""The words of the full-text index, in memory, to look up similar ones.

It may have words that no text has any more. These match nothing.
"""

from collections import defaultdict, deque
from collections.abc import Iterable, Iterator
from typing import Final

_MAX_PENDING: Final = 1_000_000
"""Characters of new texts. Beyond them, reading the index again is cheaper."""


class Vocabulary:
    """The owner's thread calls `note` and `clear`; readers update it one at a time."""

    def __init__(self) -> None:
        self.is_loaded = False
        self._by_length: dict[int, str] = {}
        """Words between spaces: a tenth of the memory of a set, and fast to scan."""
        self._pending: deque[str] = deque()
        self._pending_size = 0

    def note(self, texts: Iterable[str]) -> None:
        """Keep committed texts for the next search, so that writes stay fast."""
        for text in texts:
            if not self.is_loaded:
                return
            self._pending.append(text)
            self._pending_size += len(text)
            if self._pending_size > _MAX_PENDING:
                self.clear()

    def clear(self) -> None:
        """Let the next search load all words again."""
        self.is_loaded = False
        self._by_length, self._pending, self._pending_size = {}, deque(), 0

    def take_pending(self) -> Iterator[str]:
        """Yield the texts whose words are still to be added."""
        pending, self._pending_size = self._pending, 0
        while pending:
            yield pending.popleft()

    def add(self, words: Iterable[str]) -> None:
        """Add words, which have no spaces."""
        new: defaultdict[int, set[str]] = defaultdict(set)
        for word in words:
            new[len(word)].add(word)
        for length, added in new.items():
            if unknown := added.difference(self.of_length(length)):
                known = self._by_length.get(length, " ")
                self._by_length[length] = f"{known}{' '.join(unknown)} "

    def __contains__(self, word: object) -> bool:
        return isinstance(word, str) and f" {word} " in self._by_length.get(
            len(word), ""
        )

    def of_length(self, length: int) -> list[str]:
        """Return the words with so many characters."""
        return self._by_length.get(length, "").split()

    def starting_with(self, prefix: str, lengths: range) -> Iterator[str]:
        """Yield the words of some lengths that start with a prefix."""
        return self.containing(f" {prefix}", lengths)

    def containing(self, part: str, lengths: range) -> Iterator[str]:
        """Yield the words of some lengths that contain a part."""
        for length in lengths:
            words, end = self._by_length.get(length, ""), 0
            while (at := words.find(part, end)) >= 0:
                end = at - at % (length + 1) + length + 1
                yield words[end - length : end]
