"""Follows open conflicts through changes of their passages that do not settle them.

A person who edits the passage of a conflict settles it. A change that was made without
seeing the conflict must not, so it is applied to each side as well. Neither must a
change that programs make on their own, such as updating a link, nor one that leaves two
lines which differ only in their values.
"""

import re
from collections.abc import Iterator, Sequence
from typing import Final

from crdt.merging.conflict_records import ConflictText, with_side
from crdt.merging.link_updates import paired_lines, without_links
from crdt.merging.results import TextConflict, narrowed, with_line_end
from crdt.merging.text_merge import merge_texts
from crdt.yjs.text_difference import lines_of

_TRACKED_SINGLY: Final = 16
"""Tracking a conflict costs two merges, so more than this many are combined."""
_TITLES: Final = "# ", "title:"
_VALUE: Final = re.compile(r"\d++(?:[-.,:/]\d++)*+")
_BLOCK_ID: Final = re.compile(r"(?<!\S)\^[\w-]++\s*+$")


def relocated(
    conflicts: Sequence[TextConflict], before: str, after: str
) -> list[TextConflict]:
    """Return the conflicts of the text `before` as they stand in the text `after`."""
    if not conflicts:
        return []
    old, new = ConflictText(before), ConflictText(after)
    records = (old.record(each, "edits", "text") for each in conflicts)
    found = [None if record is None else new.find(record) for record in records]
    changed = [each for each, kept in zip(conflicts, found, strict=True) if not kept]
    return [*map(narrowed, filter(None, found)), *rewritten(changed, before, after)]


def rewritten(
    conflicts: Sequence[TextConflict], before: str, after: str
) -> Iterator[TextConflict]:
    """Yield updated conflicts for passages that changed between `before` and `after`.

    A conflict is dropped if choosing either side would give `after`.
    """
    before, after = with_line_end(before), with_line_end(after)
    is_few = len(conflicts) <= _TRACKED_SINGLY
    for group in [[each] for each in conflicts] if is_few else [conflicts]:
        one, two = (_with_choice(group, side, before, after) for side in (0, 1))
        if not one.split() == two.split() == after.split():
            yield narrowed(TextConflict(0, after, (one, two), group[0].authors))


def unsettled(
    conflicts: Sequence[TextConflict], before: str, after: str
) -> Iterator[TextConflict]:
    """Yield the conflicts whose passages have kept their wording, as `after` has them.

    Links, the title, ids of blocks and white space are not part of the wording.
    """
    old, new = (lines_of(with_line_end(each)) for each in (before, after))
    places = paired_lines(old, new, _wording)
    for conflict in conflicts:
        first = before.count("\n", 0, conflict.start)
        span = range(first, first + conflict.passage.count("\n"))
        kept = {at: places[at] for at in span if at in places}
        if not kept:
            continue
        top, bottom = min(kept.values()), max(kept.values()) + 1
        if _wordings(new[top:bottom]) != _wordings(old[span.start : span.stop]):
            continue
        updates = {old[at]: new[there] for at, there in kept.items()}
        one, two = (
            "".join(updates.get(line, line) for line in lines_of(side))
            for side in conflict.sides
        )
        if one != two:
            start, passage = sum(map(len, new[:top])), "".join(new[top:bottom])
            yield TextConflict(start, passage, (one, two), conflict.authors)


def still_rivalled(
    conflicts: Sequence[TextConflict], before: str, after: str
) -> Iterator[TextConflict]:
    """Yield the conflicts in which `after` still has a line with each side's value."""
    rivalled = [*filter(_shows_two_values, conflicts)]
    return filter(_shows_two_values, rewritten(rivalled, before, after))


def _shows_two_values(conflict: TextConflict) -> bool:
    shown = {*conflict.passage.splitlines()}
    one, two = ({*each.splitlines()} & shown for each in conflict.sides)
    first, second = (
        {_VALUE.sub("0", _wording(line)) for line in own if _VALUE.search(line)}
        for own in (one - two, two - one)
    )
    return not first.isdisjoint(second)


def _wording(line: str) -> str:
    """Return a line without the parts that programs update on their own."""
    if line.startswith(_TITLES):
        return "#"
    return "".join(without_links(_BLOCK_ID.sub("", line)).split())


def _wordings(lines: Sequence[str]) -> list[str]:
    return [*filter(None, map(_wording, lines))]


def _with_choice(
    conflicts: Sequence[TextConflict], side: int, before: str, after: str
) -> str:
    """Return `after` as if `side` of the conflicts had been chosen in `before`. The
    choice wins against contradicting edits.
    """
    merged = merge_texts(before, with_side(before, conflicts, side), after)
    return with_side(merged.text, merged.conflicts, 0)
