"""Notes that all devices edit at once, and what must be in them afterwards.

When all devices show the same, these laws hold:

1. Each line that a device was told is durable is there exactly once. A line that was
   under way when its daemon ended is there once, or not at all and never later.
2. The label is the last one that one of the devices gave since all showed the same.
3. A note is in the trash only if somebody deleted it since then.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final

KEYS: Final = tuple(f"shared/{number}" for number in range(12))
type Found = Mapping[str, Sequence[Any]]
"""Label, metadata and body by key, as `exported` returns them."""
type _Said = tuple[str, str]
"""The key of a note, and a label or a line."""


@dataclass
class Edits:
    """What one device did to the notes since all devices showed the same."""

    writer: str
    lines: set[_Said] = field(default_factory=set)
    """What is durable."""
    doubtful_lines: set[_Said] = field(default_factory=set)
    """What may be durable or not."""
    labels: dict[str, str] = field(default_factory=dict)
    """The last durable label of each note."""
    doubtful_labels: set[_Said] = field(default_factory=set)
    deleted: set[str] = field(default_factory=set)
    """Notes that it has moved to the trash, or has tried to."""
    acknowledged: int = 0
    _marks: int = 0

    def mark(self) -> str:
        """Return a text that nobody has ever written."""
        self._marks += 1
        return f"{self.writer} wrote this as number {self._marks} 💧"

    def forget(self) -> None:
        """Begin anew: all devices show the same."""
        for each in (
            self.lines,
            self.doubtful_lines,
            self.labels,
            self.doubtful_labels,
            self.deleted,
        ):
            each.clear()


@dataclass
class SharedNotes:
    """The notes as all devices showed them last."""

    lines: dict[str, set[str]] = field(default_factory=lambda: {k: set() for k in KEYS})
    labels: dict[str, str] = field(default_factory=lambda: {key: key for key in KEYS})

    def wrongly_deleted(self, found: Found, edits: Iterable[Edits]) -> list[str]:
        """Return the notes that are not there although nobody has deleted them."""
        deleted = set[str]().union(*(each.deleted for each in edits))
        return [key for key in KEYS if key not in found and key not in deleted]

    def agree(self, found: Found, edits: Sequence[Edits]) -> list[str]:
        """Take what all devices show; return what is wrong with it.

        All notes are there: those in the trash were restored.
        """
        wrong = []
        for key in KEYS:
            label, _, text = found[key][:3]
            wrong += [f"{key}: {each}" for each in self._wrong_lines(key, text, edits)]
            if label not in self._possible_labels(key, edits):
                wrong.append(f"{key}: nobody gave it the label '{label}' last")
            self.lines[key], self.labels[key] = set(text.splitlines()), label
        for each in edits:
            each.forget()
        return wrong

    def _wrong_lines(self, key: str, text: str, edits: Sequence[Edits]) -> list[str]:
        durable = self.lines[key] | _of(key, (each.lines for each in edits))
        possible = durable | _of(key, (each.doubtful_lines for each in edits))
        count = Counter(text.splitlines())
        return [
            *(f"the line '{line}' is lost" for line in durable - count.keys()),
            *(f"nobody wrote the line '{line}'" for line in count.keys() - possible),
            *(f"'{line}' is there {n} times" for line, n in count.items() if n > 1),
        ]

    def _possible_labels(self, key: str, edits: Sequence[Edits]) -> set[str]:
        durable = {each.labels[key] for each in edits if key in each.labels}
        doubtful = _of(key, (each.doubtful_labels for each in edits))
        return doubtful | (durable or {self.labels[key]})


def with_line(text: str, line: str, place: float) -> str:
    """Return a text with one more line; `place` is from 0, the beginning, to 1."""
    lines = text.splitlines(keepends=True)
    at = round(place * len(lines))
    return "".join((*lines[:at], f"{line}\n", *lines[at:]))


def _of(key: str, said: Iterable[set[_Said]]) -> set[str]:
    return {text for each in said for where, text in each if where == key}
