"""Makes this device's signed statements about the members of a space or circle.

Specification: docs/protocol/roster.md. Each function raises `ConflictError` with the
reason if other devices would refuse the statement. Nothing has changed then.
"""

from typing import Final

import msgspec
from msgspec.structs import asdict

from crdt.errors import ConflictError
from crdt.ids import DeviceId
from crdt.keys.crypto import Domain, SigningKey, device_id
from crdt.keys.device_names import SealedName, seal_name
from crdt.keys.identity import Identity
from crdt.keys.space_keys import EpochKey, SpaceKeys, epoch_key
from crdt.roster.circle_keys import CircleKeys
from crdt.roster.epochs import (
    outermost_keys,
    seal_epoch_key,
    seal_for_recovery,
    wrap_epoch_key,
)
from crdt.roster.roster import Roster
from crdt.roster.rules import Members, StatementFault, readers
from crdt.roster.statement import (
    MAX_PARENTS,
    Applicant,
    removal_message,
    sign_statement,
)
from crdt.roster.statement_kinds import (
    MAX_KEYS,
    MAX_RECIPIENTS,
    Add,
    Enrol,
    Epoch,
    ExtendCut,
    Grant,
    Remove,
    RemoveByEscrow,
    RemoveByPhrase,
    RemoveWithConsent,
    Rename,
    Role,
    Rotate,
    StatementBody,
)
from crdt.vectors import ChainHead
from fractality_client.messages import Message


def found_space(identity: Identity, keys: SpaceKeys) -> bytes:
    """Return the first statement of a space: it adds this device and an epoch."""
    if identity.enrolment is None:
        raise ConflictError(_UNENROLLED)
    epoch = keys.present_epoch
    sealed = seal_epoch_key(keys.space, epoch, identity.hpke_key)
    recovery = seal_for_recovery(identity.enrolment.recovery_key, keys, epoch)
    body = Enrol(
        enrolment=identity.enrolment,
        name=seal_name(keys, identity.device, identity.device_name),
        epoch=Epoch(epoch.id, ((identity.device, sealed),), (), recovery),
    )
    return sign_statement(keys.space, identity.signing_key(), (), body).encoded


def enrol(roster: Roster, identity: Identity, keys: SpaceKeys) -> bytes:
    """Return the statement by which this device adds itself, using its enrolment."""
    if identity.enrolment is None:
        raise ConflictError(_UNENROLLED)
    body = Enrol(
        enrolment=identity.enrolment,
        name=seal_name(keys, identity.device, identity.device_name),
        epoch=None,
    )
    return make_statement(roster, identity, body)


def add[HeldKeys: (SpaceKeys, CircleKeys)](
    roster: Roster,
    identity: Identity,
    keys: HeldKeys,
    applicant: Applicant,
    role: Role,
) -> bytes:
    """Return the statement that adds a device. It gets the keys separately."""
    body = Add(
        public_key=applicant.public_key,
        hpke_key=applicant.hpke_key,
        name=_written(keys, device_id(applicant.public_key), applicant.name),
        role=role,
        consent=applicant.consent,
    )
    return make_statement(roster, identity, body)


def remove[HeldKeys: (SpaceKeys, CircleKeys)](
    roster: Roster,
    identity: Identity,
    keys: HeldKeys,
    device: DeviceId,
    *,
    cut: ChainHead,
    new_epoch_secret: bytes,
    consent: bytes = b"",
) -> tuple[bytes, HeldKeys]:
    """Return the statement that removes a device, and `keys` with the new epoch's key.

    `cut` is the last envelope of the removed device that this device holds.
    `new_epoch_secret` is 32 fresh random bytes. Unless this device is an admin, it
    needs the other's `removal_consent`.
    """
    new = epoch_key(new_epoch_secret)
    body = _removal(roster, keys, device, cut, new)
    if consent:
        body = RemoveWithConsent(**asdict(body), consent=consent)
    return make_statement(roster, identity, body), _with_epoch(keys, new)


