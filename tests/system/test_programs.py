"""Programs with tokens of their own: what they may do, and the record of it."""

import json
import zlib
from collections.abc import Iterator
from contextlib import ExitStack, closing, suppress
from hashlib import sha256
from http import HTTPStatus
from http.client import IncompleteRead
from pathlib import Path
from typing import Any, Final

import pytest

from daemon.access.access import MAX_CONNECTIONS
from daemon.api.routes import ROUTES
from tests.support.daemons.daemons import Api, node_path, serving
from tests.support.daemons.watching import document, watching

SCOPE: Final = {"types": ["task"], "networks": ["work"]}
EXAMPLES: Final[dict[str, tuple[str, Any]]] = {
    "/v1/openapi.json": ("", None),
    "/v1/access": ("", None),
    "/v1/path": ("?from=mill&to=weir", None),
    "/v1/search": ("?q=water&mode=text", None),
    "/v1/named": ("?name=private+water", None),
    "/v1/titles": ("", {"names": ["private water"]}),
    "/v1/tree/move": ("", {}),
    "GET /v1/edges": ("", None),
    "GET /v1/nodes": ("?order=updated", None),
    "PUT /v1/edges": ("", {"from": "mill", "to": "weir"}),
    "PUT /v1/nodes/{key}": ("", {"label": "water", "type": "task", "network": "work"}),
    "PATCH /v1/nodes/{key}": ("", {"label": "water"}),
    "POST /v1/mind-maps/{key}/edits": ("", {"edits": []}),
    "POST /v1/nodes/{key}/edits": ("", {"edits": [{"op": "append", "text": "a"}]}),
    "POST /v1/nodes/{key}/pulse": ("", {}),
    "POST /v1/nodes/{key}/files": ("?name=roof.png", None),
}
"""Query and body of requests that need some."""
PLAN: Final = b"a plan"
SECRET: Final = b"a picture in a diary"
NEEDS_MODEL: Final = "/v1/nodes/{key}/resonant"
NEED_NOTES: Final = (
    "/v1/tree/notes",
    "/v1/daily-notes",
    "/v1/nodes/{key}/markdown",
    "/v1/nodes/{key}/tasks",
)
"""`test_program_notes.py`, `test_given_texts.py` and `test_tasks.py` have these."""


@pytest.fixture(autouse=True)
def graph(api: Api) -> None:
    """Put two tasks at work into the graph, and a diary between them."""
    for key in ("mill", "weir"):
        api.put_node(key, f"{key} water", type="task", network="work")
    api.put_node("diary", "private water", type="diary")
    api.request("PUT", node_path("diary", "/body"), content=b"private water")
    for source, target in (("mill", "diary"), ("diary", "weir"), ("mill", "weir")):
        api.put_edge(source, target)
    for thought, content in (("mill", PLAN), ("diary", SECRET)):
        file = api.request("PUT", "/v1/files", content=content).document
        key = f"{thought}.png"
        api.put_node(key, type="file", metadata={"file": file})
        api.put_edge(thought, key, type="attachment")


def add_program(api: Api, name: str, **fields: Any) -> tuple[Api, str]:
    """Add a program; return the API as it uses it, and its id."""
    answer = api.request("POST", "/v1/programs", {"name": name, **fields})
    assert answer.status == 201, answer
    return Api(api.port, answer.document["token"]), answer.document["program"]["id"]


@pytest.fixture
def program(api: Api, request: pytest.FixtureRequest) -> Iterator[tuple[Api, str]]:
    """Add a program that may write tasks at work."""
    name = f"p{zlib.crc32(request.node.name.encode())}"
    added = add_program(api, name, write=True, matches=True, **SCOPE)
    yield added
    api.request("DELETE", f"/v1/programs/{added[1]}")


def target(path: str) -> str:
    """Return a path with a node, edge or version that exists in it."""
    path = path.replace("{hash}", sha256(PLAN).hexdigest())
    return path.replace("{key}", "mill").replace("{change}", "1").replace("{id}", "x")


