"""The int8 encoder serves private search where it works, and never circles."""

from types import SimpleNamespace

import pytest

from consensus.embedding.numpy_encoder import NumpyEncoder
from consensus.embedding.published_models import ENGLISH, PUBLISHED
from consensus.embedding.vector_check import similarity
from consensus.errors import WorkerLostError
from consensus.rule.parameters import Preset
from daemon.embeddings.circle_models import CircleModels
from tests.unit.consensus.embedding.test_worker import (
    GOLDEN,
    embedding,
    folder_of,
    in_process,
)

TEXTS = GOLDEN["texts"][:4]


def with_library(folder, source):
    """Return the command of a worker whose onnxruntime is this source."""
    (folder / "onnxruntime.py").write_text(source)
    return in_process(f"sys.path.insert(0, {str(folder)!r});")


@pytest.mark.posix("onnxruntime, which is untested under Wine")
@pytest.mark.parametrize("model", PUBLISHED.values(), ids=lambda each: each.name)
async def test_vectors_are_close_and_independent_of_their_batch(model):
    """They can be searched together with stored exact vectors of the same tag."""
    async with embedding(folder_of(model)) as embedder:
        fast = await embedder.embed(GOLDEN["texts"])
        exact = await embedder.embed(GOLDEN["texts"], is_exact=True)
        alone = [(await embedder.embed([text]))[0] for text in TEXTS]

        assert embedder.life.tag == model.tag
    assert fast != exact
    # Subtracting a centre shortens a vector, but not its error.
    assert min(map(similarity, fast, exact, strict=False)) >= (
        9_600 if model.centre else 9_800
    )
    assert alone == fast[: len(TEXTS)]


async def test_circles_get_exact_vectors_from_a_shared_process():
    """Their bytes are those of the numpy encoder, also after approximate batches."""

    async def present_tag():
        return ENGLISH.tag

    reference = NumpyEncoder(folder_of(ENGLISH))
    async with embedding(folder_of(ENGLISH)) as embedder:
        own = SimpleNamespace(embedder=embedder, present_tag=present_tag)
        await embedder.embed(TEXTS)
        async with CircleModels(own, None, is_on=True) as models:
            model = models.of(Preset.STRICT)
            checked = await model.embed_in_background(TEXTS)
            published = await model.embedded(TEXTS[0], 60)

    assert b"".join(checked) == reference.encode(TEXTS)
    assert published.vector == reference.encode(TEXTS[:1])


async def test_numpy_stands_in_for_a_library_that_does_not_load(tmp_path):
    """Telemetry is off before the library runs any code."""
    seen = tmp_path / "seen"
    source = (
        "import os, pathlib\n"
        f"pathlib.Path({str(seen)!r}).write_text(os.environ['ORT_DISABLE_TELEMETRY'])\n"
        "raise ImportError"
    )
    async with embedding(folder_of(ENGLISH), with_library(tmp_path, source)) as it:
        assert await it.embed(TEXTS) == await it.embed(TEXTS, is_exact=True)
    assert seen.read_text() == "1"


async def test_a_library_that_crashes_is_not_loaded_again(tmp_path):
    """Otherwise every text would be given up after three tries."""
    command = with_library(tmp_path, "import os; os._exit(1)")
    async with embedding(folder_of(ENGLISH), command) as it:
        with pytest.raises(WorkerLostError):
            await it.embed(TEXTS)

        assert await it.embed(TEXTS) == await it.embed(TEXTS, is_exact=True)
