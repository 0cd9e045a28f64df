"""The steps on a whole home: exports, backups, imports, starts and erasing."""

from functools import partial
from pathlib import Path

from bench.sweep.device import SweptDevice, run_command
from bench.sweep.scene import SweepScene
from bench.sweep.timing import SweepStep, bulk_step, write_step
from bench.sweep.vaults import SMALL_NOTES, short_note
from daemon.core.home.home import LAST_AUTOMATIC_NAME
from tests.support.daemons import later
from tests.support.daemons.daemons import wait_until


def export_steps(scene: SweepScene) -> list[SweepStep]:
    targets = {
        "as .jsonl": "all.jsonl",
        "as .graphml": "all.graphml",
        "as .tar": "all.tar",
        "to a folder": "exported/",
    }
    export = partial(scene.device.run, "export")
    return [
        bulk_step(f"cli: export {name}", partial(export, f"{scene.work}/{target}"))
        for name, target in targets.items()
    ]


def backup_steps(scene: SweepScene) -> list[SweepStep]:
    device, file = scene.device, scene.work / "backup"
    back_up = partial(device.run, "backup", "--force", file)

    def restore() -> None:
        words = "restore", file, "--key-file"
        run_command(scene.work / "restored", *words, typed=f"{device.phrase}\n")

    return [
        bulk_step(
            "cli: backup without attachments", partial(back_up, "--without-attachments")
        ),
        bulk_step("cli: backup", back_up, is_needed=True),
        bulk_step("cli: restore a backup", restore),
    ]


def import_steps(scene: SweepScene) -> list[SweepStep]:
    note, graph = scene.work / "One more.md", scene.work / "imported.jsonl"
    devices = list[SweptDevice]()

    def write_note() -> None:
        note.write_text("One more note about [[Mill 4]].\n")

    def start_new_device() -> None:
        devices.append(SweptDevice(scene.work / f"home{next(scene.numbers)}"))
        devices[-1].start()
        scene.started.callback(devices[-1].stop)

    def export_for_new_device() -> None:
        scene.device.run("export", graph)
        start_new_device()

    def import_there(path: Path) -> None:
        devices[-1].run("import", path, statuses=(0, 1))  # it may skip some files

    import_note = partial(scene.device.run, "import", note)
    import_vault = partial(import_there, scene.vault.root)
    import_graph = partial(import_there, graph)
    return [
        write_step("cli: import one note", import_note, write_note, times=1),
        bulk_step("cli: import the vault", import_vault, before=start_new_device),
        bulk_step("cli: import its .jsonl", import_graph, before=export_for_new_device),
    ]


def upkeep_steps(scene: SweepScene) -> list[SweepStep]:
    """Return the steps that come last, since they leave the daemon's clock ahead."""
    device = scene.device

    def start() -> None:
        device.start()
        device.wait_until_read()

    def start_next_day() -> None:
        variables = {later.DAYS: "1", "FRACTALITY_AUTOMATIC_BACKUPS": "true"}
        device.start(later.PROGRAM, **variables)
        wait_until((device.home / LAST_AUTOMATIC_NAME).exists)

    key = device.key(short_note(SMALL_NOTES - 1))
    erase = partial(device.run, "erase", "--yes", key)
    rebuild = partial(device.run, "doctor", "--rebuild", statuses=(0, 1))
    return [
        bulk_step("cli: stop", device.stop, job=1),
        bulk_step("cli: run", start, before=device.stop, is_needed=True),
        write_step("cli: erase one note", erase, times=1),
        bulk_step("cli: run after an erasure", start, before=device.stop),
        bulk_step("cli: doctor --rebuild", rebuild, before=device.stop),
        bulk_step("cli: run, automatic backup", start_next_day, before=device.stop),
    ]
