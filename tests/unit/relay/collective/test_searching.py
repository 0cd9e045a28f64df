"""The search finds each node once, follows changes, and reads and writes little."""

import pytest
from msgspec.structs import replace

from relay.collective import word_tables
from relay.collective.node_tables import CellNode, replace_nodes
from relay.collective.searching import read_matches, word_query
from tests.support.circles.contributions import vector
from tests.support.relay.collective import World, named, world
from tests.support.relay.map_pages import made_up_node

ROWS = "SELECT word_id, entry, xmin::text FROM collective_word"


@pytest.fixture
async def there(dsn: str):
    async with world(dsn, max_home_voices=12) as made:
        yield made


def placed(label: str, cell: int = 1, **changes) -> CellNode:
    return CellNode(cell, 0, 0, made_up_node(label, **changes))


async def pages(there: World, words: str, first: int = 20) -> list[list[str]]:
    """Return the labels on all pages of a search."""
    found, cursor = [], ""
    while cursor is not None:
        page = await read_matches(there.connection, word_query(words, first, cursor))
        found.append([each.node.label for each in page.nodes])
        cursor = page.cursor
    return found


async def rows(there: World) -> set[tuple]:
    return set(map(tuple, await there.connection.fetch(ROWS)))


async def test_the_index_follows_the_circles(there: World) -> None:
    """A circle's own text is found, also after splits, and not after its withdrawal."""
    held = {f"thing {n}": vector(n) for n in range(8)}
    for circle in "abc":
        await there.hold(circle, held)
    await there.hold("d", {"an unusual wording": vector(3)})
    await there.settle()

    assert len(await there.cells()) > 1
    assert sorted(*await pages(there, "things")) == sorted(held)
    assert [len(each) for each in await pages(there, "UNUSUAL 3")] == [1]

    await there.hold("d", {})
    await there.settle()
    assert await pages(there, "unusual") == [[]]

    await there.hold("c", {})
    await there.settle()
    assert await rows(there) == set()


async def test_pages_have_each_node_once_and_the_largest_first(there: World) -> None:
    """Also a node that two cells have."""
    nodes = [placed(f"mill {n}", counted=3 + n) for n in range(7)]
    twice = placed("mill 6", cell=2, counted=3)
    await replace_nodes(there.connection, 1, (), [*nodes, placed("bakery")])
    await replace_nodes(there.connection, 2, (), [twice])

    found = await pages(there, "mill", first=2)

    assert found[0] == ["mill 6", "mill 5"]
    assert sorted(x for page in found for x in page) == [f"mill {n}" for n in range(7)]
    assert max(map(len, found)) == 2

    await replace_nodes(there.connection, 1, nodes, ())
    assert await pages(there, "mill") == [["mill 6"]]


async def test_common_words_are_searched_in_bounded_steps(
    there: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Pages may be empty, but nothing is missed. A rare word needs one step."""
    monkeypatch.setattr(word_tables, "BATCH", 3)
    monkeypatch.setattr(word_tables, "BATCHES", 2)
    common = [placed(f"{x} {n}", counted=8) for x in ("old", "mill") for n in range(20)]
    await replace_nodes(there.connection, 1, (), [*common, placed("old mill by us")])

    assert await pages(there, "old mill") == [[], [], [], ["old mill by us"]]
    assert await pages(there, "old us mill") == [["old mill by us"]]


async def test_letters_in_another_order_are_no_match(there: World) -> None:
    """The index has all pairs of both texts."""
    nodes = [placed("自行车道"), placed("行车 自行")]
    await replace_nodes(there.connection, 1, (), nodes)

    assert await pages(there, "自行车") == [["自行车道"]]


async def test_figures_write_no_words(there: World) -> None:
    """No row is touched by a vote, and only the new word's by a longer text."""
    first = placed("the old mill", counted=4)
    await replace_nodes(there.connection, 1, (), [first])
    before = await rows(there)

    voted = replace(first, node=replace(first.node, affirm=9, counted=7, people=30))
    await replace_nodes(there.connection, 1, [first], [voted])
    assert await rows(there) == before

    longer = replace(voted, node=replace(voted.node, label="the old water mill"))
    await replace_nodes(there.connection, 1, [voted], [longer])
    assert (len(before), len(await rows(there) - before)) == (3, 1)


async def test_a_node_of_the_last_release_is_indexed_when_it_is_computed(
    there: World,
) -> None:
    """Although its texts are the same."""
    old = placed("the old mill", label_circles=0, id=named("old")[:16])
    await replace_nodes(there.connection, 1, (), [old])
    await there.connection.execute("TRUNCATE collective_word")

    new = replace(old, node=replace(old.node, label_circles=1))
    await replace_nodes(there.connection, 1, [old], [new])

    assert await pages(there, "mill") == [["the old mill"]]
