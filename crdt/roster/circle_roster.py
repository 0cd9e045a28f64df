"""Reads a circle's roster, and makes the statements that exist only in circles.

Specification: docs/protocol/circle-roster.md. In a circle's roster a `DeviceId` names a
person under a pseudonym. The functions raise `ConflictError` with the reason if others
would refuse the statement; nothing has changed then. To grant or rotate keys and to
rename members, use the functions of `crdt/roster/authoring.py`.
"""

import unicodedata
from collections import Counter
from collections.abc import Mapping
from typing import NamedTuple

import msgspec

from crdt.errors import ConflictError, ForgedError, MalformedError
from crdt.ids import AuthorKey, CircleId, DeviceId, SpaceId
from crdt.keys.crypto import device_id
from crdt.keys.identity import Identity, check_name
from crdt.keys.space_keys import epoch_key
from crdt.roster.authoring import (
    add,
    grant,
    make_statement,
    refusal,
    remove,
    rename,
    rotate,
)
from crdt.roster.circle_keys import CircleKeys, founder_identity, no_circle_keys
from crdt.roster.circle_rules import successor
from crdt.roster.epochs import seal_epoch_key
from crdt.roster.roster import Roster
from crdt.roster.rules import CircleAnchor, Member, StatementFault
from crdt.roster.statement import (
    Applicant,
    Statement,
    apply_for,
    decode_statement,
    sign_statement,
    statement_hash,
)
from crdt.roster.statement_kinds import (
    Add,
    Epoch,
    FoundCircle,
    FoundGuestCircle,
    FoundMappedCircle,
    FoundOpenCircle,
    Leave,
    Role,
    Vouch,
)
from crdt.vectors import EMPTY_CHAIN
from fractality_client.messages import Message

__all__ = [
    "CircleAnchor",
    "Invited",
    "ReadingRelay",
    "aliases",
    "apply_to_circle",
    "circle_name",
    "circle_preset",
    "decode_founding",
    "found_circle",
    "founding_of",
    "grant",
    "heir",
    "invitations",
    "invite",
    "is_present",
    "leave",
    "make_admin",
    "person",
    "present_founders",
    "present_members",
    "reading_relay",
    "remove_person",
    "rename",
    "rotate",
    "vouch",
]


class Invited(NamedTuple):
    """How a person came into a circle."""

    inviter: AuthorKey | None
    """The person who invited the member; None for the founder."""
    is_vouched: bool
    """Whether an admin vouched for the person."""


class ReadingRelay(NamedTuple):
    """A relay that may read a circle."""

    address: str
    key: bytes
    """The public key with which the relay proves its identity."""
    is_on_map: bool = False
    """Whether it shows the circle's consensus to everybody, on its collective map."""
    has_guests: bool = False
    """Whether founders may let guests read texts and vote there."""


def found_circle(
    identity: Identity,
    space: SpaceId,
    epoch_secret: bytes,
    *,
    name: str,
    preset: int,
    alias: str | None = None,
    reader: ReadingRelay | None = None,
) -> tuple[bytes, CircleKeys]:
    """Return the statement that founds a circle, and its keys.

    `space` is 16 and `epoch_secret` 32 fresh random bytes. `reader` is a relay that may
    read the circle. Raises `InvalidError` for an invalid name or alias.
    """
    check_name(name, "name")
    if alias is not None:
        check_name(alias, "alias")
    founder = founder_identity(identity, space, alias)
    epoch = epoch_key(epoch_secret)
    sealed = seal_epoch_key(space, epoch, founder.hpke_key)
    body = FoundCircle(
        name=name,
        preset=preset,
        alias=founder.device_name,
        hpke_key=founder.hpke_key,
        epoch=Epoch(epoch.id, ((founder.device, sealed),), ()),
    )
    if reader is not None:
        fields = msgspec.structs.asdict(body)
        fields |= {"relay": reader.address, "relay_key": reader.key}
        if reader.has_guests:
            body = FoundGuestCircle(**fields, is_on_map=reader.is_on_map)
        else:
            body = (FoundMappedCircle if reader.is_on_map else FoundOpenCircle)(
                **fields
            )
    founding = sign_statement(space, founder.signing_key(), (), body)
    keys = no_circle_keys(CircleId(founding.hash), space)
    return founding.encoded, msgspec.structs.replace(
        keys, present=epoch.id, epochs=(epoch,)
    )


def decode_founding(encoded: bytes, circle: CircleId | None = None) -> Statement:
    """Decode the statement that founded a circle.

    Raises `MalformedError` if it is another kind of statement, and `ForgedError` if it
    founded another circle than `circle`.
    """
    if circle is not None and statement_hash(encoded) != circle:
        detail = "A founding statement belongs to another circle; it was dropped."
        raise ForgedError(detail)
    founding = decode_statement(encoded)
    if not isinstance(founding.body, FoundCircle):
        detail = "A statement was sent as a founding one, but is none; it was dropped."
        raise MalformedError(detail)
    return founding


def apply_to_circle(author: Identity, space: SpaceId) -> Applicant:
    """Return a person's signed request to join a circle.

    `author` is their identity in the circle, whose name is their alias.
    """
    return apply_for(author, space)


def invite(
    roster: Roster,
    author: Identity,
    keys: CircleKeys,
    applicant: Applicant,
    role: Role = Role.WRITER,
) -> bytes:
    """Return the statement that adds a person. A later grant gives them the keys."""
    return add(roster, author, keys, applicant, role)


