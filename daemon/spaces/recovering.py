"""Recovers a space from an escrow, and exchanges statements to get this device
admitted.

Relays and peers answer only devices that they know. So a recovered device first talks
to them with the key of the lost one, its sponsor. It writes no envelope with that key.
"""

import asyncio
import secrets
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import partial
from typing import Final

from msgspec.structs import replace

from crdt.errors import ConflictError, NotFoundError, PeerError, StoreError
from crdt.ids import DeviceId, parse_id
from crdt.keys.identity import DEVICE_RANDOMNESS_BYTES, Identity
from crdt.roster.escrow import SpaceAccess, sponsoring, unseal_access
from crdt.roster.member_names import name_of_device
from crdt.roster.member_requests import next_identity
from crdt.roster.membership import Membership
from crdt.store.space_state import read_sponsor, write_sponsor
from daemon.core.clocks import Clocks
from daemon.spaces.installing import device_with, install_device
from daemon.spaces.open_space import (
    RunningSpace,
    change_roster,
    has_caught_up,
    is_admitted,
)
from daemon.spaces.person import PersonSpaces
from daemon.spaces.records import DeviceRecord
from daemon.sync.connections.calling import ENROL
from daemon.sync.connections.mesh_listener import MeshListener
from daemon.sync.devices.introduction import Introductions
from fractality_client.messages import Message
from transport.dialing.endpoint import PostError, post
from transport.dialing.reasons import DialFailed, RelayFailure
from transport.relay.failures import RelayError
from transport.waiting import wait_at_most

_FIRST_SECONDS: Final = 1.0
_IDLE_SECONDS: Final = 5.0
_LONGEST_SECONDS: Final = 120.0
_NTFY_PAUSES: Final = (0.0, 2.0, 10.0)
"""The seconds before each question through ntfy; an admin adds the device meanwhile."""
_ASKED_BLINDLY: Final = 4
"""How many devices are asked through ntfy without a sign that they are online."""


async def recover_space(person: PersonSpaces, space: str, seed: bytes) -> None:
    """Join a space as a new device, with access data that `seed` unseals from an own
    device's record. Unrevoked devices and longer rosters are preferred. Raises
    `NotFoundError`.
    """
    found = list[tuple[bool, int, SpaceAccess, DeviceRecord]]()
    copy = person.opened(space)
    for device, record in person.records.get(space, {}).items():
        if copy is not None and copy.mesh.view.holding.roster.removers(record.device):
            continue  # its key brings nobody in
        with suppress(PeerError):
            access = unseal_access(record.escrow, parse_id(space), seed)
            is_trusted = not person.is_revoked(device)
            found.append((is_trusted, len(access.statements), access, record))
    if not found:
        message = Message(
            "space.no_escrow",
            "This recovery phrase does not open that space. Nothing was changed. Use"
            " your own phrase, or ask an admin for an invitation.",
        )
        raise NotFoundError(message)
    *_, access, record = max(found, key=lambda each: each[:2])
    randomness = secrets.token_bytes(DEVICE_RANDOMNESS_BYTES)
    identity = access.new_identity(randomness, name_of_device(record.member, None))
    local = person.state.of(space)
    local.has_followed, local.spreads = True, record.spreads
    local.choice = local.seed = None
    await person.save()
    made = device_with(access, identity)
    await install_device(person.spaces, made, person.personal.wall_ms())


def refusing_relays(space: RunningSpace) -> list[DeviceId]:
    """Return the relays that say that this device was removed."""
    view, explain = space.mesh.view, space.mesh.connections.explain
    reasons = {each: explain(each) for each in view.others - view.other_devices}
    return [
        relay
        for relay, reason in reasons.items()
        if isinstance(reason, DialFailed) and reason.cause is RelayFailure.REMOVED
    ]


