"""Two devices embed each digest once, and each goes on alone if it has to."""

import asyncio
from contextlib import asynccontextmanager

import pytest

from crdt.graph.commands import PutBody, PutNode
from crdt.read_model.meaning import queue_pages
from daemon.embeddings import embedding_queue, vector_sharing
from daemon.embeddings.vector_samples import FIRST_SAMPLES
from tests.support.replicas.replicas import scratch_folder
from tests.support.waiting import until, until_answered
from tests.unit.daemon.embeddings.test_meaning import desk, model_folder
from transport.space_sync.frames import (
    EmbeddingState,
    VectorsGiven,
    decode,
    encode,
)

A, B = b"a".ljust(16), b"b".ljust(16)
NOTES = 200
LONG = 5
"""So many of the notes have three passages."""


class Wire:
    """Carries encoded frames from one device to another, changed by `alter`."""

    def __init__(self, sender):
        self.sender, self.to, self.jobs = sender, None, []
        self.alter = lambda frame: frame

    def tell(self, _peer, frame):
        if self.to is not None and (frame := self.alter(frame)) is not None:
            asyncio.get_running_loop().call_soon(self.deliver, encode(frame))

    async def give_piece(self, peer, frame):
        self.tell(peer, frame)

    def deliver(self, encoded):
        if self.to and (job := self.to.sharing.receive(self.sender, decode(encoded))):
            self.jobs.append(asyncio.ensure_future(job))


