"""What three circles hold becomes a collective node, in whichever cells they lie."""

import asyncio
from random import Random

import numpy as np

from consensus.collective.cells import CellCentres, halves
from consensus.collective.collective_nodes import HALF_LIFE_MS, WEEK_MS
from consensus.collective.voices import input_lines, public_id
from consensus.embedding.published_models import ENGLISH
from consensus.rule.parameters import Preset
from consensus.verify import verify
from crdt.index.quantised_vectors import quantise
from relay.collective import reading, voice_tables
from relay.collective.branching import add_root
from relay.collective.cell_tables import add_cells
from relay.database.connecting import connect
from relay.open_circles.working import work_once
from tests.support.circles.contributions import turned, vector
from tests.support.relay.collective import World, named, world

MILL = {"mill": vector(1)}


def subjects(count: int, circle: int) -> dict[str, bytes]:
    """Return what a circle says on subjects that have nothing to do with each other."""
    middles = np.random.default_rng(0).standard_normal((count, 384), np.float32)
    noise = np.random.default_rng(circle + 1).standard_normal((count, 384), np.float32)
    rows = quantise(middles + 0.4 * noise)
    return {f"subject {at:02}": row.tobytes() for at, row in enumerate(rows)}


async def three(there: World, nodes) -> None:
    for circle in "abc":
        await there.hold(circle, nodes)
    await there.settle()


async def test_three_circles_make_a_node_and_a_withdrawal_ends_it(dsn: str) -> None:
    """It has their names, people and votes, but not their ids."""
    async with world(dsn) as there:
        await there.hold("a", MILL, affirm=2)
        await there.hold("b", MILL, affirm=1)
        await there.hold("outside", MILL, sponsor=None)
        await there.settle()
        assert await there.labels() == []

        await there.hold("c", MILL)
        await there.settle()
        (node,) = [each.node for each in await there.nodes()]
        assert (node.label, node.circles, node.people, node.affirm) == ("mill", 3, 9, 3)
        assert {(each.name, each.id) for each in node.holders} == {
            (name, public_id(named(name))) for name in "abc"
        }

        await there.hold("b", {})
        await there.settle()
        assert await there.labels() == []
        assert await reading.read_highlights(there.connection, 9, "strong") == []
        assert await there.connection.fetchval("SELECT count(*) FROM cell_voice") == 2


async def test_one_sponsor_cannot_make_a_node(dsn: str) -> None:
    """However many circles they found, two of them count."""
    async with world(dsn) as there:
        for number in range(9):
            await there.hold(f"puppet {number}", MILL, sponsor="mallet")
        await there.settle()
        assert await there.labels() == []

        await there.hold("other", MILL)
        await there.settle()
        assert [(e.node.counted, e.node.circles) for e in await there.nodes()] == [
            (3, 10)
        ]


async def test_a_node_reaches_across_a_border(dsn: str) -> None:
    """Its voices are at home in two cells, and it is there once."""
    async with world(dsn) as there:
        centres = [turned(0), turned(90), *map(vector, range(6))]
        async with there.connection.transaction():
            cells = await add_cells(there.connection, ENGLISH.tag, centres, 0)
            await add_root(there.connection, ENGLISH.tag, cells)
        near, far, *_ = cells
        for degrees in (35, 42, 55):
            await there.hold(f"circle {degrees}", {"border": turned(degrees)})
        await there.settle()

        homes = [
            await voice_tables.count_at_home(there.connection, n) for n in (near, far)
        ]
        assert homes == [2, 1]
        assert [(each.cell, each.node.circles) for each in await there.nodes()] == [
            (near, 3)
        ]


