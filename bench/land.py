"""Measures how well the graph layout preserves meaning: `python -m bench.land FOLDER`.

*Kept* is the share of a node's ten nearest neighbours in meaning that are among its
hundred nearest in the layout. It is measured on real texts, for nodes that are not
landmarks (beacons).
"""

import json
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Final

import numpy as np
import numpy.typing as npt

from bench.process import DaemonProcess
from bench.public_data import BANKING77, CLINC150, POLIS_COMMENTS, DataParser
from bench.report import Figure, machine, spread
from consensus.embedding.model_folder import find_model
from consensus.embedding.numpy_encoder import NumpyEncoder
from crdt.graph_layout.land_table import LandTable, unit_vectors
from crdt.graph_layout.planning import Unplanned, draw_plan
from crdt.ids import key_hash
from crdt.index.quantised_vectors import quantise

TEXTS: Final = (POLIS_COMMENTS, BANKING77, CLINC150)
LEAST_KEPT: Final = 0.6
_NEAR: Final = 10
_AROUND: Final = 100
_ASKED: Final = 1_000
_AT_ONCE: Final = 64
_CHARACTERS: Final = 1_000
_PICTURES: Final = 30
_MEGABYTE: Final = 1_000_000


def measure_land(home: Path, nodes: int) -> Iterator[Figure]:
    """Let a daemon lay out a store with vectors, and yield the figures."""
    if find_model(None) is None:
        return  # then the store has no vectors
    with DaemonProcess(home, embeddings=False) as daemon:  # its vectors are made up
        started = time.perf_counter()
        daemon.fetch("/v1/land")
        yield Figure("first land", nodes, "s", time.perf_counter() - started)
        while not daemon.ask("GET", "/v1/land/names")["items"]:
            time.sleep(0.1)
        yield Figure("land laid out", nodes, "s", time.perf_counter() - started)
        times: list[float] = []
        for number in range(_PICTURES):
            daemon.ask("PUT", f"/v1/nodes/new-{number}", {"label": "New"})
            started = time.perf_counter()
            content = daemon.fetch("/v1/land")
            times.append((time.perf_counter() - started) * 1000)
        yield spread("land after a change", nodes, "ms", times)
        yield Figure("size of the land", nodes, "MB", len(content) / _MEGABYTE)


def main() -> int:
    """Print the figures as a line of JSON; return 1 if the layout preserves too few
    neighbours.
    """
    parser = DataParser("bench.land", *TEXTS)
    folder = parser.checked(parser.parse_args().folder)
    sys.stdout.write(machine() + "\n")
    model = find_model(None)
    if model is None:
        sys.stdout.write(json.dumps({"absent": "the english model"}) + "\n")
        return 0
    present = []
    for each in TEXTS:
        if (folder / each.path).is_file():
            present.append(folder / each.path)
        else:
            sys.stdout.write(json.dumps({"absent": each.missing_from(folder)}) + "\n")
    texts = [text for path in present for text in _texts(path)]
    vectors = _embedded(NumpyEncoder(model), texts)
    started = time.process_time()
    places, is_beacon = _laid_out(vectors, len(texts))
    seconds = time.process_time() - started
    kept = _kept(unit_vectors(vectors, len(texts)), places, is_beacon)
    figures = {
        "texts": len(texts),
        "kept": round(kept, 3),
        "seconds": round(seconds, 1),
    }
    sys.stdout.write(json.dumps({"case": "land", **figures}) + "\n")
    return int(kept < LEAST_KEPT)


def _texts(path: Path) -> list[str]:
    with path.open(encoding="utf-8") as file:
        return [json.loads(line)["text"][:_CHARACTERS] for line in file]


def _embedded(encoder: NumpyEncoder, texts: list[str]) -> bytes:
    """Return the vectors of texts; those of similar length are embedded together."""
    order = sorted(range(len(texts)), key=lambda at: len(texts[at]))
    found = np.empty((len(texts), encoder.dimension), np.int8)
    for first in range(0, len(order), _AT_ONCE):
        some = order[first : first + _AT_ONCE]
        found[some] = quantise(encoder.embed([texts[at] for at in some]))
    return found.tobytes()


def _laid_out(
    vectors: bytes, count: int
) -> tuple[npt.NDArray[np.float64], npt.NDArray[np.bool_]]:
    """Return each vector's position in the layout, and whether it is a landmark."""
    hashes = [key_hash(str(number)) for number in range(count)]
    plan = draw_plan(Unplanned(vectors, [1.0] * count, hashes, ()), count, ()).plan
    at = {hashed: number for number, hashed in enumerate(hashes)}
    beacons = [at[each.key_hash] for each in plan.beacons]
    rows = np.frombuffer(vectors, np.int8).reshape(count, -1)
    spots = [each.place for each in plan.beacons]
    table = LandTable()
    table.set_beacons(rows[beacons].tobytes(), spots)
    places = table.between(vectors, count).astype(np.float64)
    places[beacons] = spots
    return places, np.isin(np.arange(count), beacons)


def _kept(
    units: npt.NDArray[np.float32],
    places: npt.NDArray[np.float64],
    is_beacon: npt.NDArray[np.bool_],
) -> float:
    others = np.flatnonzero(~is_beacon)
    asked = np.random.default_rng(1).permutation(others)[:_ASKED]
    shares: list[float] = []
    for number in asked.tolist():
        close = units @ units[number]
        apart = ((places - places[number]) ** 2).sum(axis=1)
        close[number], apart[number] = -1, np.inf
        nearest = np.argpartition(-close, _NEAR)[:_NEAR]
        around = np.argpartition(apart, _AROUND)[:_AROUND]
        shares.append(float(np.isin(nearest, around).mean()))
    return sum(shares) / len(shares)


if __name__ == "__main__":
    sys.exit(main())
