"""Lists what other members changed in a shared space since the person last looked.

Rule: a node is listed once, for its difference between the version last seen and now.
So a change that was taken back is not listed, nor a note that came and went.
"""

import json
from collections.abc import Callable, Iterator, Mapping
from itertools import pairwise
from typing import Any, Final, Literal, Protocol

import apsw
import msgspec

from crdt.graph.mentions import MentionKind
from crdt.graph.origin import (
    PROGRAM,
    became,
    is_erased,
    is_unused,
    item_in,
    shown_metadata,
)
from crdt.graph.records import LINKED_TYPES, Node, is_same
from crdt.read_model.past.node_past import FieldsBefore, changes_since, fields_of
from crdt.read_model.rows import read_node
from crdt.store.bodies import load_text
from crdt.store.erasures import all_pending, read_pending
from crdt.store.unseen_changes import ChangeFlag

type ChangeKind = Literal["new", "edited", "renamed", "deleted"]

IS_UNSEEN: Final = "device > 0 AND sequence > ifnull(:seen ->> ('$.' || device), 0)"
"""SQL condition for rows of `unseen_change`; `:seen` is JSON of sequences by device."""
_BY_NODE: Final = f"""
    SELECT unseen.node, feed_sequence, max(time_ms), max(flags & {ChangeFlag.NEW}),
    min(step) FILTER (WHERE flags & {ChangeFlag.FIELDS}),
    min(step) FILTER (WHERE flags & {ChangeFlag.TEXT}),
    json_group_array(DISTINCT device) FILTER (WHERE NOT flags & {ChangeFlag.UNCERTAIN}),
    json_group_array(DISTINCT device), min(step)
    FROM unseen_change AS unseen CROSS JOIN node ON node.id = unseen.node
    WHERE {IS_UNSEEN} AND unseen.node BETWEEN :first AND :last
    AND key NOT GLOB '{PROGRAM}*'
    GROUP BY unseen.node ORDER BY max(unseen.id) DESC
"""
"""SQL for the arguments of `_Arrivals`, the last to arrive first."""


class _Arrivals(msgspec.Struct, frozen=True):
    """A summary of a node's unseen changes, which differs after each change of it."""

    number: int
    feed_sequence: int
    time_ms: int
    is_new: int
    fields_step: int | None
    text_step: int | None
    certain_devices: str
    devices: str
    first_step: int


class Addressee(Protocol):
    """The member for whom unseen changes are listed."""

    @property
    def name(self) -> str:
        """The member's name in the space."""

    def lines_in(self, text: str) -> Mapping[str, MentionKind]:
        """Return the lines of a note that mention the member, or reply to them."""


class Mention(msgspec.Struct, frozen=True):
    """A line that another member added, and that addresses the person."""

    kind: MentionKind
    line: str
    device: int


class UnseenNode(msgspec.Struct, frozen=True):
    """A shared node with unseen changes, and the kind and authors of those."""

    node: Node
    kind: ChangeKind
    devices: list[int]
    """The local numbers of the devices that changed the node."""
    is_certain: bool
    """If false, only some of `devices` may be authors of the change."""
    time_ms: int
    """When the node's last change arrived."""
    former: FieldsBefore | None
    """The node's fields at the seen mark; None if the node is new."""
    mention: Mention | None


