"""Adds the device that an invitation admits to the roster, or removes it again."""

from collections.abc import Callable, Sequence
from functools import partial

import msgspec

from crdt.ids import SpaceId
from crdt.keys.crypto import KEY_BYTES, device_id
from crdt.keys.identity import Identity
from crdt.keys.space_keys import encode_space_keys
from crdt.replica.replica import Replica
from crdt.roster.authoring import add, remove, reset_keys
from crdt.roster.member_names import member_of, present_names
from crdt.roster.membership import Membership, RosterChange
from crdt.roster.roster import Role
from crdt.roster.statement import Applicant
from crdt.vectors import EMPTY_CHAIN
from daemon.core.home.migrations.upgrade import check_enrolled
from daemon.core.writer.owner import Owner
from transport.pairing.messages import DeviceProvisioning, Newcomer, Proposal


class RosterAdmission(msgspec.Struct, frozen=True):
    """Adds devices: to a personal space as admins, to a shared one with a role."""

    owner: Owner
    identity: Identity
    space: SpaceId
    addresses: Callable[[], Sequence[str]]
    """Returns the addresses of this device."""
    wall_ms: Callable[[], int]
    randomness: Callable[[int], bytes]
    tell: Callable[[RosterChange], None]
    """Called on the event loop after each statement, so that peers get it."""
    is_shared: bool = False

    async def proposal(self) -> Proposal:
        """Return the space and the person that a device would join."""
        check_enrolled(self.owner.replica.roster)
        return Proposal(
            space=self.space,
            person_public_key=self.identity.person_public_key,
            person_name=self.identity.person_name,
            device=self.identity.device,
            device_name=self.identity.device_name,
        )

    async def admit(self, newcomer: Newcomer) -> DeviceProvisioning:
        """Add a device durably, and return the keys and statements for it.

        Raises `ConflictError` if the rules of the roster forbid it, `ForgedError` if
        the device has not signed its consent.
        """
        if bool(newcomer.role) != self.is_shared:
            message = "only a shared space takes members, and only members"
            raise ValueError(message)
        change, provisioning = await self.owner.run(
            lambda each: self._admit(each, newcomer)
        )
        self.tell(change)
        return provisioning

    async def dismiss(self, newcomer: Newcomer) -> None:
        """Remove a device that was added but did not keep its keys."""
        change = await self.owner.run(lambda each: self._dismiss(each, newcomer))
        if change is not None:
            self.tell(change)

    def _admit(
        self, replica: Replica, newcomer: Newcomer
    ) -> tuple[RosterChange, DeviceProvisioning]:
        applicant = Applicant(
            public_key=newcomer.public_key,
            hpke_key=newcomer.hpke_key,
            name=newcomer.name,
            consent=newcomer.consent,
        )
        role = Role(newcomer.role or Role.ADMIN)
        change = replica.make_statements(
            partial(self._with_device, applicant, role), self.wall_ms()
        )
        epochs = replica.roster.open_epochs(replica.keys)
        keys = msgspec.structs.replace(replica.keys, epochs=epochs)
        provisioning = DeviceProvisioning(
            person_secret=self.identity.person_secret,
            space_keys=encode_space_keys(keys),
            statements=tuple(replica.statements),
            addresses=tuple(self.addresses()),
        )
        return change, provisioning

    def _with_device(
        self, applicant: Applicant, role: Role, membership: Membership
    ) -> Membership:
        """Add a device. A new member first gets an epoch that opens no earlier one."""
        roster, member = membership.roster, member_of(applicant.name)
        if self.is_shared and (
            roster.needs_rotation
            or member not in present_names(roster, membership.keys)
        ):
            secret = self.randomness(KEY_BYTES)
            reset = partial(reset_keys, new_epoch_secret=secret)
            membership = membership.with_own_statement(reset)
        adding = partial(add, applicant=applicant, role=role)
        return membership.with_own_statement(adding)

    def _dismiss(self, replica: Replica, newcomer: Newcomer) -> RosterChange | None:
        device = device_id(newcomer.public_key)
        member = replica.roster.member(device)
        if member is None or member.is_removed:
            return None
        return replica.make_statement(
            lambda roster, identity, keys: remove(
                roster,
                identity,
                keys,
                device,
                cut=replica.heads.get(device, EMPTY_CHAIN),
                new_epoch_secret=self.randomness(KEY_BYTES),
            ),
            self.wall_ms(),
        )
