"""Adds relays to a space's roster, finds their addresses, and connects to them.

Rules of this file:

1. A relay has no key of the space, and gets only sealed data. Nothing from it is
   trusted except the envelopes and statements of devices.
2. OpenSSL is imported for the first connection to a relay, in a thread.
"""

import asyncio
from collections.abc import Awaitable, Callable, Hashable, Sequence
from functools import partial
from importlib import import_module
from typing import Final

import msgspec

from crdt.errors import ConflictError, InvalidError
from crdt.ids import DeviceId, SpaceId
from crdt.keys.crypto import device_id
from crdt.keys.device_names import open_name
from crdt.keys.identity import Identity
from crdt.keys.space_keys import SpaceKeys
from crdt.replica.replica import Replica
from crdt.roster.authoring import add
from crdt.roster.membership import RosterChange
from crdt.roster.roster import Member, Role
from crdt.roster.statement import Applicant
from daemon.core.clocks import Clocks
from daemon.core.home.migrations.upgrade import check_enrolled
from daemon.core.writer.owner import Owner
from daemon.sync.connections.calling import Reached
from daemon.sync.connections.shown_statements import fitting, with_ancestors
from daemon.sync.devices.roster_upkeep import remove_device, rename_device
from daemon.sync.devices.sync_port import STATEMENTS_AT_ONCE
from daemon.sync.store_and_forward.statements import ask_statements
from fractality_client.messages import Message
from transport.dialing.reasons import FIXES, FailedDial, FailureCause, RelayFailure
from transport.relay.allowances import EnteredBox, SpaceDevice
from transport.relay.failures import RelayError
from transport.relay.meeting import EnteredMeeting
from transport.relay.relay_address import (
    RelayAddress,
    parse_relay_address,
    parse_relay_invitation,
)


def is_relay(member: Member | None) -> bool:
    """Whether a roster member is a relay."""
    return member is not None and member.role is Role.RELAY


def relay_address(keys: SpaceKeys, member: Member | None) -> RelayAddress | None:
    """Return a relay's address, which is its name; None for a device or if invalid."""
    if member is None or not is_relay(member):
        return None
    try:
        return parse_relay_address(open_name(keys, member.device, member.sealed_name))
    except InvalidError:
        return None


