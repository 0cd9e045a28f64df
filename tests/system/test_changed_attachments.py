"""A changed attachment travels as its changed chunks, and few versions are kept."""

import os
import random
from functools import partial

import pytest

from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import devices, start
from tests.support.replicas.replicas import scratch_folder

ROUNDS = int(os.environ.get("ROUNDS", "3"))
BOOK = random.Random(1).randbytes(4_000_000)


@pytest.fixture
def two():
    with scratch_folder() as folder, devices(folder, "laptop", "desk") as both:
        yield both


def save(daemon, content):
    """Store a version of the book; return the path of its route."""
    described = daemon.api.request("PUT", "/v1/files", content=content).document
    daemon.api.put_node("book", "book.pdf", type="file", metadata={"file": described})
    return f"/v1/files/{described['hash']}"


def wait_for(daemon, content):
    def is_whole():
        files = daemon.api.get("/v1/files")["items"]
        return any(each["received"] == each["size"] == len(content) for each in files)

    wait_until(is_whole)


def has_begun(daemon, content):
    files = daemon.api.get("/v1/files")["items"]
    return any(each["size"] == len(content) for each in files)


def stored_bytes(daemon):
    try:
        return sum(each.stat().st_size for each in (daemon.home / "files").iterdir())
    except FileNotFoundError:
        return stored_bytes(daemon)


def received(daemon):
    return daemon.api.get("/v1/peers")["items"][0]["bytes_in"]


def test_saves_cost_their_changes(two):
    """The history says which versions are gone, and restores only the others."""
    laptop, desk = two
    versions = [BOOK + b"highlight" * count for count in range(7)]
    save(laptop, BOOK)
    wait_for(desk, BOOK)
    before = received(desk)

    for content in versions[1:]:
        path = save(laptop, content)
        wait_for(desk, content)

    assert received(desk) - before < 1_000_000
    assert desk.api.request("GET", path).content == versions[-1]
    wait_until(lambda: max(map(stored_bytes, two)) < 1.2 * len(BOOK))
    history = f"{node_path('book')}/history"
    gone = [False, True, True, True, True, False, False]
    wait_until(lambda: [e["gone"] for e in desk.api.get(history)["items"]] == gone)
    changes = [f"{history}/{e['id']}/restore" for e in desk.api.get(history)["items"]]
    refused = desk.api.request("POST", changes[2])
    assert (refused.status, "not kept" in refused.document["detail"]) == (404, True)
    assert desk.api.request("POST", changes[5]).status == 200
    wait_for(laptop, BOOK)


def test_kills_while_a_changed_file_arrives(two):
    """Chunks of two versions are never mixed."""
    (laptop, desk), dice, content = two, random.Random(2), BOOK * 4
    save(laptop, content)
    wait_for(desk, content)
    for _ in range(ROUNDS):
        at = dice.randrange(len(content))
        content = content[:at] + dice.randbytes(9) + content[at + 9 :]
        content = content[: 4 * len(BOOK)] + dice.randbytes(
            dice.randrange(10**6, 10**7)
        )
        path = save(laptop, content)
        wait_until(partial(has_begun, desk, content))
        victim = dice.choice(two)
        victim.kill()
        start(victim)
        wait_for(desk, content)
        assert desk.api.request("GET", path).content == content
