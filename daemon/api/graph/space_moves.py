"""The route that moves a note to another space.

Rules of this file:

1. Only the note's own fields, its file name, its text and its attachments cross. Its
   folder, its edges, its history, its energy and the metadata of the program do not.
   The topics of its mind map cross in the same way, with the edges among them. So do
   its open conflicts and conflict copies, without the devices that wrote them.
2. The copy is durable before the original goes to the trash, and an original that was
   changed meanwhile stays. The move is recorded first, so a kill in between is shown.
   The exception is an edit that can follow into a personal file, as a late change.
3. The copy gets keys that the target has never used, not even in its trash.
4. A shared space does not keep the attachments that only the note used.
"""

import os
import re
from collections import Counter
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager, suppress
from functools import partial
from typing import TYPE_CHECKING, Final

import msgspec
from aiohttp import web

from crdt.errors import (
    ConflictError,
    InvalidError,
    NotFoundError,
    RefusedError,
    StoreError,
)
from crdt.graph.commands import (
    DeleteNode,
    Executable,
    ImportNode,
    PutBody,
    PutEdge,
    TrashMoved,
)
from crdt.graph.conflict_copies import copy_mark
from crdt.graph.derived import is_derived
from crdt.graph.moves import PERSONAL, NoteRef
from crdt.graph.origin import incarnations, origin_of, shown_metadata
from crdt.graph.placements import without_claims
from crdt.graph.records import DEFAULT_EDGE_TYPE, OTHER_VERSION, TOPIC_TYPE, Edge, Node
from crdt.graph.sibling_order import ORDER, edge_rank
from crdt.ids import MAX_KEY_BYTES, NodeKey, check_key
from crdt.index.adjacency import PRESENT
from crdt.read_model.conflicts import copies_with_originals
from crdt.read_model.graph_view import any_node, body_text, visible_node
from crdt.read_model.map_topics import own_topics
from crdt.read_model.past.undo_plan import StoredGraph
from crdt.read_model.rows import read_edges
from crdt.replica.replica import Replica
from crdt.store.database import Connection
from crdt.store.sources.departures import Departure, write_departure
from crdt.store.space_state import BegunMove
from daemon.access.programs import NotGrantedError
from daemon.api.graph.batch import REQUEST_BYTES
from daemon.api.graph.vaults import update_personal_links, vault_links
from daemon.api.routing import Call, json_response, route
from daemon.api.service import Service
from daemon.api.shapes import Request
from daemon.attachments.described import FILE_FIELD, described_file, file_metadata
from daemon.formats.markdown.attachments import ATTACHED
from daemon.spaces.moved_conflicts import NodeWithText, adoption
from fractality_client.messages import Message, message_of
from fractality_client.new_keys import END_BYTES, is_made_key, key_stem, new_thought_key

if TYPE_CHECKING:
    from daemon.notes.folders.graph.departures import NoteVersion
    from daemon.notes.link_tracking.vault_links import VaultLinks
    from daemon.notes.link_tracking.vault_names import PartFile

_SUFFIX: Final = ".md"
_READ_ONLY: Final = Message(
    "move.read_only",
    "To move a note, you must be able to write in both spaces. Nothing was changed.",
)
_CHANGED: Final = Message(
    "move.changed_meanwhile",
    "The note was copied, but it was changed here meanwhile. So the original was kept,"
    " and both spaces have the note now.",
)


class MoveTarget(Request, frozen=True):
    """Where a note goes."""

    to: str
    """The id of a space."""
    dry_run: bool = False
    """Whether to report what would be moved, without moving it."""


class MovedNote(msgspec.Struct, frozen=True):
    """The copy of a note in another space."""

    space: str
    key: str
    """The copy's key; new if the original's is taken or reveals a path or old label."""
    attachments: int
    files: list[str]
    """The names of the attachments that are copied with the note."""
    topics: list[str] = []
    """The keys that the topics of its mind map have in the original space."""


class _Note(msgspec.Struct, frozen=True):
    node: Node
    text: str
    files: Sequence[Node]


class _Map(msgspec.Struct, frozen=True):
    notes: Sequence[_Note]
    """A note, then its topics."""
    edges: Sequence[PutEdge]
    copies: Sequence[tuple[NodeKey, _Note]]
    """The conflict copies of the notes, each with the key of its original."""
    version: NoteVersion | None
    """The state of the first note's file, if it has one."""

    @property
    def with_copies(self) -> list[_Note]:
        return [*self.notes, *(each for _, each in self.copies)]


