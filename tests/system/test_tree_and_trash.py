"""What the sidebar and the panel of the web app ask: deletions, trash, versions."""

import random

import pytest

from crdt.read_model.past.diff import diff_parts
from tests.support.daemons.daemons import node_path, serving, wait_until
from tests.support.daemons.device_groups import devices, wait_in_step
from tests.support.replicas.moved_vaults import read_files, save_files

FILES = {
    "A/One.md": "[[Two]] #x\n",
    "A/pic.png": "p",
    "AB/Two.md": "2\n",
    "Three.md": "3\n",
}


@pytest.fixture
def api(tmp_path):
    save_files(tmp_path / "V", FILES)
    with serving(tmp_path / "home") as daemon:
        daemon.api.request("POST", "/v1/notes-folders", {"path": str(tmp_path / "V")})
        wait_until(lambda: daemon.api.get("/v1/notes-folders")["items"][0]["in_step"])
        yield daemon.api


def delete(api, **content):
    return api.request("POST", "/v1/tree/delete", content)


def test_a_deletion_is_whole_or_nothing(api, tmp_path):
    """A folder goes only if it is named."""
    api.request("POST", "/v1/tree/folders", {"path": "V/A/Empty"})
    assert delete(api, paths=["V"]).status == 409
    assert delete(api, paths=["V/A", "V/Missing"]).status == 404
    assert delete(api, paths=["V/A"], keys=["missing"]).status == 404
    planned = delete(api, paths=["V/A", "V/A/One", "V/AB/Two"], dry_run=True).document
    assert planned == {"files": 3, "empty_folders": ["V/A/Empty"]}
    assert api.get("/v1/nodes", trash="true")["items"] == []

    assert delete(api, paths=["V/A", "V/AB/Two"]).document == planned
    wait_until(lambda: read_files(tmp_path / "V") == {"Three.md": "3\n"})
    wait_until(lambda: not (tmp_path / "V" / "A").exists())
    assert (tmp_path / "V" / "AB").is_dir()
    assert api.get("/v1/tree/folders")["items"] == ["V", "V/AB"]


def test_the_trash_shows_nothing_that_was_erased(tmp_path):
    """Not even on a device that can still restore it."""
    with devices(tmp_path, "laptop", "desk") as (laptop, desk):
        laptop.api.put_node("pin", "PIN")
        laptop.api.request("PUT", node_path("pin", "/body"), content=b"4711")
        assert laptop.api.request("GET", "/v1/trash/pin").status == 404
        laptop.api.request("DELETE", node_path("pin"))
        wait_in_step(laptop, desk)
        assert desk.api.get("/v1/trash/pin")["body"] == "4711"
        changes = [e["id"] for e in desk.api.get(node_path("pin", "/history"))["items"]]

        laptop.api.request("POST", "/v1/erasures", {"keys": ["pin"]})
        wait_until(lambda: desk.api.get("/v1/erasures")["count"])
        for path in (
            "/v1/trash/pin",
            *(f"/v1/nodes/pin/diff?old={n}&new={n}" for n in changes),
        ):
            assert [e.api.request("GET", path).status for e in (laptop, desk)] == [
                404,
                404,
            ]


def test_only_deliberate_links_are_versions(api, tmp_path):
    """Links that follow from the text are left out on request."""

    def edge_changes(**query):
        found = api.get(node_path("A/One", "/history"), **query)["items"]
        return sum("edges" in each["changed"] for each in found)

    save_files(tmp_path / "V", {"A/One.md": "[[Three]] #y\n"})
    wait_until(lambda: api.get("/v1/edges", to="Three")["items"])
    assert edge_changes() > edge_changes(derived="false") == 0
    edge = api.put_edge("A/One", "AB/Two", type="answers").document
    api.request("DELETE", f"/v1/edges/{edge['id']}")
    assert edge_changes(derived="false") == 2


def test_notes_without_a_file_are_listed_once(api):
    """Topics are below their mind map; tags and files are not listed."""
    for key in ("loose", "map", "topic"):
        api.put_node(key, key)
    api.put_edge("map", "topic", type="child")

    def listed(**query):
        return [e["key"] for e in api.get("/v1/tree", tree="unfiled", **query)["items"]]

    assert (listed(), listed(below="map")) == (["map", "loose"], ["topic"])


def test_a_diff_has_both_versions_whole():
    """Whatever was changed, and wherever."""
    dice, pieces = random.Random(1), ["a", "bc", " ", "\n", "\r\n", "2.5", "🙂"]
    for _ in range(300):
        old, new = ("".join(dice.choices(pieces, k=dice.randrange(30))) for _ in "ab")
        parts = diff_parts(old, new)
        assert "".join(each.text for each in parts if each.kind != "added") == old
        assert "".join(each.text for each in parts if each.kind != "removed") == new


def test_a_deleted_folder_leaves_and_returns_on_both_devices(tmp_path):
    """With its attachment, and without a question."""
    folders = [tmp_path / each / "V" for each in ("here", "there")]
    save_files(folders[0], FILES)
    folders[1].mkdir(parents=True)
    with devices(tmp_path, "laptop", "desk") as both:
        for device, folder in zip(both, folders, strict=True):
            content = {"path": str(folder), "source": "V"}
            assert (
                device.api.request("POST", "/v1/notes-folders", content).status == 201
            )
        wait_until(lambda: read_files(folders[1]) == FILES)
        api = both[0].api

        assert delete(api, paths=["V/A"]).status == 200
        step = api.get("/v1/undo")["step"]
        wait_until(lambda: not any((each / "A").exists() for each in folders))
        assert api.request("POST", "/v1/undo", {"step": step}).status == 200
        wait_until(lambda: all(read_files(each) == FILES for each in folders))
