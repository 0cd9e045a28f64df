"""Hashes and copies attachments in a worker thread, so that they do not delay notes.

The cycle asks for a result. If it is not ready, the file is skipped in this round, and
planned again once it is. So the worker decides nothing, and never changes a file that
the user can see.
"""

from collections.abc import Callable, Hashable
from concurrent.futures import Future
from functools import partial
from itertools import takewhile
from typing import Any, Final

import msgspec

from crdt.errors import (
    DiskFullError,
    FractalityError,
    NotFoundError,
    RefusedError,
    StoreError,
)
from crdt.store.sources.notes_folders import FileMark
from daemon.notes.folders.disk.errors import (
    ELSEWHERE,
    NO_SPACE,
    NOT_STORED,
    BlockedFileError,
)
from daemon.sync.store_and_forward.disk import FolderFault, FolderFaultError
from fractality_client.messages import message_of

type Submit = Callable[[Callable[[], None]], None]
_MANY_JOBS: Final = 20
_BATCH: Final = 100
_BATCH_MS: Final = 1_000


class TransferPendingError(FractalityError):
    """The worker has not finished with this file yet."""


class Transfer(msgspec.Struct, frozen=True):
    """Identifies a job of the worker."""

    path: str
    mark: FileMark | None
    purpose: Hashable
    is_write: bool = False
    """Whether its result is a temporary file, which can be used only once."""


class Transfers:
    """The jobs of one folder. Only the thread of the cycle calls its methods."""

    def __init__(self, submit: Submit, discard: Callable[[str], None]) -> None:
        """`discard` removes a temporary file."""
        self._submit = submit
        self._discard = discard
        self._jobs: dict[Transfer, Future[Any]] = {}
        self._taken_ms = 0
        self.pending: dict[str, Transfer] = {}
        """The jobs that the cycle still waits for, by path, oldest first."""

    def result[Result](self, job: Transfer, work: Callable[[], Result]) -> Result:
        """Return the result of `work`, starting it in the worker if necessary.

        Raises `TransferPendingError` until it has finished, and then any error of
        `work`.
        """
        if job not in self._jobs and job.path not in self.pending:
            self._jobs[job] = Future()
            self._submit(partial(_run, self._jobs[job], work))
        future: Future[Result] | None = self._jobs.get(job)
        if future is None or not future.done():
            self.pending.setdefault(job.path, job)
            raise TransferPendingError
        if job.is_write or future.exception() is not None:
            del self._jobs[job]
        return future.result()

    def take_finished(self, now_ms: int) -> list[Transfer]:
        """Return the finished jobs; in batches while many more are pending.

        Part of a round's cost grows with the size of the folder, so a round for every
        few files would take quadratic time.
        """
        jobs, pending = self._jobs, self.pending
        done = [*takewhile(lambda e: e not in jobs or jobs[e].done(), pending.values())]
        is_busy = len(pending) - len(done) > _MANY_JOBS
        if is_busy and len(done) < _BATCH and now_ms < self._taken_ms + _BATCH_MS:
            return []
        self._taken_ms = now_ms
        return [pending.pop(each.path) for each in done]

    def release(self, is_needed: Callable[[Transfer], bool]) -> None:
        """Cancel the jobs and drop the results that are no longer needed."""
        for job in [each for each in self._jobs if not is_needed(each)]:
            future = self._jobs.pop(job)
            if not future.cancel() and job.is_write:
                future.add_done_callback(self._discard_result)

    def _discard_result(self, future: Future[str]) -> None:
        if future.exception() is None:
            self._discard(future.result())


def _run[Result](future: Future[Result], work: Callable[[], Result]) -> None:
    if future.set_running_or_notify_cancel():
        try:
            future.set_result(work())
        except Exception as error:  # noqa: BLE001  # the cycle raises it
            future.set_exception(_for_one_file(error))


def _for_one_file(error: Exception) -> Exception:
    """Convert an error so that it blocks only this file, not the whole folder."""
    match error:
        case NotFoundError():
            return BlockedFileError(ELSEWHERE)
        case DiskFullError() | FolderFaultError(fault=FolderFault.FULL):
            return BlockedFileError(NO_SPACE)
        case StoreError():
            return BlockedFileError(NOT_STORED)
        case RefusedError():
            return BlockedFileError(message_of(error))
        case _:
            return error
