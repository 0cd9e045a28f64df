"""Measures quality and stability of consensus: `python -m bench.resonance FOLDER`.

Reads data sets from FOLDER (`--help` says where to get them), reports missing ones, and
measures with the real model. In the labelled sets each text has an author of its own;
the statements have their real authors. The figures are:

- F, the harmonic mean of two shares: the nodes that are precise (at least 3 members of
  one class, and these are at least two thirds), and the classes of at least 3 texts
  that have such a node;
- B-cubed F, where texts in no node or out of scope are alone;
- the same for a running average that takes texts in order, the usual baseline;
- how many keys of consensus nodes are lost when the last 1 % of the records arrives;
- whether new processes get the same hash for any order of the records, in batches and
  one by one, with retractions in between.
"""

import argparse
import json
import random
import subprocess
import sys
import time
import unicodedata
from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from hashlib import sha256
from pathlib import Path
from statistics import fmean, stdev
from tempfile import TemporaryDirectory
from typing import Any, Final

import numpy as np

from bench.public_data import BANKING77, CLINC150, POLIS_COMMENTS, DataParser
from bench.report import Beside, machine
from consensus.embedding.model_folder import find_model
from consensus.embedding.numpy_encoder import NumpyEncoder
from consensus.embedding.published_models import GRANITE
from consensus.embedding.tensor_file import Tensor
from consensus.records.contribution import (
    Contribution,
    contribute,
    decode_contribution,
    retract,
)
from consensus.rule.invitations import InviteTree
from consensus.rule.parameters import Preset
from consensus.rule.resonance import Resonance
from crdt.index.quantised_vectors import quantise

CIRCLE: Final = sha256(b"bench").digest()
MODEL: Final = b"measured"
FOUNDERS: Final = InviteTree({})
OUT_OF_SCOPE: Final = "oos"
ORDERS: Final = 20
_WEEK_MS: Final = 604_800_000
_SETS: Final = (BANKING77, CLINC150, POLIS_COMMENTS)
_SINGLY: Final = 300
"""The number of records of each order that are added one by one."""
_BASELINE: Final = 0.70
_FIRST_OTHERS: Final = 20
_LEAST: Final = 3
_DRAWS: Final = 100
"""Random choices of late records; a fifth of this for more than `_LARGE` records."""
_LARGE: Final = 4_000


