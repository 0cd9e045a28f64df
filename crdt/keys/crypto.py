"""Derives keys, signs, encrypts, and hashes passphrases.

Specification: docs/protocol/keys.md. Rules of this file:

1. Every derivation has a label and every signature a domain (domain separation), so
   that no key or signature made for one purpose is valid for another.
2. Randomness comes from the caller. The one exception is the one-time key pair of HPKE,
   which its library makes itself. Nothing here prints or keeps a secret.
3. `seal_once` needs a key that was derived for this message alone, because its nonce is
   always twelve zero bytes. Two messages under one key would reveal both.
"""

import hashlib
import unicodedata
from collections.abc import Callable
from enum import Enum
from functools import cache, lru_cache
from typing import Final

import msgspec
from cryptography import exceptions
from cryptography.hazmat.primitives import hashes, hpke
from cryptography.hazmat.primitives.asymmetric import ed25519, x25519
from cryptography.hazmat.primitives.ciphers import aead
from cryptography.hazmat.primitives.kdf import argon2, hkdf

from crdt.confidential import Confidential
from crdt.errors import ForgedError
from crdt.ids import FIRST_DEVICE_CLIENT, DeviceId, PersonId

type Randomness = Callable[[int], bytes]
"""Returns that many fresh random bytes."""
_NONCE: Final = bytes(12)
KEY_BYTES: Final = 32
SIGNATURE_BYTES: Final = 64
SEAL_BYTES: Final = 32 + 16
"""Bytes that `seal_to` adds: the sender's one-time public key, and a tag."""
SEALED_KEY_BYTES: Final = SEAL_BYTES + KEY_BYTES
"""Size of a key sealed to a device."""
WRAPPED_KEY_BYTES: Final = KEY_BYTES + 16
"""Size of a key sealed under another key: key, tag."""
_ID_BYTES: Final = 16


@cache
def _hpke() -> hpke.Suite:
    return hpke.Suite(hpke.KEM.X25519, hpke.KDF.HKDF_SHA256, hpke.AEAD.AES_256_GCM)


def seal_once(key: bytes, plain: bytes, associated_data: bytes = b"") -> bytes:
    """Encrypt `plain` by AES-256-GCM; return the ciphertext with the tag at its end.

    It opens only with the same `associated_data`, which is not encrypted itself.
    """
    return aead.AESGCM(key).encrypt(_NONCE, plain, associated_data)


def open_once(key: bytes, sealed: bytes, associated_data: bytes = b"") -> bytes:
    """Decrypt what `seal_once` returned, or raise `ForgedError`."""
    try:
        return aead.AESGCM(key).decrypt(_NONCE, sealed, associated_data)
    except exceptions.InvalidTag:
        detail = "A sealed message cannot be decrypted; it was dropped."
        raise ForgedError(detail) from None


def seal_repeatably(key: bytes, plain: bytes, associated_data: bytes) -> bytes:
    """Encrypt `plain` by AES-SIV (RFC 5297), which needs no randomness and no nonce.

    The result is 16 bytes longer. Only equal inputs give equal results, and that is all
    that somebody without the key can see.
    """
    return aead.AESSIV(key).encrypt(plain, [associated_data])


def open_repeatable(key: bytes, sealed: bytes, associated_data: bytes) -> bytes:
    """Decrypt what `seal_repeatably` returned, or raise `ForgedError`."""
    try:
        return aead.AESSIV(key).decrypt(sealed, [associated_data])
    except exceptions.InvalidTag:
        detail = "A sealed text cannot be decrypted; it was ignored."
        raise ForgedError(detail) from None


