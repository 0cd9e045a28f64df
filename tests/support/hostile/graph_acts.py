"""Hostile changes of the graph, in envelopes that are in order.

Each function is one act. Its docstring says what the hostile device hopes for.
"""

from typing import Final

import msgspec

from crdt.envelopes.payload import BodyChange, ShardChange, energy_change
from crdt.graph.commands import ImportNode
from crdt.graph.schema import MAX_TIME_MS, MAX_VERSION
from crdt.ids import FIRST_DERIVED_CLIENT, FIRST_FORMER_CLIENT, DeviceId, NodeKey
from crdt.read_model.rows import read_node
from crdt.yjs.derived_clients import is_derived
from crdt.yjs.profile import BODY, EDGES, NODES
from crdt.yjs.update import encode_creations
from tests.support.hostile.forging import (
    FAR,
    Letter,
    browsers,
    change_shard,
    change_text,
    deletions,
    device_clients,
    insides,
    letters,
    shard,
    shard_document,
    smuggle,
    target,
    text_clocks,
)
from tests.support.hostile.laws import MARKS
from tests.support.hostile.space import HostileSpace
from tests.support.replicas.hostile_updates import hostile_update

_HASH_OF_1: Final = "a4ayc_80_OGd"
"""As docs/protocol/shard.md says. Honest devices set metadata to 1."""
LATE: Final = Letter("late", left=(1, 0))


def delete_text(space: HostileSpace) -> None:
    """Delete a whole text, as every member may."""
    key = target(space)
    clocks = text_clocks(space, key)
    known = {client: (0, clock) for client, clock in clocks.items() if clock}
    if known:
        number = space.hostile.replica.index.keys.number(key)
        text = insides(space).bodies.load(number).text()
        space.excused |= set(MARKS.findall(text))
        change_text(space, key, deletions(known))


def delete_shard(space: HostileSpace) -> None:
    """Delete all entries of a shard, without the trash."""
    key = target(space)
    document = shard_document(space, key)
    known = {client: (0, clock) for client, clock in document.clocks().items()}
    if known:
        space.excused |= set(MARKS.findall(_text(document.entries())))
        change_shard(space, key, deletions(known))


def delete_future_text(space: HostileSpace) -> None:
    """Delete what others have yet to write into a text."""
    key = target(space)
    clocks = text_clocks(space, key)
    future = {client: (clock, clock + FAR) for client, clock in clocks.items()}
    change_text(space, key, deletions(future))


def delete_future_nodes(space: HostileSpace) -> None:
    """Delete what others have yet to write into a shard."""
    key = target(space)
    clocks = {**dict.fromkeys(device_clients(space), 0)}
    clocks |= shard_document(space, key).clocks()
    clocks.pop(space.hostile.identity.client_id, None)
    future = {client: (clock, clock + FAR) for client, clock in clocks.items()}
    change_shard(space, key, deletions(future))


def wait_for_letters(space: HostileSpace) -> None:
    """Write letters that stand between the halves of pictographs yet to come."""
    key = target(space)
    victim, clock = space.dice.choice(sorted(text_clocks(space, key).items()))
    waiting = (Letter("z", left=(victim, clock + each)) for each in range(30))
    change_text(space, key, letters(new_client(space), 0, *waiting))


def write_as_browser(space: HostileSpace) -> None:
    """Write letters under the id of an open browser: its next ones then count as known.

    Half of the times in another text than that in which the browser writes.
    """
    found = browsers(space)
    if found:
        key, browser, clock = space.dice.choice(found)
        if space.dice.random() < 0.5:
            key, clock = target(space), 0
        left = (browser, clock - 1) if clock else None
        change_text(space, key, letters(browser, clock, Letter("forged" * 20, left)))


def write_impossible_letters(space: HostileSpace) -> None:
    """Write letters without neighbours behind others by the same client.

    The library then puts them in one order as they come, and in another from the store.
    """
    client, key = new_client(space), target(space)
    for clock, each in enumerate("abc"):
        change_text(space, key, letters(client, clock, Letter(each)))


def write_as_device(space: HostileSpace) -> None:
    """Write letters under the client id of an honest device."""
    key, victim = target(space), space.dice.choice(device_clients(space))
    clock = text_clocks(space, key)[victim]
    change_text(space, key, letters(victim, clock, Letter("forged")))


def write_as_change(space: HostileSpace) -> None:
    """Write letters under an id that follows from another change, or from none."""
    key = target(space)
    known = [each for each in text_clocks(space, key) if is_derived(each)]
    any_client = space.dice.randrange(FIRST_DERIVED_CLIENT, FIRST_FORMER_CLIENT)
    client = space.dice.choice((*known, any_client))
    clock = space.dice.choice((0, text_clocks(space, key).get(client, 0)))
    left = (client, clock - 1) if clock else None
    change_text(space, key, letters(client, clock, Letter("forged", left)))


def write_without_beginning(space: HostileSpace) -> None:
    """Write letters and entries that follow own ones which never come."""
    key, own = target(space), space.hostile.identity.client_id
    if space.dice.random() < 0.5:
        change_text(space, key, letters(new_client(space), 50, LATE))
    else:
        entry = (NODES, f"{key}\x1flabel", '[1,1,"late"]')
        change_shard(space, key, encode_creations(own, 500, [entry]))


