"""Measures how fast consensus is computed, with random contributions in clusters."""

import asyncio
import resource
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Final

import numpy as np

from bench.report import Figure, spread
from consensus.records.contribution import MAX_EPOCH, Contribution, contribute
from consensus.rule.invitations import InviteTree
from consensus.rule.parameters import Preset
from consensus.rule.resonance import Resonance
from consensus.rule.result import Result
from crdt.ids import CircleId
from crdt.index.quantised_vectors import quantise
from daemon.circles.consensus.engine import CircleConsensus, ConsensusInputs
from daemon.core.event_loop import forget_stalls, longest_stall_seconds, run_measured

LARGEST: Final = 100_000
DIMENSION: Final = Preset.STRICT.value.dimension
_CIRCLE: Final = bytes(32)
_PER_THOUGHT: Final = 20
_PER_AUTHOR: Final = 2
_NOISE: Final = 0.6
_ONE_BY_ONE: Final = 300
_RESULTS: Final = 30


def measure_contributions(count: int, seed: int) -> Iterator[Figure]:
    """Yield the figures of a circle with `count` contributions, up to 100,000."""
    if count > LARGEST:
        return
    made = _contributions(count, seed)
    resonance = Resonance(_CIRCLE, Preset.STRICT)
    founders = InviteTree({})

    started = time.perf_counter()
    resonance.put([next(made) for _ in range(count)])
    resonance.result(founders)
    yield Figure("first consensus", count, "s", time.perf_counter() - started)

    inserts: list[float] = []
    looks: list[float] = []
    for number in range(_ONE_BY_ONE):
        one = [next(made)]
        started = time.perf_counter()
        resonance.put(one)
        inserts.append((time.perf_counter() - started) * 1000)
        if number % (_ONE_BY_ONE // _RESULTS) == 0:
            started = time.perf_counter()
            resonance.result(founders)
            looks.append((time.perf_counter() - started) * 1000)
    yield spread("one more contribution", count, "ms", inserts)
    yield spread("consensus after ten more", count, "ms", looks)
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
    yield Figure("peak RSS of consensus", count, "MB", peak)
    del resonance
    stall = run_measured(_longest_wait(count, seed))
    yield Figure("event loop's longest wait for consensus", count, "ms", stall * 1000)


async def _longest_wait(count: int, seed: int) -> float:
    """Return the event loop's longest stall while consensus is computed, in seconds."""
    made = _contributions(count, seed)
    records = [next(made) for _ in range(count)]

    async def contributions() -> list[Contribution]:
        return records

    async def note(_: Result) -> None:
        return

    with ThreadPoolExecutor(1) as threads:
        circle_consensus = CircleConsensus(
            CircleId(_CIRCLE),
            Preset.STRICT,
            ConsensusInputs(contributions, dict, lambda: MAX_EPOCH),
            threads,
            on_result=note,
        )
        async with circle_consensus:
            await asyncio.sleep(0)  # let earlier stalls be recorded before the reset
            forget_stalls()
            await circle_consensus.result()
            for _ in range(_RESULTS):
                circle_consensus.put([next(made)])
                await circle_consensus.result()
    return longest_stall_seconds()


def _contributions(count: int, seed: int) -> Iterator[Contribution]:
    """Yield posts without end; each vector is near one of the cluster centres."""
    rng = np.random.default_rng(seed)
    thoughts = rng.standard_normal((count // _PER_THOUGHT, DIMENSION))
    noise = _NOISE * np.linalg.norm(thoughts, axis=1).mean() / DIMENSION**0.5
    number = 0
    while True:
        said = thoughts[rng.integers(0, len(thoughts), 256)]
        said = said + noise * rng.standard_normal(said.shape)
        for vector in quantise(said.astype(np.float32)):
            yield contribute(
                _CIRCLE,
                (number % (count // _PER_AUTHOR)).to_bytes(32),
                number.to_bytes(16),
                1,
                text="thought",
                model=bytes(8),
                vector=vector.tobytes(),
                epoch=2900,
            )
            number += 1
