"""Holds the texts, attachments and remarks of one conversion."""

import hashlib
import mimetypes
import posixpath
import unicodedata
import zlib
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Final, Literal

import msgspec

from crdt.errors import RefusedError
from daemon.formats.markdown.attachments import KeptFile, media_type_of
from daemon.formats.markdown.note_paths import label_name
from daemon.formats.records import KeepFile, KnownNotes, RecordFailure
from daemon.formats.unconverted import Unconverted
from fractality_client.messages import Message

ATTACHMENTS: Final = "attachments"
NOTE_TOO_LARGE: Final = Message("import.note_too_large", "the note is too large")
MAX_WAITING: Final = 500_000
"""Maximum number of notes and files that one conversion buffers."""
_MAX_HELD_BYTES: Final = 1024 * 1024 * 1024
_MAX_SUFFIX: Final = 12
_FASTEST: Final = 1


class HeldText(msgspec.Struct, frozen=True):
    """Bytes that wait in memory, compressed."""

    packed: bytes

    def read(self) -> bytes:
        return zlib.decompress(self.packed)


class WaitingFile(msgspec.Struct, frozen=True):
    """A buffered file that may turn out to be a note."""

    path: str
    content: HeldText
    modified_ms: int = 0


class Conversion:
    """The state that the converters of one import share."""

    def __init__(self, known: KnownNotes, keep: KeepFile) -> None:
        self._known, self._keep = known, keep
        self._room_bytes, self._room = _MAX_HELD_BYTES, MAX_WAITING
        self.held: dict[str, WaitingFile] = {}
        """Buffered files by path. A converter removes the files that it has read."""
        self.files: dict[str, KeptFile] = {}
        """The attachments by path. They get their nodes after the notes."""
        self.omitted = Counter[
            Literal["trash", "encrypted", "files", "links", "addresses", "objects"]
        ]()
        self.unconverted = Unconverted()

    def hold(self, content: bytes) -> HeldText:
        """Buffer a text, compressed; raise `RefusedError` if the buffer is full."""
        packed = zlib.compress(content, _FASTEST)
        self._reserve(len(packed))
        return HeldText(packed)

    def _reserve(self, size: int) -> None:
        self._room, self._room_bytes = self._room - 1, self._room_bytes - size
        if self._room < 0 or self._room_bytes < 0:
            raise RefusedError(
                Message(
                    "import.too_much_text",
                    "The export has more than one import can hold in memory. Export it"
                    " in several parts.",
                )
            )

    def store(self, path: str, chunks: Iterable[bytes]) -> None:
        """Store an attachment, or raise `InvalidError`."""
        self._reserve(len(path))
        metadata = {}
        if self._known.is_source:
            likely = self._known.hashes.get(unicodedata.normalize("NFC", path), "")
            metadata = self._keep(chunks, media_type_of(path), likely)
        self.files[path] = KeptFile(path, metadata)

    def store_embedded(self, name: str, media_type: str, content: bytes) -> str:
        """Store a file that was inside a note; return its path, which is stable."""
        digest = hashlib.sha256(content).hexdigest()[:12]
        path = f"{ATTACHMENTS}/{digest}/{attachment_name(name, media_type)}"
        if path not in self.files:
            self.store(path, _chunks(content))
        return path

    def move(self, path: str, to: str) -> str:
        """Give an attachment another path if that is free; return its path."""
        if to in self.files:
            return path
        self.files[to] = KeptFile(to, self.files.pop(path).metadata)
        return to

    def remarks(self) -> Iterator[str]:
        """Yield a remark on each kind of thing that was left out."""
        if count := self.omitted["trash"]:
            yield Message(
                "import.trashed_notes",
                "Notes in the trash of the other app, which were skipped: {count:,}.",
                count=count,
            )
        if count := self.omitted["encrypted"]:
            yield Message(
                "import.encrypted_passages",
                "Encrypted notes or passages, which were left out: {count:,}. Decrypt"
                " them in the other app, then export and import again.",
                count=count,
            )
        if count := self.omitted["files"]:
            yield Message(
                "import.absent_files",
                "Attachments that notes name, but the export lacks: {count:,}.",
                count=count,
            )
        if count := self.omitted["links"]:
            yield Message(
                "import.unresolved_links",
                "Links to notes that could not be found in the export: {count:,}. They"
                " keep their address. Import all notebooks together to connect them.",
                count=count,
            )
        if count := self.omitted["addresses"]:
            yield Message(
                "import.dropped_addresses",
                "Links and images that point into an unknown website, and lost their"
                " address: {count:,}.",
                count=count,
            )
        if count := self.omitted["objects"]:
            yield Message(
                "import.dropped_objects",
                "Drawings and form fields, which were left out or became plain text:"
                " {count:,}.",
                count=count,
            )
        yield from self.unconverted.remarks()
        if self.files and not self._known.is_source:
            yield Message(
                "import.unnamed_source",
                "Attachments that were left out: {count:,}. To import them, name the"
                " file with 'file' or 'source'.",
                count=len(self.files),
            )


def damaged_note(path: str) -> RecordFailure:
    """Return the failure for an exported note that cannot be parsed."""
    detail = Message("import.damaged_note", "it is damaged, and was skipped")
    return RecordFailure(path, detail)


def attachment_name(name: str, media_type: str) -> str:
    """Return a file name that all systems and links allow, with a suffix."""
    stem, suffix = posixpath.splitext(name.strip())
    if not suffix[1:].isalnum() or len(suffix) > _MAX_SUFFIX:
        stem, suffix = name, mimetypes.guess_extension(media_type) or ".bin"
    if suffix.lower() == ".md":  # it would be taken for a note
        suffix += ".txt"
    return (label_name(stem) or "file") + suffix


def _chunks(content: bytes, size: int = 1024 * 1024) -> Iterator[bytes]:
    return (content[at : at + size] for at in range(0, len(content), size))
