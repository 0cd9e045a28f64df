"""Checks an inviter's provisioning data before the new device stores any of it.

A device that lacks the key of an epoch would work at first, and fail to read some
envelopes much later. So the provisioning data must be complete, or the device does not
join.
"""

from collections.abc import Sequence

import msgspec

from crdt.errors import DamagedError, MalformedError, PeerError
from crdt.ids import DeviceId, SpaceId
from crdt.keys.crypto import KEY_BYTES
from crdt.keys.identity import Identity, new_paired_identity
from crdt.keys.space_keys import SpaceKeys, decode_space_keys, epoch_key
from crdt.roster.roster import Member, Roster, Statement, decode_statement
from crdt.roster.statement import apply_for
from transport.pairing.messages import DeviceProvisioning, Newcomer, Proposal


class IncompleteProvisioningError(PeerError):
    """The provisioning data is not sufficient for a new device."""


class CheckedProvisioning(msgspec.Struct, frozen=True):
    """All that a new device of a person starts with."""

    identity: Identity
    keys: SpaceKeys
    statements: Sequence[Statement]
    inviter: DeviceId
    inviter_name: str
    addresses: Sequence[str]
    """The addresses of the inviter."""


def new_device_identity(
    proposal: Proposal, randomness: bytes, device_name: str
) -> Identity:
    """Return the identity of a device that wants to join, without the person's secret.

    `randomness` determines its keys. Raises `InvalidError` if the name is invalid.
    """
    return new_paired_identity(
        proposal.person_name,
        proposal.person_public_key,
        bytes(KEY_BYTES),
        randomness,
        device_name,
    )


def newcomer(proposal: Proposal, identity: Identity) -> Newcomer:
    """Return the device's introduction, with its signed consent to join the space."""
    applicant = apply_for(identity, SpaceId(proposal.space))
    return Newcomer(
        applicant.public_key,
        applicant.hpke_key,
        applicant.name,
        applicant.consent,
        proposal.role,
    )


def check_provisioning(
    provisioning: DeviceProvisioning, proposal: Proposal, identity: Identity
) -> CheckedProvisioning:
    """Validate provisioning data; return the new device's initial state.

    Raises a `PeerError` if anything is missing or differs from the proposal.
    """
    try:
        keys = decode_space_keys(provisioning.space_keys)
    except DamagedError:
        raise MalformedError(_INCOMPLETE.format("its keys cannot be read")) from None
    statements = [decode_statement(encoded) for encoded in provisioning.statements]
    roster = Roster.of_space(keys.space, proposal.person_public_key, statements)
    fault = _find_fault(keys, roster, proposal, identity)
    if fault is not None:
        raise IncompleteProvisioningError(_INCOMPLETE.format(fault))
    return CheckedProvisioning(
        identity=msgspec.structs.replace(
            identity, person_secret=provisioning.person_secret
        ),
        keys=keys,
        statements=statements,
        inviter=DeviceId(proposal.device),
        inviter_name=proposal.device_name,
        addresses=provisioning.addresses,
    )


def _find_fault(
    keys: SpaceKeys, roster: Roster, proposal: Proposal, identity: Identity
) -> str | None:
    """Return what is wrong with provisioning data, None if it is complete."""
    if keys.space_id != proposal.space:
        return "it is about another space than was proposed"
    if roster.waiting or roster.refused or not roster.statements:
        return "statements of the roster are missing or do not belong to it"
    if not _is_device(roster.member(identity.device), identity):
        return "this device is not in the roster"
    if proposal.role and roster.members[identity.device].role != proposal.role:
        return "this device has another role than was proposed"
    inviter = roster.member(DeviceId(proposal.device))
    if inviter is None or inviter.is_removed:
        return "the other device is not in the roster"
    if any(epoch_key(epoch.secret) != epoch for epoch in keys.epochs):
        return "the key of an epoch is not the right one"
    if not roster.epochs.keys() - roster.closed <= {epoch.id for epoch in keys.epochs}:
        return "the key of an epoch is missing"
    if keys.present_epoch.id != roster.present_epoch:
        return "the key of the present epoch is not the last"
    return None


def _is_device(member: Member | None, identity: Identity) -> bool:
    """Whether a member of the roster is this device, with the keys it introduced."""
    return (
        member is not None
        and member.may_read
        and (member.public_key, member.hpke_key)
        == (identity.public_key, identity.hpke_key)
    )


_INCOMPLETE = (
    "The other device did not send all that this one needs: {}. Nothing was kept."
    " Update both devices and pair again."
)
