"""The pages put votes beside their own text only, and draw any set of nodes."""

import math
import re
from itertools import combinations

import pytest

from consensus.collective.collective_nodes import HoldingCircle
from relay.collective import pages
from relay.collective.browsing import MapArea, MapOverview
from relay.collective.contours import Relief
from relay.collective.drawing import MOST_MARKS
from relay.collective.node_tables import CellNode
from relay.collective.paths import node_path
from relay.collective.searching import FoundNodes
from relay.collective.takedowns import Takedowns
from relay.collective.wording import removals
from relay.collective.words import phrases_of
from tests.support.circles.contributions import vector
from tests.support.relay.collective import named
from tests.support.relay.map_pages import links_in, made_up_node, words_on

OVERVIEW = MapOverview((), (), (), Takedowns(0, 0, 0, 0, None))
HOLDERS = (
    HoldingCircle(named("north"), "north", "Sell the mill", 3, 4, 1),
    HoldingCircle(named("west"), "west", "Never sell the mill", 5, 7, 2),
)


def mill(**changes) -> CellNode:
    node = made_up_node(
        "Sell the mill", holders=HOLDERS, affirm=4, dissent=1, **changes
    )
    return CellNode(1, 0, 0, node)


def test_each_text_has_its_own_votes() -> None:
    """The page says that circles are missing, and has the ids for the operator."""
    said = words_on(pages.node_page(OVERVIEW, mill(circles=25), (), 0))

    assert said.startswith(
        "Sell the mill Votes of members on this post: 4 for, 1 against."
    )
    assert (
        "Never sell the mill Votes of members on this post: 7 for, 2 against. west"
        in said
    )
    assert "Similar posts by 9 people in 25 circles" in said
    assert "The 2 circles with most people, of 25" in said
    assert (mill().node.id.hex() in said, named("west").hex() in said) == (True, True)


def test_a_search_shows_the_text_that_has_the_words() -> None:
    """With its own votes, below the label with those of the label."""
    found = FoundNodes([mill()], None)
    page = pages.search_page(OVERVIEW, "never", phrases_of("never"), found)

    assert "<mark>Never</mark> sell the mill" in page
    assert re.search(
        r"Sell the mill Votes of members on this post: 4 for.*Never sell .* 7 for",
        words_on(page),
    )


def test_sums_of_the_last_release_are_not_shown() -> None:
    """They were over different texts."""
    old = mill(label_circles=0)
    for page in (
        pages.node_page(OVERVIEW, old, (), 0),
        pages.area_page(OVERVIEW, MapArea(1, nodes=[old.node])),
    ):
        assert not re.search(r"\d for", words_on(page))


@pytest.mark.parametrize(
    ("takedowns", "said"),
    [
        (Takedowns(0, 0, 0, 0, None), ""),
        (
            Takedowns(0, 0, 0, 1, 0),
            "The operator has revoked 1 map code, most recently on 1970-01-01.",
        ),
        (
            Takedowns(2, 1, 3, 0, None),
            "The operator has removed 2 posts, 1 topic and 3 circles from this map.",
        ),
    ],
)
def test_removals_are_counted(takedowns: Takedowns, said: str) -> None:
    """Only the kinds of which there are any."""
    assert removals(takedowns) == said


@pytest.mark.parametrize(
    ("count", "directions"), [(1, 1), (3, 3), (4, 4), (6, 1), (MOST_MARKS + 5, 40)]
)
def test_any_nodes_are_drawn_apart_and_all_are_listed(count, directions) -> None:
    """Also equal ones, and more than are drawn. The chosen one is always drawn."""
    nodes = [
        made_up_node(f"thing {n}", vector=vector(n % directions)) for n in range(count)
    ]

    page = pages.area_page(OVERVIEW, MapArea(1, nodes=nodes), nodes[-1].id)

    assert set(map(node_path, nodes)) <= links_in(page)
    sheets = re.findall(r'viewBox="0 0 (\d{3}) (\d{3})"(.*?)</svg>', page)
    assert len(sheets) == 2
    for width, height, drawn in sheets:
        found = re.findall(r'class="halo" cx="(\d+)" cy="(\d+)"', drawn)
        points = [(int(x), int(y)) for x, y in found]
        assert len(points) == min(count, MOST_MARKS)
        assert all(x < int(width) and y < int(height) for x, y in points)
        assert all(math.dist(*pair) >= 8 for pair in combinations(points, 2))
        assert f'class="chosen" href="{node_path(nodes[-1])}"' in drawn


def test_contours_are_closed_around_hills() -> None:
    """Two hills have one line at their foot, and one each near their tops."""
    relief = Relief([((0, 0), 10), ((40, 0), 10)], step=2)

    assert len([*relief.rings(0.1)]) == 1
    left, _ = sorted(relief.rings(math.exp(-0.5)), key=min)
    assert all(abs(math.hypot(*point) - 10) < 0.3 for point in left)
