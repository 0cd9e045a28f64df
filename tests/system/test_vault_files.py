"""Pictures and other files of a folder of notes: they come in, and go out again."""

import json
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import (
    Daemon,
    make_home,
    node_path,
    serving,
    wait_until,
)
from tests.support.replicas.replicas import scratch_folder

FILM = os.urandom(12_000_000)


@pytest.fixture
def folder() -> Iterator[Path]:
    """Return a folder that has a small vault in it."""
    with scratch_folder() as folder:
        vault = folder / "vault"
        (vault / "images").mkdir(parents=True)
        (vault / "Trip.md").write_text("# Trip\n\n![[boat.png]] [[film.mp4]]\n")
        (vault / "images" / "boat.png").write_bytes(b"\x89PNG boat")
        (vault / "film.mp4").write_bytes(FILM)
        (vault / "nobody links to it.pdf").write_bytes(b"%PDF")
        yield folder


def run(daemon: Daemon, *words: str) -> str:
    """Run a command that must succeed; return what it prints."""
    result = CommandLine(daemon.home).run(*words)
    assert result.exit_code == 0, result.output
    return result.stdout


def test_a_vault_comes_in_with_its_pictures(folder: Path) -> None:
    """All bytes arrive, and the same folder again changes nothing."""
    make_home(folder / "home")
    with serving(folder / "home") as daemon:
        told = run(daemon, "import", str(folder / "vault"))
        assert "4 new" in told
        assert "Kept 1 file that no note links to." in told
        film = daemon.api.get(node_path("film.mp4"))["metadata"]["file"]
        assert daemon.api.request("GET", f"/v1/files/{film['hash']}").content == FILM
        (folder / "vault" / "Other.md").write_text("[[Trip]]")
        told = run(daemon, "import", str(folder / "vault"))
        assert "1 new, 4 unchanged" in told
        assert "Nothing changed" in run(daemon, "import", str(folder / "vault"))


@pytest.mark.posix("symbolic links")
def test_a_link_in_place_of_a_folder_is_named_and_deletes_nothing(folder: Path) -> None:
    """The pictures were moved to another disk."""
    make_home(folder / "home")
    with serving(folder / "home") as daemon:
        run(daemon, "import", str(folder / "vault"))
        moved = (folder / "vault/images").rename(folder / "images")
        (folder / "vault/images").symlink_to(moved)
        result = CommandLine(daemon.home).run("import", str(folder / "vault"))
        assert "as symbolic links: images" in result.output
        assert daemon.api.get(node_path("images/boat.png"))["type"] == "file"


def test_an_export_has_the_pictures_and_comes_back(folder: Path) -> None:
    """Files lie under their paths again, and another device gets an equal graph."""
    out = folder / "out"
    make_home(folder / "home")
    with serving(folder / "home") as daemon:
        run(daemon, "import", str(folder / "vault"))
        assert "1 note and 3 other files" in run(daemon, "export", f"{out}/")
        for path in (folder / "vault").rglob("*.*"):
            assert (out / path.relative_to(folder / "vault")).read_bytes() == (
                path.read_bytes()
            )
        graph = shown(daemon)
        assert "Nothing changed" in run(daemon, "import", str(out))
    make_home(folder / "other")
    with serving(folder / "other") as other:
        run(other, "import", str(out))
        assert shown(other) == graph
        for _, kind, metadata in graph[0]:
            if kind == "file":
                route = f"/v1/files/{metadata['file']['hash']}"
                assert other.api.request("GET", route).status == 200


def test_only_a_tar_file_brings_all_back(folder: Path) -> None:
    """Other formats lack the attachments, and their import and export say so."""
    make_home(folder / "home")
    with serving(folder / "home") as daemon:
        (folder / "vault" / "film.mp4").write_bytes(b"film")
        run(daemon, "import", str(folder / "vault"))
        assert daemon.api.request("PUT", "/v1/pins/Trip").status < 300
        for suffix in ("tar", "jsonl", "graphml"):
            run(daemon, "export", str(folder / f"all.{suffix}"))
        graph = shown(daemon)
    make_home(folder / "other")
    with serving(folder / "other") as other:
        for suffix in ("graphml", "jsonl"):
            told = run(other, "import", str(folder / f"all.{suffix}"))
            assert "Attachments whose content is missing: 3." in told
            assert "Kept" not in told
        for path in ("lacking.tar", "lacking/"):
            result = CommandLine(other.home).run("export", f"{folder}/{path}")
            assert (result.exit_code, "film.mp4" in result.stderr) == (1, True)
    make_home(folder / "third")
    with serving(folder / "third") as third:
        assert "missing" not in run(third, "import", str(folder / "all.tar"))

        assert shown(third) == graph
        assert '"Trip"' in third.api.request("GET", "/v1/pins").content.decode()
        film = third.api.get(node_path("film.mp4"))["metadata"]["file"]["hash"]
        assert third.api.request("GET", f"/v1/files/{film}").content == b"film"
        run(third, "export", str(folder / "again.jsonl"))
        assert len(origins(folder / "all.jsonl")) == 4
        assert origins(folder / "again.jsonl") == origins(folder / "all.jsonl")


def origins(export: Path) -> dict[str, Any]:
    """Return the origins in a JSON Lines export, by key."""
    lines = map(json.loads, export.read_text().splitlines())
    return {line["key"]: line["origin"] for line in lines if "origin" in line}


def test_an_imported_export_is_added_without_twins(folder: Path) -> None:
    """Thoughts become the notes of their files; edits on either side are kept."""
    out = folder / "out"
    make_home(folder / "home")
    with serving(folder / "home") as daemon:
        run(daemon, "add", "Buy paint", "--key", "buy-x7k2q", "--tag", "shop")
        run(daemon, "add", "Boat\nIt leaks.\n", "--key", "b-x7k2q", "--link", "buy")
        run(daemon, "add", "Oars\nTwo.\n", "--key", "o-x7k2q")
        run(daemon, "attach", str(folder / "vault/images/boat.png"), "--to", "b-x7k2q")
        run(daemon, "export", f"{out}/")
    make_home(folder / "other")
    with serving(folder / "other") as other:
        run(other, "import", str(out))
        graph, paint = shown(other), (out / "Buy paint.md").read_bytes()
        files = sorted(out.glob("[!.]*.*"))
        boat, oars = (node_path(key, "/body") for key in ("b-x7k2q", "o-x7k2q"))
        (out / "Boat.md").write_text((out / "Boat.md").read_text() + "Mended.\n")
        other.api.request("PUT", oars, content=b"Oars\nThree.\n")

        run(other, "folder", "add", str(out))

        wait_until(lambda: b"Mended." in other.api.request("GET", boat).content)
        wait_until(lambda: "Three." in (out / "Oars.md").read_text())
        run(other, "sync")
        assert shown(other) == graph
        assert (out / "Buy paint.md").read_bytes() == paint
        assert sorted(out.glob("[!.]*.*")) == files


def shown(daemon: Daemon) -> tuple[list[Any], list[Any]]:
    """Return the nodes and edges of a graph."""
    nodes = daemon.api.get("/v1/nodes", limit=100)["items"]
    edges = daemon.api.get("/v1/edges", limit=100)["items"]
    return (
        sorted((node["key"], node["type"], node["metadata"]) for node in nodes),
        sorted((edge["from"], edge["type"], edge["to"]) for edge in edges),
    )
