"""Checks in the background that each contribution's vector belongs to its text.

A contribution is accepted, counted and shown as soon as it arrives, and its text is
embedded when there is time. If the vector does not belong to the text, the contribution
is quarantined: it is no longer shown or forwarded, and never accepted again.

Rules of this file:

1. A device checks each contribution once, even across restarts.
2. Without the model that made a vector, a device cannot check it. The contribution is
   left unchecked, and reported as such. So is a text on which the model crashes.
3. Every failure is retried after a pause.
4. A failure in one circle does not affect the others.
"""

import asyncio
import logging
from collections.abc import Callable, Collection, Iterable, Sequence
from contextlib import AsyncExitStack
from enum import StrEnum
from itertools import islice
from typing import Final, Protocol

import msgspec

from consensus.embedding.vector_check import is_of_text
from consensus.errors import NoModelError, WorkerLostError
from consensus.records.contribution import Contribution
from consensus.rule.parameters import Preset
from crdt.circle_records.items import ItemKind
from crdt.errors import StoreError
from crdt.ids import CircleId
from crdt.store.circles.circles import delete_checked, read_checked, write_checked
from crdt.store.database import Connection
from daemon.circles.records.records import CircleRecords
from daemon.circles.records.store import CircleStore
from fractality_client.messages import Message, message_of
from transport.containment import places
from transport.lifetime import RunningPart, run_apart
from transport.waiting import wait_at_most

logger = logging.getLogger(__name__)

AT_ONCE: Final = 32
TRIES: Final = 3
"""How often a text may crash the embedding process before it is skipped."""
_PAUSE_SECONDS: Final = 30.0
_NO_MODEL: Final = Message(
    "circle.no_model",
    "There is no model for embeddings on this device, so the vectors of posts"
    " are not checked against their texts.",
)


class CheckState(StrEnum):
    """Whether contributions are being checked."""

    OFF = "off"
    CHECKING = "checking"
    DONE = "done"


class CheckStatus(msgspec.Struct, frozen=True):
    """The progress of checking, and its results."""

    state: CheckState
    unchecked: int
    """Contributions that wait, were made by other models, or cannot be embedded."""
    forged: int
    """Contributions that were quarantined since the program started."""
    cause: str | None


NOTHING: Final = CheckStatus(CheckState.DONE, unchecked=0, forged=0, cause=None)


class EmbeddingModel(Protocol):
    """Embeds texts on this device."""

    async def present_tag(self) -> bytes | None:
        """Return the id of the current embedding model, None if none is available."""

    async def embed_in_background(self, texts: Sequence[str]) -> list[bytes]:
        """Embed texts with the current model, or raise an `EmbeddingError`."""


