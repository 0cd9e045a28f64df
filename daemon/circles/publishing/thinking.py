"""Compares a note with a circle, and publishes it if the person asked for that.

Rule: the comparison happens on this device. A text that the person did not ask to
publish is not sent to anybody.
"""

import unicodedata
from typing import Final, Literal

import msgspec

from crdt.errors import ConflictError, InvalidError
from crdt.graph.records import Node
from daemon.circles.members.circle import Circle
from daemon.circles.publishing.bridge import Bridge, Wisdom
from daemon.circles.publishing.ledger import PublishedText
from daemon.circles.publishing.publishing import EMBED_TIMEOUT_SECONDS, Publishing
from daemon.embeddings.meaning import Embedding

type Wish = bool | Literal["always"]
"""Whether to publish: `False` never, `True` if it resonates enough, or always."""
MOST_WISDOM: Final = 5
"""How many consensus nodes near a thought are returned."""


class Considered(msgspec.Struct, frozen=True):
    """The result of comparing a thought with a circle."""

    resonance: float
    """The best similarity with a text of somebody else, 0 to 1; 0 if there is none."""
    wisdom: tuple[Wisdom, ...]
    """The consensus nodes near the thought, nearest first."""
    published: PublishedText | None
    unpublished: str | None
    """The reason why it was not published although the person asked for that."""


class Consideration(msgspec.Struct, frozen=True):
    """A thought that is to be compared with a circle, and perhaps published."""

    publishing: Publishing
    bridge: Bridge
    circle: Circle
    node: Node
    wish: Wish

    async def consider(self) -> Considered:
        """Compare the thought with the circle, and publish it if that was asked for.

        Raises `EmbeddingError` if there is no vector of it.
        """
        text = unicodedata.normalize("NFC", self.node.label)
        embedding = await self.publishing.embed(
            self.circle.preset, text, EMBED_TIMEOUT_SECONDS
        )
        resonance = await self._resonance(embedding)
        unpublished = self._too_far(resonance)
        published = None
        if self.wish == "always" or (self.wish and unpublished is None):
            published, unpublished = await self._publish()
        wisdom = await self.bridge.wisdom(self.circle, embedding, MOST_WISDOM)
        return Considered(
            resonance=(resonance or 0) / 10_000,
            wisdom=tuple(wisdom),
            published=published,
            unpublished=unpublished if self.wish else None,
        )

    async def _resonance(self, embedding: Embedding) -> int | None:
        """Return the best resonance with a text of somebody else, in basis points.

        None if nobody else contributed a text with a vector by the same model.
        """
        me = self.circle.records.author
        nearest = await self.circle.consensus.nearest(
            embedding.vector, embedding.model, 1, me
        )
        return next((resonance for _, resonance in nearest), None)

    async def _publish(self) -> tuple[PublishedText | None, str | None]:
        """Publish the thought; return it, or the reason why that is impossible."""
        try:
            published, _ = await self.publishing.publish(self.circle.records, self.node)
        except InvalidError as error:
            return None, f"It was not published: {error.detail}."
        except ConflictError as error:
            return None, f"It was not published. {error}"
        return published, None

    def _too_far(self, resonance: int | None) -> str | None:
        """Return why a thought is not similar enough to publish it; None if it is.

        The threshold is the one for joining a group in the rule of consensus.
        """
        threshold = self.circle.preset.value.join
        if resonance is None:
            return (
                "It was not published: nobody else has posted anything yet to compare"
                " it with."
            )
        if resonance < threshold:
            return (
                "It was not published: its resonance of"
                f" {resonance / 10_000:.2f} with the circle is below"
                f" {threshold / 10_000:.2f}."
            )
        return None
