"""Joins two versions of a text whose common ancestor is unknown.

Without a base, nobody can tell an added line from a deleted one. So nothing is decided:
both versions stay, and each difference is a conflict.
"""

from crdt.merging.line_difference import hunks
from crdt.merging.results import MergedText, TextConflict, concatenated, with_line_end
from crdt.merging.text_merge import merge_texts
from crdt.yjs.text_difference import lines_of


def both_versions(one: str, two: str) -> MergedText:
    """Return the common lines once, and each other passage of both as a conflict."""
    lines, others = (lines_of(with_line_end(each)) for each in (one, two))
    common = "".join(filter({*others}.__contains__, lines))
    if merge_texts(common, one, two).other is not None:  # data, such as a drawing
        return MergedText(one, two)
    parts, at = list[MergedText | str](), 0
    for hunk in hunks(lines, others):
        first = "".join(lines[hunk.start : hunk.end])
        second = "".join(others[hunk.new_start : hunk.new_end])
        parts.append("".join(lines[at : hunk.start]))
        if first.split() == second.split():
            parts.append(first)
        else:
            conflict = TextConflict(0, first + second, (first, second))
            parts.append(MergedText(conflict.passage, conflicts=(conflict,)))
        at = hunk.end
    merged = concatenated([*parts, "".join(lines[at:])])
    return merged if merged.conflicts else MergedText(one)