@pytest.mark.parametrize(
    "route",
    [
        each
        for each in ROUTES
        if each.programs and each.path not in (NEEDS_MODEL, *NEED_NOTES)
    ],
    ids=lambda route: f"{route.method} {route.path}",
)
def test_routes_for_programs_serve_them(program: tuple[Api, str], route: Any) -> None:
    """Every declared route works with what a program's service has."""
    if route.path == "/v1/events":
        with watching(program[0]) as watcher:
            program[0].put_node("told", type="task", network="work")
            assert document(watcher.take(1)[0])["key"] == "told"
        return
    name = f"{route.method} {route.path}"
    query, body = EXAMPLES.get(name) or EXAMPLES.get(route.path) or ("", None)

    answer = program[0].request(route.method, target(route.path) + query, body)

    is_expected = answer.status < HTTPStatus.BAD_REQUEST
    assert is_expected or "{change}" in route.path or "{id}" in route.path, answer
    assert answer.status < HTTPStatus.INTERNAL_SERVER_ERROR
    assert b"private" not in answer.content


@pytest.mark.parametrize(
    "route",
    [each for each in ROUTES if each.needs_token and not each.programs],
    ids=lambda route: f"{route.method} {route.path}",
)
def test_all_other_routes_refuse_programs(api: Api, route: Any) -> None:
    """A route that does not say that it is for programs is not, whatever they may."""
    everything, identity = add_program(api, "everything", write=True)
    try:
        answer = everything.request(route.method, target(route.path), {})
    finally:
        api.request("DELETE", f"/v1/programs/{identity}")

    assert answer.status == 403, answer


def test_a_tag_outside_of_the_scope_finds_nothing(
    api: Api, program: tuple[Api, str]
) -> None:
    """A program cannot learn by a search which of its nodes have a private tag."""
    api.put_node("tag:private", "#private", type="tag")
    edge = api.put_edge("mill", "tag:private", type="tagged").document
    asked = {"q": "water", "mode": "text", "tag": "private"}

    found = [
        len(each.get("/v1/search", **asked)["items"]) for each in (api, program[0])
    ]

    api.request("DELETE", f"/v1/edges/{edge['id']}")
    api.request("DELETE", node_path("tag:private"))
    assert found == [1, 0]


def test_a_reader_writes_nothing(api: Api) -> None:
    """Without the right to write, all routes that write refuse a program."""
    reader, identity = add_program(api, "reader")
    before = api.export()

    for route in ROUTES:
        if route.programs == "write":
            assert reader.request(route.method, target(route.path), {}).status == 403

    assert api.export() == before
    assert reader.get("/v1/access")["write"] is False
    api.request("DELETE", f"/v1/programs/{identity}")


@pytest.mark.parametrize(
    ("asked", "body", "status"),
    [
        ("GET /v1/nodes/diary", None, 404),
        ("GET /v1/nodes/diary/body", None, 404),
        ("PUT /v1/nodes/diary", {"label": "x", "type": "task"}, 409),
        ("PATCH /v1/nodes/diary", {"label": "x"}, 404),
        ("DELETE /v1/nodes/diary", None, 404),
        ("POST /v1/nodes/diary/pulse", {}, 404),
        ("PUT /v1/nodes/diary/body", None, 404),
        ("PUT /v1/edges", {"from": "mill", "to": "diary"}, 404),
        ("PUT /v1/nodes/new", {"label": "x", "network": "work"}, 403),
        ("PUT /v1/nodes/new", {"label": "x", "type": "task"}, 403),
        ("PATCH /v1/nodes/mill", {"network": "default"}, 403),
        ("PATCH /v1/nodes/mill", {"type": "diary"}, 403),
    ],
    ids=str,
)
def test_nothing_outside_of_the_scope_is_touched(
    api: Api, program: tuple[Api, str], asked: str, body: Any, status: int
) -> None:
    """Neither is it read nor changed, nor can a node be moved there."""
    before = api.export()
    method, path = asked.split()

    assert program[0].request(method, path, body).status == status

    assert api.export() == before


