"""Creates a thought with its text and its parent, as one step for undo."""

from crdt.errors import ConflictError, RefusedError
from crdt.graph.commands import Executable, MoveNodes, PutBody, SetOrigin
from crdt.ids import NodeKey
from crdt.index.graph_index import VISIBLE
from crdt.replica.replica import Replica
from fractality_client.messages import Message


def create_thought(
    replica: Replica,
    key: NodeKey,
    add_node: Executable,
    *,
    body: str,
    parent: str | None,
    now_ms: int,
    request: bytes,
    origin: SetOrigin | None = None,
) -> None:
    """Create a note with its body, parent and origin. Raises `ConflictError` if the key
    is in use.
    """
    # A repeated request, or a key in use, must not replace the text of a node.
    exists = replica.index.states[replica.index.keys.number(key)] == VISIBLE
    text = [PutBody(key, body)] if body and not exists else []
    place = [MoveNodes([key], parent)] if parent is not None and not exists else []
    # In a later envelope, the folder of another device could give it a path first.
    path = [origin] if origin is not None and not exists else []
    outcome, *_ = replica.apply([add_node, *text, *place, *path], now_ms, request)
    if isinstance(outcome, RefusedError):
        raise outcome
    if not outcome.is_created:
        message = Message(
            "node.exists",
            "The note '{key}' already exists and was not changed.",
            key=key,
        )
        raise ConflictError(message)
