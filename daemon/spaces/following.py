"""Adds the person's other devices to a shared space.

A device requests to join in its membership record. An own device in the space forwards
the request to the admins, and after the addition encrypts the space's keys to the new
device. Specification: docs/protocol/memberships.md.
"""

import hashlib
import secrets
from contextlib import suppress
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.errors import InvalidError
from crdt.ids import DeviceId, parse_id
from crdt.keys.crypto import KEY_BYTES
from crdt.keys.identity import DEVICE_RANDOMNESS_BYTES, new_paired_identity
from crdt.roster.escrow import (
    SpaceAccess,
    recovery_key_of,
    seal_access,
    seal_signing_key,
    unseal_access,
)
from crdt.roster.member_names import name_of_device
from crdt.roster.member_requests import (
    MemberRequest,
    RequestKind,
    applicant_of,
    retirement,
)
from crdt.store.space_state import read_sponsor
from daemon.spaces.installing import device_with, install_device
from daemon.spaces.open_space import (
    RunningSpace,
    access_to,
    ask_admins,
    has_caught_up,
    is_admitted,
    own_member,
)
from daemon.spaces.person import PersonSpaces
from daemon.spaces.records import DeviceRecord, with_key
from transport.addresses import parse_address

_MAX_ACCESS_BYTES: Final = 256 * 1024
"""The size limit for a sealed `SpaceAccess`. Other members decide how large a roster
is, and must not fill the personal space.
"""
_MAX_ESCROWS_BYTES: Final = 2 * 1024 * 1024
_ESCROW_MS: Final = 30 * 24 * 3600 * 1000
"""The interval at which the addresses in a recovery escrow are renewed."""


def wants_to_follow(person: PersonSpaces, space: str) -> bool:
    """Whether this device should ask to join a space."""
    choice, joined = person.state.of(space).choice, person.others(space, "joined")
    if choice is not None:
        return choice == "follow" and bool(joined)
    if _is_of_revoked(person, space):
        # Own devices in the space remove it. Which there are is known after a sync.
        return bool(joined) or not has_caught_up(person.personal)
    return space not in person.spaces and any(e.spreads for e in joined.values())


def _is_of_revoked(person: PersonSpaces, space: str) -> bool:
    """Whether this copy of a space belongs to this home's revoked former identity."""
    copy, known = person.opened(space), person.state.of(space).devices
    owners = {own for own, each in known if copy and each == copy.identity.device}
    return person.device not in owners and any(map(person.is_revoked, owners))


async def follow_space(person: PersonSpaces, space: str) -> None:
    """Ask to join a space, and open it once its keys have come."""
    joined, local = [*person.others(space, "joined").values()], person.state.of(space)
    if not joined:
        return
    if space not in person.spaces:
        person.spaces.check_room()
    seed = local.seed = local.seed or secrets.token_bytes(DEVICE_RANDOMNESS_BYTES)
    record = DeviceRecord(joined[0].name, joined[0].member, "asking")
    name, unknown = name_of_device(record.member, None), bytes(KEY_BYTES)
    asking = new_paired_identity(record.name, unknown, unknown, seed, name)
    await person.publish(space, with_key(record, space, person.device, asking))
    if sealed := max(each.welcomes.get(asking.device, b"") for each in joined):
        access = unseal_access(sealed, parse_id(space), asking.hpke_seed)
        made = device_with(access, access.new_identity(seed, name))
        local.has_followed = True
        await person.save()
        await install_device(person.spaces, made, person.personal.wall_ms())


async def take_welcome(person: PersonSpaces, space: RunningSpace) -> None:
    """For a recovered device, apply the roster and addresses that another own device
    sealed to it. The lost device that sponsors it may be revoked.
    """
    own, view = space.identity, space.mesh.view
    joined = person.others(space.space, "joined").values()
    if sealed := max(
        (each.welcomes.get(own.device, b"") for each in joined), default=b""
    ):
        access = unseal_access(sealed, view.keys.space, own.hpke_seed)
        now_ms = space.wall_ms()
        change = await space.owner.run(
            lambda e: e.receive_statements(access.statements, now_ms)
        )
        if change.statements:
            space.mesh.roster_changed(change)
        _learn_addresses(space, access)
    member = view.member(own.device)
    if joined and member and member.is_removed and not member.renamings:
        person.state.of(space.space).choice = "follow"  # only its addition is void


