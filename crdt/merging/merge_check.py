"""Checks the result of a three-way merge, whatever algorithm made it.

A line of the result is doubtful unless all of this holds:

1. It occurs in an input, or it joins two edits of what is clearly one line. Of several
   likely edits of a line on one side, only a single closest one is clearly that line.
2. It stands below the heading, label and list item where its author put it, and its
   cells stand below their column names.
3. It occurs no more often than the two sides wrote it. If it may be an edit on one side
   and an addition on the other, it occurs only once below its parent.
4. If it is a label, it has the repeated lines below it that both sides kept.
5. If it joins two edits, each of its words keeps a neighbour that it has on a side.
6. No line beside it differs from it only in one value, unless a version had two such.

Lines are compared by their words, so indentation, bullets and padding may differ. Front
matter is left to `front_merge`. This file and the three that it imports use nothing of
the merge, not even its parser: a shared mistake would go unnoticed.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Hashable, Iterable, Mapping, Sequence
from functools import cache
from typing import Final

from crdt.merging.checked_lines import (
    CheckedCell,
    CheckedLine,
    LineContent,
    content_of,
    read_cells,
    read_lines,
)
from crdt.merging.checked_places import Labels, LinePlace, Regrouping, line_places
from crdt.merging.checked_words import rival_values, shuffled_lines

_SAME_SHARE: Final = 0.75
_LONG_LINE_WORDS: Final = 12
_CANDIDATES: Final = 24


def is_same_line(old: str, new: str) -> bool:
    """Whether a line is clearly an edit of another one, and not its replacement."""
    return _is_same(content_of(old), content_of(new))


def doubtful_lines(
    base: str, one: str, two: str, merged: str, disputed: Collection[int] = ()
) -> list[list[int]]:
    """Return the zero-based numbers of the doubtful lines in `merged`, grouped by
    content.

    `disputed` are the numbers of lines that a conflict already shows.
    """
    read = cache(content_of)  # most lines are in all four texts
    old, *sides, result = (read_lines(each, read) for each in (base, one, two, merged))
    counts = [Counter(line.content for line in each) for each in (old, *sides)]
    repeated = {content for each in counts for content in each if each[content] > 1}
    edits = [_edits(counts[0], each) for each in counts[1:]]
    names = [
        _renamed_parents(old, side, repeated) | _without(_closest(own), repeated)
        for side, own in zip(sides, edits, strict=True)
    ]
    # A line that both wrote cannot stand for a different former line on each side.
    for content in counts[1].keys() & counts[2].keys():
        if names[0].get(content) != names[1].get(content):
            for own in names:
                own.pop(content, None)
    both = names[0] | names[1]
    for content, edit in _joins(result, counts, edits).items():
        both[content] = both.get(edit, edit)
    versions = line_places((old, *sides, result), ({}, *names, both), repeated)
    *written, found = ([(e.parent, e.name) for e in each] for each in versions)
    if wrong := _too_often(found, *written):
        regrouping = Regrouping(versions[0], versions[-1], repeated)
        wrong &= _too_often(found, *map(regrouping.places, versions[:-1]))
    edited = {*edits[0], *edits[1]} - repeated
    wrong |= {
        place for place, n in Counter(found).items() if n > 1 and place[1] in edited
    }
    doubled = _too_often(*([name for _, name in each] for each in (found, *written)))
    misplaced = _mislabelled(versions, repeated) | _misplaced_cells(
        base, one, two, merged
    )
    misplaced |= shuffled_lines(merged, one, two, _unwritten(result, counts))
    groups = defaultdict[LineContent, list[int]](list)
    shown = set[LineContent]()
    for line, (parent, name) in zip(result, found, strict=True):
        if line.number in disputed:
            shown.add(name)
        elif (
            (parent, name) in wrong
            or line.number in misplaced
            or (name in doubled and name not in repeated)
        ):
            groups[name].append(line.number)
    doubts = [e for name, e in groups.items() if name.words and name not in shown]
    rivals = rival_values(result, (old, *sides))
    return doubts + [e for e in rivals if not all(at in disputed for at in e)]


def _unwritten(
    result: Iterable[CheckedLine], counts: Sequence[Counter[LineContent]]
) -> list[CheckedLine]:
    """Return the lines of the result that no input has."""
    return [e for e in result if not any(e.content in each for each in counts)]


def _shared_words(one: LineContent, two: LineContent) -> int:
    return (Counter(one.words) & Counter(two.words)).total()


def _is_same(old: LineContent, new: LineContent) -> bool:
    """Whether `new` is an edit of `old`: words may be added or removed freely, but only
    few replaced.
    """
    shared, fewer = _shared_words(old, new), min(len(old.words), len(new.words))
    least = min(fewer * _SAME_SHARE, max(fewer / 2, _LONG_LINE_WORDS))
    return shared >= least or old.key == new.key != ""


def _nearest(
    wanted: Iterable[LineContent], among: Iterable[LineContent]
) -> dict[LineContent, LineContent]:
    """Map each wanted line to the most similar line of `among` that shares its rarest
    words.
    """
    index = defaultdict[str, list[LineContent]](list)
    for content in among:
        for word in dict.fromkeys(content.words):
            index[word].append(content)
    found = {}
    for content in wanted:
        lists = filter(None, map(index.get, dict.fromkeys(content.words)))
        near = [e for each in sorted(lists, key=len) for e in each[:_CANDIDATES]]
        scores = {
            each: _shared_words(each, content) / len(each.words + content.words)
            for each in dict.fromkeys(near[:_CANDIDATES])
        }
        if scores:
            found[content] = max(scores, key=scores.__getitem__)
    return found


def _edits(
    base: Counter[LineContent], side: Counter[LineContent]
) -> dict[LineContent, LineContent]:
    """Return the line of the base for each new line that is clearly an edit of it."""
    nearest = _nearest((each for each in side if each not in base), base - side)
    return {new: old for new, old in nearest.items() if _is_same(old, new)}


def _closest(
    edits: Mapping[LineContent, LineContent],
) -> dict[LineContent, LineContent]:
    """Keep only the most similar edit of each base line; others are additions."""
    ranked = sorted(edits.items(), key=lambda each: _shared_words(*each))
    return {new: old for old, new in {old: new for new, old in ranked}.items()}


def _rivalled(edits: Mapping[LineContent, LineContent]) -> set[LineContent]:
    """Return the edits of a base line that has another one at least as similar."""
    heirs = defaultdict[LineContent, list[LineContent]](list)
    for new, old in edits.items():
        heirs[old].append(new)
    found = set[LineContent]()
    for old, lines in heirs.items():
        shared = Counter({each: _shared_words(each, old) for each in lines})
        (best, most), *others = shared.most_common()
        is_clear = not others or others[0][1] < most
        found.update(each for each in lines if not is_clear or each != best)
    return found


def _without(
    edits: Mapping[LineContent, LineContent], repeated: Collection[LineContent]
) -> dict[LineContent, LineContent]:
    """Drop the edits from and to repeated lines, which are ambiguous."""
    return {
        new: old
        for new, old in edits.items()
        if old not in repeated and new not in repeated
    }


def _renamed_parents(
    base: Sequence[CheckedLine],
    side: Sequence[CheckedLine],
    repeated: Collection[LineContent],
) -> dict[LineContent, LineContent]:
    """Map reworded headings and items to their base text, matching them by their
    children.

    Repeated lines identify nothing: every copy of a template has them.
    """
    old, new = ({line.content: line.parent for line in each} for each in (base, side))
    votes = Counter(
        (after.content, before.content)
        for content, after in new.items()
        if after and (before := old.get(content)) and content not in repeated
        if after.content not in old and before.content not in new
    )
    return _without(dict(pair for pair, _ in reversed(votes.most_common())), repeated)


def _joins(
    result: Sequence[CheckedLine],
    counts: Sequence[Counter[LineContent]],
    edits: Sequence[Mapping[LineContent, LineContent]],
) -> dict[LineContent, LineContent]:
    """Map each result line that validly combines a line of each side to the first
    side's line.
    """
    unwritten = [each.content for each in _unwritten(result, counts)]
    ones, twos = (_nearest(unwritten, side - counts[0]) for side in counts[1:])
    found, rivalled = {}, [*map(_rivalled, edits)]
    for content in (each for each in ones if each in twos):
        one, two = ones[content], twos[content]
        words, allowed = {*content.words}, {*one.words, *two.words}
        are_edits = one in edits[0] and edits[0][one] == edits[1].get(two)
        if are_edits and (one in rivalled[0] or two in rivalled[1]):
            continue
        # Without a common line, such as in a new table, both may only fill in.
        if words <= allowed if are_edits else words == allowed:
            found[content] = one
    return found


def _mislabelled(
    versions: Sequence[Sequence[LinePlace]], repeated: Collection[LineContent]
) -> set[int]:
    """Return the numbers of wrongly labelled lines, and of labels that lost lines."""
    labels = Labels(versions, repeated)
    numbers = [each.line.number for each in versions[-1]]
    *written, found = ([*labels.labelled(each)] for each in versions)
    wrong = _too_often(found, *written)
    misplaced = {at for at, each in zip(numbers, found, strict=True) if each in wrong}
    base, one, two = map(Counter, written)
    lost = base - (base - one) - (base - two) - Counter(found)
    emptied = {label for label, name in lost if name.words and name in repeated}
    if misplaced:  # an added paragraph may be a label, or only a remark
        *written, new = ([*labels.labelled(e, with_new=True)] for e in versions)
        wrong = _too_often(new, *written)
        misplaced &= {at for at, e in zip(numbers, new, strict=True) if e in wrong}
    return misplaced | {e.line.number for e in versions[-1] if e.name in emptied}


def _misplaced_cells(*texts: str) -> set[int]:
    """Return the numbers of the result's rows that have a cell in another column."""
    base, *sides, result = ([*read_cells(each)] for each in texts)
    renamed = _renamed_columns(base, sides[0]) | _renamed_columns(base, sides[1])
    columns = defaultdict[tuple[str, str], set[str]](set)
    for cell in (*sides[0], *sides[1]):
        columns[cell.entry].add(renamed.get(cell.column, cell.column))
    return {
        cell.number
        for cell in result
        if (own := columns[cell.entry])
        and renamed.get(cell.column, cell.column) not in own
    }


def _renamed_columns(
    base: Sequence[CheckedCell], side: Sequence[CheckedCell]
) -> dict[str, str]:
    """Return the former name of each column that kept a cell, or most of its name."""
    old = {each.entry: each for each in base}
    pairs = [
        (cell.column, cell.header, before.column, before.header)
        for cell in side
        if (before := old.get(cell.entry))
    ]
    for new, former in dict.fromkeys((each[1], each[3]) for each in pairs):
        alike = (e for e in zip(new, former, strict=False) if is_same_line(*e))
        pairs += ((name, new, other, former) for name, other in alike)
    return {
        name: other
        for name, new, other, former in pairs
        if name not in former and other not in new
    }


def _too_often(
    found: Iterable[Hashable], *written: Iterable[Hashable]
) -> set[Hashable]:
    """Return the values that occur in `found` more often than a three-way merge of
    `written` (the base and both sides) allows.
    """
    base, one, two = map(Counter, written)
    most = base + (one - base) + (two - base) - ((base - one) | (base - two))
    return {*(Counter(found) - most)}
