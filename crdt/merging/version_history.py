"""Computes the merged text of concurrent versions.

Yjs merges characters, and knows nothing of lines. So each device keeps the recent
updates of a text, with their causal dependencies. They form a history as in git, and
from it follows a three-way merge. Reasons: docs/decisions/equal-changes.md. Rules of
this file:

1. A merge does not count as an edit. It only records the combined text of its
   ancestors.
2. If devices have merged the same versions differently, the smallest text wins. So they
   cannot correct each other for ever.
3. A merge by older rules loses to one by the current rules. It is corrected by a new
   version, which builds on all others.
4. Two texts without a known base are not merged: both stay.
5. A text that both sides had may have been copied by another program, or typed twice.
   It is the base, but where the last common version gives another result, that is a
   conflict.
6. If a version cannot be rebuilt, there is no result; see `late_versions`.
"""

from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from itertools import islice
from typing import Final

import msgspec

from crdt.errors import PeerError
from crdt.merging.conflict_records import (
    ConflictRecord,
    ConflictText,
    base_for_choices,
    with_alternative,
)
from crdt.merging.conflict_tracking import relocated, rewritten
from crdt.merging.results import MergedText, SideAuthor, TextConflict
from crdt.merging.text_merge import merge_texts, without_repeats
from crdt.merging.unknown_base import merge_new_notes
from crdt.merging.version_graph import GapError, VersionGraph, members
from crdt.yjs.merges import is_outdated_merge
from crdt.yjs.versions import Version, VersionKind

_DEEPEST: Final = 24
_MOST_OUTDATED: Final = 32
"""Beyond this many merges by older rules, the smallest text wins among them too, so
that corrections end.
"""
_COMPARED: Final = 12
"""The number of a side's latest versions that are searched for a text or a line."""
type AuthorOf = Callable[[Version], SideAuthor]


class Meeting(msgspec.Struct, frozen=True):
    """The outcome of merging the concurrent versions of a text."""

    merged: MergedText
    rivals: Sequence[bytes] = ()
    """The updates of merges on which no new version builds."""
    is_correction: bool = False
    """Whether the result must replace another device's merge of the same versions."""
    base_size: int = 0
    """If there are conflicts, the number of characters ever written before the sides
    diverged.
    """


