"""Measures search by meaning in a store of any size, with synthetic vectors.

The real model embeds sentences of this project's documents. Each synthetic vector is a
random mixture of two of these embeddings, with some noise.
"""

import asyncio
import re
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Final

import numpy as np
import numpy.typing as npt

from bench.report import Figure, spread
from consensus.embedding.embedder import Embedder
from consensus.embedding.model_folder import find_model
from consensus.embedding.worker_messages import MAX_TEXTS
from crdt.index.quantised_vectors import from_bytes, quantise
from crdt.read_model.meaning import embeddings
from crdt.read_model.meaning.ranking import VectorQuery
from crdt.read_model.meaning.vector_search import VectorSearch
from crdt.read_model.saved_index import load_index
from crdt.store.database import Database
from daemon.core.home.setup import open_key

_DOCUMENTS: Final = Path(__file__).parents[1]
_SENTENCE: Final = re.compile(r"[A-Z][^.!?|`]{30,200}[.!?]")
_SENTENCES: Final = 1_024
_NOISE: Final = 0.02
"""Standard deviation of the noise on each number."""
_LEAST_SHARE: Final = 0.3
"""The least share of the first sentence in a mixture; the greatest is 1."""
_AT_ONCE: Final = 50_000
_QUESTIONS: Final = 60
_NEAR: Final = 20
_MEGABYTE: Final = 1_000_000


def measure_vectors(home: Path, nodes: int, seed: int) -> Iterator[Figure]:
    """Give each node of a store a vector, and yield the figures of searches."""
    folder = find_model(None)
    if folder is None:
        return
    rng = np.random.default_rng(seed)
    real = asyncio.run(_embedded(folder))
    with Database(home, open_key(home, None).key) as database:
        index = load_index(database.writer)
        size = home.joinpath("store.db").stat().st_size
        vectors = _fill(database, real, len(index.keys), rng)
        grown = home.joinpath("store.db").stat().st_size - size
        yield Figure("vectors on disk", nodes, "MB", grown / _MEGABYTE)
        with VectorSearch(database, index) as reader:
            started = time.perf_counter()
            while reader.load_some():  # as a daemon does after its start
                pass
            yield Figure("loading the signs", nodes, "s", time.perf_counter() - started)
            yield from _questions(reader, nodes, vectors, rng)


async def _embedded(folder: Path) -> npt.NDArray[np.float32]:
    """Return the embeddings of real sentences, as unit vectors."""
    pages = sorted(_DOCUMENTS.glob("**/*.md"))
    found = [
        " ".join(sentence.split())
        for page in pages
        if "node_modules" not in page.parts and ".venv" not in page.parts
        for sentence in _SENTENCE.findall(page.read_text())
    ]
    texts = list(dict.fromkeys(found))[:_SENTENCES]
    made: list[bytes] = []
    async with Embedder(folder, lambda: time.monotonic_ns() // 1_000_000) as embedder:
        for start in range(0, len(texts), MAX_TEXTS):
            made += await embedder.embed(texts[start : start + MAX_TEXTS])
    floats = from_bytes(b"".join(made), len(made)).astype(np.float32)
    unit: npt.NDArray[np.float32] = floats / np.linalg.norm(
        floats, axis=1, keepdims=True
    )
    return unit


def _fill(
    database: Database,
    real: npt.NDArray[np.float32],
    count: int,
    rng: np.random.Generator,
) -> npt.NDArray[np.int8]:
    """Store a vector for each node row; return all vectors, in order."""
    connection = database.writer
    connection.execute("DELETE FROM vector")  # those that the model has made so far
    stored = embeddings.answering_model(connection)
    model = (stored or embeddings.add_model(connection, b"bench---", "")).number
    everything = np.empty((count, real.shape[1]), np.int8)
    for start in range(0, count, _AT_ONCE):
        some = min(_AT_ONCE, count - start)
        first, second = (real[rng.integers(0, len(real), some)] for _ in range(2))
        share = rng.uniform(_LEAST_SHARE, 1, (some, 1)).astype(np.float32)
        mixed = share * first + (1 - share) * second
        mixed /= np.linalg.norm(mixed, axis=1, keepdims=True)
        noise = rng.standard_normal((some, real.shape[1]), np.float32)
        everything[start : start + some] = quantise(mixed + _NOISE * noise)
        with connection:
            connection.executemany(
                "INSERT INTO vector (id, text_hash, vector) VALUES (?, x'', ?)",
                (
                    (model << 40 | number + 1, everything[number].tobytes())
                    for number in range(start, start + some)
                ),
            )
    connection.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchall()
    return everything


def _resonant_ms(reader: VectorSearch, key: str) -> float:
    """Return the CPU time in ms to find the nodes that are similar to a node."""
    started = time.process_time()
    reader.resonant(key, limit=_NEAR, threshold=0.5)
    return (time.process_time() - started) * 1000


def _questions(
    reader: VectorSearch,
    nodes: int,
    vectors: npt.NDArray[np.int8],
    rng: np.random.Generator,
) -> Iterator[Figure]:
    lengths = np.concatenate(
        [
            np.linalg.norm(vectors[start : start + _AT_ONCE].astype(np.float32), axis=1)
            for start in range(0, len(vectors), _AT_ONCE)
        ]
    )
    times: list[float] = []
    keys: list[str] = []
    hits = 0
    asked = rng.integers(0, len(vectors), _QUESTIONS)
    for place, number in enumerate(asked.tolist()):
        one = vectors[number]
        started = time.perf_counter()
        found = reader.nearest(VectorQuery(one.tobytes(), 1), _NEAR)
        seconds = time.perf_counter() - started
        keys.append(found[0][0].key)
        if place == 0:
            yield Figure("first search by meaning", nodes, "s", seconds)
            continue
        times.append(seconds * 1000)
        near = np.concatenate(
            [
                vectors[start : start + _AT_ONCE].astype(np.float32)
                @ one.astype(np.float32)
                for start in range(0, len(vectors), _AT_ONCE)
            ]
        )
        near /= lengths
        best = set(np.argpartition(-near, _NEAR)[:_NEAR].tolist())
        hits += len(best & {reader.number(node.key) - 1 for node, _ in found})
    yield spread("search by meaning", nodes, "ms", times)
    used = [_resonant_ms(reader, key) for key in keys]
    yield spread("resonant nodes, processor time", nodes, "ms", used)
    recall = hits / (len(times) * _NEAR)
    yield Figure("recall@20 of search by meaning", nodes, "", recall)
