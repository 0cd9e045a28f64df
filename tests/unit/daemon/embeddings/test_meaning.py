"""Texts that wait are embedded, and questions answered, by a stand-in for the model."""

import asyncio
import os
import threading
import time
from collections.abc import AsyncIterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from random import Random

import pytest

from consensus.embedding.embedder import Embedder
from consensus.embedding.model_folder import folder_tag
from consensus.embedding.published_models import TOKENIZER, WEIGHTS
from consensus.errors import NoModelError
from crdt.graph.commands import PatchNode, PutBody, PutNode
from crdt.graph.events import Event
from crdt.ids import MAX_BODY_BYTES
from crdt.read_model.meaning import embeddings
from crdt.read_model.meaning.vector_search import VectorSearch
from crdt.replica.replica import Replica
from crdt.replica.results import Committed
from crdt.store.database import Database
from daemon.circles.publishing.thoughts import Job, Thoughts
from daemon.core.clocks import Clocks
from daemon.core.writer.owner import Owner
from daemon.embeddings import embedding_queue
from daemon.embeddings.meaning import TURNED_OFF, Meaning, MeaningStatus
from daemon.embeddings.power import PowerSource
from daemon.embeddings.vector_sharing import VectorSharing
from tests.support.circles.stand_in_model import (
    ABSENT_FOLDER,
    BROKEN_FOLDER,
    COMMAND,
    DIES,
    FAILS,
    vector,
)
from tests.support.replicas.replicas import (
    SPACE_KEYS,
    START_MS,
    STORE_KEY,
    dice,
    identity,
    scratch_folder,
)
from tests.support.runs.limits import KILL
from tests.support.waiting import until, until_answered


def monotonic_ms() -> int:
    return time.monotonic_ns() // 1_000_000


def model_folder(place: Path, name: str = "model") -> Path:
    """Make a folder whose files give it a tag of its own."""
    folder = place / name
    folder.mkdir(exist_ok=True)
    for file in (WEIGHTS, TOKENIZER):
        (folder / file).write_text(name)
    return folder


@dataclass
class Desk:
    """A running owner with its meaning, and the events that were told."""

    owner: Owner
    meaning: Meaning
    events: list[Event] = field(default_factory=list)
    opened: list[Path] = field(default_factory=list)
    """The folder of each embedder that was made."""
    sharing: VectorSharing | None = None
    embedded: list[list[str]] = field(default_factory=list)
    """Each background batch that the model got."""

    async def put(self, **labels: str) -> None:
        await self.owner.write_all(
            [PutNode(key, label) for key, label in labels.items()]
        )

    async def caught_up(self) -> None:
        """Return when nothing waits."""
        await self.queued(0)

    async def told_cause(self) -> MeaningStatus:
        """Return the status when it has a cause."""
        return await until_answered(self.meaning.status, lambda told: told.cause)

    async def answered_by(self, other_than: str | None) -> None:
        """Return when another model answers."""
        await until_answered(self.meaning.status, lambda told: told.model != other_than)

    async def queued(self, count: int) -> None:
        """Return when so many texts wait."""
        await until_answered(self.meaning.status, lambda told: told.queued == count)

    async def done(self, thoughts: Thoughts, name: str) -> Job:
        """Return a job when it is done."""
        await until(lambda: thoughts.job(name).is_done)
        return thoughts.job(name)

    async def told(self, kind: str) -> Event:
        """Return the first event of this kind when it is told."""
        await until(lambda: any(event.type == kind for event in self.events))
        return next(event for event in self.events if event.type == kind)

    async def pid(self, other_than: int | None) -> int:
        """Return the id of the process when it is another one."""
        await until(lambda: self.meaning.embedder.pid not in (None, other_than))
        return self.meaning.embedder.pid or 0

    async def near(self, text: str) -> list[str]:
        question = await self.meaning.question(text, 30)
        found = await self.meaning.nearest(question, 5)
        return [node.key for node, near in found if near > 0.2]


