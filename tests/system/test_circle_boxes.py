"""Members of a circle who are never on at the same time, and a blind relay."""

import asyncio
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final

import pytest

from crdt.circle_records.box_keys import SealedItem
from crdt.keys.crypto import SigningKey
from daemon.circles.boxes.circle_relays import relays_in
from daemon.sync.store_and_forward.box_client import reaching_as
from tests.support.daemons.circle import PROGRAM, VARIABLES
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Daemon, environment, make_home, wait_until
from tests.support.daemons.device_groups import start
from tests.support.relay.serving import ServedRelay, served_relay
from tests.support.replicas.replicas import scratch_folder
from transport.pairing.circle_ticket import parse_ticket
from transport.relay.box_frames import (
    ItemsDone,
    StoreItems,
    encode_box_frame,
    read_box_answer,
)

ROUTE: Final = "/v1/circles/The%20old%20mill"


@dataclass
class Persons:
    """Persons of one circle; at most one daemon runs at a time, unless a test says so.

    Only Ada has a relay. She founded the circle.
    """

    folder: Path
    relay: ServedRelay
    daemons: dict[str, Daemon] = field(default_factory=dict)

    def wake(self, name: str) -> Daemon:
        """Let somebody come on."""
        if name not in self.daemons:
            make_home(self.folder / name)
            self.daemons[name] = Daemon(
                self.folder / name, variables=environment(**VARIABLES), program=PROGRAM
            )
        return start(self.daemons[name])

    def sleep(self, name: str) -> None:
        """Let somebody go off, as soon as the relay has everything."""
        wait_until(lambda: self.told(name)["in_step"])
        assert self.daemons[name].stop() == 0

    def ask(self, name: str, method: str, part: str, document: Any = None) -> Any:
        """Return what somebody's daemon answers about the circle."""
        path = f"{ROUTE}/{part}" if part else ROUTE
        answer = self.daemons[name].api.request(method, path, document)
        assert answer.status < 300, answer
        return answer.document

    def told(self, name: str) -> Any:
        """Return the circle as somebody sees it."""
        return self.ask(name, "GET", "")

    def publish(self, name: str, text: str) -> None:
        """Let somebody publish a thought."""
        key = text.replace(" ", "-")
        assert self.daemons[name].api.put_node(key, text).status in (200, 201)
        self.ask(name, "PUT", f"contributions/{key}")

    def texts(self, name: str) -> set[str]:
        """Return all that somebody can read in the circle."""
        query = {"mine": "false", "limit": 1000}
        listed = self.daemons[name].api.get(f"{ROUTE}/contributions", **query)
        return {each["text"] for each in listed["items"]}

    def join(self, name: str, ticket: str) -> Any:
        """Let somebody use a ticket; return the answer."""
        wish = {"ticket": ticket, "alias": name}
        return self.daemons[name].api.request("POST", "/v1/circles/join", wish)


@pytest.fixture(scope="module")
def persons() -> Iterator[Persons]:
    """Ada, ben and cleo are in a circle. Ada is on, the others are off."""
    with scratch_folder() as folder, served_relay() as relay:
        found = Persons(folder, relay)
        try:
            ada = found.wake("ada")
            added = ada.api.request("POST", "/v1/relays", {"address": relay.address})
            assert added.status == 201, added
            founder = {"name": "The old mill", "alias": "ada"}
            assert ada.api.request("POST", "/v1/circles", founder).status == 201
            ticket = found.ask("ada", "POST", "invites", {"uses": 2})["ticket"]
            for name in ("ben", "cleo"):
                found.wake(name)
                assert found.join(name, ticket).status == 201
                found.sleep(name)
            yield found
        finally:
            for daemon in found.daemons.values():
                if daemon.process is not None:
                    daemon.kill()


