"""The worker process that embeds texts: `python -m consensus.embedding.worker`.

Only this process loads models; their memory is free again when it ends. It reads
requests from standard input and ends when that is closed. Whatever a library prints is
discarded.
"""

import json
import os
import sys
from collections.abc import Sequence
from functools import cache, partial
from pathlib import Path
from typing import BinaryIO, Final, Protocol

from consensus.embedding.model_folder import folder_tag, is_damaged
from consensus.embedding.published_models import is_published, model_with
from consensus.embedding.vector_check import similarity
from consensus.embedding.worker_messages import (
    LENGTH,
    ApproximateTexts,
    EmbeddingFailed,
    EmbedTexts,
    ModelOpened,
    ModelUnusable,
    OpenModel,
    StaticTexts,
    TextsEmbedded,
    WorkerRequest,
    WorkerResponse,
    content_length,
    decode_request,
    frame,
)
from consensus.model_tag import MAX_DIMENSION, POOLING
from crdt.errors import MalformedError
from fractality_client import platform

_POOLING_FILE: Final = Path("1_Pooling") / "config.json"
_THREADS: Final = ("OPENBLAS_NUM_THREADS", "OMP_NUM_THREADS", "VECLIB_MAXIMUM_THREADS")
"""Variables that tell the libraries below numpy how many threads to use."""
_PROBE: Final = "The old mill by the river should become a place for everybody."
_PROBE_SIMILARITY: Final = 9_800
"""The minimum similarity, in basis points, of a fast encoder's test vectors to the
exact ones.
"""


class Encoder(Protocol):
    """A loaded model."""

    dimension: int
    """How many numbers each vector has."""

    def encode(self, texts: Sequence[str]) -> bytes:
        """Return the vectors of texts, one after the other, as int8 numbers."""


def main() -> int:
    """Answer requests until standard input is closed; return the exit status."""
    responses = _own_output()
    platform.lower_priority()
    try:
        first = _read(sys.stdin.buffer)
        if not isinstance(first, OpenModel):
            return 2
        opened, encoder = _open(first)
        _write(responses, opened)
        if encoder is None:
            return 1
        fastest = cache(partial(_fastest, encoder, first, opened))
        static = cache(
            lambda is_exact: _static(encoder, encoder if is_exact else fastest())
        )
        while (request := _read(sys.stdin.buffer)) is not None:
            if not isinstance(request, EmbedTexts):
                return 2
            if isinstance(request, StaticTexts):
                chosen = static(request.is_exact)
            else:
                chosen = fastest() if isinstance(request, ApproximateTexts) else encoder
            _write(responses, _embed(request, chosen))
    except MalformedError, BrokenPipeError:
        return 2
    return 0


def _own_output() -> BinaryIO:
    """Return the pipe for responses, and discard everything that is printed."""
    responses = os.fdopen(os.dup(1), "wb")
    nowhere = platform.open_file(os.devnull, os.O_WRONLY)
    os.dup2(nowhere, 1)
    os.dup2(nowhere, 2)
    return responses


def _read(pipe: BinaryIO) -> WorkerRequest | None:
    prefix = pipe.read(LENGTH.size)
    if len(prefix) < LENGTH.size:
        return None
    return decode_request(pipe.read(content_length(prefix)))


def _write(pipe: BinaryIO, response: WorkerResponse) -> None:
    pipe.write(frame(response))
    pipe.flush()


def _open(request: OpenModel) -> tuple[ModelOpened | ModelUnusable, Encoder | None]:
    """Load a model; return the response, and the model if it can be used."""
    folder = Path(request.folder)
    tag = folder_tag(folder)
    if is_damaged(folder, tag):
        return ModelUnusable("damaged"), None
    if tag is None:
        return ModelUnusable("files"), None
    if model_with(tag).pooling == POOLING and not _pools_by_mean(folder):
        return ModelUnusable("pooling"), None
    try:
        encoder = _load(folder, request.threads)
        encoder.encode(["probe"])
    except ImportError:
        return ModelUnusable("libraries"), None
    except Exception:  # noqa: BLE001  # a broken folder can raise any error
        return ModelUnusable("model"), None
    if encoder.dimension > MAX_DIMENSION:
        return ModelUnusable("dimension", encoder.dimension), None
    return ModelOpened(tag, encoder.dimension), encoder


def _load(folder: Path, threads: int) -> Encoder:
    """Return the model in a folder; it may be broken. Raises any error."""
    for name in _THREADS:
        os.environ[name] = str(threads)
    # numpy reads these variables when it is imported, so it is imported only now.
    from consensus.embedding.numpy_encoder import NumpyEncoder, UnknownFormError

    try:
        return NumpyEncoder(folder)
    except UnknownFormError:
        from consensus.embedding.library_encoder import LibraryEncoder

        return LibraryEncoder(folder, threads)


def _fastest(
    exact: Encoder, request: OpenModel, opened: ModelOpened | ModelUnusable
) -> Encoder:
    """Return the int8 encoder if it works on this machine, else the exact one."""
    from consensus.embedding.numpy_encoder import NumpyEncoder
    from consensus.embedding.onnx_encoder import OnnxEncoder

    # What int8 does to the quality of other models has not been measured.
    is_measured = isinstance(opened, ModelOpened) and is_published(opened.tag)
    if not is_measured or not isinstance(exact, NumpyEncoder):
        return exact
    try:
        fast = OnnxEncoder(exact, request.threads)
        near = similarity(fast.encode([_PROBE]), exact.encode([_PROBE]))
    except Exception:  # noqa: BLE001  # a native library can fail in any way
        return exact
    return fast if near >= _PROBE_SIMILARITY else exact


def _static(exact: Encoder, for_pieces: Encoder) -> Encoder:
    """Return a `StaticEncoder` that embeds word pieces with `for_pieces`, or `exact`
    itself unless that is a `NumpyEncoder`.
    """
    from consensus.embedding.numpy_encoder import NumpyEncoder
    from consensus.embedding.onnx_encoder import OnnxEncoder
    from consensus.embedding.static_encoder import StaticEncoder

    if not isinstance(exact, NumpyEncoder):
        return exact
    fast = for_pieces if isinstance(for_pieces, OnnxEncoder) else exact
    return StaticEncoder(exact.tokenizer, fast.embed_pieces)


def _pools_by_mean(folder: Path) -> bool:
    """Whether a model uses mean pooling, which the tag of an unknown one assumes."""
    try:
        pooling = json.loads((folder / _POOLING_FILE).read_bytes())
    except OSError, ValueError:
        return False
    if not isinstance(pooling, dict):
        return False
    modes = [name for name, is_on in pooling.items() if is_on is True]
    return modes == ["pooling_mode_mean_tokens"] or pooling.get("pooling_mode") == (
        POOLING
    )


def _embed(request: EmbedTexts, encoder: Encoder) -> TextsEmbedded | EmbeddingFailed:
    try:
        return TextsEmbedded(request.number, encoder.encode(request.texts))
    except Exception:  # noqa: BLE001  # the caller is told; other texts may work
        return EmbeddingFailed(request.number)


if __name__ == "__main__":
    sys.exit(main())
