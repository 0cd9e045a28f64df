"""The original of a moved note goes to the trash only as it was copied."""

import pytest

from crdt.errors import ConflictError
from crdt.graph.commands import PatchNode, PutBody, PutEdge, PutNode
from crdt.graph.moves import NoteRef
from crdt.read_model.graph_view import visible_node
from daemon.api.graph.space_moves import _read_map, _trash
from tests.support.replicas.replicas import Device

FILE = PutNode("scan", "scan", "file", {"file": {"hash": "0" * 64, "size": 1}})


@pytest.mark.parametrize(
    "edit",
    [
        PutBody("note", "Typed meanwhile."),
        PatchNode("note", label="Renamed"),
        PutEdge("note", "scan", "attachment"),
    ],
)
def test_an_edit_during_a_move_keeps_the_original(tmp_path, edit):
    """Large attachments take long, and other members go on writing."""
    device = Device(tmp_path / "home")
    with device.running() as replica:
        first = [PutNode("note", "Note"), PutBody("note", "Text."), FILE]
        replica.apply(first, device.now_ms)
        copied = _read_map(replica, "note")
        replica.apply([edit], device.now_ms)
        successor = NoteRef.of("space", replica.read_node("note"))

        with pytest.raises(ConflictError):
            _trash(replica, copied, "", successor, device.now_ms)
        assert visible_node(replica, "note") is not None
