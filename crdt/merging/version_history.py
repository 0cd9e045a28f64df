"""Finds what a text should be when versions of it meet that were written apart.

Yjs merges letters, and knows nothing of lines. So each device keeps the recent updates
of a text, with what their authors knew. They form a history as in git, and from it
follows a three-way merge. Reasons: docs/decisions/equal-changes.md. Rules of this file:

1. A merge is no new version. It only says what the versions that it knew are together.
2. If devices have merged the same versions differently, the smallest text counts. So
   they cannot correct each other for ever.
3. A merge by older rules does not count against one by these. Its author would insist
   on it, so it is corrected by a new version, which every release accepts.
4. If a version cannot be rebuilt, there is no result, and the merge of Yjs stays.
"""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

import msgspec

from crdt.errors import PeerError
from crdt.merging.conflict_records import ConflictRecord, base_for_choices
from crdt.merging.results import MergedText
from crdt.merging.text_merge import merge_texts, without_repeats
from crdt.yjs.derived_clients import is_derived
from crdt.yjs.document import BodyDocument, merge
from crdt.yjs.merges import is_outdated_merge
from crdt.yjs.profile import BODY
from crdt.yjs.rewrite import new_deletes
from crdt.yjs.update import ParsedUpdate, parse
from crdt.yjs.versions import Version, VersionKind

_READER: Final = 1
_ROOM: Final = 64 * 1024 * 1024
"""So many bytes of updates may be put together for one result."""
_DEEPEST: Final = 24
_MOST_OUTDATED: Final = 32
"""With more merges by older rules, rule 2 applies to them: corrections must end."""
_COMPARED: Final = 12
"""Among so many last versions of two sides, equal texts are looked for."""


class Meeting(msgspec.Struct, frozen=True):
    """What a text should be."""

    merged: MergedText
    rivals: Sequence[bytes]
    """The updates of merges on which no new version builds."""
    is_correction: bool = False
    """Whether it differs from a merge by older rules."""
    base_size: int = 0
    """With conflicts: how many characters were ever written before the sides parted."""


def outcome_of(
    versions: Sequence[Version],
    *,
    has_copies: bool = False,
    conflicts: Sequence[ConflictRecord] = (),
) -> Meeting | None:
    """Return the text of all versions together. Each comes after those that it knew.

    `has_copies` says that several versions may pass on the same edit of another node.
    `conflicts` are those that the text has had.
    """
    try:
        return _History(versions, conflicts, has_copies=has_copies).outcome()
    except (_GapError, PeerError):
        return None


class _GapError(Exception):
    """A version cannot be rebuilt, or not in time."""


