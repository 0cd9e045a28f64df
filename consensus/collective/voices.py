"""Turns the consensus node of a circle into a voice: a record of the collective map.

Rule: a voice is a contribution whose author is a circle. So the rule of circles, and
`fractality verify`, work on it unchanged.
"""

import hashlib
from collections.abc import Iterable, Iterator
from typing import Final

import msgspec

from consensus.embedding.published_models import PUBLISHED
from consensus.records.contribution import (
    REFERENCE_BYTES,
    Author,
    Contribution,
    contribute,
    epoch_at,
)
from consensus.rule.invitations import InvitedMember
from consensus.rule.parameters import Preset

MAP: Final = hashlib.sha256(b"fractality/1 map").digest()
"""The value of the circle id field in all records of the collective map."""
OPERATOR: Final = bytes(32)
"""The dummy founder who invites all sponsors in the collective map's invite tree."""
MAP_PRESETS: Final = {
    PUBLISHED[each.value.model].tag: each for each in Preset if each is not Preset.BROAD
}
"""The models of which the map takes vectors, and the preset for each."""


class Voice(msgspec.Struct, frozen=True):
    """One circle's topic, as an input record of the collective map."""

    record: Contribution
    sponsor: Author
    """The holder of the map code with which the circle joined the map."""
    circle_name: str
    people: int
    affirm: int
    dissent: int
    since_ms: int
    """When the topic was added to the map."""
    changed_ms: int
    """When the topic's label, vector or authors last changed."""
    cells: tuple[int, ...]
    """The cells that store the topic, the nearest first."""


def public_id(circle: bytes) -> Author:
    """Return the id of a circle on the map. Its own id would let anybody read it."""
    return hashlib.sha256(b"fractality/1 map circle" + circle).digest()


def reference_of(circle: bytes, node_key: bytes) -> bytes:
    """Derive a topic's pseudonymous id on the collective map from its circle
    and key.
    """
    digest = hashlib.sha256(b"fractality/1 map voice" + circle + node_key).digest()
    return digest[:REFERENCE_BYTES]


def voice_record(
    circle: bytes,
    node_key: bytes,
    people: int,
    *,
    label: str,
    model: bytes,
    vector: bytes,
    changed_ms: int,
) -> Contribution:
    """Return the collective map's record for a topic with `people` counted authors.

    `people` becomes the sequence, so a circle over the quota keeps its largest topics.
    """
    return contribute(
        MAP,
        public_id(circle),
        reference_of(circle, node_key),
        people,
        text=label,
        model=model,
        vector=vector,
        epoch=epoch_at(changed_ms),
    )


def invitations_of(voices: Iterable[Voice]) -> dict[Author, InvitedMember]:
    """Return the map's invitation tree, in which one sponsor's circles form
    one branch.
    """
    found: dict[Author, InvitedMember] = {}
    for voice in voices:
        found[voice.sponsor] = InvitedMember(OPERATOR)
        found[voice.record.author] = InvitedMember(voice.sponsor)
    return found


def input_lines(voices: list[Voice]) -> Iterator[bytes]:
    """Yield the topics of a cell as the lines that `fractality verify` reads."""
    for member, invitation in invitations_of(voices).items():
        inviter = (invitation.inviter or OPERATOR).hex()
        yield msgspec.json.encode({"member": member.hex(), "inviter": inviter}) + b"\n"
    for voice in voices:
        yield msgspec.json.encode({"record": voice.record.encoded.hex()}) + b"\n"