class Domain(Enum):
    """The purpose of a signature. The zero byte keeps the values prefix-free."""

    ENVELOPE = b"fractality/1 envelope\0"
    ENROLMENT = b"fractality/1 enrolment\0"
    CONSENT = b"fractality/1 consent\0"
    ROSTER = b"fractality/1 roster\0"
    OFFER = b"fractality/1 offer\0"
    ANSWER = b"fractality/1 answer\0"
    BIND = b"fractality/1 bind\0"
    CHECKPOINT = b"fractality/1 checkpoint\0"
    CONTRIBUTION = b"fractality/1 contribution\0"
    CIRCLE_CARD = b"fractality/1 circle card\0"
    VOTE = b"fractality/1 vote\0"
    RELAY = b"fractality/1 relay\0"
    FOLDER = b"fractality/1 folder\0"
    ANCHOR = b"fractality/1 anchor\0"
    CONFIRMATION = b"fractality/1 confirmation\0"
    PHONE_LINK = b"fractality/1 phone link\0"
    PHONE_ENTRY = b"fractality/1 phone entry\0"
    MODERATION = b"fractality/1 moderation\0"
    EXCERPT = b"fractality/1 excerpt\0"
    WHOLE_NOTE = b"fractality/1 whole note\0"
    REPLY = b"fractality/1 reply\0"
    GUEST_PROPOSAL = b"fractality/1 guest proposal\0"
    FOUNDER = b"fractality/1 founder\0"
    MEMBER_KEY = b"fractality/1 member key\0"
    SPACE_RECORD = b"fractality/1 space record\0"
    NTFY = b"fractality/1 ntfy message\0"
    PHRASE_REMOVAL = b"fractality/1 phrase removal\0"
    REMOVAL_CONSENT = b"fractality/1 removal consent\0"


class SigningKey:
    """An Ed25519 key pair made from a seed of 32 bytes."""

    __slots__ = ("_private", "public_key")

    def __init__(self, seed: bytes) -> None:
        self._private = ed25519.Ed25519PrivateKey.from_private_bytes(seed)
        self.public_key: Final = self._private.public_key().public_bytes_raw()

    def sign(self, domain: Domain, message: bytes) -> bytes:
        """Return the signature (64 bytes) of `message` in `domain`."""
        return self._private.sign(domain.value + message)


def verify_signature(
    domain: Domain, public_key: bytes, signature: bytes, message: bytes
) -> None:
    """Raise `ForgedError` unless the owner of the key signed `message` in `domain`."""
    try:
        _verifying_key(public_key).verify(signature, domain.value + message)
    except exceptions.InvalidSignature, ValueError:
        detail = "A signature is invalid; the signed message was dropped."
        raise ForgedError(detail) from None


def is_signature(
    domain: Domain, public_key: bytes, signature: bytes, message: bytes
) -> bool:
    """Whether the owner of the key signed `message` in `domain`."""
    try:
        verify_signature(domain, public_key, signature, message)
    except ForgedError:
        return False
    return True


@lru_cache(maxsize=256)
def _verifying_key(public_key: bytes) -> ed25519.Ed25519PublicKey:
    return ed25519.Ed25519PublicKey.from_public_bytes(public_key)


def hpke_public_key(seed: bytes) -> bytes:
    """Return the X25519 public key to which secrets for a device are sealed."""
    return (
        x25519.X25519PrivateKey.from_private_bytes(seed).public_key().public_bytes_raw()
    )


def seal_to(hpke_public: bytes, info: bytes, plain: bytes) -> bytes:
    """Encrypt `plain` so that only the owner of the HPKE key can open it.

    This is HPKE (RFC 9180) in base mode, which does not authenticate the sender. `info`
    names the purpose, and must be the same for opening. Raises `ForgedError` for an
    invalid public key.
    """
    try:
        key = x25519.X25519PublicKey.from_public_bytes(hpke_public)
        return _hpke().encrypt(plain, key, info=info)
    except ValueError:
        detail = "The public key of a device is invalid; nothing was encrypted for it."
        raise ForgedError(detail) from None


