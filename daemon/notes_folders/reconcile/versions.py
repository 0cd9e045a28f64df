"""Orders the versions of an attachment by version vectors.

Of two descriptions that were written apart the graph keeps one. A folder that has the
other file sees by the vectors that it was not replaced on purpose. Specification:
docs/protocol/files.md.
"""

from collections.abc import Iterable
from enum import Enum, auto
from typing import Final, TypeAlias

import msgspec

from crdt.graph.replaced_files import first_version, is_known
from crdt.store.sources.notes_folders import BaselineEntry
from daemon.attachments.described import MAX_COUNTER, DescribedFile
from daemon.notes_folders.reconcile.states import FileNow

FileVersion: TypeAlias = dict[str, int]
_HASH_BYTES: Final = 32
_MOST_COUNTERS: Final = 64
"""Without the oldest ones, a file may get a needless conflict copy."""


class FileOrder(Enum):
    """How a file relates to the one that its node describes."""

    SAME = auto()
    NEWER = auto()
    OLDER = auto()
    CONCURRENT = auto()


def version_of(file: DescribedFile) -> FileVersion:
    """Return the version of a description; a first one is named by its hash."""
    return file.version or first_version(file.hash)


def encode_state(digest: bytes, version: FileVersion | None = None) -> bytes:
    """Return the state of an attachment. Every version replaces an empty one."""
    if version is None:
        version = first_version(digest.hex())
    return digest + msgspec.msgpack.encode(version, order="deterministic")


def state_of_file(file: DescribedFile) -> bytes:
    """Return the state of a node with this description."""
    return encode_state(bytes.fromhex(file.hash), version_of(file))


def decode_version(state: bytes) -> FileVersion:
    """Return the version in a state."""
    return msgspec.msgpack.decode(state[_HASH_BYTES:], type=FileVersion)


def version_in(entry: BaselineEntry) -> FileVersion:
    """Return the version that a file had in the baseline."""
    return decode_version(entry.state or encode_state(entry.digest))


def descends(later: FileVersion, earlier: FileVersion) -> bool:
    """Whether a version is another one, or was written in its knowledge."""
    return all(later.get(name, -1) >= count for name, count in earlier.items())


def successor(versions: Iterable[FileVersion], folder: str, now_ms: int) -> FileVersion:
    """Return the version that a folder writes after some others.

    A counter is at least the time, so it grows even if a writer has dropped the vector.
    """
    counters = sorted((n, name) for each in versions for name, n in each.items())
    joined = {name: count for count, name in counters}
    own = max(joined.pop(folder, 0) + 1, now_ms)
    newest = sorted(joined, key=joined.__getitem__)[1 - _MOST_COUNTERS :]
    return {name: joined[name] for name in newest} | {folder: min(own, MAX_COUNTER)}


def supersedes(file: DescribedFile, digest: bytes, version: FileVersion) -> bool:
    """Whether the author of a description knew a file. 0.6.0 writes only `before`."""
    if file.hash == digest.hex() or is_known(digest.hex(), file.before):
        return True
    return version_of(file) != version and descends(version_of(file), version)


def had_file(file: DescribedFile, digest: bytes) -> bool:
    """Whether a file of unknown origin is known to be a version of an attachment."""
    return supersedes(file, digest, decode_version(encode_state(digest)))


def has_more(entry: BaselineEntry, file: DescribedFile) -> bool:
    """Whether an unchanged file has something that its node lacks."""
    if file.hash == entry.digest.hex():
        return 0 <= entry.file.size != file.size  # 0.6.0 could mix two descriptions
    return entry.file.size != 0 and not supersedes(
        file, entry.digest, version_in(entry)
    )


def order_of(
    entry: BaselineEntry | None, found: FileNow, file: DescribedFile | None
) -> FileOrder:
    """Compare a file on the disk with the description of a visible node."""
    if file is None:
        return FileOrder.NEWER
    if file.hash == found.digest.hex():
        return FileOrder.SAME if file.size == found.mark.size else FileOrder.NEWER
    if entry is None:
        is_older = had_file(file, found.digest)
    elif entry.digest.hex() == file.hash:
        return FileOrder.NEWER
    else:
        is_older = entry.digest == found.digest and not has_more(entry, file)
    return FileOrder.OLDER if is_older or not found.mark.size else FileOrder.CONCURRENT
