"""The authorisation rules of a space's roster: who may make which statement.

Specification: docs/protocol/roster.md. Rules of this file:

1. The decision depends only on the statement and its causal past, so it is the same on
   every device and never changes.
2. No device id enters a roster a second time.
"""

from collections.abc import Callable, Iterable, Mapping
from enum import StrEnum
from typing import Final, assert_never

import msgspec
from msgspec.structs import replace

from crdt.ids import CircleId, DeviceId, SpaceId
from crdt.keys.crypto import Domain, client_id, device_id, is_signature
from crdt.keys.device_names import SealedName
from crdt.roster.statement import Statement, is_countersigned
from crdt.roster.statement_kinds import (
    MAX_RECIPIENTS,
    Add,
    Enrol,
    Epoch,
    ExtendCut,
    FoundCircle,
    Grant,
    KeepDecisions,
    Leave,
    Remove,
    RemoveByEscrow,
    RemoveByPhrase,
    RemoveDevices,
    RemoveWithConsent,
    Rename,
    Role,
    Rotate,
    SplitDevice,
    Vouch,
)
from crdt.vectors import EMPTY_CHAIN, ChainHead

MAX_READERS: Final = 32
"""Limit for the devices that may read. A person has up to twenty, and resolving
conflicts takes quadratic time.
"""
MAX_ADDED: Final = 64
"""How many devices a paired device can add in all, itself or through others."""


class Member(msgspec.Struct, frozen=True):
    """A present or former member: a device of a space, or a person of a circle."""

    device: DeviceId
    public_key: bytes
    hpke_key: bytes
    name: str | SealedName
    """The alias of a person, or the encrypted name of a device."""
    role: Role
    is_removed: bool = False
    cut: ChainHead | None = None
    """The last envelope that is accepted of a removed device, else None."""
    inviter: DeviceId | None = None
    """The member that added it, or None if it added itself."""
    is_vouched: bool = False
    """Whether an admin vouched for this person. Then the inviter no longer matters."""
    has_left: bool = False
    """Whether it left by itself, and nobody removed it."""

    is_split: bool = False
    """Whether the device forked its history, so its changes got new client ids."""
    renamings: int = 0
    """How many statements, even void ones, removed the device or declared it forked. A
    forked device's changes get new client ids each time this grows.
    """

    @property
    def client_id(self) -> int:
        return client_id(self.device)

    @property
    def alias(self) -> str:
        """The name of a person in a circle."""
        if isinstance(self.name, SealedName):
            raise TypeError("a device has no alias")
        return self.name

    @property
    def sealed_name(self) -> SealedName:
        """The name of a device, for `crdt.keys.device_names.open_name`."""
        if isinstance(self.name, str):
            raise TypeError("the alias of a person is not encrypted")
        return self.name

    @property
    def accepted_through(self) -> int | None:
        """The sequence of the member's last accepted envelope, None for no limit."""
        if not self.has_chain:
            return 0
        return None if self.cut is None else self.cut.sequence

    @property
    def has_chain(self) -> bool:
        """Whether the member's envelopes still count in version vectors."""
        return not (self.is_removed and self.is_split)

    @property
    def may_write(self) -> bool:
        """Whether the member may change the graph."""
        return self.role.may_write and not self.is_removed

    @property
    def may_read(self) -> bool:
        """Whether the member may have the keys."""
        return self.role.may_read and not self.is_removed

    @property
    def may_admit(self) -> bool:
        """Whether the member may add and remove members."""
        return self.role is Role.ADMIN and not self.is_removed


type Members = Mapping[DeviceId, Member]


