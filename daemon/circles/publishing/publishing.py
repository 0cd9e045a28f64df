"""Publishes the label of a node to a circle, as a post (a contribution).

`draft` builds the record for a preview, and `publish` signs and stores it. From there
the circle's sync sessions send it to the members.

Rules of this file:

1. Only `publish` sends anything: the label of one node, to one circle at a time. A new
   label is a new post, so the excerpt of the former post is removed.
2. A label is normalised to Unicode NFC, but never shortened or otherwise changed. If it
   is too long, the user decides what to publish instead.
3. Before it is sent, the user has seen the record, or has chosen to skip the preview.
   The record is rebuilt for sending, because it contains the next sequence number.
4. No error and no log contains a user's text.
"""

import unicodedata
from collections.abc import Awaitable, Callable
from typing import Final

import msgspec

from consensus.errors import InvalidRecordError
from consensus.records.contribution import Contribution, contribute, epoch_at
from consensus.records.published_text import (
    MAX_TEXT_BYTES,
    check_text,
    fitting_characters,
    refuse_direction_controls,
)
from consensus.rule.parameters import Preset
from crdt.errors import InvalidError
from crdt.graph.records import Node
from daemon.circles.publishing.ledger import Ledger, PublishedText
from daemon.circles.records.records import CircleRecords
from daemon.embeddings.meaning import Embedding
from fractality_client.messages import Message

EMBED_TIMEOUT_SECONDS: Final = 60.0
"""How long publishing waits for the model."""
CONSENT: Final = (
    "Every member of the circle can read this text and keep it, also members who come"
    " later. It is sent with its vector, which also reveals what was said. It goes out"
    " under your pseudonym in this circle, and members see roughly when you sent it."
)
"""The notice that the user sees before publishing a note."""
ENCRYPTED: Final = "It is encrypted for the circle."
AT_RELAY: Final = (
    "This circle is open: its relay, {address}, reads and stores this text, and shows"
    " it to anybody who knows the circle's id."
)
ON_MAP: Final = (
    "This circle is on a public map: if this text becomes the label of a consensus,"
    " everybody can read it."
)
WITH_GUESTS: Final = (
    "This circle admits guests: its founders can let anybody with a link read this"
    " text."
)
EXCERPT_CONSENT: Final = (
    "Members also get each excerpt, and which of your other posts are its parent and"
    " its links. They can read and keep these, also members who come later."
)
WHOLE_NOTE_CONSENT: Final = (
    "That also holds for each whole note, with its code and tables."
)
NO_EXCERPT_AT_RELAY: Final = "The circle's relay cannot read them."
EXCERPT_REMOVED: Final = (
    "The new text replaces a post that has an excerpt, and is sent without one."
)
VOTES_LOST: Final = (
    "Votes on the former text no longer count, and their voters are asked again."
)
WITHDRAWN: Final = (
    "It is withdrawn: it no longer takes part in consensus, and each device of the"
    " circle deletes its text when it learns of this. Members who have read it may keep"
    " a copy."
)
NO_MEANING: Final = Message(
    "circle.text_without_meaning",
    "the text has no meaning that the model can represent, so it cannot be compared"
    " with other posts",
)

type EmbedText = Callable[[Preset, str, float], Awaitable[Embedding]]
"""Embeds a text with the model of a preset, within a timeout in seconds.

Raises an `EmbeddingError`.
"""


class Draft(msgspec.Struct, frozen=True):
    """The record that publishing a node would send, and the node's current post."""

    contribution: Contribution
    former: PublishedText | None

    @property
    def is_out(self) -> bool:
        """Whether the same text is published already, so that nothing would change."""
        if self.former is None:
            return False
        there, wanted = self.former.contribution, self.contribution
        return (there.text, there.model) == (wanted.text, wanted.model)


class Publishing(msgspec.Struct, frozen=True):
    """Publishes the user's nodes to circles."""

    embed: EmbedText
    ledger: Ledger
    wall_ms: Callable[[], int]

    async def draft(self, records: CircleRecords, node: Node) -> Draft:
        """Return the record that publishing a node now would send, byte for byte.

        Raises `InvalidError` if its label cannot be published, `EmbeddingError` if
        there is no vector.
        """
        text = publishable(node.label)
        embedding = await self.embed(records.preset, text, EMBED_TIMEOUT_SECONDS)
        if not any(embedding.vector):
            raise InvalidError("label", NO_MEANING)
        former = await self.ledger.of_node(records, node.key)
        contribution = contribute(
            records.circle,
            records.author,
            # Reuse the former post's reference, so that a renamed node replaces its
            # post instead of adding a second one.
            records.identity.reference(node.key)
            if former is None
            else former.contribution.reference,
            records.next_sequence(),
            text=text,
            model=embedding.model,
            vector=embedding.vector,
            epoch=epoch_at(self.wall_ms()),
        )
        return Draft(contribution, former)

    async def publish(
        self, records: CircleRecords, node: Node
    ) -> tuple[PublishedText, bool]:
        """Publish a node's label; return what is published, and whether that is new.

        If the same text, by the same model, is published already, nothing is sent.
        Raises what `draft` raises, or `ConflictError` if this person is not a member.
        """
        draft = await self.draft(records, node)
        former = draft.former
        if former is not None and draft.is_out:
            return former, False
        since_ms = self.wall_ms() if former is None else former.since_ms
        await records.contribute(draft.contribution, node.key, since_ms)
        return PublishedText(draft.contribution, node.key, since_ms), True


def publishable(label: str) -> str:
    """Return a label in Unicode NFC, as it would be published.

    Raises `InvalidError` naming `label` if it cannot be published.
    """
    text = unicodedata.normalize("NFC", label)
    if len(text.encode()) > MAX_TEXT_BYTES:
        detail = Message(
            "circle.text_too_long",
            "the text has {size} characters, and a circle takes {limit} of these:"
            " write a shorter note and publish that one",
            size=len(text),
            limit=fitting_characters(text),
        )
        raise InvalidError("label", detail)
    try:
        check_text(text)
    except InvalidRecordError:
        detail = Message(
            "circle.text_not_one_line",
            "the text must be one line without control characters, of characters that"
            " all devices know (Unicode 14), to be published",
        )
        raise InvalidError("label", detail) from None
    refuse_direction_controls(text, "label")
    return text
