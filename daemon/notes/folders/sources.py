"""Finds out which source a folder of this device holds, by a sample of its notes."""

import zlib
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

import msgspec

from crdt.errors import InvalidError
from crdt.read_model.origins import note_sources, source_names
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import NotesFolder, content_digest
from daemon.formats.markdown import notes
from daemon.formats.records import Imported, NotePlace
from daemon.formats.tar import ArchivedFile
from daemon.notes.folders.folder_checks import FoundFolder
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.imports.likeness import Sample
from daemon.notes.imports.naming import MANY, chosen_source, source_for_empty
from daemon.notes.imports.parts import ReadItem, parts

_MOST_BYTES: Final = 32 * 1024 * 1024


def sampled_notes(folder: FoundFolder) -> list[ReadItem]:
    """Return some notes from all parts of a folder; this reads their files."""
    return [each for each in parts(_sampled(folder)) if isinstance(each, ReadItem)]


def _sampled(folder: FoundFolder) -> Iterator[Imported]:
    disk = NotesDisk(NotesFolder(folder.path, "", "-", folder.mount))
    items = sorted(folder.items, key=lambda e: zlib.crc32(e.encode(errors="replace")))
    room = _MOST_BYTES
    for item in items[:MANY]:
        for content in disk.contents([disk.spelt(item)], notes.MAX_NOTE_BYTES).values():
            room -= len(content)
            with suppress(InvalidError):  # it is named when the folder is read
                commands = notes.parse(ArchivedFile(item, content)).commands
                yield NotePlace(item, "", "", content_digest(content))
                yield from commands
        if room < 0:
            return


def source_of(
    replica: Replica,
    folder: FoundFolder,
    items: Sequence[ReadItem],
    kept: Collection[str],
) -> str:
    """Identify the source of a folder from `items`, its `sampled_notes`.

    `kept` has the sources of this device's other folders, which may still be empty.
    Raises `UnclearSourceError` if the person must decide.
    """
    name = Path(folder.path).name or "notes"
    sources = replica.read_store(note_sources)
    taken = {*replica.read_store(source_names), *kept}
    if not folder.items:
        return source_for_empty(name, sources, taken)
    if not items:
        return chosen_source(name, {}, taken)
    sample, factor = Sample(replica, name, items), len(folder.items) / len(items)
    known = {}
    for each in sources:
        found = sample.likeness(each, is_kept=True)
        size, _, equal, unsure = (
            round(e * factor) for e in msgspec.structs.astuple(found)
        )
        known[each] = msgspec.structs.replace(
            found, size=size, equal=equal, unsure=unsure
        )
    return chosen_source(name, known, taken)
