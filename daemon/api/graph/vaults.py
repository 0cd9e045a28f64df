"""Finds the spaces of a vault that a caller sees, and maintains links between them.

Rule: a program sees only its own space, and a phone only the spaces granted to it. The
note parsers are slow to import, so they load only if a vault has a shared folder.
"""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from pathlib import Path, PurePath
from typing import TYPE_CHECKING

from crdt.graph.origin import Origin
from crdt.ids import NodeKey
from crdt.store.phones import Phone
from crdt.unicode_forms import normalized
from daemon.api.routing import ScopedCall
from daemon.api.service import ScopedService, Service
from daemon.notes.link_tracking.vault_parts import VaultPart
from daemon.spaces.open_space import vault_around

if TYPE_CHECKING:
    from daemon.notes.link_tracking.vault_links import VaultLinks
    from daemon.notes.link_tracking.vault_moves import MovedFile
    from daemon.notes.link_tracking.vault_names import PartFile
    from daemon.notes.links.source_names import ForeignFile


def reached_spaces(call: ScopedCall) -> dict[str, ScopedService]:
    """Return the open spaces that a caller may use, by their ids."""
    service, holder = call.service, call.holder
    if not isinstance(service, Service):  # a program has one space
        return {service.space: service}
    return {
        each.space: each
        for each in (service.personal or service).covered_spaces()
        if not isinstance(holder, Phone)
        or not each.is_shared
        or each.space in holder.spaces
    }


def tree_path(service: ScopedService, name: str) -> str:
    """Return a path in a notes folder on this disk as `source/item`; else `name`."""
    path = PurePath(name)
    for folder in service.notes_folders.reports():
        if path.is_relative_to(folder.path):
            name = PurePath(folder.source, path.relative_to(folder.path)).as_posix()
    return name


def shared_parts(call: ScopedCall) -> list[VaultPart]:
    """Return the folders of shared spaces in vaults, as far as a caller sees them."""
    return _shared_parts(call.service, reached_spaces(call))


def _shared_parts(
    service: ScopedService, spaces: Mapping[str, ScopedService]
) -> list[VaultPart]:
    personal = service.coordinator.person.personal
    if personal.space not in spaces:
        return []
    found = {
        (each.space, each.source): VaultPart(
            each.space, each.source, each.vault, each.path
        )
        for each in service.coordinator.person.folders
        if each.space in spaces
    }
    # The disk is ahead of the records.
    for space in (each for each in spaces.values() if each.is_shared):
        for folder in space.notes_folders.reports():
            if (vault := vault_around(personal, Path(folder.path))) is not None:
                path = Path(folder.path).relative_to(vault.path).as_posix()
                found[space.space, folder.source] = VaultPart(
                    space.space, folder.source, vault.source, normalized("NFC", path)
                )
    return [*found.values()]


def attachment_folder(call: ScopedCall, note: Origin) -> str:
    """Return the folder in a shared note's source that its vault wants for attachments.

    It is empty if the vault's setting leads out of the shared folder.
    """
    from daemon.notes.moving.places import NewFilePlaces

    personal = call.service.personal
    for part in shared_parts(call):
        if personal and (part.space, part.source) == (call.service.space, note.source):
            places, top = NewFilePlaces(personal.settings_view), f"{part.path}/"
            folder = places.wanted_folder("attachments", part.vault, top + note.item)
            return folder.removeprefix(top) if folder.startswith(top) else ""
    return ""


def vault_links(call: ScopedCall) -> VaultLinks | None:
    """Return a link resolver across spaces for the vaults of the request's space; None
    if none of them has a shared folder.
    """
    return _vault_links(call.service, reached_spaces(call))


def _vault_links(
    service: ScopedService, spaces: Mapping[str, ScopedService]
) -> VaultLinks | None:
    shared, personal = _shared_parts(service, spaces), service.personal or service
    vaults = {e.vault for e in shared if service.space in (e.space, personal.space)}
    if not vaults:
        return None
    from daemon.notes.link_tracking.vault_links import VaultLinks

    parts = [VaultPart(personal.space, each, each) for each in sorted(vaults)]
    parts += (each for each in shared if each.vault in vaults)
    readers = {space: e.link_reader for space, e in spaces.items()}
    return VaultLinks(parts, readers)


async def foreign_files(call: ScopedCall) -> list[ForeignFile]:
    """Return the files in shared folders that can affect links in a personal move.

    A shared space gets none: its links must keep their meaning for all members.
    """
    vault = None if call.service.is_shared else vault_links(call)
    if vault is None:
        return []
    spaces = {each.space for each in vault.parts if each.path}
    return [
        e.in_vault() for space in sorted(spaces) for e in await vault.all_files(space)
    ]


async def keeping_links[Result](
    call: ScopedCall, change: Callable[[], Awaitable[Result]]
) -> tuple[Result, int]:
    """Make a change that may move or add shared files, and update personal links.

    Returns its result, and how many personal nodes were changed.
    """
    vault = vault_links(call) if call.service.is_shared else None
    if vault is None:
        return await change(), 0
    from daemon.notes.link_tracking.vault_moves import moved_files

    before = await vault.all_files(call.service.space)
    result = await change()
    after, known = await vault.all_files(call.service.space), {e.node for e in before}
    moves, new = moved_files(before, after), [e for e in after if e.node not in known]
    return result, await update_personal_links(call.service, vault, moves, new)


async def admit_newcomers(service: Service, keys: Sequence[NodeKey]) -> None:
    """Keep notes that got their paths in a space from taking personal links that lead
    to other spaces.
    """
    spaces = (service.personal or service).covered_spaces()
    if (vault := _vault_links(service, {e.space: e for e in spaces})) is not None:
        new = await vault.files((), keys)
        own = [each for each in new if each.part.space == service.space]
        await update_personal_links(service, vault, [], own)


async def update_personal_links(
    service: ScopedService,
    vault: VaultLinks,
    moves: list[MovedFile],
    new: Sequence[PartFile] = (),
) -> int:
    """Rewrite the links in personal notes that would lead elsewhere after the `moves`
    of shared files, or because of `new` shared files. Return how many notes changed.
    """
    from daemon.notes.link_tracking.vault_moves import follow_moves

    personal = service.personal or service
    if not (moves or new) or not isinstance(personal, Service):
        return 0
    if personal.owner.replica.is_read_only:
        return 0
    return await follow_moves(vault, moves, personal.space, personal.wikilinks, new)