@asynccontextmanager
async def desk(
    home: Path, folder: Path | None, links=None, is_on_battery=bool
) -> AsyncIterator[Desk]:
    """Serve a home with the stand-in for the model in `folder`."""
    await asyncio.to_thread(home.mkdir, exist_ok=True)
    told: list[Event] = []
    held: list[Meaning] = []

    def tell(committed: Committed) -> None:
        told.extend(committed.events)
        for meaning in held:
            meaning.committed(committed)

    with Database(home, STORE_KEY) as database:
        async with AsyncExitStack() as parts:
            owner = Owner(
                lambda: Replica(
                    database,
                    identity(0),
                    SPACE_KEYS,
                    randomness=dice("desk"),
                    monotonic_ms=monotonic_ms,
                ),
                lambda: START_MS,
                monotonic_ms,
                tell,
            )
            await parts.enter_async_context(owner)
            reader = VectorSearch(database, owner.replica.index)
            parts.enter_context(reader)
            threads = ThreadPoolExecutor(1)
            parts.callback(threads.shutdown)
            opened: list[Path] = []

            embedded: list[list[str]] = []

            class Recording(Embedder):
                async def embed(self, texts, *, is_urgent=False, **options):
                    if not is_urgent:
                        embedded.append([*texts])
                    return await super().embed(texts, is_urgent=is_urgent, **options)

            def make_embedder(folder: Path) -> Embedder:
                opened.append(folder)
                return Recording(folder, monotonic_ms, command=COMMAND)

            sharing = VectorSharing(
                home.name.encode().ljust(16),
                links,
                lambda *asked: meaning.read(lambda r: r.vectors_by_hash(*asked)),
                Clocks(
                    monotonic_ms, monotonic_ms, monotonic_ms, bytes, Random(1).random
                ),
                has_others=bool,
            )
            meaning = Meaning(
                owner,
                reader,
                threads,
                make_embedder,
                folder,
                cause_if_none=TURNED_OFF,
                sharing=sharing,
                power=PowerSource(is_on_battery),
            )
            held.append(await parts.enter_async_context(meaning))
            yield Desk(owner, meaning, told, opened, sharing, embedded)


async def test_texts_are_embedded_as_they_come() -> None:
    """What is written is found by meaning soon after, with progress told."""
    with scratch_folder() as place:
        async with desk(place / "home", model_folder(place)) as it:
            await it.put(bread="bake bread", bus="the bus is late", empty="  ")
            await it.caught_up()

            assert await it.near("late bus") == ["bus"]
            await it.owner.write(PatchNode("bus", label="a green boat"))
            await it.caught_up()
            assert await it.near("boat") == ["bus"]
            assert await it.meaning.resonant("empty", 5, 0.0) == []
            progress = [e.queued for e in it.events if e.type == "embedding.progress"]
            assert progress[-1] == 0
            status = await it.meaning.status()
            assert (status.state, status.cause) == ("ready", None)


async def test_what_no_longer_waits_is_found() -> None:
    """Nobody reads that the queue is empty before searches know the last vector."""
    with scratch_folder() as place:
        async with desk(place / "home", model_folder(place)) as it:
            loop, early = asyncio.get_running_loop(), list[bool]()

            def tell(_: Sequence[int]) -> None:
                length = it.meaning.read(VectorSearch.queue_length)
                asked = asyncio.run_coroutine_threadsafe(length, loop)
                early.append(bool(wait([asked], timeout=0.1).done))

            it.meaning.follow_vectors(tell)
            await it.put(bread="bake bread")
            await it.caught_up()

            assert early == [False]


async def test_what_waited_is_embedded_after_a_restart() -> None:
    """The queue survives; embeddings that were off are made up for when they are on."""
    with scratch_folder() as place:
        async with desk(place / "home", None) as it:
            await it.put(bread="bake bread", bus="the bus is late")
            with pytest.raises(NoModelError, match="turned off"):
                await it.meaning.question("bus", 1)
            status = await it.meaning.status()
            assert (status.state, status.queued) == ("off", 2)

        async with desk(place / "home", model_folder(place)) as it:
            await it.caught_up()
            assert await it.near("late bus") == ["bus"]


