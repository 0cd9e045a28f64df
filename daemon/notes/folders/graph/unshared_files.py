"""Keeps the baseline of each file when its folder is unshared.

Rules of this file:

1. The vault gets the text that was last synced with the space, as a note with an
   `Ancestry`. Any later change of the file is an ordinary change.
2. A note that another computer has made is found by its ancestry, wherever it is now.
   It gets the changes since the newest version that both computers had, and the later
   of their paths. The same holds for an attachment.
3. A file without such a version has no base. Its differences become conflicts.
4. Every step can be repeated after a crash.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from itertools import dropwhile, islice
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.graph.ancestry import (
    ANCESTRY,
    MAX_VERSIONS,
    Ancestry,
    ancestry_of,
    version_tag,
    with_ancestry,
)
from crdt.graph.commands import PutBody, text_tag
from crdt.graph.file_modes import shared_mode
from crdt.graph.origin import (
    became,
    former_items,
    incarnations,
    is_erased,
    item_in,
    item_tag,
    return_count,
    with_former_items,
)
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.merging.text_merge import merge_texts
from crdt.read_model.graph_view import any_node, visible_node
from crdt.read_model.origins import read_items, read_keys_with
from crdt.replica.replica import Replica
from crdt.store.database import Connection
from crdt.store.sources.notes_folders import (
    IGNORED,
    BaselineEntry,
    content_digest,
    read_agreed,
    read_content,
)
from crdt.store.sources.replaced_contents import replaced_with_times
from daemon.attachments.described import described_file
from daemon.formats.markdown.notes import is_note, text_of
from daemon.notes.folders.disk.errors import NoteChangedError
from daemon.notes.folders.graph.departures import Edit, NewPath
from daemon.notes.folders.graph.file_contents import ReadNote, StoredAttachment
from daemon.notes.folders.graph.first_meetings import past_contents
from daemon.notes.folders.graph.folder_graph import DeletedCopy, FolderGraph
from daemon.notes.folders.graph.former_files import former_holders
from daemon.notes.folders.graph.joining import pair_old_copies
from daemon.notes.folders.graph.old_copies import BasedFile, based_file
from daemon.notes.folders.graph.stale_saves import LATE_MS
from daemon.notes.folders.graph.unshared_attachments import (
    attachment_versions,
    paired_attachment,
    unchanged_entry,
)
from daemon.notes.folders.in_owner import InOwner, in_groups
from daemon.notes.folders.note_paths import item_at
from daemon.notes.folders.notes_disk import NotesDisk

_MAX_OUTDATED: Final = 1_000
_MAX_RETURNS: Final = 4


class UnsharedFolder(msgspec.Struct, frozen=True):
    """A folder of a space that has stopped syncing, and still has its baseline."""

    in_owner: InOwner
    number: int
    source: str
    space: str
    request: str
    """The id of the request to unshare."""
    path: str
    """The folder's path in the vault."""
    new_path: str
    """Its path on the computer that has unshared it, which may have renamed it."""


def outdated_versions(replica: Replica, source: str) -> list[str]:
    """Return short ids for a source's deleted notes and replaced attachment versions.

    These get no personal note when the folder is unshared, so other computers could not
    otherwise see that their files are outdated.
    """
    rows = replica.read_store(partial(read_items, source=source))
    nodes = filter(None, (any_node(replica, key) for _, key, _ in rows))
    newest = sorted(nodes, key=lambda each: -(each.deleted_ms or each.updated_ms))
    tags = (tag for node in newest for tag in _outdated_versions(replica, node))
    return [*islice(tags, _MAX_OUTDATED)]


def _outdated_versions(replica: Replica, node: Node) -> Iterator[str]:
    if (file := described_file(node)) is not None:
        digests: Sequence[bytes | str] = [file.hash] * (node.deleted_ms is not None) + [
            *file.before
        ]
    elif node.deleted_ms is not None and became(node) is None:
        contents = islice(past_contents(replica, node.key), MAX_VERSIONS)
        digests = [*map(content_digest, contents)]
    else:
        return
    # The other computer may not have heard of the last returns yet.
    for returns in range(return_count(node.metadata), -1, -1)[:_MAX_RETURNS]:
        yield from (_outdated_tag(node.key, returns, each) for each in digests)


def _outdated_tag(key: NodeKey, returns: int, digest: bytes | str) -> str:
    return item_tag(f"{key}{version_tag(digest)}{returns or ''}")


