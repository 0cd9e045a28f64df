"""Computes a consensus again from a file, so that anybody can check a result.

Specification: docs/protocol/consensus.md, section "Verification".

Rule: a wrong line ends the verification with the line's number. If it were skipped, the
result would have a hash that nobody else has.
"""

from collections.abc import Iterable
from typing import Any, Final

import msgspec

from consensus.circle_sets.forms import place_of_decision, place_of_vote
from consensus.errors import InvalidRecordError
from consensus.guests.verify import GuestVerification
from consensus.opinions.analysis import METHOD, VoteAnalysis
from consensus.opinions.facets import facets_of
from consensus.opinions.migrations.first_method import FirstAnalysis, FirstJointAnalysis
from consensus.opinions.report import (
    CircleReport,
    Opinions,
    listed_topics,
    told_text,
    topic_of,
)
from consensus.records.contribution import (
    AUTHOR_BYTES,
    MAX_RECORD_BYTES,
    Author,
    Contribution,
    decode_contribution,
)
from consensus.records.moderation import (
    DECISIONS_OF_A_FOUNDER,
    MAX_MODERATION_BYTES,
    Moderation,
    ModerationRecord,
    decode_moderation,
    moderation_of,
)
from consensus.records.vote import VOTES_OF_AN_AUTHOR, Vote, decode_vote
from consensus.rule.invitations import InvitedMember, InviteTree
from consensus.rule.parameters import Preset
from consensus.rule.record_map import RecordMap
from consensus.rule.resonance import consensus
from consensus.rule.result import ConsensusNode, Result
from crdt.circle_records.lww_map import LwwMap
from crdt.errors import InvalidError

MAX_LINE_BYTES: Final = 2 * max(MAX_RECORD_BYTES, MAX_MODERATION_BYTES) + 256
_ANALYSES: Final[dict[int, tuple[type[VoteAnalysis], type[VoteAnalysis]]]] = {
    1: (FirstAnalysis, FirstJointAnalysis),
    METHOD: (VoteAnalysis, VoteAnalysis),
}
"""By method: the analysis of the members' votes, and of all votes with guests."""


