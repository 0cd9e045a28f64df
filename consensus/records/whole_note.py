"""Encodes, checks and signs whole notes: the full Markdown text behind an excerpt.

Specification: docs/protocol/whole-note.md. Rule: a whole note names its excerpt by id
and sequence. So each newer excerpt withdraws it.
"""

import hashlib
import re
from typing import Final, Literal

import msgspec

from consensus.records.contribution import REFERENCE_BYTES, Author, Reference
from consensus.records.excerpt import (
    CONTROLS,
    Excerpt,
    WireReference,
    decode_text_record,
)
from consensus.records.published_text import refuse_direction_controls
from crdt.decoding import Bytes32
from crdt.errors import InvalidError
from crdt.keys.crypto import Domain, SigningKey, verify_signature
from fractality_client.messages import Message

VERSION: Final = 1
MAX_WHOLE_NOTE_BYTES: Final = 16_000
MAX_WHOLE_NOTE_RECORD_BYTES: Final = 16_192
"""More than any record needs; longer ones are refused before decoding."""
POST_LINK: Final = re.compile(
    r"\[(?P<words>[^\[\]\n]*+)\]\(post:(?P<reference>[0-9a-f]{32})\)"
)
"""A link in a whole note, to another post of its author."""
_LINK_TARGET: Final = re.compile(rf"post:([0-9a-f]{{{2 * REFERENCE_BYTES}}})")


class WholeNote(msgspec.Struct, frozen=True):
    """A valid record; its signature is kept and checked separately."""

    circle: bytes
    author: Author
    reference: Reference
    excerpt: bytes
    """The id of the excerpt that it belongs to."""
    sequence: int
    """The sequence of the excerpt that the note belongs to."""
    post: bytes
    post_sequence: int
    text: str
    encoded: bytes
    id: bytes
    """SHA-256 of `encoded`."""


class _Wire(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    version: Literal[1]
    circle: Bytes32
    author: Bytes32
    reference: WireReference
    excerpt: Bytes32
    sequence: int
    post: Bytes32
    post_sequence: int
    text: str


def check_whole_note_text(text: str) -> None:
    """Raise `InvalidError` unless `text` may be the text of a whole note."""
    if found := CONTROLS.search(text):
        detail = Message(
            "circle.whole_note_control",
            "character {position} is a control character ({code}), which a posted note"
            " cannot have: remove it",
            position=found.start() + 1,
            code=f"U+{ord(found[0]):04X}",
        )
        raise InvalidError("whole", detail)
    if (size := len(text.encode())) > MAX_WHOLE_NOTE_BYTES:
        detail = Message(
            "circle.whole_note_too_long",
            "it has {size} bytes, and a whole note can have {most}: post its excerpt",
            size=size,
            most=MAX_WHOLE_NOTE_BYTES,
        )
        raise InvalidError("whole", detail)
    refuse_direction_controls(text, "whole")


def linked_references(text: str) -> set[Reference]:
    """Return the references that a whole note's text names as `post:HEX`."""
    return {bytes.fromhex(each) for each in _LINK_TARGET.findall(text)}


def without_post_links(text: str) -> str:
    """Return a whole note's text with the words of its links in their places."""
    return POST_LINK.sub(r"\g<words>", text)


def write_whole_note(excerpt: Excerpt, text: str) -> WholeNote:
    """Return the whole note behind an excerpt; raises `InvalidRecordError`."""
    wire = _Wire(
        version=VERSION,
        circle=excerpt.circle,
        author=excerpt.author,
        reference=excerpt.reference,
        excerpt=excerpt.id,
        sequence=excerpt.sequence,
        post=excerpt.post,
        post_sequence=excerpt.post_sequence,
        text=text,
    )
    return decode_whole_note(msgspec.msgpack.encode(wire))


def decode_whole_note(encoded: bytes) -> WholeNote:
    """Decode and check a whole note.

    Raises `InvalidRecordError`, also if `encoded` is not the canonical encoding.
    """
    wire = decode_text_record(
        encoded,
        _DECODER,
        "A whole note",
        MAX_WHOLE_NOTE_RECORD_BYTES,
        check_whole_note_text,
    )
    return WholeNote(
        circle=wire.circle,
        author=wire.author,
        reference=wire.reference,
        excerpt=wire.excerpt,
        sequence=wire.sequence,
        post=wire.post,
        post_sequence=wire.post_sequence,
        text=wire.text,
        encoded=encoded,
        id=hashlib.sha256(encoded).digest(),
    )


def sign_whole_note(author: SigningKey, note: WholeNote) -> bytes:
    """Return the author's signature (64 bytes) of a record."""
    return author.sign(Domain.WHOLE_NOTE, note.encoded)


def verify_whole_note(note: WholeNote, signature: bytes) -> None:
    """Raise `ForgedError` unless the author signed the record."""
    verify_signature(Domain.WHOLE_NOTE, note.author, signature, note.encoded)


_DECODER: Final = msgspec.msgpack.Decoder(_Wire)
