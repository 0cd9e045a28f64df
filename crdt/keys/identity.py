"""The identity of this device: its keys, its person, and its enrolment.

Specification: docs/protocol/keys.md. An enrolment is a statement, signed by the person,
that a device is theirs. A device that was set up with the 24 words has one. A paired
device has none, because the words are needed to sign it: only the roster says that such
a device belongs to the person.
"""

from typing import Final, Literal

import msgspec

from crdt.confidential import Confidential
from crdt.decoding import Bytes32, Bytes64
from crdt.errors import DamagedError, InvalidError
from crdt.ids import DeviceId, PersonId, has_control_characters
from crdt.keys.crypto import (
    KEY_BYTES,
    Domain,
    PersonKeys,
    SigningKey,
    client_id,
    derive,
    device_id,
    hpke_public_key,
    person_id,
    person_keys,
    verify_signature,
)
from fractality_client.messages import Message

MAX_NAME_BYTES: Final = 255
DEVICE_RANDOMNESS_BYTES: Final = 2 * KEY_BYTES
"""Bytes for the seeds of the signing key and the HPKE key."""
_UNREADABLE: Final = Message(
    "store.identity_unreadable",
    "The identity of this device cannot be read from the store: restore a backup.",
)


class Enrolment(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    """A statement that a device belongs to a person, signed by both.

    Without the device's signature anybody could claim the device of somebody else.
    """

    version: Literal[1]
    person_public_key: Bytes32
    device_public_key: Bytes32
    hpke_public_key: Bytes32
    recovery_key: Bytes32
    """The person's HPKE key, to which the keys of the space are sealed. Only the 24
    words give its private key."""
    person_signature: Bytes64
    device_signature: Bytes64


class Identity(
    Confidential, frozen=True, array_like=True, forbid_unknown_fields=True, tag=2
):
    """The names and secret keys of a device and its person. The tag is the version."""

    person_name: str
    device_name: str
    person_public_key: Bytes32
    """Verifies the person's signatures on enrolments."""
    person_secret: Bytes32
    signing_seed: Bytes32
    public_key: Bytes32
    """Verifies this device's signatures. It follows from `signing_seed`."""
    hpke_seed: Bytes32
    enrolment: Enrolment | None
    """None if the device was paired."""

    @property
    def person(self) -> PersonId:
        return person_id(self.person_public_key)

    @property
    def device(self) -> DeviceId:
        return device_id(self.public_key)

    @property
    def client_id(self) -> int:
        return client_id(self.device)

    @property
    def hpke_key(self) -> bytes:
        """The public key with which others encrypt secrets for this device."""
        return hpke_public_key(self.hpke_seed)

    def signing_key(self) -> SigningKey:
        """Return the key pair with which this device signs."""
        return SigningKey(self.signing_seed)

    def backup_key(self) -> bytes:
        """Return the key for backups, which is the same on all the person's devices."""
        return derive(self.person_secret, "backup key")


def new_identity(
    entropy: bytes, device_randomness: bytes, person_name: str, device_name: str
) -> Identity:
    """Create a device with the entropy (32 bytes) of its person's 24 words.

    `device_randomness` is 64 fresh random bytes. Raises `InvalidError` for a name that
    is empty, too long or holds control characters.
    """
    person = person_keys(entropy)
    paired = new_paired_identity(
        person_name,
        person.signing_key.public_key,
        person.secret,
        device_randomness,
        device_name,
    )
    enrolment = enrol(person, paired.signing_key(), paired.hpke_key)
    return msgspec.structs.replace(paired, enrolment=enrolment)


def new_paired_identity(
    person_name: str,
    person_public_key: bytes,
    person_secret: bytes,
    device_randomness: bytes,
    device_name: str,
) -> Identity:
    """Create a device without the 24 words of its person, hence without an enrolment.

    `device_randomness` is 64 fresh random bytes. Raises `InvalidError` for a name that
    is empty, too long or holds control characters.
    """
    if len(device_randomness) != DEVICE_RANDOMNESS_BYTES:
        msg = f"a device takes {DEVICE_RANDOMNESS_BYTES} random bytes"
        raise ValueError(msg)
    signing_seed = device_randomness[:KEY_BYTES]
    return Identity(
        person_name=check_name(person_name, "person name"),
        device_name=check_name(device_name, "device name"),
        person_public_key=person_public_key,
        person_secret=person_secret,
        signing_seed=signing_seed,
        public_key=SigningKey(signing_seed).public_key,
        hpke_seed=device_randomness[KEY_BYTES:],
        enrolment=None,
    )


def enrol(person: PersonKeys, device: SigningKey, hpke_key: bytes) -> Enrolment:
    """Return the enrolment of `device` by `person`, signed by both."""
    signing_key = person.signing_key
    recovery_key = hpke_public_key(person.recovery_seed)
    statement = _statement(
        signing_key.public_key, device.public_key, hpke_key, recovery_key
    )
    return Enrolment(
        version=1,
        person_public_key=signing_key.public_key,
        device_public_key=device.public_key,
        hpke_public_key=hpke_key,
        recovery_key=recovery_key,
        person_signature=signing_key.sign(Domain.ENROLMENT, statement),
        device_signature=device.sign(Domain.ENROLMENT, statement),
    )


def verify_enrolment(enrolment: Enrolment) -> None:
    """Raise `ForgedError` unless both the person and the device signed."""
    statement = _statement(
        enrolment.person_public_key,
        enrolment.device_public_key,
        enrolment.hpke_public_key,
        enrolment.recovery_key,
    )
    for public_key, signature in (
        (enrolment.person_public_key, enrolment.person_signature),
        (enrolment.device_public_key, enrolment.device_signature),
    ):
        verify_signature(Domain.ENROLMENT, public_key, signature, statement)


def encode_identity(identity: Identity) -> bytes:
    return msgspec.msgpack.encode(identity)


def decode_identity(record: bytes) -> Identity:
    """Return the identity of a record, or raise `DamagedError`."""
    try:
        identity = _IDENTITY_DECODER.decode(record)
    except msgspec.DecodeError, UnicodeDecodeError:
        raise DamagedError(_UNREADABLE) from None
    _check_identity(identity)
    return identity


def _check_identity(identity: Identity) -> None:
    """Raise `DamagedError` unless the keys of an identity belong together."""
    enrolled = identity.enrolment
    if identity.signing_key().public_key != identity.public_key or (
        enrolled is not None
        and (identity.person_public_key, identity.public_key, identity.hpke_key)
        != (
            enrolled.person_public_key,
            enrolled.device_public_key,
            enrolled.hpke_public_key,
        )
    ):
        raise DamagedError(_UNREADABLE)


def _statement(*keys: bytes) -> bytes:
    """Return the bytes to sign, unambiguous as each key has a fixed length."""
    return b"\x01" + b"".join(keys)


def check_name(name: str, field: str) -> str:
    """Return the name of a person or device if it is valid, or raise `InvalidError`."""
    if not name.strip() or has_control_characters(name):
        raise InvalidError(
            field,
            Message(
                "value.not_visible_text",
                "must be visible text without control characters",
            ),
        )
    if len(name.encode()) > MAX_NAME_BYTES:
        raise InvalidError(
            field,
            Message(
                "value.too_many_bytes",
                "must be at most {limit} bytes of UTF-8",
                limit=MAX_NAME_BYTES,
            ),
        )
    return name


_IDENTITY_DECODER: Final = msgspec.msgpack.Decoder(Identity)
