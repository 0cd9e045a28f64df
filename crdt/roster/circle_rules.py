"""The authorisation rules of a circle's roster: who may make which statement.

Specification: docs/protocol/circle-roster.md. As in `crdt/roster/rules.py`, the
decision depends only on the statement and its causal past.
"""

from collections.abc import Callable
from typing import Final, assert_never

from crdt.ids import DeviceId
from crdt.keys.crypto import device_id
from crdt.keys.device_names import SealedName
from crdt.roster.rules import (
    CircleAnchor,
    Member,
    Members,
    StatementFault,
    judge_epoch,
    readers,
)
from crdt.roster.statement import Statement
from crdt.roster.statement_kinds import (
    Add,
    Enrol,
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
    StatementBody,
    Vouch,
)
from crdt.vectors import NO_HASH

MAX_PERSONS: Final = 128
"""The most members that a circle can have, as each new key is sealed to all of them."""


def judge_in_circle(
    anchor: CircleAnchor,
    statement: Statement,
    members: Members,
    is_known_epoch: Callable[[bytes], bool],
) -> StatementFault | None:
    """Return why a statement about a circle is refused, or None.

    `members` and `is_known_epoch` describe the causal past of the statement.
    """
    if statement.space != anchor.space:
        return StatementFault.FOREIGN_CIRCLE
    body = statement.body
    if isinstance(body, Enrol | ExtendCut | SplitDevice) or _is_for_space(body):
        return StatementFault.FOREIGN_KIND
    if isinstance(body, FoundCircle):
        return _judge_founding(anchor, statement, body)
    author = members.get(statement.author)
    if author is None:
        return StatementFault.NO_MEMBER
    if author.is_removed:
        return StatementFault.GONE
    match body:
        case Add():
            return _judge_invitation(author, body, members)
        case Remove():
            return _judge_removal(author, body, members, is_known_epoch)
        case Vouch(member=vouched):
            if not author.may_admit:
                return StatementFault.NO_AUTHORITY
            return _judge_presence(vouched, members)
        case KeepDecisions():
            return None if author.may_admit else StatementFault.NO_AUTHORITY
        case Rename(device=device):
            return None if device == author.device else StatementFault.NO_AUTHORITY
        case Grant(device=device, keys=keys):
            if not all(is_known_epoch(key_id) for key_id, _ in keys):
                return StatementFault.UNKNOWN_EPOCH
            return _judge_presence(device, members)
        case Rotate(epoch=epoch):
            return judge_epoch(epoch, readers(members), is_known_epoch)
        case Leave() | RemoveDevices():
            return None
        case _:
            assert_never(body)


def successor(members: Members) -> DeviceId | None:
    """Return the member who becomes admin if there is none: the earliest to join."""
    present = (each for each in members.values() if not each.is_removed)
    return next((each.device for each in present if not each.may_admit), None)


def may_succeed(members: Members, device: DeviceId) -> bool:
    """Whether a member may make themselves admin, as the circle has none."""
    has_admin = any(each.may_admit for each in members.values())
    return not has_admin and successor(members) == device


def needs_admin(statement: Statement) -> bool:
    """Whether only an admin can make this statement about a circle."""
    body = statement.body
    if isinstance(body, Add):
        return body.role is Role.ADMIN and body.public_key != statement.author_key
    return isinstance(body, Remove | Vouch | KeepDecisions)


def _is_for_space(body: StatementBody) -> bool:
    """Whether a statement has a part that only those of spaces have."""
    match body:
        case RemoveByPhrase() | RemoveByEscrow() | RemoveWithConsent():
            return True
        case Add(name=name) | Rename(name=name):
            return isinstance(name, SealedName)
        case FoundCircle(epoch=epoch) | Remove(epoch=epoch) | Rotate(epoch=epoch):
            return epoch.recovery is not None
        case _:
            return False


def _judge_founding(
    anchor: CircleAnchor, statement: Statement, body: FoundCircle
) -> StatementFault | None:
    if statement.hash != anchor.circle:
        return StatementFault.FOREIGN_CIRCLE
    if {key for key, _ in body.epoch.sealed} != {statement.author}:
        return StatementFault.WRONG_RECIPIENTS
    return StatementFault.UNKNOWN_EPOCH if body.epoch.previous else None


def _judge_invitation(
    author: Member, body: Add, members: Members
) -> StatementFault | None:
    if body.role not in {Role.ADMIN, Role.WRITER}:
        return StatementFault.FOREIGN_KIND
    person, is_as_admin = device_id(body.public_key), body.role is Role.ADMIN
    succeeds = person == author.device and may_succeed(members, person)
    if is_as_admin and not (author.may_admit or succeeds):
        return StatementFault.NO_AUTHORITY
    if (known := members.get(person)) is not None:
        is_promotion = is_as_admin and not (known.is_removed or known.may_admit)
        return None if is_promotion else StatementFault.KNOWN_PERSON
    return StatementFault.FULL_CIRCLE if len(readers(members)) >= MAX_PERSONS else None


def _judge_removal(
    author: Member,
    body: Remove,
    members: Members,
    is_known_epoch: Callable[[bytes], bool],
) -> StatementFault | None:
    if body.cut_sequence or body.cut_hash != NO_HASH:
        return StatementFault.FOREIGN_KIND
    if not author.may_admit:
        return StatementFault.NO_AUTHORITY
    target = members.get(DeviceId(body.device))
    # A person who left may still be removed, so that statements they backdate are void.
    if target is None or (target.is_removed and not target.has_left):
        return StatementFault.UNKNOWN_PERSON
    if target.device == author.device:
        return StatementFault.ONESELF
    remaining = readers(members) - {target.device}
    return judge_epoch(body.epoch, remaining, is_known_epoch)


def _judge_presence(person: bytes, members: Members) -> StatementFault | None:
    member = members.get(DeviceId(person))
    if member is None or member.is_removed:
        return StatementFault.UNKNOWN_PERSON
    return None
