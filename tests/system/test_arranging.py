"""A device without a notes folder arranges notes, and the files of another follow."""

import json

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import devices, wait_in_step
from tests.support.replicas.moved_vaults import read_files, save_files
from tests.support.replicas.replicas import scratch_folder

VAULT = {
    "Farm/Mill.md": "![](../Files/wheel.png) [[Bread]]\n",
    "Bread.md": "From the [mill](Farm/Mill.md).\n",
    "Files/wheel.png": "round",
    "Forms/Day.md": "Weather:\n",
}
SETTINGS = {
    ".obsidian/app.json": json.dumps(
        {
            "newFileLocation": "folder",
            "newFileFolderPath": "Inbox",
            "attachmentFolderPath": "./pictures",
        }
    ),
    ".obsidian/daily-notes.json": json.dumps(
        {"folder": "Days", "format": "YYYY/DD.MM", "template": "Forms/Day"}
    ),
}


@pytest.fixture(scope="module")
def two():
    """Yield the device with the vault, the other one, and the vault."""
    with (
        scratch_folder() as folder,
        devices(folder, "desk", "laptop") as (desk, laptop),
    ):
        vault = folder / "notes"
        save_files(vault, VAULT | SETTINGS)
        ask(desk, "POST", "/v1/notes-folders", path=str(vault), new_thoughts=True)
        wait_until(lambda: desk.api.get("/v1/notes-folders")["items"][0]["in_step"])
        wait_in_step(desk, laptop)
        yield desk, laptop, vault


def ask(daemon, method, path, /, **document):
    answer = daemon.api.request(method, path, document or None)
    assert answer.status < 300, answer
    return answer.document if answer.content else None


def think(daemon, text, **more):
    return ask(daemon, "POST", "/v1/thoughts", text=text, **more)["node"]


def test_the_command_moves_and_undoes(two):
    """It takes keys, paths in a source and paths on the disk."""
    desk, laptop, vault = two
    line = CommandLine(laptop.home)
    said = line.run("folder", "move", "notes/Farm", "Bread", "--to", "notes/Old")
    assert said.stdout == "Moved 2 files. Updated links in 1 note.\n", said.output
    moved = "![](../../Files/wheel.png) [[Bread]]\n"
    wait_until(lambda: (read_files(vault) or {}).get("Old/Farm/Mill.md") == moved)
    assert line.run("undo", "--yes").exit_code == 0
    wait_until(lambda: read_files(vault) == VAULT)

    line = CommandLine(desk.home)
    refused = line.run("folder", "rename", str(vault / "Farm"), "files")
    assert refused.exit_code != 0
    assert "'notes/Files' already exists" in refused.output
    assert line.json("folder", "rename", str(vault / "Files"), "Media")["texts"] == 1
    wait_until((vault / "Media/wheel.png").exists)


def test_new_files_go_where_the_vault_or_the_person_says(two):
    """The device without the vault knows its settings, and they are never written."""
    desk, laptop, vault = two

    def appears(path):
        wait_until((vault / path).exists)
        wait_in_step(desk, laptop)

    def paste(name):
        path = node_path("Farm/Mill", f"/files?name={name}")
        assert laptop.api.request("POST", path, content=name.encode()).status == 201

    def open_day():
        return ask(
            laptop, "POST", "/v1/daily-notes", day="2031-03-05", name="2031/05.03"
        )

    think(laptop, "Buy 1/2 kg", place={})
    appears("Inbox/Buy 1 2 kg.md")
    assert think(laptop, "Projects/Shed", place={})["label"] == "Shed"
    appears("Projects/Shed.md")
    again = {"text": "projects/shed", "place": {}}
    assert laptop.api.request("POST", "/v1/thoughts", again).status == 409
    assert think(laptop, "Farm/Gate")["label"] == "Farm/Gate"
    paste("a.png")
    appears("Farm/pictures/a.png")
    template = laptop.api.get("/v1/daily-notes/template")
    assert template == {"key": "Forms/Day", "format": "YYYY/DD.MM"}
    ask(laptop, "POST", "/v1/tree/move", keys=["Forms/Day"], to="notes", name="Daily")
    assert laptop.api.get("/v1/daily-notes/template") == template
    assert open_day()["key"] == open_day()["key"]
    appears("Days/2031/05.03.md")

    for kind in ("notes", "attachments"):
        ask(laptop, "PUT", "/v1/places", kind=kind, folder="notes/Projects")
    ask(laptop, "POST", "/v1/tree/move", paths=["notes/Projects"], name="Plans")
    think(laptop, "Roof", place={})
    paste("b.png")
    appears("Plans/Roof.md")
    appears("Plans/b.png")
    assert {e: (vault / e).read_text() for e in SETTINGS} == SETTINGS

    ask(laptop, "PUT", "/v1/places", kind="notes", folder=None)
    save_files(vault, {".obsidian/app.json": '{"newFileLocation": "current"}'})
    wait_until(lambda: desk.api.get("/v1/places")["vaults"][0]["notes"] == "./")
    think(desk, "Wheel", place={"beside": "Farm/Mill"})
    appears("Farm/Wheel.md")


def test_only_the_person_browses_directories(two):
    """Vaults are marked; files and hidden directories are not listed."""
    desk, _, vault = two
    around = ask(desk, "GET", f"/v1/directories?path={vault.parent}")
    assert [e["name"] for e in around["items"] if e["is_vault"]] == ["notes"]
    inside = ask(desk, "GET", f"/v1/directories?path={vault}/Farm/..")
    assert inside["parent"] == str(vault.parent)
    names = {each["name"] for each in inside["items"]}
    assert "Farm" in names
    assert not names & {".obsidian", "Bread.md"}
    for path in ("notes", f"{vault}/Bread.md", "/a%00b"):
        assert desk.api.request("GET", f"/v1/directories?path={path}").status == 422
