"""Traces the contour lines of a field of hills, by marching squares."""

import math
from collections.abc import Iterable, Iterator
from typing import Final

type PlanePoint = tuple[float, float]
type _Corner = tuple[int, int]
type _Edge = tuple[_Corner, _Corner]
"""A grid edge that a contour crosses: its corners above and below the level."""
_REACH: Final = 3.0
"""The distance, in hill widths, beyond which a hill is negligible."""


class Relief:
    """The sum of Gaussian hills, sampled on a grid without bounds."""

    def __init__(self, hills: Iterable[tuple[PlanePoint, float]], step: float) -> None:
        """Each hill has its centre and width, and the height 1."""
        self._step = step
        self._heights: dict[_Corner, float] = {}
        for (x, y), width in hills:
            rows = [*self._slope(y, width)]
            for column, across in self._slope(x, width):
                for row, down in rows:
                    height = self._heights.get((column, row), 0)
                    self._heights[column, row] = height + across * down

    def _slope(self, centre: float, width: float) -> Iterator[tuple[int, float]]:
        first, last = (centre + side * _REACH * width for side in (-1, 1))
        for at in range(int(first // self._step), int(last // self._step) + 2):
            yield at, math.exp(-(((at * self._step - centre) / width) ** 2) / 2)

    def rings(self, level: float) -> Iterator[list[PlanePoint]]:
        """Yield the closed contour lines at `level`, which is above 0."""
        high = {corner for corner, height in self._heights.items() if height >= level}
        squares = {(x - i, y - j) for x, y in high for i in (0, 1) for j in (0, 1)}
        following: dict[_Edge, _Edge] = {}
        for x, y in sorted(squares):
            corners = (x, y), (x + 1, y), (x + 1, y + 1), (x, y + 1)
            for at in range(4):
                if corners[at - 1] in high and corners[at] not in high:
                    first = at - 1
                    while corners[first - 1] in high:
                        first -= 1
                    entered = corners[first], corners[first - 1]
                    following[entered] = corners[at - 1], corners[at]
        while following:
            edge, ring = next(iter(following)), []
            while edge in following:
                ring.append(self._crossing(edge, level))
                edge = following.pop(edge)
            yield ring

    def _crossing(self, edge: _Edge, level: float) -> PlanePoint:
        (x, y), (to_x, to_y) = edge
        above, below = (self._heights.get(corner, 0) for corner in edge)
        share, step = (above - level) / (above - below), self._step
        return (x + (to_x - x) * share) * step, (y + (to_y - y) * share) * step
