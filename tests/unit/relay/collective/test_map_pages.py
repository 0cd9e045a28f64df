"""A visitor of a relay reaches every node of its map, by links and by words."""

import re
from pathlib import Path

import pytest
from aiohttp import ClientSession

from relay.collective import browsing
from relay.collective.takedown_filter import Takedown, TakedownKind
from relay.collective.takedowns import store_decisions
from relay.server import map_web, open_web
from tests.support.circles.contributions import vector
from tests.support.relay.collective import world
from tests.support.relay.map_pages import links_in, words_on
from tests.unit.relay.server.test_open_web import relay_at

TURNED = "thing \u202eton"
THINGS = {f"thing {n}": vector(n) for n in range(11)} | {TURNED: vector(11)}


@pytest.fixture
async def web(tmp_path: Path, dsn: str, monkeypatch: pytest.MonkeyPatch):
    """Visit a relay whose map has twelve nodes in a tree of several levels."""
    monkeypatch.setattr(open_web, "QUESTIONS", 10_000)
    async with world(dsn, max_home_voices=6, max_children=3) as there:
        for circle in ("a", "b", TURNED):
            await there.hold(circle, THINGS)
        await there.settle()
    async with (
        relay_at(tmp_path, dsn) as relay,
        ClientSession(f"http://127.0.0.1:{relay.port}") as session,
    ):
        yield session


async def get(web: ClientSession, path: str, status: int = 200) -> str:
    async with web.get(path) as answer:
        assert answer.status == status, path
        assert "default-src 'none'" in answer.headers["Content-Security-Policy"]
        return await answer.text()


def nodes_in(page: str) -> set[str]:
    return {each for each in links_in(page) if re.fullmatch(r"/map/\w{32}", each)}


async def crawl(web: ClientSession, links: str) -> dict[str, str]:
    """Return the pages that some links lead to from `/map`, by their paths."""
    seen, waiting = {}, {"/map"}
    while waiting:
        path = waiting.pop()
        seen[path] = await get(web, path)
        waiting |= {x for x in links_in(seen[path]) if re.match(links, x)} - {*seen}
    return seen


@pytest.mark.parametrize("few_topics", [0, 3])
async def test_every_node_is_reached_by_zooming(
    web: ClientSession, monkeypatch: pytest.MonkeyPatch, few_topics: int
) -> None:
    """Without the help of highlights and neighbours, and with a way back."""
    monkeypatch.setattr(browsing, "FEW_TOPICS", few_topics)
    monkeypatch.setattr(browsing, "FEW_NODES", 0)

    seen = await crawl(web, "/map/(topics|cells)/")

    listed = [nodes_in(page.partition("All topics")[2]) for page in seen.values()]
    assert len(set().union(*listed)) == len(THINGS) > max(map(len, listed))
    topics = seen["/map"].partition("All regions")[2]
    assert len(links_in(topics)) >= max(few_topics, 2)
    assert "/map/topics/" in topics
    cells = [page for path, page in seen.items() if "cells" in path]
    assert all(re.search(r'href="/map/topics/\d+">Zoom out', each) for each in cells)


async def test_no_page_has_a_direction_control(web: ClientSession) -> None:
    """Neither from a text nor from the name of a circle."""
    everything = "".join((await crawl(web, r"/map/[^?]*$|/$")).values())
    everything += await get(web, "/map/search?words=%E2%80%AEton")

    assert "\u202e" not in everything
    assert r"<bdi>thing \u202eton" in everything


async def test_the_map_says_that_something_was_removed(
    tmp_path: Path, dsn: str
) -> None:
    """Each page says how much, and the address of the node says that it is gone."""
    node = bytes(range(16))
    async with world(dsn) as there:
        decision = Takedown(TakedownKind.NODE, node, "an insult")
        await store_decisions(there.connection, [decision])
    async with (
        relay_at(tmp_path, dsn) as relay,
        ClientSession(f"http://127.0.0.1:{relay.port}") as web,
    ):
        gone = await get(web, f"/map/{node.hex()}", 410)
        assert "taken this topic off the map" in gone
        for page in (gone, await get(web, "/"), await get(web, "/map")):
            assert ("removed 1 topic" in page, "insult" in page) == (True, False)
        async with web.get(f"/v1/map/nodes/{node.hex()}/inputs") as answer:
            assert answer.status == 410


async def test_a_small_map_shows_its_nodes_at_once(web: ClientSession) -> None:
    """With and without a slash at the end."""
    for path in ("/map", "/map/"):
        assert len(nodes_in(await get(web, path))) == len(THINGS)


async def test_a_search_is_paged(
    web: ClientSession, monkeypatch: pytest.MonkeyPatch
) -> None:
    """On the page and in GraphQL."""
    monkeypatch.setattr(map_web, "FOUND", 7)
    first = await get(web, "/map/search?words=Th%C3%ADngs")
    (further,) = (each for each in links_in(first) if "after=" in each)
    second = await get(web, further)
    assert (len(nodes_in(first)), len(nodes_in(first + second))) == (7, len(THINGS))
    assert "after=" not in second

    query = """query ($after: String) { map {
      search(words: "thing", first: 7, after: $after) { nodes { id } next } } }"""
    after = None
    for page in (first, second):
        question = {"query": query, "variables": {"after": after}}
        async with web.post("/v1/graphql", json=question) as answer:
            found = (await answer.json())["data"]["map"]["search"]
        assert {f"/map/{each['id']}" for each in found["nodes"]} == nodes_in(page)
        after = found["next"]
    assert after is None


async def test_wrong_addresses_are_explained(web: ClientSession) -> None:
    """What a visitor typed stays text."""
    for path, status, said in (
        ("/map/search", 400, "must have a letter or a digit"),
        ("/map/search?words=%00", 400, "must have a letter or a digit"),
        (f"/map/search?words={'a' * 281}", 400, "at most 280 characters"),
        ("/map/search?words=a&after=zz", 400, "cursor of an earlier page"),
        ("/map/search?words=%22%3E%3Cimg+%FF", 200, "No topic was found"),
        ("/map/topics/999999999", 404, "topic is not on the map"),
        (f"/map/cells/{2**31 - 1}", 404, "topic is not on the map"),
        (f"/map/topics/{2**31}", 404, "topic is not on the map"),
        (f"/map/cells/{2**31}", 404, "topic is not on the map"),
        (f"/map/cells/{'9' * 30}", 404, "not on the map"),
    ):
        page = await get(web, path, status)
        assert (said in words_on(page), "<img" in page) == (True, False), path


@pytest.mark.parametrize(
    ("has_open_circles", "said"),
    [(True, "It has 0 topics now"), (False, "It has no public content")],
)
async def test_a_new_relay_has_a_front_page(
    tmp_path: Path, dsn: str, *, has_open_circles: bool, said: str
) -> None:
    """It links to the map if there is one, and never has the access code."""
    async with (
        relay_at(tmp_path, dsn, has_open_circles=has_open_circles) as relay,
        ClientSession(f"http://127.0.0.1:{relay.port}") as web,
    ):
        page = await get(web, "/")
        assert (said in words_on(page), relay.code in page) == (True, False)
        assert ("/map" in links_in(page)) == has_open_circles
        if has_open_circles:
            assert "No shared topics" in await get(web, "/map")
