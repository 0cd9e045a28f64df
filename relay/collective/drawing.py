"""Draws topics or collective nodes as an SVG contour map: near means similar.

There are two drawings, of which the style shows one: text would be too small on a
phone if the wide one were scaled down. Screen readers and the keyboard get the same
links from the list that follows the drawing.
"""

import math
import unicodedata
from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import combinations
from typing import Final, NamedTuple

import msgspec

from consensus.records.published_text import shown_text
from consensus.rule.keywords import keywords
from crdt.graph_layout.land_table import unit_vectors
from crdt.graph_layout.layout import lay_out
from relay.collective.contours import PlanePoint, Relief
from relay.collective.frame import text_html

MOST_MARKS: Final = 120
_LEAST_LAID_OUT: Final = 4
_LEVELS: Final = (0.22, 0.55, 1.0, 1.7, 2.6, 3.8)
_LINE: Final = 15
_LEADER: Final = 11
"""The length of the line from a mark to its label."""
_LETTER: Final = 7.0
_CAPITAL: Final = 9.6
"""The average width of a letter in a region's name, in SVG units."""
_LEAST_REGION: Final = 3
_Box = tuple[float, float, float, float]


class DrawnMark(msgspec.Struct, frozen=True):
    """A topic or a node in a drawing."""

    path: str
    label: str
    vector: bytes
    weight: float
    is_topic: bool = False
    is_chosen: bool = False


class _Sheet(NamedTuple):
    name: str
    width: int
    height: int
    labels: int
    letters: int
    """The maximum length of a label's line."""


_SHEETS: Final = (_Sheet("wide", 920, 660, 20, 26), _Sheet("narrow", 360, 520, 9, 20))


class _Terrain(NamedTuple):
    points: list[PlanePoint]
    gap: float
    """The distance that points keep from each other."""
    contours: str


def draw(marks: Sequence[DrawnMark]) -> str:
    """Return a wide and a narrow SVG map of 1 to `MOST_MARKS` marks. Earlier marks have
    priority for labels.
    """
    vectors = tuple(each.vector for each in marks)
    return "".join(_svg(marks, sheet, _terrain(vectors, sheet)) for sheet in _SHEETS)


def _svg(marks: Sequence[DrawnMark], sheet: _Sheet, land: _Terrain) -> str:
    heaviest = max(each.weight for each in marks) or 1
    largest = min(land.gap * 0.4, 22) if marks[0].is_topic else min(land.gap / 3, 6.5)
    radii = [largest * (0.35 + 0.65 * (m.weight / heaviest) ** 0.5) for m in marks]
    lettering = _Lettering(sheet, land.points, radii)
    chosen = {
        at: lettering.label(at, each.label, must=True)
        for at, each in enumerate(marks)
        if each.is_chosen
    }
    regions = [lettering.region(*each) for each in _regions(marks, land)]
    links, labels = list[str](), list[str]()
    for at, (mark, (x, y)) in enumerate(zip(marks, land.points, strict=True)):
        kind = "topic" if mark.is_topic else "chosen" if mark.is_chosen else "node"
        link = f'<a class="{kind}" href="{mark.path}" tabindex="-1">'
        title = f"<title>{text_html(mark.label)}</title>"
        centre, radius = f'cx="{x:.0f}" cy="{y:.0f}"', radii[at]
        outer, inner = (radius, 2.5) if mark.is_topic else (radius + 6, radius)
        links.append(
            f'{link}{title}<circle class="halo" {centre} r="{outer:.1f}"/>'
            f'<circle {centre} r="{inner:.1f}"/></a>'
        )
        has_room = len(labels) < sheet.labels
        if text := chosen.get(at) or (has_room and lettering.label(at, mark.label)):
            labels.append(f"{link}{title}{text}</a>")
    return (
        f'<svg class="{sheet.name}" viewBox="0 0 {sheet.width} {sheet.height}"'
        f' aria-hidden="true">{land.contours}'
        f"{''.join([*regions, *reversed(links), *labels])}</svg>"
    )


@lru_cache(maxsize=64)
def _terrain(vectors: tuple[bytes, ...], sheet: _Sheet) -> _Terrain:
    """Return positions and contours, which change less often than labels and votes."""
    width, height = sheet.width, sheet.height
    room = math.sqrt(width * height / max(len(vectors), 12))
    hill = room * 0.3
    margin = 2 * hill
    shares = [(a, b) if width > height else (b, a) for a, b in _unit_positions(vectors)]
    points = [
        (margin + a * (width - 2 * margin), margin + b * (height - 2 * margin))
        for a, b in shares
    ]
    gap = room * 0.42
    points = _apart(points, gap, (margin, margin, width - margin, height - margin))
    relief = Relief(((each, hill) for each in points), hill / 2)
    paths = ("".join(map(_curve, relief.rings(level))) for level in _LEVELS)
    return _Terrain(
        points, gap, "".join(f'<path d="{each}"/>' for each in paths if each)
    )


@lru_cache(maxsize=2)
def _unit_positions(vectors: tuple[bytes, ...]) -> list[PlanePoint]:
    """Return 2D positions from 0 to 1, independent of the order of the vectors."""
    distinct = sorted(set(vectors))
    if len(distinct) < _LEAST_LAID_OUT:
        few = [(0.5, 0.5), (0.25, 0.25), (0.7, 0.8)]
        return [few[distinct.index(each)] for each in vectors]
    laid = lay_out(unit_vectors(b"".join(distinct), len(distinct)))
    laid -= laid.min(axis=0)
    shares = dict(
        zip(distinct, (laid / (laid.max(axis=0) + 1e-9)).tolist(), strict=True)
    )
    return [(shares[each][0], shares[each][1]) for each in vectors]


