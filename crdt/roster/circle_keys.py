"""The pseudonyms of a person and their devices in a circle, and its epoch keys.

Specification: docs/protocol/keys.md. Rules of this file:

1. All identities in a circle are derived from the secrets of the person or device, and
   from the circle. So all devices of a person act as the same member, and nobody else
   can link members of two circles, or devices in two circles, to each other.
2. The keys depend on the founding statement of the circle, so a person never has the
   same key in two circles.
"""

import hmac
from hashlib import sha256
from typing import Annotated, Final, Literal

import msgspec

from crdt.confidential import Confidential
from crdt.decoding import Bytes16, Bytes32
from crdt.errors import DamagedError
from crdt.ids import AuthorKey, CircleId, DeviceId, NodeKey, SpaceId
from crdt.keys.crypto import SigningKey, derive
from crdt.keys.identity import Identity
from crdt.keys.space_keys import EPOCH_KEY_ID_BYTES, EpochKey
from crdt.roster.statement import Statement
from fractality_client.messages import Message

REFERENCE_BYTES: Final = 16


class CircleKeys(
    Confidential, frozen=True, array_like=True, forbid_unknown_fields=True
):
    """The epoch keys of a circle that this device has."""

    version: Literal[1]
    circle_id: Bytes32
    space_id: Bytes16
    """Random bytes in all statements of the circle, in place of the id of a space."""
    present: Annotated[bytes, msgspec.Meta(max_length=EPOCH_KEY_ID_BYTES)]
    """Id of the present epoch, even if this device lacks its key. It is empty while no
    epoch is known."""
    epochs: tuple[EpochKey, ...]
    """Empty until this device was given a key."""

    @property
    def circle(self) -> CircleId:
        return CircleId(self.circle_id)

    @property
    def space(self) -> SpaceId:
        """The value of the field `space` in the circle's statements."""
        return SpaceId(self.space_id)

    @property
    def present_epoch(self) -> EpochKey | None:
        """The epoch for new batches, or None while this device lacks its key."""
        return self.epoch(self.present)

    def epoch(self, key_id: bytes) -> EpochKey | None:
        """Return the epoch key with this id, or None if this device lacks it."""
        return next((epoch for epoch in self.epochs if epoch.id == key_id), None)


class CircleIdentity(Confidential, frozen=True):
    """The identities of a person and of this device in one circle."""

    circle: CircleId
    author: Identity
    """The keys of the person, the same on all their devices."""
    device: Identity
    """The keys of this device, for links and cards."""
    reference_secret: bytes
    """The secret that turns node keys into the opaque ids of their posts."""
    generation: int = 0
    """The generation of the device's signing key; see `device_seed`."""

    @property
    def author_key(self) -> AuthorKey:
        """The person's pseudonym."""
        return AuthorKey(self.author.public_key)

    def reference(self, node_key: NodeKey) -> bytes:
        """Return the name under which a node is published in this circle."""
        return reference(self.reference_secret, node_key)


def circle_identity(
    identity: Identity,
    founding: Statement,
    alias: str | None = None,
    *,
    generation: int = 0,
) -> CircleIdentity:
    """Derive the identities of a person and device in an existing circle.

    `founding` is the statement that founded the circle. See `device_seed` for the
    `generation`.
    """
    circle = CircleId(founding.hash)
    founder = founder_identity(identity, founding.space, alias)
    if founder.public_key == founding.author_key:
        author = founder
    else:
        secret = derive(identity.person_secret, "circle author", context=circle)
        author = _person(secret, alias)
    return CircleIdentity(
        circle=circle,
        author=author,
        device=circle_device_identity(identity, circle, author, generation),
        reference_secret=derive(author.person_secret, "circle reference"),
        generation=generation,
    )


def founder_identity(
    identity: Identity, space: SpaceId, alias: str | None = None
) -> Identity:
    """Derive the identity of a person in a circle that they are about to found.

    `space` is 16 fresh random bytes.
    """
    secret = derive(identity.person_secret, "circle founder", context=space)
    return _person(secret, alias)


def circle_device_identity(
    identity: Identity, circle: CircleId, author: Identity, generation: int = 0
) -> Identity:
    """Derive the identity of a device in a circle, which others cannot link to it."""
    signing = device_seed(author, identity.device, generation)
    return msgspec.structs.replace(
        author,
        signing_seed=signing,
        public_key=SigningKey(signing).public_key,
        hpke_seed=derive(identity.hpke_seed, "circle device HPKE key", context=circle),
    )


def device_seed(author: Identity, personal: DeviceId, generation: int) -> bytes:
    """Derive the signing seed in a circle of a device of the personal space.

    All the person's devices can, so that any of them can remove it from the circle.
    `generation` counts the person's removals by recovery phrase: each gives the devices
    new keys, in case a thief has removed their former ones.
    """
    context = personal + generation.to_bytes(4)
    return derive(author.person_secret, "circle device signing key", context=context)


def default_alias(author: bytes) -> str:
    """Return the name of a member who chose no alias."""
    return f"member-{author.hex()[:4]}"


def reference(secret: bytes, node_key: NodeKey) -> bytes:
    """Return 16 bytes that identify a node without revealing its key."""
    return hmac.digest(secret, node_key.encode(), sha256)[:REFERENCE_BYTES]


def no_circle_keys(circle: CircleId, space: SpaceId) -> CircleKeys:
    """Return the keys of a member who was given none yet."""
    return CircleKeys(
        version=1, circle_id=circle, space_id=space, present=b"", epochs=()
    )


def encode_circle_keys(keys: CircleKeys) -> bytes:
    return msgspec.msgpack.encode(keys)


def decode_circle_keys(record: bytes) -> CircleKeys:
    """Return the keys of a record, or raise `DamagedError`."""
    try:
        return _DECODER.decode(record)
    except msgspec.DecodeError, UnicodeDecodeError:
        detail = Message(
            "store.circle_keys_unreadable",
            "The keys of a circle cannot be read from the store: restore a backup.",
        )
        raise DamagedError(detail) from None


def _person(secret: bytes, alias: str | None) -> Identity:
    signing = derive(secret, "circle signing key")
    public_key = SigningKey(signing).public_key
    name = default_alias(public_key) if alias is None else alias
    return Identity(
        person_name=name,
        device_name=name,
        person_public_key=public_key,
        person_secret=secret,
        signing_seed=signing,
        public_key=public_key,
        hpke_seed=derive(secret, "circle HPKE key"),
        enrolment=None,
    )


_DECODER: Final = msgspec.msgpack.Decoder(CircleKeys)
