"""The commands that change a graph, one struct each, decodable from JSON.

Tags and field names are those of `POST /v1/batch` (the API contract), so each line of a
batch decodes directly into a command. The replica checks the limits of the values, as
every command reaches it.
"""

import hashlib
from collections.abc import Collection, Sequence
from typing import Any, Final, Literal, Protocol

import msgspec

from crdt.graph.items import LinkPlace
from crdt.graph.origin import Origin
from crdt.graph.program_links import ProgramLinks
from crdt.graph.records import (
    DEFAULT_EDGE_TYPE,
    DEFAULT_NETWORK,
    DEFAULT_NODE_TYPE,
    Node,
)
from crdt.graph.scope import NodeScope
from crdt.graph.tree_edits import TreeEdit
from crdt.ids import NodeKey

_TAG_CHARACTERS: Final = 32


class Command(
    msgspec.Struct,
    frozen=True,
    forbid_unknown_fields=True,
    tag_field="op",
    kw_only=True,
):
    """The base of all commands."""


class PutNode(Command, frozen=True, tag="put_node"):
    """Create a node, or replace all its fields."""

    key: str
    label: str
    type: str = DEFAULT_NODE_TYPE
    metadata: dict[str, Any] = {}
    network: str = DEFAULT_NETWORK


class CreateNode(PutNode, frozen=True, tag="create_node"):
    """Create a node, or be refused if it exists. This command never comes from JSON."""


class PutExpected(PutNode, frozen=True, tag="put_expected"):
    """Replace a node if its precondition holds. This command never comes from JSON."""

    expected: Sequence[str] = ()
    """Tags of which the node (`node_tag`) or its text (`text_tag`) must have one.
    Without any, the node must only exist."""


class AddNode(Command, frozen=True, tag="add_node"):
    """Create a node, unless a visible node has this key."""

    key: str
    label: str
    type: str = DEFAULT_NODE_TYPE
    metadata: dict[str, Any] = {}
    network: str = DEFAULT_NETWORK


class PatchNode(Command, frozen=True, tag="patch_node"):
    """Change only the given fields. A null in `metadata` removes that name."""

    key: str
    label: str | msgspec.UnsetType = msgspec.UNSET
    type: str | msgspec.UnsetType = msgspec.UNSET
    metadata: dict[str, Any] | msgspec.UnsetType = msgspec.UNSET
    network: str | msgspec.UnsetType = msgspec.UNSET


class PatchExpected(PatchNode, frozen=True, tag="patch_expected"):
    """Patch a node if it has an `expected` hash, as in `PutExpected`. This command
    never comes from JSON.
    """

    expected: Sequence[str] = ()


class PatchDisputed(PatchNode, frozen=True, tag="patch_disputed"):
    """Patch a node, and keep the properties that this replaces in a conflict copy.
    This command never comes from JSON.
    """


class DeleteNode(Command, frozen=True, tag="delete_node"):
    """Move a node to the trash for 30 days, and hide it with its edges."""

    key: str


class DeleteExpected(DeleteNode, frozen=True, tag="delete_expected"):
    """Delete a node if it has an `expected` hash, as in `PutExpected`. This command
    never comes from JSON.
    """

    expected: Sequence[str] = ()


class DeleteMap(Command, frozen=True, tag="delete_map"):
    """Move a node to the trash with the topics of its mind map, if it has any."""

    key: str


class KeepSubtopics(Command, frozen=True, tag="keep_subtopics"):
    """Move a mind map topic's children to a new topic, before its file is deleted.
    Nodes of other types are ignored.

    This command never comes from JSON.
    """

    key: str
    of_root: bool = True
    """Whether this also applies to a topic without a parent."""


class RestoreNode(Command, frozen=True, tag="restore_node"):
    """Bring a node back from the trash with everything that it held."""

    key: str


class RenameNode(Command, frozen=True, tag="rename_node"):
    """Give a node the key `to`. Its text, edges and energy go along.

    What it was can be restored under the old key, but the trash does not list it.
    """

    key: str
    to: str


class MergeNode(Command, frozen=True, tag="merge_node"):
    """Add all that a node holds to the node `into`, and move the first to the trash.

    Where both have a value, that of `into` stays.
    """

    key: str
    into: str


