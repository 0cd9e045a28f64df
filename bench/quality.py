"""Measures the quality of search on real texts: `python -m bench.quality FOLDER`.

Reads data sets from FOLDER (`--help` says where to get them), reports missing ones, and
measures with a real daemon, once with each installed model:

- the processor time until the model is awake, its memory, and how many of 512
  statements it embeds in a second of processor time;
- among all 5,027 statements, the three nearest to each of ten questions, which were
  chosen before anybody saw their results;
- recall@20 of the vector index against exact search with the model's own floats;
- how many of 3,080 questions with 77 intents are imported and embedded per second;
- for 770 of them, how many of the ten best results have the same intent, by words, by
  meaning and by both.

What is nearest to the ten questions is printed; documents have figures only. At the end
stands a table with both models. Each text is embedded once, because that takes most of
the time.
"""

import asyncio
import json
import sys
import time
from collections.abc import Iterator, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final
from urllib.parse import quote

import numpy as np

from bench.process import DaemonProcess, processor_seconds, resident_megabytes
from bench.public_data import BANKING77, POLIS_COMMENTS, DataParser
from bench.report import Beside, machine
from consensus.embedding.embedder import Embedder
from consensus.embedding.model_folder import find_model
from consensus.embedding.numpy_encoder import NumpyEncoder
from consensus.embedding.published_models import PUBLISHED
from consensus.embedding.tensor_file import Tensor
from consensus.embedding.worker_messages import MAX_TEXTS
from crdt.index.quantised_vectors import from_bytes, quantise
from crdt.index.sign_index import SignIndex
from crdt.read_model.meaning.ranking import CANDIDATES
from daemon.core.home.setup import initialise

QUESTIONS: Final = (
    "people sleeping in the streets",
    "cheaper homes for young families",
    "cars should make way for cyclists",
    "schools need better pay for teachers",
    "who pays for the doctor",
    "protecting animals and forests",
    "the internet is too slow here",
    "guns and safety",
    "what the mayor does with our taxes",
    "let visitors come to our town",
)
"""The test queries, chosen before the statements were read."""
_MODES: Final = ("text", "vector", "hybrid")
_AT_ONCE: Final = 200
_TEN: Final = 10
_QUERIES: Final = 770
"""Texts that are used as queries, spread evenly over the file."""
_NEAR: Final = 20
_TIMED: Final = 8 * MAX_TEXTS
"""The number of statements with which a model's speed is measured."""


def main() -> int:
    """Measure and print a line of JSON per figure; return the exit status."""
    parser = DataParser("bench.quality", BANKING77, POLIS_COMMENTS)
    folder = parser.checked(parser.parse_args().folder)
    sys.stdout.write(machine() + "\n")
    beside = Beside()
    for model in PUBLISHED:
        at = find_model(model)
        if at is None:
            _tell(model, absent=f"'fractality model --download {model}' installs it")
            continue
        _tell("model", name=model)
        for data, measure in ((BANKING77, _intents), (POLIS_COMMENTS, _statements)):
            if (folder / data.path).is_file():
                measure(_rows(folder / data.path), at, beside)
            else:
                _tell(data.path, absent=data.missing_from(folder))
    beside.print()
    return 0


