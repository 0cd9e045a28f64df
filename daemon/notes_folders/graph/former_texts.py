"""Finds out from which text a program made the one that it saved.

A program may have a note open while another device changes it. If it does not read the
file again, it saves what it had, with the person's own words. Then the other device's
change is missing there, but nobody removed it.

Rules of this file:

1. Who saves a former text without a change wants it back. So no program and this one
   write two versions over each other for ever.
2. In doubt a program had read what the file held last.
3. Text that was only removed since is not removed once more: a person may write it
   again.
"""

from collections.abc import Iterable
from typing import Final

import msgspec

from crdt.ids import NodeKey
from crdt.yjs.text_difference import difference

OPEN_MS: Final = 5 * 60_000
"""So long a person may write before saving. Later, what is missing was removed."""
_MOST_OF_ONE: Final = 4
_MOST: Final = 100
_MOST_BYTES: Final = 4 * 1024 * 1024
_LARGE: Final = 64 * 1024
"""To compare texts with more bytes takes too long while others want to write."""


class FormerText(msgspec.Struct, frozen=True):
    """What the file of a note held until this program wrote over it."""

    node: NodeKey
    content: bytes
    until_ms: int


class FormerTexts:
    """The former texts of all notes of a folder, in memory and only for a while."""

    def __init__(self) -> None:
        """Know of none."""
        self._texts: list[FormerText] = []

    def add(self, former: FormerText) -> None:
        """Remember a text. Of many of one note, the first and the last ones stay."""
        if len(former.content) > _LARGE:
            return
        own = [each for each in self._texts if each.node == former.node]
        if len(own) == _MOST_OF_ONE:
            self._texts.remove(own[1])
        self._texts.append(former)
        size = sum(len(each.content) for each in self._texts)
        while len(self._texts) > _MOST or size > _MOST_BYTES:
            size -= len(self._texts.pop(0).content)

    def known(self, node: NodeKey, now_ms: int) -> list[bytes]:
        """Return the former texts of a note that a program may still have."""
        return [
            each.content
            for each in self._texts
            if each.node == node and now_ms - each.until_ms < OPEN_MS
        ]

    def forget(self, node: NodeKey) -> None:
        """Forget the texts of a note that a program has saved.

        From now on the program has what it saved, or has read something newer.
        """
        self._texts = [each for each in self._texts if each.node != node]


def text_before(saved: bytes, held: bytes, former: Iterable[bytes]) -> bytes:
    """Return from which text a saved one was made: what the file held, or a former one.

    It is a former one if nearly nothing is left of what was changed since.
    """
    texts = {each.decode(errors="replace"): each for each in former}
    new, last = (each.decode(errors="replace") for each in (saved, held))
    if not texts or new in texts:
        return held
    ways = {text: _way(text, new) for text in texts}
    way_back = _way(last, new)
    for text in sorted(texts, key=ways.__getitem__):
        if not any(each.text for each in difference(text, last)):
            continue
        # If nothing is left of the changes, the way from the last text leads over the
        # former one. If half of them is left, the saved text is as far from both.
        is_made_of_it = way_back - ways[text] > _way(text, last) / 2
        if is_made_of_it and not _has_new_line(new, text, last):
            return texts[text]
    return held


def _has_new_line(saved: str, former: str, held: str) -> bool:
    """Whether a saved text has a line, at any place, that came after a former text.

    Headings, rules and fences do not count: two persons may write the same ones.
    """
    added = {*held.splitlines()} - {*former.splitlines()}
    return any(
        line.strip("-=*_ \t") and not line.lstrip().startswith(("#", "```", "~~~"))
        for line in added.intersection(saved.splitlines())
    )


def _way(text: str, other: str) -> int:
    """Return how many characters differ between two texts."""
    changes = difference(text, other)
    return sum(each.end - each.start + len(each.text) for each in changes)
