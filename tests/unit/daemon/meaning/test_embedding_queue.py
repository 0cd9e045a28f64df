"""Embedding gives way to writes, and chooses its order for people and for the disk."""

import asyncio

from consensus.embedding.worker_messages import MAX_TEXTS
from daemon.meaning import embedding_queue
from tests.support.replicas.replicas import scratch_folder
from tests.unit.daemon.meaning.test_meaning import desk, model_folder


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
    """In falling order, the vectors would take 200 pages or more."""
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
    assert pages < 135