def _apart(points: list[PlanePoint], gap: float, bounds: _Box) -> list[PlanePoint]:
    """Push points apart, so that each can be pointed at."""
    left, top, right, bottom = bounds
    places = [complex(*each) for each in points]
    for _ in range(24):
        for one, other in combinations(range(len(places)), 2):
            between = places[one] - places[other] or 1j**one
            if abs(between) < gap:
                push = between * (gap / abs(between) - 1) / 2
                places[one] += push
                places[other] -= push
        places = [
            complex(min(max(z.real, left), right), min(max(z.imag, top), bottom))
            for z in places
        ]
    return [(each.real, each.imag) for each in places]


def _curve(ring: list[PlanePoint]) -> str:
    """Return a smooth closed path through the middles of the sides of a ring."""
    middles = [
        f"{(x + to_x) / 2:.1f} {(y + to_y) / 2:.1f}"
        for (x, y), (to_x, to_y) in zip(ring, [*ring[1:], ring[0]], strict=True)
    ]
    bends = (f"{x:.1f} {y:.1f} {m}" for (x, y), m in zip(ring, middles, strict=True))
    return f"M{middles[-1]}Q{' '.join(bends)}Z"


def _regions(
    marks: Sequence[DrawnMark], land: _Terrain
) -> Iterator[tuple[str, PlanePoint]]:
    """Yield a keyword and the centre of each dense group of marks."""
    points, free = land.points, set(range(len(marks)))
    around = [
        {at for at in free if math.dist(point, points[at]) < 2.4 * land.gap}
        for point in points
    ]
    groups: list[set[int]] = []
    while free:
        group = max((around[at] & free for at in sorted(free)), key=len)
        if len(group) < _LEAST_REGION:
            break
        groups.append(group)
        free -= group
    texts = [[marks[at].label for at in group] for group in groups]
    named: set[str] = set()
    for group, words in zip(
        groups, keywords(texts, (each.label for each in marks), 1), strict=True
    ):
        for word in set(words) - named:
            named.add(word)
            x, y = (sum(points[at][i] for at in group) / len(group) for i in (0, 1))
            yield word, (x, y)


class _Lettering:
    """Places texts so that they cover neither each other nor a mark."""

    def __init__(
        self, sheet: _Sheet, points: Sequence[PlanePoint], radii: Sequence[float]
    ) -> None:
        self._sheet = sheet
        self._marks = [*zip(points, radii, strict=True)]
        self._taken = [(x - r, y - r, x + r, y + r) for (x, y), r in self._marks]

    def label(self, at: int, label: str, *, must: bool = False) -> str:
        """Return the SVG label of mark `at`, if it fits or `must` is set."""
        (x, y), radius = self._marks[at]
        lines = _lines(shown_text(label), self._sheet.letters)
        width, height = max(map(_columns, lines)) * _LETTER, len(lines) * _LINE
        gap, middle = radius + _LEADER, y - height / 2
        inside = min(max(x - width / 2, 0), self._sheet.width - width)
        corners = {
            (1, 0): (x + gap, middle),
            (-1, 0): (x - gap - width, middle),
            (0, 1): (inside, y + gap),
            (0, -1): (inside, y - gap - height),
        }
        free = (way for way in corners if self._take(corners[way], width, height))
        way = next(free, None)
        if way is None and not must:
            return ""
        across, down = way = way or (0, -1)
        left, top = corners[way]
        self._taken.append((left, top, left + width, top + height))
        # The width is an estimate, so the end next to the mark is the one to fix.
        anchor = ("middle", "start", "end")[across]
        fixed = left + width * (1 - across) / 2
        return (
            f'<line x1="{x + across * radius:.0f}" y1="{y + down * radius:.0f}"'
            f' x2="{x + across * (gap - 3):.0f}" y2="{y + down * (gap - 1):.0f}"/>'
        ) + "".join(
            f'<text x="{fixed:.0f}" y="{top + (row + 0.8) * _LINE:.0f}"'
            f' text-anchor="{anchor}">{text_html(line)}</text>'
            for row, line in enumerate(lines)
        )

    def region(self, name: str, centre: PlanePoint) -> str:
        """Return a region's name as SVG text; empty if it fits nowhere
        near `centre`.
        """
        (x, y), width = centre, _columns(name) * _CAPITAL
        for shift in sorted(range(-72, 73, 6), key=abs):
            if self._take((x - width / 2, y + shift - _LINE / 2), width, _LINE):
                return (
                    f'<text class="region" x="{x:.0f}" y="{y + shift + 4:.0f}">'
                    f"{text_html(name)}</text>"
                )
        return ""

    def _take(self, corner: PlanePoint, width: float, height: float) -> bool:
        left, top = corner
        right, bottom = left + width, top + height
        if min(left, top, self._sheet.width - right, self._sheet.height - bottom) < 0:
            return False
        for a, b, c, d in self._taken:
            if left < c and a < right and top < d and b < bottom:
                return False
        self._taken.append((left - 6, top - 5, right + 6, bottom + 5))
        return True


def _columns(text: str) -> int:
    return sum(1 + (unicodedata.east_asian_width(each) in "WF") for each in text)


def _lines(text: str, columns: int) -> list[str]:
    """Return the beginning of a text on two lines at most."""
    first = _beginning(text, columns)
    rest = text[len(first) :].strip()
    second = _beginning(rest, columns)
    return [first, second + "…" * (second != rest)] if rest else [first]


def _beginning(text: str, columns: int) -> str:
    """Return as much of a text as fits, if possible in whole words."""
    if _columns(text) <= columns:
        return text
    short = text[: columns + 1]
    while _columns(short) > columns + 1:
        short = short[:-1]
    words = short.rpartition(" ")[0]
    return words if 2 * len(words) > len(short) else short[:-1]