def test_who_is_never_on_together_shares_thoughts(persons: Persons) -> None:
    """Thoughts and votes wait at the relay, and all compute the same result."""
    persons.publish("ada", "mills should grind again")
    persons.sleep("ada")
    for name, text in (
        ("ben", "mills should grind again soon"),
        ("cleo", "mills should all grind again"),
    ):
        persons.wake(name)
        wait_until(lambda name=name: "mills should grind again" in persons.texts(name))  # type: ignore[misc]  # bound at once
        persons.publish(name, text)
        persons.sleep(name)

    persons.wake("ada")
    wait_until(lambda: len(persons.texts("ada")) == 3)
    (found,) = persons.ask("ada", "GET", "consensus")["items"]
    persons.ask("ada", "POST", f"consensus/{found['key']}/vote", {"vote": "affirm"})
    persons.sleep("ada")
    persons.wake("ben")

    wait_until(lambda: persons.told("ben")["counts"]["votes"] == 1)
    ours = persons.ask("ben", "GET", "consensus")
    assert len(persons.texts("ben")) == 3
    assert [each["key"] for each in ours["items"]] == [found["key"]]
    persons.sleep("ben")
    persons.wake("ada")
    assert persons.ask("ada", "GET", "consensus")["result_hash"] == ours["result_hash"]


def test_an_invitation_is_accepted_while_the_inviter_sleeps(persons: Persons) -> None:
    """The request waits, the inviter answers when it wakes, and nobody meets."""
    ticket = persons.ask("ada", "POST", "invites", {"uses": 1})["ticket"]
    persons.sleep("ada")
    dan = persons.wake("dan")

    answer = persons.join("dan", ticket)

    assert answer.status == 202, answer
    assert answer.document["name"] == "The old mill"
    listed = CommandLine(dan.home).run("circle", "list").stdout
    assert "is queued until the inviting device is online" in listed
    assert dan.stop() == 0
    persons.wake("ada")
    wait_until(lambda: persons.told("ada")["counts"]["members"] == 4)
    persons.sleep("ada")
    persons.wake("dan")
    wait_until(lambda: bool(dan.api.get("/v1/circles")["items"]))
    wait_until(lambda: len(persons.texts("dan")) == 3)
    assert dan.api.get("/v1/circles")["waiting"] == []
    persons.sleep("dan")


def test_who_is_removed_gets_nothing_of_what_comes_after(persons: Persons) -> None:
    """By the relay it learns of its removal, and others follow to the new box."""
    persons.wake("ada")
    members = persons.told("ada")["members"]
    cleo = next(each["id"] for each in members if each["alias"] == "cleo")
    persons.ask("ada", "DELETE", f"members/{cleo}")
    persons.publish("ada", "a secret of the others")
    persons.sleep("ada")

    persons.wake("cleo")
    persons.wake("ben")

    wait_until(lambda: persons.told("cleo")["state"] == "removed")
    wait_until(lambda: "a secret of the others" in persons.texts("ben"))
    assert "a secret of the others" not in persons.texts("cleo")


async def fill_room(address: str) -> None:
    """Store by the allowance in a ticket or card as much as the relay takes."""
    (relay,) = relays_in([address])
    for number in range(1, 3):
        keys = SigningKey(bytes([number]) * 32)
        box = await reaching_as(None)(relay, keys, is_own=False)
        for first in range(0, 4096, 4):
            items = tuple(
                SealedItem(b"\xff" + each.to_bytes(15), bytes(65_000))
                for each in range(first, first + 4)
            )
            await box.link.send(encode_box_frame(StoreItems(items)))
            if not isinstance(read_box_answer(await box.link.receive()), ItemsDone):
                break
        await box.link.aclose()


def test_who_is_removed_cannot_use_up_the_room(persons: Persons) -> None:
    """The members still leave thoughts for each other, in the box of a new epoch."""
    persons.sleep("ben")
    persons.wake("ada")
    ticket = parse_ticket(persons.ask("ada", "POST", "invites", {"uses": 1})["ticket"])
    asyncio.run(fill_room(next(each for each in ticket.addresses if "#" in each)))
    members = persons.told("ada")["members"]
    dan = next(each["id"] for each in members if each["alias"] == "dan")
    persons.ask("ada", "DELETE", f"members/{dan}")
    persons.publish("ada", "there is room for this")

    persons.sleep("ada")

    persons.wake("ben")
    wait_until(lambda: "there is room for this" in persons.texts("ben"))


def test_the_relay_can_read_nothing(persons: Persons) -> None:
    """No text, name, alias or id of the circle is in its database."""
    dump = persons.relay.dump()
    told = persons.told("ben")
    ids = [told["id"], *(each["id"] for each in told["members"])]
    texts = ["mill", "grind", "secret", "cleo", "laptop"]

    assert dump.count("\\x") > 30
    assert not any(each in dump for each in ids)
    assert not any(each.encode().hex() in dump for each in texts)
