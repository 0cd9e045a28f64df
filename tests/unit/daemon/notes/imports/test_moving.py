"""An export and the folder that its notes came from give one graph, in any order."""

import random

import pytest

from crdt.graph.commands import DeleteEdge, PutEdge, PutNode, PutUnlisted
from crdt.graph.pins import decode_pins, encode_pin, encode_template
from crdt.graph.records import SHARED_STATE_KEY
from crdt.ids import edge_id, key_hash
from crdt.read_model.graph_snapshot import GraphSnapshot
from daemon.formats.formats import FORMATS
from daemon.notes.imports.exported_graph import SnapshotToExport
from tests.support.replicas.read_sources import readings
from tests.support.replicas.replicas import START_MS


def _vault(rng, name):
    paths = ["index", *(f"{rng.choice(['', 'a/', 'a/b/'])}{name}{n}" for n in range(4))]
    return {"template": f"---\nday: {{{{{name}}}}}\n---\nOf {name}.\n"} | {
        path: f"{name} {rng.random()} [[{rng.choice(paths)}]] #t{rng.randrange(3)}\n"
        for path in paths
    }


def _shown(it):
    """Return the graph with files in place of keys, which depend on the order."""
    names = {key: it.item(key) or key for key in it.labels()}
    assert len({*names.values()}) == len(names)
    pins = decode_pins(it.node(SHARED_STATE_KEY).metadata)
    return {
        name: (
            it.text(key),
            {(kind, names[end]) for kind, end in it.links(key)},
            pins.times_ms.get(key_hash(key)),
            pins.template == key_hash(key),
        )
        for key, name in names.items()
    }


@pytest.mark.parametrize("name", ["jsonl", "markdown"])
@pytest.mark.parametrize("seed", range(6))
def test_an_export_and_its_folders_make_no_twins(name, seed) -> None:
    """Texts, edges, origins, pins and the template are equal, whatever comes first."""
    rng = random.Random(seed)
    vaults = {f"/{each}": _vault(rng, each) for each in ("work", "garden")}
    with readings() as it:
        for place, notes in vaults.items():
            it.notes(notes, place)
        keys = sorted(key for key in it.labels() if it.item(key))
        pins = encode_pin(key_hash(rng.choice(keys)), 5) | encode_template(
            rng.choice(keys)
        )
        it.do(
            PutNode("idea", "Idea"),
            PutEdge(rng.choice(keys), "idea", "needs"),
            PutEdge("idea", keys[0], "link"),
            DeleteEdge(edge_id("idea", "link", keys[0])),
            PutUnlisted(key=SHARED_STATE_KEY, metadata=pins),
        )
        replica = it.replica
        own = replica.identity.device
        database = replica._database  # noqa: SLF001  # only the wiring has it else
        with GraphSnapshot(database, replica.index, own) as snapshot:
            graph = SnapshotToExport(snapshot, lambda _: None)
            content = b"".join(FORMATS[name].write(graph))
            counts = graph.left_out(("origins", "pins", "trash"), START_MS)
        assert counts == {"origins": 12, "pins": 1}
        expected = _shown(it)
    places = [*vaults, "/export"]
    rng.shuffle(places)
    with readings() as it:
        for place in places:
            if place in vaults:
                it.notes(vaults[place], place)
            else:
                it.file(name, content, place)

        assert {each.item for each in it.refusals} <= {"template.md"}
        assert _shown(it) == expected
