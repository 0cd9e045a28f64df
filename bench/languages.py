"""Measures consensus across languages: `python -m bench.languages FOLDER`.

It reads xSID (`--help` says where to get it): requests that people translated, each
with its intent. Each request is drawn from one of four languages, ten times. The
figures are B-cubed F and precision.

What is tried against the gap would be a new rule, or a view above the nodes:

- `centred`: the mean of each language is subtracted. The languages are known here; a
  circle would have to guess them.
- `lower`: the thresholds of the preset `strict`, or of `broad`.
- `merged`: nodes whose centroids are close are shown as one.
"""

import json
import sys
from collections import Counter
from collections.abc import Mapping, Sequence
from pathlib import Path
from statistics import fmean
from typing import Final

import numpy as np

from bench.public_data import XSID, DataParser
from bench.resonance import CIRCLE, FOUNDERS, bcubed, embed, records_of
from consensus.embedding.model_folder import find_model
from consensus.embedding.published_models import MULTILINGUAL
from consensus.embedding.tensor_file import Tensor
from consensus.rule.exact import closeness, decoded_centres
from consensus.rule.parameters import Preset
from consensus.rule.resonance import consensus

_LANGUAGES: Final = ("en", "de", "it", "zh")
_DRAWS: Final = 10
_WAYS: Final = {
    "rc1m": (Preset.MULTILINGUAL, False, None),
    "centred": (Preset.MULTILINGUAL, True, None),
    "lower: strict": (Preset.STRICT, False, None),
    "lower: broad": (Preset.BROAD, False, None),
    "merged from .70": (Preset.MULTILINGUAL, False, 7000),
    "merged from .50": (Preset.MULTILINGUAL, False, 5000),
}


def main() -> int:
    """Measure and print a line of JSON for each way; return the exit status."""
    parser = DataParser("bench.languages", XSID)
    data = parser.checked(parser.parse_args().folder)
    model = find_model(MULTILINGUAL.name)
    files = {each: data / XSID.path / f"{each}.test.conll" for each in _LANGUAGES}
    if model is None or not all(each.is_file() for each in files.values()):
        absent = "the multilingual model" if model is None else XSID.missing_from(data)
        sys.stdout.write(json.dumps({"what": "languages", "absent": absent}) + "\n")
        return 0
    intents = _field(files["en"], "intent")
    vectors = {each: embed(model, _field(path, "text")) for each, path in files.items()}
    for way in _WAYS:
        figures = {"way": way, **_figures(way, vectors, intents)}
        sys.stdout.write(json.dumps({"what": "languages", **figures}) + "\n")
    return 0


def _field(path: Path, name: str) -> list[str]:
    start = f"# {name} = "
    lines = path.read_text(encoding="utf-8").splitlines()
    return [line.removeprefix(start) for line in lines if line.startswith(start)]


def _figures(
    way: str, vectors: Mapping[str, Tensor], intents: Sequence[str]
) -> dict[str, float]:
    preset, is_centred, merge = _WAYS[way]
    every = np.stack([x - x.mean(axis=0) * is_centred for x in vectors.values()])
    count, dice = len(intents), np.random.default_rng(1)
    draws = [dice.integers(len(every), size=count) for _ in range(_DRAWS)]
    figures = {}
    for name, chosen in (("english", [np.zeros(count, int)]), ("mixed", draws)):
        found = [_groups(every[x, np.arange(count)], preset, merge) for x in chosen]
        figures[f"{name}_bcubed_f"] = fmean(bcubed(each, intents) for each in found)
        figures[f"{name}_precision"] = fmean(_precision(x, intents) for x in found)
    return {name: round(value, 3) for name, value in figures.items()}


def _groups(floats: Tensor, preset: Preset, merge: int | None) -> list[list[int]]:
    records = records_of([{"text": "a request"}] * len(floats), floats)
    numbers = {record.id: number for number, record in enumerate(records)}
    nodes = consensus(CIRCLE, preset, FOUNDERS, records).nodes
    ordered = sorted(nodes, key=lambda node: (-len(node.members), node.key))
    centres = decoded_centres([node.centroid for node in ordered])
    groups: dict[int, list[int]] = {}
    for at, close in enumerate(closeness(centres, centres)):
        head = next((x for x in groups if merge and close[x] >= merge), at)
        groups.setdefault(head, []).extend(numbers[x] for x in ordered[at].members)
    return [*groups.values()]


def _precision(groups: Sequence[Sequence[int]], intents: Sequence[str]) -> float:
    """Return the share of the pairs within groups that have the same intent."""
    sizes = (n for group in groups for n in Counter(intents[x] for x in group).values())
    pairs = sum(len(group) * (len(group) - 1) for group in groups)
    return sum(n * (n - 1) for n in sizes) / (pairs or 1)


if __name__ == "__main__":
    sys.exit(main())
