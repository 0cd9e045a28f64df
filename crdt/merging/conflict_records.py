"""Records conflicts in the metadata of their node. Format: docs/protocol/shard.md.

Rules of this file:
1. A record identifies its passage by a hash, and is open while the note has that
   passage. So an edit of the passage resolves the conflict, in any editor.
2. A record depends only on the merge, so devices that both merge write the same record.
3. Records from other devices are untrusted. Invalid ones are ignored.
"""

import hashlib
import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import count, islice
from typing import Annotated, Any, Final, Literal

import msgspec

from crdt.graph.origin import CONFLICT
from crdt.graph.records import Metadata
from crdt.merging.line_difference import Hunk, hunks
from crdt.merging.merge_check import is_same_line
from crdt.merging.results import (
    MergedText,
    SideAuthor,
    TextConflict,
    narrowed,
    with_line_end,
)
from crdt.yjs.text_difference import lines_of, words_of

MAX_RECORDS: Final = 200
MAX_RECORD_BYTES: Final = 48 * 1024
"""The size limit for all conflict records of one node together."""
_MAX_CANDIDATES: Final = 16
_NAME: Final = re.compile(re.escape(CONFLICT) + "[0-9a-f]{12}")
_VALUES: Final = re.compile(r"[\W\d]++")
_SHORT: Final = 8
"""Lines with no more letters are equal by chance."""
_PLACEHOLDER: Final = "|\0 conflict0000|\n"
"""A line that nobody has written, and that can stand in a table."""
type ConflictKind = Literal["edits", "stale_save"]
type NotePart = Literal["text", "front"]
_Count = Annotated[int, msgspec.Meta(ge=0)]
type _Edits = tuple[tuple[_Count, _Count, str], ...]


class ConflictRecord(msgspec.Struct, frozen=True):
    """A conflict as it is stored and synced."""

    kind: ConflictKind
    part: NotePart
    hash: str
    """The hash of the conflict's passage."""
    lines: _Count
    anchor: tuple[_Count, str]
    """The index and the hash of the line by which the passage is found."""
    sides: tuple[_Edits, _Edits]
    """For each side, the edits (start line, end line, text) that turn the passage into
    that side.
    """
    authors: tuple[SideAuthor, SideAuthor] = SideAuthor(), SideAuthor()
    late: _Count = 0
    """The sequence of the first side's envelope that arrived after its base was
    forgotten; see `late_versions`.
    """

    def name(self, salt: int) -> str:
        """Return the record's metadata field name; `salt` distinguishes repeated
        conflicts.
        """
        return CONFLICT + _hash(f"{self.part} {self.hash} {salt}")

    def as_json(self) -> dict[str, Any]:
        """Return the record as it stands in a node's metadata."""
        return msgspec.json.decode(msgspec.json.encode(self), type=dict[str, Any])


class ConflictText:
    """A text in which conflicts are recorded and found."""

    def __init__(self, text: str) -> None:
        self._text = with_line_end(text)
        self._lines = lines_of(self._text)
        self._places: dict[str, list[int]] = {}
        for at, line in enumerate(self._lines):
            self._places.setdefault(_hash(line), []).append(at)

    def record(
        self, conflict: TextConflict, kind: ConflictKind, part: NotePart
    ) -> ConflictRecord | None:
        """Return the record of a conflict, None if the text does not have it."""
        start, lines = conflict.start, self._lines
        if not self._text.startswith(conflict.passage, start):
            start = f"\n{self._text}".find(f"\n{conflict.passage}")
        if start < 0 or not lines:
            return None
        first = self._text.count("\n", 0, start)
        last = first + conflict.passage.count("\n")
        top, bottom = self._unique_span(first, last)
        passage = lines[first:last]
        one, two = (
            _edits(passage, lines_of(side), first - top) for side in conflict.sides
        )
        rarest = min(range(top, bottom), key=self._count)
        anchor = rarest - top, _hash(lines[rarest])
        whole = _hash("".join(lines[top:bottom]))
        place = whole, bottom - top, anchor
        return ConflictRecord(kind, part, *place, (one, two), conflict.authors)

    def find(self, record: ConflictRecord) -> TextConflict | None:
        """Return the conflict of a record, None if it is settled."""
        offset, anchor = record.anchor
        for at in self._places.get(anchor, ())[:_MAX_CANDIDATES]:
            first = max(at - offset, 0)
            lines = self._lines[first : first + record.lines]
            if _hash(passage := "".join(lines)) == record.hash:
                one, two = (_edited(lines, each) for each in record.sides)
                start = sum(map(len, self._lines[:first]))
                return TextConflict(start, passage, (one, two), record.authors)
        return None

    def _count(self, at: int) -> int:
        return len(self._places[_hash(self._lines[at])])

    def _unique_span(self, top: int, bottom: int) -> tuple[int, int]:
        """Widen a range of lines until it includes a unique, non-blank line."""
        below, above = range(top, len(self._lines)), range(top - 1, -1, -1)
        nearest = (
            next(
                (at for at in way if self._count(at) == 1 and self._lines[at].strip()),
                None,
            )
            for way in (below, above)
        )
        spans = [
            (min(top, at), max(bottom, at + 1)) for at in nearest if at is not None
        ]
        return min(spans, key=lambda e: e[1] - e[0], default=(0, len(self._lines)))