class StatementFault(StrEnum):
    """Why a statement is refused for ever. The value is shown after "refused: "."""

    FOREIGN_SPACE = "it is about another space"
    FOREIGN_KIND = "a roster of this kind has no such statements"
    FOREIGN_PERSON = "another person vouches for the device"
    STRANGER = "its author is not a device of this space"
    REMOVED = "its author was removed"
    NO_AUTHORITY = "its author may not state this"
    REFUSED_PARENT = "it builds on a statement that was refused"
    UNKNOWN_DEVICE = "no such device belongs to this space"
    KNOWN_DEVICE = "a device cannot join a second time"
    FULL = "the space has as many devices as it can have"
    ADDED_ENOUGH = "its author has added too many, also through others; use another one"
    ITSELF = "a device cannot remove itself; use another one"
    NOT_REMOVED = "the device was not removed"
    SHORTER_CUT = "these envelopes are accepted already"
    WRONG_RECIPIENTS = "the new key is not sealed to exactly those who may read"
    OPEN_NAME = "the name of the device is not encrypted"
    NO_RECOVERY = "the new key is not sealed for the 24 words"
    KNOWN_EPOCH = "the epoch exists already"
    UNKNOWN_EPOCH = "it names an epoch that its author cannot have known"
    FOREIGN_CIRCLE = "it is about another circle"
    NO_MEMBER = "its author is not a member of this circle"
    GONE = "its author left the circle or was removed from it"
    UNKNOWN_PERSON = "no such person is in the circle"
    KNOWN_PERSON = "this person is or was in the circle, and cannot join again"
    FULL_CIRCLE = "the circle has as many persons as it can have"
    ONESELF = "you cannot remove yourself; leave the circle instead"


class SpaceAnchor(msgspec.Struct, frozen=True):
    """The root of trust of a space's roster: the space and the key of its person."""

    space: SpaceId
    person_public_key: bytes


class CircleAnchor(msgspec.Struct, frozen=True):
    """The root of trust of a circle's roster: its founding statement."""

    circle: CircleId
    """The hash of the founding statement."""
    space: SpaceId
    """Random bytes in all statements of the circle."""


def judge(
    anchor: SpaceAnchor,
    statement: Statement,
    members: Members,
    is_known_epoch: Callable[[bytes], bool],
) -> StatementFault | None:
    """Return why a statement is refused, or None.

    `members` and `is_known_epoch` describe the causal past of the statement.
    """
    if statement.space != anchor.space:
        return StatementFault.FOREIGN_SPACE
    body = statement.body
    if isinstance(body, Enrol):
        return _judge_enrolment(anchor, statement.author, body, members)
    if isinstance(body, FoundCircle | Vouch | Leave | RemoveDevices | KeepDecisions):
        return StatementFault.FOREIGN_KIND
    author = members.get(statement.author)
    if author is None:
        return StatementFault.STRANGER
    if author.is_removed:
        return StatementFault.REMOVED
    if isinstance(body, Add | Rename) and isinstance(body.name, str):
        return StatementFault.OPEN_NAME
    if isinstance(body, Rename):
        return _judge_renaming(author, body, members)
    if isinstance(body, ExtendCut):
        return _judge_extension(author, body, members)
    if isinstance(body, SplitDevice):
        return _judge_split(author, body, members)
    if not _has_authority(anchor, statement, members):
        return StatementFault.NO_AUTHORITY
    match body:
        case Add():
            return judge_addition(author.device, body, members)
        case Remove():
            return _judge_removal(author, body, members, is_known_epoch)
        case Rotate(epoch=epoch):
            return _judge_epoch(epoch, readers(members), is_known_epoch)
        case Grant():
            return _judge_grant(body, members, is_known_epoch)
        case _:
            assert_never(body)


def _has_authority(anchor: SpaceAnchor, statement: Statement, members: Members) -> bool:
    """Whether the author may add or remove a device, or give keys."""
    author = members[statement.author]
    match statement.body:
        case RemoveByPhrase():
            is_signed = is_countersigned(statement, anchor.person_public_key)
            return author.may_read and is_signed
        case RemoveByEscrow(device=device):
            target = members.get(DeviceId(device))
            return author.may_read and (
                target is not None and is_countersigned(statement, target.public_key)
            )
        case RemoveWithConsent(device=device, consent=consent):
            target = members.get(DeviceId(device))
            return author.may_read and (
                target is not None and is_removal_consent(consent, target, anchor.space)
            )
        case _:
            return author.may_admit


def is_removal_consent(consent: bytes, member: Member, space: SpaceId) -> bool:
    """Whether `consent` lets any reader of a space remove this member."""
    return is_signature(Domain.REMOVAL_CONSENT, member.public_key, consent, space)


def readers(members: Members) -> set[DeviceId]:
    """Return the members that may have the keys."""
    return {device for device, member in members.items() if member.may_read}