class TextHistory:
    """Merges the versions of one text. Its methods raise `GapError` or `PeerError`."""

    def __init__(
        self,
        versions: Sequence[Version],
        conflicts: Sequence[ConflictRecord] = (),
        author_of: AuthorOf = lambda _: SideAuthor(),
        *,
        has_copies: bool = False,
    ) -> None:
        """`conflicts` are all conflict records that the text has ever had.

        `has_copies` means that several versions may carry the same edit, copied from
        another node.
        """
        self.graph = VersionGraph(versions)
        self.author_of = author_of
        self._conflicts = conflicts
        self._has_copies = has_copies
        self._typed = self.graph.of_kind(VersionKind.TYPED)
        self._merged: dict[int, MergedText] = {}
        for at in sorted(members(self.graph.of_kind(VersionKind.SPACES))):
            with suppress(GapError):
                self.graph.written &= ~(self._is_seam(at) << at)

    def outcome(self) -> Meeting:
        """Return the merge of all versions."""
        graph = self.graph
        everything = common = graph.everything
        heads = graph.heads(everything)
        for head in heads:
            common &= graph.pasts[head]
        rivals = [graph.versions[e].update for e in graph.merges(everything & ~common)]
        done = self._whole_merges(everything)
        outdated = self._outdated(done) if len(heads) > 1 and not graph.late else []
        done = [at for at in done if at not in outdated]
        merged = self._chosen(done) if done else self._merge(everything, 0)
        is_correction = any(
            graph.text(at) != merged.text for at in graph.last(iter(outdated))
        )
        clocks = graph.document(common).clocks() if merged.conflicts and common else {}
        return Meeting(merged, rivals, is_correction, sum(clocks.values()))

    def together(self, versions: int, depth: int = 0) -> MergedText:
        """Return the merge of the versions in a bit mask."""
        if versions not in self._merged:
            if depth > _DEEPEST:
                raise GapError
            done = self._whole_merges(versions)
            self._merged[versions] = (
                self._chosen(done) if done else self._merge(versions, depth)
            )
        return self._merged[versions]

    def tracked(
        self, records: Sequence[ConflictRecord], text: str
    ) -> list[tuple[ConflictRecord, TextConflict]]:
        """Relocate in the merged `text` the recorded conflicts that the merge would
        otherwise close.
        """
        merged, found = ConflictText(text), []
        closed = [each for each in records if merged.find(each) is None]
        for at in self._recent(self.graph.everything, 2 * _COMPARED):
            if not closed:
                break
            with suppress(GapError, PeerError):
                former = ConflictText(before := self.graph.text(at))
                places = {e: conflict for e in closed if (conflict := former.find(e))}
                closed = [each for each in closed if each not in places]
                for kind, record in {each.kind: each for each in places}.items():
                    alike = [places[each] for each in places if each.kind == kind]
                    found += [(record, e) for e in rewritten(alike, before, text)]
        return found

    def _outdated(self, merges: Sequence[int]) -> list[int]:
        """Return the merges that followed older rules and must be replaced."""
        found = [*filter(self._is_outdated, self.graph.merges(self.graph.everything))]
        return [at for at in found if at in merges and len(found) <= _MOST_OUTDATED]

    def _is_outdated(self, merge: int) -> bool:
        return is_outdated_merge(self.graph.versions[merge].update)

    def _is_seam(self, at: int) -> bool:
        """Whether the whitespace-only version `at` was made on top of a Yjs merge that
        differs from the three-way merge.
        """
        past = self.graph.pasts[at]
        return (
            len(self.graph.heads(past)) > 1
            and self.graph.document(past).text() != self.together(past).text
        )

    def _whole_merges(self, versions: int) -> list[int]:
        """Return the merges in a bit mask that descend from all its
        non-merge versions.
        """
        graph = self.graph
        written = versions & graph.written
        return [at for at in graph.merges(versions) if not written & ~graph.pasts[at]]

    def _chosen(self, merges: Sequence[int]) -> MergedText:
        return MergedText(min(map(self.graph.text, self.graph.last(iter(merges)))))

    def _merge(self, versions: int, depth: int) -> MergedText:
        graph = self.graph
        heads = [(self._head(at, versions), at) for at in graph.heads(versions)]
        heads.sort(key=lambda each: each[0][0].text)
        merged, known = heads[0][0] if heads else (MergedText(""), 0)
        for (side, others), _ in heads[1:]:
            sides = merged.text, side.text
            new = self._merge_two(sides, known, others, depth)
            if len(heads) == 2 and self._has_typed(at for _, at in heads):
                new = self._in_order_of_yjs(new, sides, known, others, depth)
            text = without_repeats(new.text, *sides) if self._has_copies else new.text
            own = known & ~others, others & ~known
            conflicts = (
                *(self._with_authors(each, own) for each in new.conflicts),
                *relocated(merged.conflicts, merged.text, text),
                *relocated(side.conflicts, side.text, text),
            )
            other = new.other or merged.other
            removed_front = new.removed_front or merged.removed_front
            merged = MergedText(text, other, conflicts, removed_front)
            known |= others
        return merged

    def _head(self, at: int, versions: int) -> tuple[MergedText, int]:
        """Return the text of a head, and the bit mask of the versions that it includes.

        If its author typed on in a text that was merged by letters, while another
        device merged the same versions by lines, it gets that correction.
        """
        graph = self.graph
        text, known = graph.text(at), graph.with_past(at)
        if not self._has_typed([at]):
            return MergedText(text), known
        seen = [graph.pasts[each] for each in graph.merges(known)]
        missed = [
            each
            for each in graph.merges(versions & ~known)
            if not (written := graph.pasts[each] & graph.written) & ~known
            and all(written & ~past for past in seen)
            and not self._is_outdated(each)
        ]
        if not missed:
            return MergedText(text), known
        merge = min(graph.last(iter(missed)), key=graph.text)
        by_letters = graph.document(graph.pasts[merge] & known).text()
        merged = merge_texts(by_letters, graph.text(merge), text)
        return merged, known | graph.with_past(merge)

    def _merge_two(
        self, sides: tuple[str, str], known: int, others: int, depth: int
    ) -> MergedText:
        shared = self._shared_text(known & ~others, others & ~known)
        if shared is None:
            if (known ^ others) & self.graph.late and not known & others:
                return MergedText(sides[0], sides[1] if len({*sides}) > 1 else None)
            if not known & others:
                return merge_new_notes(*sides)
            return self._from_base(self._base(known & others, depth + 1), sides)
        merged = self._from_base(shared, sides)
        if known & others and not self._has_copies and len({*sides}) > 1:
            with suppress(GapError):
                base = self._base(known & others, depth + 1)
                if _is_in_doubt(base, shared, sides):
                    return with_alternative(merged, self._from_base(base, sides))
        return merged

    def _from_base(self, base: str, sides: tuple[str, str]) -> MergedText:
        return merge_texts(base_for_choices(base, sides, self._conflicts), *sides)

    def _in_order_of_yjs(
        self, new: MergedText, sides: Sequence[str], known: int, others: int, depth: int
    ) -> MergedText:
        """Prefer Yjs's own result to `new` if only the order of the sides differs, so
        that no cursor jumps.
        """
        by_letters = self.graph.document(known | others).text()
        if new.conflicts or new.other is not None or new.text == by_letters:
            return new
        swapped = self._merge_two((sides[1], sides[0]), others, known, depth)
        return swapped if swapped == MergedText(by_letters) else new

    def _base(self, versions: int, depth: int) -> str:
        """Return the merge base: the text of a device that had exactly `versions`."""
        graph = self.graph
        heads, written = graph.heads(versions), versions & graph.written
        is_late = any(graph.late >> at & 1 for at in heads)
        if len(heads) > 1 and (is_late or self._has_typed(heads)):
            merges = graph.merges(graph.everything if not is_late else versions)
            if all(graph.pasts[at] & graph.written != written for at in merges):
                return graph.document(versions).text()  # it was merged by letters
        return self.together(versions, depth).text

    def _has_typed(self, places: Iterable[int]) -> bool:
        return any(self._typed >> at & 1 for at in places)

    def _recent(self, versions: int, count: int = _COMPARED) -> list[int]:
        """Return up to `count` of `versions` with known texts, newest first."""
        return [*islice(members(versions & ~self.graph.late), count)]

    def _shared_text(self, one: int, two: int) -> str | None:
        """Return the latest text that occurs in both sides' histories, as when another
        program synced the file.
        """
        sides = [self._recent(each & self.graph.written) for each in (one, two)]
        if all(map(self._has_typed, sides)):
            # The texts are equal only because both began with the same keystrokes.
            return None
        ages = [
            {self.graph.text(at): age for age, at in reversed([*enumerate(side)])}
            for side in sides
        ]
        shared = ages[0].keys() & ages[1].keys()
        return min(shared, key=lambda e: (ages[0][e] + ages[1][e], e), default=None)

    def _with_authors(self, conflict: TextConflict, own: Sequence[int]) -> TextConflict:
        """Add the authors to a conflict; `own` has each side's exclusive versions as a
        bit mask.
        """
        one, two = ({*each.splitlines()} - {""} for each in conflict.sides)
        first = self._author(own[0], one - two, two - one)
        second = self._author(own[1], two - one, one - two)
        return conflict._replace(authors=(first, second))

    def _author(self, versions: int, lines: set[str], others: set[str]) -> SideAuthor:
        """Return the author of the earliest recent version in the bit mask whose text
        has all `lines` and none of `others`.
        """
        graph = self.graph
        candidates = self._recent(versions & graph.written)
        if len({graph.versions[at].device for at in candidates}) > 1:
            texts = ((at, {*graph.text(at).splitlines()}) for at in candidates)
            candidates = [at for at, e in texts if lines <= e and others.isdisjoint(e)]
        if not candidates:
            return SideAuthor()
        return self.author_of(graph.versions[candidates[-1]])


def _is_in_doubt(base: str, shared: str, sides: Sequence[str]) -> bool:
    """Whether a merge from `shared`, a text that both sides made from `base`, may drop
    a change.

    If only one side went on from there, it must have taken something back. Otherwise
    each autosave that another sync tool delivers first would be a conflict.
    """
    if shared not in sides:
        return True
    removed = {*base.splitlines()} - {*shared.splitlines(), ""}
    return base in sides or any(removed & {*each.splitlines()} for each in sides)
