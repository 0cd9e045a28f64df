"""Routes of nodes: what a client sends, and the names and statuses it gets."""

from typing import Any, Final

import pytest

from tests.support.daemons.daemons import Answer, Api, Daemon, node_path

NODE_FIELDS: Final = {
    "key",
    "label",
    "type",
    "metadata",
    "network",
    "energy",
    "created_at",
    "updated_at",
    "changed_by",
    "version",
    "sync",
    "consensus",
    "body",
}
AWKWARD_KEYS: Final = (
    "a/b/../c",
    "a//b/",
    ".",
    "..",
    "100%",
    "%2F",
    "%252F",
    "two words",
    "a+b",
    "?q=1#f&g",
    "{key}",
    "[x](y)",
    'say "hi"',
    "back\\slash",
    "\u00fc\u0301 日本 \U0001f600",
    "neighbours",
    "~" * 255,
    "\u20ac" * 85,
)


def fields(answer: Answer, *names: str) -> dict[str, Any]:
    """Return some fields of a document."""
    return {name: answer.document[name] for name in names}


def test_a_node_shows_what_was_put(api: Api) -> None:
    """A new node answers 201 with every field of the contract, and reads the same."""
    sent = {
        "label": "Ice",
        "type": "idea",
        "metadata": {"a": [1, None, {"b": "ü"}], "n": 2**53},
        "network": "work",
    }

    put = api.request("PUT", node_path("ice"), sent)
    got = api.request("GET", node_path("ice"))

    assert (put.status, got.status) == (201, 200)
    assert put.document.keys() == NODE_FIELDS
    assert got.document | {"energy": None} == put.document | {"energy": None}
    assert fields(put, *sent) == sent
    assert fields(put, "key", "version", "sync", "consensus", "body") == {
        "key": "ice",
        "version": 1,
        "sync": {"safe_on": 1, "pending": False},
        "consensus": [],
        "body": False,
    }
    assert put.document["energy"]["atp"] == pytest.approx(1.0, abs=1e-3)
    assert put.document["created_at"] == put.document["updated_at"]
    assert put.document["created_at"].endswith("Z")


def test_defaults_are_those_of_the_contract(api: Api) -> None:
    """Only the label must be given."""
    put = api.request("PUT", node_path("plain"), {"label": "Plain"})

    assert fields(put, "type", "metadata", "network") == {
        "type": "thought",
        "metadata": {},
        "network": "default",
    }


def test_put_replaces_all(api: Api) -> None:
    """A second PUT answers 200 and leaves nothing of the first but its creation."""
    first = api.put_node("whole", "One", metadata={"a": 1}, type="t")
    second = api.put_node("whole", "Two")

    assert (first.status, second.status) == (201, 200)
    assert fields(second, "label", "metadata", "type", "version", "created_at") == {
        "label": "Two",
        "metadata": {},
        "type": "thought",
        "version": 2,
        "created_at": first.document["created_at"],
    }


def test_patch_changes_only_what_is_given(api: Api) -> None:
    """PATCH merges metadata name by name; null removes a name; the rest stays."""
    api.put_node("patched", "Old", metadata={"a": 1, "b": {"c": 1}, "d": 2})

    patched = api.request(
        "PATCH",
        node_path("patched"),
        {"metadata": {"a": None, "b": {"e": None}, "f": 3, "absent": None}},
    )
    labelled = api.request("PATCH", node_path("patched"), {"label": "New"})

    assert (patched.status, labelled.status) == (200, 200)
    assert fields(labelled, "label", "metadata", "type") == {
        "label": "New",
        "metadata": {"b": {"e": None}, "d": 2, "f": 3},
        "type": "thought",
    }


def test_the_trash_gives_back(api: Api) -> None:
    """A deleted node answers 404 and stands in the trash until it is restored."""
    api.put_node("trash-a", "Kept", metadata={"k": 1})
    api.put_node("trash-b")
    edge = api.put_edge("trash-a", "trash-b").document["id"]

    deleted = api.request("DELETE", node_path("trash-a"))
    gone = api.request("GET", node_path("trash-a"))
    again = api.request("DELETE", node_path("trash-a"))
    in_trash = api.get("/v1/nodes", trash="true", prefix="trash-")["items"]
    edges_then = api.get("/v1/edges", to="trash-b")["items"]
    restored = api.request("POST", node_path("trash-a", "/restore"))
    edges_now = api.get("/v1/edges", to="trash-b")["items"]

    assert (deleted.status, deleted.content, gone.status) == (204, b"", 404)
    assert (again.status, restored.status) == (404, 200)
    assert [node["key"] for node in in_trash] == ["trash-a"]
    assert in_trash[0]["deleted_at"].endswith("Z")
    assert fields(restored, "label", "metadata") == {
        "label": "Kept",
        "metadata": {"k": 1},
    }
    assert "deleted_at" not in restored.document
    assert (edges_then, [each["id"] for each in edges_now]) == ([], [edge])
    assert api.request("POST", node_path("trash-a", "/restore")).status == 404


