"""The energy of nodes: a grow-only counter that decays exponentially (forward decay).

Rule: an accumulator belongs to one (node, device, half-life), and only that device adds
to it. A pulse keeps for ever the half-life under which it was given. So all devices
compute the same energy, even if they used different half-lives.

1. A pulse of x ATP at time t adds x * 2 ** ((t - T0) / H) to the accumulator, which
   then holds at most `MAX_PULSE` ATP.
2. Accumulators merge by maximum. Each only grows, so lost, repeated or reordered
   messages do no harm.
3. The ATP at time `now` is 2 ** (-(now - T0) / H) times the sum over all devices.
4. The stored form is the base 2 logarithm of an accumulator, the *landmark*, so that no
   half-life and no age overflows.
5. Every node starts with one ATP. This pulse follows from the creation time and is not
   stored.
6. Nobody can check a date. So energy counts for nothing while it is more than twice
   what can have been given by `now`. A clock that is ahead by up to one half-life thus
   loses nothing.
7. Of a removed device, a node keeps at most `MAX_FORMER_ATP`, under the half-life that
   its network has now. So an old phone leaves its energy, and that of a thief fades.

Specification: docs/protocol/shard.md, "Energy".

A network is a name that nodes have in their field `network`. It sets their half-life.
Its settings are the metadata of an ordinary node whose key contains the name, so they
are synchronised and exported like all nodes. An invalid setting counts as absent, as
any device that may write can have written it.
"""

import math
from collections.abc import Iterable, Sequence
from typing import Any, Final

import msgspec

from crdt.graph.records import Node

LANDMARK_MS: Final = 1_767_225_600_000
"""T0: 2026-01-01T00:00:00Z in Unix milliseconds; the same for every graph."""
HALF_LIFE: Final = 168
"""The default of H, in hours: one week."""
MAX_HALF_LIFE: Final = 87_600
"""Ten years, in hours."""
HOUR_MS: Final = 3600 * 1000
INITIAL_ATP: Final = 1.0
MAX_PULSE: Final = 1e6
"""In ATP: the most that one pulse gives, and that one accumulator holds."""
MAX_LANDMARK: Final = 1_000_000
"""Larger landmarks of peers are refused: no realistic clock produces them."""
EMPTY_LANDMARK: Final = -math.inf
"""The stored (log2) form of zero energy."""
SATURATION_ATP: Final = 20.0
"""The energy at which `attention` is one half."""
MAX_FORMER_ATP: Final = SATURATION_ATP
"""The most that a node has from a device that was removed."""


class Share(msgspec.Struct, frozen=True, order=True):
    """A part of a node's energy that has its own half-life, start time or cap."""

    half_life: int
    landmark: float
    since_ms: float = 0
    """The time before which this energy is ignored, as its date is implausible."""
    most: float = math.inf
    """The cap on this energy, in ATP."""


type Landmarks = tuple[float, tuple[Share, ...]]
"""A node's stored energy: the forward-decayed log2 total for the default half-life, and
its other parts, sorted.
"""
type Accumulator = tuple[int, float, bool]
"""One device's energy on a node: (half-life in hours, forward-decayed log2 total,
whether the reporting device was removed).
"""
NO_ENERGY: Final[Landmarks] = (EMPTY_LANDMARK, ())
KEY_PREFIX: Final = "network/"
SETTINGS_TYPE: Final = "network"
"""Type of the nodes in which this program stores settings of networks."""
HALF_LIFE_NAME: Final = "half_life_hours"
"""Name of the half-life in the metadata: whole hours, 1 to `MAX_HALF_LIFE`."""


def add_pulse(
    landmark: float, energy: float, now_ms: int, half_life: int = HALF_LIFE
) -> float:
    """Add a pulse of `energy` ATP to a stored energy (log2, forward-decayed). The total
    is capped at `MAX_PULSE` ATP.
    """
    if energy <= 0:
        return landmark
    age = _age(now_ms, half_life)
    after = _log2_sum((landmark, math.log2(energy) + age))
    return max(landmark, min(after, math.log2(MAX_PULSE) + age))


