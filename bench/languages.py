"""Measures topics in other languages: `python -m bench.languages FOLDER`.

xSID has requests that people translated, each with its intent. Each request is drawn
from one of four languages, ten times. The figures are B-cubed F and precision.

Obsidian's help has pages on different subjects, in many languages. Their titles should
form no topic. A low threshold raises F and joins them, so read both figures together.
"""

import json
import re
import sys
from collections import Counter
from collections.abc import Mapping, Sequence
from pathlib import Path
from statistics import fmean
from typing import Final

import numpy as np

from bench.public_data import OBSIDIAN_HELP, XSID, DataParser
from bench.resonance import CIRCLE, FOUNDERS, bcubed, embed, records_of
from consensus.embedding.model_folder import find_model
from consensus.embedding.tensor_file import Tensor
from consensus.rule.parameters import Preset
from consensus.rule.resonance import consensus

_OF_REQUESTS: Final = ("en", "de", "it", "zh")
_OF_TITLES: Final = ("en", "de", "tr", "ru", "zh", "ko", "ar", "th")
_DRAWS: Final = 10
_PERMALINK: Final = re.compile(r"(?m)^permalink: *(.*)")
_WORD_START: Final = re.compile(r"\b(?!(?:and|the|for|from|your|with)\b)\w{3,5}")


def main() -> int:
    """Measure and print a line of JSON for each preset; return the exit status."""
    parser = DataParser("bench.languages", XSID, OBSIDIAN_HELP)
    data = parser.checked(parser.parse_args().folder)
    for preset in Preset.STRICT, Preset.MULTILINGUAL, Preset.GRANITE:
        line: dict[str, object] = {"what": "languages", "preset": preset.name.lower()}
        if (model := find_model(preset.value.model)) is None:
            line["absent"] = f"the model {preset.value.model}"
        else:
            line |= _of_requests(data, model, preset) | _of_titles(data, model, preset)
        sys.stdout.write(json.dumps(line) + "\n")
    return 0


def _of_requests(data: Path, model: Path, preset: Preset) -> dict[str, object]:
    files = [data / XSID.path / f"{each}.test.conll" for each in _OF_REQUESTS]
    if not all(each.is_file() for each in files):
        return {"requests": XSID.missing_from(data)}
    intents = _field(files[0], "intent")
    every = np.stack([embed(model, _field(each, "text")) for each in files])
    count, dice = len(intents), np.random.default_rng(1)
    draws = [dice.integers(len(every), size=count) for _ in range(_DRAWS)]
    figures = {}
    for name, chosen in (("english", [np.zeros(count, int)]), ("mixed", draws)):
        found = [_topics(every[x, np.arange(count)], preset) for x in chosen]
        figures[f"{name}_bcubed_f"] = fmean(bcubed(each, intents) for each in found)
        figures[f"{name}_precision"] = fmean(_precision(x, intents) for x in found)
    return {name: round(value, 3) for name, value in figures.items()}


def _of_titles(data: Path, model: Path, preset: Preset) -> dict[str, object]:
    titles = {each: _titles(data / OBSIDIAN_HELP.path / each) for each in _OF_TITLES}
    pages = [
        e for e in _unrelated(titles["en"]) if all(e in x for x in titles.values())
    ]
    if not pages:
        return {"titles": OBSIDIAN_HELP.missing_from(data)}
    joined = {
        language: sum(map(len, _topics(embed(model, [own[e] for e in pages]), preset)))
        for language, own in titles.items()
    }
    return {"titles": len(pages), "in_a_topic": joined}


def _titles(folder: Path) -> dict[str, str]:
    """Return the titles of a language's pages, by their permalinks."""
    return {
        found[1]: path.stem
        for path in sorted(folder.rglob("*.md"))
        if (found := _PERMALINK.search(path.read_text("utf-8")))
    }


def _unrelated(titles: Mapping[str, str]) -> list[str]:
    """Return the permalinks of pages whose English titles share no word."""
    pages, used = [], set[str]()
    for page, title in titles.items():
        if used.isdisjoint(words := _WORD_START.findall(title.lower())):
            pages.append(page)
            used.update(words)
    return pages


def _field(path: Path, name: str) -> list[str]:
    start = f"# {name} = "
    lines = path.read_text(encoding="utf-8").splitlines()
    return [line.removeprefix(start) for line in lines if line.startswith(start)]


def _topics(floats: Tensor, preset: Preset) -> list[list[int]]:
    records = records_of([{"text": "a post"}] * len(floats), floats)
    numbers = {record.id: number for number, record in enumerate(records)}
    nodes = consensus(CIRCLE, preset, FOUNDERS, records).nodes
    return [[numbers[each] for each in node.members] for node in nodes]


def _precision(groups: Sequence[Sequence[int]], intents: Sequence[str]) -> float:
    """Return the share of the pairs within groups that have the same intent."""
    sizes = (n for group in groups for n in Counter(intents[x] for x in group).values())
    pairs = sum(len(group) * (len(group) - 1) for group in groups)
    return sum(n * (n - 1) for n in sizes) / (pairs or 1)


if __name__ == "__main__":
    sys.exit(main())