def _statements(rows: list[dict[str, Any]], model: Path, beside: Beside) -> None:
    texts = [row["text"][:1000] for row in rows]
    asyncio.run(_time(texts[:: len(texts) // _TIMED or 1][:_TIMED], model, beside))
    encoder = NumpyEncoder(model)
    exact = encoder.embed(texts)
    for question, near in zip(
        QUESTIONS, encoder.embed(QUESTIONS) @ exact.T, strict=True
    ):
        best = np.argsort(-near)[:3].tolist()
        hits = [(round(float(near[at]), 2), texts[at]) for at in best]
        _tell("question", question=question, hits=hits)
    beside.add("recall@20 of the index", model.name, _recall(exact))


async def _time(texts: Sequence[str], model: Path, beside: Beside) -> None:
    """Measure the process that embeds, while it wakes up and while it works."""
    async with Embedder(model, lambda: time.monotonic_ns() // 1_000_000) as embedder:
        await embedder.embed(QUESTIONS[:1])
        process = embedder.pid or 0
        awake = processor_seconds(process)
        for at in range(0, len(texts), MAX_TEXTS):
            await embedder.embed(texts[at : at + MAX_TEXTS])
        rate = len(texts) / (processor_seconds(process) - awake)
        memory = resident_megabytes(process)
    beside.add("awake after, seconds of processor time", model.name, round(awake, 2))
    beside.add("memory after work, MB", model.name, memory)
    beside.add("texts per second of processor time", model.name, round(rate, 1))


def _intents(rows: list[dict[str, Any]], model: Path, beside: Beside) -> None:
    with TemporaryDirectory(prefix="fractality-quality-") as scratch:
        home = Path(scratch) / "home"
        initialise(home, "quality", "key-file", None)
        variables = {"FRACTALITY_MODEL": model.name}
        with DaemonProcess(home, embeddings=True, variables=variables) as daemon:
            _ask_intents(daemon, rows, model.name, beside)


def _ask_intents(
    daemon: DaemonProcess, rows: list[dict[str, Any]], model: str, beside: Beside
) -> None:
    nodes = [
        {"key": str(number), "label": row["text"], "type": "question"}
        for number, row in enumerate(rows)
    ]
    _embed(daemon, "questions with intents", nodes)
    asked = range(0, len(rows), max(1, len(rows) // _QUERIES))
    for mode in _MODES:
        shares: list[float] = []
        first = 0
        started = time.perf_counter()
        for number in asked:
            hits = _search(daemon, rows[number]["text"], mode, _TEN + 1)
            found = [
                rows[int(hit["node"]["key"])]["intent"] == rows[number]["intent"]
                for hit in hits
                if hit["node"]["key"] != str(number)
            ][:_TEN]
            shares.append(sum(found) / _TEN)
            first += bool(found) and found[0]
        in_ten = round(sum(shares) / len(shares), 3)
        is_first = round(first / len(asked), 3)
        beside.add(f"right intent in the ten best, {mode}", model, in_ten)
        beside.add(f"right intent in the first place, {mode}", model, is_first)
        _tell(
            "right intent",
            mode=mode,
            asked=len(asked),
            in_ten=in_ten,
            first=is_first,
            milliseconds=round((time.perf_counter() - started) / len(asked) * 1000, 1),
        )


def _embed(daemon: DaemonProcess, what: str, nodes: Sequence[dict[str, Any]]) -> None:
    """Import nodes, and wait until all are embedded."""
    started = time.perf_counter()
    lines = (json.dumps({"op": "put_node", **node}).encode() + b"\n" for node in nodes)
    done = daemon.stream("/v1/batch", _chunks(lines))
    imported = time.perf_counter()
    while (state := daemon.ask("GET", "/v1/status")["embeddings"])["queued"]:
        if state["state"] == "waiting":
            message = str(state["cause"])
            raise RuntimeError(message)
        time.sleep(0.2)
    seconds = time.perf_counter() - imported
    _tell(
        what,
        applied=done["applied"],
        import_seconds=round(imported - started, 2),
        embed_seconds=round(seconds, 1),
        texts_per_second=round(len(nodes) / seconds, 1),
    )


def _recall(exact: Tensor) -> float:
    """Compare the index, with several numbers of candidates, to an exact search.

    Return the recall with as many candidates as a search has.
    """
    total = len(exact)
    vectors = quantise(exact).tobytes()
    rows = from_bytes(vectors, total)
    signs = SignIndex()
    signs.put(range(total), vectors)
    states = b"\x01" * total
    asked = range(0, total, max(1, total // 250))
    for count in (50, 100, 200, CANDIDATES):
        hits = 0
        for number in asked:
            near = exact @ exact[number]
            best = set(np.argsort(-near)[:_NEAR].tolist())
            one = rows[number].tobytes()
            found = signs.candidates(one, states, count)
            some = rows[found].astype(np.float32)
            ranked = some @ rows[number] / np.linalg.norm(some, axis=1)
            hits += len(best & {found[at] for at in np.argsort(-ranked)[:_NEAR]})
        recall = round(hits / (len(asked) * _NEAR), 4)
        _tell("recall@20", texts=total, candidates=count, recall=recall)
    return recall


def _search(
    daemon: DaemonProcess, question: str, mode: str, limit: int
) -> list[dict[str, Any]]:
    asked = f"q={quote(question[:1000])}&mode={mode}&limit={limit}&threshold=0&wait=30"
    path = f"/v1/search?{asked}"
    hits: list[dict[str, Any]] = daemon.ask("GET", path)["items"]
    return hits


def _rows(path: Path) -> list[dict[str, Any]]:
    with path.open(encoding="utf-8") as file:
        return [json.loads(line) for line in file]


def _chunks(lines: Iterator[bytes]) -> Iterator[bytes]:
    chunk: list[bytes] = []
    for line in lines:
        chunk.append(line)
        if len(chunk) == _AT_ONCE:
            yield b"".join(chunk)
            chunk = []
    yield b"".join(chunk)


def _tell(what: str, **figures: Any) -> None:
    sys.stdout.write(json.dumps({"what": what, **figures}, ensure_ascii=False) + "\n")
    sys.stdout.flush()


if __name__ == "__main__":
    sys.exit(main())
