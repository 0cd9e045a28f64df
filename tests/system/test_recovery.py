"""A person who lost everything but the 24 words, and one device, relay or folder."""

import os
import shutil
import subprocess
from collections.abc import Callable
from functools import partial
from pathlib import Path

import pytest

from tests.support.daemons.command_line import CommandLine, tells_words
from tests.support.daemons.daemons import (
    PROGRAM,
    Daemon,
    environment,
    make_home,
    wait_until,
)
from tests.support.daemons.device_groups import (
    pair,
    peer_port,
    start,
    wait_in_step,
)
from tests.support.daemons.folder_groups import ALONE, look, use
from tests.support.relay.running import relays
from tests.support.replicas.replicas import scratch_folder


def recover(home: Path, place: str, words: str) -> subprocess.CompletedProcess[str]:
    """Run the command that makes a home from the words and what is at a place."""
    return subprocess.run(
        (
            str(PROGRAM), "--home", str(home), "recover", place,
            "--name", home.name, "--key-file",
        ),
        env=environment(),
        input=f"{words}\n",
        capture_output=True,
        text=True,
        check=False,
        timeout=60,
    )  # fmt: skip


def test_the_words_and_any_device_bring_everything_back() -> None:
    """The laptop with the words is lost. What it and the phone wrote is on the next."""
    with scratch_folder() as folder:
        words = make_home(folder / "laptop").words
        laptop, phone = Daemon(folder / "laptop"), Daemon(folder / "phone")
        desk = Daemon(folder / "desk")
        try:
            start(laptop)
            pair(laptop, phone.home)
            start(phone)
            laptop.api.put_node("mill", "The old mill")
            laptop.api.request("PUT", "/v1/nodes/mill/body", content=b"Four floors.")
            phone.api.put_node("weir", "The weir")
            wait_in_step(laptop, phone)
            exported = phone.api.export()
            laptop.kill()
            shutil.rmtree(laptop.home)

            made = recover(desk.home, f"127.0.0.1:{peer_port(phone)}", words)
            assert made.returncode == 0, made.stderr
            lost = next(
                each
                for each in phone.api.get("/v1/devices")["items"]
                if each["name"] == "laptop"
            )
            phone.api.request("DELETE", f"/v1/devices/{lost['id']}")
            start(desk)
            wait_in_step(phone, desk)

            assert exports(desk, exported)
            names = {each["name"] for each in desk.api.get("/v1/devices")["items"]}
            assert names == {"laptop", "phone", "desk"}
            desk.api.put_node("new")
            wait_in_step(phone, desk)
            assert phone.api.request("GET", "/v1/nodes/new").status == 200
        finally:
            for daemon in (laptop, phone, desk):
                if daemon.process is not None:
                    daemon.kill()


def test_the_words_and_a_relay_bring_everything_back() -> None:
    """The only device is lost; its relay, which can read nothing, has everything."""
    with scratch_folder() as folder, relays() as [relay]:
        laptop = first_device(folder / "laptop")
        address = {"address": relay.invitation}
        added = laptop.api.request("POST", "/v1/relays", address)
        assert added.status == 201, added

        lose_all_twice(
            laptop,
            relay.name,
            lambda each: each.api.get("/v1/relays")["items"][0]["safe"],
        )


def test_the_words_and_a_folder_bring_everything_back() -> None:
    """The new device reads the folder, and writes there once it is added again."""
    with scratch_folder() as folder:
        (folder / "drop").mkdir()
        laptop = first_device(folder / "laptop")
        use(laptop, folder / "drop")

        lose_all_twice(laptop, str(folder / "drop"), is_complete)


def test_a_ticket_brings_a_person_back_into_a_circle() -> None:
    """No folder knows of circles. With a new ticket one is the same member again."""
    with scratch_folder() as folder:
        (folder / "drop").mkdir()
        laptop, ben = first_device(folder / "laptop"), first_device(folder / "ben")
        desk = Daemon(folder / "desk")
        words = (folder / "laptop-words").read_text()
        try:
            use(laptop, folder / "drop")
            CommandLine(ben.home).run("circle", "found", "The old mill")
            before = joined(laptop, ben)
            wait_until(partial(is_complete, laptop))
            laptop.kill()
            shutil.rmtree(laptop.home)

            made = recover(desk.home, str(folder / "drop"), words)
            assert made.returncode == 0, made.stderr
            desk.start(*ALONE)

            assert desk.api.get("/v1/circles")["items"] == []
            assert joined(desk, ben) == before
        finally:
            for daemon in (laptop, ben, desk):
                if daemon.process is not None:
                    daemon.kill()


