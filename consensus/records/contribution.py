"""Encodes, checks and signs contributions: texts that persons publish to a circle.

Specification: docs/protocol/consensus.md. Rules of this file:

1. The encoding is canonical: one content has exactly one. The hash of the bytes is the
   record's id, so the received bytes are kept and never encoded again.
2. The checks depend on the record only, not on clocks or settings. So a record is valid
   on every device or on none. Other code checks that its author is a member.
"""

import hashlib
from enum import IntEnum
from typing import Annotated, Final, Literal

import msgspec

from consensus.errors import ContributionFault, InvalidRecordError
from consensus.model_tag import TAG_BYTES
from consensus.records.published_text import check_text
from crdt.decoding import is_of_later_version
from crdt.errors import ConflictError
from crdt.keys.crypto import Domain, SigningKey, verify_signature
from fractality_client.messages import Message

VERSION: Final = 1
CIRCLE_BYTES: Final = 32
AUTHOR_BYTES: Final = 32
REFERENCE_BYTES: Final = 16
MAX_RECORD_BYTES: Final = 1024
"""More than any record needs; longer ones are refused before decoding."""
MAX_SEQUENCE: Final = 2**64 - 1
MAX_EPOCH: Final = 2**32 - 1
SECONDS_OF_AN_EPOCH: Final = 604_800
LARGEST: Final = 127
"""The largest magnitude among the components of every quantised vector."""
MOST_RETRACTION_BYTES: Final = 128
"""The maximum size of a retraction; all other records are longer."""


class Operation(IntEnum):
    """Whether a record publishes a text of a node or takes it back."""

    CONTRIBUTE = 0
    RETRACT = 1


type Author = bytes
"""The key of a person in a circle (32 bytes)."""
type Reference = bytes
"""An author's pseudonymous id for the node that a contribution came from (16 bytes)."""


class Contribution(msgspec.Struct, frozen=True):
    """A valid post or retraction; its signature is stored and checked separately."""

    circle: bytes
    author: Author
    reference: Reference
    sequence: int
    operation: Operation
    text: str
    model: bytes
    vector: bytes
    """Signed integers of one byte each; empty in a retraction. The rule of the circle
    says how many there must be, which is not checked here."""
    epoch: int
    encoded: bytes
    id: bytes
    """SHA-256 of `encoded`."""

    @property
    def is_live(self) -> bool:
        """Whether it publishes a text, and is not a retraction."""
        return self.operation is Operation.CONTRIBUTE