def remove_by_phrase(
    roster: Roster,
    identity: Identity,
    keys: SpaceKeys,
    device: DeviceId,
    *,
    cut: ChainHead,
    new_epoch_secret: bytes,
    signer: SigningKey,
) -> tuple[bytes, SpaceKeys]:
    """Like `remove`, signed by `signer` too: the key of the space's recovery phrase, or
    that of `device` from its escrow.

    If this device is removed itself, the statement is concurrent with that removal. So
    it makes it void, if `device` is its author.
    """
    past, new = _while_member(roster, identity.device), epoch_key(new_epoch_secret)
    body = _removal(past, keys, device, cut, new)
    message = removal_message(keys.space, identity.public_key, _parents(past), body)
    signature = signer.sign(Domain.PHRASE_REMOVAL, message)
    if device_id(signer.public_key) == device:
        body = RemoveByEscrow(**asdict(body), device_signature=signature)
    else:
        body = RemoveByPhrase(**asdict(body), person_signature=signature)
    return make_statement(past, identity, body), _with_epoch(keys, new)


def _while_member(roster: Roster, device: DeviceId) -> Roster:
    """Return the roster without its newest removals, as many as keep a device out."""
    removals = [each for each in roster.statements if isinstance(each.body, Remove)]
    while removals and device not in roster.ranked:
        newest = removals.pop()
        # What builds on it then waits, and so is left out too.
        earlier = (each for each in roster.statements if each is not newest)
        roster = Roster.from_statements(roster.anchor, earlier, roster)
    return roster


def _removal[HeldKeys: (SpaceKeys, CircleKeys)](
    roster: Roster, keys: HeldKeys, device: DeviceId, cut: ChainHead, new: EpochKey
) -> Remove:
    remaining = {
        each: member
        for each, member in roster.members_known_to(_parents(roster)).items()
        if each != device
    }
    return Remove(device, cut.sequence, cut.hash, _epoch(roster, keys, new, remaining))


def rotate[HeldKeys: (SpaceKeys, CircleKeys)](
    roster: Roster, identity: Identity, keys: HeldKeys, new_epoch_secret: bytes
) -> tuple[bytes, HeldKeys]:
    """Return the statement that begins a new epoch, and `keys` with its key."""
    new = epoch_key(new_epoch_secret)
    members = roster.members_known_to(_parents(roster))
    body = Rotate(_epoch(roster, keys, new, members))
    return make_statement(roster, identity, body), _with_epoch(keys, new)


def reset_keys(
    roster: Roster, identity: Identity, keys: SpaceKeys, new_epoch_secret: bytes
) -> tuple[bytes, SpaceKeys]:
    """Like `rotate`, but the new epoch's key opens no earlier one."""
    new = epoch_key(new_epoch_secret)
    epoch = _epoch(roster, keys, new, roster.members_known_to(_parents(roster)))
    body = Rotate(msgspec.structs.replace(epoch, previous=()))
    return make_statement(roster, identity, body), _with_epoch(keys, new)


def grant[HeldKeys: (SpaceKeys, CircleKeys)](
    roster: Roster, identity: Identity, keys: HeldKeys, device: DeviceId
) -> bytes:
    """Return the statement that gives a device the keys of all open epochs."""
    member = roster.member(device)
    if member is None:
        raise ConflictError(
            Message("device.not_in_space", "There is no such device in this space.")
        )
    handed = outermost_keys(roster.open_epochs(keys), roster.epochs)[:MAX_KEYS]
    if not handed:
        raise ConflictError(
            Message(
                "roster.no_key_to_give", "This device has no key that it could give."
            )
        )
    sealed = tuple(
        (epoch.id, seal_epoch_key(keys.space, epoch, member.hpke_key))
        for epoch in handed
    )
    return make_statement(roster, identity, Grant(device, sealed))


