"""Gives the sync cycle of a folder access to the person's other spaces."""

import asyncio
from collections.abc import Callable, Coroutine, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from typing import Any, Final, Protocol

from crdt.errors import StoreError
from crdt.graph.moves import PERSONAL
from crdt.graph.records import Node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import NotesFolder
from daemon.notes.folders.graph.twins import baseline_of
from daemon.notes.folders.in_owner import InOwner
from daemon.notes.folders.kept_folder import KeptFolder
from daemon.notes.folders.scan.vault_scan import KeptSave, Neighbour, SaveOutcome
from fractality_client.messages import Message

_CLOSED: Final = Message("space.store_failed", "Its store has failed.")
type ForwardInLoop = Callable[
    [str, Node, Sequence[bytes], bytes], Coroutine[Any, Any, SaveOutcome]
]
"""`OtherSpaces.forward_save` in the event loop. It first takes the node's space."""


class _SpaceFolders(Protocol):
    """The members of `NotesFolders` that are used here."""

    forward_save: ForwardInLoop | None
    are_spaces_settled: Callable[[], bool]

    @property
    def space(self) -> str | None: ...

    @property
    def other_spaces(self) -> Callable[[], Sequence[_SpaceFolders]]: ...

    def running(self) -> list[tuple[NotesFolder, KeptFolder | None]]: ...

    def in_owner[Answer](self, task: Callable[[Replica], Answer]) -> Answer: ...


class OpenSpaces:
    """The `OtherSpaces` of one space's folders."""

    def __init__(self, own: _SpaceFolders, loop: asyncio.AbstractEventLoop) -> None:
        self._own, self._loop = own, loop

    def are_settled(self) -> bool:
        return self._own.are_spaces_settled()

    def neighbours(self) -> list[Neighbour]:
        return [
            Neighbour(
                folder.path,
                space.space or PERSONAL,
                folder.source,
                partial(_synced, space, folder.path),
                kept.cycle.activity if kept else None,
            )
            for space in self._own.other_spaces()
            for folder, kept in space.running()
        ]

    def readers(self) -> dict[str, InOwner]:
        others = self._own.other_spaces()
        return {each.space or PERSONAL: partial(_in_owner, each) for each in others}

    def forward_save(
        self, node: Node, versions: Sequence[bytes], saved: bytes
    ) -> SaveOutcome:
        if (forward := self._own.forward_save) is None:
            return KeptSave.NEW
        asked = forward(self._own.space or PERSONAL, node, versions, saved)
        with _closing():
            return asyncio.run_coroutine_threadsafe(asked, self._loop).result()


@contextmanager
def _closing() -> Iterator[None]:
    """Raise `StoreError` if another space closes, and so takes no more work."""
    try:
        yield
    except RuntimeError as error:
        raise StoreError(_CLOSED) from error


def _synced(space: _SpaceFolders, path: str) -> set[str]:
    return {each.path for each in _in_owner(space, partial(baseline_of, folder=path))}


def _in_owner[Answer](
    space: _SpaceFolders, task: Callable[[Replica], Answer]
) -> Answer:
    with _closing():
        return space.in_owner(task)