async def test_a_killed_process_loses_nothing() -> None:
    """However often the process is killed, all texts are embedded in the end."""
    with scratch_folder() as place:
        async with desk(place / "home", model_folder(place)) as it:
            labels = {f"n{number}": f"word{number} text" for number in range(300)}
            await it.put(**labels)
            pid = None
            for _ in range(3):
                pid = await it.pid(other_than=pid)
                os.kill(pid, KILL)
            await it.caught_up()

            assert await it.near("word77") == ["n77"]


@pytest.mark.parametrize("text", [DIES, FAILS])
async def test_a_text_that_no_process_survives_is_left_out(text: str) -> None:
    """It holds up no other text, and is found by no question."""
    with scratch_folder() as place:
        async with desk(place / "home", model_folder(place)) as it:
            await it.put(bread="bake bread", odd=text, bus="the bus is late")
            await it.caught_up()
            await until(lambda: not it.meaning.embedder.pause_ms())  # if it came last

            assert await it.near("late bus") == ["bus"]
            assert await it.near("bread") == ["bread"]


async def test_passages_follow_the_labels() -> None:
    """A long body is embedded after all labels, and a passage that kills is skipped."""
    with scratch_folder() as place:
        async with desk(place / "home", None) as it:
            await it.put(long="a long text", bus="the bus is late")
            # Passages end at spaces, so that each of these parts is one.
            parts = ("word " * 50, DIES.ljust(250), "zebra " * 41 + "    ", "last " * 9)
            await it.owner.write(PutBody("long", "".join(parts)))
            await it.put(**{f"n{number}": f"text{number}" for number in range(100)})

        async with desk(place / "home", model_folder(place)) as it:
            await it.caught_up()
            question = await it.meaning.question("zebra", 30)
            hit, *_ = await it.meaning.find(question, 5)
            passages = await it.meaning.passages(question, [hit])

            assert (hit.node.key, round(hit.resonance, 3)) == ("long", 1)
            assert passages["long"].text == parts[2].strip()
            waiting = [e.queued for e in it.events if e.type == "embedding.progress"]
            assert waiting[-1] == 0
            assert await it.near("text99") == ["n99"]


