"""An admin, a writer and a reader of one space, on three daemons."""

import json
import re
from contextlib import ExitStack
from dataclasses import dataclass, replace

import pytest
from aiohttp import ClientSession

from daemon.api.routes import ROUTES
from daemon.sync.live.y_protocol import (
    Missing,
    StateVector,
    Update,
    YRefusal,
    decode_message,
    encode_message,
)
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import (
    Api,
    Daemon,
    make_home,
    node_path,
    wait_until,
)
from tests.support.daemons.device_groups import start
from tests.support.daemons.malformed import name_of, right
from tests.support.daemons.spaces import in_space, join_space, listed, new_space
from tests.support.replicas.yjs_clients import YjsClient

OF_THIS_DEVICE = {
    "POST /v1/tickets",
    "POST /v1/programs",
    "DELETE /v1/programs/{id}",
    "POST /v1/token-requests",
    "POST /v1/token-requests/redeem",
    "POST /v1/token-requests/{code}/approve",
    "DELETE /v1/token-requests/{code}",
    "PUT /v1/numbers",
    "PUT /v1/backup/schedule",
    "DELETE /v1/pairing",
    "POST /v1/seen",
    "POST /v1/peers",
    "POST /v1/sync",
    "POST /v1/folders",
    "DELETE /v1/folders",
    "POST /v1/notes-folders",
    "DELETE /v1/notes-folders",
    "PATCH /v1/notes-folders",
    "POST /v1/notes-folders/pause",
    "POST /v1/notes-folders/resume",
}
QUESTIONS = {
    "POST /v1/nodes/read",
    "POST /v1/near",
    "POST /v1/named",
    "POST /v1/titles",
    "POST /v1/nodes/{key}/named",
    "POST /v1/import/paths",
    "POST /v1/notes-folders/preview",
    "POST /v1/html-to-markdown",
    "POST /v1/templates/{key}",
}
OF_THE_ROSTER = {
    "PATCH /v1/devices/{id}",
    "DELETE /v1/devices/{id}",
    "POST /v1/devices/{id}/removal",
    "PUT /v1/enrolment",
    "POST /v1/relays",
    "DELETE /v1/relays/{id}",
}
ONLY_FOR_PHONES = {"POST /v1/phones/outbox"}
WITHOUT_CHANGE = OF_THIS_DEVICE | QUESTIONS | OF_THE_ROSTER | ONLY_FOR_PHONES
"""Routes other than GET that leave the graph alone. Any other one must refuse."""
MOVE = "POST /v1/nodes/{key}/move"
REAL = {
    "POST /v1/erasures": {"keys": ["a"]},
    "POST /v1/nodes/{key}/relabel": {"label": "Other"},
}
"""In place of examples that are dry runs."""


@dataclass
class Person:
    """A daemon, and the API of the shared space on it."""

    daemon: Daemon
    api: Api

    def text(self, key):
        return self.api.request("GET", node_path(key, "/body")).content.decode()

    def write(self, key, text):
        path = node_path(key, "/body")
        assert self.api.request("PUT", path, content=text.encode()).status == 204


@pytest.fixture(scope="module")
def family(folder):
    """Yield the space, its admin Ada, the writer Ben and the reader Cy."""
    with ExitStack() as ending:
        daemons = []
        for name in ("ada", "ben", "cy"):
            make_home(folder / name)
            daemons.append(start(Daemon(folder / name)))
            ending.callback(daemons[-1].kill)
        space = new_space(daemons[0], "family", "Ada")
        join_space(daemons[0], space, daemons[1], "Ben", "writer")
        join_space(daemons[0], space, daemons[2], "Cy", "reader")
        yield space, *(Person(each, in_space(each, space)) for each in daemons)
        for each in daemons:
            assert not re.search("WARNING|ERROR|Traceback", each.log), each.log


def wait_same(*people):
    wait_until(lambda: len({each.api.space()["digest"] for each in people}) == 1)