class VectorChecker:
    """Checks the contributions of one circle."""

    def __init__(
        self, records: CircleRecords, store: CircleStore, model: EmbeddingModel
    ) -> None:
        self._circle = records.circle
        self._records = records
        self._store = store
        self._model = model
        self._arrived = asyncio.Event()
        self._checked: set[bytes] = set()
        self._skipped: dict[bytes, bytes] = {}
        """Ids of contributions that were skipped, with the tag of the present model."""
        self._queue: dict[bytes, None] = {}
        """Ids of contributions to check by the model `_tag`, in order of arrival."""
        self._tag: bytes | None = None
        self._crashes: dict[bytes, int] = {}
        self._state = CheckState.CHECKING
        self._forged = 0
        self._cause: str | None = None

    def arrived(self, contributions: Iterable[Contribution]) -> None:
        """Queue posts for the vector check, and wake the checker. With no posts, it
        only retries finding an embedding model.
        """
        if self._tag is not None:  # else `_next` finds them among all that there are
            self._queue.update((each.id, None) for each in contributions)
        self._arrived.set()

    def status(self) -> CheckStatus:
        names = self._records.sets.names(ItemKind.CONTRIBUTION)
        unchecked = sum(name.id not in self._checked for name in names)
        return CheckStatus(self._state, unchecked, self._forged, self._cause)

    async def run(self) -> None:
        """Check old and new contributions until cancelled."""
        is_loaded = False
        while True:
            self._arrived.clear()
            try:
                if not is_loaded:
                    await self._load()
                    is_loaded = True
                is_more = await self._check_some()
            except WorkerLostError:
                is_more = True
            except NoModelError as error:
                self._state, self._cause = CheckState.OFF, message_of(error)
                # Without a model the queue would only grow. It is built again later.
                self._tag, self._queue = None, {}
                is_more = False
            except StoreError as error:
                logger.warning(
                    "embedding verification postponed: %s", type(error).__name__
                )
                is_more = False
            if is_more:
                continue
            pause = None if self._state is CheckState.DONE else _PAUSE_SECONDS
            await wait_at_most(self._arrived, pause)

    async def _load(self) -> None:
        """Load which contributions were checked in earlier runs; drop those gone."""
        circle = self._circle
        held = {name.id for name in self._records.sets.names(ItemKind.CONTRIBUTION)}
        checked = await self._store.read(
            lambda connection: read_checked(connection, circle)
        )
        gone = checked - held
        if gone:
            await self._store.write(
                lambda connection: delete_checked(connection, circle, gone)
            )
        self._checked |= checked & held

    async def _check_some(self) -> bool:
        """Check one batch of contributions; return whether more are queued."""
        tag = await self._model.present_tag()
        if tag is None:
            raise NoModelError(_NO_MODEL)
        ids = self._next(tag)
        if not ids:
            self._crashes.clear()
            self._state, self._cause = CheckState.DONE, None
            return False
        found = await self._records.contributions_by_id(ids)
        wanted = [each for each in found if self._is_to_check(each, tag)]
        vectors = await self._embed(wanted) if wanted else []
        if await self._model.present_tag() != tag:
            return True
        pairs = list(zip(wanted, vectors, strict=True))
        forged = {
            each.id
            for each, vector in pairs
            if vector is not None and not is_of_text(each.vector, vector)
        }
        skipped = {each.id for each, vector in pairs if vector is None}
        skipped |= {each.id for each in found if each.is_live and each.model != tag}
        await self._quarantine(forged)
        self._skipped |= dict.fromkeys(skipped, tag)
        await self._note_checked({each.id for each in found} - skipped - forged)
        for identity in ids:
            self._queue.pop(identity, None)
        self._state, self._cause = CheckState.CHECKING, None
        return True

    def _is_to_check(self, contribution: Contribution, tag: bytes) -> bool:
        is_own = contribution.author == self._records.author
        return contribution.is_live and contribution.model == tag and not is_own

    def _next(self, tag: bytes) -> list[bytes]:
        """Return the next batch of contribution ids to check with the model `tag`."""
        if self._tag != tag:
            self._tag = tag
            self._queue = {
                name.id: None
                for name in self._records.sets.names(ItemKind.CONTRIBUTION)
                if name.id not in self._checked and self._skipped.get(name.id) != tag
            }
        most = 1 if self._crashes else AT_ONCE
        return list(islice(reversed(self._queue), most))

    async def _embed(self, wanted: Sequence[Contribution]) -> list[bytes | None]:
        """Return the vector of each text; None for a text that crashes the process.

        Raises `WorkerLostError` if they have to be tried again, one by one.
        """
        try:
            vectors = await self._model.embed_in_background(
                [each.text for each in wanted]
            )
        except WorkerLostError:
            for each in wanted:
                self._crashes[each.id] = self._crashes.get(each.id, 0) + 1
            if len(wanted) > 1 or self._crashes[wanted[0].id] < TRIES:
                raise
            del self._crashes[wanted[0].id]
            logger.warning("a contribution crashed the embedding process")
            return [None]
        for each in wanted:
            self._crashes.pop(each.id, None)
        return list(vectors)

    async def _quarantine(self, forged: Collection[bytes]) -> None:
        if not forged:
            return
        await self._records.quarantine(forged)
        self._forged += len(forged)
        logger.warning("embeddings that did not match their texts: %d", len(forged))

    async def _note_checked(self, sound: Collection[bytes]) -> None:
        def write(connection: Connection) -> None:
            write_checked(connection, self._circle, sound)

        if sound:
            await self._store.write(write)
            self._checked.update(sound)


class VectorCheckers(RunningPart):
    """Runs a `VectorChecker` for each circle."""

    def __init__(
        self, store: CircleStore, model_of: Callable[[Preset], EmbeddingModel]
    ) -> None:
        self._store = store
        self._model_of = model_of
        self._checkers: dict[CircleId, VectorChecker] = {}
        self._checking = AsyncExitStack()

    async def _start(self, parts: AsyncExitStack) -> None:
        """Run the checkers; unfinished checks resume at the next start."""
        await parts.enter_async_context(self._checking)

    def opened(self, records: CircleRecords) -> None:
        """Check the contributions of a circle, and those that arrive from now on."""
        checker = VectorChecker(records, self._store, self._model_of(records.preset))
        self._checkers[records.circle] = checker
        records.on_change(lambda change: checker.arrived(change.contributions))
        run_apart(self._checking, _run(checker))

    def status(self, circle: CircleId) -> CheckStatus:
        """Return the progress of checking in a circle; `NOTHING` if it is not open."""
        checker = self._checkers.get(circle)
        return NOTHING if checker is None else checker.status()


async def _run(checker: VectorChecker) -> None:
    try:
        await checker.run()
    except Exception as error:  # noqa: BLE001  # the other circles go on
        logger.error("embedding verification failed: %s", places(error))  # noqa: TRY400  # no content
