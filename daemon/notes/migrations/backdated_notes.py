"""Corrects the notes that were dated by a property, and so too early."""

from functools import partial

from crdt.graph.commands import DeriveTime
from crdt.read_model.origins import read_backdated
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.replica import Replica


def correct_times(replica: Replica, source: str, now_ms: int) -> None:
    """Give a source's backdated notes the modification times of their files."""
    find = partial(read_backdated, source=source, now_ms=now_ms)
    commands = [DeriveTime(key=key) for key in replica.read_store(find)]
    if commands and replica.may_write and replica.installation is None:
        replica.apply(commands, now_ms, UNDO_REQUEST)