def refusals(admin, person):
    """Send a request to each route that changes the graph; return status and code."""
    for key in ("a", "b", "doomed", "trashed"):
        admin.api.put_node(key)
    admin.api.request("DELETE", node_path("trashed"))
    edge = admin.api.put_edge("a", "b").document["id"]
    if not is_removed(person):
        wait_same(admin, person)
    described = person.api.get("/v1/openapi.json")["paths"]
    routes = {name_of(each): each for each in ROUTES}
    real = REAL | {MOVE: {"to": person.daemon.api.space()["id"]}}
    found = {}
    for path, methods in described.items():
        for name in (f"{each.upper()} {path}" for each in methods if each != "get"):
            if routes[name].scope == "space" and name not in WITHOUT_CHANGE:
                request = right(routes[name], edge)
                if name in real:
                    request = replace(request, content=json.dumps(real[name]).encode())
                answer = person.api.request(
                    request.method, request.target, content=request.content
                )
                is_problem = answer.status >= 400
                found[name] = answer.status, is_problem and answer.document.get("code")
    assert found.pop(MOVE) == (403, "move.read_only")
    return found


def is_removed(person):
    return listed(person.daemon, person.api.space_id)["role"] == "removed"


def test_each_writing_route_refuses_a_reader(family):
    """A new route fails here until it refuses, or is listed as one without a change."""
    _, ada, _, cy = family
    found = refusals(ada, cy)
    assert len(found) > 25
    assert {k: v for k, v in found.items() if v != (403, "space.read_only")} == {}
    wait_same(ada, cy)


async def test_a_reader_follows_a_text_live_and_cannot_type(family):
    """The links of what others type are not this device's to write."""
    space, ada, _, cy = family
    ada.api.put_node("live")
    ada.write("live", "one two")
    ada.write("live", "one")
    wait_same(ada, cy)
    editor, headers = YjsClient(4711), {"Authorization": f"Bearer {cy.api.token}"}
    url = f"http://127.0.0.1:{cy.api.port}/v1/bodies/live?space={space}"
    async with (
        ClientSession() as session,
        session.ws_connect(url, headers=headers) as ws,
    ):

        async def until(kind):
            while True:
                message = decode_message(await ws.receive_bytes(timeout=30))
                if isinstance(message, kind):
                    return message

        await ws.send_bytes(encode_message(StateVector(editor.state)))
        editor.hear((await until(Missing)).update)
        await ws.send_bytes(encode_message(Missing(editor.whole)))
        ada.write("live", "one [[a]] #tag")
        editor.hear((await until(Update)).update)
        assert editor.text == "one [[a]] #tag"
        await ws.send_bytes(encode_message(Update(editor.insert(0, "mine "))))
        assert "only read" in (await until(YRefusal)).reason
    assert cy.text("live") == "one [[a]] #tag"


def test_a_readers_daemon_only_follows(family, folder):
    """With links, a picture, and a notes folder in which a file is edited."""
    _, ada, ben, cy = family
    theirs, own = folder / "ada-notes", folder / "cy-notes"
    for each in theirs, own:
        each.mkdir()
    (theirs / "Plan.md").write_text("See [[Shop]], [[Later]] and ![[cat.png]] #soon\n")
    (theirs / "Shop.md").write_text("Rye\n")
    (theirs / "cat.png").write_bytes(b"a cat")
    for person, path in (ada, theirs), (cy, own):
        wish = {"path": str(path), "source": "notes"}
        assert person.api.request("POST", "/v1/notes-folders", wish).status == 201
    names = "Plan.md", "Shop.md", "cat.png"
    wait_until(lambda: all((own / each).exists() for each in names))

    (own / "Shop.md").write_text("Mine\n")
    (theirs / "Plan.md").write_text("Done\n")
    wait_until(lambda: (own / "Plan.md").read_text() == "Done\n")

    def left_out():
        return cy.api.get("/v1/notes-folders")["items"][0]["left_out"]

    wait_until(left_out)
    assert "cannot write" in left_out()["Shop.md"]
    assert (own / "Shop.md").read_text() == "Mine\n"
    assert (theirs / "Shop.md").read_text() == "Rye\n"
    wait_same(ada, ben, cy)
    for person, path in (ada, theirs), (cy, own):
        person.api.request("DELETE", "/v1/notes-folders", query={"path": str(path)})


