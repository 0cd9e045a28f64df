"""Applies the moves, deletions, pins and requests in a phone's outbox.

Specification: docs/protocol/phone.md. Rules of this file:

1. An entry that no longer fits the graph is skipped, and the phone is told its number.
2. Nothing that the phone has not seen is deleted or overwritten. A note that has moved
   to another space is never restored.
3. An entry's number is stored after its change, so every change must be idempotent.

The note parsers are slow to import, so each function imports them on use.
"""

import json
import re
from contextlib import suppress
from functools import partial
from hashlib import sha256
from itertools import islice
from posixpath import basename, dirname
from typing import TYPE_CHECKING, Final

from crdt.errors import ConflictError, InvalidError, NotFoundError
from crdt.graph.commands import RestoreNode
from crdt.graph.origin import has_file, moved_to, origin_of, shown_metadata
from crdt.graph.records import Node
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.graph_view import any_node, body_text, visible_node
from crdt.read_model.past.node_past import last_step, undoable_steps
from crdt.replica.replica import Replica
from crdt.store.database import Connection
from crdt.store.phones import (
    OutboxOutcomes,
    Phone,
    read_outcomes,
    write_outcomes,
    write_taken,
)
from daemon.access.phone_server.outbox import OutboxEntry, last_heir, undo_step
from daemon.api.graph.arranging import MoveContent, move_files
from daemon.api.graph.tree import set_pin
from daemon.api.routing import Call

if TYPE_CHECKING:
    from daemon.notes.link_tracking.requests import LinkRequest

_REPLAYED: Final = re.compile(
    r"POST /v1/(batch|(mind-maps|nodes)/[^/?#\s]+/(edits|tasks|unlink))"
    r"|PUT /v1/daily-notes/template"
)
_MOST_STEPS: Final = 200
"""So many of a phone's latest entries can be undone."""


class _SkippedError(Exception):
    """An entry no longer fits the graph, or only a part of it did."""


async def take_arrangement(call: Call, phone: Phone, entry: OutboxEntry) -> None:
    """Apply or skip an entry of an `ArrangementKind`, which must be the next."""
    run = call.service.owner.run
    before = await run(lambda replica: replica.read_store(last_step)) or 0
    try:
        step, skipped = await _apply(call, phone, entry), []
    except _SkippedError:
        step, skipped = None, [entry.number]

    def write(store: Connection) -> None:
        former = read_outcomes(store, phone)
        steps = dict([*former.steps.items()][1 - _MOST_STEPS :])
        if (own := step or _only_step_after(store, before)) is not None:
            steps[entry.number] = own
        untold = [] if entry.is_first else former.skipped
        write_outcomes(store, phone, OutboxOutcomes([*untold, *skipped], steps))
        write_taken(store, phone, entry.number)

    await run(lambda replica: replica.write_store(write))


def _only_step_after(store: Connection, before: int) -> int | None:
    """Return the undo step since `before`; 0 if there is none, and None if several."""
    latest = (each[0].id for each in islice(undoable_steps(store), 2))
    steps = [each for each in latest if each > before]
    return None if len(steps) > 1 else sum(steps)


async def _apply(call: Call, phone: Phone, entry: OutboxEntry) -> int | None:
    """Apply an entry, and return its undo step if the API has named that."""
    service = call.service
    if not await service.read(partial(_knows_all_topics, entry)):
        raise _SkippedError
    if entry.kind == "undo":
        read = partial(read_outcomes, phone=phone)
        outcomes = await service.owner.run(lambda replica: replica.read_store(read))
        if (step := outcomes.steps.get(entry.undoes)) is None:
            raise _SkippedError
        body = json.dumps({"step": step, "selective": True})
        return step and await _replay(call, phone, entry, "POST /v1/undo", body)
    if entry.kind == "request":
        is_current = await service.owner.run(partial(_is_current, entry))
        if not (is_current and _REPLAYED.fullmatch(entry.request)):
            raise _SkippedError
        return await _replay(call, phone, entry, entry.request, entry.body)
    try:
        await _arrange(call, entry)
    except ConflictError, InvalidError, NotFoundError:
        raise _SkippedError from None
    return None


async def _replay(
    call: Call, phone: Phone, entry: OutboxEntry, request: str, body: str
) -> int | None:
    """Send a request to the API as the phone; return the undo step that it names."""
    from daemon.access.phone_server.tunnel import replay

    async with call.service.phones.api_for(phone) as api:
        space = call.service.space if call.service.is_shared else ""
        key = f"{undo_step(phone, entry).hex()} {entry.time}"
        answer = await replay(api, request, body, space, key)
    if answer is None or answer.get("failed"):
        raise _SkippedError
    step: int | None = answer.get("redo", answer.get("step"))
    return step