def open_sealed(hpke_seed: bytes, info: bytes, sealed: bytes) -> bytes:
    """Decrypt what `seal_to` sealed to the owner of `hpke_seed` with the same `info`.

    Raises `ForgedError` if it was sealed to another key or purpose, or was changed.
    """
    try:
        key = x25519.X25519PrivateKey.from_private_bytes(hpke_seed)
        return _hpke().decrypt(sealed, key, info=info)
    except exceptions.InvalidTag, ValueError:
        detail = "A message sealed to this device cannot be decrypted; it was dropped."
        raise ForgedError(detail) from None


def wrap_key(outer: bytes, label: str, context: bytes, key: bytes) -> bytes:
    """Return `key` sealed under the secret key `outer`.

    The encryption key is derived from `outer`, `label` and `context`. So the same three
    must never seal two different keys.
    """
    return seal_once(derive(outer, label, context=context), key)


def unwrap_key(outer: bytes, label: str, context: bytes, wrapped: bytes) -> bytes:
    """Return the key that `wrap_key` sealed, or raise `ForgedError`."""
    return open_once(derive(outer, label, context=context), wrapped)


@lru_cache(maxsize=1024)
def device_id(public_key: bytes) -> DeviceId:
    """Return the id of the device that signs with this key."""
    return DeviceId(hashlib.sha256(public_key).digest()[:_ID_BYTES])


@lru_cache(maxsize=1024)  # asked for every member with each envelope
def client_id(device: DeviceId) -> int:
    """Return the Yjs client id under which a device writes.

    It follows from the device's key, so that nobody can choose the id of another
    device. It is in a range of its own, so that no editor's id can be one.
    """
    digest = hashlib.sha256(b"fractality/1 client id\0" + device).digest()
    return FIRST_DEVICE_CLIENT + int.from_bytes(digest[:6])


def person_id(public_key: bytes) -> PersonId:
    """Return the id of the person who signs with this key."""
    return PersonId(hashlib.sha256(public_key).digest()[:_ID_BYTES])


def derive(
    secret: bytes, label: str, *, context: bytes = b"", salt: bytes = b""
) -> bytes:
    """Derive a key of 32 bytes from `secret` by HKDF-SHA256 (RFC 5869).

    Different labels, contexts or salts give unrelated keys. A label holds no zero byte,
    as a zero byte separates label and context.
    """
    info = f"fractality/1 {label}\0".encode() + context
    return hkdf.HKDF(
        algorithm=hashes.SHA256(), length=KEY_BYTES, salt=salt, info=info
    ).derive(secret)


class PersonKeys(Confidential, frozen=True):
    """The keys derived from the 24 words of a person."""

    signing_key: SigningKey
    """Signs enrolments of devices. No device stores it."""
    secret: bytes
    """The secret that all devices of the person store."""
    recovery_seed: bytes
    """Opens the keys of every epoch of the person's space. No device stores it."""


def person_keys(entropy: bytes) -> PersonKeys:
    """Return the keys of a person from the entropy (32 bytes) of their 24 words."""
    root = derive(entropy, "root key")
    return PersonKeys(
        signing_key=SigningKey(derive(root, "person signing key")),
        secret=derive(root, "person secret"),
        recovery_seed=derive(root, "recovery key"),
    )


class Argon2idCost(msgspec.Struct, frozen=True):
    """The cost of one guess of a passphrase."""

    memory_kib: int
    iterations: int
    lanes: int


RECOMMENDED_COST: Final = Argon2idCost(memory_kib=64 * 1024, iterations=3, lanes=4)
"""The second recommendation of RFC 9106. It takes about 0.8 s on a small machine."""


def passphrase_key(passphrase: str, salt: bytes, cost: Argon2idCost) -> bytes:
    """Derive a key of 32 bytes from a passphrase by Argon2id (RFC 9106).

    The text is normalised to Unicode NFC first, as keyboards encode "é" differently.
    """
    text = unicodedata.normalize("NFC", passphrase)
    function = argon2.Argon2id(
        salt=salt,
        length=KEY_BYTES,
        iterations=cost.iterations,
        lanes=cost.lanes,
        memory_cost=cost.memory_kib,
    )
    return function.derive(text.encode("utf-8", "surrogatepass"))
