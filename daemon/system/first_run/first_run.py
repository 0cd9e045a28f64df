"""Creates the first device of a home in the way that a person chooses in the browser.

Rules of this file:

1. A recovery phrase is never lost: the store keeps it until the person confirms it.
2. One setup method runs at a time. After a failure the home is as empty as before.
3. A passphrase is in memory only until the store is open.
"""

import asyncio
import os
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from contextlib import ExitStack
from enum import StrEnum
from functools import partial
from pathlib import Path
from random import SystemRandom
from typing import Final, Self

import msgspec

from crdt.confidential import Confidential
from crdt.errors import ConflictError, InvalidError
from crdt.ids import SpaceId
from crdt.store.key_sources import (
    KeySource,
    discard_store_key,
    has_store_key,
    key_source_choices,
)
from daemon.core.home.home import has_store, is_default_home, locked
from daemon.core.home.setup import (
    AskPassphrase,
    InitResult,
    initialise,
    new_words,
)
from daemon.sync.pairing.afar import InviterPlace, TypedPlace
from daemon.sync.pairing.joining import JoinDeps, PostToInviter
from daemon.sync.pairing.joining_home import JoinResult, join_home
from daemon.system.first_run.damaged_home import DAMAGED, DamagedHome
from daemon.system.first_run.given_backup import GivenBackup
from daemon.system.first_run.restored_files import FoundAttachments
from daemon.system.first_run.restored_spaces import RestoredSpace
from daemon.system.first_run.restoring import restore_backup
from daemon.system.first_run.shown_words import ShownWords
from fractality_client.messages import Message
from transport.pairing.pairing_code import PairingLink
from transport.waiting import wait_at_most


class SetupState(StrEnum):
    """The stage of a home's first-run setup or unlocking."""

    EMPTY = "empty"
    """It has no device; the person can choose."""
    LOCKED = "locked"
    """It has a device, and waits for its passphrase."""
    DAMAGED = "damaged"
    """Its store is damaged; the person can restore the automatic backup."""
    MAKING = "making"
    STARTING = "starting"
    """The device is complete; the daemon begins to serve it."""
    READY = "ready"
    """The daemon serves the device."""


class SetupStatus(msgspec.Struct, frozen=True):
    """The progress of a home's first-run setup or unlocking."""

    state: SetupState
    told: str
    """What is happening, in a sentence."""
    revision: int
    """Grows with every change."""


def ready_status() -> SetupStatus:
    """Return the status of a home whose device is served."""
    return SetupStatus(SetupState.READY, _TOLD[SetupState.READY], -1)


class DeviceWishes(Confidential, frozen=True):
    """How a person wants the new device to be named and its store to be locked."""

    name: str | None = None
    key_source: KeySource | None = None
    passphrase: str | None = None

    @property
    def chosen_source(self) -> KeySource | None:
        """Where to keep the key; None leaves the choice to the program.

        Raises `InvalidError` if a passphrase is given and not used, or the reverse.
        """
        source = self.key_source or ("passphrase" if self.passphrase else None)
        if (source == "passphrase") != bool(self.passphrase):
            detail = Message(
                "setup.passphrase_mismatch",
                "it is needed if it locks the store, and must be left out otherwise",
            )
            raise InvalidError("passphrase", detail)
        return source

    @property
    def ask_passphrase(self) -> AskPassphrase | None:
        """Return a prompt callback that supplies the given passphrase, if any."""
        given = self.passphrase
        return None if given is None else lambda: given


