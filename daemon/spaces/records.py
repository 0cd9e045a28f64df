"""The records of a person's shared spaces, as fields of the personal shared state node.

Specification: docs/protocol/memberships.md. Rule: any own device can write any field,
so a device's record counts only with the signatures of both its keys.
"""

import base64
from functools import lru_cache
from typing import Annotated, Final, Literal

import msgspec
from msgspec.structs import replace

from crdt.errors import FractalityError
from crdt.graph.origin import PROGRAM
from crdt.graph.records import Metadata
from crdt.ids import (
    DeviceId,
    SpaceId,
    format_id,
    parse_id,
)
from crdt.keys.crypto import SEALED_KEY_BYTES, Domain, device_id, verify_signature
from crdt.keys.identity import Identity
from crdt.roster.member_requests import (
    applicant_of,
    device_of_key,
    is_key_of,
    member_key,
)
from crdt.roster.roster import Roster
from crdt.roster.statement import removal_consent

_DEVICE: Final = f"{PROGRAM}space/"
_SIGNATURE_BYTES: Final = 64


class DeviceRecord(msgspec.Struct, frozen=True, omit_defaults=True):
    """One device of the person in one space."""

    name: str
    member: str
    state: Literal["asking", "joined", "out"]
    key: bytes = b""
    """The device's public identity in the space, as `member_key` encodes it."""
    proof: bytes = b""
    """The signature of the record's field name, made with `key`."""
    removal_consent: bytes = b""
    """It lets the person's other devices remove this one without an admin."""
    spreads: bool = False
    is_recovered: bool = False
    """Whether the device still relies on a lost device's key, which may be revoked."""
    sent: Annotated[int, msgspec.Meta(ge=0)] = 0
    """For a device that left, the sequence of its last envelope that another device
    has.
    """
    escrow: bytes = b""
    escrow_tag: bytes = b""
    """A hash of the contacts in `escrow`, to detect when it must be renewed."""
    sealed_key: Annotated[bytes, msgspec.Meta(max_length=SEALED_KEY_BYTES)] = b""
    """The device's signing key in the space, sealed to the person's recovery key."""
    welcomes: dict[DeviceId, bytes] = {}
    """The sealed `SpaceAccess` for each added device that has not joined yet."""

    @property
    def device(self) -> DeviceId:
        """The device's id in the shared space."""
        return device_of_key(self.key)


def device_field(space: str, personal: DeviceId) -> str:
    """Return the shared state field name of a device's membership record."""
    return f"{_DEVICE}{space}/{format_id(personal)}"


def with_key(
    record: DeviceRecord, space: str, personal: DeviceId, identity: Identity
) -> DeviceRecord:
    """Return `record` with the device's key in the space, and proof of owning it."""
    field, space_id = device_field(space, personal).encode(), SpaceId(parse_id(space))
    return replace(
        record,
        key=member_key(identity, space_id, record.member),
        removal_consent=removal_consent(identity, space_id),
        proof=identity.signing_key().sign(Domain.SPACE_RECORD, field),
    )


def encode_device_record(record: DeviceRecord, space: str, own: Identity) -> Metadata:
    """Sign a membership record, and encode it as a field of the shared state node."""
    field, body = device_field(space, own.device), msgspec.msgpack.encode(record)
    signature = own.signing_key().sign(Domain.SPACE_RECORD, field.encode() + body)
    return {field: base64.b64encode(signature + body).decode()}


def decode_device_records(
    state: Metadata, personal: Roster
) -> dict[str, dict[DeviceId, DeviceRecord]]:
    """Return the valid records by space, and by present or former personal device."""
    found: dict[str, dict[DeviceId, DeviceRecord]] = {}
    authors = {format_id(device): each for device, each in personal.members.items()}
    for field, value in state.items():
        if field.startswith(_DEVICE) and isinstance(value, str):
            space, _, device = field.removeprefix(_DEVICE).partition("/")
            author = authors.get(device)
            if author and (record := _verified(space, author.public_key, value)):
                found.setdefault(space, {})[author.device] = record
    return found


@lru_cache(maxsize=256)
def _verified(space: str, author: bytes, value: str) -> DeviceRecord | None:
    field = device_field(space, device_id(author)).encode()
    try:
        space_id, signed = SpaceId(parse_id(space)), base64.b64decode(value)
        signature, body = signed[:_SIGNATURE_BYTES], signed[_SIGNATURE_BYTES:]
        verify_signature(Domain.SPACE_RECORD, author, signature, field + body)
        record = msgspec.msgpack.decode(body, type=DeviceRecord)
        key = applicant_of(record.key).public_key
        verify_signature(Domain.SPACE_RECORD, key, record.proof, field)
    except FractalityError, msgspec.DecodeError, ValueError, RecursionError:
        return None
    is_valid = is_key_of(record.key, space_id, record.member)
    return record if is_valid and format_id(space_id) == space else None