@asynccontextmanager
async def pair(monkeypatch, model_of_b="model", a_on_battery=bool):
    """Yield two connected devices, and the wire from the first to the second."""
    monkeypatch.setattr(embedding_queue, "POLL_SECONDS", 0.02)
    monkeypatch.setattr(embedding_queue, "QUIET_SECONDS", 0.02)
    for module in (embedding_queue, queue_pages):
        monkeypatch.setattr(module, "PAGE_TEXTS", NOTES // 10)
    there, back = Wire(A), Wire(B)
    with scratch_folder() as place:
        async with (
            desk(place / "a", model_folder(place), there, a_on_battery) as a,
            desk(place / "b", model_folder(place, model_of_b), back) as b,
        ):
            there.to, back.to = b, a
            a.sharing.greeted(B)
            b.sharing.greeted(A)
            yield a, b, there
            there.to = back.to = None
            await asyncio.gather(*there.jobs, *back.jobs)


async def write_notes(device, order=iter):
    """Write the same notes as sync would; `order` decides their row numbers."""
    commands = []
    for n in order(range(NOTES)):
        body = "\n\n".join(f"w{n:02}x{part} " * 30 for part in range(3))
        body = body if n < LONG else body[:30]
        commands += [PutNode(f"n{n}", f"note {n}"), PutBody(f"n{n}", body)]
    await device.owner.write_all(commands)


def computed(device):
    """Count the digests that went through a device's model."""
    return sum(e.startswith("note") for batch in device.embedded for e in batch)


async def stored(device):
    """Return all vectors of a device with the keys of their nodes."""
    query = (
        "SELECT key, text_hash, vector FROM vector JOIN node"
        " ON node.id = vector.id & 0xffffffff UNION ALL"
        " SELECT key, text_hash, vector FROM passage JOIN node"
        " ON node.id = (passage.id >> 9) & 0xffffffff ORDER BY 1, 2"
    )
    return await device.owner.run(
        lambda replica: replica.write_store(lambda c: c.execute(query).fetchall())
    )


def hold_model(device, monkeypatch, after):
    """Stop a device's model after some texts; return the event that lets it go on."""
    go_on, embed = asyncio.Event(), device.meaning.embedder.embed

    async def held(texts, **options):
        if computed(device) >= after:
            await go_on.wait()
        return await embed(texts, **options)

    monkeypatch.setattr(device.meaning.embedder, "embed", held)
    return go_on


async def follows(device):
    await until_answered(device.meaning.status, lambda s: s.waits_for == "device")


async def test_a_second_device_computes_only_a_sample(monkeypatch):
    """Also if it gets the notes while the first is in the middle of its backlog.

    Each device embeds the passages itself.
    """
    async with pair(monkeypatch) as (a, b, _):
        go_on = hold_model(a, monkeypatch, after=NOTES // 2)
        await write_notes(a)
        await until(lambda: computed(a) >= NOTES // 2)
        await write_notes(b, reversed)
        await follows(b)
        go_on.set()
        await a.caught_up()
        await b.caught_up()

        assert computed(a) == NOTES
        assert FIRST_SAMPLES <= computed(b) < NOTES // 10
        assert sum(map(len, b.embedded)) - computed(b) == 3 * LONG
        assert await stored(a) == await stored(b)


async def test_of_two_that_begin_together_one_computes(monkeypatch):
    """They neither both compute the backlog nor wait for each other."""
    async with pair(monkeypatch) as (a, b, _):
        await asyncio.gather(write_notes(a), write_notes(b, reversed))
        await a.caught_up()
        await b.caught_up()

        assert computed(a) + computed(b) < 1.3 * NOTES
        assert await stored(a) == await stored(b)


@pytest.mark.parametrize("how", ["leaves", "is paused", "hangs", "is silent"])
async def test_a_device_goes_on_alone(how, monkeypatch):
    """Meanwhile, a note that is written there is searchable at once."""
    async with pair(monkeypatch) as (a, b, there):
        hold_model(a, monkeypatch, after=NOTES // 5)
        await write_notes(a)
        await until(lambda: computed(a) >= NOTES // 5)
        await write_notes(b)
        await follows(b)
        await b.put(bus="the bus is late")
        await until_answered(lambda: b.near("late bus"), lambda keys: keys == ["bus"])
        assert (await b.meaning.status()).queued

        if how == "leaves":
            there.to = None
            b.sharing.left(A)
        elif how == "is paused":
            a.sharing.pause(is_paused=True)
        else:
            monkeypatch.setattr(vector_sharing, "PATIENCE_MS", 100)
            if how == "is silent":
                await b.put(wake="ends a request that has the old time limit")
                there.to = None

        await b.caught_up()


async def test_a_device_on_battery_takes_the_vectors_of_one_that_is_not(monkeypatch):
    """It computes only the sample. Its passages wait for mains power."""
    monkeypatch.setattr(embedding_queue, "LONG_BACKLOG", 0)
    async with pair(monkeypatch, a_on_battery=lambda: True) as (a, b, _):
        await write_notes(a)
        await until_answered(a.meaning.status, lambda s: s.waits_for == "power")
        await write_notes(b)
        await b.caught_up()
        await a.queued(LONG)

        assert computed(a) < NOTES // 10


async def test_another_model_is_neither_asked_nor_awaited(monkeypatch):
    """Its vectors are of no use."""
    async with pair(monkeypatch, model_of_b="other") as (a, b, there):
        hold_model(a, monkeypatch, after=NOTES // 5)
        sent = []
        there.alter = lambda frame: sent.append(frame) or frame
        await write_notes(a)
        await write_notes(b)
        await b.caught_up()

        assert computed(b) == NOTES
        assert {type(each) for each in sent} == {EmbeddingState}


FAULTS = {
    "other vectors": lambda vectors: tuple(each[::-1] for each in vectors),
    "one too short": lambda vectors: (*vectors[:-1], vectors[-1][:-1]),
    "one too few": lambda vectors: vectors[1:],
}


@pytest.mark.parametrize("fault", FAULTS)
async def test_wrong_vectors_are_not_stored(fault, monkeypatch):
    """Their sender is not asked again."""
    async with pair(monkeypatch) as (a, b, there):
        responses = []

        def alter(frame):
            if not isinstance(frame, VectorsGiven):
                return frame
            responses.append(frame)
            return VectorsGiven(frame.number, FAULTS[fault](frame.vectors))

        await write_notes(a)
        await a.caught_up()
        there.alter = alter
        await write_notes(b)
        await b.caught_up()

        assert len(responses) == 1
        assert await stored(a) == await stored(b)
