"""A change of a node writes the indexes that it concerns, and no others."""

import struct

import pytest

from crdt.graph.commands import DeleteNode, PatchNode, PutBody, PutNode
from crdt.store.store_files import integrity_faults
from tests.support.replicas.replicas import START_MS, Device, scratch_folder

_LOG_HEADER, _FRAME_HEADER = 32, 24


@pytest.mark.parametrize(
    ("command", "indexes"),
    [
        (PutBody("mill", "It turns."), {"change"}),
        (PatchNode("mill", label="Weir"), {"change"}),
        (PatchNode("mill", type="river"), {"change", "type"}),
        (PatchNode("mill", network="home"), {"change", "network"}),
        (DeleteNode("mill"), {"change", "creation", "type", "network"}),
    ],
)
def test_a_commit_writes_only_the_indexes_that_change(command, indexes):
    """The write-ahead log shows the written pages. Every change enters the feed."""
    with scratch_folder() as home, (device := Device(home)).running() as replica:
        replica.apply([PutNode("mill", "Mill", "place", network="work")], START_MS)
        device.database.truncate_log()

        replica.apply([command], START_MS + 1)

        log, store = (home / "store.db-wal").read_bytes(), device.database.writer
        trees = dict(store.execute("SELECT pageno, name FROM dbstat"))
        starts = range(_LOG_HEADER, len(log), _FRAME_HEADER + store.pragma("page_size"))
        written = {trees.get(*struct.unpack_from(">I", log, at), "") for at in starts}
        assert "node" in written
        assert {each for each in written if each.startswith("node_by_")} == {
            f"node_by_{each}" for each in (*indexes, "sequence")
        }
        assert not integrity_faults(store)
