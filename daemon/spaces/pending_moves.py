"""Carries out a move of files between spaces, so that it survives a crash or full disk.

Rules of this file:

1. Attachments are copied first. If that fails, no note has changed its readers.
2. The other steps are stored before they are made, and the coordinator finishes them.
3. Once moving a file has failed, no further file changes its readers unasked.

This module loads the Markdown parser, so it is imported on first use.
"""

import asyncio
from collections.abc import Sequence
from typing import Final

from crdt.errors import ConflictError, FractalityError
from crdt.store.space_state import PendingMove
from daemon.notes.folders.crossing import move_files, relink
from daemon.spaces.open_space import RunningSpace
from daemon.spaces.person import PersonSpaces
from daemon.spaces.sharing import Crossing, await_scans
from daemon.system.attention import Attention
from fractality_client.messages import Message, message_of

_MOVE_AGAIN: Final = Message("move.stayed.fix", "Move them again, if they should move.")


async def carry_out(
    person: PersonSpaces, plan: Crossing, spaces: Sequence[RunningSpace]
) -> None:
    """Copy, move and relink the files of a plan. Reconciliation must be locked.

    Raises `ConflictError`, which says what was done.
    """
    move = await asyncio.to_thread(plan.vault.steps, plan.moves, plan.copies)
    try:
        await asyncio.to_thread(plan.vault.copy, plan.copies)
    except FractalityError as error:
        message = Message(
            "move.not_copied",
            "Not all embedded attachments could be copied, so no note was moved or"
            " newly shared. {reason}",
            reason=message_of(error),
        )
        raise ConflictError(message) from error
    person.state.moves.append(move)
    try:
        await person.save()
    except FractalityError:
        person.state.moves.remove(move)
        raise
    found = [await _move(move, is_resumed=False)]
    await await_scans(spaces)
    found.append(await _relink(person, move))
    await await_scans(spaces)
    if problem := next(filter(None, found), None):
        message = Message(
            "move.unfinished",
            "The move is not complete: {reason}",
            reason=problem.cause,
        )
        raise ConflictError(message)


async def resume(
    person: PersonSpaces, waiting: list[Attention], stayed: list[Attention]
) -> None:
    """Finish the pending moves of notes between spaces.

    Moves that must wait are added to `waiting`, and files that stay to `stayed`.
    """
    for move in [*person.state.moves]:
        if move.files:
            stayed += filter(None, [await _move(move, is_resumed=True)])
            await await_scans([person.personal, *person.spaces.opened])
        waiting += filter(None, [await _relink(person, move)])


async def _move(move: PendingMove, *, is_resumed: bool) -> Attention | None:
    """Move the files that can be moved, and give up the others."""
    total = len(move.files)
    reason: str = Message("move.interrupted", "They changed after an interruption.")
    try:
        await asyncio.to_thread(move_files, move, is_resumed=is_resumed)
    except FractalityError as error:
        reason = message_of(error)
    left, move.files = move.files, {}
    if not left:
        return None
    for to, _ in left.values():
        move.links.pop(to, None)
    cause = Message(
        "move.stayed",
        "{count} of {total} files were not moved, such as {name}. {reason}",
        count=len(left),
        total=total,
        name=min(left),
        reason=reason,
    )
    return Attention("notice", "notes_folder", move.vault, cause, _MOVE_AGAIN)


async def _relink(person: PersonSpaces, move: PendingMove) -> Attention | None:
    try:
        if move.vault in person.personal.notes_folders.paths:
            await asyncio.to_thread(relink, move)
    except FractalityError as error:
        cause = Message(
            "move.not_relinked",
            "the files are in place, but the embeds in {count} of them, such as {name},"
            " are updated only later. {reason}",
            count=len(move.links),
            name=min(move.links, default=""),
            reason=message_of(error),
        )
        return Attention("waiting", "notes_folder", move.vault, cause)
    person.state.moves.remove(move)
    return None
