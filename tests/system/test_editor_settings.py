"""Real daemons sync Obsidian's settings and canvases."""

import json

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import devices
from tests.support.daemons.spaces import in_space, new_space
from tests.support.replicas.moved_vaults import save_files
from tests.support.replicas.other_files import canvas, card
from tests.system.test_notes_folders import add, read, told

APP, CODE = ".obsidian/app.json", ".obsidian/plugins/p/main.js"


def test_settings_and_plugins_are_two_choices(tmp_path):
    """Their changes are watched, and no list or export has them."""
    with devices(tmp_path, "laptop", "desk") as (laptop, desk):
        here, there = tmp_path / "here", tmp_path / "there"
        save_files(here, {APP: "{}", CODE: "run()", ".obsidian/workspace.json": "[]"})
        add(laptop, here, source="notes", settings=True, plugins=True)
        add(desk, there, source="notes")
        chosen = CommandLine(desk.home).json("folder", "configure", "--settings")
        assert (chosen["settings"], chosen["plugins"]) == (True, False)
        wait_until(lambda: read(there) == {APP: "{}"} and told(desk)["in_step"])

        changed = {APP: '{"a": 1}', ".obsidian/snippets/s.css": "p {}"}
        save_files(there, changed)
        wait_until(lambda: read(here).items() >= changed.items())
        CommandLine(desk.home).json("folder", "configure", "--plugins")
        wait_until(lambda: read(there) == changed | {CODE: "run()"})
        assert (
            desk.api.get("/v1/files")["items"]
            == desk.api.get("/v1/nodes")["items"]
            == []
        )
        assert b"main.js" not in desk.api.export()

        shared, path = (
            in_space(desk, new_space(desk)),
            {"path": str(tmp_path / "family")},
        )
        plugins, ask = path | {"plugins": True}, shared.request
        assert ask("POST", "/v1/notes-folders", plugins).status == 422
        assert ask("POST", "/v1/notes-folders", path).status == 201
        assert ask("PATCH", "/v1/notes-folders", plugins).status == 422


def test_a_canvas_merges_after_an_absence(tmp_path):
    """Its base is a file that no node describes any more."""
    with devices(tmp_path, "laptop", "desk") as two:
        roots = [tmp_path / "here", tmp_path / "there"]
        save_files(roots[0], {"p.canvas": canvas(card("a"))})
        for daemon, root in zip(two, roots, strict=True):
            add(daemon, root, source="notes")
        wait_until(lambda: read(roots[0]) == read(roots[1]))
        for daemon in two:
            daemon.api.request("POST", "/v1/sync", {"paused": True})
        for daemon, root, key in zip(two, roots, "bc", strict=True):
            save_files(root, {"p.canvas": canvas(card("a"), card(key))})
            wait_until(
                lambda d=daemon: "before" in str(d.api.get("/v1/nodes/p.canvas"))
            )
        for daemon in two:
            daemon.api.request("POST", "/v1/sync", {"paused": False})

        wait_until(lambda: read(roots[0]) == read(roots[1]))
        (text,) = read(roots[0]).values()
        assert sorted(each["id"] for each in json.loads(text)["nodes"]) == [*"abc"]
