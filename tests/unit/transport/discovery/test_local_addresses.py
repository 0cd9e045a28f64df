"""A change of the network is noticed.

The test runs this file as a program, in a network of its own.
"""

import json
import subprocess
import sys
import time
from pathlib import Path

import pytest

from tests.support.links.own_network import own_network
from transport.discovery.local_addresses import AddressWatch, local_addresses

PATIENCE_SECONDS = 10
CHANGES = (
    "addr add 192.0.2.7/24 dev lo",
    "addr add 2001:db8::7/64 dev lo nodad",
    "addr del 192.0.2.7/24 dev lo",
)


@pytest.mark.posix("network namespaces")
def test_each_change_is_noticed_once() -> None:
    """That the loopback address appears is no change of it."""
    done = subprocess.run(
        [*own_network(), sys.executable, "-m", __name__],
        cwd=Path(__file__).parents[4],
        capture_output=True,
        text=True,
        check=False,
    )

    assert done.returncode == 0, done.stderr
    assert json.loads(done.stdout) == [
        False,
        [True, False, ["192.0.2.7"]],
        [True, False, ["192.0.2.7", "2001:db8::7"]],
        [True, False, ["2001:db8::7"]],
    ]


def main() -> None:
    """Print what is noticed after each change, and what when asked again."""
    told: list[object] = []
    with AddressWatch() as watch:
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        told.append(watch.has_changed())
        for change in CHANGES:
            subprocess.run(["ip", *change.split()], check=True)
            noticed = was_noticed(watch), watch.has_changed()
            told.append([*noticed, [str(each) for each in local_addresses()]])
    sys.stdout.write(json.dumps(told))


def was_noticed(watch: AddressWatch) -> bool:
    """Ask until a change is noticed: Linux may tell of IPv6 a little later."""
    end = time.monotonic() + PATIENCE_SECONDS
    while not watch.has_changed():
        if time.monotonic() > end:
            return False
    return True


if __name__ == "__main__":
    main()
