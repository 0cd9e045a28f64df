"""Joins with a home: from the command line, or with the home of a running daemon."""

import asyncio
import os
import secrets
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path

import msgspec

from crdt.errors import ConflictError
from crdt.graph.records import SHARED_STATE_KEY
from crdt.ids import DeviceId, format_id
from crdt.keys.device_names import open_name
from crdt.replica.replica import Replica
from crdt.roster.membership import Membership
from crdt.roster.roster import Role
from crdt.store.database import Database
from crdt.store.key_sources import KeySource, StoreKey, discard_store_key, has_store_key
from crdt.store.settings import read_carried, read_files_key
from daemon.core.home.device_setup import among, not_kept, read_setup
from daemon.core.home.home import (
    LOCK_NAME,
    has_store,
    locked,
    make_private,
    unfinished_folder,
)
from daemon.core.home.home_exchange import (
    FormerStore,
    NewDevice,
    has_joined_device,
    install_joined_device,
    mark_joined,
    write_device,
)
from daemon.core.home.migrations.upgrade import upgrade_home
from daemon.core.home.setup import (
    AskPassphrase,
    Secrets,
    choose_model,
    load_secrets,
    machine_name,
    new_home_key,
    open_key,
    refuse_existing,
)
from daemon.core.writer.owner import Owner
from daemon.sync.pairing.afar import TypedPlace
from daemon.sync.pairing.joining import JoinDeps, JoiningDevice, as_own_device, join
from fractality_client.messages import Message
from transport.pairing.pairing_code import PairingLink
from transport.pairing.provisioning import CheckedProvisioning


class JoinResult(msgspec.Struct, frozen=True):
    """A device that has just joined, and the device that invited it."""

    person: str
    person_name: str
    device: str
    device_name: str
    inviter: str
    inviter_name: str
    key_source: KeySource
    not_kept: Sequence[Message] = ()
    """Messages on the set-up that a rejoining device has lost."""


def join_result(
    joined: CheckedProvisioning,
    key_source: KeySource,
    former: FormerStore | None = None,
) -> JoinResult:
    """Return the report on a device that joined."""
    identity = joined.identity
    return JoinResult(
        person=format_id(identity.person),
        person_name=identity.person_name,
        device=format_id(identity.device),
        device_name=identity.device_name,
        inviter=format_id(joined.inviter),
        inviter_name=joined.inviter_name,
        key_source=key_source,
        not_kept=_not_kept(joined, former),
    )


def _not_kept(joined: CheckedProvisioning, former: FormerStore | None) -> list[Message]:
    return [] if former is None else [*not_kept(former.setup, _members(joined))]


def _members(joined: CheckedProvisioning) -> set[DeviceId]:
    roster = Membership.of(joined.identity, joined.keys, joined.statements).roster
    return {*roster.members}


def new_device_of(
    joined: CheckedProvisioning,
    former: FormerStore | None = None,
    *,
    is_invited: bool = False,
) -> NewDevice:
    """Return the initial store data of a device that has joined.

    `former` is this home's previous store in a rejoin. Raises `ConflictError` if that
    belongs to another person. `is_invited` is for a member of a shared space.
    """
    if former is not None and former.shard_secret != joined.keys.shard_secret:
        message = Message(
            "pairing.another_person",
            "That code belongs to another person's devices. Only a device of the same"
            " person keeps its notes. Nothing was changed.",
        )
        raise ConflictError(message)
    if former is not None:
        setup = among(former.setup, _members(joined))
        former = msgspec.structs.replace(former, setup=setup)
    addresses = tuple((joined.inviter, each) for each in joined.addresses)
    held = Secrets(joined.identity, joined.keys)
    return NewDevice(
        held,
        joined.statements,
        addresses,
        former=former,
        is_invited=is_invited,
    )


def leave(replica: Replica) -> FormerStore:
    """Flush the store before a rejoin; return the data that the new device inherits."""
    replica.seal()
    replica.freeze()
    device = replica.identity.device
    relays = {
        each.device: open_name(replica.keys, each.device, each.sealed_name)
        for each in replica.roster.members.values()
        if each.role is Role.RELAY and not each.is_removed
    }
    return FormerStore(
        device,
        replica.keys.shard_secret,
        replica.read_store(read_files_key),
        replica.read_store(read_carried),
        replica.read_store(lambda store: read_setup(store, device, relays)),
    )


def check_replaceable(replica: Replica) -> None:
    """Raise `ConflictError` if joining would lose notes or devices."""
    members = replica.roster.members.values()
    has_others = sum(not member.is_removed for member in members) > 1
    keys = replica.index.keys
    # The shared state node does not count: its records of shared spaces are written
    # again.
    has_nodes = len(keys) > bool(keys.number(SHARED_STATE_KEY))
    if not (replica.totals.journal and has_nodes) and not has_others:
        return
    held = (
        Message("pairing.has_devices", "has other devices")
        if has_others
        else Message("pairing.has_thoughts", "has had notes")
    )
    message = Message(
        "pairing.would_lose_data",
        "This device {held}, and would lose them by joining another person's. Nothing"
        " was changed. If the code is from a device of yours, join again and keep what"
        " is here: fractality join CODE --again. Otherwise join in a new home:"
        " fractality --home FOLDER join CODE.",
        held=held,
    )
    raise ConflictError(message)


