"""Serves members' requests as an admin, and changes the roles of devices."""

import secrets
from collections.abc import Mapping, Set
from functools import partial
from typing import Final

from crdt.errors import ConflictError
from crdt.ids import DeviceId
from crdt.keys.crypto import KEY_BYTES
from crdt.replica.replica import Replica
from crdt.roster.authoring import remove
from crdt.roster.member_devices import MemberDevices, with_device
from crdt.roster.member_requests import (
    MemberRequest,
    RequestKind,
    member_key,
    next_identity,
)
from crdt.roster.membership import Membership, RosterChange
from crdt.roster.statement_kinds import Role
from crdt.store.space_state import read_sponsor
from crdt.vectors import EMPTY_CHAIN
from daemon.core.home.home_exchange import NewDevice
from daemon.spaces.installing import device_with
from daemon.spaces.members import member_for_admin
from daemon.spaces.open_space import (
    RunningSpace,
    access_to,
    ask_admins,
    change_roster,
    is_admin,
    is_admitted,
    own_member,
    wait_while,
)
from fractality_client.messages import Message

_FETCH_SECONDS: Final = 15.0
"""The longest that a removal waits for a device's last changes, so that a thief who
keeps writing cannot delay it further.
"""


async def serve_requests(space: RunningSpace) -> None:
    """Remove and add the devices that members have asked for, if this is an admin."""
    view = space.mesh.view
    if not is_admin(space):
        return
    # All at once: if two devices ask to remove each other, neither can be trusted.
    await remove_present(space, view.member_devices.unwanted)
    while not view.holding.lacks_key and any(view.member_devices.additions()):
        await change_roster(space, _with_next_addition)
    await remove_present(space, view.member_devices.retired(view.holding.vector))


async def remove_present(
    space: RunningSpace,
    devices: Set[DeviceId],
    consents: Mapping[DeviceId, bytes] | None = None,
) -> None:
    """Remove the `devices` that are still members: as an admin, or by their `consents`.

    A removal drops their changes that only a relay has. So these are fetched first, and
    a recovered device removes nobody before it has the space.
    """
    view = space.mesh.view
    if not devices & view.other_devices:
        return
    has_all = view.holding.vector and view.others <= devices
    sponsor = await space.owner.run(lambda each: each.read_store(read_sponsor))
    if sponsor is not None and not has_all:
        return
    await wait_while(lambda: _is_fetching(space), _FETCH_SECONDS)
    for device in sorted(devices):
        if device in view.other_devices:
            consent = consents[device] if consents else b""
            await space.devices.revoke(device, consent=consent)


def _is_fetching(space: RunningSpace) -> bool:
    mesh = space.mesh
    return not mesh.view.is_paused and any(
        each.pending_in or not mesh.has_agreed(each.device)
        if each.link
        else mesh.connections.is_dialling(each.device)
        for each in space.devices.relays()
    )


def _with_next_addition(admin: Membership) -> Membership:
    devices = MemberDevices(admin.roster, admin.keys)
    for key, sponsor in devices.additions():
        return with_device(admin, key, devices.free_name(sponsor.device), sponsor.role)
    return admin


async def publish_next_key(space: RunningSpace) -> None:
    """Publish this device's next key, so admins can change its role in its absence."""
    view, own = space.mesh.view, space.identity
    if is_admitted(space) and not view.member_devices.next_key(own.device):
        key = member_key(next_identity(own), view.keys.space, own_member(space))
        await ask_admins(space, [MemberRequest(RequestKind.NEXT_KEY, key)])


async def change_role(space: RunningSpace, name: str, role: Role) -> None:
    """Give all devices of another member a role. Raises a `RefusedError`."""
    view = space.mesh.view
    member = member_for_admin(view, name)
    if member.name == own_member(space):
        message = Message(
            "space.own_role", "You cannot change your own role. Ask another admin."
        )
        raise ConflictError(message)
    changing = [each for each in member.devices if each.role is not role]
    keys = [view.member_devices.next_key(each.device) or b"" for each in changing]
    if not all(keys):
        message = Message(
            "space.role_needs_sync",
            "Each device of {name} must first sync with this space. Nothing was"
            " changed. Wait for that, or remove and invite them again.",
            name=member.name,
        )
        raise ConflictError(message)

    def change(replica: Replica) -> RosterChange:
        def make(admin: Membership) -> Membership:
            for each, key in zip(changing, keys, strict=True):
                admin = with_device(admin, key, names[each.device], role)
                removing = partial(
                    remove,
                    device=each.device,
                    cut=replica.heads.get(each.device, EMPTY_CHAIN),
                    new_epoch_secret=secrets.token_bytes(KEY_BYTES),
                )
                admin = admin.with_own_statement(removing)
            return admin

        return replica.make_statements(make, space.wall_ms())

    names = {each.device: view.name(each) for each in changing}
    space.mesh.roster_changed(await space.owner.run(change))


def successor_of(space: RunningSpace) -> NewDevice | None:
    """Return this device's next identity and keys, if an admin changed its role."""
    if not space.mesh.view.member_devices.is_replaced(space.identity.device):
        return None
    return device_with(access_to(space), next_identity(space.identity))