def test_history_names_the_member(family):
    """Also after a device has renamed itself to look like another member's."""
    space, ada, ben, cy = family
    ada.api.put_node("list")
    wait_same(ada, ben, cy)
    (own,) = (x for x in ben.api.get("/v1/devices")["items"] if x["is_this"])
    wish = {"name": "Ada, computer"}
    assert ben.api.request("PATCH", f"/v1/devices/{own['id']}", wish).status == 200
    ben.write("list", "Rye")
    wait_same(ada, ben, cy)
    ben.api.request("DELETE", node_path("list"))
    wait_same(ada, ben, cy)

    for person in ada, ben, cy:
        changes = person.api.get(node_path("list", "/history"))["items"]
        assert [(x["member"], x["changed"]) for x in changes] == [
            ("Ben", ["deleted"]),
            ("Ben", ["body"]),
            ("Ada", ["created"]),
        ]
    said = CommandLine(cy.daemon.home).run("--space", space, "history", "list")
    assert "Ben: deleted" in said.stdout
    ada.daemon.api.put_node("own")
    (change,) = ada.daemon.api.get(node_path("own", "/history"))["items"]
    assert change["member"] is None


def test_another_member_brings_back_what_a_writer_erased(family):
    """The writer has scrubbed the note and its attachment, and gets both again."""
    _, ada, ben, cy = family
    ada.api.put_node("recipe")
    ada.write("recipe", "rye")
    ada.write("recipe", "rye and salt")
    path, query = node_path("recipe", "/files"), {"name": "loaf.png"}
    assert ada.api.request("POST", path, content=b"a loaf", query=query).status == 201
    (file,) = ada.api.get(path)["items"]
    content = f"/v1/files/{file['hash']}"
    wait_until(lambda: ben.api.request("GET", content).content == b"a loaf")
    wait_same(ada, ben, cy)

    for key in "recipe", file["key"]:
        ben.api.request("DELETE", node_path(key))
    erased = ben.api.request("POST", "/v1/erasures", {"trash": True})
    assert erased.document["is_scrubbed"]
    assert ben.api.request("GET", content).status == 404
    wait_same(ada, ben, cy)
    wait_until(lambda: ada.api.get("/v1/erasures")["count"] == erased.document["count"])
    assert {x["member"] for x in ada.api.get("/v1/erasures")["pending"]} == {"Ben"}

    assert ada.api.request("POST", "/v1/erasures/pending", {"keep": True}).status == 204
    for key in "recipe", file["key"]:
        assert ada.api.request("POST", node_path(key, "/restore")).status == 200
    wait_same(ada, ben, cy)
    for person in ada, ben, cy:
        assert person.text("recipe") == "rye and salt"
        assert [x["hash"] for x in person.api.get(path)["items"]] == [file["hash"]]
        wait_until(
            lambda at=person: at.api.request("GET", content).content == b"a loaf"
        )
    changes = ada.api.get(node_path("recipe", "/history"))["items"]
    texts = [
        ada.api.get(node_path("recipe", f"/history/{x['id']}")) for x in changes[:-1]
    ]
    assert "rye" in [each["body"] for each in texts]
    assert cy.api.get("/v1/erasures")["count"] == 0


def test_a_writer_changes_no_other_device_and_adds_no_relay(family):
    """The relay is not even asked."""
    _, ada, ben, _ = family
    (other,) = (x for x in ada.api.get("/v1/devices")["items"] if x["is_this"])
    path = f"/v1/devices/{other['id']}"
    answers = [
        ben.api.request("PATCH", path, {"name": "x"}),
        ben.api.request("DELETE", path),
        ben.api.request("POST", "/v1/relays", {"address": "127.0.0.1:1#code"}),
    ]
    assert [(x.status, x.document["code"]) for x in answers] == [
        (409, "roster.refused"),
        (409, "roster.refused"),
        (409, "relay.not_admin"),
    ]


def test_each_writing_route_refuses_a_removed_member(family):
    """Their personal space takes writes as before."""
    space, ada, ben, _ = family
    refusals(ada, family[3])
    wait_same(ada, ben)
    removal = ada.daemon.api.request("DELETE", f"/v1/spaces/{space}/members/Ben")
    assert removal.status == 200
    wait_until(lambda: is_removed(ben))
    found = refusals(ada, ben)
    expected = 403, "space.removed_read_only"
    assert {k: v for k, v in found.items() if v != expected} == {}
    assert ben.daemon.api.put_node("own").status == 201