async def join_home(
    home: Path,
    link: PairingLink,
    address: TypedPlace | None,
    *,
    name: str | None,
    key_source: KeySource | None,
    ask_passphrase: AskPassphrase | None,
    deps: JoinDeps,
    is_again: bool = False,
    environment: Mapping[str, str] = os.environ,
) -> JoinResult:
    """Join the inviter's devices with a home that no daemon serves.

    `is_again` says that a device of the same person joins anew and keeps what it holds.
    Raises the error that prevented it; then the home is unchanged.
    """
    with _cleaned_up_on_failure(home), locked(home):
        install_joined_device(home)
        if has_store(home):
            key = open_key(home, ask_passphrase, environment=environment)
            upgrade_home(home, key.key)
            former = _ask_store(home, key, leave if is_again else check_replaceable)
        else:
            former = None
            refuse_existing(home)
            key = new_home_key(home, key_source, ask_passphrase, environment)
        with unfinished_folder(home) as folder:

            async def keep(joined: CheckedProvisioning) -> None:
                made = new_device_of(joined, former)
                write_device(folder, key.key, made, _wall_ms())

            applicant = JoiningDevice(
                as_own_device(name or machine_name()), secrets.token_bytes, keep, deps
            )
            joined = await join(applicant, link, address)
            mark_joined(home)
        install_joined_device(home)
        choose_model(home, environment)
    return join_result(joined, key.source, former)


class HomeJoiner(msgspec.Struct):
    """Joins with the home of a running daemon, which then serves the new device."""

    home: Path
    key: StoreKey
    owner: Owner
    deps: JoinDeps
    wall_ms: Callable[[], int]
    has_joined: asyncio.Event = msgspec.field(default_factory=asyncio.Event)
    """Set once a device has joined: stop serving, call `install_joined_device`, serve
    again."""
    not_kept: Sequence[Message] = ()
    """After a rejoin: messages on the set-up that was lost."""
    _lock: asyncio.Lock = msgspec.field(default_factory=asyncio.Lock)

    async def join(
        self,
        link: PairingLink,
        address: TypedPlace | None,
        name: str,
        *,
        is_again: bool = False,
    ) -> CheckedProvisioning:
        """Join with a new device of this name.

        `is_again` says that a device of the same person joins anew, and keeps what it
        holds.
        Raises the error that prevented it; then the daemon goes on as before.
        """
        if self._lock.locked() or self.has_joined.is_set():
            message = Message(
                "pairing.already_joining",
                "This device is already joining; wait until that has ended.",
            )
            raise ConflictError(message)
        async with self._lock:
            prepare = leave if is_again else check_replaceable
            former = await self.owner.run(prepare)
            with unfinished_folder(self.home) as folder:

                async def keep(joined: CheckedProvisioning) -> None:
                    made = new_device_of(joined, former)
                    await asyncio.to_thread(
                        write_device, folder, self.key.key, made, self.wall_ms()
                    )
                    # Later writes would be lost with the old store, so refuse them.
                    await self.owner.retire(prepare)

                applicant = JoiningDevice(
                    as_own_device(name), secrets.token_bytes, keep, self.deps
                )
                try:
                    joined = await join(applicant, link, address)
                    mark_joined(self.home)
                except BaseException:
                    self.owner.resume()
                    raise
            self.not_kept = _not_kept(joined, former)
            self.has_joined.set()
            return joined


def _ask_store[Found](
    home: Path, key: StoreKey, ask: Callable[[Replica], Found]
) -> Found:
    """Open the store of a home, and return the result of `ask` on its replica."""
    with Database(home, key.key) as database:
        held = load_secrets(database.writer)
        replica = Replica(
            database,
            held.identity,
            held.keys,
            randomness=secrets.token_bytes,
            monotonic_ms=lambda: time.monotonic_ns() // 1_000_000,
        )
        try:
            return ask(replica)
        finally:
            replica.close()


@contextmanager
def _cleaned_up_on_failure(home: Path) -> Iterator[None]:
    """Delete the key and the home that a failed try has made."""
    was_there, had_key = home.exists(), has_store_key(home)
    had_lock = (home / LOCK_NAME).exists()
    make_private(home)
    try:
        yield
    except BaseException:
        if has_joined_device(home) or has_store(home):
            raise
        if not had_key:
            discard_store_key(home)
        if not had_lock:
            (home / LOCK_NAME).unlink(missing_ok=True)
        if not was_there:
            with suppress(OSError):
                home.rmdir()
        raise


def _wall_ms() -> int:
    return time.time_ns() // 1_000_000
