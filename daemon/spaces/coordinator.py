"""Reconciles this device's shared spaces with the person's membership records.

Rules of this file:

1. A step compares desired and actual state, and is idempotent. So a crash loses no
   pending work.
2. A failure in one space is reported, and does not block the others.
3. A device that was revoked no longer acts for the person.
"""

import asyncio
import logging
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager, suppress
from functools import cached_property
from typing import TYPE_CHECKING, Any, Final

from crdt.errors import FractalityError, StoreError
from crdt.graph.moves import PERSONAL
from crdt.graph.records import SHARED_STATE_KEY, UNLISTED, Node
from crdt.read_model.moved_notes import has_moves
from crdt.replica.results import Committed
from crdt.store.space_state import read_local_spaces
from daemon.core.faults import logged
from daemon.spaces.following import (
    follow_space,
    publish_record,
    sponsor_devices,
    take_welcome,
    wants_to_follow,
)
from daemon.spaces.half_moves import half_moved
from daemon.spaces.installing import install_device
from daemon.spaces.membership_report import membership_attention
from daemon.spaces.open_space import (
    RunningSpace,
    has_caught_up,
    is_admitted,
    may_catch_up,
    wait_while,
)
from daemon.spaces.person import PersonSpaces
from daemon.spaces.recovering import recover_space
from daemon.spaces.revoking import remove_revoked
from daemon.spaces.roles import publish_next_key, serve_requests, successor_of
from daemon.spaces.spaces import SPACE_FAULT, SharedSpaces
from daemon.spaces.stray_folders import missing_folders, stray_folders
from daemon.sync.connections.mesh_listener import MeshListener
from daemon.system.attention import Attention
from fractality_client.messages import message_of
from transport.waiting import wait_at_most

if TYPE_CHECKING:
    from crdt.graph.folder_records import FolderRecord, UnshareRecord
    from daemon.notes.folders.scan.vault_scan import SaveOutcome
    from daemon.spaces.duplicates import Duplicates
    from daemon.spaces.vault_folders import VaultFolders

logger = logging.getLogger(__name__)

_LOOK_SECONDS: Final = 1.0
_RETRY_MS: Final = 30_000


