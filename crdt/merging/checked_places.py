"""Finds the heading, item or label above each line, for `merge_check`."""

from collections import Counter, defaultdict
from collections.abc import Collection, Hashable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Final, NamedTuple

from crdt.merging.checked_lines import CheckedLine, LineContent

_TOP: Final = -1


class LinePlace(NamedTuple):
    """A line with its original content, its id and the id of its parent line."""

    line: CheckedLine
    name: LineContent
    """The line as it was before its edits."""
    id: int
    parent: int


def line_places(
    versions: Sequence[Sequence[CheckedLine]],
    names: Sequence[Mapping[LineContent, LineContent]],
    repeated: Collection[LineContent],
) -> list[list[LinePlace]]:
    """Assign ids and parent ids to the lines of the base, both sides and the result.
    For each version, `names` maps its edited lines to their originals.

    A unique parent keeps its id wherever it moves. Repeated ones are distinguished by
    their own parents. The title of the note is no parent, because it is about every
    line.
    """
    repeated_words = {each.words for each in repeated}
    headings = (Counter(e.content.words for e in v if e.is_heading) for v in versions)
    twice = repeated_words & {e for each in headings for e in each if each[e] > 1}
    title = _title(versions[:-1], names)
    ids: dict[Hashable, int] = {}
    found = []
    for lines, own in zip(versions, names, strict=True):
        places, own_ids = list[LinePlace](), dict[int, int]()
        for line in lines:
            parent = own_ids[line.parent.number] if line.parent else _TOP
            name = own.get(line.content, line.content)
            is_repeated = name.words in (twice if line.is_heading else repeated_words)
            identity = name.words, parent if is_repeated else None
            place = LinePlace(line, name, ids.setdefault(identity, len(ids)), parent)
            is_title = line.is_heading and not line.parent and name == title
            own_ids[line.number] = _TOP if is_title else place.id
            places.append(place)
        found.append(places)
    return found


def _title(
    versions: Sequence[Sequence[CheckedLine]],
    names: Sequence[Mapping[LineContent, LineContent]],
) -> LineContent | None:
    """Return the heading that is above all other lines, in each version that has it."""
    titles, others = set[LineContent](), set[LineContent]()
    for lines, own in zip(versions, names, strict=False):
        headings = [own.get(e.content, e.content) for e in lines if e.is_heading]
        if headings and lines[0].is_heading and all(e.parent for e in lines[1:]):
            titles.add(headings.pop(0))
        others.update(headings)
    return titles.pop() if len(titles) == 1 and titles.isdisjoint(others) else None


class Regrouping:
    """The headings that a side has put above lines, or removed from above them.

    Those lines get another heading without moving. A line that the other side wrote
    among them goes with them, unless it could as well belong to the former heading.
    """

    def __init__(
        self,
        base: Sequence[LinePlace],
        result: Sequence[LinePlace],
        repeated: Collection[LineContent],
    ) -> None:
        self._old = {each.name for each in base if each.name.words} - {*repeated}
        self._old_headings = {each.id for each in base if each.line.is_heading}
        self._parents = {each.name: each.parent for each in result}
        self._ids = {each.name: each.id for each in result}
        self._headings = {e.id: e.line for e in result if e.line.is_heading}

    def places(self, version: Sequence[LinePlace]) -> Iterator[tuple[int, LineContent]]:
        """Yield (expected parent id, original content) for each line of a version,
        allowing for the headings that the merge result adds or removes.
        """
        own = {each.id: each.line for each in version}
        children = defaultdict[int, list[LinePlace]](list)
        for place in version:
            children[place.parent].append(place)
        for parent, siblings in children.items():
            if parent != _TOP and not own[parent].is_heading:
                parents = [parent] * len(siblings)
            elif parent != _TOP and parent not in self._headings:
                parents = [*self._without_heading(siblings, own[parent])]
            else:
                parents = [
                    new if new is not None and self._is_new(new, own) else parent
                    for new in self._with_neighbours(siblings)
                ]
            yield from zip(parents, (each.name for each in siblings), strict=True)

    def _is_new(self, parent: int, own: Mapping[int, CheckedLine]) -> bool:
        """Whether `parent` is a heading in the result, but not in the base or `own`."""
        is_known = parent in own and own[parent].is_heading
        is_old = parent in self._old_headings
        return parent in self._headings and not (is_known or is_old)

    def _without_heading(
        self, siblings: Sequence[LinePlace], heading: CheckedLine
    ) -> Iterator[int]:
        """Yield the expected parent id of each line whose `heading` the merge result
        lacks, judging by the line's neighbours.
        """
        neighbours = zip(siblings, *self._neighbours(siblings), strict=True)
        for place, above, below in neighbours:
            if not heading.content.words:  # an empty heading has no subject
                yield self._parents.get(place.name, place.parent)
            else:
                yield next(e for e in (above, below, place.parent) if e is not None)

    def _with_neighbours(self, siblings: Sequence[LinePlace]) -> Iterator[int | None]:
        """For each added line, yield the parent id that the base lines around it have
        in the merge result. Yield None for base lines, and if that is ambiguous.
        """
        aboves, belows = self._neighbours(siblings)
        first = next((each for each in aboves if each is not None), None)
        start = None  # the parent of the first old line of a list or paragraph
        for at, place in enumerate(siblings):
            above, below = aboves[at], belows[at]
            if not at or not _continues(siblings[at - 1].line, place.line):
                start = None
            if place.name in self._old:
                start = above if start is None else start
                yield None
            elif below is not None:
                yield below if above in (below, None) else None
            elif start is not None:  # at the end of a list, it could belong to any part
                yield above if above == start else None
            else:
                is_within = above == first or self._is_below(above, place.parent)
                yield above if is_within else None

    def _neighbours(
        self, siblings: Sequence[LinePlace]
    ) -> tuple[list[int | None], list[int | None]]:
        """For each sibling, find the nearest base line above and below; return the
        parent ids of those lines in the merge result.
        """
        aboves, belows = list[int | None](), list[int | None]()
        for line, name, *_ in siblings:
            parent = self._parents.get(name) if name in self._old else None
            belows.append(None if line.is_heading else parent)
            # The other side may have turned the line itself into a heading.
            is_promoted = belows[-1] is not None and self._ids[name] in self._headings
            aboves.append(self._ids[name] if is_promoted else parent)
        return _filled(aboves), _filled(belows[::-1])[::-1]

    def _is_below(self, heading: int | None, ancestor: int) -> bool:
        line = None if heading is None else self._headings.get(heading)
        wanted = self._headings.get(ancestor)
        while line is not None and line is not wanted:
            line = line.parent
        return line is wanted


