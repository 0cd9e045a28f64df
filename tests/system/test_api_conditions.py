"""No route ignores a condition, and every read answers `HEAD` and 304."""

from contextlib import closing

import pytest

from daemon.api.routes import ROUTES
from tests.support.daemons.daemons import node_path
from tests.support.daemons.malformed import EXAMPLES, name_of, right

STALE = {"If-Match": '"0123456789abcdef0123456789abcdef"'}
KNOWN = [each for each in ROUTES if name_of(each) in EXAMPLES]
"""`test_routes.py` checks that these are all."""
WRITES = {"PUT": {"label": "new"}, "PATCH": {"label": "new"}, "DELETE": None}


@pytest.fixture
def edge(api):
    for key in ("a", "b", "doomed"):
        api.put_node(key)
    return api.put_edge("a", "b").document["id"]


def tag(api, path):
    return api.request("GET", path).headers["etag"]


def test_no_write_succeeds_with_a_tag_that_nothing_has(api, edge):
    """The routes that do not evaluate it say so."""
    before = api.space()["digest"]
    for route in (each for each in KNOWN if each.method != "GET"):
        asked = right(route, edge)
        headers = dict(asked.headers) | STALE
        answer = api.request(
            asked.method, asked.target, content=asked.content, headers=headers
        )
        assert 400 <= answer.status < 500, name_of(route)
        if not route.conditions:
            code = answer.document["code"]
            assert code == "request.condition_unsupported", name_of(route)
    assert api.space()["digest"] == before


@pytest.mark.parametrize("method", WRITES)
@pytest.mark.parametrize("part", ["", "/body"])
def test_a_node_is_written_only_as_it_was_read(api, method, part):
    """The tag is that of the node or of its text. A retry gets the first answer."""
    path = node_path(f"{method}{part}")
    api.put_node(f"{method}{part}", "old")
    outdated = tag(api, path + part)
    api.request("PATCH", path, {"metadata": {"n": 1}})
    api.request("PUT", f"{path}/body", content=b"changed")

    for given in outdated, "":
        refused = api.request(method, path, WRITES[method], headers={"If-Match": given})
        assert (refused.status, api.get(path)["label"]) == (412, "old")
    headers = {"If-Match": f'"x", {tag(api, path + part)}', "Idempotency-Key": path}
    for _ in range(2):
        assert api.request(method, path, WRITES[method], headers=headers).status < 300


def test_any_tag_needs_something_that_exists(api, edge):
    """`If-Match: *` neither creates a node nor takes one out of the trash."""

    def status(method, path, document=None, header="If-Match"):
        return api.request(method, path, document, headers={header: "*"}).status

    assert status("PUT", node_path("absent"), {"label": "x"}) == 412
    assert status("PUT", node_path("doomed"), {"label": "x"}) == 200
    assert status("DELETE", node_path("doomed"), header="If-None-Match") == 412
    assert status("DELETE", node_path("doomed")) == 204
    assert status("PUT", node_path("doomed"), {"label": "x"}) == 412
    assert status("PUT", "/v1/edges", {"from": "b", "to": "a"}) == 412
    assert status("DELETE", f"/v1/edges/{edge}") == 204


def test_every_read_answers_head_without_a_body(api, edge):
    """A stray body would be taken for the next response on the connection."""
    file = api.request("POST", node_path("a", "/files?name=x.txt"), content=b"x" * 99)
    targets = [right(each, edge).target for each in KNOWN if each.method == "GET"]
    headers = {"Authorization": f"Bearer {api.token}"}
    for target in (*targets, f"/v1/files/{file.document['hash']}"):
        with closing(api.connect()) as connection:
            connection.request("HEAD", target, headers=headers)
            head = connection.getresponse()
            assert head.status not in (405, 500), target
            # Read the socket itself: the client would drop what it has buffered.
            connection.sock.sendall(b"GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n")
            assert head.fp.readline() == b"HTTP/1.1 200 OK\r\n", target
    assert head.headers["content-length"] == "99"


def test_a_read_is_not_sent_again_until_it_changes(api):
    """That holds for texts, nodes, lists and files, and proxies must keep the tag."""
    api.put_node("read")
    file = api.request("POST", node_path("read", "/files?name=y.txt"), content=b"y")
    changing = (
        node_path("read"),
        node_path("read", "/body"),
        node_path("read", "/history"),
    )
    known = {}
    for path in (*changing, f"/v1/files/{file.document['hash']}"):
        known[path] = {"If-None-Match": f"W/{tag(api, path)}"}
        answer = api.request("GET", path, headers=known[path])
        assert (answer.status, answer.content) == (304, b""), path
        assert "no-transform" in answer.headers["cache-control"]
        assert api.request("GET", path, headers=STALE).status == 412

    api.request("PUT", node_path("read", "/body"), content=b"new")

    for path in changing:
        assert api.request("GET", path, headers=known[path]).status == 200
