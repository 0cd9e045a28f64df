"""Connects circles with the graph, the models and the mesh."""

from collections.abc import Callable
from contextlib import AsyncExitStack
from functools import cache, partial
from typing import TYPE_CHECKING

import msgspec

from crdt.roster.circle_devices import PersonalDevices
from daemon.circles.consensus.vector_checks import VectorCheckers
from daemon.circles.members.circle import Circle
from daemon.circles.members.circles import Circles
from daemon.circles.members.joining import JoinCircleDeps
from daemon.circles.members.participation import ParticipationDeps
from daemon.circles.publishing.bridge import Bridge
from daemon.circles.publishing.ledger import Ledger
from daemon.circles.publishing.live_results import LiveResults
from daemon.circles.publishing.note_posting import NamesReader, NotePosting
from daemon.circles.publishing.publishing import Publishing
from daemon.circles.publishing.seen_marks import SeenMarks
from daemon.circles.publishing.thoughts import Thoughts
from daemon.circles.records.store import OwnerStore
from daemon.core.writer.graph import Graph
from daemon.embeddings.circle_models import CircleModels
from daemon.embeddings.meaning import Meaning
from daemon.sync.devices.mesh import Mesh
from daemon.sync.pairing.nearby import own_addresses
from daemon.sync.store_and_forward.box_client import meet_at_box, reaching_as
from daemon.wiring.graph import make_embedder
from daemon.wiring.store import OpenStore
from transport.lifetime import run_apart
from transport.relay.allowances import SpaceDevice

if TYPE_CHECKING:
    from daemon.circles.matching.matching import Matching
    from daemon.circles.matching.shared_notes import SharedNotes


class CircleParts(msgspec.Struct, frozen=True):
    """The circles, and the components that connect them with the graph."""

    circles: Circles
    thoughts: Thoughts
    publishing: Publishing
    note_posting: NotePosting
    bridge: Bridge
    checkers: VectorCheckers
    matching: Callable[[], Matching]
    shared_notes: Callable[[], SharedNotes]


async def connect_circles(
    store: OpenStore, mesh: Mesh, meaning: Meaning, names: NamesReader
) -> CircleParts:
    """Connect circles with the graph and the models; `serve_peers` opens them."""
    parts, owner, clocks = store.parts, store.owner, store.clocks
    thoughts = Thoughts(meaning, owner, clocks.randomness)
    parts.callback(thoughts.stop)
    embedder, is_on = partial(make_embedder, store), store.config.embeddings
    models = await parts.enter_async_context(
        CircleModels(meaning, embedder, is_on=is_on)
    )
    graph, records = Graph(owner, store.slow_reader, store.threads), OwnerStore(owner)
    results = LiveResults(owner, lambda: store.events.is_followed)
    ledger = Ledger(graph, records, clocks.wall_ms)
    bridge = Bridge(graph, ledger, results.tell)
    run_apart(parts, results.run(bridge))
    checkers = await parts.enter_async_context(VectorCheckers(records, models.of))
    marks = SeenMarks(graph)
    store.listeners.append(marks.committed)
    run_apart(parts, marks.run())
    circles = _make_circles(store, mesh, checkers, results, marks)
    publishing = Publishing(models.embedded, ledger, clocks.wall_ms)
    posting = NotePosting(graph, names, ledger, models.all_embedded, clocks.wall_ms)
    later = await parts.enter_async_context(AsyncExitStack())

    @cache
    def matching() -> Matching:
        from daemon.circles.matching.matching import Matching

        made = Matching(graph, models, results.tell_matches)
        store.listeners.append(made.notes.committed)
        run_apart(later, made.run())
        return made

    @cache
    def shared_notes() -> SharedNotes:
        from daemon.circles.matching.shared_notes import SharedNotes

        made = SharedNotes(graph)
        store.listeners.append(made.notes.committed)
        later.callback(made.close)
        return made

    return CircleParts(
        circles, thoughts, publishing, posting, bridge, checkers, matching, shared_notes
    )


def _make_circles(
    store: OpenStore,
    mesh: Mesh,
    checkers: VectorCheckers,
    results: LiveResults,
    marks: SeenMarks,
) -> Circles:
    def announce() -> None:
        for announcement in circles.greeting():
            mesh.broadcast(announcement)

    def devices() -> PersonalDevices:
        return PersonalDevices.of(mesh.view.holding.roster, mesh.view.identity.device)

    def opened(circle: Circle) -> None:
        checkers.opened(circle.records)
        marks.changed(circle)

    def changed(circle: Circle) -> None:
        results.changed(circle)
        marks.changed(circle)

    circles = Circles(
        store.held.identity,
        OwnerStore(store.owner),
        ParticipationDeps(
            clocks=store.clocks,
            servers=store.config.ice,
            addresses=partial(own_addresses, store.peer_port, mesh.outer),
            announce=announce,
            relays=mesh.relays.allowed,
            reach_box=reaching_as(
                SpaceDevice(store.held.keys.space, store.held.identity)
            ),
            meet=meet_at_box,
            internet=store.common.internet,
            outer_addresses=mesh.outer.announced,
            devices=devices,
        ),
        join_deps=JoinCircleDeps(
            store.clocks.randomness, internet=store.common.internet
        ),
        on_open=opened,
        on_change=changed,
    )
    if store.personal is None:  # other members must not announce circles to it
        mesh.register(circles)
    return circles
