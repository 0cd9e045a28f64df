"""Plans the exchange of attachments through a place that keeps them: a box or a folder.

Specification: docs/protocol/files.md, "By a relay", and docs/protocol/folder.md. A
device says what it lacks, takes that as soon as it is there, leaves what others lack,
and removes what nobody lacks. How files are named and sealed is up to the place.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from typing import Final

import msgspec

from transport.file_sync.fetching import WantedFile
from transport.file_sync.frames import MAX_TOLD, FileHash

MAX_LEFT_BYTES: Final = 64 * 1024 * 1024
"""Larger files wait for a link."""
ROOM_BYTES: Final = 256 * 1024 * 1024
"""A device asks for so much at a time, and a folder holds no more: clouds have little
room."""


class FileNeeds(msgspec.Struct, frozen=True):
    """Who lacks which files, as far as this device knows."""

    lacking: Collection[WantedFile]
    """Files that shall be here, and that no linked device can give."""
    wished: Sequence[FileHash]
    """Files that other devices ask for at the place."""
    awaited: Sequence[FileHash] = ()
    """Files that are left without being asked for."""
    elsewhere: Collection[FileHash] = ()
    """Files that a device lacks, but for which nothing has to be left."""


class FilePlan(msgspec.Struct, frozen=True):
    """What this device does at a place now."""

    ask: tuple[FileHash, ...]
    take: Sequence[WantedFile]
    leave: Mapping[FileHash, int]
    """Files that shall be there, with their sizes, the most urgent first."""
    keep: frozenset[FileHash]
    """All other files are removed from the place."""


def plan_files(
    needs: FileNeeds,
    held_size: Callable[[FileHash], int | None],
    is_there: Callable[[WantedFile], bool],
) -> FilePlan:
    """Return what to do.

    `held_size` returns None for a file that is not whole on this device. `is_there`
    says whether all of a file is at the place.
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


def files_to_ask(lacking: Iterable[WantedFile]) -> tuple[FileHash, ...]:
    """Return as many files as a place has room for, the smallest first."""
    files: list[FileHash] = []
    room = ROOM_BYTES
    for size, file in sorted((each.size, each.hash) for each in lacking):
        room -= size
        if len(files) == MAX_TOLD or size > MAX_LEFT_BYTES or room < 0:
            break
        files.append(file)
    return tuple(files)