def _outdated_nodes(
    replica: Replica, baseline: Sequence[BaselineEntry], outdated: Collection[str]
) -> set[NodeKey]:
    """Return the nodes with `outdated` files, except those that have returned since."""
    nodes = ((each, any_node(replica, each.node)) for each in baseline)
    counted = ((e, return_count(node.metadata) if node else 0) for e, node in nodes)
    return {
        e.node for e, n in counted if _outdated_tag(e.node, n, e.digest) in outdated
    }


def take_over(
    vault: FolderGraph,
    disk: NotesDisk,
    folder: UnsharedFolder,
    outdated: Collection[str] | None,
) -> None:
    """Give a halted vault the baseline of an unshared folder in it. This blocks.

    `outdated` are the `outdated_versions` of the computer that has unshared the
    folder; None on that computer.
    """
    read = partial(read_agreed, folder=folder.number)
    baseline = folder.in_owner(lambda replica: replica.read_store(read))
    entries = {f"{folder.path}/{e.path}": e for e in baseline if e.file != IGNORED}
    vault.forget_below(folder.path)
    heirs = vault.read(partial(personal_heirs, source=vault.source, folder=folder))
    find = partial(_outdated_nodes, baseline=baseline, outdated={*(outdated or ())})
    deleted = folder.in_owner(find) if outdated else set()
    for path, entry in [*entries.items()]:
        if entry.node in deleted and entry.node not in heirs:
            with suppress(NoteChangedError):
                disk.remove(path, entry.digest if is_note(path) else entry.file)
                del entries[path]
    notes = {path: each for path, each in entries.items() if is_note(path)}
    inherited = {path: e for path, e in entries.items() if e.node in heirs}
    new = {path: each for path, each in entries.items() if each.node not in heirs}
    new_items = {*map(item_at, new)}
    written = {each.node: each for each in vault.load()}
    paired = list[BaselineEntry]()
    for paths in in_groups([*inherited]):
        based = [_paired(vault, folder, e, inherited[e], heirs) for e in paths]
        vault.save_bases(based)
        paired += (each for each, _ in based)
        # A note that has left the folder has got a second file here meanwhile.
        for second in filter(None, (written.get(each.node) for each, _ in based)):
            with suppress(NoteChangedError):
                proof = second.digest if is_note(second.path) else second.file
                disk.remove(second.path, proof)
    for group in in_groups(paired):
        shared = [inherited[each.path] for each in group]
        items = [_new_item(folder, each, *heirs[each.node]) for each in shared]
        _rename(vault, group, items, new_items)
    present = {each.node for each in baseline}
    _follow_deletions(vault, folder, [heirs[e] for e in heirs.keys() - present])
    if outdated is not None:
        # A node may have been made without an ancestry.
        pair_old_copies(vault, disk, new, lambda at: _versions(folder, new[at]))
        marks = {path: each.file for path, each in new.items()}
        for path in {each.path for each in vault.load()} | vault.erased(marks):
            new.pop(path, None)
    left = _left_items(folder, notes, vault.wall_ms() - LATE_MS)
    _add_attachments(vault, folder, {e: new[e] for e in new.keys() - notes.keys()})
    _add_notes(vault, folder, {e: new[e] for e in new.keys() & notes.keys()}, left)
    for group in in_groups([each for each in vault.load() if each.path in notes]):
        _keep_replaced(vault, folder, {notes[e.path].node: e.node for e in group})


def _left_items(
    folder: UnsharedFolder, notes: Mapping[str, BaselineEntry], since_ms: int
) -> dict[NodeKey, list[str]]:
    """Return the items in the vault that shared notes have left to others of `notes`.

    An editor's save there must not replace the other note.
    """
    find = partial(former_holders, source=folder.source, since_ms=since_ms)
    holders, left = folder.in_owner(find), defaultdict[NodeKey, list[str]](list)
    for path, entry in notes.items():
        for node in holders.get(item_tag(entry.item), ()):
            if node.key != entry.node:
                left[node.key].append(item_at(path))
    return left


def _keep_replaced(
    vault: FolderGraph, folder: UnsharedFolder, heirs: Mapping[NodeKey, NodeKey]
) -> None:
    """Give personal notes the replaced contents of the shared ones that they were,
    because an editor may still have these.
    """

    def read(store: Connection) -> dict[NodeKey, list[tuple[bytes, int]]]:
        return {heirs[e]: replaced_with_times(store, folder.number, e) for e in heirs}

    contents = folder.in_owner(lambda replica: replica.read_store(read))
    vault.intake.stale_saves.keep_replaced(contents)


