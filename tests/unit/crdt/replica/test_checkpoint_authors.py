"""The changes of a checkpoint become unseen changes, however the checkpoint ends."""

import pytest

from crdt.graph.commands import PatchNode, PutBody, PutNode
from crdt.roster.statement_kinds import Role
from crdt.store.devices import device_ids
from crdt.store.unseen_changes import ChangeFlag
from tests.support.replicas.exchanging import checkpoint_of, give, settle
from tests.support.replicas.members import members


def authors(device, key):
    """Return (device id, whether it is certain) for the unseen changes of a node."""
    store = device.database.writer
    rows = store.execute(
        "SELECT device, flags FROM unseen_change JOIN node ON node.id = node"
        " WHERE key = ?",
        (key,),
    )
    ids = device_ids(store)
    return {(ids.get(n), not flags & ChangeFlag.UNCERTAIN) for n, flags in rows}


@pytest.mark.parametrize("ending", ["finished", "envelopes", "replaced"])
def test_a_change_gets_its_author(ending):
    """Its last part comes, or envelopes or another checkpoint take its place."""
    with members(Role.WRITER, Role.WRITER) as (ada, ben, cem):
        ada.replica.apply([PutNode("start", "Start")], ada.now_ms)
        settle([ada, ben, cem])
        for each, key in ((ada, "roof"), (ben, "gate")):
            each.replica.apply([PutNode(key, key), PutBody(key, "Due.")], each.now_ms)
        settle([ada, ben])
        parts = checkpoint_of(ada)

        cem.replica.install_checkpoint_parts(parts[:-1], cem.now_ms)
        assert authors(cem, "gate") == {(None, True)}
        if ending == "envelopes":
            give(ada, cem)
        else:
            rest = parts[-1:] if ending == "finished" else checkpoint_of(ben)
            cem.replica.install_checkpoint_parts(rest, cem.now_ms)

        assert authors(cem, "gate") == {(ben.identity.device, True)}
        assert authors(cem, "roof") == {(ada.identity.device, True)}


def test_the_author_of_a_rename_can_be_uncertain():
    """Two devices have written to the node's shard, so both are named."""
    with members(Role.WRITER, Role.WRITER) as (ada, ben, cem):
        ada.replica.apply([PutNode("gate", "Gate")], ada.now_ms)
        settle([ada, ben, cem])
        cem.database.writer.execute("DELETE FROM unseen_change")
        for each, label in ((ada, "Door"), (ben, "Arch")):
            each.replica.apply([PatchNode("gate", label=label)], each.now_ms)
            settle([ada, ben])

        cem.replica.install_checkpoint_parts(checkpoint_of(ada), cem.now_ms)

        assert authors(cem, "gate") == {(e.identity.device, False) for e in (ada, ben)}
