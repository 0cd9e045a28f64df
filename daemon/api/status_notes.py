"""Keeps the status note of each vault, and of each shared folder outside all vaults.

Rule: other programs may copy or publish a folder, so its status note shows only the
conflicts of its own files. That of a shared folder is only about its space.
"""

import asyncio
import logging
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Final

from crdt.errors import FractalityError
from crdt.graph.origin import Origin, origin_of
from daemon.api.attention import owner_attention
from daemon.api.attention_shapes import AttentionDocument
from daemon.api.service import Service
from daemon.api.unseen_changes import UnseenChanges
from daemon.core.faults import logged
from fractality_client.unseen import MentionDocument

if TYPE_CHECKING:
    from daemon.notes.folders.status_note import ListedConflict, ListedMention

logger = logging.getLogger(__name__)

_LOOK_SECONDS: Final = 3.0
_MOST_LISTED: Final = 100
_WAITING_MS: Final = 60_000
_OFFLINE_MS: Final = 24 * 3600 * 1000
"""The delay before an offline peer is listed. Devices are off most of the time, so
without it the status note would never disappear.
"""
_PEERS: Final = frozenset({"device", "relay", "shared_folder", "circle"})
_ADVICE: Final = frozenset({"attention.phrase", "attention.backup_same_disk"})
"""True of most new homes. A status note that is always there would alert nobody."""
_ELSEWHERE: Final = "Notes outside this folder have conflicts, which the web app shows."


class LastingEntries:
    """Filters out usually transient attention items until they have persisted."""

    def __init__(self) -> None:
        self._since: dict[tuple[object, ...], int] = {}

    def of(
        self, entries: Sequence[AttentionDocument], now_ms: int
    ) -> list[AttentionDocument]:
        """Return the attention items that have persisted long enough for the status
        note.
        """
        keys = [(e.space, e.level, e.kind, e.subject) for e in entries]
        self._since = {key: self._since.get(key, now_ms) for key in keys}
        return [
            entry
            for key, entry in zip(keys, entries, strict=True)
            if now_ms - self._since[key] > _delay_ms(entry)
            and _code(entry) not in _ADVICE
        ]


class _Mentions:
    """Reads the unseen mentions of a space again only after an event."""

    def __init__(self) -> None:
        self._read: dict[str, tuple[object, list[tuple[MentionDocument, Origin]]]] = {}

    async def within(
        self, spaces: Sequence[Service], vault: Path
    ) -> list[ListedMention]:
        """Return the mentions and replies in a vault's files."""
        from daemon.notes.folders.status_note import ListedMention

        found = []
        for space in spaces:
            folders = {e.source: Path(e.path) for e in space.notes_folders.reports()}
            for mention, origin in await self._of(space):
                folder = folders.get(origin.source)
                if folder and folder.is_relative_to(vault):
                    path = (folder / origin.item).relative_to(vault).as_posix()
                    found.append(ListedMention(mention.member, path, mention.line))
        return found[:_MOST_LISTED]

    async def _of(self, space: Service) -> list[tuple[MentionDocument, Origin]]:
        if space.personal is None:
            return []
        events = space.events.last, space.personal.events.last  # the latter has marks
        if space.space not in self._read or self._read[space.space][0] != events:
            self._read[space.space] = events, await UnseenChanges(space).mentions()
        return self._read[space.space][1]


def _delay_ms(entry: AttentionDocument) -> int:
    if entry.level in ("question", "problem") or entry.kind == "conflict":
        return 0  # from the second poll on: a renamed folder is briefly missing
    return _OFFLINE_MS if entry.kind in _PEERS else _WAITING_MS


async def keep_status_notes(service: Service, url: str) -> None:
    """Update the vaults' status notes until cancelled. `url` is the web
    app's address.
    """
    lasting, loop = LastingEntries(), asyncio.get_running_loop()
    mentions, is_failing = _Mentions(), False
    while True:
        await service.notes_folders.wants_status_note.wait()
        try:
            entries = await owner_attention(service)
            shown = lasting.of(entries, int(loop.time() * 1000))
            await _write(service, shown, mentions, url)
            is_failing = False
        except Exception as error:  # noqa: BLE001  # it must not end the daemon
            if not is_failing:
                logger.warning("could not update a status note: %s", logged(error))
            is_failing = True
        await asyncio.sleep(_LOOK_SECONDS)


async def _write(
    service: Service,
    entries: Sequence[AttentionDocument],
    mentions: _Mentions,
    url: str,
) -> None:
    from daemon.notes.folders import status_note

    vaults = [Path(each.path) for each in service.notes_folders.reports()]
    spaces = [*service.covered_spaces()]
    for space in spaces:
        is_shared = space.is_shared
        own = [e for e in entries if not is_shared or e.space == space.space]
        for folder in space.notes_folders.reports():
            if not folder.has_status_note or folder.is_paused or folder.is_missing:
                continue
            root = Path(folder.path)
            is_covered = is_shared and any(map(root.is_relative_to, vaults))
            shown = [] if is_covered else own
            problems = [
                status_note.ListedProblem(_title(each), each.cause, each.fix)
                for each in shown
                if not _is_conflict(each)
            ]
            covered = [space] if is_shared else spaces
            has_conflicts = any(map(_is_conflict, shown))
            conflicts = await _conflicts(covered, root) if has_conflicts else []
            lines = [] if is_covered else await mentions.within(covered, root)
            text = status_note.status_text(conflicts, problems, url, lines)
            with suppress(FractalityError):  # the folder itself reports disk errors
                await asyncio.to_thread(status_note.write_status, root, text)


def _is_conflict(entry: AttentionDocument) -> bool:
    return _code(entry) == "attention.conflict"


def _code(entry: AttentionDocument) -> str | None:
    return getattr(entry.cause, "code", None)


def _title(entry: AttentionDocument) -> str:
    subject = entry.subject or entry.kind.replace("_", " ").capitalize()
    return f"{entry.space_name}, {subject}" if entry.space_name else subject


async def _conflicts(spaces: Sequence[Service], vault: Path) -> list[ListedConflict]:
    """Return the conflicts in the vault, and one entry for all others."""
    from daemon.notes.folders.status_note import ListedConflict

    found, has_others = [], False
    for space in spaces:
        folders = {e.source: Path(e.path) for e in space.notes_folders.reports()}
        for each in await space.read(lambda e: e.conflicts(limit=_MOST_LISTED)):
            origin = origin_of(each.node)
            folder = folders.get(origin.source) if origin else None
            if origin and folder and folder.is_relative_to(vault):
                path = (folder / origin.item).relative_to(vault).as_posix()
                found.append(ListedConflict(path.removesuffix(".md"), path, each.sides))
            else:
                has_others = True
    return [*found, ListedConflict(_ELSEWHERE, None)] if has_others else found
