"""The people of a shared space: who they are, and who may invite, remove and leave."""

from collections import defaultdict
from collections.abc import Sequence
from functools import partial
from typing import Final

import msgspec

from crdt.errors import ConflictError, NotFoundError
from crdt.ids import ShardNumber
from crdt.replica.erasing.erasures import AT_ONCE
from crdt.replica.replica import Replica
from crdt.roster.member_names import check_member
from crdt.roster.roster import Member, Role
from crdt.roster.rules import MAX_READERS, readers
from daemon.access.programs import NotGrantedError
from daemon.attachments.attachments import Attachments
from daemon.spaces.installing import has_unaccepted
from daemon.spaces.open_space import RunningSpace
from daemon.sync.devices.overview import Overview
from daemon.sync.devices.space_view import SpaceView
from daemon.sync.pairing.pairing import MemberOffer, Pairing
from fractality_client.messages import Message

_BY_RIGHTS: Final = [Role.ADMIN, Role.WRITER, Role.READER]


class SpaceMember(msgspec.Struct, frozen=True):
    """A person, with those of their devices that are not removed."""

    name: str
    devices: Sequence[Member]

    @property
    def role(self) -> Role:
        """The highest role of their devices."""
        return min((each.role for each in self.devices), key=_BY_RIGHTS.index)


def members_of(view: SpaceView) -> list[SpaceMember]:
    """Return the present members, by name."""
    devices = defaultdict[str, list[Member]](list)
    for member in view.holding.roster.members.values():
        name = view.member_name(member.device)
        if name is not None and not member.is_removed:
            devices[name].append(member)
    return [SpaceMember(name, devices[name]) for name in sorted(devices)]


def offer_for(view: SpaceView, name: str, role: Role | None) -> MemberOffer:
    """Return the invitation for a new member, or for a member's further device."""
    _check_admin(view)
    name = check_member(name)
    if len(readers(view.holding.roster.members)) >= MAX_READERS:
        message = Message(
            "space.full",
            "A space can have {limit} devices. Remove a member or a device first.",
            limit=MAX_READERS,
        )
        raise ConflictError(message)
    member = _find(view, name)
    if member is None:
        return MemberOffer(name, role or Role.WRITER)
    if role not in (None, member.role):
        message = Message(
            "space.other_role",
            "{name} is in this space with another role. To change it, use 'fractality"
            " space role'. For another person, choose another name.",
            name=member.name,
        )
        raise ConflictError(message)
    return MemberOffer(member.name, member.role)


def member_for_admin(view: SpaceView, name: str) -> SpaceMember:
    """Return a member if this device is an admin, or raise a `RefusedError`."""
    _check_admin(view)
    member = _find(view, name)
    if member is None:
        message = Message(
            "space.no_member", "This space has no member named {name}.", name=name
        )
        raise NotFoundError(message)
    return member


async def remove_member(devices: Overview, pairing: Pairing, name: str) -> None:
    """Remove all devices of a member, and end an invitation for a further one.

    Each removal changes the key.
    """
    view = devices.mesh.view
    member = member_for_admin(view, name)
    if any(each.device == view.identity.device for each in member.devices):
        message = Message(
            "space.remove_self",
            "You cannot remove yourself. Leave the space, and ask an admin to remove"
            " you.",
        )
        raise ConflictError(message)
    await pairing.cancel(member.name)
    for each in (_find(view, member.name) or member).devices:  # one may have joined
        await devices.revoke(each.device)


async def check_leaving(devices: Overview, files: Attachments) -> None:
    """Raise `ConflictError` if the other members still need this device's data or its
    admin role.
    """
    view = devices.mesh.view
    own = view.member(view.identity.device)
    if await devices.owner.run(has_unaccepted):
        message = Message(
            "space.leave_unsent",
            "This device was removed before all its changes had reached the others."
            " Nothing was deleted. Export what you need, then leave anyway.",
        )
        raise ConflictError(message, "force")
    if own is None or not own.role.may_write:
        return
    has_written = own.may_write and bool(devices.owner.replica.totals.journal)
    if has_written and not any(each.has_changes for each in devices.others()):
        message = Message(
            "space.leave_unsynced",
            "No other device or relay is known to have all that this device has."
            " Nothing was deleted. Let it sync first, or leave anyway.",
        )
        raise ConflictError(message, "force")
    if count := await files.count_only_here():
        message = Message(
            "space.leave_files",
            "No other device or relay is known to have {count} of the attachments."
            " Nothing was deleted. Let them sync first, or leave anyway.",
            count=count,
        )
        raise ConflictError(message, "force")
    others = [view.holding.roster.members[each] for each in view.other_devices]
    if others and not any(each.may_admit for each in others):
        message = Message(
            "space.leave_last_admin",
            "This device is the only admin, so nobody could invite or remove members"
            " any more. Nothing was deleted. Invite another admin first, or leave"
            " anyway.",
        )
        raise ConflictError(message, "force")


def _find(view: SpaceView, name: str) -> SpaceMember | None:
    members = members_of(view)
    alike = (each for each in members if each.name.casefold() == name.casefold())
    return next((each for each in members if each.name == name), next(alike, None))


def _check_admin(view: SpaceView) -> None:
    own = view.member(view.identity.device)
    if own is None or not own.may_admit:
        message = Message(
            "space.not_admin",
            "Only an admin of this space can invite or remove people.",
        )
        raise NotGrantedError(message)


async def prepare_for_newcomer(space: RunningSpace, name: str) -> None:
    """Take what a new member must not get out of the graph: the trash, and the first
    labels and properties of edited notes.
    """
    is_new = _find(space.mesh.view, name) is None
    while is_new and await space.owner.run(
        lambda each: each.erasures.withhold_trash(space.wall_ms())
    ):
        pass

    def drop(some: Sequence[ShardNumber], replica: Replica) -> None:
        replica.erasures.drop_first_values(some, space.wall_ms())

    shards = await space.owner.run(lambda each: each.erasures.edited_shards())
    for start in range(0, len(shards), AT_ONCE):
        await space.owner.run(partial(drop, shards[start : start + AT_ONCE]))
