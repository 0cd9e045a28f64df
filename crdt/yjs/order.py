"""Bounds the work of the Yjs library on a text, before the library sees an update.

Specification: docs/protocol/yjs-update.md, "Neighbours".
Reasons: docs/decisions/bounded-texts.md.

A Yjs client inserts between two items that are next to each other in its document, and
names both. A receiver may hold more between them: what the client did not know. To
place the new item, the Yjs library passes all of it. If somebody names neighbours that
are far apart, again and again, the library needs minutes for a few kilobytes, each time
the text is loaded. Rules of this file:

1. An author is judged by its own text: what it wrote before, and what it must have
   known to name the neighbours that it named. So all devices come to the same verdict,
   whatever else they hold and in whatever order it came.
2. Only the order is computed here, by the algorithm of Yjs (YATA). A step of it passes
   one run of text, as in the library.
"""

from array import array
from bisect import bisect_right
from collections import deque
from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import Final

import msgspec

from crdt.errors import MalformedError
from crdt.yjs.structs import ItemId, TextItem

MAX_STEPS: Final = 1000
"""Base limit for the steps that an update may take to place its items."""
MAX_STEPS_PER_ITEM: Final = 10
"""Additional steps that are allowed per item."""
MAX_STEPS_OF_ALL: Final = 1_000_000
"""Extra Yjs integration steps allowed for a whole text, beyond its updates' limits."""

_CLOCK_BITS: Final = 31
_CLOCK: Final = (1 << _CLOCK_BITS) - 1
_NONE: Final = -1
"""No neighbour, or no next run."""
_MISSING: Final = -2
"""A neighbour that is not placed yet."""
_START: Final = 0
"""The row before the first run of a text."""


class _Client(msgspec.Struct):
    """The runs of one client, by clock."""

    id: int
    end: int = 0
    """One past its last clock."""
    starts: array[int] = msgspec.field(default_factory=lambda: array("i"))
    """First clock of each run, ascending."""
    rows: array[int] = msgspec.field(default_factory=lambda: array("i"))
    """The row of each run."""
    is_closed: bool = False
    """Whether an item of another client begins where its last run ends."""


