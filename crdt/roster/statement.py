"""Encodes, signs, decodes and verifies the statements of a roster.

Specification: docs/protocol/roster.md. Rules of this file:

1. Each statement has one valid encoding, so that the hash of the bytes identifies it.
2. This file checks what needs no other statement: form, limits and signatures.
   `crdt/roster/rules.py` checks whether the author may make the statement, and
   `crdt/roster/causal_history.py` whether it is in effect.
"""

import hashlib
from collections.abc import Iterable
from typing import Annotated, Final, Literal

import msgspec

from crdt.decoding import Bytes16, Bytes32, Bytes64, read_record
from crdt.errors import ForgedError, InvalidError, MalformedError
from crdt.ids import DeviceId, SpaceId
from crdt.keys.crypto import (
    SIGNATURE_BYTES,
    Domain,
    SigningKey,
    device_id,
    is_signature,
    verify_signature,
)
from crdt.keys.identity import Identity, check_name, verify_enrolment
from crdt.roster.statement_kinds import (
    Add,
    Enrol,
    Epoch,
    FoundCircle,
    Grant,
    Remove,
    RemoveByEscrow,
    RemoveByPhrase,
    RemoveDevices,
    Rename,
    Rotate,
    StatementBody,
)
from crdt.vectors import NO_HASH

VERSION: Final = 1
MAX_STATEMENT_BYTES: Final = 64 * 1024
MAX_PARENTS: Final = 512
_SIGNATURE_FIELD_BYTES: Final = 2 + SIGNATURE_BYTES