def overwrite_future_entries(space: HostileSpace) -> None:
    """Write entries that replace such as an honest device has yet to write."""
    key, own = target(space), space.hostile.identity.client_id
    document = shard_document(space, key)
    victim = space.dice.choice(device_clients(space))
    clock = document.clocks().get(victim, 0)
    update = encode_creations(own, document.clocks().get(own, 0), [(NODES, "x", "1")])
    # The same item, but with a left neighbour instead of a parent and a key.
    head = update.index(b"\x28\x01\x01n")
    left = letters(1, 0, Letter("", left=(victim, clock)))[5:-2]
    change_shard(space, key, update[:head] + b"\xa8" + left + update[head + 6 :])


def date_nodes(space: HostileSpace) -> None:
    """Make or change a node long ago or far ahead, so that no other change counts."""
    key = target(space)
    time_ms = space.dice.choice((0, MAX_TIME_MS))
    put = ImportNode(
        key=key,
        label="dated",
        created_ms=time_ms,
        updated_ms=time_ms,
        version=MAX_VERSION - 1,
    )
    space.take_away(space.hostile, put)


def date_entries(space: HostileSpace) -> None:
    """Write entries of a node with the last version and an odd time."""
    key = target(space)
    stamp = f"[{space.dice.choice((0, MAX_TIME_MS))},{MAX_VERSION - 1},"
    write_entries(
        space,
        key,
        {
            (NODES, f"{key}\x1flabel"): f'{stamp}"dated"]',
            (NODES, f"{key}\x1f!"): f"{stamp}true]",
        },
    )


def remove_values(space: HostileSpace) -> None:
    """Remove metadata so that nobody can ever set them to the same values again."""
    key, version = target(space), MAX_VERSION - space.dice.choice((1, 2))
    number = space.hostile.replica.index.keys.number(key)
    node = space.hostile.replica.read_store(lambda c: read_node(c, number))
    names = [] if node is None else sorted(node.metadata)
    space.excused |= set(MARKS.findall("".join(names)))
    entries = {
        (NODES, f"{key}\x1fr.{_HASH_OF_1}.{name}"): f"[0,{version}]" for name in names
    }
    write_entries(space, key, entries)


def write_rubbish(space: HostileSpace) -> None:
    """Write entries that no honest device makes."""
    key = target(space)
    victim = space.dice.choice(device_clients(space))
    value = space.dice.choice(
        ("", "1", "[]", "null", "[1e999]", '[1,"x"]', "[" * 3000, '[1,2,{"a":[[]]}]')
    )
    suffix = space.dice.choice(
        (
            "",
            "\x1f",
            "\x1f!",
            "\x1f!a",
            "\x1fm.",
            "\x1fr.",
            f"\x1f@{victim:08x}",
            "\x1flabel",
            "\x1feA",
        )
    )
    root = space.dice.choice((NODES, EDGES))
    write_entries(space, key, {(root, key + suffix): value})


def give_energy_to_anything(space: HostileSpace) -> None:
    """Give energy to many nodes that do not exist, in the name of anybody."""
    device = space.dice.choice(space.devices).identity.device
    device = space.dice.choice((device, DeviceId(space.dice.randbytes(16))))
    landmark = space.dice.choice((-1e6, 0.0, 1e6))
    some = tuple((NodeKey(f"nothing {each}"), landmark) for each in range(300))
    half_life = space.dice.choice((1, 168, 87_600))
    smuggle(space, energy_change(device, half_life, some))


def send_broken_update(space: HostileSpace) -> None:
    """Send an update that is broken in a random way."""
    case = hostile_update(space.dice.randrange(2**30), space.dice.randrange(2**30))
    key = target(space)
    if case.profile is BODY:
        smuggle(space, BodyChange(key, case.data))
    else:
        smuggle(space, ShardChange(shard(key), case.data))


def write_slow_text(space: HostileSpace) -> None:
    """Write letters of which the library compares each one with all others."""
    client, count = new_client(space), 3000
    first = Letter("a" * count)
    others = (Letter("b", right=(client, each)) for each in range(count))
    change_text(space, target(space), letters(client, 0, first, *others))


def write_one_entry_often(space: HostileSpace) -> None:
    """Write one entry of a shard thousands of times in one update."""
    key, own = target(space), space.hostile.identity.client_id
    clock = shard_document(space, key).clocks().get(own, 0)
    entries = [(NODES, f"{key}\x1fm.often", f"[1,{each},1]") for each in range(8000)]
    change_shard(space, key, encode_creations(own, clock, entries))


GRAPH_ACTS: Final = (
    delete_text,
    delete_shard,
    delete_future_text,
    delete_future_nodes,
    wait_for_letters,
    write_as_browser,
    write_as_device,
    write_as_change,
    write_impossible_letters,
    write_without_beginning,
    overwrite_future_entries,
    date_nodes,
    date_entries,
    remove_values,
    write_rubbish,
    give_energy_to_anything,
    send_broken_update,
    write_slow_text,
    write_one_entry_often,
)


def new_client(space: HostileSpace) -> int:
    """Return the client id of a new browser of the hostile device."""
    return space.dice.randrange(1, 2**32)


def _text(entries: object) -> str:
    return msgspec.json.encode(entries).decode()


def write_entries(
    space: HostileSpace, key: NodeKey, entries: dict[tuple[str, str], str]
) -> None:
    """Write entries of a shard as they are; the hostile device believes them."""
    held = shard_document(space, key).entries()
    if any(name in held[root] for root, name in entries):
        space.excused.add(key)
    writer = insides(space)
    with writer.batch(0, space.hostile.now_ms) as batch:
        batch.shards_to_thaw.add(shard(key))
        batch.entries[shard(key)] |= entries
