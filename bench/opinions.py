"""Measures facets and sides on real opinions: `python -m bench.opinions FOLDER`.

It reads ArgKP and the votes of Polis; `--help` says where to get them.

- Facets: the arguments of ArgKP, each of its own author, in circles of four topics.
  Arguments that people matched to exactly one key point are scored.
- Sides: samples of the people whom Polis put in a group, with the 50 statements that
  have most votes. The votes go through real records.
- The time and memory of a report of 128 members with 64,000 votes.
"""

import csv
import json
import random
import sys
import time
import tracemalloc
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from hashlib import sha256
from math import comb
from pathlib import Path
from statistics import fmean
from typing import Any, Final

from bench.public_data import ARGKP, POLIS_VOTES, DataParser
from bench.report import machine
from bench.resonance import CIRCLE, FOUNDERS, embed, records_of
from consensus.embedding.model_folder import find_model
from consensus.opinions.facets import facets_of
from consensus.opinions.groups import groups_of
from consensus.opinions.report import Opinions, ToldText
from consensus.opinions.stances import Stance, StanceCount, written
from consensus.opinions.verdicts import agreement
from consensus.records.vote import Vote, cast_vote
from consensus.rule.parameters import Preset
from consensus.rule.resonance import consensus

type Cast = Mapping[bytes, Mapping[bytes, Stance]]
"""By voter, the stance on each statement."""
POLIS_STANCES: Final = {"1": Stance.AFFIRM, "-1": Stance.DISSENT, "0": Stance.PASS}
_TOPICS_OF_A_CIRCLE: Final = 4
_SAMPLES: Final = 30
_STATEMENTS: Final = 50
_TOP: Final = 10
_LEAST: Final = 3


def main() -> int:
    """Measure and print a line of JSON per figure; return the exit status."""
    parser = DataParser("bench.opinions", ARGKP, POLIS_VOTES)
    parser.add_argument("--polis", type=Path, help="use this instead of FOLDER/polis")
    arguments = parser.parse_args()
    folder = parser.checked(arguments.folder)
    sys.stdout.write(machine() + "\n")
    model = find_model(None)
    for split in ("train", "dev"):
        path = folder / ARGKP.path / f"arguments_{split}.csv"
        if model is None or not path.is_file():
            _tell(
                "facets",
                absent="the model" if model is None else ARGKP.missing_from(folder),
            )
        else:
            _facets(model, path.parent, split)
    polis = arguments.polis or folder / POLIS_VOTES.path
    conversations = [*map(read_polis, sorted(polis.glob("*/participants-votes.csv")))]
    for people in (20, 50, 128):
        if conversations:
            _sides(conversations, people)
        else:
            _tell("sides", absent=f"{polis}: get it from {POLIS_VOTES.address}")
    for texts in (500, 8_000, 64_000):
        _cost(texts)
    return 0


def read_table(path: Path) -> list[dict[str, str]]:
    """Return the rows of a CSV file."""
    with path.open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


def read_polis(path: Path) -> tuple[Cast, dict[bytes, str]]:
    """Return the votes of the people whom Polis put in a group, and their groups."""
    cast, groups = {}, {}
    for row in read_table(path):
        if row["group-id"]:
            voter = name_of(row["participant"])
            groups[voter] = row["group-id"]
            cast[voter] = {
                name_of(column): POLIS_STANCES[said]
                for column, said in row.items()
                if column.isdigit() and said
            }
    return cast, groups


def name_of(number: object) -> bytes:
    """Return a key or an id that stands for a number."""
    return sha256(str(number).encode()).digest()


def most_voted(cast: Cast, count: int) -> list[bytes]:
    """Return the statements that have most votes."""
    votes = Counter(id_ for said in cast.values() for id_ in said)
    return sorted(votes, key=lambda id_: (-votes[id_], id_))[:count]


def top_of_polis(cast: Cast, groups: Mapping[bytes, str]) -> list[bytes]:
    """Return statements in the order of Polis's formula, with its own groups."""
    said: defaultdict[bytes, defaultdict[str, list[Stance]]]
    said = defaultdict(lambda: defaultdict(list))
    for voter, stances in cast.items():
        for id_, stance in stances.items():
            said[id_][groups[voter]].append(stance)
    names = {groups[voter] for voter in cast}
    return sorted(
        said,
        key=lambda id_: (
            -agreement([StanceCount.of(said[id_][n]) for n in names]),
            id_,
        ),
    )