async def test_the_largest_text_is_found() -> None:
    """Four megabytes of mixed scripts, some from right to left, are like any text."""
    mixed = "שלום עולם bread مرحبا мир 世界 "
    rest = MAX_BODY_BYTES - 250
    with scratch_folder() as place:
        async with desk(place / "home", model_folder(place)) as it:
            await it.put(long="a long text", letter="q", bus="the bus is late")
            body = "zebra " * 41 + "    " + mixed * (rest // len(mixed.encode()))
            await it.owner.write(PutBody("long", body))
            await it.caught_up()
            question = await it.meaning.question("zebra", 30)
            hit, *_ = await it.meaning.find(question, 5)

            assert (hit.node.key, round(hit.resonance, 3)) == ("long", 1)
            assert await it.near("q") == ["letter"]


async def test_a_broken_model_is_told_and_not_hammered() -> None:
    """The state says what is wrong, texts go on waiting, and one process was tried."""
    with scratch_folder() as place:
        folder = model_folder(place, BROKEN_FOLDER)
        async with desk(place / "home", folder) as it:
            await it.put(bread="bake bread")
            status = await it.told_cause()

            assert status.state == "waiting"
            assert "cannot be loaded" in (status.cause or "")
            assert status.queued == 1
            assert it.meaning.embedder.life.failures == 1
            assert (await it.owner.write(PutNode("bus", "bus"))).is_created


async def test_an_absent_folder_is_told() -> None:
    """A folder that is not there is a cause like any other."""
    with scratch_folder() as place:
        async with desk(place / "home", place / ABSENT_FOLDER) as it:
            await it.put(bread="bake bread")
            status = await it.told_cause()

            assert status.queued == 1


async def test_the_former_model_answers_until_the_new_one_is_through() -> None:
    """A model change re-embeds all; a question meanwhile goes to the former model."""
    with scratch_folder() as place:
        async with desk(place / "home", model_folder(place, "old")) as it:
            await it.put(bread="bake bread", bus="the bus is late")
            await it.caught_up()
            old = (await it.meaning.status()).model

        broken = model_folder(place, BROKEN_FOLDER)
        async with desk(place / "home", broken) as it:
            await it.queued(2)
            assert (await it.meaning.status()).model == old
            bus, bread = await asyncio.gather(it.near("late bus"), it.near("bread"))
            assert (bus, bread) == (["bus"], ["bread"])
            assert it.opened == [broken, place / "old"]

        async with desk(place / "home", model_folder(place, "new")) as it:
            await it.answered_by(other_than=old)
            await it.caught_up()
            assert await it.near("late bus") == ["bus"]


async def asked_before_an_upgrade(place):
    """Embed a note in a new home, and return an embedded search text that finds it."""
    async with desk(place / "home", model_folder(place)) as it:
        await it.put(bus="the bus is late")
        await it.caught_up()
        return await it.meaning.question("late bus", 30)


async def test_a_question_from_before_the_end_of_an_upgrade_is_answered(monkeypatch):
    """The model is the same, so its vector fits the new kind of vectors, too."""
    with scratch_folder() as place:
        question = await asked_before_an_upgrade(place)

        monkeypatch.setattr(embedding_queue, "is_published", lambda _: True)
        async with desk(place / "home", model_folder(place)) as it:
            await until_answered(
                lambda: it.meaning.read(VectorSearch.answering_model),
                lambda model: model.number != question.model,
            )
            await it.put(bread="bake bread")
            await it.caught_up()

            assert (await it.meaning.find(question, 1))[0].node.key == "bus"


async def test_a_search_that_runs_as_an_upgrade_ends_is_answered(monkeypatch):
    """The former vectors stay until the search that has chosen them is done."""
    with scratch_folder() as place:
        question = await asked_before_an_upgrade(place)
        loop, search, chosen = asyncio.get_running_loop(), Future(), threading.Event()
        in_loop = partial(asyncio.run_coroutine_threadsafe, loop=loop)
        is_complete = VectorSearch.is_model_complete
        finish = embeddings.finish_model_change

        def find_slowly(reader):
            query = question.query(reader)
            chosen.set()
            for _ in range(20):  # the owner does whatever it is given meanwhile
                in_loop(it.owner.run(bool)).result()
            return reader.find(query, 1)

        def begin_the_search(reader, model):
            if not search.done():
                search.set_result(in_loop(it.meaning.read(find_slowly)))
                in_loop(asyncio.sleep(0)).result()
            return is_complete(reader, model)

        def finish_late(connection, model):
            assert chosen.wait(30)
            return finish(connection, model)

        monkeypatch.setattr(embedding_queue, "is_published", lambda _: True)
        monkeypatch.setattr(VectorSearch, "is_model_complete", begin_the_search)
        monkeypatch.setattr(embeddings, "finish_model_change", finish_late)
        async with desk(place / "home", model_folder(place)) as it:
            found = await asyncio.wrap_future(await asyncio.wrap_future(search))

            assert [each.node.key for each in found] == ["bus"]


async def test_a_question_that_outlasts_its_model_goes_to_the_next(monkeypatch):
    """The former model may still be loading when the new one has embedded all."""
    with scratch_folder() as place:
        async with desk(place / "home", model_folder(place, "old")) as it:
            await it.put(bus="the bus is late")
            await it.caught_up()
            old, former = (await it.meaning.status()).model, it.meaning.embedder
            embed = former.embed

            async def embed_late(texts, **options):
                new = model_folder(place, "model-640")
                await it.meaning.use(new, cause_if_none=TURNED_OFF)
                await it.answered_by(other_than=old)
                return await embed(texts, **options)

            monkeypatch.setattr(former, "embed", embed_late)

            assert await it.near("late bus") == ["bus"]


async def test_the_model_changes_while_all_goes_on() -> None:
    """The former model answers until another one, of another dimension, is through."""
    with scratch_folder() as place:
        async with desk(place / "home", model_folder(place, "model-100")) as it:
            await it.put(bread="bake bread", bus="the bus is late")
            await it.caught_up()
            old = (await it.meaning.status()).model
            waiting = asyncio.create_task(it.meaning.embedder.embed(["bread"]))
            await asyncio.sleep(0)

            await it.meaning.use(
                model_folder(place, BROKEN_FOLDER), cause_if_none=TURNED_OFF
            )

            await it.queued(2)
            assert await it.near("late bus") == ["bus"]
            assert (await it.meaning.status()).model == old
            assert await waiting == [vector("bread", "model-100")]
            await it.meaning.use(
                model_folder(place, "model-640"), cause_if_none=TURNED_OFF
            )
            await it.answered_by(other_than=old)
            await it.put(boat="a green boat")
            await it.caught_up()
            assert await it.near("late bus") == ["bus"]
            assert await it.near("boat") == ["boat"]
            assert len((await it.meaning.question("bus", 30)).vector) == 640


async def test_a_model_that_comes_later_is_used() -> None:
    """What waited is embedded; the same model once more changes nothing."""
    with scratch_folder() as place:
        async with desk(place / "home", None) as it:
            await it.put(bread="bake bread")
            folder = model_folder(place)

            await it.meaning.use(folder, cause_if_none=TURNED_OFF)

            await it.caught_up()
            assert await it.near("bread") == ["bread"]
            embedder = it.meaning.embedder
            await it.meaning.use(folder, cause_if_none=TURNED_OFF)
            assert it.meaning.embedder is embedder
            await it.meaning.use(None, cause_if_none=TURNED_OFF)
            assert (await it.meaning.status()).state == "off"


async def test_a_thought_learns_what_it_resonates_with() -> None:
    """The job is known at once, the best other node later, as an event, too."""
    with scratch_folder() as place:
        async with desk(place / "home", model_folder(place)) as it:
            await it.put(bread="bake bread", bus="the bus is late")
            await it.caught_up()
            thoughts = Thoughts(it.meaning, it.owner, dice("thoughts"))
            await it.put(late="a late bus")

            name = thoughts.follow("late", "a late bus")
            job = await it.done(thoughts, name)
            assert (job.nearest, job.cause) == ("bus", None)
            assert job.resonance is not None
            assert job.resonance > 0.5
            event = await it.told("thought.resonance")
            assert event.resonance == job.resonance


async def test_a_thought_without_a_model_says_why() -> None:
    """Without embeddings a thought is a node like any other, and the job says so."""
    with scratch_folder() as place:
        async with desk(place / "home", None) as it:
            thoughts = Thoughts(it.meaning, it.owner, dice("thoughts"))
            await it.put(late="a late bus")
            name = thoughts.follow("late", "a late bus")

            assert (await it.done(thoughts, name)).cause == TURNED_OFF


async def test_the_present_model_has_a_tag() -> None:
    """Circles are told whose vectors they would get, or that there are none."""
    with scratch_folder() as place:
        folder = model_folder(place)
        async with desk(place / "home", folder) as it:
            assert await it.meaning.present_tag() == folder_tag(folder)
        async with desk(place / "other", None) as it:
            assert await it.meaning.present_tag() is None
            with pytest.raises(NoModelError):
                assert it.meaning.embedder


async def test_a_question_that_times_out_still_starts_the_model() -> None:
    """The next search finds the process ready, without anybody waiting for it."""
    with scratch_folder() as place:
        async with desk(place / "home", model_folder(place)) as it:
            await it.put(bus="the bus is late")
            await it.caught_up()

        async with desk(place / "home", model_folder(place)) as it:
            embedder = it.meaning.embedder
            while embedder.state == "idle":
                with pytest.raises(NoModelError, match="in time"):
                    await it.meaning.question("bus", 0.005)

            await until(lambda: embedder.state == "ready")
            assert await it.near("late bus") == ["bus"]
