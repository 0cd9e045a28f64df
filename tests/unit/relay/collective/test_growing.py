"""What holds as a map grows: one node for an idea, and a balanced tree of centres."""

from random import Random

from consensus.collective.cells import CellCentres
from consensus.collective.centre_tree import root_of
from consensus.collective.sampling import MAX_NEIGHBOURS, sample_of
from consensus.collective.voices import input_lines
from consensus.embedding.published_models import ENGLISH
from consensus.rule.parameters import Preset
from consensus.verify import verify
from relay.collective import reading, voice_tables
from relay.collective.branch_tables import read_branches
from relay.collective.branching import add_root
from relay.collective.cell_tables import (
    add_cells,
    read_cells,
    work_keys,
)
from relay.collective.directory import CellDirectory
from relay.open_circles.work import WorkKind, ask_for
from tests.support.relay.collective import World, world
from tests.unit.relay.collective.test_collective_map import subjects

ROOT = root_of(ENGLISH.tag)


async def grow(there: World, count: int) -> None:
    for circle in range(3):
        await there.hold(f"circle {circle}", subjects(count, circle))
    await there.settle()


async def cells_below(there: World, branch_id: int, height: int) -> list[int]:
    """Check a branch and all below it; return its cells."""
    (branch,) = await read_branches(there.connection, [branch_id])
    assert (branch.height, branch.is_split) == (height, False)
    assert 0 < len(branch.children) <= there.max_children
    if height == 1:
        cells = await read_cells(there.connection, [*branch.children])
        assert {each.branch_id for each in cells.values()} == {branch_id}
        return [*cells]
    lower = await read_branches(there.connection, [*branch.children])
    assert {each.parent_id for each in lower} == {branch_id}
    return [x for n in branch.children for x in await cells_below(there, n, height - 1)]


async def test_a_popular_idea_is_one_node(dsn: str) -> None:
    """It has more voices than a cell may, and anybody can compute it again."""
    circles = MAX_NEIGHBOURS + 130
    async with world(dsn, max_home_voices=MAX_NEIGHBOURS + 30) as there:
        for circle in range(circles):
            await there.hold(f"circle {circle}", subjects(1, circle))
        await there.settle()

        (placed,) = await there.nodes()
        assert (placed.node.circles, placed.node.people) == (circles, 3 * circles)
        assert await there.cells() == [placed.cell]
        sample = sample_of(
            await voice_tables.read_voices(there.connection, placed.cell)
        )
        (again,) = verify(input_lines(sample), Preset.STRICT)["nodes"]
        assert (len(sample), again["key"]) == (MAX_NEIGHBOURS, placed.node.key.hex())

        await grow(there, 40)
        await there.hold("circle 9", {})
        await there.settle()
        counts = {e.node.label: e.node.circles for e in await there.nodes()}
        assert len(await there.cells()) > 1
        assert await there.labels() == [*subjects(40, 0)]
        assert counts["subject 00"] == circles - 1


async def test_the_tree_has_each_cell_once_and_sums_up_the_map(dsn: str) -> None:
    """It is balanced, no branch is overfull, and each child names its parent."""
    async with world(dsn, max_home_voices=6, max_children=4) as there:
        await grow(there, 60)
        await there.hold("one more", dict([*subjects(60, 9).items()][7:8]))
        await there.settle()

        (root,) = await read_branches(there.connection, [ROOT])
        cells = await there.cells()
        assert root.height > 2
        assert sorted(await cells_below(there, ROOT, root.height)) == cells
        assert await reading.count_cells(there.connection, [ENGLISH.tag]) == len(cells)
        strong = await reading.read_highlights(there.connection, 100, "strong")
        assert (len(strong), strong[0].node.label) == (60, "subject 07")


async def test_a_process_sees_the_splits_of_others(dsn: str) -> None:
    """Whether its cache holds the whole tree, or hardly a branch."""
    questions = [*subjects(40, 9).values()]
    directories = CellDirectory(), CellDirectory(max_centres=4)
    async with world(dsn, max_home_voices=6, max_children=4) as there:
        for count in (10, 40):
            await grow(there, count)
            cells = await there.centres()
            for each in directories:
                found = await each.nearest(there.connection, ENGLISH.tag, questions, 2)
                assert found == CellCentres(cells).nearest(questions, 2)


async def test_the_upgrade_merges_the_cells_of_one_idea(dsn: str) -> None:
    """A flat list had such a cell split again and again."""
    middle, other = subjects(2, 100).values()
    pieces = [middle[:at] + bytes(8) + middle[at + 8 :] for at in range(0, 48, 8)]
    async with world(dsn) as there:
        sql = there.connection
        async with sql.transaction():
            cells = await add_cells(sql, ENGLISH.tag, [*pieces, other], 0)
            await add_root(sql, ENGLISH.tag, cells)
        for circle in range(30):
            await there.hold(f"circle {circle}", subjects(2, circle))
        await there.settle()
        assert min(each.node.circles for each in await there.nodes()) < 30
        await sql.execute("DELETE FROM branch; UPDATE cell SET branch_id = NULL")

        await ask_for(sql, WorkKind.UPGRADE, [b""])
        await there.settle()

        assert len(await there.cells()) == 2
        assert [each.node.circles for each in await there.nodes()] == [30, 30]
        assert await sql.fetchval("SELECT count(*) FROM collective_node") == 2
        assert await sql.fetchval("SELECT count(*) FROM cell_voice") == 2 * 2 * 30


async def test_votes_are_shown_as_if_all_cells_were_computed(dsn: str) -> None:
    """Only cells that show a changed vote are, not all that have its voice."""
    dice, computed = Random(1), []
    held = [
        {f"{text} {circle % 2}": v for text, v in subjects(8, circle).items()}
        for circle in range(5)
    ]
    async with world(dsn, max_home_voices=6) as there:
        for circle, nodes in enumerate(held):
            await there.hold(f"circle {circle}", nodes)
        await there.hold("alone", dict([*subjects(9, 9).items()][8:]))
        await there.settle()
        compute = there.jobs[WorkKind.CELL]

        async def counted(connection, key):
            computed.append(key)
            await compute(connection, key)

        there.jobs[WorkKind.CELL] = counted
        await there.hold("alone", dict([*subjects(9, 9).items()][8:]), affirm=2)
        await there.settle()
        assert computed == []

        for votes in range(1, 5):
            circle, before = dice.randrange(len(held)), await there.nodes()
            await there.hold(f"circle {circle}", held[circle], affirm=votes)
            await there.settle()
            shown = await there.nodes()
            await ask_for(
                there.connection, WorkKind.CELL, work_keys(await there.cells())
            )
            await there.settle()
            assert before != shown == await there.nodes()
