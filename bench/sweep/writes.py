"""The steps that change notes, through the API, the commands and the files."""

from functools import partial
from itertools import count
from pathlib import Path
from typing import Final

from bench.sweep.device import SweptDevice
from bench.sweep.scene import SweepScene
from bench.sweep.timing import Action, SweepStep, bulk_step, write_step
from bench.sweep.vaults import short_note
from tests.support.daemons.daemons import node_path, wait_until

_REMOVAL_SECONDS: Final = 1.3
"""The daemon removes a file after a second."""


class _Writer:
    """Changes notes. Without a key, its methods act on the note that it made last."""

    def __init__(self, scene: SweepScene) -> None:
        self._scene = scene
        self._device = scene.device
        self._days = count(1)

    def create(self) -> None:
        self._path = f"Inbox/New {next(self._scene.numbers)}.md"
        name, body = Path(self._path).stem, "See [[Mill 1]].\n"
        self._device.post("/v1/tree/notes", name=name, folder="notes/Inbox", body=body)

    def create_with_file(self) -> None:
        self.create()
        wait_until((self._scene.vault.root / self._path).exists)
        self._key = self._device.key(self._path)

    def create_in_trash(self) -> None:
        self.create_with_file()
        self.trash()

    def create_daily_note(self) -> None:
        self._device.post("/v1/daily-notes", day=f"2026-03-{next(self._days):02}")

    def add_by_command(self) -> None:
        self._device.run("add", f"{self._new_text()} on [[Mill 2]] #sweep")

    def append(self, key: str) -> None:
        edit = {"op": "append", "text": self._new_text()}
        self._device.post(node_path(key, "/edits"), edits=[edit])

    def rename(self) -> None:
        self._device.post("/v1/tree/move", keys=[self._key], name=self._new_text())

    def move(self) -> None:
        self._device.post("/v1/tree/move", keys=[self._key], to="notes/Moved")

    def trash(self) -> None:
        self._device.ask("DELETE", node_path(self._key))

    def trash_by_command(self) -> None:
        self._device.run("rm", self._key)

    def restore(self) -> None:
        self._device.post(node_path(self._key, "/restore"))

    def change_setting(self) -> None:
        place = {"kind": "attachments", "folder": f"notes/{self._new_text()}"}
        self._device.ask("PUT", "/v1/places", place)

    def save_file(self, path: str, key: str) -> None:
        """Append to a note's file, and wait until the daemon has read it."""
        line = f"\nSaved {next(self._scene.numbers)}.\n".encode()
        with (self._scene.vault.root / path).open("ab") as file:
            file.write(line)
        wait_until(lambda: line.strip() in self._device.get(node_path(key, "/body")))

    def delete_file(self) -> None:
        """Delete the note's file, and wait until the daemon has noticed it."""
        (self._scene.vault.root / self._path).unlink()
        path = node_path(self._key)
        wait_until(lambda: self._device.api.request("GET", path).status != 200)

    def _new_text(self) -> str:
        return f"Text {next(self._scene.numbers)} of the sweep"


def note_steps(scene: SweepScene) -> list[SweepStep]:
    device, writer = scene.device, _Writer(scene)
    short, long = scene.short_key(), scene.long_key()
    create, append = writer.create_with_file, partial(writer.append, short)
    save_short = partial(writer.save_file, short_note(0), short)
    save_long = partial(writer.save_file, scene.vault.long_note, long)
    return [
        write_step("api: new note", writer.create),
        write_step("api: append", append),
        write_step("api: append to the long note", partial(writer.append, long)),
        write_step("api: undo an edit", partial(_undo, device), append),
        write_step("api: daily note", writer.create_daily_note),
        write_step("api: rename a note", writer.rename, create),
        write_step("api: move a note", writer.move, create),
        write_step("api: trash a note", writer.trash, create),
        write_step("api: restore a note", writer.restore, writer.create_in_trash),
        write_step("api: change a setting", writer.change_setting),
        bulk_step("file: save a note", save_short, job=1),
        bulk_step("file: save the long note", save_long, job=1),
        bulk_step("file: delete a note", writer.delete_file, before=create, job=1),
        write_step("cli: add", writer.add_by_command),
        write_step("cli: rm", writer.trash_by_command, create),
        write_step("cli: undo", partial(device.run, "undo", "--yes"), append),
        write_step("cli: sync, nothing new", partial(device.run, "sync")),
    ]


def rename_steps(scene: SweepScene) -> list[SweepStep]:
    keys = [scene.linked_key()]
    rename = partial(scene.device.post, "/v1/tree/move", keys=keys, name="Swept")
    return _with_undo(scene.device, "rename the most linked", rename)


def move_steps(scene: SweepScene) -> list[SweepStep]:
    paths = [f"notes/{scene.vault.tenth_folder}"]
    move = partial(scene.device.post, "/v1/tree/move", paths=paths, to="notes/Moved")
    return _with_undo(scene.device, "move a folder of a tenth", move)


def trash_steps(scene: SweepScene) -> list[SweepStep]:
    paths = [f"notes/{scene.vault.tenth_folder}"]
    trash = partial(scene.device.post, "/v1/tree/delete", paths=paths)
    return _with_undo(scene.device, "trash a folder of a tenth", trash)


def _with_undo(device: SweptDevice, name: str, act: Action) -> list[SweepStep]:
    """Return a large change and its undoing, so later steps have the same vault."""
    step = partial(bulk_step, is_needed=True, idle_seconds=_REMOVAL_SECONDS)
    return [
        step(f"api: {name}", act, before=device.wait_until_read),
        step(f"api: undo: {name}", partial(_undo, device)),
    ]


def _undo(device: SweptDevice) -> None:
    device.post("/v1/undo", step=device.get("/v1/undo")["step"])
