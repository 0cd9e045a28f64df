"""The file of a note, as it was read."""

import msgspec

from crdt.store.sources.notes_folders import AgreedNote, FileMark


class ReadNote(msgspec.Struct, frozen=True):
    """A file that is to be taken into the graph."""

    path: str
    mark: FileMark
    content: bytes
    agreed: AgreedNote | None = None
    """What was agreed on before, None for a new file."""
    item: str = ""
    """The item of a new file, if it is not what its path says."""
    mode: int | None = None