def _facets(model: Path, folder: Path, split: str) -> None:
    rows = read_table(folder / f"arguments_{split}.csv")
    matched = defaultdict(list)
    for row in read_table(folder / f"labels_{split}.csv"):
        if row["label"] == "1":
            matched[row["arg_id"]].append(row["key_point_id"])
    texts = [{"text": row["argument"]} for row in rows]
    records = records_of(texts, embed(model, [row["text"] for row in texts]))
    row_of = {record.id: row for record, row in zip(records, rows, strict=True)}
    by_id = {record.id: record for record in records}
    topics = [*dict.fromkeys(row["topic"] for row in rows)]
    nodes: list[Sequence[bytes]] = []
    facets: list[Sequence[bytes]] = []
    for first in range(0, len(topics), _TOPICS_OF_A_CIRCLE):
        chosen = topics[first : first + _TOPICS_OF_A_CIRCLE]
        inside = [each for each in records if row_of[each.id]["topic"] in chosen]
        for node in consensus(CIRCLE, Preset.STRICT, FOUNDERS, inside).nodes:
            found = facets_of((by_id[each] for each in node.members), FOUNDERS)
            nodes.append(node.members)
            facets += [each.members for each in found] or [node.members]
    for level, groups in (("nodes", nodes), ("facets", facets)):
        described = [[row_of[each] for each in group] for group in groups]
        _tell(f"argkp {split}", level=level, **_purity(described, matched))


def _purity(
    groups: Sequence[Sequence[Mapping[str, str]]], matched: Mapping[str, list[str]]
) -> dict[str, Any]:
    pairs = right = mixed = 0
    found = set()
    for group in groups:
        own = (matched.get(row["arg_id"], []) for row in group)
        points = Counter(each[0] for each in own if len(each) == 1)
        pairs += comb(points.total(), 2)
        right += sum(comb(count, 2) for count in points.values())
        found |= {
            point
            for point, count in points.items()
            if count >= _LEAST and 3 * count >= 2 * points.total()
        }
        pro = sum(row["stance"] == "1" for row in group)
        mixed += len(group) * (4 * min(pro, len(group) - pro) >= len(group))
    return {
        "groups": len(groups),
        "pair_precision": round(right / pairs, 3),
        "key_points_found": len(found),
        "texts_in_mixed_groups": round(mixed / sum(map(len, groups)), 3),
    }


def _sides(conversations: Iterable[tuple[Cast, dict[bytes, str]]], people: int) -> None:
    """Print means over conversations, of the means over their samples."""
    means: defaultdict[str, list[float]] = defaultdict(list)
    for everybody, groups in conversations:
        if len(everybody) < people:
            continue
        samples: defaultdict[str, list[float]] = defaultdict(list)
        for seed in range(_SAMPLES):
            rng = random.Random(seed)
            cast = {v: everybody[v] for v in rng.sample(sorted(everybody), people)}
            kept = set(most_voted(cast, _STATEMENTS))
            cast = {v: {k: s[k] for k in s if k in kept} for v, s in cast.items()}
            for name, value in _sample(cast, groups, rng).items():
                samples[name].append(value)
        for name, values in samples.items():
            means[name].append(fmean(values))
    figures = {name: round(fmean(values), 3) for name, values in means.items()}
    _tell("sides", people=people, conversations=len(means["shown"]), **figures)


def _sample(
    cast: Cast, groups: Mapping[bytes, str], rng: random.Random
) -> dict[str, float]:
    opinions = _opinions(cast)
    found = opinions.analysis
    theirs = set(top_of_polis(cast, groups)[:_TOP])
    ours = set(opinions.ranked()[:_TOP])
    shuffled = {
        id_: dict(zip(on_it, rng.sample([*on_it.values()], len(on_it)), strict=True))
        for id_, on_it in opinions.stances.items()
    }
    return {
        "shown": float(bool(found.groups)),
        "shown_if_shuffled": float(bool(groups_of(shuffled, found.voters))),
        "top_ten": len(ours & theirs) / _TOP,
    }


def _opinions(cast: Cast) -> Opinions:
    texts = {id_ for said in cast.values() for id_ in said}
    return Opinions((ToldText(id_, id_, "") for id_ in texts), _votes(cast), FOUNDERS)


def _votes(cast: Cast) -> list[Vote]:
    return [
        cast_vote(CIRCLE, voter, id_, 1, choice, names=names)
        for voter, said in cast.items()
        for id_, stance in said.items()
        for names, choice in [written(stance)]
    ]


def _cost(count: int) -> None:
    rng = random.Random(count)
    texts = [ToldText(name_of(n), name_of(n % 128), f"{n:80}") for n in range(count)]
    cast = {
        name_of(voter): {
            text.id: Stance.AFFIRM
            if (text.id[0] % 2 == voter % 2) != (rng.random() < 1 / 5)
            else Stance.DISSENT
            for text in rng.sample(texts, 500)
        }
        for voter in range(128)
    }
    votes = _votes(cast)
    started = time.perf_counter()
    report = Opinions(texts, votes, FOUNDERS).report([], {})
    seconds = round(time.perf_counter() - started, 2)
    tracemalloc.start()
    Opinions(texts, votes, FOUNDERS).report([], {})
    megabytes = round(tracemalloc.get_traced_memory()[1] / 1e6)
    tracemalloc.stop()
    figures = {"seconds": seconds, "megabytes": megabytes, "basis": report.basis}
    _tell("report", votes=len(votes), texts=count, **figures)


def _tell(what: str, **figures: Any) -> None:
    sys.stdout.write(json.dumps({"what": what, **figures}) + "\n")
    sys.stdout.flush()


if __name__ == "__main__":
    sys.exit(main())