class StatementExchange(MeshListener):
    """Fetches and delivers statements for one open space, while no session can."""

    def __init__(
        self, space: RunningSpace, clocks: Clocks, admitted: Callable[[], None]
    ) -> None:
        """`admitted` is called when the sponsor's key is deleted."""
        self._space = space
        self._clocks = clocks
        self._admitted = admitted
        self._sponsor: Identity | None = None
        self._hurry = asyncio.Event()
        self._due_at_ntfy: set[DeviceId] = set()

    def sync_now(self) -> None:
        """Exchange statements now, without waiting for the backoff."""
        self.came_online()

    def came_online(self) -> None:
        """Let a recovered device ask a few others through ntfy, by their rank."""
        if self._sponsor is not None:
            view = self._space.mesh.view
            own = {self._sponsor.device, self._space.identity.device}
            ranked = (e for e in view.holding.roster.ranked if not view.is_relay(e))
            others = [each for each in ranked if each not in own]
            self._due_at_ntfy.update(others[:_ASKED_BLINDLY])
        self._hurry.set()

    def cannot_call(self, peer: DeviceId, /) -> None:
        """Ask a device through ntfy, for it may not know this one's present key."""
        self._due_at_ntfy.add(peer)
        self._hurry.set()

    async def begin(self) -> None:
        """Use the lost device's key to sign the statements that add this device, so
        that an admin can write at once.
        """
        self._sponsor = await self._space.owner.run(
            lambda e: e.read_store(read_sponsor)
        )
        if self._sponsor is not None:
            with suppress(ConflictError):  # the space is full; `run` tries again
                await self._act_as(self._sponsor)
        self._space.mesh.ntfy.watcher = self
        self.came_online()

    async def run(self) -> None:
        """Exchange statements with exponential backoff, as long as needed."""
        seconds = _FIRST_SECONDS
        while True:
            self._hurry.clear()
            is_refused = self._due_at_ntfy or refusing_relays(self._space)
            is_needed = self._sponsor is not None or is_refused
            if is_needed and not self._space.mesh.view.is_paused:
                with suppress(ConflictError, StoreError):
                    await self._step()
                await wait_at_most(self._hurry, seconds)
                seconds = min(2 * seconds, _LONGEST_SECONDS)
            else:
                seconds = _FIRST_SECONDS
                await wait_at_most(self._hurry, _IDLE_SECONDS)

    async def _step(self) -> None:
        space, sponsor = self._space, self._sponsor
        if sponsor is None:  # its role may have changed
            await self._exchange(next_identity(space.identity), refusing_relays(space))
            return
        mesh, own = space.mesh, space.identity.device
        others = {*mesh.view.holding.roster.ranked} - {own}
        await self._exchange(sponsor, others - mesh.connections.linked)
        await self._act_as(sponsor)
        mesh.connections.sync_now()
        records = map(mesh.view.record, others)
        is_heard = any(map(mesh.has_agreed, others)) or any(e.folder for e in records)
        if is_admitted(space) and (not others or (is_heard and has_caught_up(space))):
            forget = partial(write_sponsor, sponsor=None)
            await space.owner.run(lambda replica: replica.write_store(forget))
            self._sponsor = None
            self._admitted()

    async def _act_as(self, sponsor: Identity) -> None:
        """As the lost device `sponsor`, sign the statements that admit this one, and
        adopt the epoch keys sealed to the sponsor.
        """

        def make(own: Membership) -> Membership:
            lost = Membership.of(sponsor, own.keys, own.roster.statements)
            after = sponsoring(lost, own.identity)
            if after is lost and lost.keys == own.keys:
                return own
            return own.with_statements(after.roster.statements, after.keys)

        await change_roster(self._space, make)

    async def _exchange(self, identity: Identity, peers: Iterable[DeviceId]) -> None:
        is_relay = self._space.mesh.view.is_relay
        asks = (
            (self._ask_relay if is_relay(each) else self._ask_device)(identity, each)
            for each in peers
        )
        due = self._due_at_ntfy - {identity.device}
        self._due_at_ntfy.clear()
        await asyncio.gather(*asks, *(self._ask_at_ntfy(identity, e) for e in due))

    async def _ask_relay(self, identity: Identity, relay: DeviceId) -> None:
        mesh = self._space.mesh
        visits = replace(mesh.relays, identity=identity, allowances={})
        with suppress(RelayError):
            for change in await visits.exchange(
                mesh.view.holding.roster.members[relay]
            ):
                mesh.roster_changed(change)

    async def _ask_device(self, identity: Identity, device: DeviceId) -> None:
        introductions = self._introductions(identity)
        question = await introductions.question(device) or b""
        for address in self._space.mesh.addresses(device):
            with suppress(PostError, PeerError):
                await introductions.take(await post(address, ENROL, question))
                return

    async def _ask_at_ntfy(self, identity: Identity, device: DeviceId) -> None:
        """Exchange statements with a device, and announce this one once it is added."""
        mesh, introductions = self._space.mesh, self._introductions(identity)
        for seconds in _NTFY_PAUSES:
            await asyncio.sleep(seconds)
            question = await introductions.question(device)
            if question is None or device in mesh.connections.linked:
                return
            answer = await mesh.ntfy.introduce(identity, device, question)
            if answer is None:
                return
            with suppress(PeerError):
                await introductions.take(answer)
            if is_admitted(self._space):
                mesh.ntfy.announce()
                return

    def _introductions(self, identity: Identity) -> Introductions:
        mesh = self._space.mesh
        return Introductions(
            identity,
            self._space.owner,
            lambda: mesh.view.holding.roster,
            mesh.roster_changed,
            self._clocks,
        )
