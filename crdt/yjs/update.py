"""A strict parser for Yjs updates, version 1, and an encoder for new entries.

Specification: docs/protocol/yjs-update.md.

Hostile bytes can make the Yjs library panic, overflow its stack, or keep a document
that can never be saved again. So every update from outside goes through `parse` first.
It accepts only content that the documents of this project hold, in the form in which
Yjs itself writes it. Rules of this file:

1. Hostile bytes raise `MalformedError` and nothing else.
2. The parser makes one pass without recursion, in time linear in the input's length.
"""

from collections.abc import Container, Mapping, Sequence
from collections.abc import Set as AbstractSet
from typing import Final

import msgspec

from crdt.errors import ForgedError, MalformedError
from crdt.yjs.profile import ANY, ONE_STRING, SHARD, Profile
from crdt.yjs.structs import (
    HAS_KEY,
    ClockRange,
    ItemId,
    ParsedStructs,
    TextItem,
    read_clients,
    read_deletes,
)
from crdt.yjs.varint import (
    encode_number,
    read_client,
    read_clock,
    read_number,
)

MAX_STRUCTS: Final = 1_000_000
EMPTY_UPDATE: Final = b"\x00\x00"

_CREATION: Final = {
    root: bytes((ANY | HAS_KEY,)) + parent for parent, root in SHARD.parents.items()
}
"""The first bytes of an item without neighbours, by the name of its root type."""


class ParsedUpdate(msgspec.Struct, frozen=True):
    """What must be known of an update before a document applies it."""

    clients: Mapping[int, ClockRange]
    """Clocks of the structs in the update, by client id."""
    needs: Mapping[int, int]
    """State vector that a document must have reached to apply the whole update."""
    touched: Sequence[tuple[str, str]]
    """(root name, key) of the map entries that it creates."""
    overwritten: Sequence[ItemId]
    """Map entries that it replaces. Only the document knows their keys."""
    repeating: AbstractSet[int]
    """Clients that create or replace an entry of a map twice. No Yjs client does so: it
    replaces the newest entry of a key that it knows. The library passes all entries of
    a key that came after the replaced one, which can take minutes."""
    deletes: Mapping[int, Sequence[ClockRange]]
    """Clocks that it deletes, ascending, by client id."""
    cuts: AbstractSet[ItemId]
    """In a text, elements at which its structs split a run."""
    pair_halves: AbstractSet[ItemId]
    """Second halves of the surrogate pairs in its text."""
    items: Sequence[TextItem]
    """In a text, its items by client, each client's in the order of their clocks."""
    deletes_at: int
    """Where in its bytes the structs end and the deletions begin."""
    has_skips: bool
    """Whether it leaves out clocks, as one does that was merged from several."""

    def fits(self, state: Mapping[int, int]) -> bool:
        """Whether a document in this state has all the update's dependencies."""
        return all(
            state.get(client, 0) >= clock for client, clock in self.needs.items()
        )

    def is_next(self, state: Mapping[int, int]) -> bool:
        """Whether its structs are new, and begin where this state vector ends."""
        return all(
            first == state.get(client, 0) for client, (first, _) in self.clients.items()
        )

    def has_structs_beyond(
        self, state: Mapping[int, int], clients: Container[int] | None = None
    ) -> bool:
        """Whether it has structs that this state vector lacks.

        `clients` limits the question to structs of these client ids.
        """
        return any(
            end > state.get(client, 0)
            for client, (_, end) in self.clients.items()
            if clients is None or client in clients
        )

    def all_cuts(self) -> set[ItemId]:
        """In a text, all elements before which its structs or deletions cut a run."""
        edges = {
            (client, edge)
            for client, ranges in self.deletes.items()
            for deleted in ranges
            for edge in deleted
        }
        return edges | self.cuts

    def splits_pair(
        self, halves: AbstractSet[ItemId], state: Mapping[int, int]
    ) -> bool:
        """Whether it would split a surrogate pair of a text.

        `halves` are the `pair_halves` of all updates in the document, `state` is its
        state vector. After such a split the Yjs library counts clocks wrongly, and
        saves a different text.
        """
        begins = {(client, state.get(client, 0)) for client in self.clients}
        cuts = self.all_cuts() | begins
        return not (cuts.isdisjoint(halves) and cuts.isdisjoint(self.pair_halves))


def parse(
    update: bytes, profile: Profile, *, max_structs: int = MAX_STRUCTS
) -> ParsedUpdate:
    """Parse an update, or raise `MalformedError`."""
    found = ParsedStructs()
    try:
        deletes_at = read_clients(update, profile, max_structs, found)
        at = read_deletes(update, deletes_at, found)
    except IndexError:
        raise MalformedError("update: ends early") from None
    except UnicodeDecodeError:
        raise MalformedError("update: holds text that is not UTF-8") from None
    if at != len(update):
        raise MalformedError("update: bytes follow its end")
    for client, clock in found.required.items():
        if client not in found.clients or clock > found.clients[client][1]:
            found.needs[client] = clock
    return ParsedUpdate(
        clients=found.clients,
        needs=found.needs,
        touched=found.touched,
        overwritten=found.overwritten,
        repeating=found.repeating,
        deletes=found.deletes,
        cuts=found.cuts,
        pair_halves=found.pair_halves,
        items=found.items,
        deletes_at=deletes_at,
        has_skips=found.has_skips,
    )


def check_owner(update: ParsedUpdate, owned: Container[int]) -> None:
    """Raise `ForgedError` if a struct has a client id that is not in `owned`.

    The delete set may name structs of any client: every writer may delete.
    """
    for client in update.clients:
        if client not in owned:
            raise ForgedError("update: writes under the client id of another device")


def encode_creations(
    client: int, clock: int, entries: Sequence[tuple[str, str, str]]
) -> bytes:
    """Return the update in which `client` creates new map entries, starting at `clock`.

    `entries` are (root name, key, JSON text), each key once. The shard must hold none
    of the keys yet. So no entry refers to an older one, and no document is needed.
    """
    if not entries:
        return EMPTY_UPDATE
    parts = [b"\x01", *map(encode_number, (len(entries), client, clock))]
    for root, key, value in entries:
        parts += _CREATION[root], _text(key), ONE_STRING, _text(value)
    return b"".join((*parts, b"\x00"))


def _text(text: str) -> bytes:
    encoded = text.encode()
    return encode_number(len(encoded)) + encoded


def join_creations(
    client: int, clock: int, updates: Sequence[tuple[int, bytes]]
) -> bytes:
    """Join consecutive updates of `encode_creations` into one.

    `updates` are (number of entries, update). The first one begins at `clock`.
    """
    parts = []
    total = 0
    for count, update in updates:
        head = 1 + sum(map(len, map(encode_number, (count, client, clock + total))))
        parts.append(update[head:-1])
        total += count
    head_parts = (b"\x01", *map(encode_number, (total, client, clock)))
    return b"".join((*head_parts, *parts, b"\x00"))


def decode_state_vector(data: bytes) -> dict[int, int]:
    """Return {client id: number of clocks held}, or raise `MalformedError`."""
    state: dict[int, int] = {}
    try:
        count, at = read_number(data, 0)
        for _ in range(count):
            client, at = read_client(data, at, state)
            state[client], at = read_clock(data, at)
    except IndexError:
        raise MalformedError("state vector: ends early") from None
    if at != len(data):
        raise MalformedError("state vector: bytes follow its end")
    return state
