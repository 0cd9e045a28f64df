"""Relays as a person adds, sees and removes them."""

import json
import re

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import devices
from tests.support.relay.serving import served_relay
from tests.support.replicas.replicas import scratch_folder


def test_a_relay_is_added_and_removed_by_commands() -> None:
    """Each command says what happened; a wrong code and a wrong name change nothing."""
    with (
        scratch_folder() as folder,
        served_relay() as relay,
        devices(folder, "laptop") as (laptop,),
    ):
        line, address = CommandLine(laptop.home), relay.address
        assert "No relays" in line.run("relay", "list").stdout
        refused = line.run("relay", "add", address + "x")
        assert refused.exit_code != 0
        assert "did not accept the access code" in refused.stderr
        assert line.run("relay", "add", "nowhere").exit_code != 0

        name = json.loads(line.run("--json", "relay", "add", address).stdout)["name"]
        assert address.startswith(name)
        again = line.run("relay", "add", "-", input=address + "\n")
        assert f"Added the relay {name}" in again.stdout
        assert re.search("stored there +everything", said(line, name))
        assert "in sync" in line.run("relay", "list").stdout
        assert line.run("relay", "remove", "elsewhere", "--yes").exit_code != 0
        assert "Removed" in line.run("relay", "remove", name, "--yes").stdout
        assert "No relays" in line.run("relay", "list").stdout
        again = line.run("relay", "add", address)
        assert "removed from the space before" in again.stderr


def said(line: CommandLine, name: str) -> str:
    """Return what `why` says of a relay once everything is there."""
    wait_until(lambda: "everything" in line.run("why", name).stdout)
    return line.run("why", name).stdout


@pytest.mark.parametrize("method", ["GET", "DELETE"])
def test_a_device_is_no_relay(method: str) -> None:
    """The routes of relays neither show nor remove devices."""
    with scratch_folder() as folder, devices(folder, "laptop") as (laptop,):
        me = laptop.api.get("/v1/devices")["items"][0]["id"]
        path = "/v1/relays" if method == "GET" else f"/v1/relays/{me}"
        answer = laptop.api.request(method, path)
        assert answer.status == (200 if method == "GET" else 404)
        assert me not in answer.content.decode()


def test_a_device_pairs_through_the_relay_with_two_tries() -> None:
    """All who come there share two of the five tries, and the relay stores nothing."""
    with (
        scratch_folder() as folder,
        served_relay() as relay,
        devices(folder, "laptop") as (laptop,),
    ):
        line, place = CommandLine(laptop.home), relay.address.partition("#")[0]
        line.run("relay", "add", relay.address)
        said(line, place)
        new = CommandLine(folder / "phone")

        def join(code: str) -> str:
            ended = new.run(
                "join", code, "--at", place, "--key-file", "--name", "phone"
            )
            return ended.stdout + ended.stderr

        assert "No device is waiting to pair with the number 7" in join(
            "7-orbit-ladder"
        )
        opened = laptop.api.request("POST", "/v1/pairing", {}).document
        assert opened["relay"] == place
        # The laptop's own confirmation may still be on its way.
        stored = relay.dump(without="confirmation")
        wrong = opened["code"].split("-")[0] + "-zoo-zoo"
        assert not any(
            "Joined" in join(each) for each in (wrong, wrong, opened["code"])
        )
        assert laptop.api.get("/v1/pairing")["tries_left"] == 3
        assert relay.dump(without="confirmation") == stored

        code = laptop.api.request("POST", "/v1/pairing", {}).document["code"]
        assert "Joined" in join(code)