def remove_person(
    roster: Roster,
    author: Identity,
    keys: CircleKeys,
    person: AuthorKey,
    new_epoch_secret: bytes,
) -> tuple[bytes, CircleKeys]:
    """Return the statement that removes a person, and `keys` with a new epoch's key."""
    return remove(
        roster,
        author,
        keys,
        device_id(person),
        cut=EMPTY_CHAIN,
        new_epoch_secret=new_epoch_secret,
    )


def make_admin(roster: Roster, author: Identity, person: AuthorKey) -> bytes:
    """Return the statement that makes a member an admin: their addition, repeated."""
    bodies = (each.body for each in roster.statements)
    for body in bodies:
        if isinstance(body, Add) and body.public_key == person:
            as_admin = msgspec.structs.replace(body, role=Role.ADMIN)
            return make_statement(roster, author, as_admin)
    raise refusal(StatementFault.UNKNOWN_PERSON)


def heir(roster: Roster, admin: AuthorKey) -> AuthorKey | None:
    """Return who becomes admin when `admin` leaves; None if nobody has to."""
    found = successor(roster.members)
    is_last = present_founders(roster) == (admin,)
    return _author(roster, found) if is_last and found is not None else None


def vouch(roster: Roster, author: Identity, person: AuthorKey) -> bytes:
    """Return the statement that a member is a person independent of their inviter."""
    return make_statement(roster, author, Vouch(device_id(person)))


def leave(roster: Roster, author: Identity) -> bytes:
    """Return the statement by which a person leaves for good."""
    return make_statement(roster, author, Leave())


def founding_of(roster: Roster) -> Statement:
    """Return the statement that founded the circle.

    Raises `ConflictError` while this device does not know it.
    """
    for statement in roster.statements:
        if isinstance(statement.body, FoundCircle):
            return statement
    raise ConflictError(
        Message(
            "circle.founder_unknown",
            "This device does not know yet who created the circle.",
        )
    )


def circle_name(roster: Roster) -> str:
    return _founding_body(founding_of(roster)).name


def circle_preset(roster: Roster) -> int:
    """Return the number of the circle's preset."""
    return founded_preset(founding_of(roster))


def founded_preset(founding: Statement) -> int:
    return _founding_body(founding).preset


def reading_relay(founding: Statement) -> ReadingRelay | None:
    """Return the relay that may read the circle, None if no relay may."""
    match founding.body:
        case FoundGuestCircle(relay=address, relay_key=key, is_on_map=is_on_map):
            return ReadingRelay(address, key, is_on_map, has_guests=True)
        case FoundOpenCircle(relay=address, relay_key=key):
            return ReadingRelay(
                address, key, isinstance(founding.body, FoundMappedCircle)
            )
        case _:
            return None


def person(roster: Roster, author: AuthorKey) -> Member | None:
    """Return the present or former member with this pseudonym, or None."""
    return roster.member(device_id(author))


def void_inviter(roster: Roster, author: AuthorKey) -> DeviceId | None:
    """Return the member to whom a person's void invitation goes back; None for a
    present or former member, and for a stranger.
    """
    inviters = {
        device_id(each.body.public_key): each.author
        for each in (roster.statements if roster.void else ())
        if isinstance(each.body, Add) and each.hash in roster.void
    }
    found, invited = None, device_id(author)
    while invited not in roster.members and invited in inviters:
        found = invited = inviters.pop(invited)
    return found


def aliases(roster: Roster) -> dict[AuthorKey, str]:
    """Return the names to show for all present and former members.

    An alias that another present member has too is followed by the start of the id.
    """
    folded = {
        each: " ".join(unicodedata.normalize("NFKC", each.alias).casefold().split())
        for each in roster.members.values()
    }
    taken = Counter(name for each, name in folded.items() if not each.is_removed)
    names = {}
    for each, name in folded.items():
        is_unique = taken[name] == (0 if each.is_removed else 1)
        suffix = "" if is_unique else f" ({each.public_key.hex()[:6]})"
        names[AuthorKey(each.public_key)] = each.alias + suffix
    return names


def is_present(roster: Roster, author: AuthorKey) -> bool:
    """Whether a person is in the circle now."""
    member = person(roster, author)
    return member is not None and not member.is_removed


def present_members(roster: Roster) -> tuple[AuthorKey, ...]:
    """Return the present members, senior first."""
    return tuple(_author(roster, device) for device in roster.ranked)


def present_founders(roster: Roster) -> tuple[AuthorKey, ...]:
    """Return the present members who are admins, senior first."""
    admins = (each for each in roster.ranked if roster.members[each].may_admit)
    return tuple(_author(roster, device) for device in admins)


def invitations(roster: Roster) -> Mapping[AuthorKey, Invited]:
    """Return how each present or former member came into the circle.

    The inviters form a tree whose root is the founder.
    """
    return {
        AuthorKey(member.public_key): Invited(
            None if member.inviter is None else _author(roster, member.inviter),
            member.is_vouched,
        )
        for member in roster.members.values()
    }


def _author(roster: Roster, device: DeviceId) -> AuthorKey:
    return AuthorKey(roster.members[device].public_key)


def _founding_body(founding: Statement) -> FoundCircle:
    body = founding.body
    if not isinstance(body, FoundCircle):
        raise TypeError(body)
    return body
