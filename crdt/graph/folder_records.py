"""The places of shared folders in vaults, as fields of the personal shared state node.

Specification: docs/protocol/memberships.md.
"""

from contextlib import suppress
from typing import Final

import msgspec

from crdt.graph.origin import PROGRAM
from crdt.graph.records import Metadata
from crdt.ids import has_control_characters, key_hash

_FOLDER: Final = f"{PROGRAM}space folder/"
_UNSHARED: Final = f"{PROGRAM}unshared folder/"


class FolderRecord(msgspec.Struct, frozen=True):
    """The place of a space's notes folder in a vault."""

    space: str
    source: str
    vault: str
    """The source of the personal notes folder."""
    path: str
    has_new_thoughts: bool

    @property
    def field(self) -> str:
        """The name of the record's field in the shared state node."""
        return f"{_FOLDER}{self.space}/{key_hash(self.source):016x}"


class UnshareRecord(msgspec.Struct, frozen=True):
    """Says that a folder of a vault is personal again. It outranks a `FolderRecord`."""

    space: str
    source: str
    """The folder's source in the shared space; empty if the space no longer had it."""
    vault: str
    path: str
    id: str
    """Random, so that a device acts on each request once."""
    preparing: str = ""
    """The requesting device, until it has made the personal notes. The others wait."""
    outdated: list[str] = []
    """Ids of deleted notes and replaced attachments, from the requesting device."""

    @property
    def field(self) -> str:
        """The name of the record's field in the shared state node."""
        name = self.source or f"/{self.vault}/{self.path}"
        return f"{_UNSHARED}{self.space}/{key_hash(name):016x}"

    def ends(self, folder: FolderRecord) -> bool:
        """Whether this record unshares `folder`."""
        return (self.space, self.source) == (folder.space, folder.source)


def decode_folder_records(state: Metadata) -> list[FolderRecord]:
    """Return the shared folders whose paths stay inside their vaults."""
    ended = decode_unshare_records(state)
    folders = _places(state, _FOLDER, FolderRecord)
    return [each for each in folders if not any(e.ends(each) for e in ended)]


def decode_unshare_records(state: Metadata) -> list[UnshareRecord]:
    """Return the records of unshared folders whose paths stay inside their vaults."""
    return _places(state, _UNSHARED, UnshareRecord)


def _places[Place: (FolderRecord, UnshareRecord)](
    state: Metadata, prefix: str, kind: type[Place]
) -> list[Place]:
    found: list[Place] = []
    for field in sorted(name for name in state if name.startswith(prefix)):
        with suppress(msgspec.ValidationError):
            record = msgspec.convert(state[field], kind)
            parts = record.path.split("/")
            is_inner = all(part and not part.startswith(".") for part in parts)
            is_plain = not has_control_characters(record.path)
            if record.field == field and is_inner and is_plain:
                found.append(record)
    return found


def shared_tree_paths(state: Metadata) -> set[str]:
    """Return the shared folders' paths, each beginning with its vault's source."""
    return {f"{each.vault}/{each.path}" for each in decode_folder_records(state)}