class UnseenNodes:
    """Reads unseen changes, and compares each node only once per change."""

    def __init__(
        self,
        connection: apsw.Connection,
        may_read: Callable[[FieldsBefore], bool] | None,
    ) -> None:
        """A node is new to a reader that `may_read` only some of its versions."""
        self._connection = connection
        self._may_read = may_read
        self._compared: dict[tuple[str, _Arrivals], UnseenNode | None] = {}

    def all(self, seen: Mapping[int, int], person: Addressee) -> list[UnseenNode]:
        """Return the nodes that address the person, then the others; the latest first.

        `seen` has the last sequence seen of each device, by its local number.
        """
        known, self._compared = self._compared, {}
        erased = all_pending(self._connection)
        for each in self._arrivals(seen, range(2**62)):
            if each.number in erased:
                continue
            key = person.name, each
            self._compared[key] = (
                known[key] if key in known else self._compare(each, person)
            )
        found = filter(None, self._compared.values())
        return sorted(found, key=lambda each: each.mention is None)

    def last_seen(
        self, node: Node, number: int, seen: Mapping[int, int]
    ) -> tuple[FieldsBefore | None, str]:
        """Return the fields and text last seen of a node; (None, "") if it is new."""
        text = load_text(self._connection, number)
        if read_pending(self._connection, number):
            return fields_of(node), text
        for each in self._arrivals(seen, range(number, number + 1)):
            fields, former = self._version(each, node)
            return fields, text if former is None else former
        return fields_of(node), text

    def _arrivals(self, seen: Mapping[int, int], nodes: range) -> Iterator[_Arrivals]:
        values: dict[str, int | str] = {
            "seen": json.dumps(seen),
            "first": nodes[0],
            "last": nodes[-1],
        }
        rows: list[Any] = self._connection.execute(_BY_NODE, values).fetchall()
        return (_Arrivals(*row) for row in rows)

    def _version(
        self, arrivals: _Arrivals, node: Node
    ) -> tuple[FieldsBefore | None, str | None]:
        """Return `last_seen`, with None for a text that the history does not have."""
        if arrivals.is_new:
            return None, ""
        fields, text, place = fields_of(node), None, (self._connection, arrivals.number)
        if arrivals.fields_step is not None:
            found = (
                e.before.fields for e in changes_since(*place, arrivals.fields_step)
            )
            fields = next(filter(None, found), fields)
        if fields.is_deleted or fields.type in LINKED_TYPES:
            return None, ""
        if self._may_read is not None:
            past = (e.before.fields for e in changes_since(*place, arrivals.first_step))
            if not all(map(self._may_read, filter(None, past))):
                return None, ""
        if arrivals.text_step is not None:
            texts = (e.before.text for e in changes_since(*place, arrivals.text_step))
            text = next((each for each in texts if each is not None), None)
        return fields, text

    def _compare(self, arrivals: _Arrivals, person: Addressee) -> UnseenNode | None:
        node = read_node(self._connection, arrivals.number)
        if node is None or node.type in LINKED_TYPES:
            return None
        if is_erased(node) or is_unused(node) or became(node):
            return None
        fields, former = self._version(arrivals, node)
        has_text = node.deleted_ms is None and (arrivals.text_step or fields is None)
        text = load_text(self._connection, arrivals.number) if has_text else None
        kind = _kind(fields, fields_of(node), is_edited=text not in (former, None))
        if kind is None:
            return None
        lines = person.lines_in(text or "")
        if lines and former:
            known = person.lines_in(former)
            lines = {line: each for line, each in lines.items() if line not in known}
        certain = json.loads(arrivals.certain_devices)
        devices = certain or json.loads(arrivals.devices)
        mention = self._mention(arrivals, lines, devices, person) if lines else None
        return UnseenNode(
            node, kind, devices, bool(certain), arrivals.time_ms, fields, mention
        )

    def _mention(
        self,
        arrivals: _Arrivals,
        lines: Mapping[str, MentionKind],
        devices: list[int],
        person: Addressee,
    ) -> Mention | None:
        """Return the last of the new `lines` that one of `devices` added."""
        changes = changes_since(self._connection, arrivals.number, arrivals.first_step)
        edits = [
            (each.device, person.lines_in(each.before.text).keys())
            for each in changes
            if each.before.text is not None
        ]
        authors = dict.fromkeys(lines, devices[0])
        for (device, before), (_, after) in pairwise([*edits, (0, lines.keys())]):
            added = (after - before) & lines.keys()
            authors |= dict.fromkeys(added, devices[0] if device < 0 else device)
        found = [Mention(lines[e], e, by) for e, by in authors.items() if by in devices]
        return found[-1] if found else None


def _kind(
    former: FieldsBefore | None, now: FieldsBefore, *, is_edited: bool
) -> ChangeKind | None:
    if former is None:
        return None if now.is_deleted else "new"
    if now.is_deleted:
        return "deleted"
    if name_of(former) != name_of(now):
        return "renamed"
    return "edited" if is_edited or looks_different(former, now) else None


def name_of(fields: FieldsBefore) -> str:
    """Return the path of a node's file, or else its label."""
    return item_in(fields.metadata) or fields.label


def looks_different(one: FieldsBefore, other: FieldsBefore) -> bool:
    """Whether two versions of a node's fields differ in what people see."""
    return not is_same(_shown(one), _shown(other))


def _shown(fields: FieldsBefore) -> tuple[object, ...]:
    metadata = shown_metadata(fields.metadata)
    return name_of(fields), fields.label, fields.type, fields.is_deleted, metadata


def sequence_spans(connection: apsw.Connection) -> dict[int, tuple[int, int]]:
    """Return the first and last sequence of the recorded changes, by device."""
    rows = connection.execute(
        "SELECT device, min(sequence), max(sequence) FROM unseen_change"
        " WHERE device > 0 GROUP BY device"
    )
    return {device: (first, last) for device, first, last in rows}
