"""The program on a computer that sleeps for half an hour at each SIGUSR1."""

import os
import signal
import sys
import time

from daemon import app
from daemon.cli import main
from transport.links.switchboard import steady_ms

PROGRAM = (sys.executable, "-m", "tests.support.daemons.sleeping")
AHEAD_MS = "CLOCK_IS_AHEAD_MS"
"""The variable that says how far the wall clock is ahead at the start."""
SLEEP_MS = 30 * 60_000

if __name__ == "__main__":
    sleeps, ahead_ms = [], int(os.environ[AHEAD_MS])
    signal.signal(signal.SIGUSR1, lambda *_: sleeps.append(SLEEP_MS))
    vars(app)["steady_ms"] = lambda: steady_ms() + sum(sleeps)
    vars(app)["_wall_ms"] = lambda: time.time_ns() // 10**6 + ahead_ms + sum(sleeps)
    main()
