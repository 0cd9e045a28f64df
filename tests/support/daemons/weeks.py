"""A person who has thought for twelve weeks: a daemon whose clock a test moves.

Run as a program, this is `fractality` with that clock and the stand-in for the model.
"""

import math
import os
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from crdt.graph_layout import planning
from crdt.read_model.meaning import land_reader
from daemon import app
from daemon.cli import main
from tests.support.daemons.circle import VARIABLES
from tests.support.daemons.daemons import (
    Api,
    Daemon,
    environment,
    make_home,
    wait_until,
)
from tests.support.daemons.stand_in_program import embed_by_stand_in

PROGRAM: Final = (sys.executable, "-m", "tests.support.daemons.weeks")
BEHIND: Final = "CLOCK_IS_BEHIND"
"""The variable that names a file with the hours by which the clock is behind."""
_DAYS: Final = 83
_HOURLY_DAYS: Final = 28
"""So many days count for what rises and falls: in these, pulses come every 8 hours."""
_HOUR_MS: Final = 3_600_000
REGIONS: Final = {
    "Cello": (
        "bow sarabande strings lesson rosin scales duet concert tuning pegs stand bach",
        (40, 9),
    ),
    "Garden": (
        "quince beans compost roses hedge seeds frost apples shed rake plums bees",
        (74, 11),
    ),
    "Bread": (
        "rye starter oven flour crust salt baskets market dough steam sesame butter",
        (24, 6),
    ),
    "River": (
        "trout weir otter flood ferry swimming mist boats kingfisher stones ice moon",
        (47, 5),
    ),
    "Teaching": (
        "fractions exam chalk parents maps essays trip choir desks laughter rain clock",
        (33, 12),
    ),
    "Father": (
        "photographs hospital humming chess letters hands coat jokes tea walks dog war",
        (5, 5),
    ),
    "Mill": (
        "roof grant bakery beams insurance wheel tenants cellar door stairs attic bank",
        (1, 6),
    ),
}
"""For each region: what its thoughts are about, how many days ago somebody came back to
it most often, and over how many days."""


@contextmanager
def weeks(home: Path) -> Iterator[Daemon]:
    """Run the daemon of a person who has come back to thoughts for twelve weeks."""
    make_home(home)
    clock = home.with_name("clock")
    set_back(clock, 24 * _DAYS)
    variables = environment(**VARIABLES, **{BEHIND: str(clock)})
    daemon = Daemon(home, variables=variables, program=PROGRAM)
    try:
        live(daemon.start().api, clock)
        yield daemon
    finally:
        if daemon.process is not None:
            daemon.kill()


def live(api: Api, clock: Path) -> None:
    """Write thoughts, name their regions, and come back to them until today."""
    thoughts = {
        f"{name}-{word}": f"{name} {word}"
        for name, (words, _) in REGIONS.items()
        for word in words.split()
    }
    wait_until(lambda: _has_model(api, next(iter(thoughts))), 60)
    puts = [{"op": "put_node", "key": k, "label": v} for k, v in thoughts.items()]
    assert api.batch(puts).status == 200
    wait_until(lambda: api.get("/v1/land/names")["items"] != [], 60)
    for region in api.get("/v1/land/names")["items"]:
        name = {"name": region["name"].split(",")[0].capitalize()}
        path = f"/v1/land/names/{region['id']}"
        assert api.request("PUT", path, name).status == 200
    for hours in range(24 * _DAYS, 24 * _HOURLY_DAYS, -24):
        set_back(clock, hours)
        assert api.batch(3 * _pulses(hours / 24)).status == 200
    for hours in range(24 * _HOURLY_DAYS + 16, -1, -8):
        set_back(clock, hours)
        assert api.batch(_pulses(hours / 24)).status == 200


def _has_model(api: Api, key: str) -> bool:
    """Say whether the stand-in works. It has no files, so only a new text wakes it."""
    assert api.put_node(key, str(time.time_ns())).status in (200, 201)
    known: str | None = api.get("/v1/status")["embeddings"]["model"]
    return known is not None


def _pulses(days_ago: float) -> list[dict[str, str]]:
    """Return how often somebody came back to each region on a day."""
    return [
        {"op": "pulse", "key": f"{name}-{word}"}
        for name, (words, (peak, width)) in REGIONS.items()
        for word in words.split()[
            : round(7 * math.exp(-(((days_ago - peak) / width) ** 2)))
        ]
    ]


def set_back(clock: Path, hours: int) -> None:
    """Let a daemon live some hours ago."""
    new = clock.with_suffix(".new")
    new.write_text(str(hours))
    new.replace(clock)


def _wall_ms() -> int:
    behind = int(Path(os.environ[BEHIND]).read_text())
    return time.time_ns() // 1_000_000 - behind * _HOUR_MS


if __name__ == "__main__":
    embed_by_stand_in()
    vars(app)["_wall_ms"] = _wall_ms
    vars(land_reader)["LEAST_THOUGHTS"] = 84  # so the land is laid out once, with all
    vars(planning)["_THOUGHTS_A_REGION"] = 84 / len(REGIONS) ** 2
    main()
