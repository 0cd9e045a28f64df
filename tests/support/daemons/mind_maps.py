"""Mind maps on running daemons. Topics have one letter, and `r` is the root."""

import secrets

from tests.support.daemons.daemons import Api, node_path


def new_map(api: Api, *edges):
    """Return a function that makes the keys of a new map; `r` is its root."""
    prefix = secrets.randbelow(10**9)  # a key with a word in it would name its file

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
