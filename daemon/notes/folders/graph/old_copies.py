"""Pairs the files in an old copy of a folder with their nodes, so that deleted content
does not return.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial

from crdt.graph.opaque_keys import opaque_key
from crdt.graph.origin import (
    became,
    is_erased,
    is_mixture,
    item_in,
    item_tag,
    origin_of,
    was_moved,
)
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node, body_text
from crdt.read_model.origins import changed_here, item_key, item_keys
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import (
    UNMARKED,
    BaselineEntry,
    FileMark,
    content_digest,
)
from daemon.attachments.described import described_file
from daemon.formats.markdown.attachments import FILE_TYPE
from daemon.formats.markdown.notes import NOTE_TYPE, SUFFIX, is_note, key_of
from daemon.formats.tar import ArchivedFile
from daemon.notes.folders.disk.errors import NoteChangedError
from daemon.notes.folders.graph.first_meetings import former_owners, is_version_of
from daemon.notes.folders.graph.stale_saves import LATE_MS
from daemon.notes.folders.in_owner import InOwner, in_groups
from daemon.notes.folders.note_paths import item_at
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.plan.versions import had_file
from daemon.notes.imports.renames import BY_LINES, similar

type BasedFile = tuple[BaselineEntry, bytes | None]
"""The baseline entry of a note with its content, which is None if that is unknown."""


def based_file(node: Node, path: str, base: bytes | None) -> BasedFile:
    """Return a baseline entry that pairs a file with a node, and its merge base."""
    digest = b"" if base is None else content_digest(base)
    item = item_in(node.metadata) or item_at(path)
    return BaselineEntry(node.key, item, path, UNMARKED, digest, b""), base


def possible_nodes(
    in_owner: InOwner, source: str, paths: Collection[str]
) -> dict[str, list[NodeKey]]:
    """Return, by path, the nodes of which each file may be an old version, judging by
    names.

    The node that has the name now comes first. A node is left out if another file has
    its current name, unless the two nodes have swapped their names.
    """
    if not paths:
        return {}
    keys = in_owner(lambda each: each.read_store(partial(item_keys, source=source)))
    owners = defaultdict[str, list[NodeKey]](list)
    for group in in_groups([*keys.values()], 500):
        for tag, found in in_owner(partial(former_owners, keys=group)).items():
            owners[tag] += found
    present = {keys.get(item_at(path)): item_tag(item_at(path)) for path in paths}
    possible: dict[str, list[NodeKey]] = {}
    for path in paths:
        own, found = keys.get(item_at(path)), owners[item_tag(item_at(path))]
        nodes = [own] if own and (is_note(path) or own in found) else []
        nodes += (
            each
            for each in found
            if each not in present or (each != own and own in owners[present[each]])
        )
        if nodes:
            possible[path] = nodes
    return possible


def old_notes(
    in_owner: InOwner,
    possible: Mapping[str, list[NodeKey]],
    read: Callable[[Collection[str]], Mapping[str, Sequence[bytes]]],
    paired: Collection[NodeKey],
) -> Iterator[list[BasedFile]]:
    """Yield baseline entries for old copies of notes, which then sync as after a long
    pause.

    `read` returns the contents that files have and had, the newest first. The first one
    that a node had too is the base. Without any, a file belongs to the visible node
    that has its name, or that had it and has most of its lines. It then has no base.
    """
    taken = {*paired}

    def pair(
        replica: Replica, path: str, contents: Sequence[bytes]
    ) -> BasedFile | None:
        keys = (key for key in possible[path] if key not in taken)
        nodes = [
            e for key in keys if (e := any_node(replica, key)) and not is_mixture(e)
        ]
        for content in contents:
            for node in nodes:
                if is_version_of(
                    replica, node.key, ArchivedFile(item_at(path), content)
                ):
                    return based_file(node, path, content)
        for node in nodes[:1]:
            if node.deleted_ms is None and item_in(node.metadata) == item_at(path):
                return based_file(node, path, None)
        renamed = {e.key: e for e in nodes if e.deleted_ms is None}
        texts = {key: body_text(replica, key) for key in renamed}
        file = {path: contents[0].decode(errors="replace")}
        for key in similar(texts, file, BY_LINES):
            return based_file(renamed[key], path, None)
        return None

    def pair_all(
        replica: Replica, files: Mapping[str, Sequence[bytes]]
    ) -> list[BasedFile]:
        found = []
        for path, contents in files.items():
            if (based := pair(replica, path, contents)) is not None:
                found.append(based)
                taken.add(based[0].node)
        return found

    for paths in in_groups(list(possible)):
        yield in_owner(partial(pair_all, files=read(paths)))


def old_attachments(
    in_owner: InOwner, possible: Mapping[str, list[NodeKey]], disk: NotesDisk
) -> list[BaselineEntry]:
    """Return baseline entries for the files that are old copies of renamed or deleted
    attachments. `possible` has the candidate nodes by path.
    """
    entries: dict[NodeKey, BaselineEntry] = {}
    for path, keys in possible.items():
        nodes = [*filter(None, (in_owner(partial(any_node, key=e)) for e in keys))]
        if all(
            not e.deleted_ms and item_in(e.metadata) == item_at(path) for e in nodes
        ):
            continue  # the cycle compares these, and its worker hashes them
        with suppress(NoteChangedError):
            mark = disk.mark(path) or UNMARKED
            digest = disk.sha256(path, mark)
            for node in nodes:
                file, key = described_file(node), node.key
                if key not in entries and file and had_file(file, digest):
                    entry = BaselineEntry(key, item_at(path), path, mark, digest, b"")
                    entries[key] = entry
                    break
    return [*entries.values()]


def may_be_erased(
    replica: Replica, path: str, mark: FileMark, *, source: str, added_ms: int
) -> bool:
    """Whether a new file may be an old copy of an erased node.

    An erasure leaves no hash. So it must have the first or last name of such a node,
    and be older than the erasure, or than the addition of its folder at `added_ms`. If
    another device erased it, an editor here may still save it for some time.
    """
    item = item_at(path)
    name = item[: -len(SUFFIX)] if is_note(item) else item
    key = replica.read_store(partial(item_key, source=source, item=item))
    keys = [key_of(name), key_of(f"{source}/{name}")]
    keys += [opaque_key(each) for each in keys if replica.is_shared]
    for each in (key,) if key else keys:
        node = any_node(replica, each)
        if node is None or not is_erased(node) or became(node) or was_moved(node):
            continue
        origin = origin_of(node)
        if origin.source == source if origin else node.type in (NOTE_TYPE, FILE_TYPE):
            is_remote = origin and not replica.read_store(
                partial(changed_here, keys=[node.key])
            )
            until_ms = max((node.deleted_ms or 0) + LATE_MS * bool(is_remote), added_ms)
            return mark.size > 0 and mark.time_ns // 1_000_000 <= until_ms
    return False
