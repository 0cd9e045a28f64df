"""Decides which source a folder or file is.

The choice depends only on the content, so two disconnected devices that import the same
folder create the same nodes.
"""

import re
from collections.abc import Collection, Container, Mapping
from enum import Enum, auto
from itertools import chain, count
from typing import Final

import msgspec

from daemon.formats.labels import clipped, label_of
from daemon.notes.imports.importing import UnclearSourceError

MANY: Final = 500
"""This many equal items identify even a larger source: they cannot be a coincidence."""
_MAX_NAME_BYTES: Final = 64
_COPY_MARK: Final = re.compile(
    r"(?: ?\(\d{1,3}\)| copy(?: \d{1,2})?| - Copy(?: \(\d{1,2}\))?)(?=\.[a-z])"
)
"""The suffix of a copy, as in `a (1).opml`, `a(1).opml` and `a copy.opml`."""
_STRANGE: Final = re.compile(r"[/\\]+")


class Likeness(msgspec.Struct, frozen=True):
    """How much a folder or file has in common with a source of the graph."""

    size: int
    """The number of items in the folder or file, without chance matches."""
    known: int
    """The number of items in the known source."""
    equal: int
    """How many items have the same name and content in both, or a version of it."""
    unsure: int = 0
    """The number of further items that possibly match."""


class Verdict(Enum):
    """The decision on whether two sources are the same."""

    SAME = auto()
    UNSURE = auto()
    OTHER = auto()


def source_name(file_name: str) -> str:
    """Derive a source's name from the name of its folder or file."""
    name = label_of(_STRANGE.sub(" ", file_name))
    return clipped(name, _MAX_NAME_BYTES).strip() or "import"


def is_named_after(source: str, name: str) -> bool:
    """Whether `source` is `name`, or the variant that is used when `name` is taken."""
    stem, _, number = source.rpartition("-")
    return source == name or (stem == name and number.isdecimal() and len(number) < 4)


def is_copy_of(source: str, name: str) -> bool:
    """Whether two names differ only by a browser's suffix for a second download."""
    return is_named_after(_COPY_MARK.sub("", source), _COPY_MARK.sub("", name))


def free_name(name: str, taken: Container[str]) -> str:
    """Return the name for a new source."""
    names = chain((name,), (f"{name}-{number}" for number in count(2)))
    return next(each for each in names if each not in taken)


def verdict(likeness: Likeness, *, is_namesake: bool) -> Verdict:
    """Decide whether two sources are the same: most items of each must be equal.

    With equal names, it suffices that one has no items of its own, like an empty
    folder. If much of the smaller one may be equal, the person must decide.
    """
    size, known, equal, unsure = msgspec.structs.astuple(likeness)
    smaller = min(size, known)
    if equal * 2 > max(size, min(known, MANY)) or (
        is_namesake and 0 < smaller <= equal
    ):
        return Verdict.SAME
    if not size:  # all is equal, but could be so by chance
        return Verdict.SAME if is_namesake and not known else Verdict.UNSURE
    if 0 < smaller <= (equal + unsure) * 2 or (equal > 1 and equal * 4 > smaller):
        return Verdict.UNSURE
    return Verdict.OTHER


def chosen_source(
    name: str, known: Mapping[str, Likeness], taken: Container[str]
) -> str:
    """Return the known source that matches a folder or file, or else an unused name.

    `taken` has the names of all sources. Raises `UnclearSourceError`.
    """
    verdicts = {
        each: verdict(likeness, is_namesake=is_copy_of(each, name))
        for each, likeness in known.items()
    }
    ranks = {each: (known[each].equal, each == name) for each in known}
    ranked = sorted(sorted(known), key=ranks.__getitem__, reverse=True)
    same = [each for each in ranked if verdicts[each] is Verdict.SAME]
    if same and (len(same) == 1 or ranks[same[0]] > ranks[same[1]]):
        return same[0]
    if unsure := same or [each for each in ranked if verdicts[each] is Verdict.UNSURE]:
        raise UnclearSourceError(unsure, free_name(name, taken))
    return free_name(name, taken)


def source_for_empty(name: str, sources: Collection[str], taken: Container[str]) -> str:
    """Choose the source name for an empty folder called `name`.

    Raises `UnclearSourceError` unless `sources` is empty, or its only namesake is
    `name`.
    """
    namesakes = sorted(each for each in sources if is_named_after(each, name))
    if not sources or namesakes == [name]:
        return name
    others = sorted(set(sources) - set(namesakes))
    raise UnclearSourceError([*namesakes, *others], free_name(name, taken))
