"""Measures the collective map's cells on real texts: `python -m bench.cells FOLDER`.

Each text is a voice of one of 300 circles. Cells grow and split as at a relay. Their
nodes are compared with those of the rule over all voices at once.
"""

import argparse
import csv
import sys
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from random import Random
from statistics import fmean
from typing import Final

import numpy as np

from bench.grown_tree import measure_tree
from bench.public_data import ARGKP, BANKING77, CLINC150, POLIS_COMMENTS, DataParser
from bench.report import Figure, machine
from bench.resonance import embed, published, read_rows
from consensus.collective.cells import COPIES, SEARCHED, CellCentres, closest, halves
from consensus.collective.collective_nodes import CollectiveNode, belonging, find_nodes
from consensus.collective.sampling import sample_of, sampled
from consensus.collective.voices import MAP_PRESETS, Voice, voice_record
from consensus.embedding.model_folder import find_model
from consensus.embedding.published_models import ENGLISH
from crdt.index.quantised_vectors import Vectors, quantise
from relay.collective.splitting import MAX_HOME_VOICES

_SETS: Final = (POLIS_COMMENTS, BANKING77, CLINC150)
_CIRCLES: Final = 300
_QUESTIONS: Final = 1_000
_NEAR: Final = 20
_STAR: Final = MAP_PRESETS[ENGLISH.tag].value.star


def main() -> None:
    """Measure and print the figures."""
    parser = real_texts_parser("bench.cells")
    real = real_vectors(parser, parser.parse_args())
    sys.stdout.write(machine() + "\n")
    for figure in measure_cells(real):
        sys.stdout.write(figure.line() + "\n")


def real_texts_parser(module: str) -> DataParser:
    """Return a parser with the arguments of `real_vectors`."""
    parser = DataParser(module, *_SETS, ARGKP)
    parser.add_argument("--vectors", type=Path, help="keep the embeddings in this .npy")
    return parser


def real_vectors(parser: DataParser, arguments: argparse.Namespace) -> Vectors:
    """Return the vectors of all texts in a folder; to make them takes minutes."""
    kept: Path | None = arguments.vectors
    if kept is not None and kept.exists():
        known: Vectors = np.load(kept)
        return known
    folder = parser.checked(arguments.folder)
    for each in _SETS:
        if not (folder / each.path).is_file():
            sys.exit(f"Missing: {each.missing_from(folder)}")
    model = find_model(None)
    if model is None:
        sys.exit("This needs the English model: fractality model --download english")
    texts = [row["text"] for each in _SETS for row in read_rows(folder / each.path)]
    for path in sorted(folder.glob("argkp/arguments_*.csv")):
        with path.open(encoding="utf-8", newline="") as file:
            texts += [row["argument"] for row in csv.DictReader(file)]
    vectors = quantise(
        embed(model, [*dict.fromkeys(filter(None, map(published, texts)))])
    )
    if kept is not None:
        np.save(kept, vectors)
    return vectors


def measure_cells(real: Vectors) -> Iterator[Figure]:
    """Yield the number of collective nodes with and without the partition into cells,
    and the recall of a search.
    """
    dice = Random(1)
    vectors = [row.tobytes() for row in real]
    dice.shuffle(vectors)
    questions, vectors = vectors[:_QUESTIONS], vectors[_QUESTIONS:]
    centres = _grown(vectors)
    cells = CellCentres(centres)
    voices = [
        _voice(number, vector, dice.randrange(_CIRCLES), nearest)
        for number, (vector, nearest) in enumerate(
            zip(vectors, cells.nearest(vectors, COPIES), strict=True)
        )
    ]
    placed = [
        (cell, node)
        for cell in centres
        for node in _nodes_of_cell(
            cell, [v for v in voices if cell in v.cells], centres
        )
    ]
    whole = _nodes_of_cell(0, voices, {0: vectors[0]})
    count, found = len(vectors), [node.vector for _, node in placed]
    yield Figure("cells", count, "", len(centres))
    yield Figure("nodes in cells", count, "", len(placed))
    yield Figure("nodes of the rule over all", count, "", len(whole))
    yield Figure(
        "of these, in a cell with the same key", count, "", _kept(whole, placed)
    )
    alike = fmean(closest(node.vector, found, 1)[0][1] >= 9500 for node in whole)
    yield Figure("of these, in a cell with a sim of .95", count, "", alike)
    recall = fmean(
        placed[at][0] in asked
        for question, asked in zip(
            questions, cells.nearest(questions, SEARCHED), strict=True
        )
        for at, _ in closest(question, found, _NEAR)
    )
    yield Figure(f"recall@{_NEAR} of a search in {SEARCHED} cells", count, "", recall)
    yield from measure_tree(vectors, questions)


def _kept(
    whole: Sequence[CollectiveNode], placed: Sequence[tuple[int, CollectiveNode]]
) -> float:
    keys = {node.key for _, node in placed}
    return fmean(node.key in keys for node in whole)


def _grown(vectors: Sequence[bytes]) -> Mapping[int, bytes]:
    """Return the cell centres after adding the vectors in batches and splitting each
    full cell.
    """
    centres, count = {1: vectors[0]}, 0
    while True:
        homes = defaultdict[int, list[bytes]](list)
        some = vectors[:count]
        for vector, (cell,) in zip(
            some, CellCentres(centres).nearest(some, 1), strict=True
        ):
            homes[cell].append(vector)
        samples = {n: [v[at] for at in sampled(v, _STAR)] for n, v in homes.items()}
        full = {n: halves(v) for n, v in samples.items() if len(v) > MAX_HOME_VOICES}
        for cell, two in full.items():
            if two is not None:
                centres |= dict(enumerate(two, max(centres) + 1))
                del centres[cell]
        if not any(full.values()):
            if count >= len(vectors):
                return centres
            count += MAX_HOME_VOICES


def _voice(number: int, vector: bytes, circle: int, cells: Sequence[int]) -> Voice:
    name = circle.to_bytes(32)
    record = voice_record(
        name,
        number.to_bytes(32),
        3,
        label="x",
        model=ENGLISH.tag,
        vector=vector,
        changed_ms=0,
    )
    sponsor = (circle + 1).to_bytes(32)
    return Voice(record, sponsor, "", 3, 0, 0, 0, 0, tuple(cells))


def _nodes_of_cell(
    cell: int, voices: Sequence[Voice], centres: Mapping[int, bytes]
) -> list[CollectiveNode]:
    """Return the collective nodes that belong to a cell, given all topics in
    the cell.
    """
    return belonging(cell, find_nodes(voices, sample_of(voices)), centres)


if __name__ == "__main__":
    main()
