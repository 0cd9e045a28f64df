"""Reports the folders in a vault that are neither personal nor synced by a space.

Rule: a notes folder skips each subfolder with a marker. Unless a shared space syncs
that very folder, the person has to decide where its files belong.
"""

import asyncio
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from daemon.formats.folder_marker import MARKER_FILE, marked_space
from daemon.formats.ignore_rules import IGNORE_FILE
from daemon.spaces.open_space import RunningSpace, vault_around
from daemon.spaces.person import PersonSpaces
from daemon.system.attention import Attention
from fractality_client.messages import Message
from fractality_client.platform import quote

_DAMAGED: Final = Message(
    "attention.marker_damaged",
    "its file {name} is damaged or missing, so no space syncs it",
    name=MARKER_FILE,
)
_FOREIGN: Final = Message(
    "attention.marker_foreign",
    "it has the marker of a shared space that you are not in, so no space syncs it",
)


async def stray_folders(person: PersonSpaces, around: RunningSpace) -> list[Attention]:
    """Return the marked subfolders of a space's notes folders that nobody syncs."""
    opened = {each.space for each in person.spaces.opened}  # more may open meanwhile
    synced = {e for each in person.spaces.opened for e in each.notes_folders.paths}
    marked = [
        Path(folder.path, each)
        for folder in around.notes_folders.reports()
        for each in folder.marked
    ]
    strays = [each for each in marked if str(each) not in synced]
    if not strays:
        return []
    markers = await asyncio.to_thread(
        lambda: {e: marked_space(e) for e in strays if os.path.isdir(e)}
    )
    is_nested = around is not person.personal
    return [
        Attention(
            "problem",
            "notes_folder",
            str(path),
            _cause(person, space),
            _nested_fix(path) if is_nested else _fix(person, path, space),
        )
        for path, space in markers.items()
        # A space that is opening or closed has an entry of its own.
        if space is None or space not in person.spaces or space in opened
    ]


def missing_folders(person: PersonSpaces, space: RunningSpace) -> Iterator[Attention]:
    """Yield a question for each shared folder that is no longer in its vault."""
    for folder in space.notes_folders.reports():
        vault = vault_around(person.personal, Path(folder.path))
        if folder.is_missing and folder.cause and vault and not vault.is_missing:
            fix = Message(
                "attention.shared_missing.fix",
                "To share what is there now, or to get the files back into an empty"
                " folder: 'fractality space share {path} --to {id}'. If it was renamed,"
                " give its new path. To stop sharing it: 'fractality space unshare"
                " {path}'.",
                path=quote(folder.path),
                id=space.space,
            )
            yield Attention("question", "notes_folder", folder.path, folder.cause, fix)


def _cause(person: PersonSpaces, space: str | None) -> Message:
    if space is None:
        return _DAMAGED
    if space not in person.spaces and space not in person.records:
        return _FOREIGN
    return Message(
        "attention.marker_stray",
        "it is a copy or a leftover of a folder of {name}, so no space syncs it",
        name=person.space_name(space),
    )


def _fix(person: PersonSpaces, path: Path, space: str | None) -> Message:
    if space is not None and person.opened(space) is not None:
        return Message(
            "attention.marker_stray.fix",
            "To make its files personal: 'fractality space unshare {path}'. To share"
            " them: 'fractality space share {path} --to {id}'. Or delete the folder.",
            path=quote(str(path)),
            id=space,
        )
    return Message(
        "attention.marker_foreign.fix",
        "To make its files personal: 'fractality space unshare {path}'. Or delete the"
        " folder, or name it in {name}.",
        path=quote(str(path)),
        name=IGNORE_FILE,
    )


def _nested_fix(path: Path) -> Message:
    return Message(
        "attention.marker_nested.fix",
        "Move it out of the shared folder. To let all members read it instead, delete"
        " {marker}.",
        marker=str(path / MARKER_FILE),
    )
