"""Embeds the texts of circles, each by the model that the rule of the circle needs.

If the person searches by that model, too, one process serves both. Any other model has
a process of its own, which starts when a circle needs it. The vectors of posts are
exact, because members check each other's.
"""

import asyncio
from collections.abc import Callable, Sequence
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Protocol

from consensus.embedding.embedder import Embedder
from consensus.embedding.model_folder import find_model
from consensus.embedding.published_models import PUBLISHED, PublishedModel
from consensus.embedding.worker_messages import MAX_TEXTS
from consensus.errors import NoModelError
from consensus.rule.parameters import Preset
from daemon.embeddings.meaning import TOO_LONG, Embedding
from fractality_client.messages import Message, message_of
from transport.lifetime import RunningPart


class OwnSearch(Protocol):
    """The person's search by meaning, whose embedder circles can share. Its model may
    change at any time.
    """

    @property
    def embedder(self) -> Embedder:
        """The embedder of new texts. Raises `NoModelError` if embeddings are off."""

    async def present_tag(self) -> bytes | None:
        """Return the hash that identifies the search's model, None without a model."""


def serves(own_tag: bytes | None, model: PublishedModel) -> bool:
    """Whether the person's own search has the model that a circle needs."""
    return own_tag == model.tag


class CircleModel(RunningPart):
    """A published model, for all circles that need it."""

    def __init__(
        self,
        model: PublishedModel,
        own: OwnSearch,
        make_embedder: Callable[[Path], Embedder],
        *,
        is_on: bool,
    ) -> None:
        """`own` lends its embedder if it has `model`. `is_on` enables embeddings."""
        self._model = model
        self._own = own
        self._make_embedder = make_embedder
        self._is_on = is_on
        self._embedder: Embedder | None = None
        self._process = AsyncExitStack()

    async def _start(self, parts: AsyncExitStack) -> None:
        parts.push_async_callback(self._process.aclose)

    async def present_tag(self) -> bytes | None:
        """Return the model's identifying hash; None if it is missing or turned off."""
        if not self._is_on:
            return None
        is_own = serves(await self._own.present_tag(), self._model)
        is_there = is_own or find_model(self._model.name) is not None
        return self._model.tag if is_there else None

    @property
    def tag(self) -> bytes:
        """The hash that identifies the model, whether or not it is installed."""
        return self._model.tag

    async def why_missing(self) -> str | None:
        """Return why nothing can be embedded, None if the model is there."""
        try:
            await self._present_embedder()
        except NoModelError as error:
            return message_of(error)
        return None

    async def embed_approximately(self, texts: Sequence[str]) -> list[bytes]:
        """Return fast, inexact vectors no member verifies. Raises `EmbeddingError`."""
        return await (await self._present_embedder()).embed(texts)

    async def embed_in_background(self, texts: Sequence[str]) -> list[bytes]:
        """Embed texts at low priority, or raise an `EmbeddingError`."""
        return await (await self._present_embedder()).embed(texts, is_exact=True)

    async def embedded(self, text: str, timeout_seconds: float) -> Embedding:
        """Return the vector of a text, or raise an `EmbeddingError`."""
        (embedding,) = await self.all_embedded([text], timeout_seconds)
        return embedding

    async def all_embedded(
        self, texts: Sequence[str], timeout_seconds: float
    ) -> list[Embedding]:
        """Embed texts in batches, each within the timeout. Raises `EmbeddingError`."""
        embedder = await self._present_embedder()
        vectors: list[bytes] = []
        for start in range(0, len(texts), MAX_TEXTS):
            batch = texts[start : start + MAX_TEXTS]
            try:
                async with asyncio.timeout(timeout_seconds):
                    vectors += await embedder.embed(
                        batch, is_urgent=True, is_exact=True
                    )
            except TimeoutError:
                raise NoModelError(TOO_LONG) from None
        return [Embedding(each, self._model.tag) for each in vectors]

    async def _present_embedder(self) -> Embedder:
        """Return the current embedder. Raises `NoModelError` if there is no model."""
        if not self._is_on or serves(await self._own.present_tag(), self._model):
            return self._own.embedder
        if self._embedder is None:
            folder = find_model(self._model.name)
            if folder is None:
                message = Message(
                    "circle.model_missing",
                    "This circle needs the model '{name}', which is not installed. To"
                    " download it, run 'fractality model --download {name}'.",
                    name=self._model.name,
                )
                raise NoModelError(message)
            self._embedder = self._make_embedder(folder)
            await self._process.enter_async_context(self._embedder)
        return self._embedder


class CircleModels(RunningPart):
    """Has the models for all presets, while its context is open."""

    def __init__(
        self,
        own: OwnSearch,
        make_embedder: Callable[[Path], Embedder],
        *,
        is_on: bool,
    ) -> None:
        """`own` lends its embedder if its model fits. `is_on` enables embeddings."""
        self._models = {
            name: CircleModel(model, own, make_embedder, is_on=is_on)
            for name, model in PUBLISHED.items()
        }

    async def _start(self, parts: AsyncExitStack) -> None:
        for model in self.all:
            await parts.enter_async_context(model)

    @property
    def all(self) -> Sequence[CircleModel]:
        return [*self._models.values()]

    def of(self, preset: Preset) -> CircleModel:
        return self._models[preset.value.model]

    async def embedded(
        self, preset: Preset, text: str, timeout_seconds: float
    ) -> Embedding:
        """Return a text as a vector for circles with a preset.

        Raises an `EmbeddingError`.
        """
        return await self.of(preset).embedded(text, timeout_seconds)

    async def all_embedded(
        self, preset: Preset, texts: Sequence[str], timeout_seconds: float
    ) -> list[Embedding]:
        """Embed texts in batches, with the model of a circle preset."""
        return await self.of(preset).all_embedded(texts, timeout_seconds)
