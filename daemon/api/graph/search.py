"""Routes that search nodes, compare their meaning, and detect changes of activity."""

from collections.abc import Sequence
from typing import Final, Literal, TypeAlias

import msgspec
from aiohttp import web

from consensus.errors import EmbeddingError
from consensus.rule.result import ConsensusNode
from consensus.views.movement import Movement
from crdt.errors import InvalidError
from crdt.graph.records import MINOR_TYPES
from crdt.graph.scope import NodeScope
from crdt.ids import CircleId, NodeKey
from crdt.read_model.meaning.vector_search import SimilarNode
from crdt.read_model.node_lists import ChangedNodes, ChosenNodes, NodesInFolder
from crdt.read_model.stream_history import Trend
from crdt.read_model.words.hits import Hit
from crdt.read_model.words.plain_text import plain_text, without_pictures
from crdt.read_model.words.text_search import Fit, fuse_rankings
from crdt.unicode_forms import normalized
from daemon.api import shapes
from daemon.api.graph.nodes import bounds, decode_number, documents, encode_cursor
from daemon.api.routing import Call, json_response, route
from daemon.interchange.timestamps import format_time
from daemon.meaning.meaning import EmbeddedQuestion
from fractality_client.messages import Message

HYBRID_SECONDS: Final = 0.3
"""Time that a hybrid search waits for the model by default; then it uses the words."""
VECTOR_SECONDS: Final = 60.0
"""The same for a search by meaning alone, which has nothing to fall back on."""
_WINDOW_MS: Final = {"h": 3_600_000, "d": 86_400_000}
_ONE: Final = 10_000
_MOST_SKIPPED: Final = 100_000
_Page: TypeAlias = tuple[list[shapes.SearchHit], bool]
"""Some hits, and whether more follow."""
_PLACES: Final[dict[Fit | None, int]] = {Fit.KEY: -2, Fit.BEGINS: -1, Fit.MINOR: 1}
"""What stands before or after the other nodes of a hybrid search."""
_FUSED: Final = 100
"""Least length of the two rankings that a hybrid search combines."""


@route(
    "GET /v1/search",
    "Search nodes by words and by meaning",
    {200: shapes.SearchList},
    programs="read",
    phones=True,
)
async def search(call: Call, query: shapes.SearchQuery) -> web.Response:
    """Return the nodes that match a text by words, by meaning or by both."""
    skip, cause = decode_number(query.cursor), None
    if skip > _MOST_SKIPPED:
        raise InvalidError(
            "cursor",
            Message(
                "search.offset_too_large",
                "it is too far into the results; search for more words",
            ),
        )
    page = range(skip, skip + query.limit + 1)  # one more tells whether there are more
    match query.mode:
        case "text":
            hits, has_more = await _by_words(call, query, page)
        case "vector":
            seconds = query.wait or VECTOR_SECONDS
            question = await call.service.meaning.question(query.q, seconds)
            hits, has_more = await _by_meaning(call, query, question, page)
        case "hybrid":
            seconds = query.wait or HYBRID_SECONDS
            try:
                question = await call.service.meaning.question(query.q, seconds)
            except EmbeddingError as error:
                hits, has_more = await _by_words(call, query, page)
                cause = str(error) if call.service.meaning.is_on else None
            else:
                hits, has_more = await _by_both(call, query, question, page)
    following = encode_cursor(str(page[-1])) if has_more else None
    return json_response(shapes.SearchList(hits, following, cause))