def extend_cut(
    roster: Roster, identity: Identity, device: DeviceId, head: ChainHead
) -> bytes:
    """Return the statement that accepts a removed device's envelopes up to `head`.

    A device makes it if it stored such envelopes before it learnt of the removal.
    """
    return make_statement(roster, identity, ExtendCut(device, head.sequence, head.hash))


def rename[HeldKeys: (SpaceKeys, CircleKeys)](
    roster: Roster, identity: Identity, keys: HeldKeys, device: DeviceId, name: str
) -> bytes:
    """Return the statement that gives a device a new name."""
    return make_statement(
        roster, identity, Rename(device, _written(keys, device, name))
    )


def _written(
    keys: SpaceKeys | CircleKeys, device: DeviceId, name: str
) -> str | SealedName:
    """Return a name as statements contain it: only those of devices are encrypted."""
    return seal_name(keys, device, name) if isinstance(keys, SpaceKeys) else name


def _parents(roster: Roster) -> tuple[bytes, ...]:
    """Return the heads as parents of a new statement, void ones last, up to a limit."""
    heads = sorted(roster.heads, key=lambda head: (head in roster.void, head))
    return tuple(heads[:MAX_PARENTS])


def refusal(fault: StatementFault) -> ConflictError:
    """Return the error for a statement that others would refuse."""
    return ConflictError(
        Message("roster.refused", "Nothing was changed: {reason}.", reason=fault)
    )


def make_statement(roster: Roster, identity: Identity, body: StatementBody) -> bytes:
    """Sign `body` as a statement that follows all others of the roster."""
    if not roster.heads:
        message = Message(
            "roster.not_received",
            "This device does not know the members yet. Nothing was changed.",
        )
        raise ConflictError(message)
    statement = sign_statement(
        roster.anchor.space, identity.signing_key(), _parents(roster), body
    )
    fault = roster.fault_of(statement)
    if fault is not None:
        raise refusal(fault)
    if isinstance(body, Add | Rename) and not roster.has_room_for(statement):
        message = Message(
            "roster.too_many_statements",
            "This device has reached the limit for changes of this kind. Nothing was"
            " changed. Use another device.",
        )
        raise ConflictError(message)
    return statement.encoded


def _epoch[HeldKeys: (SpaceKeys, CircleKeys)](
    roster: Roster, keys: HeldKeys, new: EpochKey, members: Members
) -> Epoch:
    """Return a new epoch: its key for all readers, and the keys of open epochs.

    If there are too many readers, the senior ones get the key. Others are granted it.
    """
    ranks = {device: rank for rank, device in enumerate(roster.ranked)}
    by_rank = sorted(readers(members), key=lambda device: ranks.get(device, len(ranks)))
    sealed = tuple(
        (device, seal_epoch_key(keys.space, new, members[device].hpke_key))
        for device in sorted(by_rank[:MAX_RECIPIENTS])
    )
    previous = tuple(
        (old.id, wrap_epoch_key(new, old))
        for old in outermost_keys(roster.open_epochs(keys), roster.epochs)[:MAX_KEYS]
    )
    return Epoch(new.id, sealed, previous, _recovery(roster, keys, new))


def _recovery(
    roster: Roster, keys: SpaceKeys | CircleKeys, new: EpochKey
) -> bytes | None:
    """Return the key of a space's new epoch, sealed to the person; None in a circle."""
    founding = next((each.body for each in roster.statements), None)
    if not isinstance(keys, SpaceKeys) or not isinstance(founding, Enrol):
        return None
    return seal_for_recovery(founding.enrolment.recovery_key, keys, new)


def _with_epoch[HeldKeys: (SpaceKeys, CircleKeys)](
    keys: HeldKeys, new: EpochKey
) -> HeldKeys:
    return msgspec.structs.replace(keys, epochs=(*keys.epochs, new))


_UNENROLLED: Final = Message(
    "roster.no_enrolment",
    "This device was paired and has no enrolment, so it cannot add itself. Nothing was"
    " changed.",
)
