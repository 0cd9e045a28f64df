"""The command line: parses arguments, calls the API and prints the results.

`root` defines the global options, `session` is the context that each command gets, and
`commands` has the commands. The other modules are shared input and output helpers.

A command must start quickly. So no module here imports aiohttp, apsw, cryptography,
numpy or pycrdt (which only the daemon needs) or rich (for progress bars) at load time.

Read first: `root`, then `session`.
"""

import io
import os
import sys

from daemon.core.memory import uncollected
from fractality_client import platform

with uncollected():  # nothing of this is garbage, so each command starts sooner
    from daemon.cli.exits import Exit
    from daemon.cli.root import cli


def main() -> None:
    """Run the command that the arguments of this process name."""
    platform.forbid_core_files()
    platform.prepare_command()
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors="backslashreplace")
    if "_FRACTALITY_COMPLETE" in os.environ:
        from daemon.cli.shells import replace_clicks_completion

        replace_clicks_completion()
    try:
        cli.main(prog_name="fractality")
    except SystemExit as ending:
        if ending.code == Exit.INTERRUPTED:
            # Ctrl-C can leave an object half-built, whose finalizer then fails.
            sys.unraisablehook = lambda _: None
        raise
