"""Estimates how much of the graph is embedded, and how long the rest will take."""

from collections import deque
from typing import Final

from crdt.read_model.meaning.embeddings import Backlog

_SECOND_STAGE: Final = 0.5
"""The share of a long note's work that its passages take, in a real vault."""
_WINDOW_SECONDS: Final = 300.0
_LEAST_SECONDS: Final = 5.0
"""The minimum observation time for estimating the embedding rate."""
_LONG_FIRST_STAGE: Final = 100


def fraction_done(backlog: Backlog, nodes: int) -> float:
    """Return the share of the work for `nodes` nodes that is done, from 0 to 1."""
    work = _work(backlog)
    return 1 - work / max(nodes, work) if work else 1.0


class TimeLeft:
    """Estimates the remaining embedding time from the rate of the last five minutes."""

    def __init__(self) -> None:
        self._work = 0.0
        self._had_long_first_stage = False
        self._samples: deque[tuple[float, float]] = deque()
        """(Time in seconds, work done until then)."""

    def note(self, backlog: Backlog, now: float) -> None:
        """Record the backlog at a time in seconds."""
        self._had_long_first_stage |= backlog.first >= _LONG_FIRST_STAGE
        if self._had_long_first_stage and not backlog.first:
            # Only passages are left, and the rate so far does not predict theirs.
            self._had_long_first_stage = False
            self.reset()
        work, samples = _work(backlog), self._samples
        done = samples[-1][1] + max(0.0, self._work - work) if samples else 0.0
        self._work = work
        samples.append((now, done))
        while len(samples) > 1 and samples[1][0] < now - _WINDOW_SECONDS:
            samples.popleft()

    def reset(self) -> None:
        """Forget the rate, because the work has ended or pauses."""
        self._samples.clear()

    def seconds(self, backlog: Backlog) -> int | None:
        """Return the time that a backlog needs, None while the rate is unknown."""
        if not self._samples or not backlog.length:
            return None
        (start, before), (end, after) = self._samples[0], self._samples[-1]
        if end - start < _LEAST_SECONDS or after == before:
            return None
        return max(1, round(_work(backlog) * (end - start) / (after - before)))


def _work(backlog: Backlog) -> float:
    return backlog.first + _SECOND_STAGE * backlog.second
