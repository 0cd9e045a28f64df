"""Writes roster statements: rotates and grants keys, removes and renames devices.

Rule: two devices may write the same at once; the rules of the roster resolve the
conflict.
"""

from collections.abc import Iterable, Sequence
from functools import partial
from typing import Final

from msgspec.structs import replace

from crdt.errors import ConflictError, InvalidError, NotFoundError
from crdt.ids import DeviceId, has_control_characters
from crdt.keys.crypto import KEY_BYTES, PersonKeys, Randomness, SigningKey, person_keys
from crdt.keys.identity import MAX_NAME_BYTES, Identity, enrol
from crdt.keys.space_keys import SpaceKeys
from crdt.replica.replica import Replica
from crdt.roster.authoring import (
    found_space,
    grant,
    make_statement,
    remove,
    remove_by_phrase,
    rename,
    rotate,
)
from crdt.roster.membership import RosterChange
from crdt.roster.roster import Role, Roster
from crdt.roster.statement_kinds import SplitDevice
from crdt.vectors import EMPTY_CHAIN
from daemon.core.home.migrations.upgrade import check_enrolled
from fractality_client.messages import Message

MAX_GRANTS: Final = 32
"""Maximum key grants from this device to one peer that reports missing keys. If a
hostile device begins more epochs, a person has to remove it.
"""


def provide_keys(
    replica: Replica,
    randomness: Randomness,
    now_ms: int,
    reported: Iterable[DeviceId] = (),
) -> Sequence[RosterChange]:
    """Rotate the space's key if a removal requires it, and grant missing keys.

    `reported` are devices that say that they lack the key of the present epoch. The
    admin that began it may have sealed something else to them. Each other admin gives
    them the key once: whoever still asks then is lying.

    Only an admin device does so. Returns the changes of the roster.
    """
    device = replica.identity.device
    own = replica.roster.member(device)
    if own is None or own.is_removed or own.role is not Role.ADMIN:
        return []
    changes: list[RosterChange] = []
    if replica.roster.needs_rotation:
        secret = randomness(KEY_BYTES)
        changes.append(
            replica.make_statement(
                lambda roster, identity, keys: rotate(roster, identity, keys, secret),
                now_ms,
            )
        )
    if replica.keys.present_epoch.id != replica.roster.present_epoch:
        return changes
    roster = replica.roster
    misled = {each for each in reported if _is_misled(roster, device, each)}
    lacking = sorted((roster.ungranted | misled) - {device})
    return changes + [_granted(replica, each, now_ms) for each in lacking]


def state_splits(replica: Replica, now_ms: int) -> Sequence[RosterChange]:
    """Write a statement for each removed, forked device that has none yet.

    Then all devices can merge its histories. Returns the changes of the roster.
    """
    own = replica.roster.member(replica.identity.device)
    if own is None or not own.may_write:
        return []
    return [_split(replica, device, now_ms) for device in replica.unsplit]


def _split(replica: Replica, device: DeviceId, now_ms: int) -> RosterChange:
    body = SplitDevice(device)
    return replica.make_statement(
        lambda roster, identity, _: make_statement(roster, identity, body), now_ms
    )


def _is_misled(roster: Roster, helper: DeviceId, device: DeviceId) -> bool:
    """Whether `helper` should grant the current key to a device that reports it
    missing, and so may have been sent a wrong one.
    """
    member, given = roster.member(device), roster.grants(helper, device)
    return (
        member is not None
        and member.may_read
        and len(given) < MAX_GRANTS
        and not any(roster.present_epoch in dict(each.keys) for each in given)
    )


def _granted(replica: Replica, device: DeviceId, now_ms: int) -> RosterChange:
    return replica.make_statement(
        lambda roster, identity, keys: grant(roster, identity, keys, device), now_ms
    )


def found_roster(replica: Replica, entropy: bytes, now_ms: int) -> RosterChange:
    """Begin the roster of an upgraded device, with the entropy of the 24 words.

    Raises `InvalidError` if they are another person's, and `ConflictError` if there is
    a roster.
    """
    person = _person_of(replica, entropy)
    if replica.roster.heads:
        raise ConflictError(
            Message(
                "device.already_enrolled",
                "This device can sync already. Nothing was changed.",
            )
        )

    def founding(_: Roster, identity: Identity, keys: SpaceKeys) -> bytes:
        enrolment = enrol(person, identity.signing_key(), identity.hpke_key)
        return found_space(replace(identity, enrolment=enrolment), keys)

    return replica.make_statement(founding, now_ms)


def _person_of(replica: Replica, entropy: bytes) -> PersonKeys:
    """Return the keys of the space's recovery phrase; `InvalidError` for another."""
    person = person_keys(entropy)
    if person.signing_key.public_key != replica.identity.person_public_key:
        raise InvalidError(
            "words",
            Message(
                "phrase.of_another_person",
                "must be your recovery phrase; this one is another person's",
            ),
        )
    return person


def remove_device(
    replica: Replica,
    device: DeviceId,
    randomness: Randomness,
    now_ms: int,
    *,
    consent: bytes = b"",
    entropy: bytes | None = None,
    signer: SigningKey | None = None,
) -> RosterChange:
    """Remove a device for good, and begin a new epoch, in one statement.

    It is signed with the recovery phrase if that is given as `entropy`, or else with
    `signer`, the device's key from its escrow. `consent` is the device's
    `removal_consent`. Raises a `RefusedError`.
    """
    member = replica.roster.member(device)
    if member is None:
        message = Message(
            "device.not_found",
            "There is no such device; 'fractality devices' lists them.",
        )
        raise NotFoundError(message)
    if member.is_removed and entropy is None and signer is None:
        message = Message(
            "device.already_removed",
            "The device was removed before; nothing was changed.",
        )
        raise ConflictError(message)
    if device == replica.identity.device:
        message = Message(
            "device.cannot_remove_itself",
            "A device cannot remove itself; nothing was changed. Do it on another one.",
        )
        raise ConflictError(message)
    removal = partial(remove, consent=consent)
    if entropy is not None:
        signer = _person_of(replica, entropy).signing_key
    if signer is not None:
        removal = partial(remove_by_phrase, signer=signer)
    cut, secret = replica.heads.get(device, EMPTY_CHAIN), randomness(KEY_BYTES)
    return replica.make_statement(
        partial(removal, device=device, cut=cut, new_epoch_secret=secret), now_ms
    )


def rename_device(
    replica: Replica, device: DeviceId, name: str, now_ms: int
) -> RosterChange:
    """Give a device another name.

    Raises `NotFoundError`, `InvalidError` or `ConflictError`.
    """
    if not name.strip() or has_control_characters(name):
        detail = Message(
            "value.not_visible_text", "must be visible text without control characters"
        )
        raise InvalidError("name", detail)
    if len(name.encode()) > MAX_NAME_BYTES:
        raise InvalidError(
            "name",
            Message(
                "value.too_many_bytes",
                "must be at most {limit} bytes of UTF-8",
                limit=MAX_NAME_BYTES,
            ),
        )
    check_enrolled(replica.roster)
    member = replica.roster.member(device)
    if member is None or member.is_removed:
        message = Message(
            "device.not_found",
            "There is no such device; 'fractality devices' lists them.",
        )
        raise NotFoundError(message)
    return replica.make_statement(
        lambda roster, identity, keys: rename(roster, identity, keys, device, name),
        now_ms,
    )
