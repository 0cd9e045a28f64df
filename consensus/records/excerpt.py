"""Encodes, checks and signs excerpts: the short texts that accompany posts' titles.

Specification: docs/protocol/excerpt.md. Rules of this file:

1. The encoding is canonical, and the checks depend on the record only, as for a
   contribution. They use no table of Unicode, whose versions differ.
2. An excerpt names its post by id and sequence. So a device that lacks the post can
   tell whether it is still to come or was replaced.
"""

import hashlib
import re
from collections.abc import Callable, Sequence
from typing import Annotated, Final, Literal, Protocol

import msgspec

from consensus.errors import ContributionFault, InvalidRecordError
from consensus.records.contribution import (
    REFERENCE_BYTES,
    Author,
    Contribution,
    Reference,
    form_error,
)
from consensus.records.published_text import refuse_direction_controls
from crdt.decoding import Bytes32
from crdt.errors import InvalidError
from crdt.keys.crypto import Domain, SigningKey, verify_signature
from fractality_client.messages import Message

VERSION: Final = 1
MAX_EXCERPT_BYTES: Final = 2000
MAX_LINKS: Final = 64
MAX_EXCERPT_RECORD_BYTES: Final = 3328
"""More than any record needs; longer ones are refused before decoding."""
POST_IN_RECORD: Final = slice(90, 122)
"""Where the id of the post is in every record: all before it has a fixed size."""
CONTROLS: Final = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\ud800-\udfff]")
"""All control characters but tab and line feed, and surrogates, which are not UTF-8."""

type WireReference = Annotated[
    bytes, msgspec.Meta(min_length=REFERENCE_BYTES, max_length=REFERENCE_BYTES)
]


class Excerpt(msgspec.Struct, frozen=True):
    """A valid excerpt record; its signature is stored and checked separately."""

    circle: bytes
    author: Author
    reference: Reference
    sequence: int
    post: bytes
    """The id of the contribution that it belongs to."""
    post_sequence: int
    text: str
    parent: Reference | None
    """The author's post above this one in a hierarchy; it may be withdrawn by now."""
    links: tuple[Reference, ...]
    encoded: bytes
    id: bytes
    """SHA-256 of `encoded`."""

    @property
    def is_empty(self) -> bool:
        """Whether this record only withdraws an earlier excerpt."""
        return not self.text and self.parent is None and not self.links


class _Wire(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    version: Literal[1]
    circle: Bytes32
    author: Bytes32
    reference: WireReference
    post: Bytes32
    post_sequence: int
    sequence: int
    text: str
    parent: WireReference | None
    links: Annotated[tuple[WireReference, ...], msgspec.Meta(max_length=MAX_LINKS)]


class _TextWire(Protocol):
    @property
    def sequence(self) -> int: ...
    @property
    def post_sequence(self) -> int: ...
    @property
    def text(self) -> str: ...


def check_excerpt_text(text: str) -> None:
    """Raise `InvalidError` unless `text` may be the text of an excerpt."""
    if found := CONTROLS.search(text):
        detail = Message(
            "circle.excerpt_control",
            "character {position} is a control character ({code}), which an excerpt"
            " cannot have: remove it",
            position=found.start() + 1,
            code=f"U+{ord(found[0]):04X}",
        )
        raise InvalidError("excerpt", detail)
    if (size := len(text.encode())) > MAX_EXCERPT_BYTES:
        detail = Message(
            "circle.excerpt_too_long",
            "it has {size} bytes, and an excerpt can have {most}: shorten it",
            size=size,
            most=MAX_EXCERPT_BYTES,
        )
        raise InvalidError("excerpt", detail)
    refuse_direction_controls(text, "excerpt")


def write_excerpt(
    post: Contribution,
    sequence: int,
    text: str,
    parent: Reference | None = None,
    links: Sequence[Reference] = (),
) -> Excerpt:
    """Return the excerpt of a post; raises `InvalidRecordError`."""
    wire = _Wire(
        version=VERSION,
        circle=post.circle,
        author=post.author,
        reference=post.reference,
        post=post.id,
        post_sequence=post.sequence,
        sequence=sequence,
        text=text,
        parent=parent,
        links=tuple(links),
    )
    return decode_excerpt(msgspec.msgpack.encode(wire))


def decode_excerpt(encoded: bytes) -> Excerpt:
    """Decode and check an excerpt.

    Raises `InvalidRecordError`, also if `encoded` is not the canonical encoding.
    """
    wire = decode_text_record(
        encoded, _DECODER, "An excerpt", MAX_EXCERPT_RECORD_BYTES, check_excerpt_text
    )
    links = set(wire.links)
    if len(links) < len(wire.links) or wire.reference in {wire.parent, *links}:
        detail = "An excerpt repeats a link, or refers to its own post"
        raise InvalidRecordError(ContributionFault.FORM, detail)
    return Excerpt(
        circle=wire.circle,
        author=wire.author,
        reference=wire.reference,
        sequence=wire.sequence,
        post=wire.post,
        post_sequence=wire.post_sequence,
        text=wire.text,
        parent=wire.parent,
        links=wire.links,
        encoded=encoded,
        id=hashlib.sha256(encoded).digest(),
    )


def sign_excerpt(author: SigningKey, excerpt: Excerpt) -> bytes:
    """Return the author's signature (64 bytes) of a record."""
    return author.sign(Domain.EXCERPT, excerpt.encoded)


def verify_excerpt(excerpt: Excerpt, signature: bytes) -> None:
    """Raise `ForgedError` unless the author signed the record."""
    verify_signature(Domain.EXCERPT, excerpt.author, signature, excerpt.encoded)


def decode_text_record[Decoded: _TextWire](
    encoded: bytes,
    decoder: msgspec.msgpack.Decoder[Decoded],
    noun: str,
    most_bytes: int,
    check_text: Callable[[str], None],
) -> Decoded:
    """Decode a record with Markdown; check its size, sequences, text and encoding.

    Raises `InvalidRecordError`, whose message begins with `noun`.
    """
    if len(encoded) > most_bytes:
        detail = f"{noun} is larger than any can be"
        raise InvalidRecordError(ContributionFault.SIZE, detail)
    try:
        wire = decoder.decode(encoded)
    except msgspec.DecodeError, UnicodeDecodeError:
        raise form_error(encoded, noun, VERSION) from None
    if min(wire.sequence, wire.post_sequence) < 0:
        detail = f"{noun}'s sequence is below 0"
        raise InvalidRecordError(ContributionFault.SEQUENCE, detail)
    try:
        check_text(wire.text)
    except InvalidError:
        detail = f"{noun}'s text is too long or has control characters"
        raise InvalidRecordError(ContributionFault.TEXT, detail) from None
    if msgspec.msgpack.encode(wire) != encoded:
        detail = f"{noun} is not in its only valid encoding"
        raise InvalidRecordError(ContributionFault.ENCODING, detail)
    return wire


_DECODER: Final = msgspec.msgpack.Decoder(_Wire)
