"""Mind maps by the API."""

import secrets

from tests.support.daemons.daemons import Api, node_path


def new_map(api: Api, *edges):
    """Return a function that makes the keys of a new map; `r` is its root."""
    prefix = secrets.token_hex(3)

    def key(name):
        return name and f"{prefix}-{name}"

    api.request("PUT", node_path(key("r")), {"label": "r"})
    adds = [
        {"op": "add", "key": key(child), "label": child, "parent": key(parent)}
        for parent, child in edges
    ]
    assert edit(api, key, *adds).status == 200
    return key


def edit(api: Api, key, *edits, **more):
    path = f"/v1/mind-maps/{key('r')}/edits"
    return api.request("POST", path, {"edits": edits}, **more)


def move(key, child, source, parent, after=None):
    names = {"key": child, "from": source, "parent": parent, "after": after}
    return {"op": "move"} | {name: key(each) for name, each in names.items()}


def outline(api: Api, key):
    """Return the edges of a map in pre-order, as the labels of their ends."""
    topics = api.get(f"/v1/mind-maps/{key('r')}")["topics"]
    labels = {topic["key"]: topic["label"] for topic in topics}
    return " ".join(labels[each["parent"]] + each["label"] for each in topics[1:])


def test_edits_show_in_order_and_are_undone_one_by_one(daemon):
    """Each request is one step, and undoing the steps goes back through every tree."""
    api = daemon.api
    key = new_map(api, "rc", "ra", "rb", "ad")
    first = {"op": "add", "key": key("e"), "label": "e", "parent": key("r")}
    requests = [
        ([first | {"after": None}], "re rc ra ad rb"),
        ([move(key, "b", "r", "r", "e")], "re rb rc ra ad"),
        ([move(key, "a", "r", "c"), move(key, "e", "r", "a", "x")], "rb rc ca ad ae"),
        ([move(key, "a", "c", "r", "b")], "rb ra ad ae rc"),
        ([{"op": "rename", "key": key("c"), "label": "C"}], "rb ra ad ae rC"),
        ([{"op": "delete", "key": key("a"), "from": key("r")}], "rb rC"),
    ]
    done = []
    for edits, expected in requests:
        before = outline(api, key)
        done.append((edit(api, key, *edits).document["step"], before))
        assert outline(api, key) == expected
        assert edit(api, key, *edits).document == {"step": None}
    for step, before in reversed(done):
        assert api.request("POST", "/v1/undo", {"step": step}).status == 200
        assert outline(api, key) == before


def test_a_refused_edit_leaves_out_all_edits(daemon):
    """A cycle, a missing node, a taken key or a bad label changes nothing."""
    api = daemon.api
    key = new_map(api, "ra", "ab", "rc")
    good = move(key, "c", "r", "b")
    refused = [
        (move(key, "a", "r", "c"), 422),
        (move(key, "a", "r", "a"), 422),
        ({"op": "attach", "key": key("r"), "parent": key("b")}, 422),
        (move(key, "b", "c", "r"), 409),
        (move(key, "x", "r", "a"), 404),
        ({"op": "add", "key": key("b"), "label": "b", "parent": key("r")}, 409),
        ({"op": "rename", "key": key("b"), "label": " "}, 422),
    ]
    for bad, status in refused:
        assert edit(api, key, good, bad).status == status, bad
    assert outline(api, key) == "ra ab rc"


def test_an_idempotency_key_repeats_the_step(daemon):
    """A repeated request gets the first answer."""
    key = new_map(daemon.api, "ra", "rb")
    named = {"Idempotency-Key": key("once")}
    answers = [
        edit(daemon.api, key, move(key, "b", "r", "a"), headers=named).document
        for _ in range(2)
    ]
    assert answers[0] == answers[1] != {"step": None}
