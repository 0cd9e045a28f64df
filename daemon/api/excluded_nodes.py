"""Finds the nodes of a space that are excluded files in the person's vaults."""

from crdt.ids import NodeKey
from crdt.read_model.node_lists import ChosenNodes
from crdt.read_model.origins import source_names
from daemon.api.service import ScopedService
from daemon.notes.moving.excluded_files import excluded_keys, has_filters, vault_filters


async def excluded_nodes(service: ScopedService) -> set[NodeKey]:
    """Return the nodes of excluded files, which rank last. In a shared folder, the
    enclosing vault's exclusions apply, too.
    """
    own, personal = service.settings_view, (service.personal or service).settings_view
    if not has_filters(own) and not has_filters(personal):
        return set()
    sources = await service.read(lambda reader: reader.in_snapshot(source_names))
    parts = [(each, vault_filters(own, each), "") for each in sources]
    parts += (
        (each.source, vault_filters(personal, each.vault), each.path)
        for each in service.coordinator.person.folders
        if each.space == service.space
    )
    return await service.read(
        lambda reader: reader.in_snapshot(
            lambda store: {key for each in parts for key in excluded_keys(store, *each)}
        )
    )


async def ranking_groups(service: ScopedService) -> list[list[ChosenNodes]]:
    """Return the search filters in ranking order: ordinary nodes, then any excluded
    files.
    """
    keys = await excluded_nodes(service)
    if not keys:
        return [[]]
    numbers = [*map(service.settings_view.index.keys.number, keys)]
    return [
        [ChosenNodes(numbers=numbers, is_inverted=True)],
        [ChosenNodes(numbers=numbers)],
    ]
