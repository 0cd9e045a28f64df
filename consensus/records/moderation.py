"""Encodes, checks and signs moderation records: the decisions of a circle's founders.

Specification: docs/protocol/moderation.md. As for contributions, the encoding is
canonical, the hash of the bytes is the record's id, and a record is valid on every
device or on none. Other code checks that its author is a founder.
"""

import hashlib
from collections.abc import Callable, Iterable
from enum import StrEnum
from typing import Annotated, Final, Literal

import msgspec

from consensus.errors import ContributionFault, InvalidRecordError
from consensus.records.contribution import (
    Author,
    Contribution,
    Reference,
    decode_contribution,
    form_error,
)
from consensus.records.published_text import check_text
from crdt.decoding import Bytes16, Bytes32
from crdt.keys.crypto import Domain, SigningKey, verify_signature

VERSION: Final = 1
MAX_MODERATION_BYTES: Final = 4_608
"""More than any record needs; longer ones are refused before decoding."""
DECISIONS_OF_A_FOUNDER: Final = 8_192
"""How many records of a founder are kept."""
MAX_DESCRIPTION_BYTES: Final = 4_000
CODE_HASH_BYTES: Final = 16
CODES_OF_A_RECORD: Final = 250


class GuestAccess(StrEnum):
    """What a guest needs in order to vote."""

    LINK = "link"
    CODES = "codes"
    """The link and a one-time code."""


