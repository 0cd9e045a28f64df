"""Copies of a text cost their difference, stay readable, and can be erased."""

import random

import pytest

from crdt.graph.commands import PutBody, PutNode
from crdt.read_model.past.node_past import changes_of
from crdt.read_model.past.thinning import thin
from crdt.read_model.text_search.names import mentioning
from crdt.replica.erasing.erasures import ScrubState
from crdt.store.bodies import load_body
from crdt.store.erasures import ErasureKind
from crdt.store.text_versions import forget_versions
from tests.support.replicas.remains import in_device
from tests.support.replicas.replicas import Device


@pytest.fixture
def device(tmp_path):
    device = Device(tmp_path / "home")
    with device.running() as replica:
        replica.maintenance.defer_indexing()
        replica.apply([PutNode("tea", "Tea")], device.now_ms)
        yield device


def words(rng, count):
    return "".join(f"{rng.getrandbits(24):x} " for _ in range(count))


def save(device, text):
    device.now_ms += 2_000
    device.replica.apply([PutBody("tea", text)], device.now_ms)


def former_texts(store):
    return [e.before.text for e in changes_of(store, 1)[::-1] if e.before.text]


def test_a_changed_word_stores_no_copy_of_the_text(device):
    """Neither the history nor the body has one."""
    text, store = words(random.Random(1), 2_000), device.database.writer
    for number in range(10):
        save(device, f"{number} {text}")
    assert store.execute("SELECT count(*) FROM base_text").get == 1
    assert store.execute("SELECT max(length(before)) FROM node_past").get < 400
    assert store.execute("SELECT length(snapshot) FROM body").get < 600


@pytest.mark.parametrize("seed", range(3))
def test_all_versions_stay_readable_while_bases_come_and_go(device, seed):
    """A base text goes with the last copy that needs it."""
    rng, store, texts = random.Random(seed), device.database.writer, [""]
    for _ in range(40):
        kept = texts[-1][: rng.choice((10, 3_000, 99_000, 99_000))]
        texts.append(kept + words(rng, rng.choice((1, 1, 50, 300, 5_000))))
        save(device, texts[-1])
        assert load_body(store, 1, 1).text() == texts[-1]
    assert former_texts(store) == texts[1:-1]
    assert store.execute("SELECT count(*) FROM base_text").get > 1
    forget_versions(store, 1)  # as when all devices have them
    while thin(store, device.now_ms, most_bytes=0):
        assert set(former_texts(store)) <= set(texts)
    assert store.execute("SELECT count(*) FROM base_text").get <= 1
    assert load_body(store, 1, 1).text() == texts[-1]


@pytest.mark.parametrize("kind", [ErasureKind.NODE, ErasureKind.VERSIONS])
def test_erasing_reaches_the_base_text_and_a_queued_index(device, kind):
    """The present text stays readable."""
    text, replica = words(random.Random(1), 200), device.replica
    save(device, f"zzqquince {text}")
    replica.maintenance.index_queued()
    save(device, text)
    places = {"base_text", "node_past", "node_text_data"}
    assert places <= in_device(device, "zzqquince")
    replica.erasures.erase(["tea"], kind, device.now_ms)
    while replica.erasures.step(device.now_ms) is not ScrubState.IDLE:
        pass
    assert in_device(device, "zzqquince") == set()
    assert replica.read_body(1) == (text if kind is ErasureKind.VERSIONS else "")


def test_links_find_a_body_that_waits_to_be_indexed(device):
    """And exactly, once it is indexed."""
    store = device.database.writer
    save(device, "[[Quince]]")
    assert mentioning(store, "Quince") == ["tea"]
    assert not device.replica.maintenance.index_queued()
    assert (mentioning(store, "Quince"), mentioning(store, "Pear")) == (["tea"], [])