@pytest.mark.parametrize("key", AWKWARD_KEYS, ids=ascii)
def test_any_key_has_an_address(api: Api, key: str) -> None:
    """Whatever a key is made of, every route of a node finds it percent-encoded."""
    put = api.put_node(key, "Awkward")
    body = api.request("PUT", node_path(key, "/body"), content="höhe".encode())
    found = {
        rest: api.request("GET", node_path(key, rest)).status
        for rest in ("", "/body", "/stream", "/neighbours")
    }
    pulsed = api.request("POST", node_path(key, "/pulse"), {"energy": 1})
    patched = api.request("PATCH", node_path(key), {"type": "odd"})
    listed = api.get("/v1/nodes", prefix=key, limit=1)["items"]
    deleted = api.request("DELETE", node_path(key))
    restored = api.request("POST", node_path(key, "/restore"))

    assert (put.status, put.document["key"], body.status) == (201, key, 204)
    assert found == dict.fromkeys(found, 200)
    assert (pulsed.status, patched.status, deleted.status) == (200, 200, 204)
    assert (restored.status, restored.document["key"]) == (200, key)
    assert [node["key"] for node in listed] == [key]


def test_pages_lose_and_repeat_nothing(api: Api) -> None:
    """Pages of any size join to the whole list in key order, while nodes are added."""
    keys = sorted(f"page-{number:02}/ü {number % 7}" for number in range(23))
    for key in reversed(keys):
        api.put_node(key)

    for limit in (1, 7, 23, 1000):
        found: list[str] = []
        cursor: str | None = None
        while True:
            more = {} if cursor is None else {"cursor": cursor}
            page = api.get("/v1/nodes", prefix="page-", limit=limit, **more)
            found += [node["key"] for node in page["items"]]
            api.put_node("page+ before every page")
            cursor = page["next"]
            if cursor is None:
                break
        assert found == keys


def test_lists_can_be_narrowed(api: Api) -> None:
    """`type`, `prefix` and `updated_since` each leave out what does not fit."""
    for key, kind in (("nar-a", "x"), ("nar-b", "y"), ("nar-c", "x")):
        api.put_node(key, type=kind)
    since = api.request("PATCH", node_path("nar-c"), {"label": "later"}).document[
        "updated_at"
    ]

    def keys(**query: object) -> list[str]:
        items = api.get("/v1/nodes", **query)["items"]
        return [node["key"] for node in items]

    assert keys(prefix="nar-", type="x") == ["nar-a", "nar-c"]
    assert keys(prefix="nar-b") == ["nar-b"]
    assert "nar-c" in keys(updated_since=since, prefix="nar-")
    assert keys(updated_since="9000-01-01T00:00:00Z") == []


def test_a_request_is_carried_out_once(daemon: Daemon) -> None:
    """With one idempotency key a request counts once, also after a restart."""
    daemon.api.put_node("once")

    def pulse(energy: float) -> Answer:
        return daemon.api.request(
            "POST",
            node_path("once", "/pulse"),
            {"energy": energy},
            headers={"Idempotency-Key": "the same"},
        )

    before = pulse(3)
    again = pulse(3)
    daemon.restart()
    after = pulse(3)
    other = pulse(4)

    assert [before.status, again.status, after.status] == [200, 200, 200]
    assert after.document["atp"] == pytest.approx(4.0, abs=0.01)
    assert (other.status, other.document["status"]) == (409, 409)


def test_a_repeated_creation_answers_as_the_first(api: Api) -> None:
    """Who repeats a PUT because the answer was lost learns that it created the node."""
    headers = {"Idempotency-Key": "create / ü".encode().decode("latin-1")}
    body = {"label": "A", "metadata": {"phone": 10**30}}

    answers = [
        api.request("PUT", node_path("again"), body, headers=headers) for _ in range(2)
    ]

    assert [answer.status for answer in answers] == [201, 201]
    assert answers[1].document["version"] == 1


def test_a_space_is_named(api: Api) -> None:
    """The own space may be named in the query; another one is not found."""
    space = api.space()["id"]
    api.put_node("spaced")

    assert api.request("GET", node_path("spaced"), query={"space": space}).status == 200
    other = api.request("GET", node_path("spaced"), query={"space": "a" * 26})
    assert (other.status, other.document["status"]) == (404, 404)


def test_nodes_are_listed_by_time(api: Api) -> None:
    """The latest change first, page by page, with the device that made it."""
    for key in ("t-one", "t-two", "t-three"):
        api.put_node(key)
    api.request("PATCH", node_path("t-one"), {"label": "changed"})

    def pages(**query: str) -> list[str]:
        found: list[str] = []
        cursor: dict[str, str] = {}
        while True:
            page = api.get("/v1/nodes", prefix="t-", limit=1, **query, **cursor)
            found += [node["key"] for node in page["items"]]
            if page["next"] is None:
                return found
            cursor = {"cursor": page["next"]}

    assert pages(order="updated") == ["t-one", "t-three", "t-two"]
    assert pages(order="created") == ["t-three", "t-two", "t-one"]
    assert pages(order="updated", until="2001-01-01T00:00:00Z") == []
    assert pages(order="created", since="2001-01-01T00:00:00Z", type="place") == []
    assert api.get(node_path("t-one"))["changed_by"] == "local"
    for wrong in (
        {"since": "2001-01-01T00:00:00Z"},
        {"order": "updated", "updated_since": "2001-01-01T00:00:00Z"},
        {"order": "updated", "cursor": "eA"},
    ):
        assert api.request("GET", "/v1/nodes", query=wrong).status == 422


