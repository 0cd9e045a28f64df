"""Turns texts into vectors by a worker process, which starts when there are texts.

Rules of this file:
1. The process works on one batch at a time. Urgent batches go before the others.
2. If a caller is cancelled, its batch leaves the queue. A batch that the process has
   begun is finished, and its vectors are thrown away.
3. If the process dies, hangs or sends an invalid response, its batch fails and it is
   killed. The next batch may start a new process.
4. Urgent batches are exact: they must not wait for the faster encoder to load.
"""

import asyncio
import logging
import subprocess
import sys
from collections import deque
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from types import TracebackType
from typing import IO, Final, Self

from consensus.embedding.worker_life import BATCH_MS, LOAD_MS, WorkerLife, WorkerState
from consensus.embedding.worker_messages import (
    LENGTH,
    MAX_TEXT_CHARACTERS,
    MAX_TEXTS,
    ApproximateTexts,
    EmbeddingFailed,
    EmbedTexts,
    ModelOpened,
    ModelUnusable,
    OpenModel,
    StaticTexts,
    TextsEmbedded,
    WorkerResponse,
    content_length,
    decode_response,
    frame,
)
from consensus.errors import NoModelError, WorkerLostError
from crdt.errors import MalformedError
from fractality_client.messages import Message

logger = logging.getLogger(__name__)

WORKER: Final = (sys.executable, "-P", "-m", "consensus.embedding.worker")
IDLE_MS: Final = 120_000
type _Process = subprocess.Popen[bytes]
_WORKER_FAILURES: Final = (OSError, EOFError, MalformedError, TimeoutError)
"""Raised if the process is gone, hangs, or sends an invalid response."""


class _Batch:
    """Texts to embed, and the future that gets their vectors."""

    def __init__(
        self, texts: Sequence[str], *, is_exact: bool, is_static: bool
    ) -> None:
        self.is_exact = is_exact
        self.is_static = is_static
        self.texts = [text[:MAX_TEXT_CHARACTERS] for text in texts]
        self.done: asyncio.Future[list[bytes]] = (
            asyncio.get_running_loop().create_future()
        )