@route("POST /v1/nodes/{key}/move", "Move a note to another space", {200: MovedNote})
async def move_to_space(call: Call, body: MoveTarget) -> web.Response:
    """Copy a note with its attachments, and move the original to the trash."""
    source = call.service
    key = source.reader.node(call.path["key"]).key
    if body.to == source.space:
        detail = Message("move.same_space", "must be another space than the note's own")
        raise InvalidError("to", detail)
    async with _space(source, body.to) as target:
        if any(e.owner.replica.is_read_only for e in (source, target)):
            raise NotGrantedError(_READ_ONLY)
        found = await source.owner.run(partial(_read_map, key=key))
        if found is None:  # it has just been deleted
            message = Message("node.not_found", "There is no note '{key}'.", key=key)
            raise NotFoundError(message)
        files = {e.key: e for note in found.with_copies for e in note.files}.values()
        topics: list[str] = [each.node.key for each in found.notes[1:]]
        moved = MovedNote(body.to, key, len(files), [e.label for e in files], topics)
        if body.dry_run:
            return json_response(moved)
        nodes = (*(each.node for each in found.with_copies), *files)
        copies = {each.key: await _copied(each, source, target) for each in nodes}
        request = os.urandom(REQUEST_BYTES)
        vault = vault_links(call)
        before = await vault.file(source.space, found.notes[0].node) if vault else None
        folder = _source_beside(vault, before, target) if vault and before else None
        begun = BegunMove(source.space, body.to, key, found.notes[0].node.created_ms)
        async with source.coordinator.changing() as person:
            person.state.begun_moves.add(begun)
        keys = await target.owner.run(
            lambda e: _write(e, found, copies, target.wall_ms(), request, source=folder)
        )
        copy = target.reader.node(keys[key])
        after = await vault.file(target.space, copy) if vault else None
        for note in found.notes:
            new, text = keys[note.node.key], f"{note.node.label}\n{note.text}"
            await target.wikilinks.link_new(new, text, request, placeholders=False)
        name = body.to if target.is_shared else PERSONAL
        successors = await target.owner.run(
            partial(
                _successors, name, {e: keys[e] for e in (key, *(e.key for e in files))}
            )
        )
    edits_follow = not target.is_shared and origin_of(copy) is not None
    await _trash_original(source, found, begun, successors, edits_follow=edits_follow)
    if vault and before and after and before.part.vault == after.part.vault:
        from daemon.notes.link_tracking.vault_moves import MovedFile  # slow to load

        await update_personal_links(call.service, vault, [MovedFile(before, after)])
    return json_response(msgspec.structs.replace(moved, key=keys[key]))


def _successors(
    space: str, keys: Mapping[NodeKey, NodeKey], replica: Replica
) -> dict[NodeKey, NoteRef]:
    nodes = {former: any_node(replica, key) for former, key in keys.items()}
    return {former: NoteRef.of(space, node) for former, node in nodes.items() if node}


async def _trash_original(
    source: Service,
    copied: _Map,
    move: BegunMove,
    successors: Mapping[NodeKey, NoteRef],
    *,
    edits_follow: bool,
) -> None:
    to = "" if source.is_shared else move.target
    trash = partial(_trash, edits_follow=edits_follow)
    try:
        await source.owner.run(
            lambda e: trash(e, copied, to, successors, source.wall_ms())
        )
    except StoreError as error:
        message = Message(
            "move.original_kept",
            "The note was copied, but the original could not be deleted, so both spaces"
            " have it now. {reason}",
            reason=message_of(error),
        )
        raise ConflictError(message) from error
    source.coordinator.person.state.begun_moves.discard(move)
    source.coordinator.check_now()  # it stores that


def _source_beside(vault: VaultLinks, file: PartFile, target: Service) -> str | None:
    """Return the source name of `target`'s notes folder in the same vault as `file`, if
    it has one.
    """
    parts = (each for each in vault.parts if each.vault == file.part.vault)
    return next((each.source for each in parts if each.space == target.space), None)


@asynccontextmanager
async def _space(service: Service, space: str) -> AsyncIterator[Service]:
    personal = service.personal or service
    if space == personal.space:
        yield personal
        return
    with (await service.spaces.get(space)).using() as shared:
        yield shared


def _read_map(replica: Replica, key: NodeKey) -> _Map | None:
    from daemon.notes.folders.graph.departures import version_of  # slow to load

    node, index = visible_node(replica, key), replica.index
    if node is None:
        return None
    number = index.keys.number(key)
    topics = replica.read_store(lambda e: own_topics(StoredGraph(e, index), number))
    nodes = {number: node, **topics}
    inner = [
        at
        for each in (nodes if topics else ())
        for at in index.edges.outgoing(each)
        if index.edges.states[at] == PRESENT and index.edges.targets[at] in nodes
    ]
    edges = replica.read_store(lambda store: [*read_edges(store, index, inner)])
    ranked = enumerate(sorted(edges, key=edge_rank), 1)
    return _Map(
        [_read(replica, each) for each in nodes.values()],
        [_crossing(edge, rank) for rank, edge in ranked if not is_derived(edge)],
        [
            (original.key, _read(replica, copy))
            for copy, original in replica.read_store(copies_with_originals)
            if copy.type == OTHER_VERSION and index.keys.number(original.key) in nodes
        ],
        version_of(replica, key),
    )


