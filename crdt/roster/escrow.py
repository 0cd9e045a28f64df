"""Encrypts a shared space's secrets and roster, for a device or a recovery phrase.

Specification: docs/protocol/memberships.md.
"""

from typing import Final

import msgspec

from crdt.decoding import Bytes16, Bytes32, read_msgpack
from crdt.errors import MalformedError
from crdt.keys.crypto import KEY_BYTES, SigningKey, open_sealed, seal_to
from crdt.keys.identity import Identity, new_paired_identity
from crdt.keys.space_keys import SpaceKeys
from crdt.roster.member_devices import MemberDevices, with_device
from crdt.roster.member_requests import (
    MemberRequest,
    RequestKind,
    member_key,
    with_requests,
)
from crdt.roster.membership import Membership
from crdt.roster.roster import Roster
from crdt.roster.statement_kinds import Enrol, Role
from fractality_client.confidential import Confidential

_INFO: Final = b"fractality/1 space access\0"
_KEY_INFO: Final = b"fractality/1 signing key\0"


class SpaceAccess(Confidential, frozen=True, array_like=True):
    """The secrets and the roster of a space."""

    name: str
    person_public_key: Bytes32
    person_secret: Bytes32
    keys: SpaceKeys
    statements: tuple[bytes, ...]
    addresses: tuple[tuple[Bytes16, str], ...]
    identity: Identity | None = None
    """The encrypting device's identity, if this is encrypted for a recovery phrase."""

    def new_identity(self, randomness: bytes, name: str) -> Identity:
        """Create the identity of a new device in this space."""
        return new_paired_identity(
            self.name, self.person_public_key, self.person_secret, randomness, name
        )


def recovery_key_of(roster: Roster) -> bytes | None:
    """Return the HPKE key of a space's recovery phrase, None without a roster."""
    founding = next((each.body for each in roster.statements), None)
    return founding.enrolment.recovery_key if isinstance(founding, Enrol) else None


def seal_access(access: SpaceAccess, hpke_key: bytes) -> bytes:
    """Encrypt a space's secrets to a key. The enclosing record authenticates them."""
    return seal_to(hpke_key, _INFO + access.keys.space, msgspec.msgpack.encode(access))


def unseal_access(sealed: bytes, space: bytes, hpke_seed: bytes) -> SpaceAccess:
    """Decrypt a space's secrets, or raise a `PeerError`."""
    plain = open_sealed(hpke_seed, _INFO + space, sealed)
    access = read_msgpack(_DECODER, plain, _UNREADABLE)
    if access.keys.space != space:
        raise MalformedError(_UNREADABLE)
    return access


def seal_signing_key(identity: Identity, space: bytes, hpke_key: bytes) -> bytes:
    """Encrypt a device's signing key in a space to its person's recovery key."""
    return seal_to(hpke_key, _KEY_INFO + space, identity.signing_seed)


def unseal_signing_key(sealed: bytes, space: bytes, hpke_seed: bytes) -> SigningKey:
    """Decrypt a device's signing key in a space, or raise a `PeerError`."""
    seed = open_sealed(hpke_seed, _KEY_INFO + space, sealed)
    if len(seed) != KEY_BYTES:
        raise MalformedError(_UNREADABLE)
    return SigningKey(seed)


def sponsoring(sponsor: Membership, new: Identity) -> Membership:
    """Return a lost device's membership, with statements that bring in the `new` one.

    An admin adds the new device; any other sponsor requests it. Raises `ConflictError`.
    """
    roster, device = sponsor.roster, sponsor.identity.device
    devices = MemberDevices(roster, sponsor.keys)
    if not devices.is_present(device) or new.device in roster.members:
        return sponsor
    key = member_key(new, sponsor.keys.space, devices.members[device])
    if roster.members[device].may_admit:
        return with_device(sponsor, key, devices.free_name(device), Role.ADMIN)
    request = MemberRequest(RequestKind.ADD, key)
    is_asked = request in devices.requests[device]
    return sponsor if is_asked else with_requests(sponsor, [request])


_UNREADABLE: Final = "The keys of a shared space cannot be read."
_DECODER: Final = msgspec.msgpack.Decoder(SpaceAccess)
