"""The library gives the golden vectors, and loads models of other forms.

`make reference` installs the library and runs this; nothing else needs it.
"""

import base64
import json
import os
import shutil
import struct
import time
from pathlib import Path
from typing import Any, Final

import numpy as np
import pytest

from consensus.embedding.embedder import Embedder
from consensus.embedding.library_encoder import LibraryEncoder
from consensus.embedding.model_folder import find_model
from consensus.embedding.published_models import (
    CENTRE_UNIT,
    ENGLISH,
    PUBLISHED,
    WEIGHTS,
)
from crdt.index.quantised_vectors import from_bytes, quantise

GOLDEN: Final[dict[str, Any]] = json.loads(
    Path(__file__).parents[1].joinpath("vectors", "sentences.json").read_text()
)
PADDING: Final = {"english": "[PAD]", "multilingual": "<pad>", "granite": "<pad>"}


def folder_of(model: str) -> Path:
    found = find_model(model)
    assert found is not None
    return found


def by_library(model, texts, scratch):
    """Return the library's vector for each text, less the model's centre, quantised."""
    folder = scratch / model
    shutil.copytree(folder_of(model), folder, copy_function=os.symlink)
    # Without this file the library takes each BERT model for an English one.
    kind = {"tokenizer_class": "PreTrainedTokenizerFast", "pad_token": PADDING[model]}
    (folder / "tokenizer_config.json").write_text(json.dumps(kind))
    # It would compute with the 16 bits in which some weights are stored.
    library = LibraryEncoder(folder, threads=1)._model.float()  # noqa: SLF001
    vectors = library.encode(texts, batch_size=1, normalize_embeddings=True)
    centre = np.frombuffer(PUBLISHED[model].centre or bytes(1), np.int8) * CENTRE_UNIT
    return quantise(vectors - centre.astype(np.float32))


@pytest.mark.parametrize("model", PUBLISHED)
def test_the_golden_vectors_are_made_by_the_library(model: str, tmp_path: Path) -> None:
    """It makes them again, text by text."""
    vectors = by_library(model, GOLDEN["texts"], tmp_path)

    for vector, encoded in zip(vectors, GOLDEN["vectors"][model], strict=True):
        golden = from_bytes(base64.b64decode(encoded), 1)
        assert abs(vector.astype(int) - golden).max() <= 1


async def test_a_model_has_its_own_dimension(tmp_path: Path) -> None:
    """A part that shortens the vectors makes another model of the same weights."""
    folder = tmp_path / "model"
    shutil.copytree(folder_of(ENGLISH.name), folder)
    (folder / "2_Dense").mkdir()
    shrinking = {
        "in_features": 384,
        "out_features": 128,
        "bias": False,
        "activation_function": "torch.nn.modules.linear.Identity",
    }
    (folder / "2_Dense" / "config.json").write_text(json.dumps(shrinking))
    (folder / "2_Dense" / WEIGHTS).write_bytes(dense_weights(128, 384))
    modules = json.loads((folder / "modules.json").read_text())
    modules[2] = {
        "idx": 2,
        "name": "2",
        "path": "2_Dense",
        "type": "sentence_transformers.models.Dense",
    }
    (folder / "modules.json").write_text(json.dumps(modules))

    async with Embedder(folder, lambda: time.monotonic_ns() // 1_000_000) as embedder:
        (vector,) = await embedder.embed(["bread"])

        assert len(vector) == 128
        assert embedder.life.tag not in (None, ENGLISH.tag)


def dense_weights(rows: int, columns: int) -> bytes:
    """Return a file of weights (safetensors) with one matrix, all of it ones."""
    size = rows * columns * 4
    header = json.dumps(
        {
            "linear.weight": {
                "dtype": "F32",
                "shape": [rows, columns],
                "data_offsets": [0, size],
            }
        }
    ).encode()
    ones = struct.pack("<f", 1.0) * (rows * columns)
    return len(header).to_bytes(8, "little") + header + ones


def test_the_golden_vectors_of_a_circle_are_made_by_the_library(tmp_path):
    """These are the titles on which the preset `granite` is tested."""
    file = Path(__file__).parents[1] / "vectors" / "languages.json"
    golden = json.loads(file.read_text())["granite"]["vectors"]

    vectors = by_library("granite", [*golden], tmp_path)

    content = b"".join(map(base64.b64decode, golden.values()))
    assert abs(vectors.astype(int) - from_bytes(content, len(golden))).max() <= 1