class Embedder:
    """Embeds texts with the model in one folder, while anybody has its context open."""

    def __init__(
        self,
        folder: Path,
        monotonic_ms: Callable[[], int],
        *,
        threads: int = 1,
        idle_ms: int = IDLE_MS,
        command: Sequence[str] = WORKER,
    ) -> None:
        self._open_request = OpenModel(str(folder), threads)
        self._monotonic_ms = monotonic_ms
        self._command = command
        self._urgent: deque[_Batch] = deque()
        self._waiting: deque[_Batch] = deque()
        self._has_batch = asyncio.Event()
        self._process: _Process | None = None
        self._thread = ThreadPoolExecutor(1, "embedder")
        """Does the blocking pipe I/O, which the event loop cannot do on
        every system.
        """
        self._number = 0
        self._dimension = 0
        self._can_approximate: bool | None = None
        """Whether the process survived its first approximate batch, in which native
        code may crash; None before that batch.
        """
        self.life = WorkerLife(idle_ms)
        self._users = 0

    async def __aenter__(self) -> Self:
        self._users += 1
        if self._users == 1:
            self._serving = asyncio.create_task(self._serve())
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """When the last user leaves, kill the process and cancel the
        waiting batches.
        """
        self._users -= 1
        if self._users:
            return
        self._serving.cancel()
        with suppress(asyncio.CancelledError):
            await self._serving
        await self._kill()
        self._thread.shutdown()
        for batch in (*self._urgent, *self._waiting):
            batch.done.cancel()

    @property
    def pid(self) -> int | None:
        return None if self._process is None else self._process.pid

    @property
    def state(self) -> WorkerState:
        """The worker process's state; `IDLE` if it was killed between batches."""
        is_gone = self._process is None or self._process.poll() is not None
        if self.life.state is WorkerState.READY and is_gone:
            return WorkerState.IDLE
        return self.life.state

    def pause_ms(self) -> int:
        """Return how long to wait, in ms, before a process may be started again."""
        return max(0, self.life.may_start_ms - self._monotonic_ms())

    async def embed(
        self,
        texts: Sequence[str],
        *,
        is_urgent: bool = False,
        is_exact: bool = False,
        is_static: bool = False,
    ) -> list[bytes]:
        """Return the vector of each text (at most `MAX_TEXTS`), as int8 bytes.

        Unless they are urgent or exact, the vectors may be approximate. For static
        ones, see `static_encoder`. Long texts are cut. Raises `NoModelError`, or
        `WorkerLostError` if these texts may have crashed the process.
        """
        if not 0 < len(texts) <= MAX_TEXTS:
            message = f"a batch has 1 to {MAX_TEXTS} texts"
            raise ValueError(message)
        batch = _Batch(texts, is_exact=is_exact or is_urgent, is_static=is_static)
        queue = self._urgent if is_urgent else self._waiting
        queue.append(batch)
        self._has_batch.set()
        try:
            return await batch.done
        finally:
            with suppress(ValueError):
                queue.remove(batch)

    async def _serve(self) -> None:
        while True:
            batch = await self._next_batch()
            if batch is None:
                await self._kill()
                self.life.stopped()
            elif not batch.done.done():
                await self._embed_and_answer(batch)

    async def _embed_and_answer(self, batch: _Batch) -> None:
        """Embed a batch and give the vectors or the error to its caller."""
        try:
            vectors = await self._embed_batch(batch)
        except (NoModelError, WorkerLostError) as error:
            if not batch.done.done():
                batch.done.set_exception(error)
        except asyncio.CancelledError:
            batch.done.cancel()
            raise
        else:
            if not batch.done.done():
                batch.done.set_result(vectors)

    async def _next_batch(self) -> _Batch | None:
        """Return the next batch, or None if the process was idle for `idle_ms`."""
        while not self._urgent and not self._waiting:
            self._has_batch.clear()
            left_ms = None
            if self._process is not None:
                left_ms = self.life.idle_left_ms(self._monotonic_ms()) / 1000
            try:
                async with asyncio.timeout(left_ms):
                    await self._has_batch.wait()
            except TimeoutError:
                return None
        return (self._urgent or self._waiting).popleft()

    async def _embed_batch(self, batch: _Batch) -> list[bytes]:
        if self._process is not None and self._process.poll() is not None:
            await self._handle_failure()
        process = self._process or await self._start()
        self._number += 1
        may_approximate = not batch.is_exact and self._can_approximate is not False
        kind = ApproximateTexts if may_approximate else EmbedTexts
        request = kind(self._number, batch.texts)
        if batch.is_static:
            request = StaticTexts(self._number, batch.texts, not may_approximate)
        is_trial = may_approximate and self._can_approximate is None
        try:
            response = await self._request(process, request, BATCH_MS)
            vectors = _vectors(request, response, self._dimension)
        except _WORKER_FAILURES as error:
            if is_trial:
                self._can_approximate = False
            await self._handle_failure()
            message = Message(
                "model.process_ended",
                "The embedding process ended while it worked on these texts.",
            )
            raise WorkerLostError(message) from error
        if is_trial:
            self._can_approximate = True
        self.life.served(self._monotonic_ms())
        return vectors

    async def _start(self) -> _Process:
        if not self.life.start(self._monotonic_ms()):
            raise NoModelError(self.life.cause)
        try:
            process = self._process = subprocess.Popen(  # noqa: ASYNC220, S603  # ours; it does not wait
                self._command,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=subprocess.DEVNULL,
            )
            response = await self._request(process, self._open_request, LOAD_MS)
        except _WORKER_FAILURES as error:
            await self._handle_failure()
            raise NoModelError(self.life.cause) from error
        if isinstance(response, ModelOpened):
            self._dimension = response.dimension
            self.life.opened(response.tag, self._monotonic_ms())
            return process
        await self._handle_failure(
            response if isinstance(response, ModelUnusable) else None
        )
        raise NoModelError(self.life.cause)

    async def _request(
        self,
        process: _Process,
        request: OpenModel | EmbedTexts,
        timeout_ms: int,
    ) -> WorkerResponse:
        """Send a request and return the response. Raises one of `_WORKER_FAILURES`."""
        loop = asyncio.get_running_loop()
        async with asyncio.timeout(timeout_ms / 1000):
            return await loop.run_in_executor(self._thread, _ask, process, request)

    async def _handle_failure(self, unusable: ModelUnusable | None = None) -> None:
        process = self._process
        await self._kill()
        if unusable is None and process is not None:
            logger.warning(
                "the embedding process exited with status %s", process.returncode
            )
        self.life.ended(self._monotonic_ms(), unusable)

    async def _kill(self) -> None:
        process, self._process = self._process, None
        if process is not None:
            process.kill()
            await asyncio.shield(
                asyncio.wrap_future(self._thread.submit(_end, process))
            )


def _ask(process: _Process, request: OpenModel | EmbedTexts) -> WorkerResponse:
    if process.stdin is None or process.stdout is None:
        raise EOFError
    process.stdin.write(frame(request))
    process.stdin.flush()
    size = content_length(_read(process.stdout, LENGTH.size))
    return decode_response(_read(process.stdout, size))


def _read(pipe: IO[bytes], size: int) -> bytes:
    content = pipe.read(size)
    if len(content) < size:
        raise EOFError
    return content


def _end(process: _Process) -> None:
    with suppress(OSError), process:  # closes its pipes, and waits for it
        pass


def _vectors(
    request: EmbedTexts, response: WorkerResponse, dimension: int
) -> list[bytes]:
    """Return the vectors of a response, which has to fit its request.

    Raises `WorkerLostError` if the model failed, `MalformedError` if it does not fit.
    """
    match response:
        case EmbeddingFailed(number=request.number):
            message = Message(
                "model.embedding_failed", "The model could not embed these texts."
            )
            raise WorkerLostError(message)
        case TextsEmbedded(number=request.number, vectors=content) if len(
            content
        ) == dimension * len(request.texts):
            return [
                content[at : at + dimension] for at in range(0, len(content), dimension)
            ]
        case _:
            text = "a response of the embedding process does not fit the request"
            raise MalformedError(text)
