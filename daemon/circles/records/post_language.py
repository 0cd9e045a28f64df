"""Warns if a circle's model does not know the language of its posts."""

import heapq
from typing import Final

from consensus.embedding.published_models import ENGLISH
from crdt.circle_records.items import ItemKind
from crdt.read_model.text_search.languages import are_english
from daemon.circles.records.records import CircleRecords
from fractality_client.messages import Message

_SAMPLE: Final = 30
_GROUPS: Final = 10
_NOT_ENGLISH: Final = Message(
    "circle.posts_not_english",
    "Many posts are not in English, and this circle's model knows only English. So its"
    " topics and matches can be nonsense. A circle keeps its model: create a new one"
    " for other languages, and post there.",
)


class PostLanguage:
    """Judges a sample of a circle's posts, again whenever these have changed."""

    def __init__(self, records: CircleRecords) -> None:
        self._records = records
        self._judged: tuple[object, bool | None] = None, None

    async def warning(self) -> str | None:
        """Return advice for the members, or None if the model fits the posts."""
        if self._records.preset.value.model != ENGLISH.name:
            return None
        kinds = ItemKind.CONTRIBUTION, ItemKind.EXCERPT, ItemKind.MODERATION
        sums = [*map(self._records.sets.sum, kinds)]
        if sums != self._judged[0]:
            self._judged = sums, are_english(await self._sample())
        return _NOT_ENGLISH if self._judged[1] is False else None

    async def _sample(self) -> list[str]:
        sets = self._records.sets
        ids = (each.name.id for each in sets.maps[ItemKind.CONTRIBUTION])
        # Ids are hashes, so the smallest are the same random sample for all members.
        chosen = heapq.nsmallest(_SAMPLE, (e for e in ids if e in sets.visible))
        posts = await self._records.contributions_by_id(chosen)
        excerpts = await self._records.excerpts(chosen)
        texts = [
            f"{each.text}\n{excerpts[each.id].text if each.id in excerpts else ''}"
            for each in posts
            if each.text
        ]
        # One title is too short to tell its language.
        return ["\n".join(texts[at::_GROUPS]) for at in range(_GROUPS)]
