"""Computes each node's position in the graph view, from the stored vectors.

Places are derived and held in memory. They are saved, too, because it takes seconds to
work out 100,000 of them. A reader has a connection of its own and is used by one
thread; only `vectors_changed` and `nodes_changed` may be called by others.
"""

import json
from collections import deque
from collections.abc import Iterator, Sequence
from hashlib import blake2b
from typing import Final

from crdt.graph.records import (
    DEFAULT_NODE_TYPE,
    MINOR_TYPES,
    SHARED_STATE_KEY,
    Metadata,
)
from crdt.graph_layout.land_table import LandTable
from crdt.graph_layout.linked_places import places_by_links
from crdt.graph_layout.plan import (
    MAX_BEACONS,
    MIDDLE,
    NO_PLAN,
    Beacon,
    LandPlan,
    LandRegion,
    Spot,
    decode_plan,
    encode_plan,
)
from crdt.graph_layout.planning import Unplanned
from crdt.ids import key_hash
from crdt.index.graph_index import VISIBLE, GraphIndex
from crdt.read_model.meaning import embeddings
from crdt.read_model.node_lists import IS_WRITTEN
from crdt.store.database import Connection, Database, StoreReader
from crdt.store.sqlite_errors import store_errors

LEAST_THOUGHTS: Final = 8
"""Minimum number of embedded notes for a graph view layout by meaning."""
LEAST_WHILE_BUSY: Final = 2_000
"""Minimum number of nodes for a layout while texts wait for their vectors."""
_GROWTH: Final = 2
_GROWTH_WHILE_BUSY: Final = 8
"""Factor by which the graph must grow for a new layout while texts await embedding."""
_SAMPLE: Final = 10_000
"""Number of nodes that are sampled for a layout."""
_AT_ONCE: Final = 500
"""Vectors placed per batch; as floats, each takes 4 kB meanwhile."""
_LEAST_UNSAVED: Final = 50
_UNSAVED_FRACTION: Final = 20
"""Positions are saved once one in this many is new, and at least `_LEAST_UNSAVED`."""
_SAVED: Final = "land places"
_MANY: Final = 50_000
_MANY_CHANGED: Final = 1_000
"""Number of changed keys or commits from which all node types are read again."""
_MORE_LINKS: Final = 1.02
_MOST_LINKS: Final = 50_000
_FILE: Final = "file"
_OTHER_TYPE: Final = 255
"""Stands for all types after the first 255."""


