"""Recognises lines in which only links have changed, as after the rename of a note."""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Sequence
from typing import Final

from crdt.merging.line_difference import Hunk, hunks
from crdt.merging.merge_check import is_same_line
from crdt.yjs.text_difference import lines_of

_LINK: Final = re.compile(
    r"(!?\[\[[^\[\]\n]{1,999}+\]\]"
    r"|!?\[[^\[\]\n]{0,999}+\]\((?>[^()\n]|\([^()\n]{0,99}+\)){0,999}+\)"
    r"|(?<=\]: )\S++)"
)
"""Matches links. It is part of the merge rules, so it must not change with the parser
of notes.
"""
_CHECKBOX_OR_NUMBER: Final = re.compile(r"\[\S\]|\d+")
_WORD: Final = re.compile(r"[^\W\d]{2,}")
_MAX_CANDIDATES: Final = 8


def without_links(line: str) -> str:
    """Return a line with the same placeholder for each link and embed."""
    return _LINK.sub("\0", line)


def paired_lines(
    old: Sequence[str], new: Sequence[str], key: Callable[[str], str]
) -> dict[int, int]:
    """Return the new index of each line that was kept, or that kept its key."""
    changed = hunks(old, new)
    pairs = dict(_between(changed, Hunk(0, len(old), 0, len(new))))
    for hunk in changed:
        keys = old[hunk.start : hunk.end], new[hunk.new_start : hunk.new_end]
        pairs.update(_between(hunks(*([*map(key, each)] for each in keys)), hunk))
    return pairs


def _between(changed: Sequence[Hunk], part: Hunk) -> Iterator[tuple[int, int]]:
    """Yield (old, new) indexes of the unchanged lines in `part`; `changed` is relative
    to `part`.
    """
    at = there = 0
    for hunk in (*changed, Hunk(part.end - part.start, 0, 0, 0)):
        for step in range(hunk.start - at):
            yield part.start + at + step, part.new_start + there + step
        at, there = hunk.end, hunk.new_end


def with_renamed_links(base: str, one: str, two: str) -> tuple[str, str, str]:
    """Return the versions after repeating renamed links in lines that both changed.

    If one side only renamed links in a line, the other side's edit of that line is the
    only difference that is left.
    """
    old, *sides = map(lines_of, (base, one, two))
    for side, other in (sides, sides[::-1]):
        for at, there, renamed in [*_renames_in_edits(old, side, other)]:
            for lines, index in ((old, at), (other, there)):
                parts = _LINK.split(lines[index])
                lines[index] = "".join(renamed.get(each, each) for each in parts)
    return "".join(old), "".join(sides[0]), "".join(sides[1])


def _renames_in_edits(
    base: Sequence[str], side: Sequence[str], other: Sequence[str]
) -> Iterator[tuple[int, int, dict[str, str]]]:
    """Yield a line's index in the base and in the other side, and its renamed links."""
    counts, kept = Counter(base), {*other}
    edits = defaultdict[str, list[int]](list)
    for there, line in enumerate(other):
        for link in () if line in counts else {*_LINK.findall(line)}:
            edits[link].append(there)
    renames = [*_renames(base, side)] if edits else []
    uses = Counter(pair for *_, renamed in renames for pair in renamed.items())
    for at, new, renamed in renames:
        found = [
            there
            for there in edits[min(renamed)][:_MAX_CANDIDATES]
            if renamed.keys() <= {*_LINK.findall(other[there])}
            and is_same_line(base[at], other[there])
        ]
        is_edited = len(found) == counts[base[at]] == 1 and base[at] not in kept
        is_certain = all(uses[pair] > 1 for pair in renamed.items())
        if is_edited and (
            is_certain or _keeps_subject(base[at], new, renamed, other[found[0]])
        ):
            yield at, found[0], renamed


def _renames(
    base: Sequence[str], side: Sequence[str]
) -> Iterator[tuple[int, str, dict[str, str]]]:
    """Yield the index, new text and renamed links of each line with no other change."""
    before, after = ({*_LINK.findall("".join(each))} for each in (base, side))
    for at, there in paired_lines(base, side, without_links).items():
        if base[at] == side[there]:
            continue
        pairs = {*zip(*map(_LINK.findall, (base[at], side[there])), strict=False)}
        renamed = {old: new for old, new in pairs if old != new}
        # A rename changes all links to a note. Otherwise a person chose another note.
        is_rename = after.isdisjoint(renamed) and before.isdisjoint(renamed.values())
        if renamed and is_rename and len(dict(pairs)) == len(pairs):
            yield at, side[there], renamed


def _keeps_subject(line: str, new: str, renamed: dict[str, str], edited: str) -> bool:
    """Whether two versions of `line` can be combined: `new`, with renamed links, and
    the other side's `edited`.

    A link with another name may be to another note. So the line must say more than its
    links, and the edit must not be a tick or a number.
    """
    names = ((_shown_name(old), _shown_name(link)) for old, link in renamed.items())
    if is_same_line(line, new) or all(all(e) and is_same_line(*e) for e in names):
        return True
    before, after = map(without_links, (line, edited))
    values = _CHECKBOX_OR_NUMBER.findall(before), _CHECKBOX_OR_NUMBER.findall(after)
    return _WORD.search(before) is not None and values[0] == values[1]


def _shown_name(link: str) -> str:
    """Return the text or alias of a link, or else its target without the folders."""
    name = link.lstrip("![").partition("]")[0]
    return name.rpartition("|")[2].rpartition("/")[2]
