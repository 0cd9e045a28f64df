"""The result of a merge of texts, with its conflicts."""

from collections.abc import Iterable
from itertools import takewhile
from typing import NamedTuple

from crdt.yjs.text_difference import lines_of


class SideAuthor(NamedTuple):
    """The author and time of one side of a conflict."""

    device: str = ""
    """Its id as `format_id` writes it; empty if unknown."""
    time_ms: int = 0
    """0 if unknown."""


class TextConflict(NamedTuple):
    """Whole lines of a merged text in which the two sides contradict each other."""

    start: int
    """The offset of the passage, in characters."""
    passage: str
    sides: tuple[str, str]
    """For each side, the text that replaces the passage if that side is chosen."""
    authors: tuple[SideAuthor, SideAuthor] = SideAuthor(), SideAuthor()

    @property
    def end(self) -> int:
        """The offset after the passage."""
        return self.start + len(self.passage)


class MergedText(NamedTuple):
    """The result of a merge."""

    text: str
    other: str | None = None
    """A second version, if the two cannot be merged."""
    conflicts: tuple[TextConflict, ...] = ()
    removed_front: str = ""
    """The front matter of the base, if one side removed it and the other edited it."""


def concatenated(parts: Iterable[MergedText | str]) -> MergedText:
    """Return the parts as one text, with all their conflicts."""
    texts, conflicts, length = list[str](), list[TextConflict](), 0
    for each in parts:
        part = MergedText(each) if isinstance(each, str) else each
        conflicts += (e._replace(start=e.start + length) for e in part.conflicts)
        texts.append(part.text)
        length += len(part.text)
    return MergedText("".join(texts), conflicts=tuple(conflicts))


def narrowed(conflict: TextConflict) -> TextConflict:
    """Return a conflict without the outer lines that its passage and sides share."""
    texts = [lines_of(each) for each in (conflict.passage, *conflict.sides)]
    top = _equal_rows(texts)
    bottom = _equal_rows([each[top:][::-1] for each in texts])
    passage, one, two = ("".join(each[top : len(each) - bottom]) for each in texts)
    start = conflict.start + sum(map(len, texts[0][:top]))
    return conflict._replace(start=start, passage=passage, sides=(one, two))


def _equal_rows(texts: Iterable[list[str]]) -> int:
    rows = zip(*texts, strict=False)
    return len([*takewhile(lambda row: len({*row}) == 1, rows)])


def with_authors(merged: MergedText, one: SideAuthor, two: SideAuthor) -> MergedText:
    """Return a merge in which all conflicts have these authors."""
    conflicts = (each._replace(authors=(one, two)) for each in merged.conflicts)
    return merged._replace(conflicts=tuple(conflicts))


def first_of(one: str, two: str) -> MergedText:
    """Return `one` as the merged text, with a conflict that offers `two` instead."""
    return MergedText(one, conflicts=(TextConflict(0, one, (one, two)),))


def with_line_end(text: str, line_end: str = "\n") -> str:
    """Return a text whose last line is terminated, so that no other one can join it."""
    return text if not text or text.endswith("\n") else text + line_end
