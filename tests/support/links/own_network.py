"""Networks that exist for one test only."""

import subprocess
from functools import cache

from tests.support.runs.requirements import require, unavailable


@cache
def own_network() -> tuple[str, ...]:
    """Return the command that gives a program a network of its own.

    The test is skipped where that is not allowed.
    """
    require("ip")
    for command in (
        ("unshare", "--map-root-user", "--net"),
        ("unshare", "--net"),
    ):
        tried = subprocess.run(
            [*command, "ip", "link"], capture_output=True, check=False
        )
        if tried.returncode == 0:
            return command
    return unavailable("needs root or user namespaces, for unshare --net")