class _Line(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    record: str | None = None
    vote: str | None = None
    moderation: str | None = None
    founding: str | None = None
    guest_vote: str | None = None
    has_code: bool = False
    member: str | None = None
    inviter: str | None = None
    vouched: bool = False
    method: int | None = None


class _FileRecords(msgspec.Struct):
    """The records read so far from the file to verify."""

    preset: Preset
    circle: bytes = b""
    records: list[Contribution] = []
    votes: list[Vote] = []
    decisions: list[ModerationRecord] = []
    invitations: dict[Author, InvitedMember] = {}
    guests: GuestVerification | None = None
    method: int = 1
    """The version of the vote analysis. It is 1 in a file that does not name it."""

    def check_circle(self, circle: bytes) -> None:
        """Raise `ValueError` unless all records are of this circle."""
        self.circle = self.circle or circle
        if circle != self.circle:
            raise ValueError(_OTHER_CIRCLE)


def verify(
    lines: Iterable[bytes],
    preset: Preset,
    *,
    with_report: bool = False,
    method: int | None = None,
) -> dict[str, Any]:
    """Return the consensus of the records and members in `lines`, ready to be printed.

    Raises an `InvalidError` that names the wrong line.
    """
    found = _FileRecords(preset)
    for number, line in enumerate(lines, start=1):
        if line.strip():
            try:
                _read(line, found)
            except InvalidRecordError as error:
                raise InvalidError(f"line {number}", error.detail) from None
            except ValueError as error:
                raise InvalidError(f"line {number}", str(error)) from None
    tree, standing = InviteTree(found.invitations), RecordMap()
    for record in found.records:
        standing.put(record)
    ids = {(each.author, each.reference): each.id for each in standing}
    moderation = _moderation(found.decisions).with_posts(lambda *post: ids.get(post))
    visible = [each for each in standing if each.id not in moderation.hidden]
    result = consensus(found.circle, found.preset, tree, visible)
    shown: dict[str, Any] = {
        "nodes": [_shown(node) for node in result.nodes],
        "result_hash": result.hash.hex(),
    }
    if with_report:
        of_members, joint = _ANALYSES[method or found.method]
        texts, votes = map(told_text, standing), _kept(found.votes)
        opinions = Opinions(texts, votes, tree, moderation, analysis=of_members)
        shown["report"] = msgspec.to_builtins(_report(result, standing, opinions))
        if found.guests is not None:
            with_guests = found.guests.report(opinions, joint)
            shown["guest_report"] = msgspec.to_builtins(with_guests)
    return shown


def _moderation(decisions: list[ModerationRecord]) -> Moderation:
    held = LwwMap(DECISIONS_OF_A_FOUNDER)
    held.apply(held.plan(map(place_of_decision, decisions)))
    return moderation_of(each for each in decisions if each.id in held)


def _kept(votes: list[Vote]) -> list[Vote]:
    held = LwwMap(VOTES_OF_AN_AUTHOR)
    held.apply(held.plan(map(place_of_vote, votes)))
    return [each for each in votes if each.id in held]


def _report(result: Result, standing: RecordMap, opinions: Opinions) -> CircleReport:
    by_id = {each.id: each for each in standing}
    topics = [*map(topic_of, result.nodes)]
    listed = {each.key for each in listed_topics(topics)}
    facets = {
        node.key: facets_of((by_id[each] for each in node.members), opinions.tree)
        for node in result.nodes
        if node.key in listed
    }
    return opinions.report(topics, facets)


def _read(line: bytes, found: _FileRecords) -> None:
    """Parse a line into `found`. Raises `InvalidRecordError` or `ValueError`."""
    if len(line) > MAX_LINE_BYTES:
        raise ValueError(_WRONG)
    try:
        parsed = _DECODER.decode(line)
    except msgspec.DecodeError, UnicodeDecodeError:
        raise ValueError(_WRONG) from None
    kinds = (parsed.record, parsed.vote, parsed.moderation, parsed.member)
    of_guests = (parsed.founding, parsed.guest_vote)
    if sum(each is not None for each in (*kinds, *of_guests, parsed.method)) != 1:
        raise ValueError(_WRONG)
    found.method = _checked_method(parsed.method) or found.method
    _read_of_guests(parsed, found)
    dimension = found.preset.value.dimension
    if parsed.vote is not None:
        found.votes.append(decode_vote(_bytes(parsed.vote)))
        found.check_circle(found.votes[-1].circle)
    if parsed.moderation is not None:
        found.decisions.append(decode_moderation(_bytes(parsed.moderation)))
        found.check_circle(found.decisions[-1].circle)
    if parsed.record is not None:
        record = decode_contribution(_bytes(parsed.record))
        found.check_circle(record.circle)
        if record.is_live and len(record.vector) != dimension:
            detail = f"its vector has not the {dimension} numbers of the rule"
            raise ValueError(detail)
        found.records.append(record)
    if parsed.member is not None:
        member = _author(parsed.member)
        inviter = None if parsed.inviter is None else _author(parsed.inviter)
        invitation = InvitedMember(inviter, is_vouched=parsed.vouched)
        if found.invitations.setdefault(member, invitation) != invitation:
            detail = "it contradicts an earlier line about the same member"
            raise ValueError(detail)


def _checked_method(method: int | None) -> int | None:
    if method is not None and not 1 <= method <= METHOD:
        detail = "this version does not know the report's method; update Fractality"
        raise ValueError(detail)
    return method


def _read_of_guests(parsed: _Line, found: _FileRecords) -> None:
    if parsed.founding is not None:
        if found.circle:
            detail = "a founding must come before all records"
            raise ValueError(detail)
        found.guests = GuestVerification(_bytes(parsed.founding))
        found.circle, found.preset = found.guests.circle, found.guests.preset
    if parsed.guest_vote is not None:
        if found.guests is None:
            detail = "a guest's vote needs the circle's founding before it"
            raise ValueError(detail)
        found.guests.add(_bytes(parsed.guest_vote), has_code=parsed.has_code)


def _author(text: str) -> Author:
    author = _bytes(text)
    if len(author) != AUTHOR_BYTES:
        detail = f"a member's key has {AUTHOR_BYTES} bytes"
        raise ValueError(detail)
    return author


def _bytes(text: str) -> bytes:
    try:
        return bytes.fromhex(text)
    except ValueError:
        detail = "bytes are given as hexadecimal digits"
        raise ValueError(detail) from None


def _shown(node: ConsensusNode) -> dict[str, Any]:
    return {
        "key": node.key.hex(),
        "status": node.status.value,
        "counted_authors": node.counted_authors,
        "contributor_count": node.contributor_count,
        "members": [each.hex() for each in node.members],
        "label_id": node.label_id.hex(),
        "label": node.label,
        "score": node.score,
    }


_OTHER_CIRCLE: Final = "its record is of another circle than those before it"
_WRONG: Final = 'it is neither {"record": ...} nor {"member": ..., "inviter": ...}'
_DECODER: Final = msgspec.json.Decoder(_Line)
