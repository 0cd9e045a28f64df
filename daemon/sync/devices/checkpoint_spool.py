"""Writes checkpoints for other devices to temporary files, and reads their parts.

Rule: the files hold only ciphertext for members. They have no names, so they vanish
with the process.
"""

import errno
import tempfile
from collections import OrderedDict
from collections.abc import Generator
from contextlib import suppress
from pathlib import Path
from types import TracebackType
from typing import IO, Final, Self

import msgspec

from crdt.envelopes.checkpoint_part import decode_part
from crdt.errors import DiskFullError, StoreError
from fractality_client.messages import Message
from transport.space_sync.actions import Checkpoint, LoadedPart
from transport.space_sync.frames import PartialCheckpoint

_KEPT: Final = 4
"""How many checkpoints are kept, the last used ones: each may be on its way to another
device, or may be resumed."""


class _Spooled(msgspec.Struct):
    id: bytes
    file: IO[bytes]
    waiting: Generator[bytes]
    """The parts that are not written yet."""
    ends: list[int] = []
    """The offset in `file` at which each part ends."""
    is_whole: bool = False
    failure: Exception | None = None
    """Why writing failed. Without it, the checkpoint would seem to be complete."""

    def write_next(self) -> None:
        """Write the next part, or raise `StoreError`."""
        if self.failure is not None:
            raise self.failure
        try:
            part = next(self.waiting, None)
            self.is_whole = part is None
            self.file.seek(self.ends[-1] if self.ends else 0)
            self.file.write(part or b"")
            self.file.flush()
        except OSError as error:
            self.failure = _as_store_error(error)
            self.close()
            raise self.failure from error
        except Exception as error:
            self.failure = error
            self.close()
            raise
        if part is not None:
            self.ends.append(self.file.tell())

    def close(self) -> None:
        """Remove the file, and close the generator of the parts."""
        self.waiting.close()
        with suppress(OSError):  # the unwritten data is no longer needed
            self.file.close()


class CheckpointSpool:
    """Keeps the newest checkpoints of this device. Only one thread may use it."""

    def __init__(self, folder: Path) -> None:
        """`folder` is the directory for the temporary files."""
        self._folder = folder
        self._kept: OrderedDict[bytes, _Spooled] = OrderedDict()

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """Drop all checkpoints."""
        self.clear()

    def clear(self) -> None:
        """Close all files, which removes them. Transfers in progress start again."""
        for spooled in self._kept.values():
            spooled.close()
        self._kept.clear()

    def resumed(self, partial: PartialCheckpoint | None) -> Checkpoint | None:
        """Return an interrupted checkpoint, None if it is not kept any more."""
        spooled = self._kept.get(partial.id) if partial is not None else None
        if (
            partial is None
            or spooled is None
            or spooled.failure is not None
            or partial.next_part >= len(spooled.ends)
        ):
            return None
        self._kept.move_to_end(spooled.id)
        return Checkpoint(spooled.id, partial.next_part, len(spooled.ends))

    def begin(self, parts: Generator[bytes]) -> Checkpoint:
        """Write the first part of a new checkpoint; `go_on` writes the others.

        Raises `StoreError`, a `DiskFullError` if there is no room for it.
        """
        try:
            file = tempfile.TemporaryFile(dir=self._folder)  # noqa: SIM115  # it is kept
        except OSError as error:
            parts.close()
            raise _as_store_error(error) from error
        spooled = _Spooled(b"", file, parts)
        try:
            spooled.write_next()
            file.seek(0)
            spooled.id = decode_part(file.read()).place.checkpoint
        except BaseException:
            spooled.close()
            raise
        self._kept[spooled.id] = spooled
        while len(self._kept) > _KEPT:
            self._kept.popitem(last=False)[1].close()
        return Checkpoint(spooled.id, 0, len(spooled.ends))

    def go_on(self, checkpoint: bytes) -> bool:
        """Write the next part of a checkpoint; return whether others may follow.

        If that fails, `part` says why.
        """
        spooled = self._kept.get(checkpoint)
        if spooled is None or spooled.is_whole:
            return False
        with suppress(Exception):  # `part` raises it later
            spooled.write_next()
        return not spooled.is_whole and spooled.failure is None

    def part(self, checkpoint: bytes, index: int) -> LoadedPart:
        """Return a checkpoint's part, writing it first if necessary.

        Raises `StoreError` if the checkpoint is not kept any more, or if it could not
        be written.
        """
        spooled = self._kept.get(checkpoint)
        if spooled is None:
            message = Message(
                "checkpoint.dropped",
                "A checkpoint was dropped while it was sent; it starts again.",
            )
            raise StoreError(message)
        self._kept.move_to_end(checkpoint)
        if spooled.failure is not None:
            raise spooled.failure
        while not spooled.is_whole and len(spooled.ends) < index + 2:
            spooled.write_next()  # whether another one follows must be known, too
        start = spooled.ends[index - 1] if index else 0
        spooled.file.seek(start)
        part = spooled.file.read(spooled.ends[index] - start)
        return LoadedPart(part, len(spooled.ends))


def _as_store_error(error: OSError) -> StoreError:
    if error.errno in (errno.ENOSPC, errno.EDQUOT):
        return DiskFullError(
            Message(
                "checkpoint.disk_full",
                "The disk is full: a checkpoint for another device could not be"
                " written. Nothing is lost. Free some space; it is retried"
                " automatically.",
            )
        )
    return StoreError(
        Message(
            "checkpoint.unwritable",
            "A checkpoint for another device could not be written; nothing is lost. It"
            " is retried automatically.",
        )
    )
