"""Routes that search nodes, compare their meaning, and detect changes of activity."""

from collections.abc import Sequence
from typing import Final, Literal

from aiohttp import web

from consensus.errors import EmbeddingError
from consensus.rule.result import ConsensusNode
from consensus.views.movement import Movement
from crdt.graph.scope import NodeScope
from crdt.ids import CircleId
from crdt.read_model.meaning.vector_search import MeantNode
from crdt.read_model.node_lists import ChosenNodes
from crdt.read_model.stream_history import Trend
from crdt.read_model.words.hits import Hit
from crdt.read_model.words.text_search import fuse_rankings
from daemon.api import shapes
from daemon.api.graph.nodes import documents
from daemon.api.routing import Call, json_response, route
from daemon.interchange.timestamps import format_time
from daemon.meaning.meaning import EmbeddedQuestion

HYBRID_SECONDS: Final = 1.5
"""Time that a hybrid search waits for the model; then it uses only the words."""
VECTOR_SECONDS: Final = 60.0
_WINDOW_MS: Final = {"h": 3_600_000, "d": 86_400_000}
_ONE: Final = 10_000
_FUSED: Final = 100
"""Least length of the two rankings that a hybrid search combines."""


@route(
    "GET /v1/search",
    "Search nodes by words and by meaning",
    {200: shapes.SearchList},
    programs="read",
)
async def search(call: Call, query: shapes.SearchQuery) -> web.Response:
    """Return the nodes that match a text by words, by meaning or by both."""
    cause = None
    match query.mode:
        case "text":
            hits = _by_words(call, await _worded(call, query, query.limit))
        case "vector":
            question = await call.service.meaning.question(query.q, VECTOR_SECONDS)
            hits = await _by_meaning(call, query, question)
        case "hybrid":
            try:
                question = await call.service.meaning.question(query.q, HYBRID_SECONDS)
            except EmbeddingError as error:
                hits = _by_words(call, await _worded(call, query, query.limit))
                cause = str(error) if call.service.meaning.is_on else None
            else:
                hits = await _by_both(call, query, question)
    return json_response(shapes.SearchList(hits, None, cause))


@route(
    "GET /v1/nodes/{key}/resonant",
    "List the nodes that are close in meaning to a node",
    {200: shapes.ResonanceList},
    programs="read",
)
async def get_resonant(call: Call, query: shapes.ResonantQuery) -> web.Response:
    """Return the nodes closest in meaning to a node, the closest first."""
    found = await call.service.meaning.resonant(
        call.path["key"],
        query.limit,
        query.threshold,
        NodeScope.of(network=query.network),
    )
    shown = documents(call, [node for node, _ in found])
    items = [
        shapes.Resonance(each, near)
        for each, (_, near) in zip(shown, found, strict=True)
    ]
    return json_response(shapes.ResonanceList(items, None))


@route(
    "GET /v1/patterns",
    "List the nodes whose activity rises, falls or bursts",
    {200: shapes.PatternList},
)
async def get_patterns(call: Call, query: shapes.PatternsQuery) -> web.Response:
    """Return the nodes and consensus nodes that rise, fall or burst."""
    window_ms = int(query.window[:-1]) * _WINDOW_MS[query.window[-1]]
    now_ms = call.service.wall_ms()
    moving, asked = await call.service.read(
        lambda reader: reader.trends(window_ms, now_ms)
    )
    page = moving[: query.limit]
    shown = documents(call, [each.node for each in page])
    items = [
        await _pattern(call, node, each) for node, each in zip(shown, page, strict=True)
    ]
    moved = [
        _movement(call, circle.id, node, movement)
        for circle in call.service.circles.all()
        if circle.is_active
        for node, movement in await call.service.bridge.movements(
            circle, window_ms, now_ms
        )
    ]
    return json_response(
        shapes.PatternList(items, None, query.window, asked, moved[: query.limit])
    )


@route(
    "GET /v1/regions",
    "List groups of nodes with similar meaning",
    {200: shapes.RegionList},
)
async def get_regions(call: Call) -> web.Response:
    """Return groups of nodes with similar meaning."""
    items = [
        shapes.RegionDocument(
            keys[0], [node.label for node in central], len(keys), keys
        )
        for central, keys in await call.service.meaning.regions()
    ]
    return json_response(shapes.RegionList(items, None))


def _movement(
    call: Call, circle: CircleId, node: ConsensusNode, movement: Movement
) -> shapes.ConsensusMovement:
    return shapes.ConsensusMovement(
        circle=circle.hex(),
        key=node.key.hex(),
        label=node.label,
        pattern=movement.kind,
        since=format_time(movement.since_ms),
        contributors_before=movement.before.contributor_count,
        contributors=movement.after.contributor_count,
        score_before=movement.before.score / _ONE,
        score=movement.after.score / _ONE,
        linked=list(call.service.bridge.placement.linked(circle, node.key)),
    )