def main() -> int:
    """Measure and print a line of JSON per figure; return the exit status."""
    parser = DataParser("bench.resonance", *_SETS)
    parser.add_argument("--orders", type=int, default=ORDERS)
    parser.add_argument("--one-order", type=int, help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    if arguments.one_order is not None:
        sys.stdout.write(_one_order(arguments.folder, arguments.one_order))
        return 0
    folder = parser.checked(arguments.folder)
    sys.stdout.write(machine() + "\n")
    model = find_model(None)
    if model is None:
        _tell("model", absent="'fractality model' installs it")
        return 1
    agreed, beside = True, Beside()
    for data in _SETS:
        path = folder / data.path
        name = path.stem
        if not path.is_file():
            _tell(name, absent=data.missing_from(folder))
            continue
        rows = read_rows(path)
        floats = embed(model, [row["text"] for row in rows])
        records = records_of(rows, floats)
        if "intent" in rows[0]:
            _quality(name, rows, floats, records, beside)
            _quality_of_languages(name, rows, beside)
        _stability(name, records)
        agreed &= _orders(name, records, arguments.orders)
    beside.print()
    return 0 if agreed else 1


def read_rows(path: Path) -> list[dict[str, Any]]:
    """Return the rows of a file with one JSON object per line."""
    with path.open(encoding="utf-8") as file:
        return [json.loads(line) for line in file]


def published(text: str) -> str:
    """Return a text in the form and length that a contribution may have."""
    line = unicodedata.normalize("NFC", " ".join(text.split()))
    return line.encode()[:280].decode(errors="ignore")


def embed(model: Path, texts: Sequence[str]) -> Tensor:
    """Return the embeddings of texts by the model in a folder."""
    return NumpyEncoder(model).embed(texts)


def records_of(rows: Sequence[Mapping[str, Any]], floats: Tensor) -> list[Contribution]:
    """Return a contribution for each row; rows without an author get their own."""
    return [
        contribute(
            CIRCLE,
            sha256(
                f"{row.get('conversation')} {row.get('author', number)}".encode()
            ).digest(),
            number.to_bytes(16),
            1,
            text=published(row["text"]),
            model=MODEL,
            vector=vector.tobytes(),
            epoch=row.get("created_ms", 0) // _WEEK_MS,
        )
        for number, (row, vector) in enumerate(zip(rows, quantise(floats), strict=True))
    ]


def _quality_of_languages(
    name: str, rows: Sequence[Mapping[str, Any]], beside: Beside
) -> None:
    """Print the figures of the model for other languages beside the English one's."""
    model = find_model(GRANITE.name)
    if model is None:
        _tell(name, absent="'fractality model --download granite' installs it")
        return
    records = records_of(rows, embed(model, [row["text"] for row in rows]))
    classes = [row["intent"] for row in rows]
    _grouping(name, classes, records, Preset.GRANITE, beside)


def _quality(
    name: str,
    rows: Sequence[Mapping[str, Any]],
    floats: Tensor,
    records: Sequence[Contribution],
    beside: Beside,
) -> None:
    classes = [row["intent"] for row in rows]
    for preset in (Preset.STRICT, Preset.BROAD):
        _grouping(name, classes, records, preset, beside)
    in_order = _running_average(floats)
    _tell(name, baseline=_BASELINE, **_figures(in_order, classes))
    order = np.random.default_rng(1).permutation(len(floats))
    shuffled = {
        frozenset(order[group].tolist()) for group in _running_average(floats[order])
    }
    same = len(shuffled & set(map(frozenset, in_order))) / len(in_order)
    _tell(name, baseline=_BASELINE, same_nodes_in_another_order=round(same, 3))


def _grouping(
    name: str,
    classes: Sequence[str],
    records: Sequence[Contribution],
    preset: Preset,
    beside: Beside,
) -> None:
    """Print how well the rule groups records with a preset."""
    numbers = {record.id: number for number, record in enumerate(records)}
    started = time.process_time()
    resonance = Resonance(CIRCLE, preset)
    resonance.put(records)
    nodes = resonance.result(FOUNDERS).nodes
    seconds = time.process_time() - started
    groups = [[numbers[each] for each in node.members] for node in nodes]
    figures, column = _figures(groups, classes), preset.name.lower()
    beside.add(f"{name}: F", column, figures["f"])
    beside.add(f"{name}: BCubed F", column, figures["bcubed_f"])
    _tell(name, preset=column, **figures, seconds=round(seconds, 2))


def _figures(groups: Sequence[Sequence[int]], classes: Sequence[str]) -> dict[str, Any]:
    owned: set[str] = set()
    precise = 0
    for group in groups:
        counts = Counter(classes[each] for each in group)
        counts.pop(OUT_OF_SCOPE, None)
        best, count = counts.most_common(1)[0] if counts else ("", 0)
        if count >= _LEAST and count * 3 >= len(group) * 2:
            precise += 1
            owned.add(best)
    sizes = Counter(each for each in classes if each != OUT_OF_SCOPE)
    ideas = sum(size >= _LEAST for size in sizes.values())
    precision, recall = precise / max(1, len(groups)), len(owned) / ideas
    return {
        "nodes": len(groups),
        "f": round(_harmonic(precision, recall), 3),
        "bcubed_f": round(bcubed(groups, classes), 3),
        "covered": round(sum(map(len, groups)) / len(classes), 3),
    }


def bcubed(groups: Sequence[Sequence[int]], classes: Sequence[str]) -> float:
    """Return the B-cubed F of groups of numbers, given the class of each number."""
    found: list[Hashable] = [("alone", number) for number in range(len(classes))]
    for at, group in enumerate(groups):
        for each in group:
            found[each] = at
    gold: list[Hashable] = [
        ("alone", number) if each == OUT_OF_SCOPE else each
        for number, each in enumerate(classes)
    ]
    both = Counter(zip(found, gold, strict=True))

    def mean(sizes: Mapping[Hashable, int], of: Callable[[int], Hashable]) -> float:
        shares = (
            both[found[each], gold[each]] / sizes[of(each)] for each in range(len(gold))
        )
        return sum(shares) / len(gold)

    return _harmonic(
        mean(Counter(found), found.__getitem__), mean(Counter(gold), gold.__getitem__)
    )


def _harmonic(one: float, other: float) -> float:
    return 2 * one * other / (one + other) if one + other else 0.0


def _running_average(floats: Tensor) -> list[list[int]]:
    """Return the groups that online clustering finds, which takes texts in order."""
    groups: list[list[int]] = []
    sums: list[Tensor] = []
    is_free = np.ones(len(floats), np.bool_)
    for number, row in enumerate(floats):
        if not is_free[number]:
            continue
        if sums:
            means = np.stack(sums)
            close = (means @ row) / np.linalg.norm(means, axis=1)
            best = int(close.argmax())
            if close[best] >= _BASELINE:
                groups[best].append(number)
                sums[best] = sums[best] + row
                is_free[number] = False
                continue
        close = np.where(is_free, floats @ row, -1)
        close[number] = -1
        others = np.argsort(-close, kind="stable")[:_FIRST_OTHERS]
        group = [number, *others[close[others] >= _BASELINE].tolist()]
        if len(group) >= _LEAST:
            groups.append(group)
            sums.append(floats[group].sum(axis=0))
            is_free[group] = False
    return groups


def _stability(name: str, records: Sequence[Contribution]) -> None:
    """Print how many topic keys are lost when 1 % of the records arrive late.

    It is measured twice: the late records are dated a week later than all others, or
    keep their own week. Then nothing shows that they are late, and each sorts before
    half of the others of its week.
    """
    after_all = max(record.epoch for record in records) + 1
    draws = _DRAWS if len(records) <= _LARGE else _DRAWS // 5
    for arrival, late_epoch in (("a week later", after_all), ("in its week", None)):
        lost: list[float] = []
        followed: list[float] = []
        for seed in range(draws):
            present = list(records)
            random.Random(seed).shuffle(present)
            late = present[len(records) * 99 // 100 :]
            del present[len(records) * 99 // 100 :]
            if late_epoch is not None:
                late = [_dated(record, late_epoch) for record in late]
            resonance = Resonance(CIRCLE, Preset.STRICT)
            resonance.put(present)
            before = {n.key: set(n.members) for n in resonance.result(FOUNDERS).nodes}
            resonance.put(late)
            after = {n.key: set(n.members) for n in resonance.result(FOUNDERS).nodes}
            gone = before.keys() - after.keys()
            lost.append(len(gone) / len(before))
            strange = [k for k in gone if not _alike(before[k], after.values())]
            followed.append(1 - len(strange) / len(before))
        _tell(
            name,
            one_percent_more=arrival,
            draws=draws,
            keys_lost=round(fmean(lost), 4),
            standard_error=round(stdev(lost) / len(lost) ** 0.5, 4),
            most=round(max(lost), 4),
            followed_by_key_or_members=round(fmean(followed), 4),
        )


def _dated(record: Contribution, epoch: int) -> Contribution:
    """Return a record as its author would have published it in another week."""
    return contribute(
        CIRCLE,
        record.author,
        record.reference,
        record.sequence,
        text=record.text,
        model=record.model,
        vector=record.vector,
        epoch=epoch,
    )


def _alike(members: set[bytes], others: Iterable[set[bytes]]) -> bool:
    """Whether a set in `others` has a Jaccard similarity of at least 0.5 with
    `members`.
    """
    return any(2 * len(members & each) >= len(members | each) for each in others)


def _orders(name: str, records: Sequence[Contribution], orders: int) -> bool:
    """Print how many different hashes new processes get; return whether it is one."""
    resonance = Resonance(CIRCLE, Preset.STRICT)
    resonance.put(records)
    result = resonance.result(FOUNDERS)
    hashes = {result.hash.hex()}
    with TemporaryDirectory(prefix="fractality-resonance-") as scratch:
        file = Path(scratch, "records")
        file.write_text("\n".join(record.encoded.hex() for record in records))
        for seed in range(orders):
            command = [sys.executable, "-m", "bench.resonance", str(file)]
            ran = subprocess.run(
                [*command, "--one-order", str(seed)],
                capture_output=True,
                text=True,
                check=True,
            )
            hashes.add(ran.stdout)
    _tell(
        name,
        records=len(records),
        nodes=len(result.nodes),
        orders=orders,
        different_hashes=len(hashes),
        hash=result.hash.hex(),
    )
    return len(hashes) == 1


def _one_order(file: Path, seed: int) -> str:
    """Return the hash for one random order, with some records and their retractions."""
    records = [
        decode_contribution(bytes.fromhex(each)) for each in file.read_text().split()
    ]
    rng = random.Random(seed)
    rng.shuffle(records)
    resonance = Resonance(CIRCLE, Preset.STRICT)
    retracted = [_retracted_copy(each) for each in records[: len(records) // 20]]
    waiting = records + [each for pair in retracted for each in pair]
    rng.shuffle(waiting)
    singly = _SINGLY
    while waiting:
        count = 1 if singly and rng.random() < 0.9 else rng.randrange(2, 500)
        singly -= count == 1
        resonance.put(waiting[:count])
        del waiting[:count]
        if rng.random() < 0.02:
            resonance.result(FOUNDERS)
    return resonance.result(FOUNDERS).hash.hex()


def _retracted_copy(record: Contribution) -> tuple[Contribution, Contribution]:
    """Return another record with the same vector, and its retraction."""
    reference = sha256(record.id).digest()[:16]
    said = contribute(
        CIRCLE,
        record.author,
        reference,
        1,
        text=record.text,
        model=record.model,
        vector=record.vector,
        epoch=record.epoch,
    )
    taken = retract(
        CIRCLE, record.author, reference, 2, model=record.model, epoch=record.epoch
    )
    return said, taken


def _tell(what: str, **figures: Any) -> None:
    sys.stdout.write(json.dumps({"what": what, **figures}) + "\n")
    sys.stdout.flush()


if __name__ == "__main__":
    sys.exit(main())
