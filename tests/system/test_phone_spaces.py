"""A scripted phone and the shared spaces of its daemon."""

import re
from contextlib import ExitStack

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import (
    FAULT_IN_LOG,
    Daemon,
    environment,
    make_home,
    node_path,
    wait_until,
)
from tests.support.daemons.device_groups import start
from tests.support.daemons.phone import APP, ScriptedPhone
from tests.support.daemons.spaces import in_space, join_space, new_space
from transport.phones.frames import FrameKind

OUTBOX = "/v1/phones/outbox"


@pytest.fixture(scope="module")
def daemon(folder):
    make_home(folder / "home")
    variables = environment(FRACTALITY_PHONE_APP=APP)
    running = start(Daemon(folder / "home", variables=variables))
    yield running
    assert running.stop() == 0
    assert not re.search(FAULT_IN_LOG, running.log)


@pytest.fixture
async def phone(daemon):
    yield await ScriptedPhone.paired(daemon.api)
    for each in daemon.api.get("/v1/sessions")["items"]:
        daemon.api.request("DELETE", f"/v1/sessions/{each['id']}")


def allow(daemon, space, command="allow"):
    said = CommandLine(daemon.home).run("phone", command, space)
    assert said.exit_code == 0, said.output


def has(api, key):
    return api.request("GET", node_path(key)).status == 200


async def bring(link, entry, space=None):
    """Return the number of the last entry that was taken, or the refusal."""
    path = OUTBOX if space is None else f"{OUTBOX}?space={space}"
    answer = await link.request("POST", path, entry)
    return answer.document["taken"] if answer.status == 200 else -answer.status


async def test_a_phone_has_a_space_only_while_it_is_allowed(daemon, phone):
    """That holds on an open connection, and after a restart."""
    space = new_space(daemon, "allotment")

    async def reached(link):
        listed = (await link.request("GET", "/v1/spaces")).document["items"]
        answer = await link.request("GET", f"/v1/nodes?space={space}")
        return space in [each["id"] for each in listed], answer.status

    async with phone.linked() as link:
        assert await reached(link) == (False, 404)
        (session,) = daemon.api.get("/v1/sessions")["items"]
        own = f"/v1/phones/{session['id']}/spaces/{space}"
        assert (await link.request("PUT", own)).status == 403
        allow(daemon, "allotment")
        assert await reached(link) == (True, 200)
    daemon.stop()
    start(daemon)
    assert daemon.api.get("/v1/sessions")["items"][0]["spaces"] == [space]
    async with phone.linked() as link:
        assert await reached(link) == (True, 200)
        allow(daemon, "allotment", "deny")
        assert await reached(link) == (False, 404)
    allow(daemon, space)
    daemon.api.request("DELETE", f"/v1/spaces/{space}?force=true")
    assert daemon.api.get("/v1/sessions")["items"][0]["spaces"] == []


async def test_a_phone_that_pairs_again_keeps_its_row_and_its_spaces(daemon, phone):
    """Its old key is void. After it was signed out, it starts without spaces."""
    space = new_space(daemon, "garden")
    allow(daemon, space)

    await ScriptedPhone.paired(daemon.api, phone.outbox)

    (session,) = daemon.api.get("/v1/sessions")["items"]
    assert session["spaces"] == [space]
    async with phone.linked() as link:
        assert (await link.standing())["state"] == "ended"
    daemon.api.request("DELETE", f"/v1/sessions/{session['id']}")
    await ScriptedPhone.paired(daemon.api, phone.outbox)
    assert [x["spaces"] for x in daemon.api.get("/v1/sessions")["items"]] == [[]]


async def test_no_arrangement_takes_a_note_into_a_shared_space(daemon, phone, folder):
    """Meanwhile, the target of a move was shared, and a shared note was taken out."""
    api, vault, command = daemon.api, folder / "vault", CommandLine(daemon.home).run
    (vault / "Trips").mkdir(parents=True)
    (vault / "Diary.md").write_text("Private\n")
    (vault / "Trips/Gift.md").write_text("A surprise\n")
    command("folder", "add", str(vault), "--source", "vault")
    command("space", "share", str(vault / "Trips"), "--as", "Ada", "--yes")
    allow(daemon, "Trips")
    space = api.get("/v1/sessions")["items"][0]["spaces"][0]
    shared = in_space(daemon, space)
    (gift,) = shared.get("/v1/nodes", type="note")["items"]
    body = {"to": api.get("/v1/spaces")["items"][0]["id"]}
    assert shared.request("POST", node_path(gift["key"], "/move"), body).status == 200

    async with phone.linked() as link:
        moving = phone.entry("move", "Diary", "Diary", folder="vault/Trips")
        assert await bring(link, moving) == 1
        undoing = phone.entry("restore", gift["key"], "Gift", space=space, is_first=1)
        assert await bring(link, undoing, space) == 2

    assert api.get(node_path("Diary"))["source"]["item"] == "Diary.md"
    assert shared.get("/v1/nodes", type="note")["items"] == []


