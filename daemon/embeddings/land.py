"""Maintains the graph view: each note's position, equal on all of a person's devices.

Rules of this file:
1. The event loop never computes positions. One thread answers queries, and another
   computes a new layout plan, which takes seconds.
2. A plan is kept until the number of notes has doubled, so positions are stable.
3. A plan is computed only when a client requests the view, its regions or a position.
"""

import asyncio
import logging
import secrets
from collections.abc import Callable, Collection, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack
from typing import Final

import msgspec

from consensus.rule.keywords import keywords
from crdt.errors import FractalityError, NotFoundError
from crdt.graph.commands import PutUnlisted
from crdt.graph.events import Event
from crdt.graph.records import SHARED_STATE_KEY, UNLISTED
from crdt.graph_layout.plan import LandPlan, LandRegion, Spot, encode_name, encode_plan
from crdt.graph_layout.planning import Laid, Unplanned, draw_plan
from crdt.read_model.meaning.land_reader import LandReader, write_places
from crdt.replica.results import Committed
from daemon.core.writer.owner import Owner
from daemon.embeddings.meaning import EmbeddedQuestion
from fractality_client import platform
from fractality_client.messages import Message
from transport.lifetime import RunningPart, run_apart

logger = logging.getLogger(__name__)

_NAME_WORDS: Final = 2
_FITTING_WORDS: Final = 6
"""A region is named after its top keywords, and keeps its name while they rank among
this many.
"""
_AND: Final = ", "
_PAUSE_SECONDS: Final = 1.0
"""Requests within this time cause one check of the plan."""
_FADES_MS: Final = 600_000
"""How long an unchanged graph view may be cached, although energy decays."""


class LandPicture(msgspec.Struct, frozen=True):
    """A snapshot of the graph view, as the API sends it."""

    tag: str
    """A cache validator: snapshots with equal tags have equal content."""
    content: bytes


