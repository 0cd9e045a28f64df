"""Times every feature on a tenth of a vault and on the whole, and prints a table.

  wait    ms until the answer is there or drawn: the median of up to three calls
  first   the wait of the first call on the whole vault
  CPU     ms of daemons, commands and the browser, until the daemon is idle again
  job     how many times larger the step's job is on the whole vault
  growth  the ratio of the CPU times
  gap     SLOW: an interactive step waits more than 0.2 s
          GROWS: it takes more than 50 ms of CPU, and grows faster than its job

The exit status is 1 if a step fails.
"""

import argparse
import re
import signal
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from bench.report import machine
from bench.sweep.parts import sweep
from bench.sweep.table import print_comparison
from bench.sweep.vaults import copy_vaults


def main() -> None:
    """Measure and print the table; the progress goes to the standard error."""
    parser = argparse.ArgumentParser(
        prog="python -m bench.sweep",
        description=__doc__,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("vault", type=Path, help="a folder of notes; it is only read")
    parser.add_argument(
        "--only",
        type=re.compile,
        default="",
        metavar="REGEX",
        help="run the steps whose names match, and those that they need",
    )
    parser.add_argument(
        "--model", action="store_true", help="embed the notes, and add those features"
    )
    arguments = parser.parse_args()
    if not arguments.vault.is_dir():
        parser.error(f"{arguments.vault} is not a folder")
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # to stop the daemons
    with TemporaryDirectory(prefix="fractality-bench-") as place:
        vaults = copy_vaults(arguments.vault, Path(place))
        tenth, whole = (
            sweep(each, arguments.only, has_model=arguments.model) for each in vaults
        )
    sys.stdout.write(f"{machine()}\n{vaults[0].notes} and {vaults[1].notes} notes\n\n")
    sys.exit(1 if print_comparison(tenth, whole) else 0)


if __name__ == "__main__":
    main()
