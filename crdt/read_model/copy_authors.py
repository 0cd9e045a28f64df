"""Finds out who wrote the two sides of a conflict copy, and when.

Rule: what is not certain stays unknown. Any device may make the copy of a text,
and the history has the time at which a change arrived, not that at which it was made.
"""

from collections.abc import Iterator, Sequence
from typing import Final

import apsw
import msgspec

from crdt.graph.conflict_copies import ADOPTED_COPY
from crdt.graph.origin import file_time
from crdt.graph.records import Metadata, Node, has_same
from crdt.ids import format_id
from crdt.merging.results import SideAuthor
from crdt.read_model.past.node_past import NodeChange, changes_of, made_in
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
    devices: dict[int | None, str] = {OWN_DEVICE: THIS_DEVICE}
    devices = {n: format_id(e) for n, e in device_ids(connection).items()} | devices
    if original is None or ADOPTED_COPY in copy.metadata:
        return SideAuthor("", _file_ms(original)), SideAuthor("", _file_ms(copy))
    if not disputed:
        one, two = (
            SideAuthor(
                devices.get(_file_writer(connection, original, e), ""), _file_ms(e)
            )
            for e in (original, copy)
        )
        return one, two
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
    after = node.metadata
    for change in changes_of(connection, _number(connection, node)):
        if (fields := change.before.fields) is None:
            continue
        are_same = [has_same(fields.metadata, after, name) for name in names]
        if not any(are_same):
            yield change
        elif not all(are_same):
            return  # the values have several authors
        after = fields.metadata


def _file_writer(connection: apsw.Connection, original: Node, side: Node) -> int | None:
    """Return the device that first stored the file of `side`, which is the attachment
    `original` or its conflict copy.

    If the original never had that file here, the copy's maker has written it.
    """
    if not (wanted := _file_hash(side.metadata) if side.type == "file" else b""):
        return None
    number, after, writer = _number(connection, original), original.metadata, None
    for change in changes_of(connection, number):
        if (fields := change.before.fields) is not None:
            if _file_hash(after) == wanted != _file_hash(fields.metadata):
                writer = change.device
            after = fields.metadata
    if _file_hash(after) == wanted:
        return made_in(connection, number)
    return made_in(connection, _number(connection, side)) if writer is None else writer


def _file_ms(node: Node | None) -> int:
    """Return when an attachment was saved, if a notes folder has noted that; else 0."""
    if node is None or node.type != "file" or not (digest := _file_hash(node.metadata)):
        return 0
    return file_time(msgspec.structs.replace(node, updated_ms=0), digest)


def _file_hash(metadata: Metadata) -> bytes:
    try:
        return bytes.fromhex(metadata["file"]["hash"])
    except KeyError, TypeError, ValueError:
        return b""


def _number(connection: apsw.Connection, node: Node) -> int:
    return int(connection.execute("SELECT id FROM node WHERE key = ?", (node.key,)).get)
