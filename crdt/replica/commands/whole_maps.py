"""Deletes and restores a mind map of nodes as a whole."""

import hashlib
from contextlib import suppress

from crdt.errors import NotFoundError
from crdt.graph.branch_deletions import WHOLE_MAP, branch_entry, map_deletions
from crdt.graph.commands import (
    DeleteMap,
    DeleteNode,
    EditTree,
    KeepSubtopics,
    PutNode,
    RestoreNode,
    TrashMoved,
)
from crdt.graph.records import TOPIC_TYPE
from crdt.graph.sibling_order import edge_rank
from crdt.graph.tree_edits import AddTopic, MoveTopic, TreeEdit
from crdt.ids import NodeKey
from crdt.read_model.map_topics import own_topics
from crdt.replica.commands.bringing_back import restore
from crdt.replica.commands.child_edges import (
    child_edges,
    edges_from,
    edges_to,
    new_nonce,
    parent_edges,
)
from crdt.replica.commands.nodes import delete_node, put_node, visible_node
from crdt.replica.commands.outcome import Outcome
from crdt.replica.commands.tree_edits import stage_edits
from crdt.replica.staging.write_batch import WriteBatch


def delete_map(batch: WriteBatch, command: DeleteMap | TrashMoved) -> Outcome:
    """Move a node to the trash with the mind map topics that belong only to it."""
    key = command.key
    if _deletions(batch, key):  # it has gone with a parent
        return Outcome(key, is_changed=False)
    number, _ = visible_node(batch, key)
    topics = own_topics(batch, number)
    top = command if isinstance(command, TrashMoved) else DeleteNode(key)
    outcome = delete_node(batch, top)
    for node in topics.values():
        delete_node(batch, DeleteNode(node.key))
    deletion = WHOLE_MAP + new_nonce(batch)
    for node in filter(None, map(batch.node, (number, *topics) if topics else ())):
        # Include edges to attached notes, which must not trigger a repair's restore.
        edges = (e.id for e in edges_from(batch, node.key) if not e.is_deleted)
        batch.write_entries(node.key, branch_entry(node, deletion, edges))
    return outcome


def restore_with_map(batch: WriteBatch, key: NodeKey) -> tuple[Outcome, list[NodeKey]]:
    """Restore a node, and the map with which it was deleted; return all their keys."""
    deletions, restored = _deletions(batch, key), [key]
    outcome = restore(batch, RestoreNode(key))
    waiting = [key] if deletions else []
    while waiting:
        at = waiting.pop()
        above = [each.source for each in edges_to(batch, at)]
        for other in above + [each.target for each in edges_from(batch, at)]:
            if deletions & _deletions(batch, other):
                with suppress(NotFoundError):  # it has expired, or was erased
                    restore(batch, RestoreNode(other))
                    restored.append(other)
                    waiting.append(other)
    return outcome, restored


def keep_subtopics(batch: WriteBatch, command: KeepSubtopics) -> Outcome:
    """Move the children of a topic below a new topic with the same label."""
    node = batch.node(batch.index.keys.number(command.key))
    unchanged = Outcome(command.key, is_changed=False)
    if node is None or node.type != TOPIC_TYPE or node.deleted_ms is not None:
        return unchanged
    children = sorted(child_edges(batch, node.key), key=edge_rank)
    parent = min((each.source for each in parent_edges(batch, node.key)), default=None)
    if not children or (parent is None and not command.of_root):
        return unchanged
    # Two devices that lose the same file make the same topic.
    digest = hashlib.sha256(f"{node.key} {node.version}".encode()).hexdigest()
    key = f"topic-{digest[:16]}"
    edits: list[TreeEdit] = [MoveTopic(e.target, node.key, key) for e in children]
    if parent is None:
        put_node(batch, PutNode(key, node.label, TOPIC_TYPE, {}, node.network))
    else:
        edits.insert(0, AddTopic(key, node.label, parent, node.key))
    stage_edits(batch, EditTree(root=parent or key, edits=edits))
    return Outcome(key)


def _deletions(batch: WriteBatch, key: str) -> set[str]:
    node = batch.node(batch.index.keys.number(key))
    if node is None or node.deleted_ms is None:
        return set()
    return map_deletions(node, batch.node_entries(node.key))