class _Decision(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    pass


class SetQuestion(_Decision, frozen=True, tag=0):
    """Sets the circle's question and description. Either may be empty."""

    question: str
    description: str


class HideText(_Decision, frozen=True, tag=1):
    """Hides a reply or another text by its id, or shows it again."""

    text_id: Bytes32
    is_hidden: bool


class AcceptText(_Decision, frozen=True, tag=2):
    """Puts a text that a guest proposed to the vote."""

    text: str


class SetGuestRound(_Decision, frozen=True, tag=3):
    """Opens, changes or closes the round for guests."""

    access: GuestAccess
    is_open: bool
    is_report_public: bool


class IssueCodes(_Decision, frozen=True, tag=4):
    """Adds one-time codes for guests."""

    hashes: Annotated[
        bytes,
        msgspec.Meta(
            min_length=CODE_HASH_BYTES, max_length=CODES_OF_A_RECORD * CODE_HASH_BYTES
        ),
    ]
    """The hashes of the codes, concatenated."""


class HidePost(_Decision, frozen=True, tag=5):
    """Hides a post under whichever title it has, or shows it again."""

    author: Bytes32
    reference: Bytes16
    is_hidden: bool


class KeepPost(_Decision, frozen=True, tag=6):
    """Keeps a former admin's post in the guests' round, with its id and its votes."""

    contribution: bytes
    """The post's record, so that its text cannot differ from the one voted on."""


type Decision = (
    SetQuestion
    | HideText
    | AcceptText
    | SetGuestRound
    | IssueCodes
    | HidePost
    | KeepPost
)


class ModerationRecord(msgspec.Struct, frozen=True):
    """A valid record; its signature is kept and checked separately."""

    circle: bytes
    author: Author
    sequence: int
    decision: Decision
    encoded: bytes
    id: bytes
    """SHA-256 of `encoded`."""

    @property
    def slot(self) -> bytes:
        """The last-writer-wins key: a hash of the setting or text decided on."""
        return slot_of(self.decision)


class Moderation(msgspec.Struct, frozen=True):
    """The moderation decisions in force in a circle."""

    question: str = ""
    description: str = ""
    hidden: frozenset[bytes] = frozenset()
    """Ids of contributions and of accepted texts, which need not exist any more."""
    accepted: dict[bytes, str] = {}
    """Guests' texts by their ids, including hidden ones."""
    guest_round: SetGuestRound | None = None
    """The settings of the guests' round; None until a founder opens it."""
    code_hashes: frozenset[bytes] = frozenset()
    hidden_posts: frozenset[tuple[Author, Reference]] = frozenset()
    kept_posts: tuple[Contribution, ...] = ()
    """The posts of former admins that stay in the guests' round."""

    def with_posts(
        self, current_id: Callable[[Author, Reference], bytes | None]
    ) -> Moderation:
        """Return the decisions with the current ids of `hidden_posts` in `hidden`."""
        ids = (current_id(author, reference) for author, reference in self.hidden_posts)
        return msgspec.structs.replace(
            self, hidden=self.hidden.union(filter(None, ids))
        )


class _Wire(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    version: Literal[1]
    circle: Bytes32
    author: Bytes32
    sequence: int
    decision: Decision


def decide(
    circle: bytes, author: Author, sequence: int, decision: Decision
) -> ModerationRecord:
    """Return the record of a founder's decision. Raises `InvalidRecordError`."""
    wire = _Wire(VERSION, circle, author, sequence, decision)
    return decode_moderation(msgspec.msgpack.encode(wire))


def decode_moderation(encoded: bytes) -> ModerationRecord:
    """Decode and check a record.

    Raises `InvalidRecordError`, also if `encoded` is not the canonical encoding.
    """
    if len(encoded) > MAX_MODERATION_BYTES:
        detail = "A moderation record is larger than any can be"
        raise InvalidRecordError(ContributionFault.SIZE, detail)
    try:
        wire = _DECODER.decode(encoded)
    except msgspec.DecodeError, UnicodeDecodeError:
        raise form_error(encoded, "A moderation record", VERSION) from None
    if wire.sequence < 0:
        detail = "A moderation record's sequence is below 0"
        raise InvalidRecordError(ContributionFault.SEQUENCE, detail)
    _check(wire.decision)
    if msgspec.msgpack.encode(wire) != encoded:
        detail = "A moderation record is not in its only valid encoding"
        raise InvalidRecordError(ContributionFault.ENCODING, detail)
    id_ = hashlib.sha256(encoded).digest()
    return ModerationRecord(
        wire.circle, wire.author, wire.sequence, wire.decision, encoded, id_
    )


def sign_moderation(author: SigningKey, record: ModerationRecord) -> bytes:
    """Return the author's signature (64 bytes) of a record."""
    return author.sign(Domain.MODERATION, record.encoded)


def verify_moderation(record: ModerationRecord, signature: bytes) -> None:
    """Raise `ForgedError` unless the author signed the record."""
    verify_signature(Domain.MODERATION, record.author, signature, record.encoded)


def guest_text_id(text: str) -> bytes:
    """Return the id of a text that a guest proposed."""
    return hashlib.sha256(b"fractality/1 guest text\0" + text.encode()).digest()


def slot_of(decision: Decision) -> bytes:
    """Return a decision's last-writer-wins key: a SHA-256 of its setting or text."""
    match decision:
        case SetQuestion():
            subject = b"\x00"
        case HideText(text_id=text_id):
            subject = b"\x01" + text_id
        case AcceptText(text=text):
            subject = b"\x02" + text.encode()
        case SetGuestRound():
            subject = b"\x03"
        case IssueCodes(hashes=hashes):
            subject = b"\x04" + hashes
        case HidePost(author=author, reference=reference):
            subject = b"\x05" + author + reference
        case KeepPost(contribution=contribution):
            subject = b"\x06" + contribution
    return hashlib.sha256(subject).digest()


def newest_by_slot(
    records: Iterable[ModerationRecord],
) -> dict[bytes, ModerationRecord]:
    """Return the record that is in force for each slot."""
    newest: dict[bytes, ModerationRecord] = {}
    for record in sorted(records, key=lambda each: (-each.sequence, each.id)):
        newest.setdefault(record.slot, record)
    return newest


def moderation_of(records: Iterable[ModerationRecord]) -> Moderation:
    """Return the decisions in force, given the records that count."""
    asked, guest_round = SetQuestion("", ""), None
    hidden: set[bytes] = set()
    accepted: dict[bytes, str] = {}
    code_hashes: set[bytes] = set()
    hidden_posts: set[tuple[Author, Reference]] = set()
    kept_posts: list[Contribution] = []
    for record in newest_by_slot(records).values():
        match decision := record.decision:
            case SetQuestion():
                asked = decision
            case HideText(text_id=text_id, is_hidden=True):
                hidden.add(text_id)
            case HidePost(author=author, reference=reference, is_hidden=True):
                hidden_posts.add((author, reference))
            case KeepPost(contribution=contribution):
                kept_posts.append(decode_contribution(contribution))
            case AcceptText(text=text):
                accepted[guest_text_id(text)] = text
            case SetGuestRound():
                guest_round = decision
            case IssueCodes(hashes=hashes):
                starts = range(0, len(hashes), CODE_HASH_BYTES)
                code_hashes.update(hashes[at : at + CODE_HASH_BYTES] for at in starts)
            case _:
                pass
    return Moderation(
        question=asked.question,
        description=asked.description,
        hidden=frozenset(hidden),
        accepted=accepted,
        guest_round=guest_round,
        code_hashes=frozenset(code_hashes),
        hidden_posts=frozenset(hidden_posts),
        kept_posts=tuple(kept_posts),
    )


def _check(decision: Decision) -> None:
    match decision:
        case SetQuestion(question=question, description=description):
            if question:
                check_text(question)
            if description:
                check_text(description.replace("\n", " "), MAX_DESCRIPTION_BYTES)
        case AcceptText(text=text):
            check_text(text)
        case KeepPost(contribution=contribution):
            check_text(decode_contribution(contribution).text)
        case IssueCodes(hashes=hashes) if len(hashes) % CODE_HASH_BYTES:
            detail = "A moderation record has a part of a code's hash"
            raise InvalidRecordError(ContributionFault.FORM, detail)
        case _:
            pass


_DECODER: Final = msgspec.msgpack.Decoder(_Wire)
