"""Writes a new circle into the store, and reads the circles that are there."""

from consensus.circle_sets.sets import RecordSets
from consensus.rule.parameters import PRESETS
from crdt.circle_records.items import ItemKind
from crdt.keys.identity import Identity
from crdt.roster.circle_keys import (
    circle_identity,
    decode_circle_keys,
    encode_circle_keys,
)
from crdt.roster.circle_membership import CircleMembership
from crdt.roster.circle_roster import decode_founding, founded_preset
from crdt.roster.statement import decode_statement
from crdt.store.circles.circle_items import (
    read_items,
    read_lww_entries,
    read_quarantine,
)
from crdt.store.circles.circles import (
    StoredCircle,
    read_circle_statements,
    write_circle,
    write_circle_statements,
)
from crdt.store.database import Connection
from daemon.circles.records.records import CircleRecords
from daemon.circles.records.store import CircleStore
from daemon.core.clocks import Clocks


async def begin_circle(
    store: CircleStore, founding: bytes, membership: CircleMembership
) -> None:
    """Write a circle into the store that this person founded or joined."""
    circle = membership.circle
    stored = StoredCircle(circle, founding, encode_circle_keys(membership.keys))
    statements = [(each.hash, each.encoded) for each in membership.statements.values()]

    def write(connection: Connection) -> None:
        write_circle(connection, stored)
        write_circle_statements(connection, circle, statements)

    await store.write(write)


async def open_circle(
    store: CircleStore,
    stored: StoredCircle,
    identity: Identity,
    clocks: Clocks,
    generation: int = 0,
) -> CircleRecords:
    """Read a circle's records from the store.

    `identity` is that of this device; its identity in the circle follows from it, and
    from the `generation` of its keys.
    """
    founding = decode_founding(stored.founding, stored.id)
    own = circle_identity(identity, founding, generation=generation)

    def read(connection: Connection) -> RecordSets:
        statements = read_circle_statements(connection, stored.id)
        membership = CircleMembership.of(
            own.author,
            decode_circle_keys(stored.keys),
            [decode_statement(encoded) for _, encoded in statements],
        )
        sets = RecordSets(
            membership,
            read_quarantine(connection, stored.id),
            PRESETS[founded_preset(founding)].value.dimension,
        )
        sets.load_places(
            place
            for place in read_lww_entries(connection, stored.id, ItemKind.CONTRIBUTION)
            if place.author in sets.members
        )
        for kind in (ItemKind.CARD, ItemKind.VOTE, ItemKind.MODERATION):
            sets.load(read_items(connection, stored.id, kind))
        return sets

    records = CircleRecords(own, await store.read(read), store, clocks)
    await records.finish_opening()
    return records