def joined(daemon: Daemon, inviter: Daemon) -> tuple[str, int]:
    """Join the inviter's circle; return one's pseudonym and the number of members."""
    ticket = CommandLine(inviter.home).run("circle", "invite").stdout
    CommandLine(daemon.home).run("circle", "join", "-", input=ticket)
    (circle,) = daemon.api.get("/v1/circles")["items"]
    return circle["me"], circle["counts"]["members"]


def first_device(home: Path) -> Daemon:
    """Run the first device of a person, whose words are beside its home."""
    words = make_home(home).words
    home.with_name(f"{home.name}-words").write_text(words)
    return Daemon(home).start(*ALONE)


def is_complete(daemon: Daemon) -> bool:
    """Whether the folder of a daemon has everything."""
    look(daemon)
    return bool(daemon.api.get("/v1/folders")["items"][0]["complete"])


def lose_all_twice(
    first: Daemon, place: str, is_safe: Callable[[Daemon], bool]
) -> None:
    """Lose the only device, recover from a place, go on, and do so once more.

    `is_safe` says whether the place has all that a device has.
    """
    words = first.home.with_name(f"{first.home.name}-words").read_text()
    daemon = first
    write_graph(first)
    try:
        for name in ("desk", "tablet"):
            daemon.api.put_node(f"before {name}")
            wait_until(partial(is_safe, daemon))
            exported = daemon.api.export()
            daemon.kill()
            shutil.rmtree(daemon.home)

            lost, daemon = daemon.home.name, Daemon(first.home.with_name(name))
            made = recover(daemon.home, place, words)
            assert made.returncode == 0, made.stderr
            daemon.start(*ALONE)
            wait_until(partial(exports, daemon, exported))
            for part in daemon.api.get("/v1/status")["paused"]:
                use(daemon, Path(part["path"]))
            listed = daemon.api.get("/v1/devices")["items"]
            (gone,) = (each["id"] for each in listed if each["name"] == lost)
            removed = daemon.api.request("DELETE", f"/v1/devices/{gone}")
            assert removed.status == 200, removed
    finally:
        if daemon.process is not None:
            daemon.kill()


def exports(daemon: Daemon, exported: bytes) -> bool:
    """Whether the whole graph of a daemon is as another one exported it.

    Edges are exported in the order of their arrival, which a checkpoint does not keep.
    """
    return sorted(daemon.api.export().splitlines()) == sorted(exported.splitlines())


def write_graph(daemon: Daemon) -> None:
    """Write nodes, edges, a text and energy, and delete a node."""
    commands = [
        {"op": "put_node", "key": f"n{number}", "label": os.urandom(400).hex()}
        for number in range(500)
    ]
    assert daemon.api.batch(commands).lines[-1]["applied"] == len(commands)
    answers = (
        *(daemon.api.put_edge(f"n{each}", f"n{each + 1}") for each in range(20)),
        daemon.api.request("PUT", "/v1/nodes/n0/body", content=b"Four floors."),
        daemon.api.request("POST", "/v1/nodes/n0/pulse", {"energy": 3}),
        daemon.api.request("DELETE", "/v1/nodes/n9"),
    )
    assert all(each.status < 300 for each in answers), answers


@pytest.mark.parametrize("is_stranger", [True, False])
def test_what_does_not_answer_leaves_no_home(is_stranger: bool) -> None:  # noqa: FBT001
    """Wrong words, or nobody at the address: the home is as it was, and is told why."""
    with scratch_folder() as folder:
        laptop = Daemon(folder / "laptop")
        words = make_home(laptop.home).words
        strange = make_home(folder / "other").words
        start(laptop)
        port = peer_port(laptop)
        try:
            if not is_stranger:
                laptop.kill()
            typed = strange if is_stranger else words
            made = recover(folder / "new", f"127.0.0.1:{port}", typed)
        finally:
            if laptop.process is not None:
                laptop.kill()

        assert made.returncode != 0
        said = " ".join(made.stderr.split())
        assert (
            "Nothing that belongs to this recovery phrase answers" in said
        ) == is_stranger
        assert ("Your recovery phrase was not checked" in said) != is_stranger
        assert not tells_words(made.stderr, typed)
        assert not (folder / "new").exists()
