"""Applies the notes and edits in a phone's outbox to the graph, each exactly once.

Specification: docs/protocol/phone.md. Rules of this file:

1. Only the next entry for a space is accepted. Its number is stored in the entry's
   transaction, so replaying or withholding an entry changes nothing.
2. No text is refused. Text that its note cannot accept becomes a separate note.
3. The signature covers the space, so no other space accepts the entry.
"""

from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from datetime import date
from functools import partial
from hashlib import sha256
from typing import Annotated, Any, Final, Literal

import msgspec

from crdt.errors import RefusedError
from crdt.graph.commands import (
    Executable,
    ImportNode,
    MergeBody,
    MergeNode,
    PatchDisputed,
    PatchNode,
    PutBody,
    RestoreNode,
    Revive,
)
from crdt.graph.origin import became, moved_to
from crdt.graph.records import LINKED_TYPES, Metadata, Node
from crdt.ids import MAX_LABEL_BYTES, NodeKey, check_key
from crdt.keys.crypto import SIGNATURE_BYTES, Domain, verify_signature
from crdt.merging.property_merge import ABSENT, merge_values
from crdt.read_model.rows import read_node
from crdt.replica.replica import Replica
from crdt.store.database import Connection
from crdt.store.phones import Phone, read_taken, write_taken
from fractality_client.new_keys import END_BYTES, new_key
from transport.phones.frames import read_content

MAX_ENTRY_BYTES: Final = 33 * 1024 * 1024
"""A file of 32 MiB, plus the entry's header."""
_HEAD: Final = SIGNATURE_BYTES + 4
_SHORT_LABEL: Final = 120

ArrangementKind = Literal[
    "move", "delete", "restore", "pin", "folder", "request", "undo"
]
"""The kinds of entry that the daemon may skip. The phone then keeps and shows them."""


class KnownNode(msgspec.Struct, frozen=True):
    """A node as the phone had it when it was deleted there."""

    label: str
    metadata: dict[str, Any] = {}
    text: str = sha256().hexdigest()
    """The SHA-256 of its body."""


class OutboxEntry(msgspec.Struct, frozen=True):
    """A new note, or a change to a note or a folder."""

    kind: (
        Literal["thought", "daily", "text", "label", "property", "file"]
        | ArrangementKind
    )
    number: Annotated[int, msgspec.Meta(ge=1)]
    time: Annotated[int, msgspec.Meta(ge=0)]
    """When it was made, by the clock of the phone, in milliseconds since 1970."""
    key: str
    label: str
    is_first: Literal[0, 1] = 0
    """Whether it is the oldest pending entry for its space. Earlier entries may have
    gone to another daemon.
    """
    read: str = ""
    """The note's text before the phone's edit: the base for a merge."""
    text: str = ""
    name: Annotated[str, msgspec.Meta(max_length=255)] = ""
    """The attached file's name, or the new name of the node's file."""
    type: str = ""
    """The media type of the attached file."""
    property: str = ""
    """The name of a property, which the phone changed from `before` to `value`."""
    before: Any = None
    value: Any = None
    """None removes the property. In a `pin` entry: whether the note is pinned."""
    folder: str = ""
    """The folder that a note moves to, or the new path of the folder at `path`."""
    path: str = ""
    request: str = ""
    """The method and path of a request to the API, which has the `body`."""
    body: str = ""
    known: dict[str, KnownNode] = {}
    """The nodes that the entry may move to the trash, by key."""
    labels: dict[str, str] = {}
    """The labels that the entry replaces, by key."""
    undoes: int = 0
    """The number of the entry that an `undo` entry reverts."""
    day: date | None = None
    """The day of a daily note. With its `name`, `text` is the filled template."""
    space: Annotated[str, msgspec.Meta(pattern="^[a-z2-7]{0,64}$")] = ""
    """The id of its shared space; empty for the personal one."""
    after: Annotated[int, msgspec.Meta(ge=1)] | None = None
    """The number of the previous entry for the same space; None means `number` - 1."""