class _Wire(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    version: Literal[1]
    space: Bytes16
    author_key: Bytes32
    parents: Annotated[tuple[Bytes32, ...], msgspec.Meta(max_length=MAX_PARENTS)]
    body: StatementBody
    signature: Bytes64


class Statement(msgspec.Struct, frozen=True):
    """A decoded statement."""

    hash: bytes
    """SHA-256 of `encoded`. It identifies the statement."""
    space: SpaceId
    author: DeviceId
    author_key: bytes
    parents: tuple[bytes, ...]
    """Hashes of the latest statements that the author knew (the heads of the graph)."""
    body: StatementBody
    encoded: bytes
    """The bytes from which it was decoded."""


class Applicant(msgspec.Struct, frozen=True):
    """What a device sends in order to be added to a roster."""

    public_key: bytes
    hpke_key: bytes
    name: str
    consent: bytes
    """The device's signature of `consent_message`."""


def apply_for(identity: Identity, space: SpaceId) -> Applicant:
    """Return this device's signed request to join a space."""
    message = consent_message(space, identity.public_key, identity.hpke_key)
    return Applicant(
        public_key=identity.public_key,
        hpke_key=identity.hpke_key,
        name=identity.device_name,
        consent=identity.signing_key().sign(Domain.CONSENT, message),
    )


def consent_message(space: SpaceId, public_key: bytes, hpke_key: bytes) -> bytes:
    """Return the bytes that a device signs to join. Each part has a fixed length."""
    return b"\x01" + space + public_key + hpke_key


def removal_message(
    space: SpaceId, author_key: bytes, parents: Iterable[bytes], body: Remove
) -> bytes:
    """Return the signed parts of a `RemoveByPhrase` or `RemoveByEscrow`."""
    removal = Remove(body.device, body.cut_sequence, body.cut_hash, body.epoch)
    return msgspec.msgpack.encode((space, author_key, sorted(parents), removal))


def is_countersigned(statement: Statement, public_key: bytes) -> bool:
    """Whether a statement is a removal with a second signature, by this key."""
    match body := statement.body:
        case (
            RemoveByPhrase(person_signature=signature)
            | RemoveByEscrow(device_signature=signature)
        ):
            signed = removal_message(
                statement.space, statement.author_key, statement.parents, body
            )
            return is_signature(Domain.PHRASE_REMOVAL, public_key, signature, signed)
        case _:
            return False


def removal_consent(identity: Identity, space: SpaceId) -> bytes:
    """Return the signature with which any member can remove this device."""
    return identity.signing_key().sign(Domain.REMOVAL_CONSENT, space)


def statement_hash(encoded: bytes) -> bytes:
    return hashlib.sha256(encoded).digest()


def sign_statement(
    space: SpaceId, author: SigningKey, parents: tuple[bytes, ...], body: StatementBody
) -> Statement:
    """Sign a statement. `parents` are hashes of the latest ones that `author` knows."""
    unsigned = _Wire(
        version=VERSION,
        space=space,
        author_key=author.public_key,
        parents=tuple(sorted(parents)),
        body=body,
        signature=bytes(SIGNATURE_BYTES),
    )
    signed = msgspec.msgpack.encode(unsigned)[:-_SIGNATURE_FIELD_BYTES]
    signature = author.sign(Domain.ROSTER, signed)
    return decode_statement(signed + msgspec.msgpack.encode(signature))


def decode_statement(encoded: bytes) -> Statement:
    """Decode a statement and verify its signatures.

    Raises `MalformedError`, or `ForgedError` for an invalid signature.
    """
    statement = read_statement(encoded)
    verify_statement(statement)
    return statement


def read_statement(encoded: bytes) -> Statement:
    """Decode a statement of which the signatures were or will be verified.

    Raises `MalformedError`.
    """
    wire = read_record(
        _DECODER,
        encoded,
        "A statement of a roster",
        version=VERSION,
        max_bytes=MAX_STATEMENT_BYTES,
    )
    if not _is_in_order(wire):
        detail = "A list in a statement of a roster is not sorted; it was dropped."
        raise MalformedError(detail)
    _check_body(wire)
    return Statement(
        hash=statement_hash(encoded),
        space=SpaceId(wire.space),
        author=device_id(wire.author_key),
        author_key=wire.author_key,
        parents=wire.parents,
        body=wire.body,
        encoded=encoded,
    )


def verify_statement(statement: Statement) -> None:
    """Raise `ForgedError` unless all signatures of a statement are valid."""
    signed = statement.encoded[:-_SIGNATURE_FIELD_BYTES]
    signature = statement.encoded[-SIGNATURE_BYTES:]
    verify_signature(Domain.ROSTER, statement.author_key, signature, signed)
    match statement.body:
        case Enrol(enrolment=enrolment):
            if enrolment.device_public_key != statement.author_key:
                detail = "A statement enrols a device that is not its author."
                raise ForgedError(detail)
            verify_enrolment(enrolment)
        case Add() as add:
            message = consent_message(statement.space, add.public_key, add.hpke_key)
            verify_signature(Domain.CONSENT, add.public_key, add.consent, message)
        case _:
            pass


def _is_in_order(wire: _Wire) -> bool:
    """Whether all lists are sorted and without duplicates."""
    lists: list[list[bytes]] = [list(wire.parents)]
    match wire.body:
        case (
            Enrol(epoch=Epoch() as epoch)
            | Remove(epoch=epoch)
            | Rotate(epoch=epoch)
            | FoundCircle(epoch=epoch)
        ):
            lists += [[key for key, _ in epoch.sealed]]
            lists += [[key for key, _ in epoch.previous]]
        case Grant(keys=keys):
            lists += [[key for key, _ in keys]]
        case RemoveDevices(devices=devices, kept=kept):
            lists += [list(devices), list(kept)]
        case _:
            pass
    return all(each == sorted(set(each)) for each in lists)


def _check_body(wire: _Wire) -> None:
    """Check names, and whether the statement contradicts itself."""
    body = wire.body
    is_founding = isinstance(body, FoundCircle) or (
        isinstance(body, Enrol) and body.epoch is not None
    )
    if is_founding == bool(wire.parents):
        detail = "A statement contradicts itself about being the first; it was dropped."
        raise MalformedError(detail)
    match body:
        case Add(name=str() as alias) | Rename(name=str() as alias):
            _verify_name(alias)
        case FoundCircle(name=name, alias=alias):
            _verify_name(name)
            _verify_name(alias)
        case Remove(cut=cut) if (cut.sequence == 0) != (cut.hash == NO_HASH):
            detail = "A statement has an invalid last envelope; it was dropped."
            raise MalformedError(detail)
        case _:
            pass


def _verify_name(name: str) -> None:
    try:
        check_name(name, "name")
    except InvalidError:
        detail = "A statement has an invalid name; it was dropped."
        raise MalformedError(detail) from None


_DECODER: Final = msgspec.msgpack.Decoder(_Wire)