class LandReader(StoreReader):
    """Computes and caches the graph view's positions and regions."""

    def __init__(self, database: Database, index: GraphIndex) -> None:
        super().__init__(database)
        self._index = index
        self._table = LandTable()
        self._plan = NO_PLAN
        self._has_file_beacons = False
        """Whether the layout has attachments as landmark nodes, as up to 0.7."""
        self._plan_row: tuple[bytes, int] | None = None
        self._metadata: Metadata = {}
        """The shared state, with the layout plan and the user-given region names."""
        self._unshared = NO_PLAN
        self._placed_by: tuple[Sequence[Beacon], int] | None = None
        """The landmark nodes and the model from which the positions were computed."""
        self._renewed: deque[Sequence[str] | None] = deque()
        self._is_new = True
        self._unsaved = 0
        self._held: set[int] = set()
        self._late: set[int] = set()
        """Landmark nodes that got their vectors after the positions were computed."""
        self._others: object = None
        """Cache key for the positions of nodes without vectors."""
        self._followed = 0
        """The edge count when all nodes without vectors were last placed."""
        self._changed: deque[Sequence[int]] = deque()
        self.changes = 0
        """How often vectors have changed."""
        self.types = [DEFAULT_NODE_TYPE]
        """The types of nodes, by their numbers in the columns."""

    @property
    def plan(self) -> LandPlan:
        """The current layout plan."""
        return self._plan

    def vectors_changed(self, numbers: Sequence[int]) -> None:
        """Record that the vectors of nodes were replaced or deleted."""
        self._changed.append(numbers)
        self.changes += 1

    def nodes_changed(self, keys: Sequence[str]) -> None:
        """Note that nodes may have another type; any thread may call this."""
        if self._renewed and self._renewed[-1] is None:
            return  # the types of all nodes are read next time
        is_many = max(len(keys), len(self._renewed)) >= _MANY_CHANGED
        self._renewed.append(None if is_many else keys)

    def columns(self, now_ms: int, revision: int) -> bytes:
        """Return the graph view's nodes as binary columns (docs/reference/api.md)."""
        self._refresh()
        return self._table.columns(self._index, now_ms, revision)

    def links(self, now_ms: int) -> bytes:
        """Pack the graph view's edges, except to tags (docs/reference/api.md)."""
        self._refresh()
        tags = self._type_numbers(["tag"])
        return self._table.links(self._index, now_ms, tags, _MOST_LINKS)

    def count_ways(self) -> tuple[int, int]:
        """Return how many notes are placed by meaning, and how many by links."""
        self._refresh()
        return self._table.count_ways(self._index, self._type_numbers(MINOR_TYPES))

    def places(self, numbers: Sequence[int]) -> list[Spot | None]:
        """Return the position of each node in the graph view, None if it has none."""
        self._refresh()
        return self._table.places(numbers)

    def place_of(self, vector: bytes, model: int) -> Spot | None:
        """Return the position that a node with this vector would get, or None."""
        self._refresh()
        if not self._held or not self._placed_by or self._placed_by[1] != model:
            return None
        ((x, y),) = self._table.between(vector, 1).tolist()
        return x, y

    def is_outgrown(self) -> bool:
        """Whether enough notes were added for a new layout of the graph view."""
        with store_errors():
            return self._unplanned() is not None

    def use_unshared(self, plan: LandPlan) -> None:
        """Use a local layout plan that cannot be stored, until a larger one syncs."""
        self._unshared = plan
        with store_errors():
            self._choose_plan()

    def thoughts_to_plan(self, now_ms: int) -> tuple[Unplanned, int, list[int]] | None:
        """Return (sample of nodes, total count, their numbers) for a new layout.

        None until the node count has doubled. Attachments are not laid out, but the
        total includes them, as the totals of stored layouts do.
        """
        with store_errors():
            if (found := self._unplanned()) is None:
                return None
            model, count, notes = found
            sample = notes[:: -(-len(notes) // _SAMPLE)]
            numbers, vectors = embeddings.vectors_of(self._connection, model, sample)
        self._refresh()  # only now, as it is costly and useless during an import
        index = self._index
        places = [each or (MIDDLE, MIDDLE) for each in self._table.places(numbers)]
        thoughts = Unplanned(
            vectors,
            [index.atp(number, now_ms) for number in numbers],
            [key_hash(key) for key in index.keys.keys(numbers)],
            places if self._plan.beacons else (),
        )
        return thoughts, count, numbers

    def drop_cache(self) -> None:
        """Free SQLite's page cache, most of which is not needed again."""
        self._connection.release_memory()

    def regions(self) -> list[tuple[LandRegion, int]]:
        """Return each region with its node count."""
        self._refresh()
        sizes = self._table.region_sizes(self._index)
        return [(region, sizes[region.id]) for region in self._plan.regions]

    def regions_of(self, numbers: Sequence[int]) -> dict[int, int]:
        """Return the id of the region of each node that has a place, by its number."""
        self._refresh()
        return self._table.regions_of(numbers)

    def places_to_save(self) -> tuple[bytes, bytes] | None:
        """Return (fingerprint, positions) for `write_places`, None if few are new.

        Saved positions make the graph view available at once after a restart.
        """
        many = max(_LEAST_UNSAVED, len(self._index.states) // _UNSAVED_FRACTION)
        if self._placed_by is None or self._unsaved < many:
            return None
        model = self._placed_by[1]
        with store_errors():
            if not embeddings.is_queue_empty(self._connection):
                return None
            numbers, checks = embeddings.vector_checks(self._connection, model)
        self._refresh()
        if self._placed_by[1] != model:
            return None
        self._unsaved = 0
        return self._fingerprint(model), self._table.remember(numbers, checks)

    def labels(self, numbers: Sequence[int]) -> list[str]:
        """Return each node's label; empty for tags, placeholders and attachments."""
        with store_errors():
            found: dict[int, str] = dict(
                self._connection.execute(
                    f"SELECT id, label FROM node WHERE state = 1 AND {IS_WRITTEN}"
                    " AND id IN (SELECT value FROM json_each(?))",
                    (json.dumps(numbers),),
                )
            )
        return [found.get(number, "") for number in numbers]

    def _unplanned(self) -> tuple[int, int, list[int]] | None:
        """Return (model, count of vectors, embedded notes) if a new layout is due."""
        self._read_plan()
        # While many texts wait, a new plan would soon be too small again.
        is_busy = not embeddings.is_queue_empty(self._connection)
        least = LEAST_WHILE_BUSY if is_busy else LEAST_THOUGHTS
        growth = _GROWTH_WHILE_BUSY if is_busy else _GROWTH
        is_sample = len(self._plan.beacons) >= MAX_BEACONS
        planned = self._plan.thoughts if is_sample else len(self._plan.beacons)
        wanted = least if self._has_file_beacons else max(least, growth * planned)
        model = embeddings.answering_model(self._connection)
        if model is None or len(self._index.keys) < wanted:
            return None
        count = embeddings.count_vectors(self._connection, model.number)
        if count < wanted:
            return None
        files = self._files()
        embedded, _ = embeddings.vector_checks(self._connection, model.number)
        notes = [number for number in embedded if number not in files]
        if len(notes) < (least if is_sample else wanted):
            return None
        return model.number, count, notes

    def _refresh(self) -> None:
        """Place each node that has no position, or whose vector has changed."""
        with store_errors():
            self._read_plan()
            model = embeddings.answering_model(self._connection)
            number = 0 if model is None else model.number
            self._table.grow(len(self._index.states))
            self._read_types()
            if self._placed_by != (self._plan.beacons, number):
                self._begin(number)
            self._place_changed(number)
            self._place_others()

    def _files(self) -> set[int]:
        rows: Iterator[tuple[int]] = self._connection.execute(
            # The last condition lets SQLite use the partial index.
            "SELECT id FROM node WHERE state = 1 AND type = ? AND type != 'thought'",
            (_FILE,),
        )
        return {number for (number,) in rows}

    def _type_numbers(self, names: Sequence[str]) -> list[int]:
        return [at for at, name in enumerate(self.types) if name in names]

    def _read_plan(self) -> None:
        row: tuple[bytes, int] | None = self._connection.execute(
            "SELECT metadata, version FROM node WHERE key = ? AND state > 0",
            (SHARED_STATE_KEY,),
        ).fetchone()
        if row != self._plan_row:
            self._plan_row = row
            self._metadata = json.loads(row[0] or "{}") if row else {}
            self._choose_plan()

    def _choose_plan(self) -> None:
        self._plan = decode_plan(self._metadata)
        if self._unshared.thoughts >= self._plan.thoughts and self._unshared.beacons:
            self._plan = decode_plan({**self._metadata, **encode_plan(self._unshared)})
        self._table.set_regions(self._plan.regions)
        self._has_file_beacons = not self._files().isdisjoint(
            number
            for beacon in self._plan.beacons
            for number in self._index.keys.numbers(beacon.key_hash)
        )

    def _begin(self, model: int) -> None:
        """Place all nodes that have a vector, by the current layout plan."""
        self._changed.clear()
        fixed = {
            number: beacon.place
            for beacon in self._plan.beacons
            for number in self._index.keys.numbers(beacon.key_hash)
            if self._index.states[number] == VISIBLE
        }
        held, vectors = embeddings.vectors_of(self._connection, model, [*fixed])
        self._held = set(held)
        self._late = set()
        self._table.set_beacons(vectors, [fixed[number] for number in held])
        if held:
            numbers, checks = embeddings.vector_checks(self._connection, model)
            remembered = read_places(self._connection, self._fingerprint(model))
            moving = self._table.recall(numbers, checks, remembered)
            self._unsaved = len(moving)
            for first in range(0, len(moving), _AT_ONCE):
                some = moving[first : first + _AT_ONCE]
                self._table.put(*embeddings.vectors_of(self._connection, model, some))
        self._table.fix([*fixed], [*fixed.values()])
        self._placed_by = (self._plan.beacons, model)

    def _fingerprint(self, model: int) -> bytes:
        """Return a fingerprint of the layout's landmark nodes and the model."""
        known = [(each.key_hash, each.place) for each in self._plan.beacons]
        return blake2b(repr((model, known)).encode(), digest_size=16).digest()

    def _place_changed(self, model: int) -> None:
        """Place the nodes whose vectors changed; landmark nodes stay fixed."""
        changed: set[int] = set()
        while self._changed:
            changed.update(self._changed.popleft())
        if not changed and not self._late:
            return
        hashes = {each.key_hash for each in self._plan.beacons}
        keys = self._index.keys
        beacons = {n for n in changed if key_hash(keys.key(n)) in hashes}
        self._late |= beacons - self._held
        # A beacon that gets its vector late shifts all nodes. So late beacons are
        # applied together, when the queue is empty or they are the majority.
        if self._late and (
            len(self._late) > len(self._held)
            or embeddings.is_queue_empty(self._connection)
        ):
            self._begin(model)
            return
        moving = [*(changed - beacons)]
        self._unsaved += len(moving)
        self._table.put(*embeddings.vectors_of(self._connection, model, moving))

    def _place_others(self) -> None:
        """Place the nodes without a vector, if any of them or any links are new.

        With very many such nodes, placed ones move only once enough links are new.
        """
        table, edges = self._table, len(self._index.edges)
        others = table.without_meaning(self._index)
        state = (edges, len(others), others[-1:].tolist(), self._placed_by)
        if not len(others) or state == self._others:
            return
        if len(others) > _MANY and edges <= self._followed * _MORE_LINKS:
            others = table.without_place(others)
        else:
            self._followed = edges
        if len(others):  # else only links are new: all of them would be read in vain
            places = places_by_links(
                self._index,
                others,
                self._created,
                table.places,
                table.are_files(others),
            )
            table.put_beside(others, places)
        self._others = state

    def _created(
        self, table: str, numbers: Sequence[int] | None
    ) -> Iterator[tuple[int, int]]:
        """Yield (number, time of creation in ms) of some rows of a table, or of all."""
        some = "" if numbers is None else "WHERE id IN (SELECT value FROM json_each(?))"
        rows: Iterator[tuple[int, int]] = self._connection.execute(
            f"SELECT id, ifnull(created_ms, 0) FROM {table} {some}",
            () if numbers is None else (json.dumps(numbers),),
        )
        return rows

    def _read_types(self) -> None:
        """Read the types of the nodes that have changed, or of all after a start."""
        keys: set[str] | None = None if self._is_new else set()
        while self._renewed:
            some = self._renewed.popleft()
            if some is None or keys is None:
                keys = None
            else:
                keys.update(some)
        if keys is not None and not keys:
            return
        self._is_new = False
        sought = "id > 0" if keys is None else "id IN (SELECT value FROM json_each(?))"
        numbers = [self._index.keys.number(key) for key in keys or ()]
        rows: Iterator[tuple[int, str]] = self._connection.execute(
            f"SELECT id, type FROM node WHERE state = 1 AND {sought}",
            () if keys is None else (json.dumps(numbers),),
        )
        known = {name: at for at, name in enumerate(self.types)}
        types: dict[int, int] = {}
        are_files: dict[int, bool] = {}
        for node, name in rows:
            if name not in known and len(known) < _OTHER_TYPE:
                known[name] = len(known)
                self.types.append(name)
            types[node] = known.get(name, _OTHER_TYPE)
            are_files[node] = name == _FILE
        self._table.grow(len(self._index.states))
        self._table.set_types(types)
        self._table.set_files(are_files)


def read_places(connection: Connection, fingerprint: bytes) -> bytes:
    """Return the graph view's positions saved under a fingerprint; empty if none."""
    row: tuple[bytes] | None = connection.execute(
        "SELECT value FROM setting WHERE name = ?", (_SAVED,)
    ).fetchone()
    if row is None or row[0][: len(fingerprint)] != fingerprint:
        return b""
    return row[0][len(fingerprint) :]


def write_places(connection: Connection, fingerprint: bytes, places: bytes) -> None:
    """Save the graph view's positions, in the caller's transaction."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (_SAVED, fingerprint + places),
    )