class PutEdge(Command, frozen=True, tag="put_edge"):
    """Create an edge between two visible nodes, or replace its weight and metadata."""

    source: str = msgspec.field(name="from")
    target: str = msgspec.field(name="to")
    type: str = DEFAULT_EDGE_TYPE
    weight: float = 1.0
    metadata: dict[str, Any] = {}


class DeleteEdge(Command, frozen=True, tag="delete_edge"):
    """Remove an edge."""

    id: str


class MoveNodes(Command, frozen=True, tag="move_nodes"):
    """Make nodes the last children of `parent`, and of no other node."""

    keys: list[str]
    parent: str


class EditTree(Command, frozen=True, tag="edit_tree", kw_only=True):
    """Apply all edits of a mind map or none. This command never comes from JSON."""

    root: str
    edits: Sequence[TreeEdit]
    scope: NodeScope = NodeScope()
    """The nodes that the edits may name and delete."""


class Pulse(Command, frozen=True, tag="pulse"):
    """Add `energy` (in ATP, not negative) to a node."""

    key: str
    energy: float = 1.0


class PutBody(Command, frozen=True, tag="put_body"):
    """Replace the body (long text) of a node. An empty text removes it.

    Concurrent edits are preserved if `base` is the `text_tag` of the text that the
    writer read, or if `source` names a file or folder, whose last text is then the
    merge base.
    """

    key: str
    text: str
    base: str = ""
    source: str = ""
    keeps_time: bool = False
    """Whether a first body keeps the node's modification time, as for imports."""


class CreateBody(PutBody, frozen=True, tag="create_body"):
    """Write a body, or be refused if it exists. This command never comes from JSON."""


class SmallEdits(Protocol):
    """The interface of the serialisable edits in `EditText`, for the daemon."""

    def applied(self, text: str) -> str:
        """Return a text after the edits, or raise a `RefusedError`."""


class EditText(Command, frozen=True, tag="edit_text"):
    """Apply all small edits to a body or none. This command never comes from JSON."""

    key: str
    edits: SmallEdits
    expected: Sequence[str] = ()
    """Tags (`text_tag`) of which the present text must have one, if any are given."""


class ImportNode(Command, frozen=True, tag="import_node", kw_only=True):
    """Create a node from an export, with its times, version and energy.

    `accumulators` maps a device id (text form) to its landmark energy, explained in
    `crdt.graph.energy`. They merge by maximum, so a second import adds nothing.
    """

    key: str
    label: str
    type: str = DEFAULT_NODE_TYPE
    metadata: dict[str, Any] = {}
    network: str = DEFAULT_NETWORK
    created_ms: int
    updated_ms: int
    version: int = 1
    accumulators: dict[str, float] = {}
    is_item: bool = False
    """Whether the key is local to the imported file, and not from an exported graph."""


class ImportWithOrigin(ImportNode, frozen=True, tag="import_with_origin", kw_only=True):
    """Create a node from an export that says which file it came from.

    This command never comes from JSON.
    """

    own: dict[str, Any]
    """Reserved metadata, see `crdt.graph.origin`."""


class ImportEdge(Command, frozen=True, tag="import_edge", kw_only=True):
    """Create an edge from an export, with its time and version."""

    source: str = msgspec.field(name="from")
    target: str = msgspec.field(name="to")
    type: str = DEFAULT_EDGE_TYPE
    weight: float = 1.0
    metadata: dict[str, Any] = {}
    created_ms: int
    version: int = 1


class Once(Command, frozen=True, tag="once", kw_only=True):
    """Carry out a command unless it was carried out before (idempotency).

    `receipt` is a hash of the caller's idempotency key, `request` one of the request.
    This command never comes from JSON.
    """

    receipt: bytes
    request: bytes
    command: AnyCommand | EditTree | EditText


class EditBody(Command, frozen=True, tag="edit_body", kw_only=True):
    """Merge updates of Yjs clients into the body of a node, all of them or none.

    They become changes of this device. This command never comes from JSON.
    """

    key: str
    updates: tuple[bytes, ...]


class MergeBody(Command, frozen=True, tag="merge_body", kw_only=True):
    """Apply the difference between `read` and `text` to a node's current body.

    This command never comes from JSON.
    """

    key: str
    read: str
    text: str


