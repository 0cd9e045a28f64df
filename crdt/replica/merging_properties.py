"""Merges the properties of a note that another device overwrote concurrently.

Only the device whose value lost does this, so it is done once.
"""

from collections.abc import Container
from typing import Any

import msgspec

from crdt.errors import InvalidError
from crdt.graph.limits import check_metadata
from crdt.graph.origin import (
    ORIGIN,
    folder_renames,
    is_program_name,
    item_tag,
    joined_folders,
    joined_path,
    origin_of,
    shown_metadata,
)
from crdt.graph.properties import FIELD, FIELDS, with_fields
from crdt.graph.records import Metadata, Node
from crdt.merging.front_merge import merge_fronts
from crdt.merging.property_merge import ABSENT, merge_values
from crdt.merging.stored_fronts import front_in, front_of
from crdt.replica.commands.conflict_recording import set_metadata, write_front
from crdt.replica.commands.other_versions import write_other_file, write_other_version
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.sources.notes_folders import is_in_baseline


def merge_properties(
    batch: WriteBatch, number: int, node: Node, replaced: dict[str, tuple[Any, Any]]
) -> None:
    """Merge overwritten properties; `replaced` maps names to (base, local value)."""
    values, conflicts = {}, {}
    for name, (base, own) in replaced.items():
        present = with_fields(node).get(name, ABSENT)
        if name in FIELDS:
            if own not in (base, present):
                conflicts[name] = own
            continue
        if is_program_name(name):
            values[name] = _merged_origin(
                base, present, own, folder_renames(node.metadata)
            )
            continue
        if name == node.type == "file":  # its hash and its size belong together
            # A notes folder that has the file resolves the conflict, and may merge.
            if not is_in_baseline(batch.connection, node.key, own):
                write_other_file(batch, node, own)
            continue
        values[name], has_conflict = merge_values(name, base, present, own)
        if has_conflict:
            conflicts[name] = own
    merged = _with(node.metadata, values)
    try:
        check_metadata(shown_metadata(merged))
    except InvalidError:  # together they are too large
        merged, conflicts = node.metadata, {n: own for n, (_, own) in replaced.items()}
    if conflicts:
        label = conflicts.get(f"{FIELD}label", node.label)
        metadata = _with(merged, conflicts)
        other = msgspec.structs.replace(node, label=label, metadata=metadata)
        mark = msgspec.json.encode(_with({}, conflicts)).decode()
        text = batch.text(number)
        write_other_version(batch, number, other, text, mark, disputed=[*conflicts])
    has_origin = origin_of(msgspec.structs.replace(node, metadata=merged)) is not None
    if has_origin or ORIGIN not in merged:
        set_metadata(batch, number, merged)
        if has_origin and ORIGIN in replaced:
            _join_fronts(batch, number, *replaced[ORIGIN], node.metadata.get(ORIGIN))


def _join_fronts(batch: WriteBatch, number: int, *origins: Any) -> None:
    """Merge two front matters if one is invalid, and therefore part of the body.

    `origins` are those of the base and the two sides.
    """
    node, text = batch.node(number), batch.text(number)
    base, *sides = map(_front, origins)
    if node is None or all((base, *sides)) or not (invalid := front_in(text)):
        return
    if valid := _front(node.metadata.get(ORIGIN)):
        front = merge_fronts(base, invalid, valid)
    else:  # the properties were set without a file
        front = merge_fronts("", front_of(node), invalid)
    write_front(batch, number, front, text.removeprefix(invalid))


def _front(origin: Any) -> str:
    front = origin.get("front") if isinstance(origin, dict) else None
    return front if isinstance(front, str) else ""


def _with(metadata: Metadata, values: dict[str, Any]) -> Metadata:
    return {n: each for n, each in (metadata | values).items() if each is not ABSENT}


def _merged_origin(base: Any, present: Any, own: Any, followed: Container[str]) -> Any:
    """Return the three-way merge of a note's origin: its path and its file format.

    `followed` are the `folder_renames` that led to the present path.
    """
    if not isinstance(present, dict) or not isinstance(own, dict):
        return present
    base = base if isinstance(base, dict) else {}
    merged = {
        name: (own if present.get(name) == base.get(name) else present).get(name)
        for name in {**present, **own}
    }
    items = [each.get("item") for each in (base, present, own)]
    is_in_source = base.get("source") == merged.get("source")
    if is_in_source and all(isinstance(each, str) for each in items):
        paths = [*map(str, items)]
        nested = item_tag(paths[0]) in followed and joined_folders(*paths)
        merged["item"] = joined_path(*paths) or nested or merged["item"]
    merged["front"] = merge_fronts(*map(_front, (base, present, own))).text or None
    return {name: each for name, each in merged.items() if each is not None}
