"""Detects trends and bursts in the pulses of nodes, by statistical tests.

Each node is tested for three things. Each test gives a p-value: how likely chance alone
would give as much.

- *rising* and *falling*: take all hours in which the node was pulsed, in the window and
  in up to four windows before it. More or fewer of them lie in the window than its
  share of the time. Hours count, not pulses, so that one busy minute is no trend.
- *burst*: of all minutes with a pulse in the window, many lie in one 24th of it. The
  window is cut into such pieces twice, the second time shifted by half a piece, and the
  p-value of the fullest piece is multiplied by the number of pieces.

The procedure of Benjamini and Hochberg ("Controlling the false discovery rate", 1995)
then keeps the results at `FALSE_SHARE`: on average at most this share of the reported
trends is chance, however many nodes there are.
"""

import math
from collections import Counter
from collections.abc import Iterable, Sequence
from typing import Final, Literal

import msgspec

type TrendKind = Literal["rising", "falling", "burst"]

FALSE_SHARE: Final = 0.01
EARLIER_WINDOWS: Final = 4
"""Maximum number of earlier windows with which a window is compared."""
WINDOW_PIECES: Final = 24
_HOUR_MS: Final = 3_600_000
_MINUTE_MS: Final = 60_000


class PulseHistory(msgspec.Struct, frozen=True):
    """The times at which a node was pulsed, and since when they were recorded."""

    node: int
    times_ms: Sequence[int]
    known_since_ms: int


class DetectedTrend(msgspec.Struct, frozen=True):
    """A trend or burst that chance does not explain."""

    node: int
    kind: TrendKind
    count: int
    """Hours with a pulse in the window; for a burst, minutes with one in its piece."""
    expected: float
    """The count that chance would give on average."""
    chance: float
    """The p-value."""
    start_ms: int
    """Start of the window, or of the piece with the burst."""


def detect_trends(
    histories: Iterable[PulseHistory], window_ms: int, now_ms: int
) -> tuple[list[DetectedTrend], int]:
    """Return the trends that are not chance, and how many tests were made.

    The trends that chance explains least come first.
    """
    tested: list[DetectedTrend] = []
    for history in histories:
        tested += _trend(history, window_ms, now_ms)
        tested += _burst(history, window_ms, now_ms)
    tested.sort(key=lambda trend: (trend.chance, trend.node, trend.kind))
    kept = 0
    for place, trend in enumerate(tested, 1):
        if trend.chance <= FALSE_SHARE * place / len(tested):
            kept = place
    return tested[:kept], len(tested)


def _trend(history: PulseHistory, window_ms: int, now_ms: int) -> list[DetectedTrend]:
    """Test a node's pulses for a rise or fall; empty if its history is too short."""
    start = now_ms - window_ms
    since = max(start - EARLIER_WINDOWS * window_ms, history.known_since_ms)
    if start - since < window_ms:
        return []
    share = window_ms / (now_ms - since)
    hours = {time // _HOUR_MS for time in history.times_ms if since <= time < now_ms}
    inside = sum(hour * _HOUR_MS >= start for hour in hours)
    if not hours:
        return []
    expected = len(hours) * share
    kind: TrendKind = "rising" if inside >= expected else "falling"
    tail = at_least if kind == "rising" else at_most
    # Two-sided: both directions were tested, so the p-value doubles.
    chance = min(1.0, 2 * tail(inside, len(hours), share))
    return [DetectedTrend(history.node, kind, inside, expected, chance, start)]


def _burst(history: PulseHistory, window_ms: int, now_ms: int) -> list[DetectedTrend]:
    start = now_ms - window_ms
    minutes = {
        time // _MINUTE_MS for time in history.times_ms if start <= time < now_ms
    }
    if not minutes:
        return []
    half = window_ms / WINDOW_PIECES / 2
    halves = Counter(
        min(int((minute * _MINUTE_MS - start) / half), 2 * WINDOW_PIECES - 1)
        for minute in minutes
        if minute * _MINUTE_MS >= start
    )
    places = range(2 * WINDOW_PIECES - 1)
    fullest = max(places, key=lambda at: (halves[at] + halves[at + 1], -at))
    count = halves[fullest] + halves[fullest + 1]
    total = len(minutes)
    chance = min(1.0, len(places) * at_least(count, total, 1 / WINDOW_PIECES))
    piece_start = start + int(fullest * half)
    return [
        DetectedTrend(
            history.node, "burst", count, total / WINDOW_PIECES, chance, piece_start
        )
    ]


def at_least(count: int, total: int, share: float) -> float:
    """Return the binomial probability of at least `count` hits in `total` trials."""
    return min(1.0, math.fsum(_chances(range(count, total + 1), total, share)))


def at_most(count: int, total: int, share: float) -> float:
    """Return the binomial probability of at most `count` hits in `total` trials."""
    return min(1.0, math.fsum(_chances(range(count, -1, -1), total, share)))


def _chances(counts: Iterable[int], total: int, share: float) -> Iterable[float]:
    """Yield the binomial probability of each count, until they become negligible."""
    if share >= 1.0:
        yield from (1.0 for count in counts if count == total)
        return
    whole = math.lgamma(total + 1)
    greatest = 0.0
    for count in counts:
        chance = math.exp(
            whole
            - math.lgamma(count + 1)
            - math.lgamma(total - count + 1)
            + count * math.log(share)
            + (total - count) * math.log1p(-share)
        )
        greatest = max(greatest, chance)
        if chance < greatest * 1e-12:
            return
        yield chance