def test_files_belong_to_their_thoughts(api: Api, program: tuple[Api, str]) -> None:
    """A program reads and adds those of its scope, and no others."""
    page = program[0]
    path = node_path("weir", "/files")
    added = page.request("POST", f"{path}?name=roof.png", content=b"a roof")
    assert added.status == 201, added
    (listed,) = page.get(path)["items"]
    assert listed == added.document
    assert (listed["name"], listed["size"]) == ("roof.png", 6)
    assert page.request("GET", f"/v1/files/{listed['hash']}").content == b"a roof"
    assert api.get(node_path(listed["key"]))["network"] == "work"
    assert page.request("GET", node_path(listed["key"])).status == 404

    secret = sha256(SECRET).hexdigest()
    assert api.request("GET", f"/v1/files/{secret}").content == SECRET
    for asked in (f"/v1/files/{secret}", node_path("diary", "/files"), "/v1/files"):
        assert page.request("GET", asked).status in {403, 404}
    assert page.request("POST", node_path("diary", "/files?name=x")).status == 404
    api.request("DELETE", node_path(listed["key"]))


def test_a_file_is_read_as_soon_as_it_is_attached(
    api: Api, program: tuple[Api, str]
) -> None:
    """Also if a private thought has had the same file for long."""
    content = b"a picture of two thoughts"
    path = f"/v1/files/{sha256(content).hexdigest()}"
    private = api.request("POST", node_path("diary", "/files?name=a"), content=content)
    assert api.request("GET", path).content == content
    assert program[0].request("GET", path).status == 404

    attached = node_path("weir", "/files?name=b")
    added = program[0].request("POST", attached, content=content)

    assert program[0].request("GET", path).content == content
    for each in (private, added):
        api.request("DELETE", node_path(each.document["key"]))


def test_an_edge_of_a_private_node_stays(api: Api, program: tuple[Api, str]) -> None:
    """A program cannot remove what it cannot see, even if it guesses the id."""
    edges = api.get("/v1/edges", **{"from": "mill", "to": "diary"})["items"]

    answer = program[0].request("DELETE", f"/v1/edges/{edges[0]['id']}")

    assert answer.status == 404
    assert len(program[0].get("/v1/edges")["items"]) == 1


def test_each_program_has_idempotency_keys_of_its_own(
    api: Api, program: tuple[Api, str]
) -> None:
    """It cannot use up those of the person, and can repeat all that it writes."""
    headers = {"Idempotency-Key": "import-1"}
    (edge,) = program[0].get("/v1/edges")["items"]
    for path in (f"/v1/edges/{edge['id']}", node_path("weir")):
        repeated = {"Idempotency-Key": path}
        for _ in range(2):
            answer = program[0].request("DELETE", path, headers=repeated)
            assert answer.status == 204, answer
        assert program[0].request("DELETE", path).status == 404

    for sender, energy in ((program[0], 1), (api, 2)):
        path, content = node_path("mill", "/pulse"), {"energy": energy}
        assert sender.request("POST", path, content, headers=headers).status == 200


def test_events_of_other_nodes_are_not_told(api: Api, program: tuple[Api, str]) -> None:
    """A program hears of its nodes and the edges between them, and of nothing else."""
    with watching(program[0]) as watcher:
        api.put_node("diary", "private again", type="diary")
        api.request("POST", node_path("diary", "/pulse"), {})
        api.put_edge("weir", "diary")
        api.put_edge("weir", "mill")
        api.request("DELETE", node_path("diary"))
        api.request("DELETE", node_path("weir"))
        events = watcher.take(2)

    told = [(event.type, document(event)["key"]) for event in events]
    assert [kind for kind, _ in told] == ["edge.changed", "node.deleted"]
    assert told[1][1] == "weir"


