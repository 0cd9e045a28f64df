"""Recognises a notes folder that was moved, or removed and added again."""

from collections.abc import Iterable

from msgspec.structs import replace

from crdt.store.sources.notes_folders import NotesFolder
from daemon.notes.folders.ledger.ledger_file import has_ledger


def former_folder(path: str, stored: Iterable[NotesFolder]) -> NotesFolder | None:
    """Return the stored folder whose ledger is now at `path`. This blocks."""
    for each in stored:
        is_free = each.is_removed or not has_ledger(each.path, each.mark)
        if is_free and not each.is_restored and has_ledger(path, each.mark):
            return each
    return None


def continuing(former: NotesFolder, added: NotesFolder) -> NotesFolder:
    """Return the settings of a folder that is `added` in place of a `former` one.

    A moved folder keeps its options, and gains the new ones.
    """
    kept = replace(
        added,
        mark=former.mark,
        is_founding=former.is_founding,
        backup_ms=former.backup_ms,
        added_ms=former.added_ms,
        shared_paths=former.shared_paths,
        inner_mounts=former.inner_mounts,
    )
    if former.is_removed:
        return kept
    settings, plugins = (
        former if is_on else added
        for is_on in (former.syncs_settings, former.syncs_plugins)
    )
    return replace(
        kept,
        restores_missing=former.restores_missing,
        has_new_thoughts=former.has_new_thoughts or added.has_new_thoughts,
        syncs_settings=settings.syncs_settings,
        settings_since_ms=settings.settings_since_ms,
        syncs_plugins=plugins.syncs_plugins,
        plugins_since_ms=plugins.plugins_since_ms,
    )
