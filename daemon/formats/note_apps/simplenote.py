"""Converts Simplenote's export: `source/notes.json` and `.txt` copies of notes."""

import re
from collections.abc import Iterator
from functools import partial
from typing import Final

import msgspec

from crdt.properties.days import read_time
from daemon.formats.note_apps.conversion import Conversion
from daemon.formats.note_apps.converted_notes import ConvertedNote, name_notes
from daemon.formats.tar import ArchivedFile

_FILE: Final = "source/notes.json"
_LINK: Final = re.compile(r"(?<=\]\()simplenote://note/([\w-]+)")
_TITLE_CHARACTERS: Final = 200


class _Note(msgspec.Struct, rename="camel"):
    id: str
    content: str = ""
    creation_date: str = ""
    last_modified: str = ""
    tags: list[str] = []
    pinned: bool = False
    public_url: str | None = msgspec.field(name="publicURL", default=None)
    collaborator_emails: list[str] | None = None


class _Export(msgspec.Struct, rename="camel"):
    active_notes: list[_Note]
    trashed_notes: list[_Note] = []


class _Fields(msgspec.Struct, rename="camel"):
    active_notes: list[dict[str, object]]


_FIELDS: Final = (*_Note.__struct_encode_fields__, "markdown")


def convert_simplenote(conversion: Conversion) -> Iterator[ArchivedFile]:
    """Yield the notes, if the held files are such an export."""
    path = next((each for each in conversion.held if each.endswith(_FILE)), None)
    if path is None:
        return
    try:
        text = conversion.held[path].content.read().decode("utf-8-sig", "replace")
        export = msgspec.json.decode(text, type=_Export)
        fields = msgspec.json.decode(text, type=_Fields).active_notes
    except msgspec.MsgspecError, RecursionError:
        return  # the copies are read instead
    for each in [*conversion.held]:
        is_copy = each.startswith(path.removesuffix(_FILE)) and each.endswith(".txt")
        if is_copy or each == path:
            del conversion.held[each]
    conversion.omitted["trash"] += len(export.trashed_notes)
    for given in fields:
        conversion.unconverted.add_fields(given, _FIELDS)
        for name in ("creationDate", "lastModified"):
            is_odd = given.get(name) and read_time(str(given[name])) is None
            conversion.unconverted.add(name, bool(is_odd))
    notes = [*map(_described, export.active_notes)]
    name_notes(notes)
    pairs = [*zip(export.active_notes, notes, strict=True)]
    paths = {raw.id: note.path for raw, note in pairs}

    def address(note: ConvertedNote, link: re.Match[str]) -> str:
        conversion.omitted["links"] += link[1] not in paths
        return note.address_of(paths[link[1]]) if link[1] in paths else link[0]

    for raw, note in pairs:
        first, _, rest = raw.content.strip().partition("\n")
        is_title = len(first) <= _TITLE_CHARACTERS and "](" not in first
        body = rest if is_title else raw.content
        yield note.file(_LINK.sub(partial(address, note), body))


def _described(raw: _Note) -> ConvertedNote:
    first = raw.content.strip().partition("\n")[0][:_TITLE_CHARACTERS]
    return ConvertedNote(
        re.sub("^#+ ", "", first).strip(),
        read_time(raw.creation_date) or 0,
        read_time(raw.last_modified) or 0,
        raw.tags,
        {
            "pinned": raw.pinned,
            "public-url": raw.public_url,
            "shared-with": raw.collaborator_emails,
        },
    )
