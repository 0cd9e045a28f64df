"""The editor's settings and plugins: copied like attachments, but they are no nodes."""

from daemon.notes_folders.disk.errors import (
    CHANGED,
    NO_NAME_FOR_COPY,
    BlockedFileError,
    NameRefusedError,
    NoteChangedError,
)
from daemon.notes_folders.graph.file_contents import StoredAttachment
from daemon.notes_folders.kinds.attachments import AttachmentHandler
from daemon.notes_folders.note_paths import second_version


class EditorFileHandler(AttachmentHandler):
    """The `FileHandler` of these files."""

    def _resolve(self, stored: StoredAttachment) -> StoredAttachment:
        """Let the file make way as a conflict copy, which stays on this device."""
        copy = second_version(stored.path, stored.digest)
        while self._disk.has(copy):
            copy = second_version(copy, stored.digest)
        try:
            self._disk.move(stored.path, copy, stored.mark)
        except NameRefusedError as error:
            raise BlockedFileError(NO_NAME_FOR_COPY) from error
        raise NoteChangedError(CHANGED)
