"""Applies the moves, deletions and pins in a phone's outbox.

Specification: docs/protocol/phone.md. Rules of this file:

1. An entry that no longer fits the graph is skipped. Only `restore` brings a note back,
   and never one that has moved to another space.
2. An entry's number is stored after its change, so every change must be idempotent.

The note parsers are slow to import, so each function imports them on use.
"""

from contextlib import suppress
from functools import partial
from posixpath import basename, dirname
from typing import TYPE_CHECKING

from crdt.errors import ConflictError, InvalidError, NotFoundError
from crdt.graph.commands import RestoreNode
from crdt.graph.origin import moved_to, origin_of, shown_metadata
from crdt.graph.records import Node
from crdt.read_model.graph_view import body_text
from crdt.replica.replica import Replica
from crdt.store.phones import Phone, write_taken
from daemon.access.phone_server.outbox import OutboxEntry, last_heir
from daemon.api.graph.arranging import MoveContent, move_files
from daemon.api.graph.tree import set_pin
from daemon.api.routing import Call

if TYPE_CHECKING:
    from daemon.notes.link_tracking.requests import LinkRequest


async def take_arrangement(call: Call, phone: Phone, entry: OutboxEntry) -> None:
    """Apply or skip an entry of an `ArrangementKind`, which must be the next."""
    with suppress(ConflictError, InvalidError, NotFoundError):
        await _arrange(call, entry)
    count = partial(write_taken, phone=phone, number=entry.number)
    await call.service.owner.run(lambda replica: replica.write_store(count))


async def _arrange(call: Call, entry: OutboxEntry) -> None:
    service = call.service
    node = await service.owner.run(partial(last_heir, key=entry.key))
    if entry.kind == "folder" and entry.path and entry.folder:
        to, name = dirname(entry.folder), basename(entry.folder)
        await move_files(call, MoveContent(paths=(entry.path,), to=to, name=name))
    elif entry.kind == "folder":
        await service.wikilinks.run(partial(_make_or_remove_folder, entry))
    elif node is None or (node.deleted_ms is None) == (entry.kind == "restore"):
        return
    elif entry.kind == "pin":
        await set_pin(call, node.key, is_pinned=bool(entry.value))
    elif entry.kind == "move":
        await move_files(call, await service.owner.run(partial(_move, entry, node)))
    elif entry.kind == "delete":
        topics = await service.read(lambda reader: reader.own_topics(node.key))
        if all(each.updated_ms <= entry.seen for each in topics):
            await service.wikilinks.run(partial(_delete, entry))
    elif moved_to(node) is None:
        await service.wikilinks.run(partial(_restore, node.key))


def _make_or_remove_folder(entry: OutboxEntry, request: LinkRequest) -> None:
    from daemon.notes.moving.folder_tree import FolderTree

    tree = FolderTree(request.linker.replica)
    request.apply(
        tree.removing(entry.path) if entry.path else tree.making(entry.folder)[1]
    )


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
    """Move a note to the trash, unless it has an edit that the phone has not seen."""
    from daemon.notes.moving.deleting import apply_deletion, plan_deletion
    from daemon.notes.moving.folder_tree import FolderTree

    replica = request.linker.replica
    node = last_heir(replica, entry.key)
    if (
        node is not None
        and body_text(replica, node.key) == entry.read
        and shown_metadata(node.metadata) == (entry.before or {})
        and (origin_of(node) is not None or node.label == entry.label)
    ):
        plan = plan_deletion(FolderTree(replica), [node.key], ())
        apply_deletion(replica, plan, request.now_ms, request.id)


def _restore(key: str, request: LinkRequest) -> None:
    request.apply([RestoreNode(key)])
    request.admit([key])
