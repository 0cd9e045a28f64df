"""Asks another device of the person for the statements of the roster, and answers.

The new device knows an address, but not which device answers there. So the question is
encrypted with the person secret. It contains an enrolment, which only the 24 words can
give, and the answer is sealed to the enrolled device. Specification:
docs/protocol/signalling.md, "Recovery".
"""

import asyncio
import secrets
from collections.abc import Iterator
from typing import Annotated, Final

import msgspec

from crdt.decoding import read_msgpack
from crdt.errors import PeerError
from crdt.ids import DeviceId
from crdt.keys.crypto import (
    KEY_BYTES,
    PersonKeys,
    derive,
    device_id,
    open_once,
    open_sealed,
    seal_once,
    seal_to,
)
from crdt.keys.identity import Enrolment, Identity, verify_enrolment
from crdt.roster.roster import Roster
from crdt.roster.statement import Statement, read_statement
from daemon.sync.connections.shown_statements import (
    COMPLAINT,
    MAX_HASHES,
    Heads,
    decode_answered,
    lacking,
)
from daemon.sync.recovery.source import FoundStatements, NothingFoundError
from fractality_client.messages import Message
from transport.addresses import Address
from transport.dialing.endpoint import PostError, post
from transport.space_sync.frames import MAX_STATEMENTS

HANDLER_NAME: Final = "recover"
"""The name of the endpoint's handler for recovery requests."""

_REPEATS: Final = 5
_REPEAT_SECONDS: Final = 1.0
"""The delay before a retry, since the endpoint limits concurrent requests."""
_DEVICE_BYTES: Final = 16
_ANSWERED: Final = b"fractality/1 recovery answer\0"


class RecoveryQuestion(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    """The enrolment of the new device, and the newest statements that it has."""

    version: Annotated[int, msgspec.Meta(ge=1, le=1)]
    enrolment: Enrolment
    heads: Heads


async def ask_device(
    address: Address, person: PersonKeys, identity: Identity
) -> FoundStatements:
    """Return the statements that the device at this address has.

    Raises `NothingFoundError` if it does not answer.
    """
    found, answering = dict[bytes, Statement](), DeviceId(b"")
    while len(found) < MAX_STATEMENTS:
        asked = _question(person, identity, found)
        try:
            reply = await _posted(address, asked, _REPEATS if found else 1)
            answering, new = _read(identity, reply)
        except (PostError, PeerError) as error:
            message = Message(
                "recovery.no_device",
                "No device that belongs to this recovery phrase answers at {address}."
                " Nothing was changed here. Is Fractality running there? 'fractality"
                " pair' shows its address.",
                address=address,
            )
            raise NothingFoundError(message) from error
        known = len(found)
        found |= {statement.hash: statement for statement in new}
        if len(found) == known:
            break
    encoded = tuple(statement.encoded for statement in found.values())
    return FoundStatements(encoded, ((answering, str(address)),))


def answer_recovery(identity: Identity, roster: Roster, asked: bytes) -> bytes | None:
    """Return the sealed statements for a new device; None if it gets no answer."""
    own = roster.member(identity.device)
    salt, sealed = asked[:KEY_BYTES], asked[KEY_BYTES:]
    try:
        plain = open_once(_key(identity.person_secret, salt), sealed)
        question = read_msgpack(_DECODER, plain, COMPLAINT)
        verify_enrolment(question.enrolment)
    except PeerError:
        return None
    enrolment = question.enrolment
    is_own = enrolment.person_public_key == identity.person_public_key
    if not is_own or own is None or own.is_removed:
        return None
    device = device_id(enrolment.device_public_key)
    member = roster.member(device)
    is_removed = member is not None and member.is_removed
    shown = lacking(
        roster.statements, frozenset(question.heads), device if is_removed else None
    )
    info = _ANSWERED + device
    return seal_to(enrolment.hpke_public_key, info, identity.device + shown)


def _question(
    person: PersonKeys, identity: Identity, found: dict[bytes, Statement]
) -> bytes:
    if identity.enrolment is None:
        raise ValueError("a device that was made from the words has an enrolment")
    named = {parent for statement in found.values() for parent in statement.parents}
    heads = sorted(found.keys() - named)[:MAX_HASHES]
    question = RecoveryQuestion(1, identity.enrolment, tuple(heads))
    salt = secrets.token_bytes(KEY_BYTES)
    return salt + seal_once(_key(person.secret, salt), msgspec.msgpack.encode(question))


def _read(identity: Identity, reply: bytes) -> tuple[DeviceId, Iterator[Statement]]:
    """Return which device answered, and its statements. Raises a `PeerError`."""
    plain = open_sealed(identity.hpke_seed, _ANSWERED + identity.device, reply)
    answered = decode_answered(plain[_DEVICE_BYTES:])
    return DeviceId(plain[:_DEVICE_BYTES]), map(read_statement, answered.statements)


async def _posted(address: Address, asked: bytes, tries: int) -> bytes:
    while True:
        try:
            return await post(address, HANDLER_NAME, asked)
        except PostError:
            tries -= 1
            if not tries:
                raise
        await asyncio.sleep(_REPEAT_SECONDS)


def _key(person_secret: bytes, salt: bytes) -> bytes:
    return derive(person_secret, "recovery question", context=salt)


_DECODER: Final = msgspec.msgpack.Decoder(RecoveryQuestion)
