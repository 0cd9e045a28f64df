"""Several devices of one person: real daemons, paired as a person pairs them."""

import json
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from tests.support.daemons.daemons import (
    PROGRAM,
    Daemon,
    environment,
    make_home,
    wait_until,
)
from tests.support.daemons.forked_program import run_forked
from tests.support.daemons.ports import lasting_port

QUIET = ("--no-discovery",)
"""Devices of tests find each other by address alone: others may run beside them."""


def peer_port(daemon: Daemon) -> int:
    """Return the port on which other devices reach a running daemon."""
    record = json.loads((daemon.folder / "run.json").read_text())
    return int(record["peer_port"])


def pair(inviter: Daemon, home: Path) -> None:
    """Make `home` another device of the person of a running daemon."""
    answer = inviter.api.request("POST", "/v1/pairing", {})
    assert answer.status in (200, 201), answer
    address = f"127.0.0.1:{peer_port(inviter)}"
    command = joining(home, answer.document["code"], address)
    joined = run_forked(command, environment())
    assert joined.returncode == 0, joined.stderr


def joining(home: Path, code: str, address: str) -> tuple[str, ...]:
    """Return the command that makes a home by the code of the device at an address."""
    return (
        str(PROGRAM), "--home", str(home), "join", code,
        "--at", address, "--name", home.name, "--key-file",
    )  # fmt: skip


def restore(home: Path, backup: Path, words: str) -> None:
    """Make `home` a new device of the person whose backup and words these are."""
    command = PROGRAM, "--home", home, "restore", backup, "--name", home.name
    restored = run_forked((*command, "--key-file"), environment(), f"{words}\n")
    assert restored.returncode == 0, restored.stderr


def start(daemon: Daemon) -> Daemon:
    """Start a daemon on any free ports; again on the same port for peers."""
    place = daemon.home.with_name(f"{daemon.home.name}-peer-port")
    port = place.read_text() if place.exists() else str(lasting_port())
    daemon.start("--peer-port", port, *QUIET)
    place.write_text(str(peer_port(daemon)))
    return daemon


@contextmanager
def devices(folder: Path, *names: str) -> Iterator[list[Daemon]]:
    """Run one daemon for each name, all of one person, until the block ends."""
    if not (folder / names[0]).exists():
        make_home(folder / names[0])
    daemons = [start(Daemon(folder / names[0]))]
    try:
        for name in names[1:]:
            pair(daemons[0], folder / name)
            daemons.append(start(Daemon(folder / name)))
        yield daemons
    finally:
        for daemon in daemons:
            if daemon.process is not None:
                daemon.kill()


def standing(daemon: Daemon, other: Daemon) -> Any:
    """Return what a daemon says of another device."""
    name = other.home.name
    listed = daemon.api.get("/v1/devices")["items"]
    return next(each for each in listed if each["name"] == name)


def are_in_step(daemons: Sequence[Daemon]) -> bool:
    """Whether each says that all devices hold and show the same, and they do."""
    return tell_equal([daemon.api.space() for daemon in daemons])


def tell_equal(spaces: Sequence[Any]) -> bool:
    """Whether all devices say, each of its space, that all hold and show the same."""
    return len({space["digest"] for space in spaces}) == 1 and all(
        space["state"] == "synced" and len(space["devices"]) == len(spaces) - 1
        for space in spaces
    )


def wait_in_step(*daemons: Daemon) -> None:
    """Return when all devices are in step, or fail."""
    wait_until(lambda: are_in_step(daemons))