class FirstRun:
    """A home that waits for its device, locked as long as the context is open."""

    def __init__(
        self,
        home: Path,
        deps: JoinDeps,
        environment: Mapping[str, str] = os.environ,
        damaged: DamagedHome | None = None,
    ) -> None:
        """`deps` are the means to find and reach a device that invites this one."""
        self.home = home
        self.damaged = damaged
        self.wants_autostart = damaged is None and is_default_home(home)
        """Whether the start at login is still to be turned on, with the device."""
        self._waiting = SetupState.DAMAGED if damaged else SetupState.EMPTY
        self.on_made: Callable[[], None] = lambda: None
        """Called once the home has its device."""
        self.wishes = DeviceWishes()
        """The options with which the device was created."""
        self._deps = deps
        self._environment = environment
        self._words: ShownWords | None = None
        self._backup = GivenBackup(home)
        self._locked = ExitStack()
        self._status = SetupStatus(self._waiting, _TOLD[self._waiting], 0)
        self._changed = asyncio.Event()

    def __enter__(self) -> Self:
        """Lock the home, or raise `StoreInUseError`."""
        self._locked.enter_context(locked(self.home))
        self._backup.drop()
        return self

    def __exit__(self, *_: object) -> None:
        self._backup.drop()
        self._words, self.wishes = None, DeviceWishes()
        self._locked.close()

    def status(self) -> SetupStatus:
        return self._status

    async def wait_changed(self, revision: int, seconds: float) -> SetupStatus:
        """Return the status once it is newer than `revision`, or after `seconds`.

        In the state `STARTING` it returns at once: the daemon reports later changes.
        """
        is_last = self._status.state is SetupState.STARTING
        if self._status.revision == revision and not is_last:
            await wait_at_most(self._changed, seconds)
        return self._status

    async def key_sources(self) -> Sequence[KeySource]:
        """Return the available places for the store key, the default first."""
        return await asyncio.to_thread(key_source_choices, self.home, self._environment)

    def show_words(self) -> ShownWords:
        """Generate a recovery phrase to show, invalidating any earlier one.

        Raises `ConflictError` if a device is there or being made.
        """
        self._check_empty()
        self._words = ShownWords.of(new_words(), SystemRandom())
        return self._words

    async def found(
        self, shown: str, answers: Sequence[str], wishes: DeviceWishes
    ) -> InitResult:
        """Create a person from the recovery phrase that was shown under the id `shown`.

        `answers` are the words that were asked for. Raises `InvalidError` if one is
        wrong, and `ConflictError` if a newer phrase was shown; then nothing is created.
        """
        self._check_empty()
        words = self._words
        if words is None or words.id != shown:
            raise ConflictError(_OLD_WORDS)
        words.check(answers)
        return await self.start(wishes, words.words)

    async def start(self, wishes: DeviceWishes, words: str | None = None) -> InitResult:
        """Create a person. Without a confirmed phrase, the store keeps a new one."""
        return await self._make(
            wishes,
            partial(
                asyncio.to_thread,
                initialise,
                self.home,
                wishes.name,
                wishes.chosen_source,
                wishes.ask_passphrase,
                words=words,
                keeps_words=words is None,
                environment=self._environment,
            ),
        )

    async def join(
        self, link: PairingLink, address: TypedPlace | None, wishes: DeviceWishes
    ) -> JoinResult:
        """Join the devices of a person who shows a code on one of them.

        Raises what `daemon.sync.pairing.joining.join` raises.
        """
        deps = msgspec.structs.replace(self._deps, post=self._telling(self._deps.post))
        return await self._make(
            wishes,
            lambda: join_home(
                self.home,
                link,
                address,
                name=wishes.name,
                key_source=wishes.chosen_source,
                ask_passphrase=wishes.ask_passphrase,
                deps=deps,
                environment=self._environment,
            ),
            Message("setup.searching", "Looking for the other device."),
        )

    async def keep_backup(self, chunks: AsyncIterator[bytes]) -> None:
        """Store a backup that the browser uploads, until a device is created.

        Raises `ConflictError` if there is a device already, and `DiskFullError`.
        """
        self._check_empty()
        await self._backup.receive(chunks)

    async def restore(
        self, file: str | None, words: str, wishes: DeviceWishes
    ) -> tuple[InitResult, FoundAttachments, list[RestoredSpace]]:
        """Make a new device from the backup at a path, or from the one that was sent.

        Raises what `daemon.core.home.setup.restore` raises. A damaged home gets its
        automatic backup.
        """
        told = Message("setup.restoring", "Checking the backup and restoring it.")
        if self.damaged is not None and self._status.state is SetupState.DAMAGED:
            work = partial(asyncio.to_thread, self.damaged.restore, words)
            return await self._run(wishes, work, told)
        self._check_empty()
        return await self._make(
            wishes,
            partial(
                asyncio.to_thread,
                restore_backup,
                self.home,
                self._backup.find(file),
                words,
                name=wishes.name,
                key_source=wishes.chosen_source,
                ask_passphrase=wishes.ask_passphrase,
                environment=self._environment,
            ),
            told,
        )

    async def recover(
        self, place: str, words: str, space: SpaceId | None, wishes: DeviceWishes
    ) -> InitResult:
        """Create a device from the recovery phrase and a device, relay or folder.

        Raises what `daemon.sync.recovery.recovering_home.recover_home` raises.
        """
        # These load what only links and folders need.
        from daemon.sync.recovery.places import source_at
        from daemon.sync.recovery.recovering_home import recover_home

        source = source_at(place, self.home)
        return await self._make(
            wishes,
            lambda: recover_home(
                self.home,
                words,
                source,
                space=space,
                name=wishes.name,
                key_source=wishes.chosen_source,
                ask_passphrase=wishes.ask_passphrase,
                environment=self._environment,
            ),
            Message(
                "setup.recovering", "Asking there for the data of your recovery phrase."
            ),
        )

    async def _make[Made](
        self,
        wishes: DeviceWishes,
        work: Callable[[], Awaitable[Made]],
        told: str = Message("setup.creating", "Setting up this device."),
    ) -> Made:
        self._check_empty()
        return await self._run(wishes, work, told)

    async def _run[Made](
        self, wishes: DeviceWishes, work: Callable[[], Awaitable[Made]], told: str
    ) -> Made:
        had_key = has_store_key(self.home)
        self._tell(SetupState.MAKING, told)
        self._locked.close()  # The work locks the home itself.
        try:
            return await work()
        except Exception:
            self._tell(self._waiting)
            self._locked.enter_context(locked(self.home))
            if not had_key and not has_store(self.home):
                discard_store_key(self.home)
            raise
        finally:
            if has_store(self.home) and self._status.state is not SetupState.DAMAGED:
                self._words, self.wishes = None, wishes
                self._tell(SetupState.STARTING)
                self.on_made()

    def _check_empty(self) -> None:
        if self._status.state is SetupState.MAKING:
            raise ConflictError(_BUSY)
        if self._status.state is not SetupState.EMPTY:
            raise ConflictError(HAS_DEVICE)

    def _telling(self, post: PostToInviter) -> PostToInviter:
        """Wrap `post` so that the setup status is updated when the inviter answers."""

        async def telling(address: InviterPlace, name: str, body: bytes) -> bytes:
            answer = await post(address, name, body)
            self._tell(
                SetupState.MAKING,
                Message(
                    "setup.receiving_keys",
                    "The other device answers. Getting the keys.",
                ),
            )
            return answer

        return telling

    def _tell(self, state: SetupState, told: str = "") -> None:
        told = told or _TOLD[state]
        self._status = SetupStatus(state, told, self._status.revision + 1)
        self._changed.set()
        self._changed = asyncio.Event()


_TOLD: Final[Mapping[SetupState, str]] = {
    SetupState.EMPTY: Message("setup.empty", "There is no device here yet."),
    SetupState.DAMAGED: DAMAGED,
    SetupState.MAKING: Message("setup.creating", "Setting up this device."),
    SetupState.STARTING: Message(
        "setup.starting", "The device is complete. It starts now."
    ),
    SetupState.READY: Message("setup.ready", "This device is ready."),
}
HAS_DEVICE: Final = Message(
    "setup.already_done", "This home already has a device; nothing was changed."
)
_BUSY: Final = Message(
    "setup.in_progress",
    "This device is being set up right now, perhaps from another window. Nothing was"
    " changed. Wait until that has ended.",
)
_OLD_WORDS: Final = Message(
    "setup.phrase_outdated",
    "This recovery phrase is void: a newer one was shown, perhaps in another window,"
    " or the program was restarted. No device was set up. Cross it out and start"
    " again.",
)
