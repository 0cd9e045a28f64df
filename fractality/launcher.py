"""Starts the command line, unless something else has the name of one of our packages.

They have common names, such as `daemon`, which python-daemon has, too. Programs import
them by these names, so they stay. Rule: nothing of them is imported before the check.
"""

import os
import sys
from collections.abc import Iterator
from importlib.util import find_spec
from typing import Final

PACKAGES: Final = (
    "consensus",
    "crdt",
    "daemon",
    "fractality_client",
    "relay",
    "transport",
)
_OURS: Final = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
_ALONE: Final = (
    "Give Fractality an environment of its own: install it by 'uv tool install' or"
    " 'pipx install'."
)
_OLD_PROCESSOR: Final = (
    "Error: Fractality cannot start. It needs a processor with x86-64-v2 (SSE4.2 and"
    " POPCNT), and this one lacks that. In a virtual machine, choose the CPU type"
    " 'host' instead of 'kvm64' or 'qemu64'. Your data is safe."
)


def main() -> None:
    """Run the command that the arguments of this process name."""
    if problems := list(_shadowed_packages()):
        sys.exit("\n".join(("Error: Fractality cannot start.", *problems)))
    if "_FRACTALITY_COMPLETE" not in os.environ and _shares_daemon():
        sys.stderr.write(
            "Warning: another package named 'daemon', such as python-daemon, has put"
            f" its files into {_OURS}/daemon, which is Fractality's. So one of the two"
            f" may not work, and removing one damages the other. {_ALONE} Then install"
            " the other package again.\n"
        )
    from fractality_client.platform.processor import is_too_old

    if is_too_old():
        sys.exit(_OLD_PROCESSOR)
    from daemon.cli import main as run

    run()


def _shadowed_packages() -> Iterator[str]:
    """Yield an error message for each of our packages that another module shadows."""
    for name in PACKAGES:
        spec, own = find_spec(name), os.path.join(_OURS, name)
        found = spec and spec.origin
        if found and os.path.realpath(os.path.dirname(found)) != os.path.realpath(own):
            yield (
                f"It has a package named '{name}', but Python finds {found} first. If"
                " that is yours, rename it, or take its folder out of PYTHONPATH. If it"
                f" is installed, such as python-daemon, leave it there. {_ALONE} Your"
                " data is safe."
            )


def _shares_daemon() -> bool:
    """Whether another distribution has put its files into our folder `daemon`.

    Only distributions with "daemon" in their name are checked, to keep the start fast.
    """
    for name in os.listdir(_OURS):
        if "daemon" in name.lower() and name.endswith(".dist-info"):
            try:
                with open(os.path.join(_OURS, name, "RECORD"), "rb") as files:
                    if any(line.startswith(b"daemon/") for line in files):
                        return True
            except OSError:
                continue
    return False