def _paired(
    vault: FolderGraph,
    folder: UnsharedFolder,
    path: str,
    entry: BaselineEntry,
    heirs: Mapping[NodeKey, tuple[Node, Ancestry]],
) -> BasedFile:
    """Pair a file that has `entry` in the shared folder with its personal node."""
    heir, ancestry = heirs[entry.node]
    if is_note(path):
        return _caught_up(vault, path, heir, ancestry, _versions(folder, entry))
    shared = _shared_node(folder, entry.node)
    return paired_attachment(path, heir, ancestry, shared, entry), None


def _shared_node(folder: UnsharedFolder, key: NodeKey) -> Node | None:
    return folder.in_owner(partial(any_node, key=key))


def _former_items(folder: UnsharedFolder, entry: BaselineEntry) -> list[str]:
    """Return the `item_tag` of each path that a shared file had before."""
    if (node := _shared_node(folder, entry.node)) is None:
        return []
    former, tag = former_items(node.metadata), item_tag(entry.item)
    is_outdated = item_in(node.metadata) != entry.item and tag in former
    return former[former.index(tag) + 1 :] if is_outdated else former


def _new_item(
    folder: UnsharedFolder, entry: BaselineEntry, heir: Node, ancestry: Ancestry
) -> str:
    """Return a personal node's path, with a rename that only this computer has had."""
    item = item_in(heir.metadata) or ""
    if ancestry.item in ("", entry.item):
        return item
    if not ancestry.is_renamed_by(entry.item, _former_items(folder, entry)):
        return item
    before, after = (f"{folder.new_path}/{e}" for e in (ancestry.item, entry.item))
    return NewPath(before, after, with_folder=True).applied(item)


def _rename(
    vault: FolderGraph,
    entries: Sequence[BaselineEntry],
    items: Sequence[str],
    taken: Collection[str],
) -> None:
    """Give personal nodes their `items`. If another file here has `taken` one, the node
    is named after its own file, or the other would be merged into it.
    """
    renamed = [
        replace(each, item=new)
        for each, item in zip(entries, items, strict=True)
        if (new := item_at(each.path) if item in taken else item) != each.item
        if vault.read(partial(visible_node, key=each.node))
    ]
    if renamed:
        vault.rename(renamed)


def personal_heirs(
    replica: Replica, source: str, folder: UnsharedFolder
) -> dict[NodeKey, tuple[Node, Ancestry]]:
    """Return the personal notes of an unshared folder, by their keys in the space."""
    keys = replica.read_store(partial(read_keys_with, source=source, name=ANCESTRY))
    return {
        found.key: (node, found)
        for key in keys  # visible ones win
        if (node := any_node(replica, key)) and (found := ancestry_of(node))
        if found.unshared == folder.request
    }


def _follow_deletions(
    vault: FolderGraph, folder: UnsharedFolder, heirs: Sequence[tuple[Node, Ancestry]]
) -> None:
    """Trash the unedited personal copies (`heirs`) of notes that were deleted in the
    shared space.
    """

    def last_edits(
        replica: Replica, key: NodeKey, of: Ancestry
    ) -> list[PutBody] | None:
        node = any_node(replica, of.key)
        if node is None or node.deleted_ms is None or became(node) is not None:
            return None
        if is_erased(node):
            return []
        contents = [*past_contents(replica, node.key)]
        base = next((e for e in contents if _is_version(e, of.versions[0])), None)
        if base is None:
            return None
        return [PutBody(key, text_of(contents[0]).body, text_tag(text_of(base).body))]

    copies: dict[NodeKey, DeletedCopy] = {}
    for node, ancestry in heirs:
        if described_file(node) is None:
            edits = folder.in_owner(partial(last_edits, key=node.key, of=ancestry))
            if edits is not None:
                is_unedited = partial(_is_version, tag=ancestry.versions[0])
                copies[node.key] = DeletedCopy(edits, is_unedited)
    vault.follow_deletions(copies)
    for node, ancestry in heirs:  # after the notes that embed them
        if described_file(node) is not None:
            _follow_deleted_attachment(vault, folder, node, ancestry)


def _follow_deleted_attachment(
    vault: FolderGraph, folder: UnsharedFolder, heir: Node, ancestry: Ancestry
) -> None:
    """Trash a personal attachment whose version was deleted in the shared space, unless
    it has been replaced or moved since.
    """
    shared, entry = _shared_node(folder, ancestry.key), unchanged_entry(heir, ancestry)
    if entry is None or shared is None or shared.deleted_ms is None or became(shared):
        return
    is_seen = ancestry.versions[0] in attachment_versions(shared, entry)
    is_in_place = entry.item == f"{folder.new_path}/{ancestry.item}"
    if (is_seen or is_erased(shared)) and is_in_place and heir.deleted_ms is None:
        vault.remove([entry], {heir.key: None})


