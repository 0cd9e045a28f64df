"""A circle and two shared spaces, whose daemons embed by the stand-in model."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from tests.support.daemons.circle import Circle, circle_of
from tests.support.daemons.daemons import Api, Daemon, node_path, wait_until
from tests.support.daemons.households import run, save, share, vault
from tests.support.daemons.spaces import in_space, join_space, wait_equal
from tests.support.replicas.replicas import scratch_folder

MOTION = "Head motion ruins scans unless frames are censored"
PAGING = "Pages of memory are mapped to frames by a table"
WRITER = "Bob"
FILES = {
    "Zzzworry.md": f"{MOTION} zzzprivate\n",
    "Lab/Preprocessing.md": f"{MOTION}\n",
    "Lab/Paging.md": f"{PAGING}\n",
    "Club/Zzzclub.md": f"{MOTION} they say\n",
}
POSTS = {"Paging": f"{PAGING} as posted", "Trout": "Fish swim upstream in autumn"}


@dataclass
class ResearchGroup:
    """Ada shares `Lab` with Bob, who changed `Preprocessing`, and `Club` with nobody.

    The three others in her circle have posted `POSTS`, so each is a topic.
    """

    circle: Circle
    ada: Daemon
    bob: Daemon
    lab: str
    club: str

    def key(self, space: str | None, label: str) -> str:
        """Return the key of Ada's note with this title."""
        nodes = self.api(space).get("/v1/nodes", limit=100)["items"]
        return next(e["key"] for e in nodes if e["label"] == label and e["source"])

    def api(self, space: str | None) -> Api:
        """Return Ada's API of a space; None is the personal one."""
        return self.ada.api if space is None else in_space(self.ada, space)


def _post(circle: Circle, api: Api) -> None:
    for title, text in POSTS.items():
        api.put_node(title, title)
        api.request("PUT", node_path(title, "/body"), content=text.encode())
    items = [{"key": k, "title": k, "excerpt": v} for k, v in POSTS.items()]
    posts = {"items": items, "with_excerpts": True}
    assert api.request("POST", f"{circle.route}/note-posts", posts).status < 300


@contextmanager
def research_group(**variables: str) -> Iterator[ResearchGroup]:
    """Yield the group once everything is synced and embedded."""
    with (
        scratch_folder() as folder,
        circle_of(folder, "ada", "bob", "cy", "dan", **variables) as circle,
    ):
        ada, bob, *_ = circle.members
        save(ada, FILES)
        run(ada, "folder", "add", vault(ada), "--source", "notes")
        group = ResearchGroup(circle, ada, bob, share(ada, "Lab"), share(ada, "Club"))
        at_bob = join_space(ada, group.lab, bob, WRITER)
        wait_equal(group.api(group.lab), at_bob)
        path = node_path(group.key(group.lab, "Preprocessing"), "/edits")
        edits = {"edits": [{"op": "append", "text": "Check."}]}
        assert at_bob.request("POST", path, edits).status == 204
        for member in circle.members[1:]:
            _post(circle, member.api)
        circle.wait_for_one_result()
        wait_equal(group.api(group.lab), at_bob)
        apis = [group.api(each) for each in (None, group.lab, group.club)]
        wait_until(
            lambda: not any(e.get("/v1/status")["embeddings"]["queued"] for e in apis)
        )
        yield group