class PutUnlisted(Command, frozen=True, tag="put_unlisted", kw_only=True):
    """Set the metadata of an unlisted node, or reserved metadata of any node.

    This command never comes from JSON.
    """

    key: NodeKey
    metadata: dict[str, Any]


class Undo(Command, frozen=True, tag="undo", kw_only=True):
    """Undo a step if it is still the last one; if the step is an undo, redo.

    This command never comes from JSON.
    """

    step: int
    selective: bool = False
    """Whether the step need not be the last. Changes of later steps are preserved."""


class RestoreVersion(Command, frozen=True, tag="restore_version", kw_only=True):
    """Bring back a node as it was before one of its changes.

    This command never comes from JSON.
    """

    key: str
    change: int


class RevertChanges(Command, frozen=True, tag="revert_changes", kw_only=True):
    """Revert a member's unseen changes of some nodes as one step, and keep all others.

    This command never comes from JSON. Devices have their local numbers.
    """

    keys: list[str]
    seen: dict[int, int]
    """The last sequence of each device that the person has seen."""
    through: dict[int, int]
    """The last sequence to revert, for each device of the member."""


class ResolveConflict(Command, frozen=True, tag="resolve_conflict", kw_only=True):
    """Keep one side of a conflict, or both. This command never comes from JSON."""

    key: str
    id: str | None
    """None selects all conflicts recorded in the node, but not its conflict copies."""
    keep: Literal["first", "second", "both"]


class AdoptConflicts(Command, frozen=True, tag="adopt_conflicts", kw_only=True):
    """Give a node open conflicts, such as those that its note had in another space.

    Repeating it changes nothing, even if they were settled meanwhile. This command
    never comes from JSON.
    """

    key: str
    moved_ms: int = 0
    """The time of the move or save, which distinguishes repeated ones of a node."""
    records: Sequence[dict[str, Any]] = ()
    """The note's open conflict records, see `crdt.merging.conflict_records`."""
    disputed: Sequence[str] | None = None
    """If the node is a conflict copy: the properties for which it was made, if any."""


class SetOrigin(Command, frozen=True, tag="set_origin", kw_only=True):
    """Record the source and item that a node comes from.

    This command never comes from JSON.
    """

    key: str
    origin: Origin
    with_folder: bool = False
    """Whether the item changes only because a folder around it was renamed or moved."""
    is_displaced: bool = False
    """Whether the item changes only because another node has got it."""


class SetProgramLinks(Command, frozen=True, tag="set_program_links"):
    """Record which links of a node the programs of one scope have written.

    This command never comes from JSON.
    """

    key: str
    links: ProgramLinks


class Revive(Command, frozen=True, tag="revive"):
    """Restore a renamed or merged node, so that an edit can be forwarded from it.

    This command never comes from JSON.
    """

    key: str


class TrashMoved(Command, frozen=True, tag="trash_moved"):
    """Move a node to the trash, because another space has its content now.

    This command never comes from JSON.
    """

    key: str
    space: str
    """The target space's id; empty in a shared space, to hide it from members."""
    with_topics: bool = False
    forwarded: Sequence[str] = ()
    """The `device_tag` of each device whose late edit has followed the note."""
    unless_restored: bool = False
    """Whether a node stays, as a note of its own, if it was taken out of the trash."""


class SetAside(Command, frozen=True, tag="set_aside"):
    """Move an unused placeholder or tag to the trash, until it is linked again.

    This command never comes from JSON.
    """

    key: str


class DeriveEdges(Command, frozen=True, tag="derive_edges", kw_only=True):
    """Update a node's derived edges to match its text, see `crdt.graph.derived`.

    This command never comes from JSON.
    """

    key: str
    links: Sequence[PutEdge | ImportEdge]
    missing: Sequence[AddNode] = ()
    """Nodes that are made if an edge needs them."""
    beyond: Sequence[PutEdge] = ()
    """Edges between `missing` nodes, each created with its source node."""
    new: Collection[LinkPlace] = ()
    """Edges to create even if they were deleted before."""
    gone: Collection[LinkPlace] = ()
    """Edges to delete even if not marked as derived: their links left the text."""
    may_mark: bool = False
    """Whether to mark existing edges as derived if they match a link. This needs the
    node's text, as its file also lists explicit edges.
    """


class DeriveLabel(Command, frozen=True, tag="derive_label", kw_only=True):
    """Replace the label `former` of a note by the one that its text gives.

    The node keeps its time of change. This command never comes from JSON.
    """

    key: str
    label: str
    former: str