class RelayVisits(msgspec.Struct, frozen=True):
    """Connects to relays on behalf of this device."""

    identity: Identity
    owner: Owner
    clocks: Clocks
    allowances: dict[DeviceId, tuple[bytes, ...]] = msgspec.field(default_factory=dict)
    """Each relay's allowances for the person's circles."""

    @property
    def space(self) -> SpaceId:
        return self.owner.replica.keys.space

    def allowed(self) -> dict[RelayAddress, tuple[bytes, ...]]:
        """Return each relay's allowances; empty for a relay that has not
        answered yet.
        """
        keys, members = self.owner.replica.keys, self.owner.replica.roster.members
        found = {}
        for device, member in members.items():
            address = relay_address(keys, member)
            if address is not None and not member.is_removed:
                found[address] = self.allowances.get(device, ())
        return found

    async def call(self, relay: Member) -> Reached | FailedDial:
        """Connect to a relay of the roster; return the connection or the failure."""
        reached, roster = await self._enter(relay), self.owner.replica.roster
        removals = frozenset(each.hash for each in roster.removals_by_phrase)
        if reached != FailedDial(RelayFailure.REMOVED) or not removals:
            return reached
        # The relay has heard a thief first. It lacks only the newest statements.
        past = with_ancestors(roster.statements, removals)
        newest = [e.encoded for e in reversed(roster.statements) if e.hash in past]
        return await self._enter(relay, fitting(newest)[::-1])

    async def _enter(
        self, relay: Member, outranking: tuple[bytes, ...] = ()
    ) -> Reached | FailedDial:
        address = relay_address(self.owner.replica.keys, relay)
        if address is None:
            return FailedDial(FailureCause.NO_ADDRESS)
        await asyncio.to_thread(import_module, _VISITING)
        from transport.relay.visiting import enter

        try:
            link = await enter(
                address,
                relay.public_key,
                self.space,
                self.identity,
                lambda given: self.allowances.update({relay.device: given}),
                outranking=outranking,
            )
        except RelayError as error:
            return FailedDial(error.failure)
        return Reached(link, address=None)

    async def enter_attachments(self, relay: Member | None, box: bytes) -> EnteredBox:
        """Open a relay's mailbox for attachments, or raise `RelayError`."""
        address = relay_address(self.owner.replica.keys, relay)
        if address is None or relay is None:
            raise RelayError(RelayFailure.UNREACHABLE)
        await asyncio.to_thread(import_module, _VISITING)
        from transport.relay.visiting import enter_attachments

        own = SpaceDevice(self.space, self.identity)
        return await enter_attachments(address, relay.public_key, box, own)

    def meetings(self) -> dict[Hashable, Callable[..., Awaitable[EnteredMeeting]]]:
        """Return, for each relay, a function that joins the space's rendezvous.

        Given a pairing code's number, the function waits for a new device instead.
        """
        keys, members = self.owner.replica.keys, self.owner.replica.roster.members
        return {
            (device, address): partial(self._meet, address, member)
            for device, member in members.items()
            if not member.is_removed and (address := relay_address(keys, member))
        }

    async def _meet(
        self, address: RelayAddress, relay: Member, nameplate: int = 0
    ) -> EnteredMeeting:
        await asyncio.to_thread(import_module, _VISITING)
        from transport.relay.visiting import meet_devices

        own = SpaceDevice(self.space, self.identity)
        return await meet_devices(address, relay.public_key, own, nameplate)

    async def add(self, text: str) -> tuple[DeviceId, Sequence[RosterChange], bool]:
        """Ask the relay at an address to keep this space, and add it to the roster.

        The address may end with `#` and an access code. None is needed if another
        device has added the relay. Returns the relay, the changes of the roster, and
        whether this device added it. Raises `InvalidError` or `ConflictError`.
        """
        invitation = parse_relay_invitation(text)
        check_enrolled(self.owner.replica.roster)
        await asyncio.to_thread(import_module, _VISITING)
        from transport.relay.visiting import join

        try:
            if not invitation.code and (found := await self._learn(invitation.address)):
                return *found, False
            _check_admin(self.owner.replica)  # before the relay learns of the space
            joined = await join(invitation, self.space, self.identity.person_public_key)
        except RelayError as error:
            message = Message(
                "relay.not_added",
                "The relay was not added: {reason}. Nothing was changed. {advice}",
                reason=error.failure,
                advice=FIXES[error.failure],
            )
            raise ConflictError(message) from None
        applicant = Applicant(
            joined.public_key,
            joined.hpke_key,
            str(invitation.address),
            joined.consent,
        )
        relay = device_id(joined.public_key)
        is_new = self.owner.replica.roster.member(relay) is None
        changes = await self.owner.run(lambda replica: self._added(replica, applicant))
        return relay, changes, is_new

    async def _learn(
        self, address: RelayAddress
    ) -> tuple[DeviceId, Sequence[RosterChange]] | None:
        """Fetch and store a relay's statements; None if it does not host the space.

        Statements are signed, so any relay may supply them. Raises `RelayError`.
        """
        from transport.relay.visiting import enter

        try:
            link = await enter(address, None, self.space, self.identity)
        except RelayError as error:
            if error.failure is RelayFailure.UNKNOWN_HERE:
                return None
            raise
        statements = await ask_statements(link, self.space, self.owner.replica.roster)
        changes = await self._receive(statements)
        if not is_relay(self.owner.replica.roster.member(link.peer)):
            return None
        move = partial(self._moved, relay=link.peer, address=str(address))
        return link.peer, [*changes, *await self.owner.run(move)]

    async def exchange(self, relay: Member) -> Sequence[RosterChange]:
        """Exchange only statements with a relay, or raise `RelayError`."""
        reached = await self.call(relay)
        if isinstance(reached, FailedDial):
            raise RelayError(RelayFailure.UNREACHABLE)
        roster = self.owner.replica.roster
        return await self._receive(
            await ask_statements(reached.link, self.space, roster, gives=True)
        )

    async def _receive(self, statements: Sequence[bytes]) -> list[RosterChange]:
        changes = []
        for start in range(0, len(statements), STATEMENTS_AT_ONCE):
            some = statements[start : start + STATEMENTS_AT_ONCE]
            receive = partial(Replica.receive_statements, encoded=some)
            now_ms = self.clocks.wall_ms()
            changes.append(await self.owner.run(partial(receive, now_ms=now_ms)))
        return changes

    def _moved(
        self, replica: Replica, relay: DeviceId, address: str
    ) -> Sequence[RosterChange]:
        """Update a relay's address in the roster; `ConflictError` if it was removed."""
        known = replica.roster.members[relay]
        if known.is_removed:
            raise ConflictError(_REMOVED_BEFORE)
        if open_name(replica.keys, relay, known.sealed_name) == address:
            return []
        return [rename_device(replica, relay, address, self.clocks.wall_ms())]

    def _added(self, replica: Replica, applicant: Applicant) -> Sequence[RosterChange]:
        """Add a relay, and remove one that had another key at the same address.

        A relay that is known gets its new address, and keeps the space again if it has
        lost its data.
        """
        now_ms = self.clocks.wall_ms()
        known = replica.roster.member(device_id(applicant.public_key))
        if known is not None:
            return self._moved(replica, known.device, applicant.name)
        changes = [
            replica.make_statement(
                lambda roster, identity, keys: add(
                    roster, identity, keys, applicant, Role.RELAY
                ),
                now_ms,
            )
        ]
        replaced = [
            each.device
            for each in replica.roster.members.values()
            if is_relay(each)
            and not each.is_removed
            and open_name(replica.keys, each.device, each.sealed_name) == applicant.name
            and each.public_key != applicant.public_key
        ]
        return changes + [
            remove_device(replica, each, self.clocks.randomness, now_ms)
            for each in replaced
        ]


def _check_admin(replica: Replica) -> None:
    own = replica.roster.member(replica.identity.device)
    if replica.is_shared and not (own and own.may_admit):
        message = Message(
            "relay.not_admin",
            "Only an admin of this space can add a relay. Nothing was changed.",
        )
        raise ConflictError(message)


_VISITING: Final = "transport.relay.visiting"
_REMOVED_BEFORE: Final = Message(
    "relay.removed_before",
    "This relay was removed from the space before, and a removal is final. Nothing was"
    " changed. Use another relay, or ask this one's operator to give it new keys.",
)