def test_the_most_alive_nodes_are_listed(api: Api) -> None:
    """By energy the most energetic come first; a filter beside it is refused."""
    for key, atp in (("l-one", 50), ("l-two", 70), ("l-gone", 90)):
        api.put_node(key)
        api.request("POST", node_path(key, "/pulse"), {"energy": atp})
    api.request("DELETE", node_path("l-gone"))

    found = api.get("/v1/nodes", order="energy", limit=2)

    assert [node["key"] for node in found["items"]] == ["l-two", "l-one"]
    assert found["next"] is None
    wrong = {"order": "energy", "type": "place"}
    assert api.request("GET", "/v1/nodes", query=wrong).status == 422


def test_a_text_names_nodes_and_tags(api: Api) -> None:
    """Code names nothing, nor does a key that no node has; what is linked is told."""
    for key in ("roof", "weir"):
        api.put_node(key)
    api.put_node("mill")
    api.put_edge("mill", "weir", type="link")
    text = (
        b"[[roof|The roof]], [[weir]], [[mill]], [[nobody]], `[[code]] #code` #Elz/Mill"
    )

    answer = api.request("POST", node_path("mill", "/named"), content=text)

    found = [(each["key"], each["linked"]) for each in answer.document["items"]]
    assert found == [("roof", False), ("weir", True), ("tag:elz/mill", False)]
    assert api.request("POST", node_path("no", "/named"), content=text).status == 404


def test_a_text_names_nodes_by_their_labels(api: Api) -> None:
    """In small or capital letters; a label that two nodes have names neither."""
    for key, label in (("f", "Father"), ("s-1", "Soup for nine"), ("s-2", "Soup")):
        api.put_node(key, label)
    api.put_node("s-3", "Soup")
    api.put_node("picture-1", "sunset.png", type="file")
    text = b"[[father]] eats [[Soup]], see ![[sunset.png]]. [[Soup for]]"

    answer = api.request("POST", node_path("s-1", "/named"), content=text)

    found = [(each["key"], each["type"]) for each in answer.document["items"]]
    assert found == [("f", "link"), ("picture-1", "attachment")]
    assert answer.document["unknown"] == ["Soup", "Soup for"]


def test_a_thought_comes_with_its_body(api: Api) -> None:
    """It gives edges, too. A repeated request does not replace a later edit."""
    api.put_node("deed", "The deed")
    thought = {"text": "Bank\nmeeting", "body": "- bring [[the deed]] #money"}
    once = {"Idempotency-Key": "bank"}

    node = api.request("POST", "/v1/thoughts", thought, headers=once).document["node"]

    key, body = node["key"], node_path(node["key"], "/body")
    assert node["label"] == "Bank\nmeeting"
    assert api.request("GET", body).content.decode() == thought["body"]
    edges = api.get("/v1/edges", **{"from": key})["items"]
    assert {each["to"] for each in edges} == {"deed", "tag:money"}
    api.request("PUT", body, content=b"Done.")
    assert api.request("POST", "/v1/thoughts", thought, headers=once).status == 201
    assert api.request("POST", "/v1/thoughts", {**thought, "key": key}).status == 409
    assert api.request("GET", body).content == b"Done."


def test_a_thought_is_linked_with_what_it_names(api: Api) -> None:
    """What `named` tells of a text is what becomes of it, and is one step."""
    for key, label in (("bo", "Boat"), ("se", "Sea")):
        api.put_node(key, label)
    text = "Sail with the [[boat]] to the [[island]] #Summer/Sea"
    told = api.request("POST", "/v1/named", content=text.encode()).document
    assert told["unknown"] == ["island"]

    said = api.request("POST", "/v1/thoughts", {"text": text, "parent": "se"})

    key = said.document["node"]["key"]
    edges = api.get("/v1/edges", **{"from": key})["items"]
    assert {each["to"] for each in edges} == {each["key"] for each in told["items"]}
    assert {each["to"] for each in edges} == {"bo", "tag:summer/sea"}
    assert api.get(node_path("tag:summer/sea"))["label"] == "#summer/sea"
    assert api.get("/v1/edges", to=key)["items"][0]["from"] == "se"
    step = api.get("/v1/undo")["step"]
    api.request("POST", "/v1/undo", {"step": step})
    assert api.request("GET", node_path(key)).status == 404
    assert api.request("GET", node_path("tag:summer")).status == 404