def total_landmarks(
    created_ms: int, half_life: int, accumulators: Iterable[Accumulator], now_ms: int
) -> Landmarks:
    """Sum a node's initial energy and all devices' pulses into its stored energy.

    `half_life` is that of its network. The result is valid from `now_ms` on.
    """
    first = math.log2(INITIAL_ATP) + _age(created_ms, half_life)
    given = tuple(accumulators)
    if not given and half_life == HALF_LIFE and created_ms <= now_ms:
        return first, ()  # nearly all nodes, when many are created or loaded
    found = [(half_life, first, 2 * INITIAL_ATP, math.inf)]
    for hours, landmark, is_former in given:
        if not is_former:
            found.append((hours, landmark, 2 * MAX_PULSE, math.inf))
        elif hours == half_life:
            found.append((hours, landmark, 2 * MAX_PULSE, MAX_FORMER_ATP))
    sums: dict[int, list[float]] = {}
    shares: list[Share] = []
    for hours, landmark, possible, most in found:
        if _time_of(landmark, min(possible, most), hours) <= now_ms:
            sums.setdefault(hours, []).append(landmark)
        else:
            since_ms = _time_of(landmark, possible, hours)
            shares.append(Share(hours, landmark, since_ms, most))
    usual = _log2_sum(sums.pop(HALF_LIFE, (EMPTY_LANDMARK,)))
    shares += [Share(hours, _log2_sum(each)) for hours, each in sums.items()]
    return usual, tuple(sorted(shares))


def is_possible(landmark: float, now_ms: int, half_life: int) -> bool:
    """Whether pulses can have reached a stored energy by `now_ms`, given clock skew."""
    return _time_of(landmark, 2 * MAX_PULSE, half_life) <= now_ms


def atp(landmark: float, now_ms: int, half_life: int = HALF_LIFE) -> float:
    """Convert a stored energy (log2, forward-decayed) to ATP at `now_ms`."""
    return float(2.0 ** min(landmark - _age(now_ms, half_life), 1000.0))


def atp_of(landmarks: Landmarks, now_ms: int) -> float:
    """Return a node's ATP at `now_ms`, summed over all parts of its stored energy."""
    landmark, shares = landmarks
    return atp(landmark, now_ms) + sum(
        min(atp(share.landmark, now_ms, share.half_life), share.most)
        for share in shares
        if share.since_ms <= now_ms
    )


def attention(energy: float) -> float:
    """Return the share of attention, 0 to 1, that a node with `energy` ATP deserves.

    It saturates (20 ATP give 0.5), so that a burst of pulses cannot hide all else.
    """
    # energy / (energy + ...) would sometimes fall as energy grows, due to rounding.
    return 1 - SATURATION_ATP / (energy + SATURATION_ATP)


def _age(time_ms: int, half_life: int) -> float:
    return (time_ms - LANDMARK_MS) / (half_life * HOUR_MS)


def _time_of(landmark: float, energy: float, half_life: int) -> float:
    """Return the time in ms at which a stored energy has decayed to `energy` ATP."""
    half_lives = landmark - math.log2(energy)
    return LANDMARK_MS + half_lives * half_life * HOUR_MS


def _log2_sum(landmarks: Sequence[float]) -> float:
    if len(landmarks) == 1:
        return landmarks[0]
    ordered = sorted(landmarks)
    greatest = ordered[-1]
    if greatest == EMPTY_LANDMARK:
        return EMPTY_LANDMARK
    return greatest + math.log2(math.fsum(2.0 ** (x - greatest) for x in ordered))


def settings_key(network: str) -> str:
    """Return the key of the node with the settings of a network."""
    return KEY_PREFIX + network


def network_of(key: str) -> str | None:
    """Return the network whose settings the node with this key holds, or None."""
    return key.removeprefix(KEY_PREFIX) if key.startswith(KEY_PREFIX) else None


def half_life_of(settings: Node | None) -> int:
    """Return the half-life, in hours, of a network from the node with its settings."""
    if settings is None or settings.deleted_ms is not None:
        return HALF_LIFE
    value: Any = settings.metadata.get(HALF_LIFE_NAME)
    is_hours = isinstance(value, int) and not isinstance(value, bool)
    return value if is_hours and 1 <= value <= MAX_HALF_LIFE else HALF_LIFE
