"""Encodes, checks and signs replies: members' answers to posts.

Specification: docs/protocol/reply.md. Rule: a reply names its post by author and
reference, so it outlasts a new title or text. Its validity depends on no other record.
"""

import hashlib
from typing import Annotated, Final, Literal

import msgspec

from consensus.records.contribution import REFERENCE_BYTES, Author, Reference
from consensus.records.excerpt import CONTROLS, WireReference, decode_text_record
from consensus.records.published_text import refuse_direction_controls
from crdt.decoding import Bytes32
from crdt.errors import InvalidError
from crdt.keys.crypto import Domain, SigningKey, verify_signature
from fractality_client.messages import Message

MAX_REPLY_BYTES: Final = 2_000
MAX_REPLY_RECORD_BYTES: Final = 2_240
"""More than any record needs; longer ones are refused before decoding."""
REPLIES_OF_AN_AUTHOR: Final = 1_000
SLOT_BYTES: Final = REFERENCE_BYTES
type _TimeMs = Annotated[int, msgspec.Meta(ge=0, lt=2**47)]
"""Its bound keeps a time within the years that a date can have."""


class ReplyRecord(
    msgspec.Struct,
    frozen=True,
    kw_only=True,
    array_like=True,
    forbid_unknown_fields=True,
):
    """A record without its signature. With the defaults, it withdraws a reply."""

    version: Literal[1] = 1
    circle: Bytes32
    author: Bytes32
    slot: WireReference
    sequence: int
    written_ms: _TimeMs = 0
    """The sequence of its first version, which an edit keeps."""
    post_author: Bytes32 = bytes(32)
    post_reference: WireReference = bytes(REFERENCE_BYTES)
    post_sequence: int = 0
    excerpt_sequence: Annotated[int, msgspec.Meta(ge=0)] = 0
    """With `post_sequence`, the version of the post that was answered."""
    text: str = ""

    @property
    def encoded(self) -> bytes:
        return msgspec.msgpack.encode(self)

    @property
    def id(self) -> bytes:
        """SHA-256 of `encoded`."""
        return hashlib.sha256(self.encoded).digest()

    @property
    def key(self) -> bytes:
        """The id that all versions of the reply share. A founder hides it by that."""
        named = self.author + self.slot + self.written_ms.to_bytes(8)
        return hashlib.sha256(b"fractality/1 reply key\0" + named).digest()


def post_key(author: Author, reference: Reference) -> bytes:
    """Return the id that all versions of a post share."""
    return hashlib.sha256(b"fractality/1 post key\0" + author + reference).digest()


def check_reply_text(text: str) -> None:
    """Raise `InvalidError` unless `text` may be the text of a reply."""
    if found := CONTROLS.search(text):
        detail = Message(
            "circle.reply_control",
            "character {position} is a control character ({code}), which a reply"
            " cannot have: remove it",
            position=found.start() + 1,
            code=f"U+{ord(found[0]):04X}",
        )
        raise InvalidError("text", detail)
    if (size := len(text.encode())) > MAX_REPLY_BYTES:
        detail = Message(
            "circle.reply_too_long",
            "it has {size} bytes, and a reply can have {most}: shorten it",
            size=size,
            most=MAX_REPLY_BYTES,
        )
        raise InvalidError("text", detail)
    refuse_direction_controls(text, "text")


def decode_reply(encoded: bytes) -> ReplyRecord:
    """Decode and check a reply.

    Raises `InvalidRecordError`, also if `encoded` is not the canonical encoding.
    """
    return decode_text_record(
        encoded, _DECODER, "A reply", MAX_REPLY_RECORD_BYTES, check_reply_text
    )


def sign_reply(author: SigningKey, reply: ReplyRecord) -> bytes:
    """Return the author's signature (64 bytes) of a record."""
    return author.sign(Domain.REPLY, reply.encoded)


def verify_reply(reply: ReplyRecord, signature: bytes) -> None:
    """Raise `ForgedError` unless the author signed the record."""
    verify_signature(Domain.REPLY, reply.author, signature, reply.encoded)


_DECODER: Final = msgspec.msgpack.Decoder(ReplyRecord)
