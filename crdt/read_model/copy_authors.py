"""Finds out who wrote the two sides of a conflict copy, and when.

Rule: what is not certain stays unknown. Any device may make the copy of a text or file,
and the history has the time at which a change arrived, not that at which it was made.
"""

from collections.abc import Iterator, Sequence
from typing import Final

import apsw
import msgspec

from crdt.graph.conflict_copies import ADOPTED_COPY
from crdt.graph.origin import file_time
from crdt.graph.records import Node, has_same
from crdt.ids import format_id
from crdt.merging.results import SideAuthor
from crdt.read_model.past.node_past import NodeChange, changes_of
from crdt.store.devices import OWN_DEVICE, device_ids

THIS_DEVICE: Final = "local"
"""Stands for the id of this device, which the store does not have."""


def copy_authors(
    connection: apsw.Connection,
    original: Node | None,
    copy: Node,
    disputed: Sequence[str],
) -> tuple[SideAuthor, SideAuthor]:
    """Return the authors of an original and its copy; `disputed` names properties."""
    if original is None or not disputed or ADOPTED_COPY in copy.metadata:
        return _file_author(original), _file_author(copy)
    devices = {n: format_id(each) for n, each in device_ids(connection).items()}
    devices[OWN_DEVICE] = THIS_DEVICE
    changes = [*_changes_of_values(connection, original, disputed)]
    if not changes:
        return SideAuthor(), SideAuthor()
    last = changes[0]
    time_ms = last.time_ms if last.device == OWN_DEVICE else 0
    # The device whose value lost makes the copy. If no value was replaced before, the
    # copy has come from elsewhere, such as an import.
    maker = connection.execute(
        "SELECT device FROM step, node WHERE node.key = ? AND step.id >= ?"
        " AND first_node <= node.id AND node.id < end_node",
        (copy.key, changes[-1].step),
    ).get
    first = SideAuthor(devices.get(last.device, ""), time_ms)
    return first, SideAuthor(devices.get(maker, ""))


def _changes_of_values(
    connection: apsw.Connection, node: Node, names: Sequence[str]
) -> Iterator[NodeChange]:
    """Yield the changes that replaced all of some properties, the latest first."""
    number = connection.execute("SELECT id FROM node WHERE key = ?", (node.key,)).get
    after = node.metadata
    for change in changes_of(connection, number):
        if (fields := change.before.fields) is None:
            continue
        are_same = [has_same(fields.metadata, after, name) for name in names]
        if not any(are_same):
            yield change
        elif not all(are_same):
            return  # the values have several authors
        after = fields.metadata


def _file_author(node: Node | None) -> SideAuthor:
    """Return when an attachment was saved, if a notes folder has noted that."""
    if node is None or node.type != "file":
        return SideAuthor()
    try:
        digest = bytes.fromhex(node.metadata["file"]["hash"])
    except KeyError, TypeError, ValueError:
        return SideAuthor()
    undated = msgspec.structs.replace(node, updated_ms=0)
    return SideAuthor(time_ms=file_time(undated, digest))
