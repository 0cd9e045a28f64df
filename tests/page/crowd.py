"""The home of somebody who has kept 100,000 thoughts in twelve weeks.

A replica in this process writes it, with a clock of its own: each thought has its day,
and it takes a fraction of the time that requests would take.
"""

import os
import random
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final

from crdt.errors import RefusedError
from crdt.graph.commands import (
    DeleteNode,
    Executable,
    PatchNode,
    Pulse,
    PutBody,
    PutEdge,
    PutNode,
)
from crdt.replica.replica import Replica
from crdt.store.database import Database
from crdt.store.key_sources import find_store_key
from daemon.core.home.setup import load_secrets
from tests.page.thoughts import THOUGHTS
from tests.support.daemons.daemons import make_home

COUNT: Final = 100_000
DELETED: Final = 2_000
"""So many more lie in the trash."""
LINKS: Final = 5_000
"""Of the thought `hub`."""
TAGS: Final = 3_000
_WEEKS: Final = 12
_DAYS: Final = 7 * _WEEKS
_DAY_MS: Final = 86_400_000
_HUB: Final = "Everything about the mill"
_FIRST: Final = (
    PutNode("hub", _HUB),
    *(PutNode(f"ring-{each}", f"Ring {each}") for each in range(3)),
)
_CIRCLE: Final = tuple(
    PutEdge(source=f"ring-{each}", target=f"ring-{(each + 1) % 3}", type="child")
    for each in range(3)
)
"""Three thoughts, each below another of them."""
_TEXT: Final = "\n\n".join(
    f"## Week {week}\n\n- [ ] Ask Anna about beam {week}\n\n"
    + 20 * "The beams can stay. "
    for week in range(500)
)
_TYPES: Final = ("thought",) * 6 + ("idea", "question", "book", "person")
_NETWORKS: Final = ("default",) * 6 + ("work", "home")


def crowded_home(home: Path, now_ms: int) -> None:
    """Make a home whose last change was at `now_ms`."""
    make_home(home)
    with Database(home, find_store_key(home, {}, None).key) as database:
        held = load_secrets(database.writer)
        replica = Replica(
            database,
            held.identity,
            held.keys,
            randomness=os.urandom,
            monotonic_ms=lambda: 0,
        )
        for days_ago, commands in _steps(random.Random("crowd")):
            time_ms = now_ms - days_ago * _DAY_MS
            outcomes = replica.apply(commands, time_ms, b"%d" % days_ago)
            assert not any(isinstance(each, RefusedError) for each in outcomes)
        replica.close()


def _steps(rng: random.Random) -> Iterator[tuple[int, Sequence[Executable]]]:
    """Yield how many days ago something was done, and what."""
    lines = [line for text in THOUGHTS.values() for line in text.split("\n")]
    numbers = range(COUNT + DELETED - TAGS - len(_FIRST))
    yield _DAYS, [*_FIRST, *_CIRCLE, *_tags(), PutBody("hub", _TEXT)]
    for day in range(1, _DAYS):
        week, is_monday = divmod(day - 1, 7)
        new = numbers[week::_WEEKS] if is_monday == 0 else ()
        yield (
            _DAYS - day,
            [
                *(_thought(number, lines, rng) for number in new),
                *(_link(number, rng) for number in new if number % 6 < 3),
                *(Pulse(f"t{week + _WEEKS * rng.randrange(99)}", 3) for _ in range(40)),
                PatchNode("hub", label=f"{_HUB}, as of day {day}"),
            ],
        )
    yield (
        0,
        [
            *(DeleteNode(f"t{number}") for number in numbers[-DELETED:]),
            PatchNode("hub", label=_HUB),
            Pulse("hub", 40),
        ],
    )


def _tags() -> Iterator[Executable]:
    for number in range(TAGS):
        yield PutNode(f"tag:subject-{number}", f"#subject-{number}", "tag")


def _thought(number: int, lines: Sequence[str], rng: random.Random) -> Executable:
    label = f"{rng.choice(lines)} ({number})"
    return PutNode(
        f"t{number}", label, rng.choice(_TYPES), network=rng.choice(_NETWORKS)
    )


def _link(number: int, rng: random.Random) -> Executable:
    """Link a thought to the hub, to a tag, or to one of the same week."""
    key = f"t{number}"
    if number % 6 == 0 and number < 6 * LINKS:
        return PutEdge(source="hub", target=key, type="child")
    if number % 6 == 1:
        tag = min(int(rng.expovariate(0.005)), TAGS - 1)
        return PutEdge(source=key, target=f"tag:subject-{tag}", type="tagged")
    before = f"t{number - 50 * _WEEKS}" if number >= 50 * _WEEKS else "hub"
    return PutEdge(source=key, target=before, type="related")
