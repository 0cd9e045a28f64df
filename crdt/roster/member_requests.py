"""Requests of a shared space's members to its admins, carried by `Rename` statements.

Specification: docs/protocol/memberships.md.
"""

import base64
from collections.abc import Iterable
from enum import IntEnum
from functools import lru_cache, partial
from typing import Final

import msgspec

from crdt.errors import ForgedError
from crdt.ids import DeviceId, SpaceId
from crdt.keys.crypto import Domain, derive, device_id, seal_to, verify_signature
from crdt.keys.device_names import open_name
from crdt.keys.identity import Identity, new_paired_identity
from crdt.keys.space_keys import SpaceKeys
from crdt.roster.authoring import rename
from crdt.roster.membership import Membership
from crdt.roster.statement import Applicant, Statement, apply_for, consent_message
from crdt.roster.statement_kinds import Rename

_PREFIX: Final = "request:"
_ID_BYTES: Final = 16
_KEY_BYTES: Final = 192


class RequestKind(IntEnum):
    """The kinds of requests. Each concerns only devices of its author's member."""

    ADD = 0
    NEXT_KEY = 1
    """The key that replaces the author's if its role changes."""
    RETIRE = 2
    """Remove a device, once its last envelope has arrived."""
    REVOKE = 3
    """Remove a device, with those that it brought in."""
    KEEP = 4
    """Exempt a device from the author's revocations."""


class MemberRequest(msgspec.Struct, frozen=True):
    """A member's request to the admins of a shared space."""

    kind: RequestKind
    subject: bytes
    """A `member_key` for `ADD` and `NEXT_KEY`, else the id of a device, for `RETIRE`
    with a sequence number."""

    @property
    def has_key(self) -> bool:
        """Whether the subject is a `member_key`."""
        return self.kind in (RequestKind.ADD, RequestKind.NEXT_KEY)

    @property
    def device(self) -> DeviceId:
        """The device that the request concerns."""
        if self.has_key:
            return device_of_key(self.subject)
        return DeviceId(self.subject[:_ID_BYTES])

    @property
    def sequence(self) -> int:
        """Of `RETIRE`: the device's last envelope."""
        return int.from_bytes(self.subject[_ID_BYTES:])


def retirement(device: DeviceId, sequence: int) -> MemberRequest:
    """Return the request to remove a device without losing what it wrote."""
    return MemberRequest(RequestKind.RETIRE, device + sequence.to_bytes(8))


def member_key(identity: Identity, space: SpaceId, member: str) -> bytes:
    """Return a device's public keys, with its consent to join as this member."""
    own = apply_for(identity, space)
    keys = own.public_key + own.hpke_key + own.consent
    signed = space + keys + member.encode()
    return keys + identity.signing_key().sign(Domain.MEMBER_KEY, signed)


def applicant_of(key: bytes, name: str = "") -> Applicant:
    """Split a requested device's key bytes into signing key, HPKE key and consent."""
    return Applicant(key[:32], key[32:64], name, key[64:128])


def device_of_key(key: bytes) -> DeviceId:
    return device_id(applicant_of(key).public_key)


@lru_cache(maxsize=1024)
def is_key_of(key: bytes, space: SpaceId, member: str) -> bool:
    """Whether a `member_key` is valid, so that no member can claim another one's."""
    if len(key) != _KEY_BYTES:
        return False
    own, signed = applicant_of(key), space + key[:128] + member.encode()
    consent = consent_message(space, own.public_key, own.hpke_key)
    try:
        verify_signature(Domain.MEMBER_KEY, own.public_key, key[128:], signed)
        verify_signature(Domain.CONSENT, own.public_key, own.consent, consent)
        seal_to(own.hpke_key, b"", b"")  # an invalid key would block each new epoch
    except ForgedError:
        return False
    return True


def sibling_identity(identity: Identity, randomness: bytes) -> Identity:
    """Return a device with other keys, in the same space and with the same name."""
    return new_paired_identity(
        identity.person_name,
        identity.person_public_key,
        identity.person_secret,
        randomness,
        identity.device_name,
    )


def next_identity(identity: Identity) -> Identity:
    """Return the identity that a device has after a change of its role."""
    labels = "next signing key", "next hpke key"
    seeds = (derive(identity.signing_seed, label) for label in labels)
    return sibling_identity(identity, b"".join(seeds))


def with_requests(own: Membership, requests: Iterable[MemberRequest]) -> Membership:
    """Add this device's requests to the roster, or raise `ConflictError`.

    Each is encoded in a `Rename` statement, and a last one restores the device's name.
    Store all in one transaction.
    """
    device = own.identity.device
    name = open_name(own.keys, device, own.roster.members[device].sealed_name)
    encoded = (base64.b85encode(bytes([e.kind]) + e.subject) for e in requests)
    for text in (*(_PREFIX + each.decode() for each in encoded), name):
        own = own.with_own_statement(partial(rename, device=device, name=text))
    return own


def request_in(statement: Statement, keys: SpaceKeys) -> MemberRequest | None:
    """Return the request that a statement carries. Its key is not verified yet."""
    body = statement.body
    if not isinstance(body, Rename) or isinstance(body.name, str):
        return None
    text = open_name(keys, statement.author, body.name)
    if body.device != statement.author or not text.startswith(_PREFIX):
        return None
    try:
        kind, *subject = base64.b85decode(text.removeprefix(_PREFIX))
        found = MemberRequest(RequestKind(kind), bytes(subject))
    except ValueError:
        return None
    size = _ID_BYTES + 8 if found.kind is RequestKind.RETIRE else _ID_BYTES
    return found if len(subject) == (_KEY_BYTES if found.has_key else size) else None
