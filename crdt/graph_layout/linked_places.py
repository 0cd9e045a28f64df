"""Places each node without a vector beside its *owner* in the graph view.

The owner is the older node with which it was linked first. So a later link moves
nothing, and devices with the same graph find the same positions. A node without links
is placed by the hash of its key.
"""

import math
from collections.abc import Callable, Iterator, Sequence
from itertools import islice
from typing import Final

import numpy as np
import numpy.typing as npt

from crdt.graph_layout.plan import LAST, MIDDLE, Spot
from crdt.index.adjacency import PRESENT
from crdt.index.graph_index import VISIBLE, GraphIndex

_ISLANDS_REACH: Final = 26_000
_BESIDE: Final = (500, 2_000)
"""Minimum and maximum distance of a node from the linked node that positions it."""
_FEW: Final = 0.2
"""Fraction of a table's rows below which lookups by number replace a full scan."""
_NOWHERE: Final = -1
_ROWS_AT_ONCE: Final = 10_000
type Created = Callable[[str, Sequence[int] | None], Iterator[tuple[int, int]]]
"""Yields (number, time of creation in ms) of some rows of a table, or of all."""


def places_by_links(
    index: GraphIndex,
    asked: npt.NDArray[np.intp],
    created: Created,
    known: Callable[[Sequence[int]], Sequence[Spot | None]],
    are_files: npt.NDArray[np.bool_] | None = None,
) -> npt.NDArray[np.uint16]:
    """Return positions, of shape (n, 2), for the `asked` nodes, which have no vector.

    `known` returns the positions of other nodes, or None. Attachments count as the
    newest nodes, so that no note is placed by one.
    """
    hashes = index.keys.hashes()
    order = hashes[asked], _times(created, "node", asked)
    by_age = asked[np.lexsort(order if are_files is None else (*order, are_files))]
    # A node with a vector counts as older, as it already has a position.
    ranks = np.full(len(hashes), -1)
    ranks[by_age] = np.arange(len(by_age))
    owners = _owners(index, ranks, hashes, created)[by_age]
    places = np.full((2, len(by_age)), _NOWHERE)
    is_late = ranks[owners] >= 0  # the owner is also placed by this call
    is_other = (owners > 0) & ~is_late
    if is_other.any():
        spots = known(owners[is_other].tolist())
        places[:, is_other] = np.transpose([each or 2 * (_NOWHERE,) for each in spots])

    is_beside = is_late | (places[0] != _NOWHERE)
    places[:, ~is_beside] = MIDDLE
    steps = _steps(hashes[by_age], is_beside)
    places = np.clip(np.rint(places + steps), 0, LAST).astype(np.int64)
    late, before = np.flatnonzero(is_late).data, ranks[owners[is_late]].data
    for column, taken in zip(places, steps[:, is_late], strict=True):
        place = column.data
        for at, owner, step in zip(late, before, taken.data, strict=True):
            place[at] = min(max(round(place[owner] + step), 0), LAST)
    found: npt.NDArray[np.uint16] = places.T[ranks[asked]].astype(np.uint16)
    return found


def _owners(
    index: GraphIndex,
    ranks: npt.NDArray[np.int64],
    hashes: npt.NDArray[np.uint64],
    created: Created,
) -> npt.NDArray[np.int64]:
    """Return, by node number, the other end of its first link to an older node.

    It is 0 if there is none. `ranks` orders the nodes by age, with -1 for nodes to
    skip, which also get 0. `hashes` has the hashes of their keys.
    """
    edges = index.edges
    # Copies, as the owner's thread may add edges meanwhile, or remove hidden ones. The
    # states come first: the later copies have each edge that was present then.
    links = np.flatnonzero(np.frombuffer(bytes(edges.states), np.uint8) == PRESENT)
    columns = edges.sources, edges.targets
    ends = np.stack([np.frombuffer(each[:], np.uint32)[links] for each in columns])
    is_visible = np.frombuffer(bytes(index.states[: len(ranks)]), np.uint8) == VISIBLE
    # Often few nodes are asked for, and nearly all links are those of others.
    is_asked = (ranks >= 0).take(ends, mode="clip").any(0)
    is_asked &= (ends < len(ranks)).all(0)  # other nodes were made meanwhile
    links = np.tile(links[is_asked], 2)
    ends = ends[:, is_asked]
    nodes, olders = ends.ravel(), ends[::-1].ravel()
    is_owner = (ranks[olders] < ranks[nodes]) & is_visible[olders]
    links, nodes, olders = links[is_owner], nodes[is_owner], olders[is_owner]
    times = _times(created, "edge", links)
    order = np.lexsort((olders, hashes[olders], times, nodes))
    owned, first = np.unique(nodes[order], return_index=True)
    owners = np.zeros(len(ranks), np.int64)
    owners[owned] = olders[order][first]
    return owners


def _times(
    created: Created, table: str, numbers: npt.NDArray[np.int64]
) -> npt.NDArray[np.int64]:
    """Return when rows were created, in ms; 0 for those that are not there."""
    times = np.zeros(numbers.max(initial=0) + 1, np.int64)
    are_few = len(numbers) < _FEW * len(times)
    rows = created(table, numbers.tolist() if are_few else None)
    while some := [*islice(rows, _ROWS_AT_ONCE)]:
        places, found = np.array(some, np.int64).T
        is_old = places < len(times)  # others were made meanwhile
        times[places[is_old]] = found[is_old]
    return times[numbers]


def _steps(
    hashes: npt.NDArray[np.uint64], is_beside: npt.NDArray[np.bool_]
) -> npt.NDArray[np.float64]:
    """Return each node's (x, y) offset, derived from the hash of its key.

    It is small for a node beside a linked one, and otherwise spans the graph view.
    """
    angles = (hashes >> 32) / 2**32 * math.tau
    # Many nodes around one owner thin out gradually, instead of forming a ring.
    least, most = _BESIDE
    shares = np.minimum(hashes & 0xFFFF, (hashes >> 16) & 0xFFFF) / 2**16
    islands = _ISLANDS_REACH * np.sqrt((hashes & 0xFFFFFFFF) / 2**32)
    reaches = np.where(is_beside, least + (most - least) * shares, islands)
    steps: npt.NDArray[np.float64] = reaches * (np.cos(angles), np.sin(angles))
    return steps
