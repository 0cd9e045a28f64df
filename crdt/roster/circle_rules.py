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
    if body.role is Role.ADMIN and not author.may_admit:
        return StatementFault.NO_AUTHORITY
    if device_id(body.public_key) in members:
        return StatementFault.KNOWN_PERSON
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
