"""Plans the exchange of attachments through a relay's mailbox or a transfer folder.

Specification: docs/protocol/files.md, "By a relay", and docs/protocol/folder.md. A
device lists its missing files, downloads them once available, uploads the files that
others lack, and removes the rest. Naming and encryption are up to the caller.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from typing import Final

import msgspec

from transport.file_sync.fetching import WantedFile
from transport.file_sync.frames import MAX_TOLD, FileHash

MAX_LEFT_BYTES: Final = 64 * 1024 * 1024
"""The largest file for a mailbox or folder; larger ones need a connection."""
ROOM_BYTES: Final = 256 * 1024 * 1024
"""The total size of attachments that a device requests at once, or that it keeps in a
transfer folder: cloud storage is scarce.
"""


class FileNeeds(msgspec.Struct, frozen=True):
    """Who lacks which files, as far as this device knows."""

    lacking: Collection[WantedFile]
    """Files that this device wants, and that no connected device can send."""
    wished: Sequence[FileHash]
    """Files that other devices request through the mailbox or folder."""
    awaited: Sequence[FileHash] = ()
    """Files to upload without a request."""
    elsewhere: Collection[FileHash] = ()
    """Files that a device lacks, but that need no upload."""


class FilePlan(msgspec.Struct, frozen=True):
    """The attachment transfers to make at a mailbox or transfer folder."""

    ask: tuple[FileHash, ...]
    take: Sequence[WantedFile]
    leave: Mapping[FileHash, int]
    """Files to upload, with their sizes, the most urgent first."""
    keep: frozenset[FileHash]
    """Files to retain in the mailbox or folder; all others are removed."""


def plan_files(
    needs: FileNeeds,
    held_size: Callable[[FileHash], int | None],
    is_there: Callable[[WantedFile], bool],
) -> FilePlan:
    """Plan the attachment transfers for one mailbox or transfer folder.

    `held_size` returns None for a file that is incomplete on this device. `is_there`
    returns whether the mailbox or folder has the whole file.
    """
    needed = (*needs.wished, *needs.awaited)
    sizes = ((file, held_size(file)) for file in needed)
    return FilePlan(
        ask=files_to_ask(needs.lacking),
        take=[f for f in needs.lacking if f.size <= MAX_LEFT_BYTES and is_there(f)],
        leave={
            f: size for f, size in sizes if size is not None and size <= MAX_LEFT_BYTES
        },
        keep=frozenset(needed).union(needs.elsewhere),
    )


def within_room(sizes: Mapping[FileHash, int]) -> dict[FileHash, int]:
    """Return the files that fit into `ROOM_BYTES`; earlier ones go first."""
    fitting, room = {}, ROOM_BYTES
    for file, size in sizes.items():
        if size <= room:
            fitting[file] = size
            room -= size
    return fitting


def files_to_ask(lacking: Iterable[WantedFile]) -> tuple[FileHash, ...]:
    """Return the files to request, the smallest first, up to `ROOM_BYTES` in total."""
    files: list[FileHash] = []
    room = ROOM_BYTES
    for size, file in sorted((each.size, each.hash) for each in lacking):
        room -= size
        if len(files) == MAX_TOLD or size > MAX_LEFT_BYTES or room < 0:
            break
        files.append(file)
    return tuple(files)
