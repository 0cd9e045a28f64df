"""A store and a backup that lack migrations get them. `tests/compat` has the releases.

`tests/vectors/store-0.1` was made by commit 5e55c488, between two releases: Ada, a
made-up person, has a laptop and a phone, and is in a circle with Ben. `home` is that of
the laptop, `backup` was written by it and opens with `words`, and `graph.jsonl` is what
it exported then.
"""

import json
import shutil
from pathlib import Path
from typing import Any, Final

from tests.compat.fixtures import trash
from tests.support.daemons.daemons import Daemon, serving
from tests.support.daemons.device_groups import QUIET, restore

FROZEN: Final = Path(__file__).parents[1] / "vectors" / "store-0.1"


def lines(exported: bytes) -> list[Any]:
    """Return what an export says; in which order energies are named is by chance."""
    return [json.loads(line) for line in exported.splitlines()]


def check_all_is_there(daemon: Daemon, *devices: str) -> None:
    """Compare what a daemon answers with what was written."""
    api = daemon.api
    (found,) = api.get("/v1/search", q="rye", mode="text")["items"]
    (circle,) = api.get("/v1/circles")["items"]
    told = api.get(f"/v1/circles/{circle['id']}/contributions", mine="false")["items"]

    assert lines(api.export()) == lines((FROZEN / "graph.jsonl").read_bytes())
    assert trash(daemon.home) == {"flood": "The flood of 1816"}
    assert found["node"]["key"] == "mill"
    assert {each["name"] for each in api.get("/v1/devices")["items"]} == {*devices}
    assert circle["name"] == "The old mill"
    assert {each["alias"] for each in circle["members"]} == {"Ada", "Ben"}
    assert {(each["alias"], each["text"], each["node"]) for each in told} == {
        ("Ada", "An old mill by the river", "mill"),
        ("Ben", "A mill by the river that is old", None),
    }
    assert api.put_node("new").status == 201


def test_a_store_of_version_0_1_opens_with_all_it_held(tmp_path: Path) -> None:
    """Nodes, trash, bodies, edges, energies, devices and circles are as they were."""
    home = Path(shutil.copytree(FROZEN / "home", tmp_path / "laptop"))
    for file in home.iterdir():
        file.chmod(0o600)

    with serving(home, *QUIET) as daemon:
        check_all_is_there(daemon, "laptop", "phone")


def test_a_backup_of_version_0_1_is_restored_with_all_it_held(tmp_path: Path) -> None:
    """The words that were given out then make another device of it now."""
    words = (FROZEN / "words").read_text()
    restore(tmp_path / "desk", FROZEN / "backup", words)

    with serving(tmp_path / "desk", *QUIET) as daemon:
        check_all_is_there(daemon, "laptop", "phone", "desk")
