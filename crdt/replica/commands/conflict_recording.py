"""Stages what a merge leaves beside its text: conflict records, or a conflict copy."""

from collections import defaultdict

import msgspec
from msgspec.structs import replace

from crdt.graph.records import Metadata, Node, is_same
from crdt.graph.schema import edited_ms, next_version, written_metadata
from crdt.ids import NodeKey, format_id
from crdt.merging.conflict_records import (
    MAX_RECORD_BYTES,
    MAX_RECORDS,
    ConflictKind,
    ConflictText,
    NotePart,
    by_name,
    open_conflicts,
    overlap,
    records_in,
    with_side,
)
from crdt.merging.conflict_tracking import rewritten, still_rivalled, unsettled
from crdt.merging.results import MergedText, SideAuthor, TextConflict
from crdt.merging.stored_fronts import front_of, with_front
from crdt.replica.commands.other_versions import write_other_version
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.devices import OWN_DEVICE, device_ids


def record_conflicts(
    batch: WriteBatch,
    number: int,
    merged: MergedText,
    kind: ConflictKind = "edits",
    *,
    part: NotePart = "text",
    salt: int | None = None,
    late: int = 0,
) -> None:
    """Stage records of a merge's conflicts, or a conflict copy if they are too many.

    The merged text must be staged already. A repeatable merge passes a fixed `salt` for
    the records' names, so that resolved conflicts are not recorded again.
    """
    node = batch.node(number)
    if node is None:
        return
    if merged.other is not None:
        write_other_version(batch, number, node, merged.other)
    if not merged.conflicts or node.deleted_ms is not None:
        return
    text = ConflictText(batch.text(number) if part == "text" else front_of(node))
    found = (text.record(each, kind, part) for each in merged.conflicts[:MAX_RECORDS])
    named = by_name(filter(None, found), node.version if salt is None else salt)
    known = written_metadata(batch.node_entries(node.key))
    new = {
        name: replace(record, late=late).as_json()
        for name, record in named.items()
        if name not in known
    }
    metadata = _without_settled(batch, number, node.metadata) | new
    if late:
        # The text is merged by characters for now, so a missing passage is not settled.
        records = records_in(node.metadata).items()
        metadata |= {name: node.metadata[name] for name, e in records if not e.late}
    size = len(msgspec.json.encode(records_in(metadata)))
    if len(merged.conflicts) <= MAX_RECORDS and size <= MAX_RECORD_BYTES:
        set_metadata(batch, number, metadata)
        return
    other = with_side(merged.text, merged.conflicts, 1)
    if part == "text":
        write_other_version(batch, number, node, other)
    else:
        metadata, start = with_front(node, other)
        node = replace(node, metadata=metadata)
        write_other_version(batch, number, node, start + batch.text(number), other)


def last_editors(batch: WriteBatch, key: NodeKey) -> dict[int, SideAuthor]:
    """Return when each device last edited a text, by the numbers of the devices."""
    entries = batch.node_entries(key)
    devices = device_ids(batch.connection) | {OWN_DEVICE: batch.device}
    return {
        number: SideAuthor(format_id(device), edited_ms(entries, device))
        for number, device in devices.items()
    }


def last_editor(batch: WriteBatch, key: NodeKey) -> SideAuthor:
    """Return who edited a text last. An entry may have a time, but no device."""
    unnamed = SideAuthor("", edited_ms(batch.node_entries(key), None))
    editors = unnamed, *last_editors(batch, key).values()
    return max(editors, key=lambda each: each.time_ms)


def keep_conflicts(batch: WriteBatch, number: int, former: Node, text: str) -> None:
    """Record open conflicts again after an automatic merge changed their passages.

    `former` is a node that went into the merge, and `text` was its body.
    """
    records = [e for e in records_in(former.metadata).values() if e.part == "text"]
    if not records:
        return
    after = batch.text(number)
    old, new = ConflictText(text), ConflictText(after)
    closed = [old.find(each) for each in records if new.find(each) is None]
    found = tuple(rewritten([*filter(None, closed)], text, after))
    record_conflicts(batch, number, MergedText(after, conflicts=found))


def keep_unsettled(
    batch: WriteBatch, number: int, former: Node, part: NotePart, texts: tuple[str, str]
) -> None:
    """Keep conflicts open if an edit changed only links, or left rival values.

    `former` has their records. `texts` are the part before the edit and after it.
    """
    old, new = map(ConflictText, texts)
    closed = defaultdict[tuple[ConflictKind, int], list[TextConflict]](list)
    for record in records_in(former.metadata).values():
        if record.part == part and not new.find(record) and (found := old.find(record)):
            closed[record.kind, record.late].append(found)
    for (kind, late), conflicts in closed.items():
        # If a stale save has won, its editor may still not show the other side. So no
        # edit settles that conflict, unless it brings that side back.
        won = [e for e in conflicts if kind == "stale_save" and e.passage == e.sides[1]]
        others = [each for each in conflicts if each not in won]
        same = [*unsettled(others, *texts)]
        rivalled = still_rivalled(others, *texts) if len(same) < len(others) else ()
        more = (e for e in rivalled if not any(overlap(e, each) for each in same))
        merged = MergedText(texts[1], conflicts=(*same, *more, *rewritten(won, *texts)))
        record_conflicts(batch, number, merged, kind, part=part, late=late)


def drop_settled(batch: WriteBatch, number: int) -> None:
    """Stage the removal of conflict records whose passages were edited."""
    node = batch.node(number)
    if node is not None and records_in(node.metadata):
        set_metadata(batch, number, _without_settled(batch, number, node.metadata))


def write_front(
    batch: WriteBatch,
    number: int,
    front: MergedText,
    body: str,
    kind: ConflictKind = "edits",
) -> None:
    """Stage a note's merged front matter, its conflicts and the `body` after it.
    Invalid front matter becomes the start of the body.
    """
    node = batch.node(number)
    if node is None:
        return
    metadata, start = with_front(node, front.text)
    set_metadata(batch, number, metadata)
    batch.write_text(number, node.key, lambda _: start + body)
    if start:
        record_conflicts(batch, number, front._replace(text=start + body), kind)
    else:
        record_conflicts(batch, number, front, kind, part="front")


def set_metadata(batch: WriteBatch, number: int, metadata: Metadata) -> None:
    """Replace a node's metadata without changing its modification time."""
    node = batch.node(number)
    if node is not None and not is_same(metadata, node.metadata):
        version = next_version(node.version)
        after = replace(node, metadata=metadata, version=version)
        batch.change_node(number, node, after)


def _without_settled(batch: WriteBatch, number: int, metadata: Metadata) -> Metadata:
    node, records = batch.node(number), records_in(metadata)
    if node is None or not records:
        return metadata
    found = open_conflicts(records, text=batch.text(number), front=front_of(node))
    return {n: each for n, each in metadata.items() if n in found or n not in records}
