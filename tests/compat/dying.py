"""Upgrades a home, and is killed before its n-th change of a name on the disk.

The arguments are n and the home.
"""

import os
import signal
import sys
from itertools import count
from pathlib import Path

from daemon.core.home.migrations.upgrade import upgrade_home
from daemon.core.home.setup import open_key

_CHANGES = {"os.mkdir", "os.remove", "os.rename", "os.rmdir", "os.chmod"}

if __name__ == "__main__":
    last, home, steps = int(sys.argv[1]), Path(sys.argv[2]), count(1)

    def look(event, _arguments):
        if event in _CHANGES and next(steps) == last:
            os.kill(os.getpid(), signal.SIGKILL)

    key = open_key(home, None).key
    sys.addaudithook(look)
    upgrade_home(home, key)
