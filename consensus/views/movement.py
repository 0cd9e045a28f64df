"""Finds out from its history whether a consensus node rises, falls or bursts.

A consensus node changes rarely, and each change was made by somebody. So there are no
statistics here, only differences between two moments:

- *rising* or *falling*: at least `PERSONS` more or fewer people than when the window
  began (a node that is new had none), or a resonance that is at least `SCORE` higher or
  lower with as many people;
- *burst*: at least `BURST` people joined a node within one 24th of the window.
"""

from collections.abc import Sequence
from typing import Final, Literal

import msgspec

type MovementKind = Literal["rising", "falling", "burst"]

PERSONS: Final = 2
SCORE: Final = 500
"""The minimum change of score, in basis points, for a topic to rise or fall."""
BURST: Final = 3
PIECES: Final = 24


class Moment(msgspec.Struct, frozen=True):
    """A topic's score and counts, valid from `time_ms` until its next history entry."""

    time_ms: int
    score: int
    contributor_count: int
    counted_authors: int
    member_count: int


class Movement(msgspec.Struct, frozen=True):
    """How a consensus node changed within a window."""

    kind: MovementKind
    since_ms: int
    before: Moment
    after: Moment


def movement(history: Sequence[Moment], window_ms: int, now_ms: int) -> Movement | None:
    """Return a topic's trend within the window, or None; `history` is oldest first."""
    start = now_ms - window_ms
    earlier = [each for each in history if each.time_ms <= start]
    inside = [each for each in history if start < each.time_ms <= now_ms]
    if not inside:
        return None
    before = earlier[-1] if earlier else Moment(start, inside[0].score, 0, 0, 0)
    known = [before, *inside] if earlier else inside
    burst = _burst(known, window_ms // PIECES)
    if burst is not None:
        return burst
    after = inside[-1]
    persons = after.contributor_count - before.contributor_count
    score = after.score - before.score
    if abs(persons) >= PERSONS:
        kind: MovementKind = "rising" if persons > 0 else "falling"
    elif persons == 0 and abs(score) >= SCORE:
        kind = "rising" if score > 0 else "falling"
    else:
        return None
    return Movement(kind, start, before, after)


def _burst(history: Sequence[Moment], piece_ms: int) -> Movement | None:
    """Return the span of `piece_ms` in which most people joined a topic; None if fewer
    than `BURST` did.
    """
    best: Movement | None = None
    for at, before in enumerate(history[:-1]):
        # The state before the first change lasted until that change.
        begin = history[at + 1].time_ms
        within = [each for each in history[at + 1 :] if each.time_ms < begin + piece_ms]
        after = max(within, key=lambda each: each.contributor_count)
        came = after.contributor_count - before.contributor_count
        most = (
            0
            if best is None
            else best.after.contributor_count - best.before.contributor_count
        )
        if came >= BURST and came > most:
            best = Movement("burst", begin, before, after)
    return best
