"""The program with a wall clock that is ahead by the days in a variable."""

import os
import sys
import time

from daemon import app
from daemon.cli import main

PROGRAM = (sys.executable, "-m", "tests.support.daemons.later")
DAYS = "CLOCK_IS_AHEAD_DAYS"


def _wall_ms():
    return time.time_ns() // 1_000_000 + int(os.environ[DAYS]) * 86_400_000


if __name__ == "__main__":
    vars(app)["_wall_ms"] = _wall_ms
    main()
