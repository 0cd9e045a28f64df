"""Devices that keep the records of a circle, each in a store of its own."""

from collections.abc import AsyncIterator, Callable, Iterable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from hashlib import sha256
from pathlib import Path

from msgspec.structs import replace

from consensus.records.contribution import (
    Contribution,
    contribute,
    decode_contribution,
    retract,
    sign_contribution,
)
from consensus.records.excerpt import decode_excerpt, sign_excerpt, write_excerpt
from consensus.records.moderation import Decision, decide, sign_moderation
from consensus.records.vote import Choice, cast_vote, sign_vote
from consensus.records.whole_note import sign_whole_note, write_whole_note
from crdt.circle_records.card import make_card
from crdt.circle_records.items import Item, ItemKind
from crdt.ids import NodeKey
from crdt.keys.crypto import SIGNATURE_BYTES
from crdt.roster.circle_keys import CircleIdentity, circle_identity
from crdt.store.circles.circles import read_circles
from crdt.store.database import Connection, Database
from crdt.store.sqlite_errors import store_errors
from daemon.circles.records.excerpts import ExcerptDraft
from daemon.circles.records.opening import begin_circle, open_circle
from daemon.circles.records.records import CircleRecords
from tests.support.circles.clocks import clocks_of
from tests.support.circles.contributions import MODELS, vector
from tests.support.circles.people import Circle, person
from tests.support.replicas.replicas import START_MS, STORE_KEY

RECORD_KINDS = (ItemKind.CARD, ItemKind.CONTRIBUTION, ItemKind.VOTE)


@dataclass
class DirectStore:
    """A store without a graph's owner: written to by whoever asks."""

    connection: Connection

    async def read[Found](self, read: Callable[[Connection], Found]) -> Found:
        with store_errors():
            return read(self.connection)

    async def write(self, write: Callable[[Connection], None]) -> None:
        with store_errors():
            self.connection.execute("BEGIN IMMEDIATE")
            try:
                write(self.connection)
                self.connection.execute("COMMIT")
            except BaseException:
                if self.connection.in_transaction:
                    self.connection.execute("ROLLBACK")
                raise


@dataclass
class Keeper:
    """A device of a person of a circle, with clocks that stand."""

    home: Path
    circle: Circle
    name: str
    device: str = "phone"
    now_ms: int = START_MS
    monotonic_ms: int = 0
    records: CircleRecords = field(init=False)
    database: Database = field(init=False)

    @property
    def who(self) -> CircleIdentity:
        """Who the device is in the circle."""
        own = person(self.name, self.device)
        return circle_identity(own, self.circle.founding)

    @asynccontextmanager
    async def running(self) -> AsyncIterator[CircleRecords]:
        """Open the store; a new one knows what the person heard so far."""
        self.home.mkdir(exist_ok=True)
        with Database(self.home, STORE_KEY) as self.database:
            store = DirectStore(self.database.writer)
            if not read_circles(self.database.writer):
                membership = self.circle.membership(self.name)
                await begin_circle(store, self.circle.founding.encoded, membership)
            (stored,) = read_circles(self.database.writer)
            own = person(self.name, self.device)
            clocks = clocks_of(lambda: self.now_ms, lambda: self.monotonic_ms)
            self.records = await open_circle(store, stored, own, clocks)
            yield self.records
            await self.records.close()

    async def publish(self, node: str, text: str = "") -> Contribution:
        """Publish a node of the person."""
        records = self.records
        contribution = contribute(
            records.circle,
            records.author,
            records.identity.reference(NodeKey(node)),
            records.next_sequence(),
            text=text or f"thought {node}",
            model=MODELS[0],
            vector=vector(0),
            epoch=2900,
        )
        await records.contribute(contribution, NodeKey(node), self.now_ms)
        return contribution


