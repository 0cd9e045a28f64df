"""A circle's texts are embedded by its own model, whatever a person searches by."""

import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest

from consensus.embedding import model_folder
from consensus.embedding.embedder import Embedder
from consensus.embedding.published_models import (
    ENGLISH,
    MULTILINGUAL,
    PublishedModel,
)
from consensus.errors import NoModelError
from consensus.rule.parameters import Preset
from daemon.embeddings.circle_models import CircleModels
from daemon.embeddings.meaning import TURNED_OFF, Embedding
from tests.support.circles.stand_in_model import COMMAND, vector

OWN = "own"


def stand_in(folder: Path) -> Embedder:
    clock = lambda: time.monotonic_ns() // 1_000_000  # noqa: E731  # it is short
    return Embedder(folder, clock, command=COMMAND)


@dataclass
class Own:
    """The search of a person, by a model that may change."""

    tag: bytes | None
    running: Embedder | None

    @property
    def embedder(self) -> Embedder:
        if self.running is None:
            raise NoModelError(TURNED_OFF)
        return self.running

    async def present_tag(self) -> bytes | None:
        return self.tag


@asynccontextmanager
async def circle_models(
    tag: bytes | None, *, is_on: bool = True
) -> AsyncIterator[tuple[Own, CircleModels]]:
    """Yield the search of a person who has the model with a tag, and the circles'."""
    async with stand_in(Path(OWN)) as embedder:
        own = Own(tag, embedder if is_on else None)
        async with CircleModels(own, stand_in, is_on=is_on) as models:
            yield own, models


@pytest.mark.parametrize(
    ("tag", "needed", "preset"),
    [
        (ENGLISH.tag, MULTILINGUAL, Preset.MULTILINGUAL),
        (MULTILINGUAL.tag, ENGLISH, Preset.BROAD),
        (b"a folder", ENGLISH, Preset.STRICT),
        (None, ENGLISH, Preset.STRICT),
    ],
)
async def test_another_model_is_used_where_a_circle_needs_it(
    tag: bytes | None, needed: PublishedModel, preset: Preset
) -> None:
    """Its vectors have its own tag."""
    async with circle_models(tag) as (_, models):
        made = await models.embedded(preset, "bread", 30)
        (checked,) = await models.of(preset).embed_in_background(["bread"])

        assert made == Embedding(vector("bread", needed.name), needed.tag)
        assert checked == made.vector
        assert await models.of(preset).present_tag() == needed.tag


async def test_a_model_that_is_not_installed_is_told(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The person learns how to get it; its texts stay unchecked until then."""
    monkeypatch.setattr(model_folder, "MODELS", tmp_path)
    monkeypatch.setattr(model_folder, "BESIDE_PROGRAM", tmp_path / "beside")
    async with circle_models(ENGLISH.tag) as (_, models):
        with pytest.raises(NoModelError, match="--download multilingual"):
            await models.embedded(Preset.MULTILINGUAL, "bread", 30)

        assert await models.of(Preset.MULTILINGUAL).present_tag() is None
        (tmp_path / MULTILINGUAL.name).mkdir()
        made = await models.embedded(Preset.MULTILINGUAL, "bread", 30)
        assert made.model == MULTILINGUAL.tag


async def test_the_persons_model_serves_circles_that_need_it() -> None:
    """Two processes with one model would be a waste. The person may change it."""
    async with circle_models(MULTILINGUAL.tag) as (own, models):
        of_many = await models.embedded(Preset.MULTILINGUAL, "bread", 30)
        own.tag = ENGLISH.tag
        english = await models.embedded(Preset.STRICT, "bread", 30)
        other = await models.embedded(Preset.MULTILINGUAL, "bread", 30)

    assert of_many == Embedding(vector("bread", OWN), MULTILINGUAL.tag)
    assert english == Embedding(vector("bread", OWN), ENGLISH.tag)
    assert other.vector == vector("bread", MULTILINGUAL.name)


async def test_without_embeddings_no_model_is_started() -> None:
    """The setting holds for circles, too."""
    async with circle_models(None, is_on=False) as (_, models):
        with pytest.raises(NoModelError, match="turned off"):
            await models.embedded(Preset.MULTILINGUAL, "bread", 30)

        assert await models.of(Preset.STRICT).present_tag() is None
