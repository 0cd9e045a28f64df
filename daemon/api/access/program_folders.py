"""Finds the folders that a program was granted, but cannot use."""

from collections.abc import Iterator
from functools import partial

from crdt.graph.scope import NodeScope
from crdt.read_model.moved_notes import moved_nodes
from crdt.read_model.origins import has_folder
from crdt.store.database import Connection
from crdt.store.programs import Program
from daemon.api.service import ScopedService
from daemon.system.attention import Attention
from fractality_client.messages import Message


def shared_folders(service: ScopedService) -> list[str]:
    """Return the paths at which shared spaces lie in the notes folders of a space."""
    records = () if service.is_shared else service.coordinator.person.folders
    return [f"{each.vault}/{each.path}" for each in records]


async def lost_folders(service: ScopedService, program: Program) -> list[Attention]:
    """Return a notice for each folder of a program that is missing, or was shared."""
    if not program.scope.folders:
        return []
    find = partial(_notices, program, shared_folders(service))
    return await service.read(lambda e: e.in_snapshot(lambda store: [*find(store)]))


def _notices(
    program: Program, shared: list[str], store: Connection
) -> Iterator[Attention]:
    for folder in program.scope.folders:
        if any(_is_within(folder, each) for each in shared):
            yield _shared(program, folder)
        elif not has_folder(store, folder):
            yield _missing(program, folder)
    inner = [e for e in shared if program.scope.covers(e.rpartition("/")[0])]
    # A program that was added after the sharing has lost nothing.
    taken = [
        node
        for node in (moved_nodes(store) if inner else ())
        if (node.deleted_ms or 0) >= program.created_ms and program.scope.has(node)
    ]
    for folder in inner:
        if any(map(NodeScope(folders=(folder,)).has, taken)):
            yield _shared(program, folder)


def _is_within(folder: str, outer: str) -> bool:
    return f"{folder}/".startswith(f"{outer}/")


def _missing(program: Program, folder: str) -> Attention:
    cause = Message(
        "attention.program_folder_missing",
        "this program's folder {folder} does not exist, so it sees no notes there",
        folder=folder,
    )
    fix = Message(
        "attention.program_folder_missing.fix",
        "Create the folder. If it has another name, remove the program and add it"
        " again with that name.",
    )
    return Attention("notice", "program", program.name, cause, fix)


def _shared(program: Program, folder: str) -> Attention:
    cause = Message(
        "attention.program_folder_shared",
        "{folder} is in a shared space now, so this program no longer sees its notes",
        folder=folder,
    )
    fix = Message(
        "attention.program_folder_shared.fix",
        "To let it use them, add a program in that space. To end this notice, remove"
        " the program and add it again with the folders that it still has.",
    )
    return Attention("notice", "program", program.name, cause, fix)
