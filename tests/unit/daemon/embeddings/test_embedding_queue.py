"""Embedding gives way to writes, and chooses its order for people and for the disk."""

import asyncio

import pytest

from consensus.embedding.worker_messages import MAX_TEXTS
from crdt.graph.commands import PutBody, PutNode
from crdt.read_model.meaning.embeddings import Backlog
from daemon.embeddings import embedding_queue, power
from daemon.embeddings.batch_size import BatchSize
from daemon.embeddings.progress import TimeLeft, fraction_done
from daemon.embeddings.vector_samples import FIRST_SAMPLES, VectorSamples
from tests.support.replicas.replicas import scratch_folder
from tests.support.waiting import until_answered
from tests.unit.daemon.embeddings.test_meaning import desk, model_folder


def labels(count):
    return {f"n{number}": f"text {number}" for number in range(count)}


async def test_embedding_waits_for_the_end_of_writes(monkeypatch):
    """At most the batch that had begun is embedded."""
    monkeypatch.setattr(embedding_queue, "QUIET_SECONDS", 3600)
    monkeypatch.setattr(embedding_queue, "PATIENCE_SECONDS", 3600)
    with scratch_folder() as place:
        async with desk(place / "home", model_folder(place)) as it:
            await it.put(**labels(3 * MAX_TEXTS))
            await it.meaning.embedder.embed(["the process is awake"], is_urgent=True)
            await asyncio.sleep(0.5)

            assert (await it.meaning.status()).queued >= 2 * MAX_TEXTS


async def test_writes_without_end_do_not_stop_embedding(monkeypatch):
    """Its patience ends."""
    monkeypatch.setattr(embedding_queue, "QUIET_SECONDS", 3600)
    monkeypatch.setattr(embedding_queue, "PATIENCE_SECONDS", 0.05)
    with scratch_folder() as place:
        async with desk(place / "home", model_folder(place)) as it:
            await it.put(bread="bake bread")
            await it.caught_up()
            await it.put(bus="the bus is late")
            await it.caught_up()

            assert await it.near("late bus") == ["bus"]


async def test_the_newest_come_early_and_the_pages_are_full():
    """In falling order, the vectors would take 1,000 pages or more."""
    with scratch_folder() as place:
        async with desk(place / "home", model_folder(place)) as it:
            batches = []
            it.meaning.follow_vectors(batches.append)
            await it.put(**labels(1_000))
            await it.caught_up()

            pages = await it.owner.run(
                lambda replica: replica.write_store(
                    lambda connection: (
                        connection.execute(
                            "SELECT count(*) FROM dbstat WHERE name = 'vector'"
                        ).get
                    )
                )
            )

    assert 1_000 in [*batches[0], *batches[1]]  # one may have begun before the write
    assert pages < 540


async def test_a_long_backlog_waits_for_mains_power(monkeypatch):
    """A new note is embedded meanwhile, with its passages."""
    monkeypatch.setattr(power, "CHECK_SECONDS", 0.02)
    on_battery, count = [True], embedding_queue.LONG_BACKLOG + 1
    with scratch_folder() as place:
        folder = model_folder(place)
        async with desk(place / "home", folder, None, lambda: on_battery[0]) as it:
            await it.put(**labels(count))
            await until_answered(it.meaning.status, lambda s: s.waits_for == "power")
            assert it.embedded == []

            body = "word " * 50 + "zebra " * 41
            await it.owner.write_all([PutNode("new", "new"), PutBody("new", body)])
            await it.queued(count)
            (hit,) = await it.meaning.find(await it.meaning.question("zebra", 30), 1)
            assert (hit.node.key, round(hit.resonance, 3)) == ("new", 1)

            on_battery[0] = False
            await it.caught_up()
            status = await it.meaning.status()
            assert (status.progress, status.waits_for) == (1, None)


def test_a_batch_follows_the_speed_of_the_model():
    """It takes about `BATCH_SECONDS`, and has at least one text."""
    size, texts = BatchSize(), ["x" * 92] * 100
    for bytes_per_second, expected in ((20_500, 20), (5_500, 5), (10, 3)):
        for _ in range(20):
            count = size.fitting(texts)
            size.measured(texts[:count], 100 * count / bytes_per_second)
        assert size.fitting(texts) == expected
    assert size.fitting(["x" * 5_000] * 2) == 1


def test_progress_grows_in_both_stages():
    """The time left follows from the rate so far."""
    states = [Backlog(100 - n, n) for n in range(100)]
    states += [Backlog(0, 100 - n) for n in range(101)]
    fractions = [fraction_done(each, 100) for each in states]
    assert fractions == sorted(set(fractions))
    assert (fractions[0], fractions[-1]) == (0, 1)

    left = TimeLeft()
    left.note(Backlog(1_000, 0), -10)
    left.note(Backlog(0, 100), 0)
    assert left.seconds(Backlog(0, 100)) is None
    left.note(Backlog(0, 90), 10)
    assert left.seconds(Backlog(0, 90)) == 90


@pytest.mark.parametrize(("cosine", "is_trusted"), [(0.985, True), (0.96, False)])
def test_a_sample_tolerates_another_encoder_of_the_model(cosine, is_trusted):
    """Vectors that differ more on average fail."""
    own = bytes([127, 0])
    other = bytes([round(127 * cosine), round(127 * (1 - cosine**2) ** 0.5)])
    hashes = [bytes([n]) for n in range(FIRST_SAMPLES)]
    received, made = dict.fromkeys(hashes, other), dict.fromkeys(hashes, own)
    assert VectorSamples().accepts(received, made) == is_trusted