class _Wire(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    version: Literal[1]
    circle: Annotated[
        bytes, msgspec.Meta(min_length=CIRCLE_BYTES, max_length=CIRCLE_BYTES)
    ]
    author: Annotated[
        bytes, msgspec.Meta(min_length=AUTHOR_BYTES, max_length=AUTHOR_BYTES)
    ]
    reference: Annotated[
        bytes, msgspec.Meta(min_length=REFERENCE_BYTES, max_length=REFERENCE_BYTES)
    ]
    sequence: int
    operation: Operation
    text: str
    model: bytes
    vector: bytes
    epoch: Annotated[int, msgspec.Meta(ge=0, le=MAX_EPOCH)]


def contribute(
    circle: bytes,
    author: Author,
    reference: Reference,
    sequence: int,
    *,
    text: str,
    model: bytes,
    vector: bytes,
    epoch: int,
) -> Contribution:
    """Return the unsigned record of a post; `epoch` is its week number."""
    return _write(
        _Wire(
            version=VERSION,
            circle=circle,
            author=author,
            reference=reference,
            sequence=sequence,
            operation=Operation.CONTRIBUTE,
            text=text,
            model=model,
            vector=vector,
            epoch=epoch,
        )
    )


def retract(
    circle: bytes,
    author: Author,
    reference: Reference,
    sequence: int,
    *,
    model: bytes,
    epoch: int,
) -> Contribution:
    """Return the record by which `author` withdraws the text of `reference`."""
    return _write(
        _Wire(
            version=VERSION,
            circle=circle,
            author=author,
            reference=reference,
            sequence=sequence,
            operation=Operation.RETRACT,
            text="",
            model=model,
            vector=b"",
            epoch=epoch,
        )
    )


def without_encoding(contribution: Contribution) -> Contribution:
    """Return a contribution without its encoded bytes, which are half of its memory."""
    return msgspec.structs.replace(contribution, encoded=b"")


def epoch_at(now_ms: int) -> int:
    """Return the week of a time in ms since 1970, as records store it."""
    return now_ms // (SECONDS_OF_AN_EPOCH * 1000)


def epoch_start_ms(epoch: int) -> int:
    """Return when a week begins, in ms since 1970."""
    return epoch * SECONDS_OF_AN_EPOCH * 1000


def shown_since_ms(epoch: int, now_ms: int) -> int:
    """Return the start of a week, capped at `now_ms`: authors can claim a
    future week.
    """
    return min(epoch_start_ms(epoch), now_ms)


def next_sequence(largest: int) -> int:
    """Return the sequence after the author's largest one that this device knows.

    Raises `ConflictError` if the numbers are used up.
    """
    if largest >= MAX_SEQUENCE:
        detail = Message(
            "circle.sequence_exhausted",
            "One of your records has the highest possible number, so you cannot"
            " publish anything more to this circle. What you published before stays.",
        )
        raise ConflictError(detail)
    return largest + 1


def decode_contribution(encoded: bytes) -> Contribution:
    """Decode and check a contribution.

    Raises `InvalidRecordError`, also if `encoded` is not the canonical encoding.
    """
    if len(encoded) > MAX_RECORD_BYTES:
        detail = "A record is larger than any can be"
        raise InvalidRecordError(ContributionFault.SIZE, detail)
    try:
        wire = _DECODER.decode(encoded)
    except (msgspec.DecodeError, UnicodeDecodeError) as error:
        raise _undecodable(encoded, str(error)) from None
    if wire.sequence < 0:
        detail = "A record's sequence is below 0"
        raise InvalidRecordError(ContributionFault.SEQUENCE, detail)
    if len(wire.model) != TAG_BYTES:
        detail = f"A record's model tag has not {TAG_BYTES} bytes"
        raise InvalidRecordError(ContributionFault.MODEL, detail)
    if msgspec.msgpack.encode(wire) != encoded:
        detail = "A record is not in its only valid encoding"
        raise InvalidRecordError(ContributionFault.ENCODING, detail)
    if wire.operation is Operation.RETRACT:
        if wire.text or wire.vector:
            detail = "A retraction has a text or a vector"
            raise InvalidRecordError(ContributionFault.FORM, detail)
    else:
        check_text(wire.text)
        _check_vector(wire.vector)
    return Contribution(
        circle=wire.circle,
        author=wire.author,
        reference=wire.reference,
        sequence=wire.sequence,
        operation=wire.operation,
        text=wire.text,
        model=wire.model,
        vector=wire.vector,
        epoch=wire.epoch,
        encoded=encoded,
        id=hashlib.sha256(encoded).digest(),
    )


def sign_contribution(author: SigningKey, contribution: Contribution) -> bytes:
    """Return the author's signature (64 bytes) of a record."""
    return author.sign(Domain.CONTRIBUTION, contribution.encoded)


def verify_contribution(contribution: Contribution, signature: bytes) -> None:
    """Raise `ForgedError` unless the author signed the record."""
    verify_signature(
        Domain.CONTRIBUTION, contribution.author, signature, contribution.encoded
    )


def _write(wire: _Wire) -> Contribution:
    return decode_contribution(msgspec.msgpack.encode(wire))


def _check_vector(vector: bytes) -> None:
    """Check that the largest magnitude in a vector is 127."""
    found = set(vector)
    # As bytes, 127 is 0x7f, -127 is 0x81; 0x80 would be -128.
    if 0x80 in found or not found & {0x7F, 0x81}:
        detail = f"The largest magnitude in a record's vector is not {LARGEST}"
        raise InvalidRecordError(ContributionFault.VECTOR, detail)


def _undecodable(encoded: bytes, message: str) -> InvalidRecordError:
    """Return the error for a record that msgspec refuses with `message`."""
    # Since msgspec 0.23 nothing else tells wrong UTF-8 from a wrong form.
    if "utf-8" in message.lower():
        detail = "A record's text is not UTF-8"
        return InvalidRecordError(ContributionFault.UTF8, detail)
    return form_error(encoded, "A record", VERSION)


def form_error(encoded: bytes, what: str, version: int) -> InvalidRecordError:
    """Return the error for bytes that do not decode; `what` is, say, "A vote"."""
    if is_of_later_version(encoded, version):
        detail = f"{what} is of a later version: update this program to read it"
        return InvalidRecordError(ContributionFault.VERSION, detail)
    return InvalidRecordError(
        ContributionFault.FORM, f"{what} does not follow its format"
    )


_DECODER: Final = msgspec.msgpack.Decoder(_Wire)