class DeriveTime(Command, frozen=True, tag="derive_time", kw_only=True):
    """Advance a note's time of change to the recorded modification time of its file.

    The node keeps its version. This command never comes from JSON.
    """

    key: str


class ItemCommand(Command, frozen=True, kw_only=True):
    """The base of commands for an item of a source, see `source_items`.

    They never come from JSON.
    """

    source: str
    item: str
    is_trial: bool = False
    """Whether only the outcome is wanted, and nothing is changed."""


class TakeItem(ItemCommand, frozen=True, tag="take_item", kw_only=True):
    """Apply to a node the changes in its item since the item was last read."""

    node: PutNode | ImportNode
    text: str
    origin: Origin | None = None
    """None for a node of an export: it belongs to the graph, not to the file."""
    content: bytes = b""
    """A digest of the item's whole content, if known."""
    written: ImportNode | None = None
    """The node as it was exported. It is the merge base if the item was never read."""
    written_text: str = ""
    """The `text_tag` of the node's body at the time of the export."""
    own: dict[str, Any] = {}
    """Reserved metadata to set if the item creates or changes the node."""
    base_front: str | None = None
    """The front matter that a note was edited from, if its node has changed since."""
    is_stale: bool = False
    """Whether the note was edited from an older text than its file had."""
    is_new: bool = False
    """Whether the file was just created, and so is no edit of the existing node."""


class TakeLinks(ItemCommand, frozen=True, tag="take_links", kw_only=True):
    """Apply the changes in an item's links to the edges of its node."""

    key: str
    links: Sequence[PutEdge | ImportEdge]
    missing: Sequence[AddNode] = ()
    """Nodes that are made if a new edge needs them."""
    beyond: Sequence[PutEdge] = ()
    """Edges between `missing` nodes, each created with its source node."""
    written: Sequence[ImportEdge] = ()
    """The edges as they were exported: the merge base if the item was never read."""
    is_note: bool = False
    """Whether the edges follow from the text of the node."""


class SaidItem(ItemCommand, frozen=True, tag="said_item", kw_only=True):
    """Record an item that the daemon itself wrote as the base of its next merge.

    Without `take`, the item counts as never read.
    """

    take: TakeItem | None = None
    links: TakeLinks | None = None


class DropItem(ItemCommand, frozen=True, tag="drop_item", kw_only=True):
    """Move the node of an item that is gone to the trash, if nobody changed it here."""


class MoveItem(ItemCommand, frozen=True, tag="move_item", kw_only=True):
    """Reassign the node of a renamed item to the item `to`."""

    to: str


def text_tag(text: str) -> str:
    """Return the hash that identifies a text in preconditions and as a merge base."""
    return hashlib.sha256(text.encode()).hexdigest()[:_TAG_CHARACTERS]


def node_tag(node: Node) -> str:
    """Return the hash that identifies a node's state in preconditions."""
    fields = node.label, node.type, node.network, node.metadata
    state = node.updated_ms, node.version, *fields
    return text_tag(msgspec.json.encode(state, order="sorted").decode())


ExpectingCommand = PutExpected | PatchExpected | DeleteExpected

type AnyCommand = (
    PutNode
    | AddNode
    | PatchNode
    | DeleteNode
    | DeleteMap
    | RestoreNode
    | RenameNode
    | MergeNode
    | PutEdge
    | DeleteEdge
    | MoveNodes
    | Pulse
    | PutBody
    | ImportNode
    | ImportEdge
)

type PlainCommand = (
    AnyCommand
    | EditBody
    | EditText
    | EditTree
    | MergeBody
    | PutUnlisted
    | Undo
    | RestoreVersion
    | RevertChanges
    | ResolveConflict
    | AdoptConflicts
    | SetOrigin
    | SetProgramLinks
    | SetAside
    | TrashMoved
    | KeepSubtopics
    | Revive
    | DeriveEdges
    | Once
)
"""The commands that do not concern items of a source."""

type SourceCommand = TakeItem | TakeLinks | SaidItem | DropItem | MoveItem

type Executable = PlainCommand | SourceCommand | DeriveLabel | DeriveTime
"""All commands that the replica executes. Only `AnyCommand` may come from outside."""
