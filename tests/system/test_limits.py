"""Whatever one device accepts, every other accepts: each value is at its limit.

The values are written twice. Those from before the first pairing are in no envelope, so
they travel in checkpoints; the later ones travel in envelopes.
"""

import hashlib
import json
from contextlib import ExitStack
from random import Random
from string import ascii_letters, digits
from urllib.parse import quote

from crdt.envelopes.envelope import MAX_ENVELOPE_BYTES
from crdt.graph.empty_folders import MAX_EMPTY_FOLDERS
from crdt.graph.energy import MAX_HALF_LIFE, MAX_PULSE
from crdt.graph.limits import MAX_WEIGHT
from crdt.graph.pins import MAX_PINS
from crdt.graph.records import MAX_NESTING
from crdt.ids import (
    MAX_BODY_BYTES,
    MAX_KEY_BYTES,
    MAX_LABEL_BYTES,
    MAX_METADATA_BYTES,
    MAX_TYPE_BYTES,
)
from crdt.keys.identity import MAX_NAME_BYTES
from crdt.replica.checkpoint_writer import PIECE_BYTES
from tests.compat.fixtures import graph
from tests.compat.programs import TODAY, ask, keep
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import restore
from tests.support.daemons.folder_groups import use
from tests.support.relay.seen import add, wait_safe
from tests.support.replicas.moved_vaults import save_files
from tests.support.replicas.replicas import scratch_folder
from transport.file_sync.plan import MAX_LEFT_BYTES

LETTERS = [
    *(ascii_letters + digits) * 8,
    *map(chr, range(0x100, 0x180)),
    *map(chr, range(0x430, 0x460)),
    *map(chr, range(0xAC00, 0xD7A0, 64)),
    *map(chr, range(0x10400, 0x10420)),
]
"""Of scripts with spaces: a random text is then one word, which is quick to index."""
EDGES_OVER_A_PIECE = PIECE_BYTES // MAX_METADATA_BYTES + 1
EDGES_OVER_AN_ENVELOPE = MAX_ENVELOPE_BYTES // MAX_METADATA_BYTES + 1
"""The edges of one node share a shard, and one batch writes them all."""


def text(dice, size):
    """Return random letters of one to four bytes, with exactly `size` bytes."""
    letters = "".join(dice.choices(LETTERS, k=size)).encode()
    whole = letters[:size].decode(errors="ignore")
    return whole + "x" * (size - len(whole.encode()))


def metadata(dice):
    """Return the largest metadata, with the longest name and the deepest value."""
    deep = json.loads("[" * (MAX_NESTING - 2) + "]" * (MAX_NESTING - 2))
    found = {text(dice, MAX_KEY_BYTES): deep, "rest": ""}
    size = len(json.dumps(found, ensure_ascii=False, separators=(",", ":")).encode())
    return found | {"rest": text(dice, MAX_METADATA_BYTES - size)}


def put_body(daemon, key, body):
    ask(daemon, "PUT", node_path(key, "/body"), content=body.encode())


def write_values(daemon, dice, edges):
    """Write a node and edges with every field at its limit; return the node's key."""
    key, kind, network = (
        text(dice, MAX_KEY_BYTES),
        *(text(dice, MAX_TYPE_BYTES) for _ in range(2)),
    )
    node = {"label": text(dice, MAX_LABEL_BYTES), "type": kind, "network": network}
    ask(daemon, "PUT", node_path(key), node | {"metadata": metadata(dice)})
    put_body(daemon, key, text(dice, MAX_BODY_BYTES))
    ask(daemon, "POST", node_path(key, "/pulse"), {"energy": MAX_PULSE})
    ask(
        daemon,
        "PUT",
        f"/v1/networks/{quote(network)}",
        {"half_life_hours": MAX_HALF_LIFE},
    )
    others = [text(dice, MAX_KEY_BYTES) for _ in range(edges)]
    edge = {"op": "put_edge", "from": key, "type": kind, "weight": MAX_WEIGHT}
    commands = [{"op": "put_node", "key": each, "label": each} for each in others]
    commands += (edge | {"to": each, "metadata": metadata(dice)} for each in others)
    daemon.api.batch(commands)
    assert (
        len(daemon.api.get("/v1/edges", limit=edges, **{"from": key})["items"]) == edges
    )
    return key


def fill_shared_state(daemon, dice, root):
    """Add all the pins and empty folders that a space may have."""
    save_files(root, {"a.md": "A note.\n"})
    for _ in range(MAX_EMPTY_FOLDERS):
        (root / text(dice, 255)).mkdir()
    keep(daemon, root)
    keys = [text(dice, MAX_KEY_BYTES) for _ in range(MAX_PINS)]
    daemon.api.batch({"op": "put_node", "key": each, "label": "a"} for each in keys)
    for key in keys:
        ask(daemon, "PUT", f"/v1/pins/{quote(key)}")
    wait_until(lambda: daemon.api.get("/v1/notes-folders")["items"][0]["in_step"])


def state(daemon):
    """Return the graph, the pins and the empty folders."""
    pins = daemon.api.get("/v1/pins")["items"]
    folders = daemon.api.get("/v1/tree", below="notes", limit=1000)["items"]
    assert (len(pins), len(folders)) == (MAX_PINS, MAX_EMPTY_FOLDERS + 1)
    return (
        graph(daemon.api.export()),
        [e["key"] for e in pins],
        [e["name"] for e in folders],
    )


def wait_for(daemon, digest):
    wait_until(lambda: daemon.api.space()["digest"] == digest)


def test_values_at_their_limits_reach_every_device():
    """By a connection, a relay, a transfer folder and a backup."""
    dice = Random(0)
    with scratch_folder() as folder, ExitStack() as ending:
        words = TODAY.init(folder / "laptop")
        laptop = TODAY.serve(ending, folder / "laptop")
        fill_shared_state(laptop, dice, folder / "notes")
        write_values(laptop, dice, EDGES_OVER_A_PIECE)
        relay = TODAY.relay(ending, folder / "relay")
        add(laptop, relay)
        (drop := folder / "drop").mkdir()
        use(laptop, drop)
        for name in ("near", "far", "carried"):
            TODAY.join(laptop, folder / name, "--name", text(dice, MAX_NAME_BYTES))
        near = TODAY.serve(ending, folder / "near")
        wait_for(near, laptop.api.space()["digest"])
        key = write_values(laptop, dice, EDGES_OVER_AN_ENVELOPE)
        content = dice.randbytes(MAX_LEFT_BYTES)
        ask(laptop, "POST", node_path(key, "/files?name=film.bin"), content=content)
        file = f"/v1/files/{hashlib.sha256(content).hexdigest()}"
        digest, wanted = laptop.api.space()["digest"], state(laptop)

        def check(daemon):
            wait_for(daemon, digest)
            assert state(daemon) == wanted
            wait_until(lambda: daemon.api.request("GET", file).content == content)
            assert daemon.stop() == 0

        check(near)
        TODAY.run(laptop.home, "backup", folder / "backup", "--with-attachments")
        TODAY.run(laptop.home, "sync")
        wait_safe(laptop, relay)
        assert laptop.stop() == 0
        check(TODAY.serve(ending, folder / "far"))
        relay.stop()
        carried = TODAY.serve(ending, folder / "carried")
        use(carried, drop)
        check(carried)
        restore(folder / "restored", folder / "backup", words)
        check(TODAY.serve(ending, folder / "restored"))