class Land(RunningPart):
    """Computes and serves the graph view's layout, while its context is open."""

    def __init__(
        self,
        owner: Owner,
        reader: LandReader,
        threads: ThreadPoolExecutor,
        wall_ms: Callable[[], int],
    ) -> None:
        """`threads` has one thread, for the reader."""
        self._owner = owner
        self._reader = reader
        self._threads = threads
        self._wall_ms = wall_ms
        self._run_id = secrets.token_hex(4)
        self._revision = 1
        self._picture: LandPicture | None = None
        self._was_asked = asyncio.Event()
        self._was_looked_at = False

    async def _start(self, parts: AsyncExitStack) -> None:
        run_apart(parts, self._keep())

    def committed(self, committed: Committed) -> None:
        """Record that a commit may have changed notes."""
        if committed.events:
            changed = [e.key for e in committed.events if e.type == "node.changed"]
            self._reader.nodes_changed(changed)
            self._revision += 1

    def look(self) -> None:
        """Recompute the layout in the background, if the graph has outgrown it."""
        self._was_looked_at = True
        self._was_asked.set()

    async def is_outgrown(self) -> bool:
        """Whether the graph has grown enough to need a new layout. The event
        `land.changed` signals when that is ready.
        """
        return await self._read(LandReader.is_outgrown)

    @property
    def tag(self) -> str:
        """The cache tag of the current `LandPicture`."""
        return f"{self._run_id}-{self._present()}-{self._wall_ms() // _FADES_MS}"

    async def picture(self) -> LandPicture:
        """Return the position and brightness of every note."""
        tag, revision = self.tag, self._present()
        if self._picture is None or self._picture.tag != tag:
            now_ms = self._wall_ms()
            content = await self._read(lambda reader: reader.columns(now_ms, revision))
            self._picture = LandPicture(tag, content)
        return self._picture

    async def links(self) -> bytes:
        """Return the encoded links between notes, highest-energy notes first."""
        now_ms = self._wall_ms()
        return await self._read(lambda reader: reader.links(now_ms))

    async def count_ways(self) -> tuple[int, int]:
        """Return how many notes are placed by meaning, and how many by links."""
        return await self._read(LandReader.count_ways)

    async def regions(self) -> list[tuple[LandRegion, int]]:
        """Return each region of the graph view, with its number of notes."""
        return await self._read(LandReader.regions)

    async def regions_of(self, numbers: Collection[int]) -> dict[int, int]:
        """Return the region id of each positioned node, by node number."""
        return await self._read(lambda reader: reader.regions_of([*numbers]))

    @property
    def types(self) -> Sequence[str]:
        """The node types, indexed by the type numbers in a `LandPicture`."""
        return self._reader.types

    async def places(self, numbers: Sequence[int]) -> list[Spot | None]:
        """Return each node's position, None if it has none yet."""
        return await self._read(lambda reader: reader.places(numbers))

    async def rename(self, region: int, name: str | None) -> None:
        """Give a region a name that lasts; None brings back the name from its texts.

        Raises `NotFoundError` or `ReadOnlyError`.
        """
        self._owner.check_writable()
        if region not in {each.id for each in self._reader.plan.regions}:
            message = Message(
                "land.region_not_found", "There is no such region in the graph."
            )
            raise NotFoundError(message)
        await self._owner.write(
            PutUnlisted(key=SHARED_STATE_KEY, metadata=encode_name(region, name))
        )

    async def place_of(self, question: EmbeddedQuestion) -> Spot | None:
        """Return the position that a note with this text would get, None if unknown."""
        self.look()
        return await self._read(
            lambda reader: reader.place_of(question.vector, question.model)
        )

    def _present(self) -> int:
        """Return a revision number that grows with each change of the graph view."""
        return self._revision + self._reader.changes

    async def _keep(self) -> None:
        """After requests, recompute the layout if due, and save new positions."""
        while True:
            await self._was_asked.wait()
            self._was_asked.clear()
            was_looked_at, self._was_looked_at = self._was_looked_at, False
            try:
                if was_looked_at:
                    await self._lay_out_if_due()
                await self._save_places()
                await self._in_thread(_release_memory)
            except FractalityError as error:
                logger.warning(
                    "could not compute the layout of the land: %s", type(error).__name__
                )
            await asyncio.sleep(_PAUSE_SECONDS)

    async def _lay_out_if_due(self) -> None:
        now_ms = self._wall_ms()
        found = await self._in_thread(lambda reader: reader.thoughts_to_plan(now_ms))
        if found is None:
            return
        former = self._reader.plan
        thoughts, total, numbers = found
        labels = await self._in_thread(lambda reader: reader.labels(numbers))
        plan = await asyncio.to_thread(
            _planned, thoughts, total, labels, former.regions
        )
        await self._in_thread(LandReader.regions)
        if self._reader.plan.beacons != former.beacons:
            return  # the plan of another device has arrived
        if not self._owner.replica.is_read_only:
            command = PutUnlisted(key=SHARED_STATE_KEY, metadata=encode_plan(plan))
            await self._owner.write(command)
            return
        # Use the plan locally: no member who can write may ever open the view.
        await self._in_thread(lambda reader: reader.use_unshared(plan))
        events = [Event(UNLISTED[SHARED_STATE_KEY], "")]
        await self._owner.run(
            lambda replica: replica.write_store(lambda _: None, events)
        )

    async def _save_places(self) -> None:
        saved = await self._in_thread(LandReader.places_to_save)
        if saved is not None:
            await self._owner.run(
                lambda replica: replica.write_store(
                    lambda connection: write_places(connection, *saved)
                )
            )

    async def _read[Result](self, question: Callable[[LandReader], Result]) -> Result:
        """Run a query in the reader thread; positions it computes are saved later."""
        answer = await self._in_thread(question)
        self._was_asked.set()
        return answer

    async def _in_thread[Result](
        self, question: Callable[[LandReader], Result]
    ) -> Result:
        loop = asyncio.get_running_loop()
        return await loop.run_in_executor(self._threads, question, self._reader)


def _release_memory(reader: LandReader) -> None:
    reader.drop_cache()
    platform.return_free_memory()


def _planned(
    thoughts: Unplanned,
    total: int,
    labels: Sequence[str],
    former: Sequence[LandRegion],
) -> LandPlan:
    """Compute a new graph layout, and name its regions from the notes' `labels`."""
    laid = draw_plan(thoughts, total, former)
    return msgspec.structs.replace(laid.plan, regions=_named(laid, labels, former))


def _named(
    laid: Laid, labels: Sequence[str], former: Sequence[LandRegion]
) -> list[LandRegion]:
    """Return the regions named by keywords of their notes' labels. A region keeps its
    name from `former` while those words are among its top keywords.
    """
    texts = [[labels[at] for at in members] for members in laid.members]
    names = {each.id: each.name for each in former}
    found: list[LandRegion] = []
    for region, words in zip(
        laid.plan.regions, keywords(texts, labels, _FITTING_WORDS), strict=True
    ):
        name = names.get(region.id, "")
        if not name or not set(name.split(_AND)) <= set(words):
            name = _AND.join(words[:_NAME_WORDS])
        found.append(msgspec.structs.replace(region, name=name))
    return found