def _crossing(edge: Edge, rank: int) -> PutEdge:
    metadata = without_claims(edge.metadata)
    if edge.type == DEFAULT_EDGE_TYPE:
        metadata[ORDER] = rank
    return PutEdge(edge.source, edge.target, edge.type, edge.weight, metadata)


def _read(replica: Replica, node: Node) -> _Note:
    index, key = replica.index, node.key
    edges, wanted = index.edges, index.edge_type_number(ATTACHED)
    ends = (
        visible_node(replica, index.keys.key(edges.targets[at]))
        for at in edges.outgoing(index.keys.number(key))
        if edges.types[at] == wanted and edges.states[at] == PRESENT
    )
    files = [each for each in ends if each and described_file(each)]
    return _Note(node, body_text(replica, key), files)


def _without_paths(note: _Note) -> str:
    """Return a text without the folders of its attachments, which stay behind."""
    from daemon.formats.markdown.links import link_places, replaced  # slow to load
    from daemon.notes.links.rewriting import dialect_in

    names = Counter(each.label.casefold() for each in note.files)
    places = link_places(
        note.text,
        lambda link: names[link.target.rpartition("/")[2].casefold()] == 1,
        dialect_in(note.node),
        with_definitions=True,
    )
    return replaced(note.text, ((*each.folder, "") for each in places))


async def _copied(node: Node, source: Service, target: Service) -> Node:
    """Return the copy of a node for the target space, and store its
    attachment there.
    """
    metadata = shown_metadata(node.metadata)
    described = described_file(node)
    if described is not None:
        wanted = described.wanted
        try:
            is_whole = wanted is not None and await target.files.take(
                wanted, source.files.read(wanted, 0, wanted.size)
            )
        except NotFoundError:
            is_whole = False
        if wanted is None or not is_whole:
            message = Message(
                "move.attachment_absent",
                "The attachment '{name}' is not on this device, and no connected device"
                " has it. Nothing was moved.",
                name=node.label,
            )
            raise ConflictError(message)
        # Without the hashes of its earlier versions.
        metadata[FILE_FIELD] = file_metadata(wanted, described.type)[FILE_FIELD]
    is_spelled = target.is_shared and is_made_key(node.key, node.label)
    key = node.key
    if _key_reveals_more(node) or (is_spelled and node.type != TOPIC_TYPE):
        key = _new_key(node, is_shared=target.is_shared)
    return msgspec.structs.replace(node, key=key, metadata=metadata)


def _key_reveals_more(node: Node) -> bool:
    """Whether a node's key reveals its path, or words of a previous label."""
    if origin_of(node):
        return True
    words = set(re.findall(r"[^\W_]+", node.label.lower()))
    stem = node.key.rpartition("-")[0]
    is_made = is_made_key(node.key, node.label)
    return is_made and stem != key_stem("") and not words >= set(stem.split("-"))


def _new_key(node: Node, *, is_shared: bool) -> NodeKey:
    ending = os.urandom(END_BYTES)
    return NodeKey(new_thought_key(node.label, ending, is_shared=is_shared))


def _copy_key(original: NodeKey) -> NodeKey:
    mark = copy_mark(os.urandom(REQUEST_BYTES).hex())
    start = original.encode()[: MAX_KEY_BYTES - len(mark)].decode(errors="ignore")
    return NodeKey(start + mark)


def _file_name(node: Node) -> str | None:
    """Return the name of a note's file, None if it has none."""
    origin = origin_of(node)
    is_note = origin is not None and origin.item.lower().endswith(_SUFFIX)
    return origin.item.rpartition("/")[2] if origin and is_note else None


