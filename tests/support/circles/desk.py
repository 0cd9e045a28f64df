"""A person with a graph and a circle, both in one store; others speak by records."""

from collections.abc import AsyncIterator, Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from functools import cache
from hashlib import sha256
from typing import Final

from consensus.records.contribution import (
    Contribution,
    contribute,
    epoch_start_ms,
    retract,
)
from consensus.rule.parameters import Preset
from crdt.circle_records.items import ItemKind
from crdt.graph.commands import PutNode
from crdt.graph.records import Node
from crdt.ids import CircleId, NodeKey
from crdt.read_model.graph_reader import GraphReader
from crdt.store.circles.circles import read_circles
from daemon.circles.members.circle import Circle, CircleDeps
from daemon.circles.members.participation import ParticipationDeps
from daemon.circles.publishing.bridge import Bridge
from daemon.circles.publishing.kept_nodes import ConsensusSummary
from daemon.circles.publishing.ledger import Ledger
from daemon.circles.publishing.publishing import Publishing
from daemon.circles.records.opening import begin_circle, open_circle
from daemon.circles.records.store import OwnerStore
from daemon.core.writer.graph import Graph
from daemon.core.writer.owner import Owner
from daemon.embeddings.meaning import Embedding
from tests.support.circles.clocks import clocks_of
from tests.support.circles.contributions import MODELS
from tests.support.circles.people import Circle as People
from tests.support.circles.people import person
from tests.support.circles.records import Writer, writer
from tests.support.circles.stand_in_model import vector
from tests.support.replicas.replicas import Device, scratch_folder
from transport.links.ice_servers import IceServers

ME: Final = "ada"
OTHERS: Final = ("ben", "cyd", "dan", "eve")
MILL: Final = "the old mill should be a place for all"
EPOCH: Final = 2_900
NOW_MS: Final = epoch_start_ms(EPOCH) + 1_000


async def embed(preset: Preset, text: str, patience_seconds: float) -> Embedding:
    """Return the vector of a text, by its words."""
    return Embedding(vector(text), MODELS[0])


@dataclass
class Desk:
    """What a person works with, at a moment that stands."""

    owner: Owner
    graph: Graph
    circle: Circle
    now_ms: int = NOW_MS
    told: list[ConsensusSummary | bytes] = field(default_factory=list)
    """What watchers heard."""
    said: list[tuple[Writer, Contribution]] = field(default_factory=list)
    """What others contributed."""

    def __post_init__(self) -> None:
        """Join the graph and the circle."""
        self.start()

    def start(self) -> None:
        """Begin as a program does that has just been started."""
        store = OwnerStore(self.owner)
        self.ledger = Ledger(self.graph, store, lambda: self.now_ms)
        self.publishing = Publishing(embed, self.ledger, lambda: self.now_ms)
        self.bridge = Bridge(self.graph, self.ledger, self._tell)

    def node(self, key: str) -> Node:
        """Return a node of the graph."""
        return self.graph.reader.node(key)

    async def write(self, key: str, label: str) -> Node:
        """Put a thought into the graph."""
        await self.owner.write(PutNode(key, label))
        return self.node(key)

    async def publish(self, key: str, label: str) -> None:
        """Put a thought into the graph and publish it."""
        node = await self.write(key, label)
        await self.publishing.publish(self.circle.records, node)

    async def publish_elsewhere(self, key: NodeKey, text: str) -> None:
        """Let another device of the person publish a node."""
        me, records = writer(people(), ME, "laptop"), self.circle.records
        said = contribute(
            records.circle,
            records.author,
            records.identity.reference(key),
            records.next_sequence(),
            text=text,
            model=MODELS[0],
            vector=vector(text),
            epoch=EPOCH,
        )
        await self.keep(ItemKind.CONTRIBUTION, me.signed(said))

    async def say(
        self, names: Iterable[str], text: str = MILL, epoch: int | None = None
    ) -> None:
        """Let others say nearly the same, each a week later: so no key changes.

        `epoch` is a date that somebody made up.
        """
        for name in names:
            who, words = writer(people(), name), f"{text} {name}"
            said = contribute(
                self.circle.id,
                who.who.author_key,
                sha256(words.encode()).digest()[:16],
                1,
                text=words,
                model=MODELS[0],
                vector=vector(words),
                epoch=EPOCH + len(self.said) if epoch is None else epoch,
            )
            self.said.append((who, said))
            await self.keep(ItemKind.CONTRIBUTION, who.signed(said))

    async def fall_silent(self) -> None:
        """Let the others take back all that they said."""
        for who, said in self.said:
            taken_back = retract(
                said.circle, said.author, said.reference, 2, model=said.model, epoch=0
            )
            await self.keep(ItemKind.CONTRIBUTION, who.signed(taken_back))
        self.said.clear()

    async def keep(self, kind: ItemKind, content: bytes) -> None:
        """Let a record of somebody else come in."""
        assert len((await self.circle.records.keep(kind, [content])).new) == 1

    async def only_key(self) -> bytes:
        """Return the key of the only consensus node."""
        (key,) = (await self.bridge.refresh(self.circle)).summaries
        return key

    def _tell(
        self, circle: CircleId, changed: Iterable[ConsensusSummary | bytes]
    ) -> None:
        assert circle == self.circle.id
        self.told += changed


@cache
def people() -> People:
    """Return the persons of the circle."""
    return People.of(ME, *OTHERS)


@asynccontextmanager
async def desk() -> AsyncIterator[Desk]:
    """Open an empty graph, and a circle in which nobody has said anything."""
    with (
        scratch_folder() as folder,
        ThreadPoolExecutor(1) as threads,
        (device := Device(folder / "home")).running(clean=False) as replica,
    ):
        clocks = clocks_of(lambda: NOW_MS)
        async with Owner(lambda: replica, clocks.wall_ms, lambda: 0, _nobody) as owner:
            store = OwnerStore(owner)
            founding = people().founding.encoded
            await begin_circle(store, founding, people().membership(ME))
            (stored,) = await store.read(read_circles)
            records = await open_circle(store, stored, person(ME), clocks)
            deps = ParticipationDeps(clocks, IceServers(), tuple, lambda: None)
            circle = Circle(stored, records, CircleDeps(store, deps, threads, _nobody))
            with GraphReader(device.database, replica.index) as reader:
                async with circle.consensus:
                    yield Desk(owner, Graph(owner, reader, threads), circle)


def _nobody(news: object) -> None:
    """Tell nobody."""
