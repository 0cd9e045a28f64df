"""Notes that the legacy rules have read are read again, and no file changes."""

import asyncio
from collections.abc import Iterator
from contextlib import asynccontextmanager
from functools import partial

import pytest

from crdt.graph.commands import DeriveLabel, PatchNode
from crdt.read_model.graph_view import visible_node
from crdt.store.migrations.note_rules import (
    NoteRules,
    read_note_rules,
    write_note_rules,
)
from daemon.core.writer.owner import Owner
from daemon.formats.markdown import notes
from daemon.formats.markdown.links import Dialect
from daemon.notes.migrations.note_migration import NoteMigration
from tests.support.links.devices import clocks
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import Mirrored, exchange, linker_of, with_folders

FILES = {
    "Callouts.md": "Words.\n\n### Change the title\n",
    "Plans.md": "Words.\n\n## Budget\n",
    "pages/Lantern.md": "## Parts\n\t- It needs a [[Wick]]\n",
    "pages/Wick.md": "- Cotton.\n",
}


@pytest.fixture
def pair(monkeypatch) -> Iterator[list[Mirrored]]:
    """Run two devices whose folders have `FILES`, as the legacy rules read them."""
    with with_folders(2) as devices:
        with monkeypatch.context() as legacy:
            legacy.setattr(notes, "dialect_of", lambda *_: Dialect.OBSIDIAN)
            for path, text in FILES.items():
                devices[0].write(path, text)
            exchange(*devices)
        devices[0].do(
            DeriveLabel(key="Callouts", label="Change the title", former="Callouts"),
            DeriveLabel(key="Plans", label="Budget", former="Plans"),
        )
        exchange(*devices)
        yield devices


@asynccontextmanager
async def migrating(one: Mirrored):
    """Run the migration of a device's notes; yield its owner once all were read."""
    one.replica.take_committed()
    time = clocks(one.device.number)

    def tell(committed):
        part.committed(committed)

    owner = Owner(lambda: one.replica, time.wall_ms, lambda: 0, tell)
    part = NoteMigration(owner, time, linker_of)
    async with owner, part:
        await until(owner, lambda r: r.read_store(read_note_rules).is_current)
        yield owner


async def until(owner, holds):
    """Wait until something holds of the replica."""
    async with asyncio.timeout(5):
        while not await owner.run(holds):  # noqa: ASYNC110  # no event tells of it
            await asyncio.sleep(0.01)


async def test_labels_and_edges_are_corrected_and_files_stay(pair):
    """Also on a device that has not migrated yet. Times of change stay, too."""
    laptop, desk = pair
    assert not laptop.linked("pages/Lantern")
    before = visible_node(laptop.replica, "Callouts").updated_ms

    async with migrating(laptop):
        pass
    exchange(*pair)

    for each in pair:
        assert each.labels()["Callouts"] == "Callouts"
        assert each.linked("pages/Lantern") == {"pages/Wick"}
        assert each.read() == FILES
    assert visible_node(desk.replica, "Callouts").updated_ms == before


@pytest.mark.parametrize(
    ("rules", "label"),
    [
        (NoteRules("present"), "Budget"),
        (NoteRules("present", is_mixed=True), "Plans"),
        (NoteRules("legacy"), "Plans"),
    ],
)
async def test_notes_are_read_only_if_some_had_the_legacy_rules(pair, rules, label):
    """So they are read once."""
    pair[0].replica.write_store(partial(write_note_rules, rules=rules))
    async with migrating(pair[0]):
        pass
    assert pair[0].labels()["Plans"] == label


async def test_a_label_that_a_person_set_stays(pair):
    """It follows from the note by neither rule."""
    pair[0].do(PatchNode("Plans", label="Where?"))
    async with migrating(pair[0]):
        pass
    assert pair[0].labels()["Plans"] == "Where?"


@pytest.mark.parametrize("first", [0, 1])
@pytest.mark.parametrize("metadata", [{}, {"title": "Where?"}])
async def test_an_unsent_label_outlasts_another_devices_migration(
    pair, first, metadata
):
    """Whichever of the two concurrent labels wins the merge."""
    early, late = pair[first], pair[1 - first]
    late.do(PatchNode("Plans", label="Where?", metadata=metadata))
    async with migrating(early):
        pass

    async with migrating(late) as owner:
        await owner.run(lambda _: give(early.device, late.device))
        await until(owner, lambda r: visible_node(r, "Plans").label == "Where?")
    give(late.device, early.device)

    assert early.labels()["Plans"] == "Where?"
