"""Merges the properties of a note that another device replaced without knowing them.

Only the device whose value lost does this, so it is done once.
"""

from typing import Any

import msgspec

from crdt.errors import InvalidError
from crdt.graph.limits import check_metadata
from crdt.graph.origin import is_program_name, origin_of, shown_metadata
from crdt.graph.records import Metadata, Node, is_same
from crdt.graph.schema import next_version
from crdt.merging.property_merge import ABSENT, merge_fronts, merge_values
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.commands.other_versions import write_other_version
from crdt.replica.staging.write_batch import WriteBatch


def merge_properties(
    batch: WriteBatch, number: int, node: Node, replaced: dict[str, tuple[Any, Any]]
) -> None:
    """Stage the merge; `replaced` has by name the base and this device's value."""
    values, conflicts = {}, {}
    for name, (base, own) in replaced.items():
        present = node.metadata.get(name, ABSENT)
        if is_program_name(name):
            values[name] = _merged_origin(base, present, own)
            continue
        values[name], has_conflict = merge_values(name, base, present, own)
        if has_conflict:
            conflicts[name] = own
    merged = _with(node.metadata, values)
    try:
        check_metadata(shown_metadata(merged))
    except InvalidError:  # they are too much together
        merged, conflicts = node.metadata, {n: own for n, (_, own) in replaced.items()}
    batch.past.begin(UNDO_REQUEST)  # a person did not do it, and shall not undo it
    if conflicts:
        other = msgspec.structs.replace(node, metadata=_with(merged, conflicts))
        mark = msgspec.json.encode(_with({}, conflicts)).decode()
        write_other_version(batch, number, other, batch.text(number), mark)
    after = msgspec.structs.replace(
        node, metadata=merged, version=next_version(node.version)
    )
    if origin_of(after) is not None and not is_same(merged, node.metadata):
        batch.change_node(number, node, after)


def _with(metadata: Metadata, values: dict[str, Any]) -> Metadata:
    return {n: each for n, each in (metadata | values).items() if each is not ABSENT}


def _merged_origin(base: Any, present: Any, own: Any) -> Any:
    """Return where a note lies and how it is written, with the changes of both."""
    if not isinstance(present, dict) or not isinstance(own, dict):
        return present
    base = base if isinstance(base, dict) else {}
    merged = {
        name: (own if present.get(name) == base.get(name) else present).get(name)
        for name in {**present, **own}
    }
    fronts = [each.get("front") or "" for each in (base, present, own)]
    if all(isinstance(each, str) for each in fronts):
        merged["front"] = merge_fronts(*fronts) or None
    return {name: each for name, each in merged.items() if each is not None}