def by_name(records: Iterable[ConflictRecord], salt: int) -> dict[str, ConflictRecord]:
    """Return records by their names. Two conflicts can have one passage, such as a
    changed line and a line that is missing above it; the second gets the next salt.
    """
    named: dict[str, ConflictRecord] = {}
    for record in dict.fromkeys(records):
        names = map(record.name, count(salt))
        named[next(each for each in names if each not in named)] = record
    return named


def records_in(metadata: Metadata) -> dict[str, ConflictRecord]:
    """Return the valid records of a node, by their names."""
    found = {}
    for name in islice((e for e in metadata if _NAME.fullmatch(e)), 8 * MAX_RECORDS):
        try:
            found[name] = msgspec.convert(metadata[name], ConflictRecord)
        except msgspec.ValidationError:
            continue
    return found


def open_conflicts(
    records: Mapping[str, ConflictRecord], *, text: str, front: str
) -> dict[str, TextConflict]:
    """Return the conflicts that a note still has, by the names of their records."""
    parts = {"text": ConflictText(text), "front": ConflictText(front)}
    found = ((name, parts[each.part].find(each)) for name, each in records.items())
    return {name: conflict for name, conflict in found if conflict is not None}


def with_side(text: str, conflicts: Sequence[TextConflict], side: int) -> str:
    """Return a text in which one side of each conflict is kept."""
    whole, parts, at = with_line_end(text), list[str](), 0
    for start, passage, sides, _ in sorted(conflicts):
        if start >= at and whole.startswith(passage, start):
            parts += whole[at:start], sides[side]
            at = start + len(passage)
    return "".join((*parts, whole[at:])).removesuffix(whole[len(text) :])


def as_stale(merged: MergedText, saved: str) -> MergedText:
    """Add a conflict wherever a merge differs from `saved`, a text that an editor saved
    from an outdated version.
    """
    if merged.other is not None:
        return merged
    found = [*differences(merged.text, saved)]
    if len(found) <= MAX_RECORDS:
        found = [*_with_differences(merged, found)]
    return merged._replace(conflicts=tuple(sorted(found)))


def _with_differences(
    merged: MergedText, found: Sequence[TextConflict]
) -> Iterator[TextConflict]:
    """Yield a merge's conflicts and `found` differences. Conflicts that overlap a
    difference, and do not offer all of it, become one conflict with it.
    """
    text, own = with_line_end(merged.text), {*merged.conflicts}
    for group in _overlapping([*merged.conflicts, *found]):
        start, end = group[0].start, max(each.end for each in group)
        passage = text[start:end]
        conflicts = [each for each in dict.fromkeys(group) if each in own]
        others = [each for each in group if each not in own]
        first, second = (_side_at(passage, start, conflicts, e) for e in (0, 1))
        saved = _side_at(passage, start, others, 1)
        if conflicts and others and saved.split() != second.split():
            yield TextConflict(start, passage, (first, saved), conflicts[0].authors)
        else:
            yield from conflicts or others


def _side_at(
    passage: str, start: int, conflicts: Iterable[TextConflict], side: int
) -> str:
    """Return the passage at the offset `start` with one side of each conflict in it."""
    inner = [each._replace(start=each.start - start) for each in conflicts]
    return with_side(passage, inner, side)


def _overlapping(conflicts: Iterable[TextConflict]) -> list[list[TextConflict]]:
    """Group conflicts whose passages overlap, in the order of the text."""
    groups, end = list[list[TextConflict]](), 0
    for each in sorted(conflicts):
        if each.start >= end:
            groups.append([])
        groups[-1].append(each)
        end = max(end, each.end)
    return groups


def with_alternative(merged: MergedText, other: MergedText) -> MergedText:
    """Add a conflict wherever a merge differs from `other`, a merge from another base.

    Where that has a conflict of its own, each of its sides is offered.
    """
    if merged.other is not None or other.other is not None:
        return merged
    if merged.text == other.text:
        found = [*other.conflicts]
    else:
        choices = (with_side(other.text, other.conflicts, side) for side in (0, 1))
        found = [e for each in choices for e in differences(merged.text, each)]
    conflicts, shown = [*merged.conflicts], {*merged.text.splitlines()}
    shown.update(*(side.splitlines() for each in conflicts for side in each.sides))
    for each in dict.fromkeys(found):
        lines = {line for side in each.sides for line in side.splitlines()}
        is_due = len(found) > MAX_RECORDS or not lines <= shown
        if is_due or not any(overlap(each, e) for e in conflicts):
            conflicts.append(each)
            shown |= lines
    return merged._replace(conflicts=tuple(sorted(conflicts)))


