"""Identifies a file's node when it first syncs with the notes of other devices.

The key of a node is derived from its file's original name, so that two devices which
write the same daily note create one node. Rules of this file:

1. Files that shared only their original name are different notes. Their node is a
   *mixture*: it goes to the trash for good, and each device imports its own part as a
   new node.
2. A file in an old copy belongs to the node that once had its content, and changes
   nothing.

Only the owner thread uses this module.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator
from functools import partial
from itertools import islice, takewhile
from typing import Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.ancestry import ANCESTRY
from crdt.graph.commands import (
    DeleteNode,
    Executable,
    ImportNode,
    PutBody,
    PutNode,
    SetOrigin,
    TakeItem,
)
from crdt.graph.origin import (
    as_made,
    as_replaced,
    former_items,
    has_more_makers,
    is_made_in,
    is_marked,
    is_mixture,
    item_tag,
    origin_of,
    shown_metadata,
    was_moved,
    was_replaced,
)
from crdt.graph.records import Metadata, Node, is_same
from crdt.ids import NodeKey
from crdt.merging.stored_fronts import front_of
from crdt.read_model.graph_view import any_node, body_text, visible_node
from crdt.read_model.origins import changed_here, item_key
from crdt.read_model.past.node_past import (
    Before,
    NodeChange,
    changes_of,
    latest_changes,
)
from crdt.replica.replica import Replica
from crdt.store.devices import OWN_DEVICE
from crdt.store.sources.notes_folders import (
    BaselineEntry,
    FileMark,
    NotesFolder,
    content_digest,
    read_content,
)
from daemon.formats.markdown import notes
from daemon.formats.markdown.note_text import content_of, form_of
from daemon.formats.tar import ArchivedFile
from daemon.notes.folders.graph.save_base import text_before
from daemon.notes.imports.changed_notes import TakenNote

_MAX_OVERWRITTEN: Final = 16
_LASTING_NS: Final = 600 * 10**9


def birth_marks(
    replica: Replica, folder: NotesFolder, key: NodeKey, item: str
) -> Metadata:
    """Return metadata that records where a new file was created; empty if its node has
    a file already.
    """
    node = any_node(replica, key)
    if node is not None and node.deleted_ms is None and origin_of(node) is not None:
        return {}
    before = {} if node is None else node.metadata
    cleared = dict.fromkeys(before.keys() & {ANCESTRY}, "")  # that of its former file
    return as_made(before, folder.mark, key, item) | cleared


def edit_marks(replica: Replica, agreed: BaselineEntry, mark: FileMark) -> Metadata:
    """Return metadata that records an edited file's replaced content, so that old
    copies are recognised.
    """
    node = any_node(replica, agreed.node)
    has_lasted = mark.time_ns - agreed.file.time_ns >= _LASTING_NS
    before = {} if node is None else node.metadata
    return as_replaced(before, agreed.digest, has_lasted=has_lasted)


def set_apart(
    replica: Replica, source: str, keys: Iterable[NodeKey], now_ms: int
) -> None:
    """Trash the nodes among `keys` that mix unrelated files with the same original
    name.
    """
    commands: list[Executable] = []
    for key in keys:
        node = visible_node(replica, key)
        origin = origin_of(node) if node is not None and is_mixture(node) else None
        if origin is not None and origin.source == source:
            # This marks it as a mixture, whichever renames arrive later.
            commands += SetOrigin(key=key, origin=origin), DeleteNode(key)
    if commands and not replica.is_read_only:
        replica.apply(commands, now_ms)


def has_mixture(replica: Replica, key: NodeKey) -> bool:
    """Whether the node `key` mixes unrelated files that had the same original name."""
    node = any_node(replica, key)
    return node is not None and is_mixture(node)


def has_own_part(replica: Replica, folder: NotesFolder, mixture: Node) -> bool:
    """Whether this device contributed to a node that mixes unrelated files.

    Else its file is a copy, which comes again from the device that wrote it.
    """
    past = _past(replica, mixture.key)
    return is_made_in(mixture, folder.mark) or any(map(_is_own_edit, past))


def _is_own_edit(change: NodeChange) -> bool:
    return change.device == OWN_DEVICE and change.before.text is not None


def parting(
    replica: Replica, folder: int, mixed: BaselineEntry, taken: TakenNote
) -> Iterator[Executable]:
    """Yield commands that reduce a note, split off from a mixed node, to this device's
    own text.
    """
    take = taken.commands[0]
    content = replica.read_store(partial(read_content, folder=folder, note=mixed))
    if isinstance(take, TakeItem):
        agreed = (content or b"").decode(errors="replace")
        text = _own_text(replica, mixed.node, take.text, agreed)
        if text != take.text:
            yield PutBody(taken.key, text, source=take.source)


def _own_text(replica: Replica, key: NodeKey, text: str, agreed: str) -> str:
    """Return only this device's part of a file whose node mixed unrelated notes.

    The file may have received lines of the other notes before their renames arrived,
    and may lack recent local edits of the node. `agreed` is its baseline text.
    """
    node = any_node(replica, key)
    present = now = _counted(body_text(replica, key))
    metadata, makers = {} if node is None else node.metadata, set[int]()
    added = defaultdict[int, Counter[str]](Counter)
    merged = set[str]()  # what was written here since the notes met
    for each in _past(replica, key):
        if each.before.text is not None:
            before = _counted(each.before.text)
            added[each.device] += now - before
            now = before
        if each.before.fields is not None:
            # A file that brings a node back from the trash has met no other one.
            is_revival = each.before.fields.is_deleted and each.device != OWN_DEVICE
            if not is_revival and has_more_makers(
                each.before.fields.metadata, metadata
            ):
                makers.add(each.device)
                merged = merged if each.device == OWN_DEVICE else {*added[OWN_DEVICE]}
            metadata = each.before.fields.metadata
    others = makers - {OWN_DEVICE}
    foreign = sum((added[each] for each in others), Counter[str]())
    has, had = _counted(text), _counted(agreed)
    own = sum((added[each] for each in added.keys() - others), now + (has - had))
    kept: list[str] = []
    for line in text.splitlines(keepends=True):
        own[name := line.rstrip("\r\n")] -= 1
        if name not in foreign or own[name] >= 0:
            kept.append(line)
    came = (line for each in added.keys() - {OWN_DEVICE} for line in added[each])
    known = "\n".join([*has, *had, *came])
    more = [
        f"{line}\n"
        for line in present
        if line in added[OWN_DEVICE] and line not in has and line not in had
        # A line made only of known words is a product of the merge.
        if line not in merged or any(word not in known for word in line.split())
    ]
    return _with_lines(kept, more)


def _with_lines(kept: list[str], more: list[str]) -> str:
    is_open = more and kept and not kept[-1].endswith("\n")
    return "".join([*kept, "\n" if is_open else "", *more])


def _counted(text: str) -> Counter[str]:
    return Counter(text.splitlines())


def former_owners(
    replica: Replica, keys: Collection[NodeKey]
) -> dict[str, list[NodeKey]]:
    """Index the nodes that ever changed by the `item_tag` of each current or former
    path.
    """
    owners = defaultdict[str, list[NodeKey]](list)
    for key in keys:
        node = any_node(replica, key)
        origin = None if node is None else origin_of(node)
        if node is None or origin is None or is_mixture(node):
            continue
        past, tags = _past(replica, key), {*former_items(node.metadata)}
        if past or tags or node.deleted_ms is not None or was_replaced(node):
            origins = (origin_of(each) for each in _versions(node, past))
            for tag in tags | {item_tag(each.item) for each in origins if each}:
                owners[tag].append(key)
    return owners


def is_version_of(replica: Replica, key: NodeKey, file: ArchivedFile) -> bool:
    """Whether a file equals the current version of a note, or one in its history."""
    node = any_node(replica, key)
    origin = None if node is None else origin_of(node)
    try:
        put, body = notes.parse(file).commands
    except InvalidError:
        return False
    if node is None or origin is None or not isinstance(put, PutNode | ImportNode):
        return False
    text, past = body.text if isinstance(body, PutBody) else "", _past(replica, key)
    texts = [body_text(replica, key), *(e.before.text for e in past if e.before.text)]
    is_old = text in texts and any(
        is_same(put.metadata, shown_metadata(each.metadata))
        for each in _versions(node, past)
    )
    is_in_place = node.deleted_ms is None and origin.item == file.path
    return (is_old or was_replaced(node, content_digest(file.content))) and (
        is_in_place or bool(text.strip() or put.metadata)
    )


def was_deleted_with(replica: Replica, entry: BaselineEntry, content: bytes) -> bool:
    """Whether a note had this content after its baseline entry, and was then deleted.

    Such a file is no edit: a restore, or another sync tool, has outdated its entry.
    """
    node = any_node(replica, entry.node)
    if node is None or node.deleted_ms is None or is_marked(node) or is_mixture(node):
        return False
    digests = map(content_digest, past_contents(replica, node.key))
    return content_digest(content) in takewhile(entry.digest.__ne__, digests)


def loaded_before_deletion(
    replica: Replica, key: NodeKey, saved: bytes, since_ms: int
) -> bytes | None:
    """Return the base of a stale save, if other devices have edited its note since a
    time and then deleted it. Whoever has deleted a note here may be starting it afresh.
    """
    node = any_node(replica, key)
    if node is None or node.deleted_ms is None or is_marked(node) or was_moved(node):
        return None
    origin, is_own = origin_of(node), partial(changed_here, keys=[key])
    if origin is None or is_mixture(node) or replica.read_store(is_own):
        return None
    last = next(past_contents(replica, key))
    former = overwritten_contents(replica, origin.source, origin.item, since_ms)
    base = text_before(saved, last, [content for content, _ in former])
    return None if base == last else base


def past_contents(replica: Replica, key: NodeKey) -> Iterator[bytes]:
    """Yield a note's current and former file contents, newest first."""
    return (content for content, _ in past_versions(replica, key))


