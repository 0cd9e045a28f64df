"""The words of the full-text index, in memory, to look up similar ones.

It may have words that no text has any more. These match nothing.
"""

import re
from collections import defaultdict, deque
from collections.abc import Callable, Iterable, Iterator
from typing import Final

_MAX_PENDING: Final = 1_000_000
"""Limit for the characters of pending texts. Above it, reloading is cheaper."""

type SpelledWord = tuple[str, str]
"""A term, and how it is written: with its accents, or else as the term."""


class _Lists:
    """Words between spaces: a tenth of the memory of a set, and fast to scan."""

    def __init__(self) -> None:
        self.terms: dict[int, str] = {}
        """Space-separated terms, by term length."""
        self.spellings: dict[int, str] = {}
        """As `term=spelling`, by the length of the term."""
        self.read_until: str | None = ""
        """The last term that was read from the index; None after all of them."""

    def add(self, words: Iterable[SpelledWord], *, are_new: bool) -> None:
        terms: defaultdict[int, set[str]] = defaultdict(set)
        spellings: defaultdict[int, set[str]] = defaultdict(set)
        for term, spelling in words:
            if term == spelling:
                terms[len(term)].add(term)
            else:
                spellings[len(term)].add(f"{term}={spelling}")
        for lists, new in (self.terms, terms), (self.spellings, spellings):
            for length, added in new.items():
                known = lists.get(length, " ")
                if unknown := added if are_new else added.difference(known.split()):
                    lists[length] = f"{known}{' '.join(unknown)} "


class Vocabulary:
    """The indexed words. The owner thread calls `note` and `clear`; readers update it
    one at a time.
    """

    def __init__(self) -> None:
        self._lists = _Lists()
        self._current: _Lists | None = None
        """The lists that are being loaded or kept up to date."""
        self._pending: deque[str] = deque()
        self._pending_size = 0

    def note(self, texts: Iterable[str]) -> None:
        """Queue committed texts; the next search adds their words, not the writer."""
        for text in texts:
            if self._current is None:
                return
            self._pending.append(text)
            self._pending_size += len(text)
            if self._pending_size > _MAX_PENDING:
                self.clear()

    def clear(self) -> None:
        """Let the next search load all words again."""
        self._current = None
        self._lists, self._pending, self._pending_size = _Lists(), deque(), 0

    def load(
        self, read: Callable[[str], tuple[Iterable[SpelledWord], str | None]]
    ) -> bool:
        """Load more of the index, unless all is loaded; return whether more is left.

        `read` returns words after a term, and the term to go on after; None at the end.
        """
        lists = self._current
        if lists is None:
            lists = self._current = _Lists()  # first, so that no commit is missed
        if lists.read_until is not None:
            words, last = read(lists.read_until)
            lists.add(words, are_new=True)
            lists.read_until = last
            if last is None:
                self._lists = lists
        return lists.read_until is not None

    def take_pending(self) -> Iterator[str]:
        """Yield the texts whose words are still to be added."""
        pending, self._pending_size = self._pending, 0
        while pending:
            yield pending.popleft()

    def add(self, words: Iterable[SpelledWord]) -> None:
        """Add words, which have no spaces, after all of the index is loaded."""
        self._lists.add(words, are_new=False)

    def __contains__(self, word: object) -> bool:
        return isinstance(word, str) and f" {word} " in self._lists.terms.get(
            len(word), ""
        )

    def of_length(self, length: int) -> list[str]:
        return self._lists.terms.get(length, "").split()

    def starting_with(self, pattern: str, lengths: range) -> Iterator[SpelledWord]:
        """Yield each spelling of the terms whose start matches a regular expression."""
        find, lists = re.compile(f" ({pattern}[^ =]*)=?([^ ]*)").findall, self._lists
        for length in lengths:
            for words in lists.terms, lists.spellings:
                for term, spelling in find(words.get(length, "")):
                    yield term, spelling or term

    def containing(self, part: str, lengths: range) -> Iterator[str]:
        """Yield the terms of some lengths that contain a part."""
        for length in lengths:
            words, end = self._lists.terms.get(length, ""), 0
            while (at := words.find(part, end)) >= 0:
                end = at - at % (length + 1) + length + 1
                yield words[end - length : end]