class AuthorText:
    """The order of the text that one author certainly knew, deleted items included.

    A run is a row in four arrays. It has consecutive clocks, and no item has a
    neighbour inside it. An element is one number: the number of its client, then its
    clock.
    """

    def __init__(
        self,
        items: Iterable[TextItem],
        own: Collection[int],
        max_steps: int | None = None,
    ) -> None:
        """Take the items of a whole text, and the client ids of the author.

        Raises `MalformedError` if the author's items take more than `max_steps`.
        """
        self.own = frozenset(own)
        """Client ids of the author: of its device, and of the editors there."""
        self.steps = 0
        """How many runs of text were passed to integrate the author's last items."""
        self._is_adjacent = True
        self._waiting: dict[int, deque[TextItem]] = {}
        """By client, items that the author did not need to know yet."""
        self._first = array("q", [_NONE])
        """The first element of each run."""
        self._left = array("q", [_NONE])
        """The left neighbour that the first element names."""
        self._right = array("q", [_NONE])
        """The right neighbour that all its elements name."""
        self._next = array("i", [_NONE])
        """The row of the run after it in the text."""
        self._clients = [_Client(_NONE)]
        self._numbers: dict[int, int] = {}
        self.offer(items)
        self._place_all(max_steps)

    @property
    def size(self) -> int:
        """The approximate memory use in bytes."""
        waiting = sum(map(len, self._waiting.values()))
        return 40 * len(self._first) + 300 * waiting + 500 * len(self._clients)

    def __iter__(self) -> Iterator[ItemId]:
        """Yield the id of each element in the order of the text."""
        row = self._next[_START]
        while row != _NONE:
            client = self._clients[self._first[row] >> _CLOCK_BITS]
            start = self._first[row] & _CLOCK
            at = bisect_right(client.starts, start)
            end = client.starts[at] if at < len(client.starts) else client.end
            yield from ((client.id, clock) for clock in range(start, end))
            row = self._next[row]

    def offer(self, items: Iterable[TextItem]) -> None:
        """Queue Yjs items; others' are integrated only if the author builds on them."""
        for item in items:
            self._waiting.setdefault(item[0], deque()).append(item)

    def write(self, items: Sequence[TextItem], own: Collection[int]) -> bool:
        """Add the items of one update of the author, who has these client ids now.

        Returns whether each one is new and stands between adjacent neighbours, as if a
        single Yjs client had written all. Raises `MalformedError` if they take too many
        steps; the caller then drops this object.
        """
        self.own = frozenset(own)
        self._place_all(None)
        self.offer(items)
        self._is_adjacent = True
        self._place_all(MAX_STEPS + MAX_STEPS_PER_ITEM * len(items))
        return self._is_adjacent

    def _place_all(self, max_steps: int | None) -> None:
        """Integrate the author's pending items, and their dependencies.

        Items with a missing dependency are dropped.
        """
        self.steps = 0
        # The library takes the items in the same order.
        for client in sorted(self.own & self._waiting.keys(), reverse=True):
            path = {client: _CLOCK}  # the clients that are needed, each up to a clock
            while path:
                last, until = next(reversed(path.items()))
                room = max_steps if last in self.own else None
                needed = self._place_client(last, until, room)
                if needed is None:
                    del path[last]
                elif needed[0] == last or not self._waiting.get(needed[0]):
                    self._is_adjacent = False
                    for each in path:
                        self._waiting[each].clear()
                elif needed[0] in path:
                    raise MalformedError("update: items that need each other")
                else:
                    path[needed[0]] = needed[1]
        # Else each update would visit every client under which the author ever wrote.
        self._waiting = {each: queue for each, queue in self._waiting.items() if queue}

    def _place_client(
        self, identity: int, until: int, max_steps: int | None
    ) -> ItemId | None:
        """Integrate a client's pending items, up to a clock.

        Returns an element that must be there before, if one is missing.
        """
        number = self._numbers.get(identity)
        if number is None:
            number = self._numbers[identity] = len(self._clients)
            self._clients.append(_Client(identity))
        client = self._clients[number]
        queue = self._waiting[identity]
        while queue and client.end <= until:
            _, clock, length, left_id, right_id = queue[0]
            left, right = self._element(left_id), self._element(right_id)
            if clock > client.end:
                return identity, clock - 1
            if left == _MISSING:
                return left_id
            if right == _MISSING:
                return right_id
            queue.popleft()
            end = clock + length
            if end > until + 1:
                end = until + 1
                rest = clock + length - end
                queue.appendleft((identity, end, rest, (identity, until), right_id))
            self._is_adjacent &= clock == client.end
            if end <= client.end:
                continue
            if clock < client.end:
                left = (number << _CLOCK_BITS) + client.end - 1
            self._place(number, end, (left, right), max_steps)
        return None

    def _element(self, item: ItemId | None) -> int:
        """Return the id of an element as one number."""
        if item is None:
            return _NONE
        number = self._numbers.get(item[0], 0)
        if item[1] >= self._clients[number].end:
            return _MISSING
        return (number << _CLOCK_BITS) + item[1]

    def _place(
        self, number: int, end: int, neighbours: tuple[int, int], max_steps: int | None
    ) -> None:
        """Place the next elements of a client, up to a clock."""
        left, right = neighbours
        client = self._clients[number]
        first = (number << _CLOCK_BITS) + client.end
        after = _NONE if right == _NONE else self._beginning(right)
        continues = client.end > 0 and left == first - 1
        if continues:
            before = client.rows[-1]
        else:
            before = _START if left == _NONE else self._ending(left)
        place = before
        if self._next[before] != after:
            self._is_adjacent &= client.id not in self.own
            place = self._resolve(number, neighbours, (before, after), max_steps)
        continues = continues and place == before and right == self._right[before]
        if client.is_closed or not continues:
            client.starts.append(client.end)
            client.rows.append(self._insert(place, first, left, right))
            client.is_closed = False
        client.end = end

    def _resolve(
        self,
        number: int,
        neighbours: tuple[int, int],
        rows: tuple[int, int],
        max_steps: int | None,
    ) -> int:
        """Return the row after which an item comes, by the rule of Yjs for conflicts.

        `rows` are those of the neighbours. Raises `MalformedError` beyond `max_steps`.
        """
        left, right = neighbours
        place, after = rows
        row = self._next[place]
        client = self._clients[number].id
        passed: set[int] = set()
        conflicting: set[int] = set()
        while row not in (after, _NONE):
            passed.add(row)
            conflicting.add(row)
            if max_steps is not None:
                self.steps += 1
                if self.steps > max_steps:
                    raise MalformedError("update: neighbours that are far apart")
            other = self._left[row]
            if other == left:
                if self._clients[self._first[row] >> _CLOCK_BITS].id < client:
                    place = row
                    conflicting.clear()
                elif self._right[row] == right:
                    break
            elif other != _NONE and (origin := self._find(other)) in passed:
                if origin not in conflicting:
                    place = row
                    conflicting.clear()
            else:
                break
            row = self._next[row]
        return place

    def _find(self, element: int) -> int:
        """Return the row of the run that contains an element."""
        client = self._clients[element >> _CLOCK_BITS]
        return client.rows[bisect_right(client.starts, element & _CLOCK) - 1]

    def _ending(self, element: int) -> int:
        """Return the row of the run that ends with an element; split it if needed."""
        client, clock = self._clients[element >> _CLOCK_BITS], element & _CLOCK
        if clock + 1 == client.end:
            client.is_closed = True
            return client.rows[-1]
        at = bisect_right(client.starts, clock)
        if at == len(client.starts) or client.starts[at] != clock + 1:
            self._cut(client, at, element + 1)
        return client.rows[at - 1]

    def _beginning(self, element: int) -> int:
        """Return the row of the run that starts at an element; split one if needed."""
        client, clock = self._clients[element >> _CLOCK_BITS], element & _CLOCK
        at = bisect_right(client.starts, clock)
        if client.starts[at - 1] == clock:
            return client.rows[at - 1]
        return self._cut(client, at, element)

    def _cut(self, client: _Client, at: int, element: int) -> int:
        """Split a client's run `at - 1` before `element`; return the new run's row."""
        row = client.rows[at - 1]
        new = self._insert(row, element, element - 1, self._right[row])
        client.starts.insert(at, element & _CLOCK)
        client.rows.insert(at, new)
        return new

    def _insert(self, place: int, first: int, left: int, right: int) -> int:
        """Add a row after another one, and return it."""
        row = len(self._first)
        self._first.append(first)
        self._left.append(left)
        self._right.append(right)
        self._next.append(self._next[place])
        self._next[place] = row
        return row


def check_whole(items: Sequence[TextItem]) -> None:
    """Raise `MalformedError` if a text by several authors takes too many steps.

    The limit is above what its updates may take one by one, and leaves room for what
    its authors wrote in the same place at the same time.
    """
    limit = MAX_STEPS_OF_ALL + (MAX_STEPS + MAX_STEPS_PER_ITEM) * len(items)
    AuthorText(items, {item[0] for item in items}, limit)
