"""What honest devices do all day. The hostile one does it too, to look harmless."""

import hashlib
from collections.abc import Callable, Mapping
from typing import Final

from crdt.graph.commands import (
    DeleteEdge,
    DeleteNode,
    EditBody,
    PatchNode,
    Pulse,
    PutBody,
    PutEdge,
    PutNode,
    RestoreNode,
)
from crdt.graph.conflict_copies import original_name
from crdt.ids import NodeKey, edge_id
from crdt.read_model.rows import read_node
from crdt.store.bodies import body_updates_since, load_body
from tests.support.hostile.laws import visible
from tests.support.hostile.space import HostileSpace
from tests.support.replicas.replicas import Device
from tests.support.replicas.yjs_clients import YjsClient

type HonestAct = Callable[[HostileSpace, Device, str], None]
"""Takes the key of a node that the device shows."""


def create_node(space: HostileSpace, device: Device, _: str) -> None:
    mark = space.mark()
    space.write(device, PutNode(mark, "made"), mark=mark)


def put_metadata(space: HostileSpace, device: Device, key: str) -> None:
    mark = space.mark()
    space.write(device, PatchNode(key, metadata={mark: 1}), mark=mark, node=key)


def remove_metadata(space: HostileSpace, device: Device, key: str) -> None:
    number = device.replica.index.keys.number(key)
    node = device.replica.read_store(lambda c: read_node(c, number))
    if node is not None and node.metadata:
        name = space.dice.choice(sorted(node.metadata))
        space.take_away(device, PatchNode(key, metadata={name: None}))


def put_label(space: HostileSpace, device: Device, key: str) -> None:
    space.write(device, PatchNode(key, label=f"{device.number} {device.now_ms}"))


def replace_node(space: HostileSpace, device: Device, key: str) -> None:
    space.take_away(device, PutNode(key, "replaced"))


def link_nodes(space: HostileSpace, device: Device, key: str) -> None:
    mark, other = space.mark(), space.dice.choice(visible(device))
    space.write(device, PutEdge(key, other, type=mark), mark=mark)


def change_edge(space: HostileSpace, device: Device, _: str) -> None:
    """Give an edge another weight, or remove it."""
    found = visible_edges(device)
    if not found:
        return
    source, kind, target = space.dice.choice(found)
    if space.dice.random() < 0.5:
        weight = space.dice.randint(2, 9)
        space.write(device, PutEdge(source, target, type=kind, weight=weight))
    else:
        identity = edge_id(NodeKey(source), kind, NodeKey(target))
        space.take_away(device, DeleteEdge(identity))


def put_body(space: HostileSpace, device: Device, key: str) -> None:
    """Write into a text as the API does: under the device's client id."""
    mark, text = space.mark(), read_body(device, key)
    place = space.dice.randint(0, len(text))
    put = PutBody(key, f"{text[:place]}a🙂{mark}{text[place:]}")
    space.write(device, put, mark=mark)


def cut_body(space: HostileSpace, device: Device, key: str) -> None:
    text = read_body(device, key)
    place = space.dice.randint(0, len(text))
    space.take_away(device, PutBody(key, text[:place] + text[place + 5 :]))


def type_text(space: HostileSpace, device: Device, key: str) -> None:
    """Write into a text in a browser, which has a client id of its own.

    Mostly it is one that was opened before. It hears of others late at times.
    """
    opened = [node for number, node in space.editors if number == device.number]
    seen = [node for node in opened if node in visible(device)]
    if seen and space.dice.random() < 0.7:
        key = space.dice.choice(seen)
    editor = space.editors.setdefault(
        (device.number, key), YjsClient(editor_id(device, key))
    )
    if not editor.text or space.dice.random() < 0.5:
        number, state = device.replica.index.keys.number(key), editor.state
        lacking, _ = device.replica.read_store(
            lambda connection: body_updates_since(connection, number, state)
        )
        editor.hear(lacking)
    mark = space.mark()
    update = editor.insert(space.dice.randint(0, len(editor.text)), f"b🙂{mark}")
    space.write(device, EditBody(key=key, updates=(update,)), mark=mark)


def pulse(space: HostileSpace, device: Device, key: str) -> None:
    space.write(device, Pulse(key, 1.0))


def delete_node(space: HostileSpace, device: Device, key: str) -> None:
    space.write(device, DeleteNode(key))


def restore_node(space: HostileSpace, device: Device, _: str) -> None:
    deleted = trash(device)
    if deleted:
        space.write(device, RestoreNode(space.dice.choice(deleted)))


def tidy_up(space: HostileSpace, device: Device, _: str) -> None:
    """Do what a device does when nobody asks for anything."""
    space.ask(device, lambda replica: replica.freeze())
    space.ask(device, lambda replica: replica.prune(device.now_ms))


def restart(space: HostileSpace, device: Device, _: str) -> None:
    """Kill a device and run it again."""
    if device is not space.hostile:
        space.start(device)


HONEST_ACTS: Final[Mapping[str, HonestAct]] = {
    act.__name__: act
    for act in (
        create_node,
        put_metadata,
        remove_metadata,
        put_label,
        replace_node,
        link_nodes,
        change_edge,
        put_body,
        cut_body,
        type_text,
        pulse,
        delete_node,
        restore_node,
        tidy_up,
        restart,
    )
}


def read_body(device: Device, key: str) -> str:
    """Return the text of a node."""
    number = device.replica.index.keys.number(key)
    return device.replica.read_store(lambda c: load_body(c, number, 1).text())


def read_versions(device: Device, key: str) -> list[str]:
    """Return the text of a node, and those of its conflict copies."""
    keys = (each for each in visible(device) if key in (each, original_name(each)))
    return sorted(read_body(device, each) for each in keys)


def visible_edges(device: Device) -> list[tuple[str, str, str]]:
    """Return (source, type, target) of the edges that a device shows."""
    rows = device.database.writer.execute(
        "SELECT s.key, edge_type.name, t.key FROM edge"
        " JOIN node AS s ON s.id = source AND s.state = 1"
        " JOIN node AS t ON t.id = target AND t.state = 1"
        " JOIN edge_type ON edge_type.id = edge.type"
        " WHERE edge.state = 1 ORDER BY 1, 2, 3"
    )
    return [(str(source), str(kind), str(target)) for source, kind, target in rows]


def editor_id(device: Device, key: str) -> int:
    """Return the client id of a browser: random, and other for each text."""
    digest = hashlib.sha256(f"{device.number} {key}".encode()).digest()
    return int.from_bytes(digest[:4])


def trash(device: Device) -> list[str]:
    """Return the keys of the nodes in the trash."""
    rows = device.database.writer.execute
    return [key for (key,) in rows("SELECT key FROM node WHERE deleted_ms NOT NULL")]