def apply_statements(
    members: Members, in_effect: Iterable[Statement], void: Iterable[Statement] = ()
) -> Members:
    """Return the members after more statements, which come in causal order.

    A device that a void statement added counts as removed, and none of its envelopes is
    accepted. A device that holds some of them can still get them accepted by
    `ExtendCut`. A `SplitDevice` counts even if it is void: what has got other ids keeps
    them.
    """
    after, void = dict(members), list(void)
    in_effect = list(in_effect)
    for statement in in_effect:
        newcomer = _newcomer(statement)
        if newcomer is not None:
            first = after.setdefault(newcomer.device, newcomer)
            # In a circle, a repeated addition promotes a member.
            is_person = isinstance(first.name, str)
            if is_person and newcomer.role is Role.ADMIN:
                after[first.device] = replace(first, role=Role.ADMIN)
    for statement in void:
        newcomer = _newcomer(statement)
        if newcomer is not None:
            removed = replace(newcomer, is_removed=True, cut=EMPTY_CHAIN)
            after.setdefault(newcomer.device, removed)
    for kind in (Leave, Remove, ExtendCut, Rename, Vouch):
        for statement in in_effect:
            if isinstance(statement.body, kind):
                _apply_change(after, statement.author, statement.body)
    for statement in (*in_effect, *void):
        if isinstance(statement.body, Remove | SplitDevice):
            device = DeviceId(statement.body.device)
            if (member := after.get(device)) is not None:
                is_split = member.is_split or isinstance(statement.body, SplitDevice)
                count = member.renamings + 1
                after[device] = replace(member, is_split=is_split, renamings=count)
    return after


def _newcomer(statement: Statement) -> Member | None:
    body = statement.body
    if isinstance(body, Enrol):
        return Member(
            device=statement.author,
            public_key=statement.author_key,
            hpke_key=body.enrolment.hpke_public_key,
            name=body.name,
            role=Role.ADMIN,
        )
    if isinstance(body, Add):
        return Member(
            device=device_id(body.public_key),
            public_key=body.public_key,
            hpke_key=body.hpke_key,
            name=body.name,
            role=body.role,
            inviter=statement.author,
        )
    if isinstance(body, FoundCircle):
        return Member(
            device=statement.author,
            public_key=statement.author_key,
            hpke_key=body.hpke_key,
            name=body.alias,
            role=Role.ADMIN,
        )
    return None


def _apply_change(
    members: dict[DeviceId, Member],
    author: DeviceId,
    body: Leave | Remove | ExtendCut | Rename | Vouch,
) -> None:
    match body:
        case Leave():
            device = author
        case Vouch(member=vouched):
            device = DeviceId(vouched)
        case _:
            device = DeviceId(body.device)
    member = members.get(device)
    if member is None:
        return
    match body:
        case Leave():
            after = replace(member, is_removed=True, has_left=True, cut=EMPTY_CHAIN)
        case Rename(name=name):
            after = replace(member, name=name)
        case Remove(cut=cut):
            further = _further(member.cut, cut)
            after = replace(member, is_removed=True, has_left=False, cut=further)
        case ExtendCut(cut=cut):
            further = _further(member.cut, cut)
            after = replace(member, cut=further) if member.is_removed else member
        case Vouch():
            after = replace(member, is_vouched=True)
        case _:
            assert_never(body)
    members[device] = after


def _further(one: ChainHead | None, other: ChainHead) -> ChainHead:
    """Return the later of two cuts. If they fork, all devices choose the same one."""
    if one is None:
        return other
    return max(one, other, key=lambda head: (head.sequence, head.hash))


def _judge_split(
    author: Member, body: SplitDevice, members: Members
) -> StatementFault | None:
    if not author.may_write:
        return StatementFault.NO_AUTHORITY
    target = members.get(DeviceId(body.device))
    if target is None:
        return StatementFault.UNKNOWN_DEVICE
    return None if target.is_removed else StatementFault.NOT_REMOVED


def _judge_enrolment(
    anchor: SpaceAnchor, author: DeviceId, body: Enrol, members: Members
) -> StatementFault | None:
    if body.enrolment.person_public_key != anchor.person_public_key:
        return StatementFault.FOREIGN_PERSON
    if body.epoch is not None:
        if {key for key, _ in body.epoch.sealed} != {author}:
            return StatementFault.WRONG_RECIPIENTS
        if body.epoch.recovery is None:
            return StatementFault.NO_RECOVERY
        if body.epoch.previous:
            return StatementFault.UNKNOWN_EPOCH
    return StatementFault.KNOWN_DEVICE if author in members else None


