"""Embeds texts by the model in a folder, with numpy alone."""

from collections.abc import Sequence
from pathlib import Path
from typing import Final

import msgspec
import numpy as np

from consensus.embedding.bert import WORDS, Bert, BertConfig, unit_rows
from consensus.embedding.model_folder import folder_tag
from consensus.embedding.published_models import (
    CENTRE_UNIT,
    ENGLISH,
    TOKENIZER,
    WEIGHTS,
    model_with,
)
from consensus.embedding.tensor_file import MatrixRows, Tensor, read_tensors
from consensus.embedding.tokenizer import read_tokenizer
from crdt.index.quantised_vectors import quantise

_KNOWN_MODULES: Final = frozenset({"Transformer", "Pooling", "Normalize"})


class UnknownFormError(Exception):
    """The numpy encoder does not support this architecture; a library may."""


class _Module(msgspec.Struct, frozen=True):
    """A stage of a model, given by its fully qualified class name."""

    type: str


class _SentenceConfig(msgspec.Struct, frozen=True):
    max_seq_length: int


class NumpyEncoder:
    """A loaded model. The weights stay in the file and are read when used."""

    def __init__(self, folder: Path) -> None:
        """Load the model in a folder.

        Raises `UnknownFormError`, or `OSError`, `ValueError` or `KeyError` if the
        folder is damaged.
        """
        try:
            config = _read(folder / "config.json", BertConfig)
            modules = _read(folder / "modules.json", list[_Module])
            limit = _read(folder / "sentence_bert_config.json", _SentenceConfig)
            self.tokenizer = read_tokenizer(
                folder / TOKENIZER,
                min(limit.max_seq_length, config.max_position_embeddings),
            )
        except msgspec.ValidationError:
            raise UnknownFormError from None
        names = {module.type.rpartition(".")[2] for module in modules}
        # Of other forms, only the built-in models were compared with the library.
        built_in = model_with(None if config.is_known else folder_tag(folder))
        if (not config.is_known and built_in is ENGLISH) or not names <= _KNOWN_MODULES:
            raise UnknownFormError
        self.pooling = built_in.pooling
        self.tensors = read_tensors(folder / WEIGHTS, without=WORDS)
        self._centre = np.frombuffer(built_in.centre, np.int8) * np.float32(CENTRE_UNIT)
        self._model = Bert.from_tensors(
            self.tensors, MatrixRows(folder / WEIGHTS, WORDS), config, self.pooling
        )
        self.config = config
        self.dimension = config.hidden_size

    def encode(self, texts: Sequence[str]) -> bytes:
        """Return the vectors of texts, one after the other, as int8 numbers."""
        return quantise(self.embed(texts)).tobytes()

    def embed(self, texts: Sequence[str]) -> Tensor:
        """Return the vectors of texts, one per row, before they are quantised."""
        return self.centred(self._model.embed([*map(self.tokenizer.numbers, texts)]))

    def centred(self, vectors: Tensor) -> Tensor:
        """Return pooled vectors without the model's centre, if it has one."""
        if not self._centre.size:
            return vectors
        return unit_rows(unit_rows(vectors) - self._centre)

    def embed_pieces(self, pieces: Sequence[int]) -> Tensor:
        """Return a vector for each word piece, as if it were a text by itself."""
        return self._model.embed([self.tokenizer.framed([each]) for each in pieces])

    def token_vectors(self, texts: Sequence[Sequence[int]]) -> Tensor:
        """Return the first layer's input for equally long sequences of token ids."""
        return self._model.token_vectors(texts).reshape(len(texts), -1, self.dimension)


def _read[Content](path: Path, kind: type[Content]) -> Content:
    return msgspec.json.decode(path.read_bytes(), type=kind)
