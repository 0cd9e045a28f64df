"""The causal graph of the versions of one text, with the text of each.

A set of versions is a bit mask.
"""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Final

from crdt.yjs.derived_clients import is_derived
from crdt.yjs.document import BodyDocument, merge
from crdt.yjs.profile import BODY
from crdt.yjs.rewrite import new_deletes
from crdt.yjs.update import ParsedUpdate, parse
from crdt.yjs.versions import Version, VersionKind

_READER: Final = 1
_ROOM: Final = 64 * 1024 * 1024
"""The budget, in bytes of updates, for rebuilding versions during one merge."""


class GapError(Exception):
    """A version's text cannot be rebuilt, or rebuilding it would cost too much."""


class VersionGraph:
    """The versions of one text, in causal order."""

    def __init__(self, versions: Sequence[Version]) -> None:
        """`versions` are in the order of their arrival."""
        self.versions = _in_causal_order(versions)
        self.pasts = _pasts(self.versions)
        self.everything = (1 << len(versions)) - 1
        self.written = self.everything & ~self.of_kind(VersionKind.MERGE)
        """The bit mask of the versions that are edits rather than merges."""
        self.late = self.of_kind(VersionKind.LATE)
        self._texts: dict[int, str] = {}
        self._room = _ROOM

    def of_kind(self, kind: VersionKind) -> int:
        """Return the bit mask of the versions of one kind."""
        return sum(1 << at for at, e in enumerate(self.versions) if e.kind is kind)

    def with_past(self, at: int) -> int:
        """Return the bit mask of a version and its ancestors."""
        return self.pasts[at] | 1 << at

    def heads(self, versions: int) -> list[int]:
        """Return the non-merge versions in a bit mask that no other builds on."""
        return self.last(members(versions & self.written))

    def last(self, newest_first: Iterator[int]) -> list[int]:
        """Return the given versions that are not ancestors of another given one."""
        found, known = [], 0
        for at in newest_first:
            if not known >> at & 1:
                found.append(at)
                known |= self.pasts[at]
        return found

    def merges(self, versions: int) -> Iterator[int]:
        """Yield the indexes of the merges in a bit mask, newest first."""
        others = members(versions & ~self.written)
        return (at for at in others if self.versions[at].kind is VersionKind.MERGE)

    def text(self, at: int) -> str:
        """Return the full text of a version, as its author saw it."""
        if at not in self._texts:
            document = self.document(self.with_past(at))
            own, clocks = parse(self.versions[at].update, BODY), document.clocks()
            if not own.fits(clocks) or own.has_structs_beyond(clocks):
                raise GapError
            self._texts[at] = document.text()
        return self._texts[at]

    def document(self, versions: int) -> BodyDocument:
        """Return a Yjs document with the updates of the versions in a bit mask."""
        updates = [self.versions[at].update for at in sorted(members(versions))]
        self._room -= sum(map(len, updates)) + 100 * len(updates)
        if self._room < 0:
            raise GapError
        return BodyDocument(_READER, [merge(updates)])


def members(versions: int) -> Iterator[int]:
    """Yield the indexes of the versions in a bit mask, newest first."""
    while versions:
        at = versions.bit_length() - 1
        versions ^= 1 << at
        yield at


def _in_causal_order(versions: Sequence[Version]) -> list[Version]:
    """Move each remote edit before the first checkpoint that covers it.

    Until a checkpoint's last part, other peers still deliver the envelopes that it
    covers. These would seem concurrent with it, and a merge would undo later edits.
    """
    heads = {at: e.knew for at, e in enumerate(versions) if e.knew and e.is_checkpoint}

    def place(at: int) -> tuple[int, bool]:
        each = versions[at]
        if each.knew is None or at in heads:
            return at, True
        covering = (n for n in heads if heads[n].get(each.device, 0) >= each.sequence)
        return min(at, next(covering, at)), False

    return [versions[at] for at in sorted(range(len(versions)), key=place)]


def _pasts(versions: Sequence[Version]) -> list[int]:
    """Return the bit mask of each version's ancestors.

    Ancestry is transitive even where `knew` omits a version: no envelope names a device
    that was split.
    """
    sequences = defaultdict[int, list[int]](lambda: [0])
    through = defaultdict[int, list[int]](lambda: [0])
    """For each device, cumulative bit masks of its versions and their ancestors."""
    pasts, updates = list[int](), list[ParsedUpdate]()
    authors: dict[int, int] = {}
    """By derived client id, the first version that has it."""
    for at, version in enumerate(versions):
        past = (1 << at) - 1
        if version.knew is not None:
            knew = {**version.knew, version.device: sequences[version.device][-1]}
            past = 0
            for device, sets in through.items():
                past |= sets[bisect_right(sequences[device], knew.get(device, 0)) - 1]
        updates.append(parse(version.update, BODY))
        clients = filter(is_derived, updates[at].clients)
        equal = {authors.setdefault(client, at) for client in clients}
        # A checkpoint can have a change of ours that another device made, too.
        for other in sorted(equal - {at}) if at in equal else ():
            if not pasts[other] & ~past and contains(updates[at], updates[other]):
                past |= 1 << other
        if version.kind is VersionKind.LATE:
            past &= ~1  # the first version is the one that its author lacked
        pasts.append(past)
        own = sequences[version.device]
        own.append(max(version.sequence, own[-1]))
        through[version.device].append(through[version.device][-1] | past | 1 << at)
    return pasts


def contains(update: ParsedUpdate, other: ParsedUpdate) -> bool:
    """Whether an update has all insertions and deletions of another one."""
    has_letters = all(
        (own := update.clients.get(client)) and own[0] <= first and end <= own[1]
        for client, (first, end) in other.clients.items()
    )
    return has_letters and not new_deletes(other.deletes, update.deletes)