def _is_version(content: bytes, tag: str) -> bool:
    return _tag_of(content) == tag


def _tag_of(content: bytes) -> str:
    return version_tag(content_digest(content))


def _versions(folder: UnsharedFolder, entry: BaselineEntry) -> list[bytes]:
    """Return a file's content at its last sync, and its earlier contents."""

    def find(replica: Replica) -> list[bytes]:
        read = partial(read_content, folder=folder.number, note=entry)
        if (agreed := replica.read_store(read)) is None:
            return []
        past = dropwhile(agreed.__ne__, past_contents(replica, entry.node))
        return [*dict.fromkeys((agreed, *past))]

    return folder.in_owner(find)


def based_on_ancestor(
    path: str, node: Node, ancestry: Ancestry, contents: Sequence[bytes]
) -> BasedFile:
    """Pair a file with a node. Its base is the ancestor's newest of `contents`."""
    known = {_tag_of(each): each for each in contents}
    base = next((known[tag] for tag in ancestry.versions if tag in known), None)
    return based_file(node, path, base)


def _caught_up(
    vault: FolderGraph,
    path: str,
    node: Node,
    ancestry: Ancestry,
    contents: Sequence[bytes],
) -> BasedFile:
    """Give a personal note the changes that only this computer had from the space, and
    pair it with its file. `contents` are the `_versions` of that file.

    The ancestry records them. Else, when the folder is shared again, they would count
    as the members' edits, and win over a later edit that takes them back.
    """
    entry, base = based_on_ancestor(path, node, ancestry, contents)
    if base is None or base == contents[0]:
        return entry, base
    present = vault.read(lambda replica: next(past_contents(replica, node.key)))
    common = [contents[0]] * _is_version(base, ancestry.versions[0])
    if not common and _is_version(present, ancestry.versions[0]):
        texts = (each.decode(errors="replace") for each in (base, present, contents[0]))
        common = [merge_texts(*texts).text.encode()]  # as the space has merged them
    tags = [*map(_tag_of, common), *ancestry.versions][:MAX_VERSIONS]
    own = with_ancestry(replace(ancestry, versions=tags))
    is_merged = vault.merge(node.key, Edit(base, contents[0]), own)
    return based_file(node, path, contents[0] if is_merged else base)


def _add_notes(
    vault: FolderGraph,
    folder: UnsharedFolder,
    entries: Mapping[str, BaselineEntry],
    left_items: Mapping[NodeKey, Sequence[str]],
) -> None:
    def read_notes(paths: Sequence[str]) -> Iterator[ReadNote]:
        for path in paths:
            entry = entries[path]
            if contents := _versions(folder, entry)[:MAX_VERSIONS]:
                tags = [_tag_of(each) for each in contents]
                found = _ancestry(folder, entry, tags)
                mode = entry.modes.file if entry.modes else None
                former = with_former_items(left_items.get(entry.node, ()))
                own = {**with_ancestry(found), **former}
                yield ReadNote(
                    path, entry.file, contents[0], None, item_at(path), mode, own
                )

    vault.expect(entries, ())  # else their links would lead to placeholders
    try:
        for paths in in_groups(sorted(entries)):
            vault.intake.take([*read_notes(paths)], paired=())
    finally:
        vault.expect((), entries)


def _add_attachments(
    vault: FolderGraph,
    folder: UnsharedFolder,
    entries: Mapping[str, BaselineEntry],
) -> None:
    def described(paths: Sequence[str]) -> Iterator[StoredAttachment]:
        for path in paths:
            entry = entries[path]
            shared = _shared_node(folder, entry.node)
            file = None if shared is None else described_file(shared)
            if shared and file and (tags := attachment_versions(shared, entry)):
                yield StoredAttachment(
                    path,
                    entry.file,
                    entry.modes.file if entry.modes else shared_mode(shared.metadata),
                    replace(file, before=(), version={}, base=None),
                    item_at(path),
                    entry=None,
                    node=None,
                    own=with_ancestry(_ancestry(folder, entry, tags)),
                )

    for paths in in_groups(sorted(entries)):
        vault.attachments.take([*described(paths)])


def _ancestry(
    folder: UnsharedFolder, entry: BaselineEntry, versions: list[str]
) -> Ancestry:
    former, node = _former_items(folder, entry), _shared_node(folder, entry.node)
    tags = [*incarnations(node)] if node else []
    return Ancestry(
        folder.space, entry.node, folder.request, versions, entry.item, former, tags
    )
