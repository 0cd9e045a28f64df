"""Canvases: attachments that are merged if two devices have changed them."""

from collections.abc import Sequence

from crdt.merging.canvas_merge import MAX_CANVAS_BYTES, is_canvas, merge_canvases
from daemon.attachments.described import DescribedFile
from daemon.notes.folders.graph.file_contents import MergedFile, StoredAttachment
from daemon.notes.folders.kinds.file_bytes import (
    FileBytes,
    add_merge,
    checked_chunks,
    read_base,
)


def can_merge(stored: StoredAttachment, other: DescribedFile) -> bool:
    """Whether a file is a canvas, and both versions fit `MAX_CANVAS_BYTES`."""
    return (
        is_canvas(stored.path) and max(stored.file.size, other.size) <= MAX_CANVAS_BYTES
    )


def merge_stored(
    store: FileBytes,
    stored: StoredAttachment,
    bases: Sequence[str],
    other: DescribedFile,
) -> MergedFile | None:
    """Merge a canvas with its node's version `other`, and store the result; None if
    that fails. `bases` are the hashes of candidate merge bases. Blocks.
    """
    first = b"".join(checked_chunks(store, bytes.fromhex(other.hash)))
    before = read_base(store, bases, other, MAX_CANVAS_BYTES)
    second = store.held(stored.file.hash, MAX_CANVAS_BYTES)
    if before is None or second is None:
        return None
    if (merged := merge_canvases(before, first, second)) is None:
        return None
    return add_merge(store, stored.path, merged.content, merged.other)
