"""The program, but it gives up an export that nobody reads after 2 s instead of 15."""

import sys
from typing import Final

from daemon.api import streaming
from daemon.cli import main

PROGRAM: Final = (sys.executable, "-m", "tests.support.daemons.impatient_program")

if __name__ == "__main__":
    vars(streaming)["_STALL_SECONDS"] = 2.0
    main()
