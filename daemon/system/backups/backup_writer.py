"""Makes one backup of the personal space and of shared ones.

Rule: a shared space that fails is named, and does not keep the others out.
"""

import asyncio
import secrets
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator, Sequence
from concurrent.futures import Future
from contextlib import ExitStack, asynccontextmanager
from functools import partial
from pathlib import Path
from typing import IO, TYPE_CHECKING, Final

import msgspec

from crdt.errors import StoreError
from crdt.keys.backup_keys import SpaceBackupKey, seal_backup_key
from crdt.keys.crypto import KEY_BYTES
from crdt.roster.escrow import recovery_key_of
from crdt.store.settings import is_of_shared_space, note_shared_space
from daemon.core.home.backup_archive import (
    END_OF_TAR,
    ArchiveContents,
    attachment_chunks,
    contents_chunks,
    member_chunks,
    store_member,
)
from daemon.core.home.home import BACKUP_NAME
from daemon.core.home.space_folders import home_of
from fractality_client import platform

if TYPE_CHECKING:  # 'fractality doctor' does not wait for Yjs and numpy
    from crdt.replica.replica import Replica
    from daemon.core.writer.owner import Owner

_CHUNK_BYTES: Final = 256 * 1024


class BackupSource(msgspec.Struct, frozen=True):
    """A space to back up: the personal one or a shared one."""

    home: Path
    owner: Owner | None
    """The space's writer thread; None if the space is closed."""

    @property
    def space(self) -> str | None:
        """The id of a shared space."""
        return None if home_of(self.home) == self.home else self.home.name


class MadeBackup(msgspec.Struct, frozen=True):
    """The open backup file of each store, and the sealed keys of the shared spaces."""

    stores: dict[BackupSource, IO[bytes]] = {}
    keys: dict[str, list[bytes]] = {}

    @property
    def omitted(self) -> list[str]:
        """The shared spaces that could not be backed up."""
        return [space for space, sealed in self.keys.items() if not sealed]

    def plain(self, *, has_attachments: bool) -> IO[bytes] | None:
        """Return the only store's backup file, or None if a tar archive is needed."""
        return (
            None if self.keys or has_attachments else next(iter(self.stores.values()))
        )

    def store_chunks(self, *, has_attachments: bool) -> Iterator[bytes]:
        """Yield the backup's manifest and stores; their files must still be open."""
        if (file := self.plain(has_attachments=has_attachments)) is not None:
            yield from iter(partial(file.read, _CHUNK_BYTES), b"")
            return
        if self.keys:
            is_personal = any(each.space is None for each in self.stores)
            yield from contents_chunks(
                ArchiveContents(is_personal, has_attachments, self.keys)
            )
        for source, store in self.stores.items():
            yield from member_chunks(store_member(source.space), store)

    def last_chunks(self, *, has_attachments: bool) -> Iterator[bytes]:
        """Yield the end of the backup: any attachments, and the tar trailer."""
        for source in self.stores if has_attachments else ():
            yield from attachment_chunks(source.home)
        if self.keys or has_attachments:
            yield END_OF_TAR


class BackupWriter(msgspec.Struct, frozen=True):
    """Makes one backup of the spaces that `sources` returns."""

    personal: Owner
    sources: Callable[[], Awaitable[Sequence[BackupSource]]]
    """Returns the spaces; the first one must succeed."""

    @asynccontextmanager
    async def made(self, now_ms: int) -> AsyncIterator[MadeBackup]:
        """Yield a verified backup, or raise a `FractalityError` or an `OSError`."""
        made, sources = MadeBackup(), await self.sources()
        with ExitStack() as files:
            for source in sources:
                key = secrets.token_bytes(KEY_BYTES)
                if source.space:
                    made.keys[source.space] = []
                if source.owner is None:
                    continue
                try:
                    made.stores[source] = await _to_its_end(
                        _back_up(source.owner, source.home, now_ms, key, files)
                    )
                except StoreError:
                    if source is sources[0]:
                        raise
                    continue
                if source.space:
                    is_alone = source is sources[0]
                    sealed = self._sealed(key, source.owner.replica, is_alone=is_alone)
                    made.keys[source.space] = [*sealed]
            yield made

    def _sealed(self, key: bytes, space: Replica, *, is_alone: bool) -> Iterator[bytes]:
        """Yield a backup key sealed to the person's recovery phrase, and if `is_alone`
        also to the space's.
        """
        readers = [(self.personal.replica, SpaceBackupKey(key, space.identity))]
        if is_alone:
            readers.append((space, SpaceBackupKey(key, None)))
        for replica, each in readers:
            if (recovery_key := recovery_key_of(replica.roster)) is not None:
                yield seal_backup_key(
                    each, recovery_key, replica.identity.person_secret
                )


async def _to_its_end(work: Awaitable[IO[bytes]]) -> IO[bytes]:
    """Await a backup, even if cancelled: the next one needs its temporary file."""
    task = asyncio.ensure_future(work)
    try:
        return await asyncio.shield(task)
    finally:
        await asyncio.gather(task, return_exceptions=True)


async def _back_up(
    owner: Owner, home: Path, now_ms: int, key: bytes, files: ExitStack
) -> IO[bytes]:
    """Return a backup that is open in `files`, and deleted, so a crash leaves none."""
    path = home / BACKUP_NAME

    def start(replica: Replica) -> Future[None]:
        path.unlink(missing_ok=True)  # a daemon that was killed may have left one
        if home_of(home) == home:
            own = replica.identity
            enrolled = own.enrolment.recovery_key if own.enrolment else None
            recovery_key = recovery_key_of(replica.roster) or enrolled
            if recovery_key is None:  # only an upgraded device that never synced
                return replica.start_backup(path, now_ms, own.backup_key())
            sealed = seal_backup_key(
                SpaceBackupKey(key, None), recovery_key, own.person_secret
            )
            return replica.start_backup(path, now_ms, key, sealed)
        if not replica.read_store(is_of_shared_space):
            replica.write_store(note_shared_space)
        return replica.start_backup(path, now_ms, key)

    def take() -> IO[bytes]:
        try:
            return files.enter_context(open(path, "rb", opener=platform.open_file))
        finally:
            path.unlink()

    await asyncio.wrap_future(await owner.run(start))
    return take()
