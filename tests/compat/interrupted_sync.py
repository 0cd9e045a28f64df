"""Interrupts a first sync at an exact place, with the code of whichever Python runs it.

    python interrupted_sync.py DESKTOP LAPTOP TABLET

The homes are paired and stopped. It prints why the laptop refuses the tablet's edit.
"""

import os  # noqa: I001  # ruff does not know the packages of 0.6.0
import sys
import time
from contextlib import ExitStack
from pathlib import Path

from crdt.envelope_log.reader import EnvelopeReader
from crdt.graph.commands import PutBody, PutNode
from crdt.replica.replica import Replica
from crdt.store.database import Database
from daemon.home.setup import load_secrets, open_key


def opened(ending, home):
    database = ending.enter_context(Database(home, open_key(home, None).key))
    held = load_secrets(database.writer)
    replica = Replica(
        database, held.identity, held.keys, randomness=os.urandom, monotonic_ms=int
    )
    ending.callback(replica.close)
    return replica, database


def main(ending, homes):
    (desktop, _), (laptop, _), (tablet, store) = (opened(ending, x) for x in homes)
    now_ms = time.time_ns() // 1_000_000
    for each in (laptop, tablet):
        each.receive_statements(desktop.statements, now_ms)
    desktop.apply([PutNode("tea", "Tea"), PutBody("tea", "Boil the water.\n")], now_ms)
    laptop.install_checkpoint_parts([*desktop.begin_checkpoint()][:-1], now_ms)
    tablet.install_checkpoint_parts([*laptop.begin_checkpoint()], now_ms)
    tablet.apply([PutBody("tea", "Boil fresh water.\n")], now_ms)
    tablet.seal()
    with EnvelopeReader(store, tablet.identity.device) as reader:
        edit = reader.after(tablet.identity.device, 0, 2**20)
    for each in laptop.receive_envelopes(edit, now_ms):
        sys.stdout.write(each.cause)


if __name__ == "__main__":
    with ExitStack() as stack:
        main(stack, map(Path, sys.argv[1:]))