def judge_addition(
    author: DeviceId, body: Add, members: Members
) -> StatementFault | None:
    """Return why an admin cannot add a device to these members, or None."""
    if body.role.may_read and len(readers(members)) >= MAX_READERS:
        return StatementFault.FULL
    lines = [_paired_line(members, each) for each in members]
    if any(
        sum(above in line for line in lines) > MAX_ADDED
        for above in _paired_line(members, author)
    ):
        return StatementFault.ADDED_ENOUGH
    is_known = device_id(body.public_key) in members
    return StatementFault.KNOWN_DEVICE if is_known else None


def _paired_line(members: Members, device: DeviceId | None) -> set[DeviceId]:
    """Return a device and its chain of inviters, up to but excluding the first that was
    enrolled by the recovery phrase.
    """
    line = set[DeviceId]()
    while device is not None and device not in line:
        inviter = members[device].inviter
        if inviter is not None:
            line.add(device)
        device = inviter
    return line


def _judge_removal(
    author: Member,
    body: Remove,
    members: Members,
    is_known_epoch: Callable[[bytes], bool],
) -> StatementFault | None:
    target = members.get(DeviceId(body.device))
    # The phrase can confirm a removal that others have not accepted.
    may_confirm = isinstance(body, RemoveByPhrase | RemoveByEscrow)
    if target is None or (target.is_removed and not may_confirm):
        return StatementFault.UNKNOWN_DEVICE
    if target.device == author.device:
        return StatementFault.ITSELF
    remaining = readers(members) - {target.device}
    return _judge_epoch(body.epoch, remaining, is_known_epoch)


def _judge_epoch(
    epoch: Epoch, remaining: set[DeviceId], is_known_epoch: Callable[[bytes], bool]
) -> StatementFault | None:
    """Return why a new epoch of a space is refused, or None."""
    if epoch.recovery is None:
        return StatementFault.NO_RECOVERY
    return judge_epoch(epoch, remaining, is_known_epoch)


def judge_epoch(
    epoch: Epoch, remaining: set[DeviceId], is_known_epoch: Callable[[bytes], bool]
) -> StatementFault | None:
    """Return why a new epoch is refused, or None.

    Its key must be sealed to exactly the members `remaining`, or to `MAX_RECIPIENTS` of
    them if there are more.
    """
    recipients = {device for device, _ in epoch.sealed}
    fewest = min(len(remaining), MAX_RECIPIENTS)
    if not recipients <= remaining or len(recipients) < fewest:
        return StatementFault.WRONG_RECIPIENTS
    if is_known_epoch(epoch.id):
        return StatementFault.KNOWN_EPOCH
    if not all(is_known_epoch(key_id) for key_id, _ in epoch.previous):
        return StatementFault.UNKNOWN_EPOCH
    return None


def _judge_grant(
    body: Grant, members: Members, is_known_epoch: Callable[[bytes], bool]
) -> StatementFault | None:
    member = members.get(DeviceId(body.device))
    if member is None or not member.may_read:
        return StatementFault.UNKNOWN_DEVICE
    if not all(is_known_epoch(key_id) for key_id, _ in body.keys):
        return StatementFault.UNKNOWN_EPOCH
    return None


def _judge_renaming(
    author: Member, body: Rename, members: Members
) -> StatementFault | None:
    if body.device != author.device and not author.may_admit:
        return StatementFault.NO_AUTHORITY
    return None if body.device in members else StatementFault.UNKNOWN_DEVICE


def _judge_extension(
    author: Member, body: ExtendCut, members: Members
) -> StatementFault | None:
    if not author.may_write:
        return StatementFault.NO_AUTHORITY
    member = members.get(DeviceId(body.device))
    if member is None:
        return StatementFault.UNKNOWN_DEVICE
    if member.cut is None:
        return StatementFault.NOT_REMOVED
    if body.cut.sequence <= member.cut.sequence:
        return StatementFault.SHORTER_CUT
    return None
