"""Describes a circle's members, records and sync status."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Literal

import msgspec

from consensus.rule.parameters import PRESETS, Preset
from crdt.circle_records.items import ItemKind
from crdt.ids import AuthorKey, CircleId
from crdt.roster.circle_roster import (
    aliases,
    circle_name,
    circle_preset,
    founding_of,
    person,
    void_inviter,
)
from crdt.roster.rules import Member
from daemon.circles.members.open_sharing import OpenSharing
from daemon.circles.members.participation import Participation
from daemon.circles.members.status import (
    CONNECTING,
    CircleHealth,
    Facts,
    HealthReport,
    RefusedDevice,
    health,
)
from daemon.circles.records.records import CircleRecords
from daemon.sync.devices.obstacles import apart_at_ntfy
from transport.circle_sync.actions import CircleEnd


class MemberView(msgspec.Struct, frozen=True):
    """A person who is or was in the circle."""

    author: AuthorKey
    alias: str
    is_me: bool
    role: Literal["founder", "admin", "member"]
    inviter: AuthorKey | None
    is_vouched: bool
    state: Literal["member", "left", "removed"]
    links: int
    """The number of connections to this member's devices."""
    devices: int
    contributions: int


class CircleView(msgspec.Struct, frozen=True):
    """The state of a circle on this device at one moment."""

    id: CircleId
    name: str
    preset: Preset
    state: Literal["active", "left", "removed"]
    author: AuthorKey
    """This person's pseudonym in the circle."""
    members: Sequence[MemberView]
    contributions: int
    votes: int
    fingerprint: bytes
    result_hash: bytes | None
    links: int
    is_in_step: bool
    cause: str | None
    fix: str | None
    sync: CircleHealth = CircleHealth.ALONE
    """The sync status of the circle's records."""
    hidden: int = 0
    """Texts that exist and are hidden, including those of guests."""
    own_hidden: int = 0
    is_connecting: bool = False

    def member(self, author: AuthorKey) -> MemberView | None:
        """Return a present or former member, None if there is no such person."""
        return next((each for each in self.members if each.author == author), None)


def circle_view(
    records: CircleRecords,
    participation: Participation,
    sharing: OpenSharing | None,
    result_hash: bytes | None,
    *,
    is_left: bool,
) -> CircleView:
    """Return the state of a circle; `is_left` says whether this person left it."""
    found = circle_health(records, participation, sharing, is_left=is_left)
    roster = records.roster
    contributions = records.sets.sum(ItemKind.CONTRIBUTION)
    founder = founding_of(roster).author_key
    own = person(roster, records.author)
    is_removed = own is not None and own.is_removed
    moderation, held = records.sets.moderation, records.sets.maps[ItemKind.CONTRIBUTION]
    live = filter(records.arrivals.is_live, moderation.hidden)
    hidden = [each for each in map(held.find, live) if each is not None]
    of_round = {*moderation.accepted, *(each.id for each in moderation.kept_posts)}
    names = aliases(roster)
    return CircleView(
        id=records.circle,
        name=circle_name(roster),
        preset=PRESETS[circle_preset(roster)],
        state="left" if is_left else "removed" if is_removed else "active",
        author=records.author,
        members=[
            _member_view(records, participation, member, founder, names)
            for member in roster.members.values()
        ],
        contributions=contributions.count,
        votes=records.sets.sum(ItemKind.VOTE).count,
        fingerprint=contributions.fingerprint,
        result_hash=result_hash,
        links=len(participation.sessions.peers),
        is_in_step=found.state is CircleHealth.SYNCED,
        cause=found.cause,
        fix=found.fix,
        sync=found.state,
        hidden=len({each.name.id for each in hidden} | moderation.hidden & of_round),
        own_hidden=sum(each.author == records.author for each in hidden),
        is_connecting=found == CONNECTING,
    )


def circle_health(
    records: CircleRecords,
    participation: Participation,
    sharing: OpenSharing | None,
    *,
    is_left: bool,
) -> HealthReport:
    """Return a circle's sync status and its cause."""
    own = person(records.roster, records.author)
    return health(
        Facts(
            has_left=is_left,
            is_removed=own is not None and own.is_removed,
            has_void_invitation=bool(void_inviter(records.roster, records.author)),
            is_device_removed=participation.is_removed,
            is_paused=participation.is_paused,
            others=len(records.members - {records.author}),
            devices=len(participation.known.keys() - {records.identity.device.device}),
            sessions=participation.sessions.health,
            is_at_relay=participation.boxes.has_all,
            has_just_joined=participation.has_just_joined,
            lacks_key=records.membership.present_epoch is None,
            do_results_differ=participation.do_results_differ,
            is_disk_full=participation.sessions.last_end is CircleEnd.DISK_FULL,
            last_end=participation.sessions.last_end,
            obstacle=apart_at_ntfy(participation.connecting.ntfy, participation.known),
            refused=[*_refused(records, participation)],
            relay_failures=participation.boxes.failures
            | (sharing.failures if sharing else {}),
        )
    )


def _refused(
    records: CircleRecords, participation: Participation
) -> Iterator[RefusedDevice]:
    """Yield the devices of present members that have another protocol number."""
    for device, cause in participation.sessions.refused.items():
        known = participation.known.get(device)
        member = person(records.roster, known.author) if known else None
        if member is not None and not member.is_removed:
            alias = None if member.public_key == records.author else member.alias
            yield RefusedDevice(alias, is_older=cause is CircleEnd.PEER_OLDER)


def _member_view(
    records: CircleRecords,
    participation: Participation,
    member: Member,
    founder: bytes,
    names: Mapping[AuthorKey, str],
) -> MemberView:
    author = AuthorKey(member.public_key)
    inviter = None if member.inviter is None else records.roster.member(member.inviter)
    devices = [
        each.device for each in participation.known.values() if each.author == author
    ]
    is_founder, is_admin = author == founder, member.may_admit
    return MemberView(
        author=author,
        alias=names[author],
        is_me=author == records.author,
        role="founder" if is_founder else "admin" if is_admin else "member",
        inviter=None if inviter is None else AuthorKey(inviter.public_key),
        is_vouched=member.is_vouched,
        state=_state(member),
        links=sum(device in participation.sessions.peers for device in devices),
        devices=len(devices),
        contributions=len(records.sets.maps[ItemKind.CONTRIBUTION].entries_of(author)),
    )


def _state(member: Member) -> Literal["member", "left", "removed"]:
    if not member.is_removed:
        return "member"
    return "left" if member.has_left else "removed"
