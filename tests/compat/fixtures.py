"""What released programs stored, and what they answered about it."""

import json
import shutil
from contextlib import closing
from pathlib import Path

from crdt.index.graph_index import TRASHED
from crdt.store.database import connect
from crdt.store.store_files import DATABASE_NAME
from daemon.core.home.setup import open_key

FIXTURES = Path(__file__).parents[1] / "vectors" / "releases"
NOT_COPIED = shutil.ignore_patterns(".gitignore", "lock", "run.json", "*-shm")
_ALWAYS = {"since": "2020-01-01T00:00:00Z", "until": "2028-01-01T00:00:00Z"}


def copied(commit, name, to):
    """Return a copy of a folder of a fixture, private as the release made it."""
    folder = Path(shutil.copytree(FIXTURES / commit / name, to))
    for path in (folder, *folder.rglob("*")):
        path.chmod(0o700 if path.is_dir() else 0o600)
    return folder


def answers(api):
    """Return what a daemon says besides its export."""
    status = api.get("/v1/status")
    return {
        "person": status["person"],
        "device": status["device"],
        "trash": api.get("/v1/nodes", trash="true")["items"],
        "stream": api.get("/v1/nodes/mill/stream", **_ALWAYS),
        "devices": sorted(each["name"] for each in api.get("/v1/devices")["items"]),
        "circles": [each["name"] for each in api.get("/v1/circles")["items"]],
    }


def answered(commit, name):
    """Return the `answers` of a release for one of its homes."""
    return json.loads((FIXTURES / commit / f"{name}.json").read_text())


def graph(exported):
    """Return the nodes and edges of an export, in an order that is not by chance.

    Edges that follow from notes get a mark after an upgrade, which counts as a change.
    """
    lines = [*map(json.loads, exported.splitlines()[1:])]
    for line in lines:
        for name in ("origin", "pinned_at", "daily_template", "removed_links"):
            line.pop(name, None)  # no release exported them
        if line.pop("derived", False) or "fractality.derived" in line["metadata"]:
            line["metadata"].pop("fractality.derived", None)
            line.pop("version", None)
    names = ("key", "from", "type", "to")
    return sorted(lines, key=lambda line: [line.get(name, "") for name in names])


def trash(home):
    """Return the labels in the trash by key; the API shows only those of a month."""
    key = open_key(home, None).key
    with closing(connect(home / DATABASE_NAME, key, is_read_only=True)) as store:
        query = "SELECT key, label FROM node WHERE state = ?"
        return dict(store.execute(query, (TRASHED,)))


def like(now, then):
    """Return an answer without the fields that it has gained since."""
    if isinstance(then, dict):
        return {name: like(now[name], each) for name, each in then.items()}
    if isinstance(then, list):
        return [like(*pair) for pair in zip(now, then, strict=True)]
    return now


class Recorded:
    """A folder of a fixture, and what the release answered about it."""

    def __init__(self, commit, name, scratch):
        self._commit, self.scratch = commit, scratch
        self.folder = FIXTURES / commit / name
        self.said = json.loads((self.folder / "answers.json").read_text())

    def copy(self, name):
        return copied(self._commit, f"{self.folder.name}/{name}", self.scratch / name)

    def check(self, api, name):
        exported = (self.folder / f"{name}.jsonl").read_bytes()
        assert graph(api.export()) == graph(exported)
