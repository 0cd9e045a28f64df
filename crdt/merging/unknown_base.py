"""Joins two versions of a text whose common ancestor is unknown.

Without a base, nobody can tell an added line from a deleted one. So nothing is decided:
both versions stay, and each difference is a conflict.
"""

from crdt.merging.additions import filled_in
from crdt.merging.line_difference import hunks
from crdt.merging.merge_check import is_same_line
from crdt.merging.results import MergedText, TextConflict, concatenated, with_line_end
from crdt.merging.text_merge import merge_texts
from crdt.yjs.text_difference import lines_of


def both_versions(one: str, two: str) -> MergedText:
    """Combine two texts: common lines appear once, differences become conflicts."""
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


def are_edited_copies(one: str, two: str) -> bool:
    """Whether two separately created texts are versions of one file.

    They share a line that is no heading, and wherever both have lines of their own, one
    is an edit of the other's. Two notes from one template have unrelated lines there.
    """
    lines, others = ([*filter(str.strip, each.splitlines())] for each in (one, two))
    if all(line.startswith("#") for line in {*lines} & {*others}):
        return False
    replaced = [
        (lines[hunk.start : hunk.end], others[hunk.new_start : hunk.new_end])
        for hunk in hunks(lines, others)
        if hunk.start < hunk.end and hunk.new_start < hunk.new_end
    ]
    return bool(replaced) and all(
        _is_edit(first[0], second[0]) or _is_edit(first[-1], second[-1])
        for first, second in replaced
    )


def _is_edit(line: str, other: str) -> bool:
    is_similar = is_same_line(line, other) and is_same_line(other, line)
    return is_similar and filled_in(line, other) is None