def past_versions(replica: Replica, key: NodeKey) -> Iterator[tuple[bytes, int]]:
    """Yield each of the `past_contents` with the device that replaced it, by number."""
    return ((content, device) for content, device, _ in timed_versions(replica, key))


def overwritten_contents(
    replica: Replica, source: str, item: str, since_ms: int
) -> list[tuple[bytes, int]]:
    """Return the contents of an item's note that were replaced since a time, but not by
    a save of its file here. Each has the time of that change; the oldest comes first.
    """
    key = replica.read_store(partial(item_key, source=source, item=item))
    if key is None or (node := any_node(replica, key)) is None:
        return []
    former = [*islice(timed_versions(replica, key), 1, 1 + _MAX_OVERWRITTEN)]
    return [
        (content, time_ms)
        for content, device, time_ms in reversed(former)
        if time_ms > since_ms
        if device != OWN_DEVICE or not was_replaced(node, content_digest(content))
    ]


def timed_versions(replica: Replica, key: NodeKey) -> Iterator[tuple[bytes, int, int]]:
    """Yield a note's contents, newest first, with who replaced each one and when."""
    if (node := any_node(replica, key)) is None:
        return
    text, last = body_text(replica, key), None
    for before, device, time_ms in _changes(replica, key):
        if before.was_absent:
            return
        if before.fields is not None:
            node = msgspec.structs.replace(node, metadata=before.fields.metadata)
        text = text if before.text is None else before.text
        form = msgspec.structs.replace(form_of(origin_of(node)), front=front_of(node))
        if (content := content_of(form, text)) != last:
            yield (last := content), device, time_ms


def _changes(replica: Replica, key: NodeKey) -> Iterator[tuple[Before, int, int]]:
    """Yield a node's changes with their devices and times, lazily. The first is empty,
    and stands for the node's present state.
    """
    yield Before(), OWN_DEVICE, 0
    number = replica.index.keys.number(key)
    changes = replica.read_store(partial(latest_changes, node=number))
    while each := replica.read_store(lambda _: next(changes, None)):
        yield each.before, each.device, each.time_ms


def _versions(node: Node, past: Iterable[NodeChange]) -> Iterator[Node]:
    """Yield a node with its current metadata, then with each earlier version of it."""
    yield node
    for each in past:
        if each.before.fields is not None:
            yield msgspec.structs.replace(node, metadata=each.before.fields.metadata)


def _past(replica: Replica, key: NodeKey) -> list[NodeChange]:
    return replica.read_store(partial(changes_of, node=replica.index.keys.number(key)))