def _write(
    replica: Replica,
    original: _Map,
    copies: Mapping[NodeKey, Node],
    now_ms: int,
    request: bytes,
    *,
    source: str | None,
) -> dict[str, NodeKey]:
    """Write copies in one transaction; return their keys, or raise a `RefusedError`.

    The file of the note goes into `source`, or else to where new notes go.
    """
    from daemon.notes.free_keys import file_key  # slow to load
    from daemon.notes.moving.new_notes import NewNotePlace, placing  # slow to load

    first = original.notes[0].node
    name = _file_name(first)
    path = NewNotePlace(replica, None).for_file(name, source) if name else None
    if name and path is None:
        # Links resolve to a note without a file by its key, which also names its later
        # file.
        with suppress(InvalidError):
            named = check_key(name[: -len(_SUFFIX)])
            named = file_key(named, is_shared=replica.is_shared)
            copy = msgspec.structs.replace(copies[first.key], key=named)
            copies = {**copies, first.key: copy}
    commands: list[Executable] = []
    keys, taken = dict[str, NodeKey](), set[NodeKey]()
    # Without their origins, imported nodes are recognised as topics only by their type.
    topics = {each.node.key for each in original.notes[1:]}
    originals = {copy.node.key: key for key, copy in original.copies}
    for former, node in copies.items():
        new_key = partial(_new_key, node, is_shared=replica.is_shared)
        if former in originals:  # only a copy's key identifies its original
            new_key = partial(_copy_key, keys[originals[former]])
        key = new_key() if former in originals else node.key
        while key in taken or any_node(replica, key) is not None:
            key = new_key()
        keys[former] = key
        taken.add(key)
        commands.append(
            ImportNode(
                key=key,
                label=node.label,
                type=TOPIC_TYPE if former in topics else node.type,
                metadata=node.metadata,
                network=original.notes[0].node.network,
                created_ms=node.created_ms,
                updated_ms=node.updated_ms,
            )
        )
    commands += [placing(keys[first.key], path)] if path else []
    for note in original.with_copies:
        key, text = keys[note.node.key], _without_paths(note)
        commands += [PutBody(key, text)] if text else []
        old = NodeWithText(note.node, note.text)
        commands.append(adoption(old, key, text, is_shared=replica.is_shared))
        commands += (PutEdge(key, keys[each.key], ATTACHED) for each in note.files)
    commands += (
        msgspec.structs.replace(e, source=keys[e.source], target=keys[e.target])
        for e in original.edges
    )
    for outcome in replica.apply(commands, now_ms, request):
        if isinstance(outcome, RefusedError):
            replica.apply([*map(DeleteNode, keys.values())], now_ms, request)
            raise outcome
    return keys


def _own_files(replica: Replica, copied: _Map) -> list[NodeKey]:
    """Return the attachments of some notes that no other note links to."""
    notes = {each.node.key for each in copied.with_copies}
    files = {each.key for note in copied.with_copies for each in note.files}
    return [
        key
        for key in sorted(files)
        if all(source in notes for _, source in replica.index.sources(key))
    ]


def _is_only_edited(copied: _Map, now: _Map) -> bool:
    """Whether nothing but the content of a note's file has changed."""

    def rest(each: _Map) -> tuple[object, ...]:
        first, *topics = each.notes
        path = each.version and each.version.item
        return path, first.files, topics, each.edges, each.copies

    has_file = copied.version is not None and copied.version.content is not None
    return has_file and rest(copied) == rest(now)


def _trash(
    replica: Replica,
    copied: _Map,
    space: str,
    successors: Mapping[NodeKey, NoteRef],
    now_ms: int,
    *,
    edits_follow: bool = False,
) -> None:
    from daemon.notes.folders.graph.departures import departure_of, version_of  # slow

    key = copied.notes[0].node.key
    now = _read_map(replica, key)
    if now is None:
        return
    if now != copied and not (edits_follow and _is_only_edited(copied, now)):
        raise ConflictError(_CHANGED)
    commands = [
        *(TrashMoved(copy.node.key, space) for _, copy in copied.copies),
        TrashMoved(key, space, with_topics=True),
    ]
    if replica.is_shared:
        commands += (TrashMoved(each, space) for each in _own_files(replica, copied))
    departures: dict[NodeKey, Departure] = {}
    for each in successors.keys() & {each.key for each in commands}:
        if each == key and now != copied and (base := copied.version):
            # The history may have joined this version with the typing around it.
            left = departure_of(base, now_ms)
            departures[each] = msgspec.structs.replace(left, content=base.content)
        elif version := version_of(replica, each):
            departures[each] = departure_of(version, now_ms)
        elif node := any_node(replica, each):  # without a file, only the record is due
            departures[each] = Departure(incarnations(node), now_ms, "", b"")

    def depart(store: Connection, _: object) -> None:
        for former, each in departures.items():
            left = msgspec.structs.replace(each, target=successors[former])
            write_departure(store, former, left, is_pending=True)

    for outcome in replica.apply(commands, now_ms, os.urandom(REQUEST_BYTES), depart):
        if isinstance(outcome, RefusedError):
            raise outcome
