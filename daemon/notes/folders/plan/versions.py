"""Orders the versions of an attachment by version vectors.

Of two concurrent descriptions, the graph keeps one. A folder that has the other file
sees from the vectors that it was not replaced on purpose. Specification:
docs/protocol/files.md.
"""

from collections.abc import Iterable
from enum import Enum, auto
from typing import Final

import msgspec

from crdt.graph.replaced_files import first_version, is_known
from crdt.store.sources.notes_folders import BaselineEntry
from daemon.attachments.described import MAX_COUNTER, DescribedFile
from daemon.notes.folders.plan.states import FileNow

type FileVersion = dict[str, int]
_HASH_BYTES: Final = 32
_MOST_COUNTERS: Final = 64
"""The most counters in a version vector. Dropping the oldest may cause a needless
conflict copy.
"""
_OPTED_IN: Final = "since/"
"""The prefix of a counter in an editor file's first version that records when a folder
opted in. It decides precedence, and does not order versions.
"""
_BROUGHT: Final = f"{_OPTED_IN}had/"
"""Replaces `_OPTED_IN` if the folder already had the file when it opted in."""


class FileOrder(Enum):
    """The causal order of a file on disk relative to its node's version."""

    SAME = auto()
    NEWER = auto()
    OLDER = auto()
    CONCURRENT = auto()


def version_of(file: DescribedFile) -> FileVersion:
    """Return a file's version vector; a first version is derived from its hash."""
    return file.version or first_version(file.hash)


def encode_state(digest: bytes, version: FileVersion | None = None) -> bytes:
    """Encode an attachment's hash and version for the baseline. Any version supersedes
    an empty one.
    """
    if version is None:
        version = first_version(digest.hex())
    return digest + msgspec.msgpack.encode(version, order="deterministic")


def state_of_file(file: DescribedFile) -> bytes:
    """Encode the hash and version of a described file for the baseline."""
    return encode_state(bytes.fromhex(file.hash), version_of(file))


def decode_version(state: bytes) -> FileVersion:
    """Return the version vector in the result of `encode_state`."""
    return msgspec.msgpack.decode(state[_HASH_BYTES:], type=FileVersion)


def version_in(entry: BaselineEntry) -> FileVersion:
    """Return the version that a file had in the baseline."""
    return decode_version(entry.state or encode_state(entry.digest))


def descends(later: FileVersion, earlier: FileVersion) -> bool:
    """Whether `later` equals `earlier` or causally follows it."""
    return all(later.get(name, -1) >= n for name, n in _writes(earlier).items())


def joined(*versions: FileVersion) -> FileVersion:
    """Return the least upper bound of version vectors."""
    counters = sorted((n, name) for each in versions for name, n in each.items())
    return {name: count for count, name in counters}


def successor(versions: Iterable[FileVersion], folder: str, now_ms: int) -> FileVersion:
    """Return the version vector for a folder's write that follows `versions`.

    A counter is at least the time, so it grows even if a writer has dropped the vector.
    """
    known = joined(*versions)
    own = max(known.pop(folder, 0) + 1, now_ms)
    newest = sorted(known, key=known.__getitem__)[1 - _MOST_COUNTERS :]
    return {name: known[name] for name in newest} | {folder: min(own, MAX_COUNTER)}


def last_writer(version: FileVersion) -> str:
    """Return the writer with the highest counter in a version vector, or ""."""
    return max(joined(_writes(version)), key=version.__getitem__, default="")


def opted_in(folder: str, since_ms: int, file_ms: int) -> FileVersion:
    """Return a version vector entry that records when `folder` opted in to editor
    files, and whether the file (modified at `file_ms`) existed by then.
    """
    prefix = _BROUGHT if file_ms <= since_ms else _OPTED_IN
    return {prefix + folder: since_ms} if since_ms else {}


def began(version: FileVersion) -> tuple[int, bool]:
    """Return when the first folder opted in to a file, and whether it already had the
    file.

    The time is 0 if it is not known.
    """
    found = (
        (count, name.startswith(_BROUGHT))
        for name, count in version.items()
        if name.startswith(_OPTED_IN)
    )
    return min(found, default=(0, False))


def _writes(version: FileVersion) -> FileVersion:
    return {name: n for name, n in version.items() if not name.startswith(_OPTED_IN)}


def supersedes(file: DescribedFile, digest: bytes, version: FileVersion) -> bool:
    """Whether the described `file` equals or supersedes the file version (`digest`,
    `version`).

    A hash in `before` does not show that: the version may have returned to earlier
    bytes. It counts only if the vectors cannot be compared: one may be missing.
    """
    theirs = version_of(file)
    if file.hash == digest.hex() or (theirs != version and descends(theirs, version)):
        return True
    is_comparable = theirs != version and any(
        name in theirs for name, count in version.items() if count == 0
    )
    return not is_comparable and is_known(digest.hex(), file.before)


def had_file(file: DescribedFile, digest: bytes) -> bool:
    """Whether `digest` matches an attachment's current or known earlier content."""
    return supersedes(file, digest, first_version(digest.hex()))


def has_more(entry: BaselineEntry, file: DescribedFile) -> bool:
    """Whether a file that matches its baseline has changes that its node lacks."""
    if file.hash == entry.digest.hex():
        return 0 <= entry.file.size != file.size  # two descriptions were mixed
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