def test_each_use_is_recorded(api: Api, program: tuple[Api, str]) -> None:
    """The person sees kind, time and nodes of each request, refused ones, too."""
    page, identity = program
    page.get("/v1/search", q="water", mode="text")
    page.request("GET", "/v1/nodes/diary")
    page.request("GET", "/v1/backup")

    uses = api.get(f"/v1/programs/{identity}/uses")["items"]

    assert [(use["request"], use["refused"], use["keys"]) for use in uses] == [
        ("GET /v1/backup", True, []),
        ("GET /v1/nodes/{key}", True, ["diary"]),
        ("GET /v1/search", False, ["mill", "weir"]),
    ]
    first = api.get(f"/v1/programs/{identity}/uses", limit=1)
    second = api.get(f"/v1/programs/{identity}/uses", limit=9, cursor=first["next"])
    assert first["items"] + second["items"] == uses
    (listed,) = [e for e in api.get("/v1/programs")["items"] if e["id"] == identity]
    assert listed["used_at"] == uses[0]["time"]


def test_a_node_that_leaves_the_scope_is_gone(api: Api, program: Any) -> None:
    """The stream says so once, and is silent about it afterwards."""
    api.put_node("leaving", type="task", network="work")
    with watching(program[0]) as watcher:
        api.put_node("leaving", type="task", network="home")
        api.put_node("leaving", "Has left", type="task", network="home")
        api.put_node("staying", type="task", network="work")
        told = [(e.type, document(e)["key"]) for e in watcher.take_until("staying")]

    assert told == [("node.deleted", "leaving"), ("node.changed", "staying")]


def test_a_removed_program_is_cut_off(api: Api) -> None:
    """Its token opens nothing more, and a stream that it had open ends."""
    page, identity = add_program(api, "short")
    with closing(page.connect()) as connection:
        headers = {"Authorization": f"Bearer {page.token}"}
        connection.request("GET", "/v1/events", headers=headers)
        with connection.getresponse() as stream:
            assert stream.readline() == b": listening\n"

            assert api.request("DELETE", f"/v1/programs/{identity}").status == 204

            with suppress(ConnectionResetError, IncompleteRead):
                while stream.readline():
                    pass
    assert page.request("GET", "/v1/access").status == 401
    assert api.request("GET", f"/v1/programs/{identity}/uses").status == 404


def test_many_connections_of_a_program_keep_nobody_out(api: Api) -> None:
    """It may not have more, and the person is served meanwhile."""
    greedy, identity = add_program(api, "greedy")
    with ExitStack() as held:
        for _ in range(MAX_CONNECTIONS):
            connection = held.enter_context(closing(greedy.connect()))
            assert greedy.exchange(connection, "GET", "/v1/access").status == 200

        assert greedy.request("GET", "/v1/access").status == 429
        assert api.request("GET", "/v1/status").status == 200
    api.request("DELETE", f"/v1/programs/{identity}")


def test_names_are_unique(api: Api, program: tuple[Api, str]) -> None:
    """A second program of the same name is refused, and so is a name with a path."""
    (known,) = [e for e in api.get("/v1/programs")["items"] if e["id"] == program[1]]

    assert api.request("POST", "/v1/programs", {"name": known["name"]}).status == 409
    assert api.request("POST", "/v1/programs", {"name": "../token"}).status == 422


def test_rights_and_record_outlive_the_daemon(tmp_path: Path) -> None:
    """After a clean stop nothing of what a program did is lost."""
    with serving(tmp_path / "home") as daemon:
        page, identity = add_program(daemon.api, "lasting", **SCOPE)
        page.request("GET", "/v1/nodes/secret-plan")
        api = daemon.restart().api

        assert Api(api.port, page.token).get("/v1/access") == {
            "name": "lasting",
            "write": False,
            **SCOPE,
            "folders": [],
            "replace": False,
            "matches": False,
        }
        uses = api.get(f"/v1/programs/{identity}/uses")["items"]
        assert [use["keys"] for use in uses] == [[], ["secret-plan"]]
        assert "secret-plan" not in daemon.log + json.dumps(api.get("/v1/status"))
