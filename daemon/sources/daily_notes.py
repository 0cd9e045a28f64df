"""Makes the note of a day, where the person's other daily notes are."""

import posixpath
from collections.abc import Container
from functools import partial

from crdt.errors import RefusedError
from crdt.graph.commands import Executable, PutBody, PutNode, SetOrigin
from crdt.graph.origin import Origin, origin_of
from crdt.graph.records import Metadata
from crdt.ids import NodeKey
from crdt.read_model.days import read_last_note, read_note_of
from crdt.read_model.graph_view import any_node
from crdt.replica.replica import Replica
from daemon.sources.naming import free_key


def find_or_create(
    replica: Replica,
    *,
    day: str,
    text: str,
    metadata: Metadata,
    synced: Container[str],
    now_ms: int,
    request: bytes,
) -> tuple[NodeKey, bool]:
    """Return the key of a day's note, and whether it was created now.

    `synced` names the sources that have a notes folder on this device.
    """
    if found := replica.read_store(partial(read_note_of, day=day)):
        return found.key, False
    key, commands = _new_note(replica, day, text, metadata, synced)
    for outcome in replica.apply(commands, now_ms, request):
        if isinstance(outcome, RefusedError):
            raise outcome
    return key, True


def _new_note(
    replica: Replica, day: str, text: str, metadata: Metadata, synced: Container[str]
) -> tuple[NodeKey, list[Executable]]:
    """Return the key for the note of a day, and the commands that make it.

    It gets a file beside the last daily note, if that is in a notes folder.
    The key follows from the day, so devices that are apart make the same note.
    """
    last = replica.read_store(read_last_note)
    origin = None if last is None else origin_of(last)
    if origin is None or origin.source not in synced:
        key, origin = free_key("daily", day, lambda each: _is_free(replica, each)), None
    else:
        name = posixpath.join(posixpath.dirname(origin.item), day)
        key = free_key(origin.source, name, lambda each: _is_free(replica, each))
        origin = Origin(origin.source, f"{name}.md")
    commands: list[Executable] = [
        PutNode(key, day, "note", metadata),
        PutBody(key, text),
    ]
    if origin is not None:
        commands.append(SetOrigin(key=key, origin=origin))
    return key, commands


def _is_free(replica: Replica, key: NodeKey) -> bool:
    """Whether nothing is lost by using a key; what is in the trash stays there."""
    node = any_node(replica, key)
    return node is None or (node.type == "placeholder" and not node.has_body)