@route(
    "GET /v1/nodes/{key}/resonant",
    "List the nodes that are close in meaning to a node",
    {200: shapes.ResonanceList},
    programs="read",
    phones=True,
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
    phones=True,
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


async def _scopes(call: Call, query: shapes.SearchQuery) -> list[NodeScope]:
    """Return the filters of a query."""
    scopes = [NodeScope.of(query.type, query.network)]
    if query.tag is not None:
        from daemon.interchange.markdown.links import normal_tags  # slow to load

        tag = next(normal_tags([query.tag]), "")
        numbers = await call.service.read(lambda reader: reader.tagged(tag))
        scopes.append(ChosenNodes(numbers=numbers))
    if query.folder:
        scopes.append(NodesInFolder(folder=normalized("NFC", query.folder)))
    if query.since is not None or query.until is not None:
        since_ms, until_ms = bounds(query.since, query.until)
        scopes.append(ChangedNodes(since_ms=since_ms, until_ms=until_ms))
    return scopes


async def _worded(
    call: Call,
    query: shapes.SearchQuery,
    page: range,
    scopes: Sequence[NodeScope],
    *,
    excerpts: bool = True,
) -> list[Hit]:
    return await call.service.read(
        lambda reader: reader.search(
            query.q,
            limit=len(page),
            skip=page.start,
            now_ms=call.service.wall_ms(),
            scopes=scopes,
            all_words=query.all_words,
            excerpts=excerpts,
        )
    )


async def _by_words(call: Call, query: shapes.SearchQuery, page: range) -> _Page:
    hits = await _worded(call, query, page, await _scopes(call, query))
    shown = documents(call, [hit.node for hit in hits[: query.limit]])
    found = [
        shapes.SearchHit(
            each, "words", hit.score, None, hit.highlight, None, hit.found_in
        )
        for each, hit in zip(shown, hits, strict=False)
    ]
    return found, len(hits) > len(found)


async def _by_meaning(
    call: Call, query: shapes.SearchQuery, question: EmbeddedQuestion, page: range
) -> _Page:
    scopes = await _scopes(call, query)
    found = (await _find_similar(call, query, question, page.stop, scopes))[
        page.start :
    ]
    similar = found[: query.limit]
    passages = await _passages(call, question, similar)
    shown = documents(call, [each.node for each in similar])
    hits = [
        shapes.SearchHit(
            node,
            "meaning",
            each.resonance,
            each.resonance,
            None,
            passages.get(each.node.key),
        )
        for node, each in zip(shown, similar, strict=True)
    ]
    return hits, len(found) > len(hits)


async def _find_similar(
    call: Call,
    query: shapes.SearchQuery,
    question: EmbeddedQuestion,
    limit: int,
    scopes: Sequence[NodeScope],
) -> list[SimilarNode]:
    """Return the nodes that are near enough to the question in meaning."""
    found = await call.service.meaning.find(question, limit, *scopes)
    least = question.least if query.threshold is None else query.threshold
    return [each for each in found if each.resonance >= least]


async def _passages(
    call: Call, question: EmbeddedQuestion, found: Sequence[SimilarNode]
) -> dict[str, shapes.PassageDocument]:
    """Return the passages by which nodes were found, by key."""
    passages = await call.service.meaning.passages(question, found)
    return {
        key: shapes.PassageDocument(
            each.start, each.end, each.text, plain_text(without_pictures(each.text))
        )
        for key, each in passages.items()
    }


async def _by_both(
    call: Call, query: shapes.SearchQuery, question: EmbeddedQuestion, page: range
) -> _Page:
    """Return the rankings by words and by meaning as one.

    A node found by words must have all of them: nodes with only some words are many,
    and in measurements they displaced the right answers (docs/search.md).
    """
    query = msgspec.structs.replace(query, all_words=True)
    size, scopes = max(query.limit, _FUSED), await _scopes(call, query)
    hits = await _worded(call, query, range(size + page.stop), scopes, excerpts=False)
    close = await _find_similar(call, query, question, size, scopes)
    found = _fused(call, hits, close, size)[page.start :]
    ranked = dict(found[: query.limit])
    similar = {each.node.key: each for each in close if each.node.key in ranked}
    chosen = ChosenNodes(numbers=[e.number for e in hits if e.node.key in ranked])
    worded = {e.node.key: e for e in await _worded(call, query, range(size), [chosen])}
    passages = await _passages(call, question, [*similar.values()])
    near = await _resonances(call, question, [*similar.values()], [*ranked])
    nodes = {each.node.key: each.node for each in hits} | {
        key: each.node for key, each in similar.items()
    }
    shown = documents(call, [nodes[key] for key in ranked])
    items = [
        shapes.SearchHit(
            each,
            _reason(has_words=key in worded, is_close=key in similar),
            score,
            near.get(key),
            worded[key].highlight if key in worded else None,
            passages.get(key),
            worded[key].found_in if key in worded else None,
        )
        for each, (key, score) in zip(shown, ranked.items(), strict=True)
    ]
    return items, len(found) > len(items)


def _fused(
    call: Call, hits: Sequence[Hit], close: Sequence[SimilarNode], size: int
) -> list[tuple[NodeKey, float]]:
    """Return (key, score), the best first. The first `size` hits by words are fused.

    Labels that begin with the words come before all that, and what only belongs to
    notes after it.
    """
    now_ms = call.service.wall_ms()
    fused = fuse_rankings(
        ([each.node.key for each in hits[:size]], [each.node.key for each in close]),
        lambda key: call.service.reader.atp(key, now_ms),
    )
    fits = {e.node.key: Fit.MINOR for e in close if e.node.type in MINOR_TYPES}
    fits |= {each.node.key: each.fit for each in hits[:size]}
    keys = sorted(
        (NodeKey(key) for key, _ in fused),
        key=lambda key: _PLACES.get(fits.get(key), 0),
    )
    # Hits by words change places among each other: those as typed get the first ones.
    worded = [key for key in keys if Fit.MINOR < fits.get(key, Fit.SOME) < Fit.BEGINS]
    typed = iter(sorted(worded, key=lambda key: fits[key] != Fit.AS_TYPED))
    keys = [next(typed) if key in worded else key for key in keys]
    keys = [*dict.fromkeys([*keys, *(each.node.key for each in hits[size:])])]
    scores = [score for _, score in fused]  # a later place never has a higher one
    return [(key, scores[min(at, len(scores) - 1)]) for at, key in enumerate(keys)]


def _reason(*, has_words: bool, is_close: bool) -> Literal["words", "meaning", "both"]:
    if has_words and is_close:
        return "both"
    return "words" if has_words else "meaning"


async def _resonances(
    call: Call,
    question: EmbeddedQuestion,
    similar: Sequence[SimilarNode],
    keys: Sequence[str],
) -> dict[str, float]:
    """Return the resonance of each node, also of those found only by words."""
    near: dict[str, float] = {each.node.key: each.resonance for each in similar}
    others = [key for key in keys if key not in near]
    if others:
        near |= await call.service.meaning.resonances(question, others)
    return near