async def test_a_file_follows_the_title_that_a_phone_gave(daemon, phone, folder):
    """That is how a new mind map gets its name. A name that is taken is numbered."""
    api, names = daemon.api, ("Central topic", "Hut", "Barn")
    (vault := folder / "maps").mkdir()
    for name in names:
        (vault / f"{name}.md").write_text("")
    said = CommandLine(daemon.home).run("folder", "add", str(vault), "--source", "maps")
    assert said.exit_code == 0, said.output
    wait_until(lambda: len(api.get("/v1/tree", below="maps")["items"]) == len(names))
    keys = {x["name"]: x["key"] for x in api.get("/v1/tree", below="maps")["items"]}

    async with phone.linked() as link:
        await bring(link, phone.entry("label", keys["Central topic"], "Why?"))
        await bring(link, phone.entry("label", keys["Hut"], "Barn", name="Barn"))

    items = [api.get(node_path(keys[each]))["source"]["item"] for each in names]
    assert items == ["Why.md", "Barn 1.md", "Barn.md"]


async def test_an_edit_of_a_note_that_was_moved_meanwhile_is_reported(daemon, phone):
    """The members do not get what was written as personal, as between computers."""
    api, space = daemon.api, new_space(daemon, "camp")
    api.put_node("tent", "Tent")
    api.request("PUT", node_path("tent", "/body"), content=b"Poles\n")
    moved = api.request("POST", node_path("tent", "/move"), {"to": space})
    assert moved.status == 200, moved.document

    async with phone.linked() as link:
        edit = phone.entry("text", "tent", "Tent", read="Poles\n", text="Poles\nPegs\n")
        assert await bring(link, edit) == 1

    wait_until(lambda: api.get("/v1/duplicates")["items"])
    (pair,) = api.get("/v1/duplicates")["items"]
    assert [pair[x]["text"] for x in ("first", "second")] == [
        "Poles\n",
        "Poles\nPegs\n",
    ]
    assert "attention.edited_while_moved" in str(api.get("/v1/attention"))


async def test_each_space_counts_its_entries_and_takes_no_other(daemon, phone):
    """Whatever order they come in, and whichever space they are brought to."""
    space = new_space(daemon, "work")
    allow(daemon, space)
    first = phone.entry("thought", "both", "Shared", space=space)
    second = phone.entry("thought", "both", "Own", is_first=1)
    third = phone.entry("label", "both", "Shared anew", space=space, after=1)
    fourth = phone.entry("label", "both", "Own anew", after=2)
    async with phone.linked() as link:
        assert await bring(link, first) == -422
        assert await bring(link, second, space) == -422
        assert await bring(link, third, space) == 0
        assert await bring(link, fourth) == 0
        assert [await bring(link, x) for x in (second, fourth, second)] == [2, 4, 4]
        assert [await bring(link, x, space) for x in (first, third, first)] == [1, 3, 3]
    assert daemon.api.get(node_path("both"))["label"] == "Own anew"
    assert in_space(daemon, space).get(node_path("both"))["label"] == "Shared anew"


async def test_a_read_only_space_refuses_an_entry_and_does_not_count_it(
    daemon, phone, folder
):
    """So the phone keeps it."""
    with ExitStack() as ending:
        make_home(folder / "other")
        other = start(Daemon(folder / "other"))
        ending.callback(other.kill)
        space = new_space(other, "club")
        club = join_space(other, space, daemon, "Cy", "reader")
    allow(daemon, space)
    async with phone.linked() as link:
        entry = phone.entry("file", "mine", "Mine", b"a photo", space=space)
        assert await bring(link, entry, space) == -403
        counted = await link.request("GET", f"{OUTBOX}?space={space}")
    assert counted.document == {"taken": 0, "skipped": []}
    assert not has(club, "mine")
    assert not has(daemon.api, "mine")


async def test_the_stream_of_all_spaces_has_only_the_given_ones(daemon, phone):
    """A space is added to the open stream, and taking it away ends the stream."""
    space = new_space(daemon, "choir")
    shared = in_space(daemon, space)

    async def read_until(text):
        seen = b""
        while text not in seen:
            seen += (await link.receive(FrameKind.PART))[1]
        return seen

    async with phone.linked() as link:
        shared.request("POST", "/v1/sync", {"paused": True})
        status = await link.request("GET", "/v1/status")
        assert status.document["unsynced_spaces"] == []
        await link.begin("GET", "/v1/events?all_spaces=true")
        await read_until(b"listening")
        shared.put_node("unseen")
        daemon.api.put_node("solo")
        assert space.encode() not in await read_until(b"solo")
        allow(daemon, "choir")
        await read_until(b"spaces.changed")
        shared.put_node("song")
        assert space.encode() in await read_until(b"song")
        (session,) = daemon.api.get("/v1/sessions")["items"]
        daemon.api.request("DELETE", f"/v1/phones/{session['id']}/spaces/{space}")
        await link.receive(FrameKind.CANCEL)