def base_for_choices(
    base: str, sides: Sequence[str], records: Sequence[ConflictRecord]
) -> str:
    """Return the base without the conflicts that two sides settled in opposite ways.

    Each has removed the version that the other one kept, so both would be lost. With
    this base they have replaced the same line, and the conflict returns.
    """
    if not records:
        return base
    lines = Counter(lines_of(with_line_end(base)))
    versions = [Counter(lines_of(with_line_end(each))) for each in sides]
    changes = [(lines - each, each - lines) for each in versions]
    opposed = [
        narrowed(conflict)._replace(sides=(_PLACEHOLDER, _PLACEHOLDER))
        for conflict in filter(None, map(ConflictText(base).find, records))
        if {_chosen_side(conflict, *each) for each in changes} == {0, 1}
    ]
    return with_side(base, opposed, 0)


def _chosen_side(
    conflict: TextConflict, removed: Collection[str], added: Iterable[str]
) -> int | None:
    """Return the side of a conflict that an edit chose, judging by its removed and
    added lines. Return None unless exactly one side remains, perhaps edited.
    """
    one, two = ({e for e in lines_of(side) if e.strip()} for side in conflict.sides)
    own = one - two, two - one
    is_kept = [not all(line in removed for line in lines) for lines in own]
    for line in added if all(own) and not all(is_kept) else ():
        # The two sides are alike, so an edit belongs to the nearer one.
        near = [max(_likeness(line, each) for each in lines) for lines in own]
        if max(near) > 0 and near[0] != near[1]:
            is_kept[near.index(max(near))] = True
    return is_kept.index(True) if all(own) and sum(is_kept) == 1 else None


def _likeness(line: str, other: str) -> int:
    """Count the words that two versions of a line share; 0 for unrelated lines."""
    shared = {*words_of(line)} & {*words_of(other)}
    return len(shared) if is_same_line(other, line) else 0


def differences(text: str, other: str) -> Iterator[TextConflict]:
    """Yield a conflict for each passage whose words differ in another text."""
    lines, others = (lines_of(with_line_end(each)) for each in (text, other))
    at = start = 0
    for hunk in _with_whole_moves(hunks(lines, others), lines, others):
        start, at = start + sum(map(len, lines[at : hunk.start])), hunk.start
        passage = "".join(lines[hunk.start : hunk.end])
        replacement = "".join(others[hunk.new_start : hunk.new_end])
        if passage.split() != replacement.split():
            yield TextConflict(start, passage, (passage, replacement))


def _with_whole_moves(
    found: Sequence[Hunk], lines: Sequence[str], others: Sequence[str]
) -> Iterator[Hunk]:
    """Join the hunks between which a line has moved, perhaps with another value.

    Choosing a side in only one of them would double that line, or lose it.
    """

    def wordings(some: Sequence[str]) -> set[str]:
        return {words for each in some if len(words := _VALUES.sub("", each)) > _SHORT}

    ends = [
        (wordings(lines[e.start : e.end]), wordings(others[e.new_start : e.new_end]))
        for e in found
    ]
    last = [
        {each: at for at, (old, new) in enumerate(ends) for each in old - new},
        {each: at for at, (old, new) in enumerate(ends) for each in new - old},
    ]
    first = reach = 0
    for at, (old, new) in enumerate(ends):
        moved = (*map(last[1].get, old - new), *map(last[0].get, new - old))
        reach = max(reach, at, *filter(None, moved))
        if reach == at:
            yield found[first]._replace(end=found[at].end, new_end=found[at].new_end)
            first = at + 1


def overlap(one: TextConflict, two: TextConflict) -> bool:
    return max(one.start, two.start) < min(one.end, two.end)


def _edits(lines: Sequence[str], side: Sequence[str], shift: int) -> _Edits:
    return tuple(
        (start + shift, end + shift, "".join(side[new_start:new_end]))
        for start, end, new_start, new_end in hunks(lines, side)
    )


def _edited(lines: Sequence[str], edits: _Edits) -> str:
    parts, at = list[str](), 0
    for start, end, text in edits:
        parts += (*lines[at:start], text)
        at = max(at, start, end)
    return "".join((*parts, *lines[at:]))


def _hash(text: str) -> str:
    return hashlib.sha256(text.encode(errors="replace")).hexdigest()[:12]