class TakenEntry(msgspec.Struct, frozen=True):
    """The node that an outbox entry changed."""

    key: NodeKey
    former: Node | None
    """The node before the change."""
    is_newcomer: bool = False
    """Whether the change has made a daily note, or restored a note."""


def read_entry(
    phone: Phone, signed: bytes, space: str = ""
) -> tuple[OutboxEntry, bytes]:
    """Verify a phone's signed outbox entry; return it and its attached file's bytes.

    `space` is empty for the personal space. Raises a `PeerError` or `InvalidError`.
    """
    signature, digest = signed[:SIGNATURE_BYTES], sha256(space.encode())
    digest.update(signed[SIGNATURE_BYTES:])
    verify_signature(Domain.PHONE_ENTRY, phone.key, signature, digest.digest())
    entry, end = _head(signed)
    check_key(entry.key)
    return entry, signed[end:]


def claimed_space(signed: bytes) -> str:
    """Return the space that an entry names, unverified. Raises `MalformedError`."""
    return _head(signed)[0].space


def _head(signed: bytes) -> tuple[OutboxEntry, int]:
    """Return an entry's header, and the offset of its file."""
    end = _HEAD + int.from_bytes(signed[SIGNATURE_BYTES:_HEAD])
    return read_content(signed[_HEAD:end], OutboxEntry), end


def is_next(replica: Replica, phone: Phone, entry: OutboxEntry) -> bool:
    """Whether an entry follows the last one that the space has taken from a phone."""
    taken = replica.read_store(partial(read_taken, phone=phone))
    follows = entry.is_first or taken == (entry.after or entry.number - 1)
    return bool(follows) and entry.number > taken


def undo_step(phone: Phone, entry: OutboxEntry) -> bytes:
    """Return the id of an entry's changes, which are undone together."""
    return sha256(f"{phone.id} {entry.number}".encode()).digest()[:16]


def last_heir(replica: Replica, key: str) -> Node | None:
    """Return the node with a key, or the one that it was renamed or merged to."""
    node, passed = _node(replica, key), {key}
    while node and node.deleted_ms and (heir := became(node)) and heir not in passed:
        passed.add(heir)
        node = _node(replica, heir)
    return node


def _target_note(
    replica: Replica, entry: OutboxEntry, now_ms: int
) -> tuple[str, list[Executable]]:
    """Return the key of an entry's note, and commands that create or restore it.

    As between devices, an edit outlives a deletion that it did not know of.
    """
    node = _node(replica, entry.key)
    if entry.kind == "thought" and node is not None:
        # Another daemon of the person has applied the entry, or its key is in use.
        is_same = entry.time == node.created_ms or entry.label == node.label
        return (node.key, []) if is_same else _fallback_note(replica, entry, now_ms)
    if (node := last_heir(replica, entry.key)) is None:
        return entry.key, _new(entry.key, entry, now_ms)
    if node.deleted_ms is None:
        return node.key, []
    # A restore would end the move, and nothing would tell of the note's two copies.
    return node.key, [
        RestoreNode(node.key) if moved_to(node) is None else Revive(node.key)
    ]