async def _pattern(
    call: Call, shown: shapes.NodeDocument, moving: Trend
) -> shapes.PatternDocument:
    pattern = moving.pattern
    try:
        near = await call.service.meaning.resonant(moving.node.key, 1, 0.0)
    except EmbeddingError:
        near = []
    nearest, resonance = near[0] if near else (None, None)
    return shapes.PatternDocument(
        node=shown,
        pattern=pattern.kind,
        since=format_time(pattern.start_ms),
        count=pattern.count,
        expected=pattern.expected,
        chance=pattern.chance,
        links=moving.links,
        resonance=resonance,
        resonant=None if nearest is None else nearest.key,
    )


async def _worded(
    call: Call, query: shapes.SearchQuery, limit: int, *, all_words: bool = False
) -> list[Hit]:
    among = await _tagged(call, query)
    return await call.service.read(
        lambda reader: reader.search(
            query.q,
            limit=limit,
            now_ms=call.service.wall_ms(),
            node_type=query.type,
            network=query.network,
            among=among,
            all_words=all_words,
        )
    )


async def _tagged(call: Call, query: shapes.SearchQuery) -> list[int] | None:
    """Return the numbers of the nodes with the tag of a query, None if it has none."""
    if query.tag is None:
        return None
    from daemon.interchange.markdown.links import normal_tags  # slow to load

    tag = next(normal_tags([query.tag]), "")
    return await call.service.read(lambda reader: reader.tagged(tag))


def _by_words(call: Call, hits: Sequence[Hit]) -> list[shapes.SearchHit]:
    shown = documents(call, [hit.node for hit in hits])
    return [
        shapes.SearchHit(each, "words", hit.score, None, hit.highlight, None)
        for each, hit in zip(shown, hits, strict=True)
    ]


async def _by_meaning(
    call: Call, query: shapes.SearchQuery, question: EmbeddedQuestion
) -> list[shapes.SearchHit]:
    meant = await _meant(call, query, question, query.limit)
    passages = await _passages(call, question, meant)
    shown = documents(call, [each.node for each in meant])
    return [
        shapes.SearchHit(
            found,
            "meaning",
            each.resonance,
            each.resonance,
            None,
            passages.get(each.node.key),
        )
        for found, each in zip(shown, meant, strict=True)
    ]


async def _meant(
    call: Call, query: shapes.SearchQuery, question: EmbeddedQuestion, limit: int
) -> list[MeantNode]:
    """Return the nodes that are near enough to the question in meaning."""
    scopes = [NodeScope.of(query.type, query.network)]
    if (among := await _tagged(call, query)) is not None:
        scopes.append(ChosenNodes(numbers=among))
    found = await call.service.meaning.find(question, limit, *scopes)
    least = question.least if query.threshold is None else query.threshold
    return [each for each in found if each.resonance >= least]


async def _passages(
    call: Call, question: EmbeddedQuestion, found: Sequence[MeantNode]
) -> dict[str, shapes.PassageDocument]:
    """Return the passages by which nodes were found, by key."""
    passages = await call.service.meaning.passages(question, found)
    return {
        key: shapes.PassageDocument(each.start, each.end, each.text)
        for key, each in passages.items()
    }


async def _by_both(
    call: Call, query: shapes.SearchQuery, question: EmbeddedQuestion
) -> list[shapes.SearchHit]:
    """Return the rankings by words and by meaning as one.

    A node found by words must have all of them: nodes with only some words are many,
    and in measurements they displaced the right answers (docs/search.md).
    """
    service = call.service
    size = max(query.limit, _FUSED)
    worded: dict[str, Hit] = {
        hit.node.key: hit for hit in await _worded(call, query, size, all_words=True)
    }
    meant: dict[str, MeantNode] = {
        each.node.key: each for each in await _meant(call, query, question, size)
    }
    now_ms = service.wall_ms()
    ranked = fuse_rankings(
        ([*worded], [*meant]), lambda key: service.reader.atp(key, now_ms)
    )[: query.limit]
    shown = [meant[key] for key, _ in ranked if key in meant]
    passages = await _passages(call, question, shown)
    near = await _resonances(call, question, shown, [key for key, _ in ranked])
    found = documents(call, [(worded.get(key) or meant[key]).node for key, _ in ranked])
    return [
        shapes.SearchHit(
            each,
            _reason(has_words=key in worded, is_close=key in meant),
            score,
            near.get(key),
            worded[key].highlight if key in worded else None,
            passages.get(key),
        )
        for each, (key, score) in zip(found, ranked, strict=True)
    ]


def _reason(*, has_words: bool, is_close: bool) -> Literal["words", "meaning", "both"]:
    if has_words and is_close:
        return "both"
    return "words" if has_words else "meaning"


async def _resonances(
    call: Call,
    question: EmbeddedQuestion,
    meant: Sequence[MeantNode],
    keys: Sequence[str],
) -> dict[str, float]:
    """Return the resonance of each node, also of those found only by words."""
    near: dict[str, float] = {each.node.key: each.resonance for each in meant}
    others = [key for key in keys if key not in near]
    if others:
        near |= await call.service.meaning.resonances(question, others)
    return near
