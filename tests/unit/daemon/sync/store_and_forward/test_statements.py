"""With the 24 words alone a person finds the statements of a space in a folder."""

import asyncio
import os

from crdt.keys.crypto import person_keys
from daemon.sync.store_and_forward.sealed_folder import SealedFolder
from daemon.sync.store_and_forward.statements import find_statements
from tests.support.replicas.replicas import identity
from tests.support.simulation.folder_swarm import SPACE, FolderSwarm, at_once
from tests.support.simulation.model_replica import ModelReplica
from transport.folder_sync.sealed_file import folder_keys


def test_the_words_are_enough() -> None:
    """No device, no id and no other secret is needed; other words find nothing."""
    replica = ModelReplica(identity(0).device)
    replica.state("add", replica.me)
    machine = FolderSwarm(0, [replica]).machines[0]
    machine.step()

    found = []
    for entropy in (b"\x01" * 32, b"\x02" * 32):  # the first one as in `identity`
        keys = folder_keys(person_keys(entropy).secret, os.urandom(32))
        folder = SealedFolder(machine.files, at_once, keys, os.urandom)
        found.append(asyncio.run(find_statements(folder)))

    assert found == [{SPACE: list(replica.statements.values())}, {}]