class SpaceCoordinator(MeshListener):
    """Reconciles the shared spaces whenever a record, roster or folder changes."""

    person: PersonSpaces

    def __init__(self, awake_ms: Callable[[], int]) -> None:
        """Nothing happens until `begin` is called."""
        self._awake_ms = awake_ms
        self._lock = asyncio.Lock()
        self._has_news = asyncio.Event()
        self._news = self._commits = 0
        self._seen: object = None
        self._reported: dict[str, list[Attention]] = {}
        self._stayed: list[Attention] = []
        """The files that an interrupted move has left behind."""
        self._left = frozenset[str]()
        """The spaces that notes have moved out of, whose changes may have to follow."""
        self._has_moves = False

    async def begin(self, personal: RunningSpace, spaces: SharedSpaces[Any]) -> None:
        """Load the person's records and this device's state of their shared spaces."""
        state = await personal.owner.run(lambda e: e.read_store(read_local_spaces))
        self.person = PersonSpaces(personal, spaces, state)
        self.person.read()

    def check_now(self) -> None:
        """Schedule a reconciliation step."""
        self._news += 1
        self._has_news.set()

    sync_now = check_now

    def committed(self, committed: Committed) -> None:
        """Count a personal space commit; reconcile if the shared state node changed."""
        self._commits += bool(committed.events)
        if any(each.type == UNLISTED[SHARED_STATE_KEY] for each in committed.events):
            self.check_now()

    async def run(self) -> None:
        """Reconcile until cancelled. Without shared spaces, wake only on changes."""
        person = self.person
        while True:
            self._has_news.clear()
            await self._settle()
            is_used = (
                person.records or person.spaces.opened or person.state.recovery_seed
            )
            await wait_at_most(self._has_news, _LOOK_SECONDS if is_used else None)

    async def _settle(self) -> None:
        """Run a step if anything has changed since the last one."""
        async with self._lock:
            await self.person.spaces.all()
            if (state := self._state()) != self._seen:
                await self._step(state)
                self._seen = state

    async def wait_settled(
        self, seconds: float, is_pending: Callable[[], bool] = bool
    ) -> bool:
        """Wait up to `seconds` for reconciliation to finish; return whether it has.

        A request must not run a step itself: it may be cancelled halfway. A step skips
        busy folders, so `is_pending` tells of work that a later one must do.
        """

        def is_behind() -> bool:
            if is_changed := self._state() != self._seen:
                self._has_news.set()
            return is_changed or is_pending()

        await wait_while(is_behind, seconds)
        return not is_behind()

    @asynccontextmanager
    async def changing(self) -> AsyncIterator[PersonSpaces]:
        """Yield the person's records with reconciliation locked; save on exit."""
        async with self._lock:
            self.person.read()
            try:
                yield self.person
                await self.person.save()
            finally:
                self.check_now()

    async def attention(
        self, space_id: str, space: RunningSpace | None
    ) -> list[Attention]:
        """Return the problems with the person's membership and folders in a space."""
        found = [*membership_attention(self.person, space_id, space)]
        found += self._reported.get(space_id, ())
        if space is not None and space.notes_folders.paths:
            found += missing_folders(self.person, space)
            found += await stray_folders(self.person, space)
            found += [each async for each in self._folders.missing_embeds(space)]
        if space is not None and (space.notes_folders.paths or self._has_moves):
            found += await self._folders.left_behind(space)
        return found

    async def personal_attention(self) -> list[Attention]:
        """Return warnings of stray folders and notes left in the personal space."""
        person = self.person
        found = await stray_folders(person, person.personal)
        found += (*self._reported.get(PERSONAL, ()), *self._stayed)
        found += await half_moved(person)
        if self._may_have_moves():
            found += await self._folders.left_behind(person.personal)
        return found

    async def forward_save(
        self, space: str, node: Node, versions: Sequence[bytes], saved: bytes
    ) -> SaveOutcome:
        """Decide on a file that was saved at the former path of a moved `node`."""
        from daemon.spaces.late_saves import forward_save

        return await forward_save(self._folders.changes, space, node, versions, saved)

    @property
    def duplicates(self) -> Duplicates | None:
        """Finds the notes that the person has twice; None if there can be none."""
        return self._folders.duplicates if self._may_have_moves() else None

    def _may_have_moves(self) -> bool:
        """Whether notes have moved between spaces, or their files may have."""
        has_folders = any(e.notes_folders.paths for e in self.person.spaces.opened)
        return self._has_moves or has_folders or bool(self.person.unshared)

    @cached_property
    def _folders(self) -> VaultFolders:
        from daemon.spaces.vault_folders import VaultFolders

        return VaultFolders(self.person)

    def _state(self) -> object:
        """Return the in-memory inputs of a reconciliation step, to detect changes."""
        person = self.person
        if not (person.records or person.spaces.opened or person.state.recovery_seed):
            return self._news
        spaces = [person.personal, *person.spaces.opened]
        folders = (e for each in spaces for e in each.notes_folders.reports())
        return (
            self._news,
            self._commits if person.folders or self._left else 0,
            [e.owner.replica.totals.events for e in spaces if e.space in self._left],
            self._awake_ms() // _RETRY_MS,
            person.state.recovery_seed and has_caught_up(person.personal),
            [(e.identity.device, {*e.mesh.connections.linked}) for e in spaces],
            [
                e.mesh.view.member_devices.retired(e.mesh.view.holding.vector)
                for e in spaces[1:]
            ],
            [(e.path, e.is_idle, e.is_missing, e.notes, e.marked) for e in folders],
            [  # a folder may wait for the notes that it is compared with
                (each.owner.replica.totals.digest, may_catch_up(each))
                for each in spaces[1:]
                for record in person.folders
                if record.space == each.space
                and record.source not in person.state.of(each.space).paths
            ],
        )

    async def _step(self, state: object) -> None:
        person, reported = self.person, dict[str, list[Attention]]()
        seed = person.state.recovery_seed
        is_recovering = seed is not None and has_caught_up(person.personal)
        with suppress(StoreError):  # the personal space reports it
            person.read()
        if person.state.moves:
            from daemon.spaces.pending_moves import resume

            waiting = reported[PERSONAL] = []
            await _guarded(resume(person, waiting, self._stayed), waiting)
        known = {*person.records, *(each.space for each in person.spaces.opened)}
        for space in sorted(known):
            found = reported[space] = []
            if seed and is_recovering and space in person.elsewhere():
                await _guarded(recover_space(person, space, seed), found)
            for part in (self._enter, self._revoke, self._serve, self._record):
                await _guarded(part(space), found)
            if self._state() != state:
                self._news += 1  # a busy folder is skipped, and may be idle again soon
            await _guarded(self._arrange(space, found), found)
        await _guarded(self._follow_moves(), reported.setdefault(PERSONAL, []))
        if self._state() != state:
            self._news += 1  # as above
        with suppress(FractalityError):  # the next step tries again
            await self._reserve_paths()
        if is_recovering:
            person.state.recovery_seed = None
        with suppress(StoreError):  # the next step tries again
            await person.save()
        self._reported = reported

    async def _enter(self, space_id: str) -> None:
        person, space = self.person, self.person.opened(space_id)
        if space is not None:
            await take_welcome(person, space)
            space.notes_folders.follow_membership()
        if space is not None and (made := successor_of(space)):
            await install_device(person.spaces, made, space.wall_ms())
        elif space is not None and is_admitted(space):
            local = person.state.of(space_id)
            local.seed = local.choice = None
        elif (
            person.state.recovery_seed is None
            and is_admitted(person.personal)
            and wants_to_follow(person, space_id)
        ):
            await follow_space(person, space_id)

    async def _revoke(self, space_id: str) -> None:
        space = self.person.opened(space_id)
        if space and is_admitted(space) and is_admitted(self.person.personal):
            await remove_revoked(self.person, space)
            await sponsor_devices(self.person, space)

    async def _serve(self, space_id: str) -> None:
        if (space := self.person.opened(space_id)) is not None:
            await serve_requests(space)
            await publish_next_key(space)

    async def _record(self, space_id: str) -> None:
        person, space = self.person, self.person.opened(space_id)
        is_asking = wants_to_follow(person, space_id)
        if space and is_admitted(person.personal) and not is_asking:
            await publish_record(person, space)

    async def _arrange(self, space_id: str, found: list[Attention]) -> None:
        person, space = self.person, self.person.opened(space_id)
        is_recorded = person.folders or person.pending_unshares()
        has_folders = is_recorded or (space and space.notes_folders.paths)
        if has_folders and is_admitted(person.personal):
            found += await self._folders.step(space_id, space)

    async def _follow_moves(self) -> None:
        shared = self.person.spaces.opened
        for each in (self.person.personal, *shared) if shared else ():
            if not self._has_moves:
                self._has_moves = await each.owner.run(
                    lambda e: e.read_store(has_moves)
                )
        if self._may_have_moves() and is_admitted(self.person.personal):
            await self._folders.changes.step()
            self._left = self._folders.changes.records.graph.spaces

    async def _reserve_paths(self) -> None:
        """Make each vault skip its shared folders' paths, until their records change.

        Else other devices would find personal notes at a path that they still share.
        """
        person, folders = self.person, self.person.personal.notes_folders
        records: list[FolderRecord | UnshareRecord] = [*person.folders]
        records += person.pending_unshares()
        for vault in folders.reports():
            agreed = (
                person.state.of(each.space).paths.get(each.source)
                for each in records
                if each.vault == vault.source
            )
            paths = tuple(sorted({*filter(None, agreed)}))
            if paths != vault.shared_paths:
                await folders.reserve(vault.path, paths)


async def _guarded(work: Awaitable[None], found: list[Attention]) -> None:
    try:
        await work
    except FractalityError as error:
        found.append(Attention("problem", "space", "", message_of(error)))
    except OSError as error:
        path, cause = str(error.filename or ""), str(error.strerror)
        found.append(Attention("problem", "notes_folder", path, cause))
    except Exception as error:  # noqa: BLE001  # it must not end the daemon
        logger.error("could not update a shared space: %s", logged(error))  # noqa: TRY400  # no content
        found.append(Attention("problem", "space", "", SPACE_FAULT))