async def test_cells_split_without_a_pause(dsn: str) -> None:
    """After each single job all nodes are there, and are found by their ids."""
    async with world(dsn, max_home_voices=12, max_children=4) as there:
        for circle in range(3):
            await there.hold(f"first {circle}", subjects(4, circle))
        await there.settle()
        first = {each.node.id for each in await there.nodes()}
        assert (len(first), len(await there.cells())) == (4, 1)

        there.clock.now_ms += 1
        for circle in range(4):
            await there.hold(f"later {circle}", subjects(40, 10 + circle))
            while await there.step():
                assert (
                    await reading.read_by_ids(there.connection, [*first])
                ).keys() == first

        assert len(await there.cells()) > 12
        assert await there.labels() == [*subjects(40, 0)]
        old = "SELECT count(*) FROM cell_voice JOIN cell USING (cell_id) WHERE is_split"
        assert await there.connection.fetchval(old) == 0


async def test_workers_at_once_lose_and_keep_nothing(dsn: str) -> None:
    """Circles change and withdraw while cells split. Then only what stands is there."""
    async with world(dsn, max_home_voices=10, max_children=4) as there:
        is_over = asyncio.Event()

        async def work() -> None:
            connection = await connect(dsn)
            jobs = World(connection, 10, 4).jobs
            while await work_once(connection, jobs) or not is_over.is_set():
                pass
            await connection.close()

        held, dice = {}, Random(1)
        async with asyncio.TaskGroup() as workers:
            for _ in range(3):
                workers.create_task(work())
            for circle in (*range(6), *range(6)):
                held[circle] = dict(dice.sample([*subjects(40, circle).items()], 20))
                await there.hold(f"circle {circle}", held[circle])
            is_over.set()
        await there.settle()

        counts = {n: sum(n in each for each in held.values()) for n in subjects(40, 0)}
        found = sorted((e.node.label, e.node.circles) for e in await there.nodes())
        assert found == [(name, count) for name, count in counts.items() if count >= 3]
        voices = "SELECT count(DISTINCT reference) FROM cell_voice"
        assert await there.connection.fetchval(voices) == 6 * 20


async def test_anybody_computes_a_node_again(dsn: str) -> None:
    """By the command for circles, from the voices of its cell."""
    async with world(dsn, max_home_voices=12) as there:
        for circle in range(5):
            await there.hold(
                f"c{circle}", subjects(12, circle), sponsor=f"s{circle // 3}"
            )
        await there.settle()

        nodes = await there.nodes()
        assert len(nodes) == 12
        for placed in nodes:
            voices = await voice_tables.read_voices(there.connection, placed.cell)
            again = verify(input_lines(voices), Preset.STRICT)["nodes"]
            (same,) = (each for each in again if each["key"] == placed.node.key.hex())
            figures = same["label"], same["score"], same["counted_authors"]
            assert figures == (placed.node.label, placed.node.resonance, 4)


async def test_a_score_decays_and_a_gain_passes(dsn: str) -> None:
    """A vote renews neither. A node that grows keeps its id, and rises again."""
    async with world(dsn) as there:
        await three(there, MILL)
        (young,) = await there.nodes()
        there.clock.now_ms += HALF_LIFE_MS
        for circle in "abc":
            await there.hold(circle, MILL, affirm=1)
        await there.settle()
        (old,) = await there.nodes()
        assert old.node.decayed(there.clock()) == round(young.node.resonance / 2)
        assert (young.gained, old.gained_at(there.clock()), old.node.affirm) == (
            3,
            0,
            3,
        )

        there.clock.now_ms += 2 * WEEK_MS
        await there.hold("d", MILL)
        await there.settle()
        (grown,) = await reading.read_highlights(there.connection, 9, "rising")
        assert (grown.node.id, grown.gained_at(there.clock())) == (young.node.id, 1)


def test_equal_vectors_are_not_split() -> None:
    """Else a cell would be split for ever. Ties go to the smaller id."""
    assert halves([vector(1)] * 50) is None
    assert {*halves([vector(1)] * 30 + [vector(2)] * 20)} == {vector(1), vector(2)}
    centres = CellCentres({7: vector(1), 3: vector(2), 5: vector(3)})
    assert centres.nearest([vector(1)], 9) == [[7, 3, 5]]