@dataclass(frozen=True)
class Writer:
    """Makes records of one person, whatever anybody else knows or thinks of them."""

    who: CircleIdentity

    def says(self, what: object, sequence: int = 1, text: str = "") -> bytes:
        """Return a signed contribution."""
        return self.signed(
            contribute(
                self.who.circle,
                self.who.author_key,
                sha256(f"{what}".encode()).digest()[:16],
                sequence,
                text=text or f"thought {what}",
                model=MODELS[0],
                vector=vector(0),
                epoch=2900,
            )
        )

    def unsays(self, what: object, sequence: int = 2) -> bytes:
        """Return a signed retraction."""
        return self.signed(
            retract(
                self.who.circle,
                self.who.author_key,
                sha256(f"{what}".encode()).digest()[:16],
                sequence,
                model=MODELS[0],
                epoch=2900,
            )
        )

    def votes(
        self,
        key: object,
        sequence: int = 1,
        choice: int = 1,
        names: Iterable[bytes] = (),
    ) -> bytes:
        """Return a signed vote; without names it names a contribution by its key."""
        consensus = (
            key if isinstance(key, bytes) else sha256(f"{key}".encode()).digest()
        )
        author = self.who.author_key
        vote = cast_vote(
            self.who.circle,
            author,
            consensus,
            sequence,
            Choice(choice),
            names=tuple(names) or (consensus,),
        )
        return vote.encoded + sign_vote(self.who.author.signing_key(), vote)

    def decides(self, decision: Decision, sequence: int = 1) -> bytes:
        """Return a signed moderation record."""
        record = decide(self.who.circle, self.who.author_key, sequence, decision)
        return record.encoded + sign_moderation(self.who.author.signing_key(), record)

    def quotes(self, said: bytes, text: str, sequence: int = 1) -> bytes:
        """Return a signed excerpt of a signed contribution."""
        post = decode_contribution(said[:-SIGNATURE_BYTES])
        excerpt = write_excerpt(post, sequence, text)
        return excerpt.encoded + sign_excerpt(self.who.author.signing_key(), excerpt)

    def completes(self, quoted: bytes, text: str, **altered: object) -> bytes:
        """Return a signed whole note of a signed excerpt, with `altered` fields."""
        excerpt = replace(decode_excerpt(quoted[:-SIGNATURE_BYTES]), **altered)
        note = write_whole_note(excerpt, text)
        return note.encoded + sign_whole_note(self.who.author.signing_key(), note)

    def is_at(self, *addresses: str, sequence: int = 1) -> bytes:
        """Return a signed card."""
        who = self.who
        card = make_card(who.circle, who.author, who.device, sequence, addresses)
        return card.content

    def signed(self, contribution: Contribution) -> bytes:
        """Return a contribution with the signature of this person."""
        key = self.who.author.signing_key()
        return contribution.encoded + sign_contribution(key, contribution)


def writer(circle: Circle, name: str, device: str = "phone") -> Writer:
    """Return who writes as a person of a circle."""
    return Writer(circle_identity(person(name, device), circle.founding))


async def put_excerpt(records: CircleRecords, *draft) -> None:
    """Store one excerpt, given by the fields of its draft."""
    await records.put_excerpts([ExcerptDraft(*draft)])


async def exchange(one: CircleRecords, other: CircleRecords) -> int:
    """Give each what it lacks of the other's sets; return how many items were new."""
    new = 0
    for kind in ItemKind:
        for here, there in ((one, other), (other, one)):
            names = there.sets.lacking(kind, here.sets.names(kind))
            items = await here.load(kind, [each.id for each in names])
            kept = await there.keep(kind, [each.content for each in items])
            new += len(kept.new)
    return new


def sums(records: CircleRecords) -> list[bytes]:
    """Return the fingerprints of all sets."""
    return [records.sets.sum(kind).fingerprint for kind in ItemKind]


async def contents(
    records: CircleRecords, kinds: Iterable[ItemKind] = RECORD_KINDS
) -> dict[ItemKind, list[Item]]:
    """Return everything that is held, read from the store."""
    return {
        kind: await records.load(kind, [each.id for each in records.sets.names(kind)])
        for kind in kinds
    }
