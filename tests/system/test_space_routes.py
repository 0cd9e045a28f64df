"""Each route touches only the space that it names, and each token only its own."""

from contextlib import closing
from dataclasses import replace

import pytest

from daemon.api.routes import ROUTES
from daemon.api.routing import Route
from tests.support.daemons.daemons import Api, Daemon, node_path
from tests.support.daemons.malformed import right
from tests.support.daemons.spaces import in_space, new_space

WITH_TOKEN = [each for each in ROUTES if each.needs_token]


@pytest.fixture(scope="module")
def spaces(daemon: Daemon) -> dict[str, str]:
    """Return ids by names. All have the same keys, each with a marker of its own."""
    ids = {"personal": daemon.api.space()["id"]}
    ids |= {name: new_space(daemon) for name in ("one", "two")}
    for name, space in ids.items():
        api, marker = in_space(daemon, space), f"a marker-{name}"
        for key in ("a", "b", "doomed", "trashed"):
            api.put_node(key, marker)
            api.request("PUT", node_path(key, "/body"), content=marker.encode())
        api.put_edge("a", "b", type=marker)
        api.request("DELETE", node_path("trashed"))
    return ids


def send(api: Api, route: Route, space: str | None) -> tuple[int, bytes]:
    request = right(route, "A" * 24)
    if space is not None:
        request = replace(request, query=(*request.query, ("space", space)))
    headers = {"Authorization": f"Bearer {api.token}", **dict(request.headers)}
    with closing(api.connect()) as connection:
        connection.request(request.method, request.target, request.content, headers)
        answer = connection.getresponse()
        is_endless = route.path == "/v1/events" or answer.status == 101
        return answer.status, b"" if is_endless else answer.read()


def held(api: Api) -> list[object]:
    paths = "pins", "programs", "files", "undo", "activity", "daily-notes/template"
    # Not the digest: the personal space records each new shared one.
    listed = (api.get(f"/v1/{each}")["items"] for each in ("nodes", "edges"))
    graph = [
        (e.get("key"), e.get("id"), e.get("version")) for each in listed for e in each
    ]
    texts = [api.request("GET", node_path(key, "/body")).content for key in "ab"]
    return [graph, texts, *(api.get(f"/v1/{each}") for each in paths)]


@pytest.mark.parametrize("name", ["one", "personal"])
def test_a_route_touches_only_the_named_space(
    daemon: Daemon, spaces: dict[str, str], name: str
) -> None:
    """No answer shows another space, and no request changes one."""
    others = {x: in_space(daemon, space) for x, space in spaces.items() if x != name}
    before, shown = [held(each) for each in others.values()], b""

    for route in ROUTES:
        status, content = send(daemon.api, route, spaces[name])
        assert status != 500, route.path
        if route.scope == "personal" and name != "personal":
            assert b"space.personal_only" in content
        shown += content

    assert [x for x in spaces if f"marker-{x}".encode() in shown] == [name]
    assert [held(each) for each in others.values()] == before


@pytest.mark.parametrize("own", ["personal", "one"])
def test_a_program_reaches_only_its_space(
    daemon: Daemon, spaces: dict[str, str], own: str
) -> None:
    """On every route; in its own space it gets only the routes for programs."""
    wish = {"name": "limited", "write": True}
    made = in_space(daemon, spaces[own]).request("POST", "/v1/programs", wish)
    program = Api(daemon.api.port, made.document["token"])
    elsewhere = [space for name, space in spaces.items() if name != own]
    elsewhere += [] if own == "personal" else [None]

    statuses = {send(program, x, space)[0] for x in WITH_TOKEN for space in elsewhere}
    at_home = {
        x.path: send(program, x, spaces[own])[0] for x in WITH_TOKEN if not x.programs
    }

    assert statuses == {404 if own == "personal" else 401}
    assert set(at_home.values()) <= {403, 409}
    assert (
        program.request("GET", "/v1/nodes/b", query={"space": spaces[own]}).status
        == 200
    )


@pytest.mark.parametrize("own", ["personal", "one"])
def test_a_ticket_reaches_only_its_space(
    daemon: Daemon, spaces: dict[str, str], own: str
) -> None:
    """The same path in another space is refused."""
    wish = {"path": "/v1/events"}
    made = in_space(daemon, spaces[own]).request("POST", "/v1/tickets", wish)

    def status(space: str | None) -> int:
        named = "" if space is None else f"&space={space}"
        with closing(daemon.api.connect()) as connection:
            connection.request(
                "GET", f"/v1/events?ticket={made.document['ticket']}{named}"
            )
            return connection.getresponse().status

    assert {x: status(space) for x, space in spaces.items()} == {
        x: 200 if x == own else 401 for x in spaces
    }
    assert status(None) == (200 if own == "personal" else 401)
