"""Distinguishes real deletions from moves to the trash that lose no content.

Unused placeholders and tags are trashed, and a renamed or merged node has a successor.
An envelope's author marks such nodes, but may lie. So a mark counts only if this
device's copy of the node confirms it. A node that lost its entries or its whole text
counts as deleted, too.
"""

from collections import Counter
from collections.abc import Iterable
from itertools import chain

from msgspec.structs import replace

from crdt.graph.origin import is_erased, is_made_for_link, is_marked, moved_to
from crdt.graph.records import Node
from crdt.read_model.past.node_past import fields_of, write_deleted
from crdt.replica.staging.mass_deletions import Deletion
from crdt.replica.staging.write_batch import WriteBatch


def real_deletions(batch: WriteBatch, trashed: Iterable[Deletion]) -> list[Deletion]:
    """Return the real deletions among the nodes that the present step trashed.

    Nodes that are falsely marked as renamed or unused are recorded, so that the trash
    lists them.
    """
    once = {each.key: each for each in trashed}
    return [
        replace(each, is_moved=_is_moved(batch, each))
        for each in once.values()
        if _is_deleted(batch, each)
    ]


def without_moved(deleted: Iterable[Deletion]) -> list[Deletion]:
    """Return the deletions of an own device, except moves to other spaces.

    A move cannot be verified here, so those nodes stay listed in the trash.
    """
    return [each for each in deleted if not each.is_moved]


def _is_moved(batch: WriteBatch, deletion: Deletion) -> bool:
    node = batch.node(batch.index.keys.number(deletion.key))
    return node is not None and moved_to(node) is not None


def _is_deleted(batch: WriteBatch, deletion: Deletion) -> bool:
    number = batch.index.keys.number(deletion.key)
    node = batch.node(number)
    if node is not None and node.deleted_ms is None:
        fields, _ = batch.past.replaced_now(number)
        return not batch.has_body(number) and not (fields and fields.is_deleted)
    if node is None or not is_marked(node) or is_erased(node):
        return True
    if _was_always_empty(batch, number, node):
        return False
    is_deleted = not _lives_on(batch, number, node)
    write_deleted(batch.connection, node.key, is_deleted=is_deleted)
    return is_deleted


def _lives_on(batch: WriteBatch, number: int, node: Node) -> bool:
    """Whether a node's successor resembles the node as it was before this step.

    Containing it is not enough: a device could merge all nodes into one, and then
    delete only that one.
    """
    taker = batch.heir(node)
    heir = batch.node(taker)
    if heir is None:
        return False
    fields, text = batch.past.replaced_now(number)
    held = _words(batch.text(number) if text is None else text, (fields or node).label)
    taken = _words(batch.text(taker), heir.label)
    return _is_mostly_in(held, taken) and _is_mostly_in(taken, held)


def _was_always_empty(batch: WriteBatch, number: int, node: Node) -> bool:
    """Whether a node never held anything, as far as this device remembers."""
    former = (fields for _, fields in batch.past.fields_before(number))
    return not batch.written(number) and all(
        is_made_for_link(each.type, each.metadata)
        for each in chain([fields_of(node)], former)
    )


def _words(text: str, label: str) -> Counter[str]:
    """Return the words of a node: those of its text, or else those of its label."""
    return Counter(text.split() or label.split())


def _is_mostly_in(words: Counter[str], others: Counter[str]) -> bool:
    """Whether most `words` are in `others`. Links may have been renamed meanwhile."""
    return 4 * (words - others).total() <= words.total()
