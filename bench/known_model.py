"""Runs the daemon with precomputed embeddings: `python -m bench.known_model run`.

If many daemons on one machine embedded the same texts, a benchmark would measure little
else. So the real model embeds them once beforehand. The environment variable `VECTORS`
names the file with the model's tag, the texts and their vectors.
"""

import functools
import os
import sys
from pathlib import Path
from typing import Final

import msgspec

from consensus.embedding.embedder import Embedder
from consensus.embedding.worker_messages import (
    LENGTH,
    EmbeddingFailed,
    EmbedTexts,
    ModelOpened,
    OpenModel,
    TextsEmbedded,
    content_length,
    decode_request,
    frame,
)
from daemon.cli import main
from daemon.wiring import graph

PROGRAM: Final = (sys.executable, "-m", "bench.known_model")
VECTORS: Final = "BENCH_VECTORS"
"""Name of the environment variable with the path of the file."""
_WORKER: Final = "answer-questions"


class Known(msgspec.Struct):
    """The tag and the dimension of a model, and its vectors by text."""

    tag: bytes
    dimension: int
    vectors: dict[str, bytes]


def write_known(path: Path, known: Known) -> None:
    """Write the file of precomputed vectors."""
    path.write_bytes(msgspec.msgpack.encode(known))


def _answer_questions() -> None:
    """Answer like `consensus.embedding.worker`, with the precomputed vectors."""
    known = msgspec.msgpack.decode(Path(os.environ[VECTORS]).read_bytes(), type=Known)
    questions, answers = sys.stdin.buffer, sys.stdout.buffer
    while prefix := questions.read(LENGTH.size):
        question = decode_request(questions.read(content_length(prefix)))
        answers.write(frame(_answer(question, known)))
        answers.flush()


def _answer(
    question: OpenModel | EmbedTexts, known: Known
) -> ModelOpened | TextsEmbedded | EmbeddingFailed:
    if isinstance(question, OpenModel):
        return ModelOpened(known.tag, known.dimension)
    try:
        found = [known.vectors[text] for text in question.texts]
    except KeyError:
        return EmbeddingFailed(question.number)
    return TextsEmbedded(question.number, b"".join(found))


if __name__ == "__main__":
    if sys.argv[1:] == [_WORKER]:
        _answer_questions()
    else:
        vars(graph)["Embedder"] = functools.partial(
            Embedder, command=(*PROGRAM, _WORKER)
        )
        main()
