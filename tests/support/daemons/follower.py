"""A program that keeps a copy of the notes, as docs/reference/changes.md describes."""

from dataclasses import dataclass, field

from tests.support.daemons.daemons import node_path

_FIELDS = ("label", "type", "network", "metadata", "source")


def note(api, node):
    """Return what a copy holds of a node; None if it has gone meanwhile."""
    body = api.request("GET", node_path(node["key"], "/body"))
    assert body.status in (200, 404), body
    if body.status == 404:
        return None
    return {name: node.get(name) for name in _FIELDS} | {"text": body.content.decode()}


def all_notes(api):
    """Return the same for all nodes, by key and without the feed."""
    listed = api.get("/v1/nodes", limit=1000)
    assert listed["next"] is None
    return {node["key"]: note(api, node) for node in listed["items"]}


@dataclass
class Follower:
    """A copy, and the position that belongs to it."""

    position: str | None = None
    notes: dict = field(default_factory=dict)

    def step(self, api, limit):
        """Handle one page and return it. If that fails, the position stays."""
        since = {} if self.position is None else {"since": self.position}
        page = api.get("/v1/changes", limit=limit, **since)
        for item in page["items"]:
            if item["change"] != "changed":
                self.notes.pop(item["key"], None)
            elif (found := note(api, item["node"])) is not None:
                self.notes[item["key"]] = found
        self.position = page["position"]
        return page

    def catch_up(self, api, limit=50):
        """Handle all pages; return what has become of each key."""
        told = {}
        while True:
            page = self.step(api, limit)
            told |= {item["key"]: item["change"] for item in page["items"]}
            if not page["more"]:
                return told