class _History:
    """The versions of one text. A set of them is a number with a bit for each."""

    def __init__(
        self,
        versions: Sequence[Version],
        conflicts: Sequence[ConflictRecord],
        *,
        has_copies: bool,
    ) -> None:
        self._conflicts = conflicts
        self._versions = versions
        self._has_copies = has_copies
        self._pasts = _pasts(versions)
        self._written = 0
        """The versions that somebody wrote: all but merges."""
        self._texts: dict[int, str] = {}
        self._merged: dict[int, MergedText] = {}
        self._room = _ROOM
        for at, version in enumerate(versions):
            if version.kind is not VersionKind.MERGE and not self._is_seam(at):
                self._written |= 1 << at

    def outcome(self) -> Meeting:
        """Return the text of all versions together."""
        everything = common = (1 << len(self._versions)) - 1
        heads = self._heads(everything)
        for head in heads:
            common &= self._pasts[head]
        rivals = [
            self._versions[at].update for at in self._merges(everything & ~common)
        ]
        done = self._whole_merges(everything)
        outdated = self._outdated(done) if len(heads) > 1 else []
        done = [at for at in done if at not in outdated]
        merged = self._chosen(done) if done else self._merge(everything, 0)
        is_correction = any(
            self._text(at) != merged.text for at in self._last(iter(outdated))
        )
        clocks = self._document(common).clocks() if merged.conflicts and common else {}
        return Meeting(merged, rivals, is_correction, sum(clocks.values()))

    def _outdated(self, merges: Sequence[int]) -> list[int]:
        """Return those of some merges that are to be replaced by a newer result."""
        found = [
            at
            for at in self._merges((1 << len(self._versions)) - 1)
            if is_outdated_merge(self._versions[at].update)
        ]
        return [at for at in found if at in merges and len(found) <= _MOST_OUTDATED]

    def _is_seam(self, at: int) -> bool:
        """Whether a version only puts apart what its author has merged by letters."""
        past = self._pasts[at]
        if (
            self._versions[at].kind is not VersionKind.SPACES
            or len(self._heads(past)) < 2
        ):
            return False
        return self._document(past).text() != self._together(past, 0).text

    def _together(self, versions: int, depth: int) -> MergedText:
        if versions not in self._merged:
            if depth > _DEEPEST:
                raise _GapError
            done = self._whole_merges(versions)
            self._merged[versions] = (
                self._chosen(done) if done else self._merge(versions, depth)
            )
        return self._merged[versions]

    def _whole_merges(self, versions: int) -> list[int]:
        """Return the merges among some versions that knew all the written ones."""
        written = versions & self._written
        return [at for at in self._merges(versions) if not written & ~self._pasts[at]]

    def _chosen(self, merges: Sequence[int]) -> MergedText:
        return MergedText(min(map(self._text, self._last(iter(merges)))))

    def _merge(self, versions: int, depth: int) -> MergedText:
        heads = sorted(self._heads(versions), key=self._text)
        if not heads:
            return MergedText("")
        merged, known = MergedText(self._text(heads[0])), self._with_past(heads[0])
        for head in heads[1:]:
            others, sides = self._with_past(head), (merged.text, self._text(head))
            base = self._shared_text(known & ~others, others & ~known)
            if base is None:
                base = self._base(known & others, depth + 1)
            new = merge_texts(base_for_choices(base, sides, self._conflicts), *sides)
            if len(heads) == 2 and self._has_typed(heads) and not new.conflicts:
                # If Yjs only chose the other order, no cursor has to jump.
                swapped = merge_texts(base, *sides[::-1])
                if swapped.text == self._document(known | others).text():
                    new = swapped
            merged = MergedText(
                without_repeats(new.text, *sides) if self._has_copies else new.text,
                new.other or merged.other,
                merged.conflicts + new.conflicts,
                new.removed_front or merged.removed_front,
            )
            known |= others
        return merged

    def _base(self, versions: int, depth: int) -> str:
        """Return the text that a device had with these versions."""
        heads, written = self._heads(versions), versions & self._written
        if len(heads) > 1 and self._has_typed(heads):
            merges = self._merges((1 << len(self._versions)) - 1)
            if all(self._pasts[at] & self._written != written for at in merges):
                return self._document(versions).text()  # they typed together
        return self._together(versions, depth).text

    def _has_typed(self, places: Iterable[int]) -> bool:
        return any(self._versions[at].kind is VersionKind.TYPED for at in places)

    def _shared_text(self, one: int, two: int) -> str | None:
        """Return the last text that both sides had, as another program synced it."""
        sides = [[*_members(each & self._written)][:_COMPARED] for each in (one, two)]
        if all(map(self._has_typed, sides)):
            return None  # they only began with the same keys
        ages = [
            {self._text(at): age for age, at in reversed([*enumerate(side)])}
            for side in sides
        ]
        shared = ages[0].keys() & ages[1].keys()
        return min(shared, key=lambda e: (ages[0][e] + ages[1][e], e), default=None)

    def _text(self, at: int) -> str:
        """Return the text that the author of a version had with it."""
        if at not in self._texts:
            document = self._document(self._with_past(at))
            own, clocks = parse(self._versions[at].update, BODY), document.clocks()
            if not own.fits(clocks) or own.has_structs_beyond(clocks):
                raise _GapError
            self._texts[at] = document.text()
        return self._texts[at]

    def _document(self, versions: int) -> BodyDocument:
        updates = [self._versions[at].update for at in sorted(_members(versions))]
        self._room -= sum(map(len, updates)) + 100 * len(updates)
        if self._room < 0:
            raise _GapError
        return BodyDocument(_READER, [merge(updates)])

    def _with_past(self, at: int) -> int:
        return self._pasts[at] | 1 << at

    def _heads(self, versions: int) -> list[int]:
        """Return the written versions on which no other one of these builds."""
        return self._last(_members(versions & self._written))

    def _last(self, newest_first: Iterator[int]) -> list[int]:
        found, known = [], 0
        for at in newest_first:
            if not known >> at & 1:
                found.append(at)
                known |= self._pasts[at]
        return found

    def _merges(self, versions: int) -> Iterator[int]:
        others = _members(versions & ~self._written)
        return (at for at in others if self._versions[at].kind is VersionKind.MERGE)


def _members(versions: int) -> Iterator[int]:
    """Yield the places of a set's versions, the newest first."""
    while versions:
        at = versions.bit_length() - 1
        versions ^= 1 << at
        yield at


def _pasts(versions: Sequence[Version]) -> list[int]:
    """Return for each version the set of those that its author knew.

    Who knew a version knew its past, also where `knew` does not say so: no envelope
    names a device that was split.
    """
    sequences = defaultdict[int, list[int]](lambda: [0])
    through = defaultdict[int, list[int]](lambda: [0])
    """By device, its versions up to each of these sequences, with their pasts."""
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
            if not pasts[other] & ~past and _contains(updates[at], updates[other]):
                past |= 1 << other
        pasts.append(past)
        own = sequences[version.device]
        own.append(max(version.sequence, own[-1]))
        through[version.device].append(through[version.device][-1] | past | 1 << at)
    return pasts


def _contains(update: ParsedUpdate, other: ParsedUpdate) -> bool:
    has_letters = other.clients.items() <= update.clients.items()
    return has_letters and not new_deletes(other.deletes, update.deletes)
