"""Measures one note that is saved again and again: `python -m bench.saves`."""

import random
import sys
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from bench.devices import SELDOM_SECONDS, in_step, pair, wait_until
from bench.generator import Vocabulary
from bench.process import DaemonProcess
from bench.report import Figure, machine, print_table
from daemon.home.setup import initialise

_NOTE_BYTES: Final = 4_000
_WORDS_IN_A_LINE: Final = 12
_AVERAGED: Final = 100
_REPORTED: Final = (100, 500, 1_000)


def measure_saves(seed: int) -> Iterator[Figure]:
    """Yield the processor time of a save, on one device and on each of two."""
    with TemporaryDirectory(prefix="fractality-bench-") as place, ExitStack() as stack:
        laptop, desk = Path(place) / "laptop", Path(place) / "desk"
        initialise(laptop, "laptop", "key-file", None)
        here = stack.enter_context(DaemonProcess(laptop, embeddings=False))
        yield from _saving({"one device": here}, "alone", seed)
        pair(here, desk)
        there = stack.enter_context(DaemonProcess(desk, embeddings=False))
        wait_until(lambda: in_step((here, there)))
        yield from _saving({"sender": here, "receiver": there}, "shared", seed)


def _saving(daemons: dict[str, DaemonProcess], key: str, seed: int) -> Iterator[Figure]:
    """Save a note on the first daemon; yield the mean of some hundreds of saves."""
    here, *others = daemons.values()
    here.ask("PUT", f"/v1/nodes/{key}", {"label": "A note"})
    texts = _texts(seed)
    for saves in range(_AVERAGED, _REPORTED[-1] + 1, _AVERAGED):
        before = {name: each.processor_seconds() for name, each in daemons.items()}
        for _ in range(_AVERAGED):
            here.put_text(f"/v1/nodes/{key}/body", next(texts))
        if others:
            wait_until(lambda: in_step((here, *others)), every=SELDOM_SECONDS)
        for name, each in daemons.items() if saves in _REPORTED else ():
            used_ms = (each.processor_seconds() - before[name]) * 1000 / _AVERAGED
            case = f"saves {saves - _AVERAGED + 1} to {saves} of a note, {name}, CPU"
            yield Figure(case, 1, "ms", used_ms, count=_AVERAGED)


def _texts(seed: int) -> Iterator[str]:
    """Yield texts of which each has one word of the one before replaced."""
    rng, vocabulary = random.Random(seed), Vocabulary(seed)
    words: list[str] = []
    while len(_joined(words)) < _NOTE_BYTES:
        words += vocabulary.sentence(rng).split()
    while True:
        yield _joined(words)
        words[rng.randrange(len(words))] = rng.choice(vocabulary.sentence(rng).split())


def _joined(words: Sequence[str]) -> str:
    starts = range(0, len(words), _WORDS_IN_A_LINE)
    return "".join(" ".join(words[at : at + _WORDS_IN_A_LINE]) + "\n" for at in starts)


if __name__ == "__main__":
    sys.stdout.write(f"{machine()}\n")
    print_table([*measure_saves(1)])
