"""Gives a new note, but no attachment, the modification time of its file."""

from typing import Final

from msgspec.structs import replace

from crdt.graph.commands import ImportNode, TakeItem
from crdt.graph.origin import saved_ms
from crdt.graph.schema import body_stamp
from crdt.replica.commands.nodes import visible_node
from crdt.replica.commands.outcome import Outcome
from crdt.replica.staging.write_batch import WriteBatch

_FRESH_MS: Final = 60_000
"""A younger file without a date in its properties counts as created when it is read."""


def dated_by_file(command: TakeItem, now_ms: int) -> TakeItem:
    """Return the command with a creation time no later than the file's last save.

    A node's time of change is never before its creation, and can only advance.
    """
    node, time_ms = command.node, saved_ms(command.own)
    if time_ms is None or node.type == "file":
        return command
    if isinstance(node, ImportNode):
        time_ms = min(node.created_ms, time_ms, now_ms)
        node = replace(node, created_ms=time_ms, updated_ms=time_ms)
    elif now_ms - time_ms > _FRESH_MS:
        node = ImportNode(
            key=node.key,
            label=node.label,
            type=node.type,
            metadata=node.metadata,
            network=node.network,
            created_ms=time_ms,
            updated_ms=time_ms,
        )
    return replace(command, node=node)


def earlier_save_ms(command: TakeItem, now_ms: int) -> int:
    """Return when an item's file was saved; 0 if that is unknown, or was just now."""
    time_ms = saved_ms(command.own) or now_ms
    return time_ms if now_ms - time_ms > _FRESH_MS else 0


def derive_time(batch: WriteBatch, key: str) -> Outcome:
    """Advance a node's time of change to that of its file, but not into the future.

    The version stays, so that a concurrent deletion still counts.
    """
    number, node = visible_node(batch, key)
    time_ms = min(saved_ms(node.metadata) or 0, batch.now_ms)
    if time_ms <= node.updated_ms or node.type == "file":
        return Outcome(node.key, is_changed=False)
    after = replace(node, updated_ms=time_ms, has_body=batch.has_body(number))
    batch.write_entries(node.key, body_stamp(after, batch.device))
    batch.set_node(number, node, after)
    return Outcome(node.key)
