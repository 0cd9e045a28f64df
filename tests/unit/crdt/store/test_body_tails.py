"""A save of an often saved note costs no more than an early one, and loses nothing."""

import random

import pytest
from pycrdt import Doc

from crdt.graph.commands import PutBody, PutNode
from crdt.replica.erasing.erasures import ScrubState
from crdt.store.bodies import load_body
from crdt.store.erasures import ErasureKind
from tests.support.replicas.exchanging import (
    check_equal,
    check_rebuilt,
    checkpoint_of,
    give,
    running,
    settle,
)
from tests.support.replicas.remains import in_device, in_records


class Typist:
    """Saves a note of lines, with one word more or another word each time."""

    def __init__(self, device, seed=1):
        self.device, self.rng = device, random.Random(seed)
        self.words = [self.word() for _ in range(300)]
        device.replica.apply([PutNode("tea", "Tea")], device.now_ms)

    def word(self):
        return f"{self.rng.getrandbits(24):x}" + self.rng.choice(" " * 9 + "\n")

    def save(self, times=1):
        for _ in range(times):
            at = self.rng.choice((len(self.words), self.rng.randrange(300)))
            self.words[at : at + 1] = [self.word()]
            self.write()

    def write(self):
        self.device.now_ms += 2_000
        self.device.replica.apply([PutBody("tea", self.text)], self.device.now_ms)

    @property
    def text(self):
        return "".join(self.words)


def has_tail(device):
    return bool(device.database.writer.execute("SELECT count(*) FROM body_tail").get)


def with_tail(typist):
    typist.save(60)
    while not has_tail(typist.device):
        typist.save()


def test_most_saves_neither_load_nor_rewrite_the_body(monkeypatch):
    """On the device that saves, and on the one that receives."""
    applied, apply = [], Doc.apply_update
    monkeypatch.setattr(
        Doc, "apply_update", lambda at, new: applied.append(len(new)) or apply(at, new)
    )
    with running(2) as (here, there):
        typist, snapshots = Typist(here), set()
        typist.save(100)
        settle([here, there])
        applied.clear()
        for _ in range(100):
            typist.save()
            assert give(here, there) == []
            for each in (here, there):
                snapshots.add(each.database.writer.execute("SELECT * FROM body").get[1])
        assert sum(size > 1_000 for size in applied) <= 15
        assert len(snapshots) <= 10
        assert there.replica.read_body(1) == typist.text


@pytest.mark.parametrize("seed", range(3))
def test_the_store_has_each_save_of_two_devices_that_take_turns(seed):
    """Readers, a rebuild and the other device see what the cached document has."""
    with running(2) as devices:
        typist = Typist(devices[0], seed)
        with_tail(typist)
        for _ in range(25):
            settle(devices)
            for each in devices:
                assert load_body(each.database.writer, 1, 1).text() == typist.text
            typist.device = typist.rng.choice(devices)
            typist.save(typist.rng.choice((1, 1, 5)))
        settle(devices)
        check_equal(devices)
        check_rebuilt(devices[1])


def test_a_save_that_is_rolled_back_leaves_nothing_in_the_cached_document():
    """The next one builds on the stored text, so the other device can merge it."""

    def refuse(*_):
        raise LookupError

    with running(2) as (here, there):
        with_tail(typist := Typist(here))
        lost = PutBody("tea", f"lost {typist.text}")
        with pytest.raises(LookupError):
            here.replica.apply([lost], here.now_ms, beside=refuse)
        typist.save()
        settle([here, there])
        assert there.replica.read_body(1) == here.replica.read_body(1) == typist.text


@pytest.mark.parametrize("kind", [ErasureKind.NODE, ErasureKind.VERSIONS])
def test_deleted_words_of_a_tail_reach_no_new_device_and_can_be_erased(kind):
    """A snapshot has only their lengths."""
    with running(1) as (device,):
        typist, replica = Typist(device), device.replica
        with_tail(typist)
        typist.words.append(" zzqquince")
        typist.write()
        typist.words.pop()
        typist.write()
        assert "body_tail" in in_device(device, "zzqquince")
        assert in_records(checkpoint_of(device), replica.keys, "zzqquince") == set()
        replica.erasures.erase(["tea"], kind, device.now_ms)
        while replica.erasures.step(device.now_ms) is not ScrubState.IDLE:
            pass
        assert in_device(device, "zzqquince") == set()
        assert replica.read_body(1) == typist.text * (kind is ErasureKind.VERSIONS)


def test_an_emptied_body_keeps_nothing_of_its_text():
    """However short the update is that deletes it."""
    with running(1) as (device,):
        typist = Typist(device)
        typist.words = [typist.word() for _ in range(6_000)] + [" zzqquince"]
        typist.write()
        assert "body" in in_device(device, "zzqquince")
        typist.words = []
        typist.write()
        assert in_device(device, "zzqquince").isdisjoint({"body", "body_tail"})
