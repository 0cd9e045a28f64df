"""Takes layout out of three versions of a text, and puts it back into their merge.

Layout is how paragraphs are wrapped (`wrapping`), and how list items are marked
(`list_markers`).
"""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from itertools import accumulate
from typing import Final

from crdt.merging.front_merge import split_front
from crdt.merging.list_markers import ListMarkers
from crdt.merging.results import MergedText, TextConflict, with_line_end
from crdt.merging.wrapping import Wrapping
from crdt.yjs.text_difference import lines_of


class PlainForm:
    """The base and both sides, without the layout that a side has changed."""

    def __init__(self, *texts: str) -> None:
        end = "\r\n" if all("\r\n" in each for each in texts[1:]) else "\n"
        whole = [with_line_end(each, end) for each in texts]
        fronts, bodies = zip(*map(split_front, whole), strict=True)
        self._markers = ListMarkers(bodies)
        self._wrapping = Wrapping(self._markers.texts)
        self.is_needed: Final = self._wrapping.texts != [*bodies]
        self.texts: Final = [
            *map("".join, zip(fronts, self._wrapping.texts, strict=True))
        ]
        base, one, two = (a[len(b) :] for a, b in zip(whole, texts, strict=True))
        self._added_end = two if base == one else one

    def restored(self, merged: MergedText) -> MergedText:
        """Return the merge of `texts` with its layout."""
        front, body = split_front(merged.text)
        top, plain = lines_of(front), lines_of(merged.text)
        starts = [*accumulate(map(len, plain), initial=0)]
        spans = [
            range(bisect_left(starts, each.start), bisect_left(starts, each.end))
            for each in merged.conflicts
        ]
        disputed = {
            at - len(top)
            for span, each in zip(spans, merged.conflicts, strict=True)
            for first in [{*lines_of(each.sides[0])}]
            for at in span
            if plain[at] not in first
        }
        marked = self._markers.restored(body, disputed)
        lines = [*top, *map(self._wrapped, plain[len(top) :], marked, strict=True)]
        conflicts = tuple(
            self._conflict(each, span, lines)
            for span, each in zip(spans, merged.conflicts, strict=True)
        )
        text = "".join(lines).removesuffix(self._added_end)
        return merged._replace(text=text, conflicts=conflicts)

    def _wrapped(self, plain: str, marked: str, side: int | None = None) -> str:
        """Return a plain line with its breaks, and with the marker of `marked`."""
        wrapped = self._wrapping.restored(plain, side)
        if marked == plain:
            return wrapped
        ends = zip(reversed(plain), reversed(marked), strict=False)
        rest = next((at for at, (a, b) in enumerate(ends) if a != b), len(plain))
        return marked[: len(marked) - rest] + wrapped[len(plain) - rest :]

    def _conflict(
        self, plain: TextConflict, span: range, lines: Sequence[str]
    ) -> TextConflict:
        passage = lines[span.start : span.stop]
        shown = dict(zip(lines_of(plain.passage), passage, strict=False))

        def side(number: int) -> Iterator[str]:
            for line in lines_of(plain.sides[number]):
                marked = self._markers.of_side(line, number)
                yield shown.get(line) or self._wrapped(line, marked, number)

        start = sum(map(len, lines[: span.start]))
        sides = "".join(side(0)), "".join(side(1))
        return TextConflict(start, "".join(passage), sides, plain.authors)
