"""Canvases: attachments that are merged if two devices have changed them."""

from collections.abc import Sequence

from crdt.merging.canvas_merge import MAX_CANVAS_BYTES, is_canvas, merge_canvases
from crdt.merging.save_check import unseen_canvas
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
    earlier: Sequence[str],
) -> MergedFile | None:
    """Merge a canvas with its node's version `other`, and store the result; None if
    that fails or is not needed. Blocks.

    `bases` are the hashes of candidate merge bases; none if only the file has changed.
    `earlier` are those of the versions that a stale save may be based on.
    """
    if (second := store.held(stored.file.hash, MAX_CANVAS_BYTES)) is None:
        return None
    loaded = _loaded(store, stored, second, earlier)
    if (before := loaded or read_base(store, bases, other, MAX_CANVAS_BYTES)) is None:
        return None
    first = b"".join(checked_chunks(store, bytes.fromhex(other.hash)))
    if (merged := merge_canvases(before, first, second)) is None:
        return None
    if bases:
        return add_merge(store, stored.path, merged.content, merged.other)
    # The person may have deleted the card on purpose, so the save stays as it is.
    if merged.content == second:
        return None
    return add_merge(store, stored.path, second, merged.content)


def _loaded(
    store: FileBytes, stored: StoredAttachment, saved: bytes, earlier: Sequence[str]
) -> bytes | None:
    """Return the version on which a save is based, if that is an outdated one."""
    if stored.entry is None or not earlier:
        return None
    held = store.held(stored.entry.digest.hex(), MAX_CANVAS_BYTES)
    former = (store.held(each, MAX_CANVAS_BYTES) for each in earlier)
    return held and unseen_canvas(saved, held, [*filter(None, former)])
