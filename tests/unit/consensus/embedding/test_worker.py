"""The process that embeds with the real model."""

import base64
import json
import os
import shutil
import sys
import time
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any, Final

import pytest

from consensus.embedding.embedder import WORKER, Embedder
from consensus.embedding.model_folder import find_model
from consensus.embedding.published_models import (
    ENGLISH,
    MULTILINGUAL,
    PUBLISHED,
    WEIGHTS,
    PublishedModel,
)
from consensus.errors import NoModelError
from crdt.index.quantised_vectors import from_bytes

GOLDEN: Final[dict[str, Any]] = json.loads(
    Path(__file__).parents[3].joinpath("vectors", "sentences.json").read_text()
)
"""The vectors of sentence-transformers; `tests/reference` makes them again."""


def folder_of(model: PublishedModel) -> Path:
    """Return the folder of a model that the tests need."""
    found = find_model(model.name)
    assert found is not None
    return found


def in_process(preparation: str) -> tuple[str, ...]:
    """Return the command of a worker that runs a line of Python first."""
    run = "from consensus.embedding.worker import main; sys.exit(main())"
    return (sys.executable, "-c", f"import sys; {preparation} {run}")


WITHOUT_LIBRARY: Final = in_process("sys.modules['torch'] = None;")


@asynccontextmanager
async def embedding(
    folder: Path, command: Sequence[str] = WORKER
) -> AsyncIterator[Embedder]:
    async with Embedder(
        folder, lambda: time.monotonic_ns() // 1_000_000, command=command
    ) as embedder:
        yield embedder


@pytest.mark.parametrize("model", PUBLISHED.values(), ids=lambda each: each.name)
async def test_vectors_are_those_of_the_library(model: PublishedModel) -> None:
    """No number differs by more than one, whatever the text and the processor are."""
    async with embedding(folder_of(model)) as embedder:
        vectors = await embedder.embed(GOLDEN["texts"], is_exact=True)

        assert embedder.life.tag == model.tag
    for vector, encoded in zip(vectors, GOLDEN["vectors"][model.name], strict=True):
        golden = from_bytes(base64.b64decode(encoded), 1)[0]
        assert abs(from_bytes(vector, 1)[0].astype(int) - golden).max() <= 1


def test_a_sentence_is_near_its_translations() -> None:
    """The model of many languages knows which sentences mean the same."""
    english, _, other, *translations = GOLDEN["vectors"][MULTILINGUAL.name][:9]
    vectors = [*map(base64.b64decode, (english, other, *translations))]
    rows = from_bytes(b"".join(vectors), len(vectors)).astype(float)
    rows /= (rows**2).sum(axis=1, keepdims=True) ** 0.5

    far, *near = rows[1:] @ rows[0]

    assert min(near) > 0.6 > 0.2 > far


@pytest.mark.parametrize(
    ("damage", "cause"),
    [("absent", "lacks"), ("weights", "cannot be loaded"), ("pooling", "mean pooling")],
)
async def test_a_broken_folder_is_told(damage: str, cause: str, tmp_path: Path) -> None:
    """What is wrong with a folder is said in words, and nothing crashes."""
    folder = tmp_path / "model"
    if damage != "absent":
        shutil.copytree(folder_of(ENGLISH), folder)
    if damage == "weights":
        (folder / WEIGHTS).write_bytes(b"not weights")
    if damage == "pooling":
        modes = {"pooling_mode_cls_token": True, "pooling_mode_mean_tokens": False}
        (folder / "1_Pooling" / "config.json").write_text(json.dumps(modes))

    async with embedding(folder) as embedder:
        with pytest.raises(NoModelError, match=cause):
            await embedder.embed(["bread"])


async def test_a_model_of_another_form_needs_the_library(tmp_path: Path) -> None:
    """Without it, the person is told what to install."""
    folder = tmp_path / "model"
    shutil.copytree(folder_of(ENGLISH), folder)
    config = json.loads((folder / "config.json").read_text())
    (folder / "config.json").write_text(json.dumps({**config, "model_type": "t5"}))

    async with embedding(folder, command=WITHOUT_LIBRARY) as embedder:
        with pytest.raises(NoModelError, match="its extra 'meaning'"):
            await embedder.embed(["bread"])


@pytest.mark.parametrize("damage", ["changed", "cut", "absent"])
async def test_a_published_model_with_other_weights_is_told(
    damage: str, tmp_path: Path
) -> None:
    """The person is told how to replace it, instead of getting other vectors."""
    folder = tmp_path / "english"
    shutil.copytree(folder_of(ENGLISH), folder)
    if damage == "changed":
        with (folder / WEIGHTS).open("r+b") as weights:
            weights.seek(50_000_000)
            weights.write(b"changed")
    elif damage == "cut":
        os.truncate(folder / WEIGHTS, 50_000_000)
    else:
        (folder / WEIGHTS).unlink()
    command = in_process(
        "from consensus.embedding import model_folder;"
        f"from pathlib import Path; model_folder.MODELS = Path({str(tmp_path)!r});"
    )

    async with embedding(folder, command=command) as embedder:
        with pytest.raises(NoModelError, match="fractality model --download"):
            await embedder.embed(["bread"])
