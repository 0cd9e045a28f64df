"""Runs all parts of the sweep on one vault, in their order.

A part returns its steps without changing anything, so that `--only` can skip it.
"""

import re
import sys
import time
from collections.abc import Callable, Sequence
from typing import Final

from bench.devices import wait_until
from bench.sweep import assistant, group, reads, sharing, transfers, web, writes
from bench.sweep.device import SweptDevice
from bench.sweep.scene import SweepScene
from bench.sweep.timing import SweepStep, Timings, bulk_step, measure, settle
from bench.sweep.vaults import VaultCopy

_PARTS: Final[Sequence[Callable[[SweepScene], list[SweepStep]]]] = (
    reads.api_steps,
    reads.command_steps,
    web.steps,
    assistant.steps,
    writes.note_steps,
    writes.rename_steps,
    writes.move_steps,
    writes.trash_steps,
    sharing.preview_steps,
    transfers.export_steps,
    sharing.small_folder_steps,
    group.steps,
    transfers.backup_steps,
    transfers.import_steps,
    transfers.upkeep_steps,
)
_MAINTENANCE_SECONDS: Final = 3.5
"""The daemon begins its maintenance this long after a write, at the latest."""
_ERROR_CHARACTERS: Final = 300


def sweep(vault: VaultCopy, only: re.Pattern[str], *, has_model: bool) -> Timings:
    """Let a new device read a vault, and time the steps whose names match."""
    device = SweptDevice(vault.root.with_name("home"), has_model=has_model)
    scene = SweepScene(device, vault)
    device.start()
    try:
        reading = first_reading(scene)
        timings: Timings = {reading.name: measure(reading)}
        if has_model:
            wait_until(
                lambda: not device.get("/v1/status")["embeddings"]["queued"], every=1
            )
        time.sleep(_MAINTENANCE_SECONDS)
        settle(1)
        for part in _PARTS:
            with scene.started:
                timings |= _run_part(part(scene), only)
        return timings
    finally:
        device.stop()


def first_reading(scene: SweepScene) -> SweepStep:
    """Return the step that all parts need."""

    def read() -> None:
        path = str(scene.vault.root)
        scene.device.post("/v1/notes-folders", path=path, source="notes")
        scene.device.wait_until_read(scene.vault.notes)

    return bulk_step("api: first reading", read)


def _run_part(steps: Sequence[SweepStep], only: re.Pattern[str]) -> Timings:
    """Time the chosen steps. If a needed one fails, the later ones are left out."""
    timings: Timings = {}
    if not any(only.search(each.name) for each in steps):
        return timings
    for step in (each for each in steps if each.is_needed or only.search(each.name)):
        try:
            timings[step.name] = timing = measure(step)
        except Exception as error:  # noqa: BLE001  # it is reported; the others go on
            timings[step.name] = repr(error)[:_ERROR_CHARACTERS]
            sys.stderr.write(f"{step.name}: {timings[step.name]}\n")
            if step.is_needed:
                break
        else:
            sys.stderr.write(f"{step.name}: {timing.wait:.0f} ms\n")
    return timings
