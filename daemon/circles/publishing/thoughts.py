"""Runs background jobs that find the nodes and posts similar to a new note.

The note is stored before its job begins. Jobs are in memory only: after a restart their
results are gone, but can be computed again.
"""

import asyncio
import logging
from collections import OrderedDict
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Final

import msgspec

from consensus.errors import EmbeddingError
from crdt.errors import FractalityError, NotFoundError
from crdt.graph.events import Event
from crdt.ids import CircleId
from daemon.circles.publishing.thinking import Considered
from daemon.core.writer.owner import Owner
from daemon.embeddings.meaning import Meaning
from fractality_client.messages import Message

logger = logging.getLogger(__name__)

RESONANCE: Final = "thought.resonance"
"""The type of the events that report the similarity results for a note."""
TIMEOUT_SECONDS: Final = 120.0
MOST_JOBS: Final = 1_000
_JOB_BYTES: Final = 9

type Consider = Callable[[], Awaitable[Considered]]
"""Compares a thought with a circle."""


class Job(msgspec.Struct):
    """The state of a background search for the texts similar to the note `key`."""

    key: str
    circle: CircleId | None = None
    """The circle with which it is compared."""
    resonance: float | None = None
    """The best similarity with the person's other nodes, and with texts that others
    contributed to the circle, 0 to 1; None until it is known."""
    nearest: str | None = None
    """The key of the most similar of the person's other nodes."""
    considered: Considered | None = None
    """The result of the comparison with the circle; None until it is known."""
    cause: str | None = None
    """The reason why the job failed, in words for a person."""
    is_done: bool = False


class Thoughts:
    """Runs and tracks the similarity jobs of the newest notes."""

    def __init__(
        self, meaning: Meaning, owner: Owner, randomness: Callable[[int], bytes]
    ) -> None:
        self._meaning = meaning
        self._owner = owner
        self._randomness = randomness
        self._jobs: OrderedDict[str, Job] = OrderedDict()
        self._tasks: set[asyncio.Task[None]] = set()

    def follow(
        self,
        key: str,
        text: str,
        circle: CircleId | None = None,
        consider: Consider | None = None,
    ) -> str:
        """Start a job that finds the texts similar to a note; return its id.

        `consider` compares it with the circle, if one is named.
        """
        name = self._randomness(_JOB_BYTES).hex()
        job = self._jobs[name] = Job(key, circle)
        if len(self._jobs) > MOST_JOBS:
            self._jobs.popitem(last=False)
        task = asyncio.create_task(self._run(job, text, consider))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return name

    def job(self, name: str) -> Job:
        """Return the present state of a job. Raises `NotFoundError`."""
        if name not in self._jobs:
            message = Message(
                "thought.job_not_found",
                "There is no such job. Only the newest {limit} are kept, until"
                " Fractality restarts.",
                limit=MOST_JOBS,
            )
            raise NotFoundError(message)
        return self._jobs[name]

    def stop(self) -> None:
        """Cancel the jobs that are running."""
        for task in self._tasks:
            task.cancel()

    async def _run(self, job: Job, text: str, consider: Consider | None) -> None:
        try:
            if consider is None:
                await self._compare(job, text)
            else:
                # The circle can be compared even if nothing of the graph is embedded.
                with suppress(EmbeddingError):
                    await self._compare(job, text)
                job.considered = await consider()
                job.resonance = max(job.resonance or 0.0, job.considered.resonance)
            event = Event(RESONANCE, job.key, resonance=job.resonance)
            await self._owner.run(lambda replica: replica.note_events((event,)))
        except EmbeddingError as error:
            job.cause = str(error)
        except FractalityError as error:
            job.cause = "An error kept the note from being compared; it is stored."
            logger.warning(
                "could not compare a node with a circle's contributions: %s",
                type(error).__name__,
            )
        finally:
            job.is_done = True

    async def _compare(self, job: Job, text: str) -> None:
        question = await self._meaning.question(text, TIMEOUT_SECONDS)
        found = await self._meaning.nearest(question, 2)
        others = [(node.key, near) for node, near in found if node.key != job.key]
        if others:
            job.nearest, job.resonance = others[0]
        else:
            job.resonance = 0.0