async def _arrange(call: Call, entry: OutboxEntry) -> None:
    service = call.service
    node = await service.owner.run(partial(last_heir, key=entry.key))
    if entry.kind == "folder" and entry.path and entry.folder:
        to, name = dirname(entry.folder), basename(entry.folder)
        await move_files(call, MoveContent(paths=(entry.path,), to=to, name=name))
    elif entry.kind == "folder":
        await service.wikilinks.run(partial(_make_or_remove_folder, entry))
    elif entry.kind == "delete":
        await service.wikilinks.run(partial(_delete, entry))
    elif entry.kind == "restore":
        await service.wikilinks.run(partial(_restore, entry.key))
    elif node is None or node.deleted_ms:
        raise _SkippedError
    elif entry.kind == "pin":
        await set_pin(call, node.key, is_pinned=bool(entry.value))
    else:
        await move_files(call, await service.owner.run(partial(_move, entry, node)))


def _knows_all_topics(entry: OutboxEntry, reader: GraphReader) -> bool:
    """Whether the phone has seen all topics below the nodes that an entry deletes."""
    below: set[str] = set()
    for root in (each for each in entry.known if each not in below):
        branch = {root}
        with suppress(NotFoundError):
            for topic in reader.mind_map(root).topics:
                if not topic.is_note and topic.parent in branch:
                    branch.add(topic.node.key)
        below |= branch
    return below <= entry.known.keys()


def _is_current(entry: OutboxEntry, replica: Replica) -> bool:
    """Whether the nodes that an entry deletes or renames are as the phone saw them."""
    for key, known in entry.known.items():
        node = last_heir(replica, key)
        if (
            node
            and node.deleted_ms is None
            and (
                sha256(body_text(replica, node.key).encode()).hexdigest() != known.text
                or shown_metadata(node.metadata) != known.metadata
                or not (has_file(node) or node.label == known.label)
            )
        ):
            return False
    renamed = ((visible_node(replica, key), e) for key, e in entry.labels.items())
    return all(node is None or node.label == label for node, label in renamed)


def _make_or_remove_folder(entry: OutboxEntry, request: LinkRequest) -> None:
    from daemon.notes.moving.folder_tree import FolderTree

    tree = FolderTree(request.linker.replica)
    if entry.path in tree.folders:
        request.apply(tree.removing(entry.path))
    elif entry.folder and not tree.existing_folder(entry.folder):
        request.apply(tree.making(entry.folder)[1])


def _move(entry: OutboxEntry, node: Node, replica: Replica) -> MoveContent:
    """Return the move of a note to an entry's folder, numbered if its name is taken."""
    from daemon.formats.markdown.notes import SUFFIX
    from daemon.notes.links.thought_names import file_name_of
    from daemon.notes.moving.file_names import name_fault
    from daemon.notes.moving.folder_tree import FolderTree
    from daemon.notes.moving.new_notes import usual_folder

    tree, origin = FolderTree(replica), origin_of(node)
    folder = entry.folder or usual_folder(replica)
    folder = tree.existing_folder(folder) or folder
    if origin and dirname(f"{origin.source}/{origin.item}") == folder:
        return MoveContent()
    if not name_fault(entry.name):
        name = entry.name + SUFFIX
    else:
        name = basename(origin.item if origin else file_name_of(node) + SUFFIX)
    free = basename(tree.take_free(f"{folder}/{name}"))
    return MoveContent(keys=(node.key,), to=folder, name=free)


def _delete(entry: OutboxEntry, request: LinkRequest) -> None:
    """Move a note, or the folder at an entry's path, to the trash."""
    from daemon.notes.moving.deleting import apply_deletion, plan_deletion
    from daemon.notes.moving.folder_tree import FolderTree

    replica = request.linker.replica
    tree = FolderTree(replica)
    heirs = (last_heir(replica, key) for key in entry.known)
    known = {each.key for each in heirs if each}
    if entry.path:
        plan = plan_deletion(tree, (), [entry.path])
    elif (node := last_heir(replica, entry.key)) and node.deleted_ms is None:
        plan = plan_deletion(tree, [node.key], ())
    elif node and moved_to(node) is not None:
        raise _SkippedError
    else:
        return
    if not (known >= {*plan.keys} and _is_current(entry, replica)):
        raise _SkippedError
    apply_deletion(replica, plan, request.now_ms, request.id)


def _restore(key: str, request: LinkRequest) -> None:
    from daemon.notes.moving.moving import apply_whole

    replica = request.linker.replica
    if (node := any_node(replica, key)) and node.deleted_ms is None:
        return
    if node is None or moved_to(node) is not None:
        raise _SkippedError
    apply_whole(replica, [RestoreNode(key)], request.now_ms, request.id)
    request.admit([key])