def take_entry(
    replica: Replica,
    phone: Phone,
    entry: OutboxEntry,
    further: Callable[[str], Iterable[Executable]],
    now_ms: int,
    *,
    daily: Callable[[Replica], tuple[str, list[Executable]]],
) -> TakenEntry:
    """Apply an outbox entry with content, which must be the next (`is_next`).

    `further` maps the note's key to the commands that attach the entry's file.
    `daily` returns the key of the note of the entry's day, and commands that create it.
    """
    request = undo_step(phone, entry)
    key, commands = _target_note(replica, entry, now_ms)
    former, creating = _node(replica, key), list[Executable]()
    if entry.kind == "daily" and (former is None or former.type in LINKED_TYPES):
        with suppress(RefusedError):  # then it is an ordinary note
            key, creating = daily(replica)
            # The phone's next entries follow a merge to the note's real key.
            merging = [*commands, MergeNode(entry.key, key)] if key != entry.key else []
            commands = [*creating, *merging]
    commands += _change(key, entry, commands, former)

    def is_refused(outcomes: Sequence[object]) -> bool:
        return any(isinstance(x, RefusedError) for x in outcomes[: len(commands)])

    def note(connection: Connection, outcomes: Sequence[object] = ()) -> None:
        if not is_refused(outcomes):
            write_taken(connection, phone, entry.number)

    if is_refused(replica.apply([*commands, *further(key)], now_ms, request, note)):
        key, commands = _fallback_note(replica, entry, now_ms)
        commands += _change(key, _as_text(entry), commands, former := None)
        done = replica.apply([*commands, *further(key)], now_ms, request, note)
        if is_refused(done):  # the fallback note is full, too
            last = [PutBody(key, entry.text)] if entry.kind == "text" else []
            replica.apply(last, now_ms, request, lambda store, _: note(store))
    is_restored = former is not None and former.deleted_ms is not None
    return TakenEntry(NodeKey(key), former, bool(creating) or is_restored)


def _change(
    key: str, entry: OutboxEntry, before: list[Executable], node: Node | None
) -> list[Executable]:
    """Return the commands for an entry's edit of `node`, to run after `before`."""
    if entry.kind == "property":
        return [_patch(key, entry, node.metadata if node else {})]
    if entry.kind == "text":
        is_new = any(isinstance(each, ImportNode) for each in before)
        return [MergeBody(key=key, read="" if is_new else entry.read, text=entry.text)]
    is_label = entry.kind == "label" and not entry.name
    return [PatchNode(key, _label(entry))] if is_label else []


def _patch(key: str, entry: OutboxEntry, metadata: Metadata) -> PatchNode:
    """Return the patch that merges an entry's property with that in `metadata`."""
    name = entry.property
    sides = entry.before, entry.value, metadata.get(name)
    merged = merge_values(name, *(ABSENT if each is None else each for each in sides))
    value = None if merged.value is ABSENT else merged.value
    label = str(value) if name == "title" and value not in (None, "") else msgspec.UNSET
    patch = PatchDisputed if merged.has_conflict else PatchNode
    return patch(key, label, metadata={name: value})


def _as_text(entry: OutboxEntry) -> OutboxEntry:
    """Return an entry for a fallback note, where a refused property becomes a line."""
    if entry.kind != "property":
        return entry
    line = f"{entry.property}: {msgspec.json.encode(entry.value).decode()}\n"
    return msgspec.structs.replace(entry, kind="text", read="", text=line)


def _node(replica: Replica, key: str) -> Node | None:
    number = replica.index.keys.number(key)
    return replica.read_store(partial(read_node, number=number))


def _fallback_note(
    replica: Replica, entry: OutboxEntry, now_ms: int
) -> tuple[str, list[Executable]]:
    """Return the key of an entry's fallback note, and any commands to create it. Later
    entries for the same note get the same fallback.
    """
    key = new_key(entry.key, sha256(entry.key.encode()).digest()[:END_BYTES])
    node = _node(replica, key)
    return key, [] if node and node.deleted_ms is None else _new(key, entry, now_ms)


def _new(key: str, entry: OutboxEntry, now_ms: int) -> list[Executable]:
    label, time_ms = _label(entry), min(entry.time, now_ms)
    node = ImportNode(key=key, label=label, created_ms=time_ms, updated_ms=time_ms)
    is_whole = label == entry.label or entry.kind != "thought"
    return [node] if is_whole else [node, PutBody(key, entry.label, keeps_time=True)]


def _label(entry: OutboxEntry) -> str:
    """Return the entry's label; if it is too long, the start of its first line."""
    if 0 < len(entry.label.encode()) <= MAX_LABEL_BYTES:
        return entry.label
    return entry.label.strip().partition("\n")[0][:_SHORT_LABEL] + "…"