def _filled(values: Sequence[int | None]) -> list[int | None]:
    """Replace each None by the value before it."""
    filled: list[int | None] = []
    for value in values:
        filled.append(filled[-1] if value is None and filled else value)
    return filled


def _continues(above: CheckedLine, line: CheckedLine) -> bool:
    """Whether two siblings are in one list or paragraph."""
    return not line.is_heading and (line.is_item if above.is_item else line.is_tight)


class Labels:
    """The lines that name the subject of the lines below them, with or without markup.

    A label is a unique line above a repeated line, or a paragraph above a list. Diffs
    confuse passages of repeated lines, because only their labels differ.
    """

    def __init__(
        self, versions: Sequence[Sequence[LinePlace]], repeated: Collection[LineContent]
    ) -> None:
        """`versions` are the base, both sides and the result."""
        base = [each for each in versions[0] if each.name.words]
        counts = [Counter(place.name for place in each) for each in versions]
        self._old = {each.name for each in base}
        unique = {e for e in self._old if all(count[e] <= 1 for count in counts)}
        # A paragraph that a side has reworded must not part a list from its new items.
        common = {e for e in unique if all(e in count for count in counts)}
        self._paragraphs = common & {e.name for e in base if not _is_in_list(e.line)}
        # A side that lacks a label, but not the line below it, has only reworded it.
        self._of_lines = unique & {
            label
            for label, name in pairwise(each.name for each in base)
            if name in repeated
            and all(label in each or each[name] < counts[0][name] for each in counts)
        }
        self._of_lists = {
            above.name
            for above, each in pairwise(base)
            if each.line.is_item and not above.line.is_heading
        }
        self._borders = common | self._of_lines

    def labelled(
        self, version: Sequence[LinePlace], *, with_new: bool = False
    ) -> Iterator[tuple[LineContent | None, LineContent]]:
        """Yield (the line that introduces it or None, original content) for each line.

        With `with_new`, a heading or a paragraph that the base lacks is a label, too.
        """
        border = paragraph = added = None
        for at, (line, name, *_) in enumerate(version):
            is_listed = line.is_item and not (line.parent and line.parent.is_item)
            label = paragraph if is_listed and paragraph in self._of_lists else None
            if name in self._borders:
                border, added = name, None
                paragraph = name if name in self._paragraphs else paragraph
            elif border in self._of_lines:
                label = border
            is_start = line.is_heading or not (line.is_tight or _is_in_list(line))
            if with_new and is_start and name.words and name not in self._old:
                has_list = any(each.line.is_item for each in version[at + 1 : at + 2])
                yield (name if line.is_heading or has_list else added or label), name
                added = name
            else:
                yield added or label, name


def _is_in_list(line: CheckedLine) -> bool:
    return line.is_item or (line.parent is not None and line.parent.is_item)