def _learn_addresses(space: RunningSpace, access: SpaceAccess) -> None:
    """Add the device addresses in `access`; a backup's may be missing or outdated."""
    addresses = space.mesh.device_addresses
    for device, text in access.addresses:
        if device in space.mesh.view.other_devices:
            with suppress(InvalidError):
                addresses.learn(DeviceId(device), [parse_address(text)])


def expelled_devices(
    person: PersonSpaces, space: RunningSpace
) -> dict[DeviceId, DeviceId]:
    """Return own devices that an admin removed, each with its personal id.

    They may be stolen, and could pair others. So no device is sponsored meanwhile.
    """
    devices, local = space.mesh.view.member_devices, person.state.of(space.space)
    back = {personal for personal, each in local.devices if devices.is_present(each)}
    return {
        each: personal
        for personal, each in local.devices
        if personal not in back and not person.is_revoked(personal)
        if each not in local.cleared
        and devices.is_expelled(each, space.identity.device)
    }


async def sponsor_devices(person: PersonSpaces, space: RunningSpace) -> None:
    """Ask the admins to add the devices that want in, and to remove those that left."""
    view = space.mesh.view
    siblings = view.member_devices.siblings(space.identity.device)
    left = {e.device: e.sent for e in person.others(space.space, "out").values()}
    for personal, each in person.state.of(space.space).devices:
        if personal == person.device:  # an earlier key of this device
            left[each] = view.holding.vector.get(each, 0)
    requests = [retirement(e, left[e]) for e in sorted(siblings & left.keys())]
    if not expelled_devices(person, space):
        requests += (
            MemberRequest(RequestKind.ADD, each.key)
            for each in _asking(person, space)
            if each.member == own_member(space)
            if each.device not in siblings and view.member(each.device) is None
        )
    await ask_admins(space, requests)


async def publish_record(person: PersonSpaces, space: RunningSpace) -> None:
    """Tell the person's other devices about this one's membership."""
    local, joined = person.state.of(space.space), person.others(space.space, "joined")
    local.spreads |= any(each.spreads for each in joined.values())
    sponsor = await space.owner.run(lambda replica: replica.read_store(read_sponsor))
    is_known = space.mesh.view.member(space.identity.device) is not None
    record = DeviceRecord(
        space.identity.person_name,
        own_member(space),
        "joined" if is_admitted(space) else "out" if is_known else "asking",
        spreads=local.spreads,
        is_recovered=sponsor is not None,
    )
    record = with_key(record, space.space, person.device, space.identity)
    if record.state == "joined":
        tag, before = _escrow_tag(space), person.own(space.space) or record
        record = replace(
            record,
            escrow=before.escrow
            if tag == before.escrow_tag
            else _escrow(person, space),
            escrow_tag=tag,
            sealed_key=local.sealed_keys.get(record.device)
            or _sealed_key(person, space),
            welcomes={
                each.device: before.welcomes.get(each.device)
                or _sealed(access_to(space), applicant_of(each.key).hpke_key)
                for each in _asking(person, space)
                if space.mesh.view.member_devices.is_present(each.device)
            },
        )
    await person.publish(space.space, record)


def _asking(person: PersonSpaces, space: RunningSpace) -> list[DeviceRecord]:
    joined = person.others(space.space, "joined").values()
    asking = person.others(space.space, "asking").values()
    return [*asking, *(each for each in joined if each.is_recovered)]


def _escrow_tag(space: RunningSpace) -> bytes:
    """Return a hash of the contacts that a recovered device could use."""
    view, known = space.mesh.view, space.mesh.device_addresses.known
    others = [
        (each, str(known(each)) if view.is_relay(each) else bool(known(each)))
        for each in sorted(view.others)
    ]
    state = space.identity.device, others, space.wall_ms() // _ESCROW_MS
    return hashlib.sha256(msgspec.msgpack.encode(state)).digest()[:8]


def _escrow(person: PersonSpaces, space: RunningSpace) -> bytes:
    key = recovery_key_of(person.roster)
    used = sum(len(e.escrow) for each in person.records.values() for e in each.values())
    if key is None or used > _MAX_ESCROWS_BYTES:
        return b""
    return _sealed(replace(access_to(space), identity=space.identity), key)


def _sealed_key(person: PersonSpaces, space: RunningSpace) -> bytes:
    key = recovery_key_of(person.roster)
    identity, space_id = space.identity, space.mesh.view.keys.space
    return b"" if key is None else seal_signing_key(identity, space_id, key)


def _sealed(access: SpaceAccess, hpke_key: bytes) -> bytes:
    sealed = seal_access(access, hpke_key)
    return sealed if len(sealed) <= _MAX_ACCESS_BYTES else b""
