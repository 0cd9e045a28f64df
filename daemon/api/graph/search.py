"""Routes that search nodes, compare their meaning, and detect changes of activity."""

from collections.abc import Sequence
from functools import partial
from typing import Final, Literal

from aiohttp import web
from msgspec.structs import replace

from consensus.errors import EmbeddingError, NoModelError
from consensus.rule.result import ConsensusNode
from consensus.views.movement import Movement
from crdt.errors import InvalidError
from crdt.graph.records import Node
from crdt.graph.scope import NodeScope
from crdt.ids import CircleId
from crdt.read_model.meaning.vector_search import SimilarNode
from crdt.read_model.node_lists import (
    ChangedNodes,
    ChosenNodes,
    NodesInFolder,
    OtherTypes,
)
from crdt.read_model.stream_history import Trend
from crdt.read_model.text_search.filters import MatchingNodes
from crdt.read_model.text_search.hits import LEAST_SCORE, Hit, Similarity
from crdt.read_model.text_search.operators import ParsedQuery, parse_query
from crdt.read_model.text_search.plain_text import plain_text, without_pictures
from crdt.read_model.text_search.relevance import meaning_weight
from crdt.store.programs import Program
from crdt.unicode_forms import normalized
from daemon.api import shapes
from daemon.api.cursors import decode_number, encode_cursor
from daemon.api.excluded_nodes import ranking_groups
from daemon.api.graph.node_documents import documents
from daemon.api.graph.related import LEAST_RELATED, SPARE_RELATED, template_check
from daemon.api.graph.time_series import bounds
from daemon.api.post_documents import note_matches
from daemon.api.program_calls import check_right
from daemon.api.routing import Call, ScopedCall, json_response, route
from daemon.embeddings.meaning import EmbeddedQuestion
from daemon.formats.timestamps import format_time
from fractality_client.messages import Message, join_messages

HYBRID_SECONDS: Final = 0.3
"""Time that a hybrid search waits for the model by default; then it uses the words."""
VECTOR_SECONDS: Final = 60.0
"""The default wait for the model in a search by meaning alone, which has
no fallback.
"""
CUT_SHORT: Final = Message(
    "search.cut_short",
    "Results may be missing: the operators could not be checked against all notes"
    " in time. Narrow the search, for example with a phrase, tag: or path:.",
)
_WINDOW_MS: Final = {"h": 3_600_000, "d": 86_400_000}
_ONE: Final = 10_000
_MOST_SKIPPED: Final = 100_000
_GROUP_PLACES: Final = 100_000_000
"""The cursor offset at which the hits among excluded files begin."""
type _Page = tuple[list[shapes.SearchHit], bool]
"""A page of hits, and whether more follow."""
_NEAREST: Final = 60
"""How many nodes the search by meaning contributes to a hybrid search, at least."""
_RANKED_LAST: Final = "placeholder", "tag"
"""A short query is often nearer to their names than to any note."""
_LEAST_MATCHING: Final = 0.5
"""The default minimum similarity of a circle's post to a note."""
_WEAK_MATCH: Final = 0.5
"""A hit by meaning with a smaller share of the query's words shows its nearest passage
instead of a highlight.
"""


@route(
    "GET /v1/search",
    "Search nodes by words and by meaning",
    {200: shapes.SearchList},
    programs="read",
    phones=True,
)
async def search(call: ScopedCall, query: shapes.SearchQuery) -> web.Response:
    """Return the nodes that match a text by words, by meaning or by both."""
    group, skip = divmod(decode_number(query.cursor), _GROUP_PLACES)
    if skip > _MOST_SKIPPED:
        raise InvalidError(
            "cursor",
            Message(
                "search.offset_too_large",
                "it is too far into the results; search for more words",
            ),
        )
    parsed = await parsed_query(call, query.q, is_asked=query.syntax == "operators")
    scopes, meaning = await _scopes(call, query, parsed), call.service.meaning
    has_text = parsed.has_plain_words or bool(parsed.text)
    question = cause = None
    if query.mode == "vector" and has_text:
        question = await meaning.question(parsed.text, query.wait or VECTOR_SECONDS)
        find = partial(_by_meaning, call, query, question)
    else:
        if query.mode == "hybrid" and has_text:
            try:
                question = await meaning.question(
                    parsed.text, query.wait or HYBRID_SECONDS
                )
            except EmbeddingError as error:
                cause = str(error) if meaning.is_on else None
        find = partial(_ranked, call, query, parsed, question)
    items: list[shapes.SearchHit] = []
    following = None
    for at, ranked in [*enumerate(await ranking_groups(call.service))][group:]:
        # One extra hit shows whether another page follows.
        page = range(skip, skip + query.limit - len(items) + 1)
        hits, has_more = await find(scopes=[*scopes, *ranked], page=page)
        items += (replace(each, score=LEAST_SCORE) for each in hits) if at else hits
        if has_more:
            following = encode_cursor(str(at * _GROUP_PLACES + page[-1]))
            break
        skip = 0
    remarks = [parsed.remark, _cut_short(scopes, by_meaning=question is not None)]
    remark = join_messages([each for each in remarks if each]) or None
    return json_response(shapes.SearchList(items, following, cause, remark))


@route(
    "GET /v1/nodes/{key}/resonant",
    "List the nodes that are close in meaning to a node",
    {200: shapes.ResonanceList},
    programs="read",
    phones=True,
)
async def get_resonant(call: ScopedCall, query: shapes.ResonantQuery) -> web.Response:
    """Return the nodes closest in meaning to a node, the closest first.

    Notes without text, templates and excluded files come last.
    """
    if query.circle is not None:
        return json_response(await _resonant_posts(call, query))
    least = LEAST_RELATED if query.threshold is None else query.threshold
    found, is_template = list[tuple[Node, float]](), template_check(call.service)
    for ranked in await ranking_groups(call.service):
        if len(found) < query.limit:
            near = await call.service.meaning.resonant(
                call.path["key"],
                query.limit - len(found) + SPARE_RELATED,
                least,
                NodeScope.of(network=query.network),
                *ranked,
            )
            near.sort(key=lambda each: is_template(each[0]))
            found += near[: query.limit - len(found)]
    shown = documents(call, [node for node, _ in found])
    items = [
        shapes.Resonance(each, near)
        for each, (_, near) in zip(shown, found, strict=True)
    ]
    return json_response(shapes.ResonanceList(items, None))


async def _resonant_posts(
    call: ScopedCall, query: shapes.ResonantQuery
) -> shapes.ResonanceList:
    if isinstance(call.holder, Program):
        check_right(call.holder, "matches")
    found = await note_matches(call, query.circle)
    if found.cause is not None and not found.items:
        raise NoModelError(found.cause)
    least = _LEAST_MATCHING if query.threshold is None else query.threshold
    posts = [each for each in found.items if each.score >= least]
    return shapes.ResonanceList([], None, posts[: query.limit], found.pending)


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


async def parsed_query(call: ScopedCall, text: str, *, is_asked: bool) -> ParsedQuery:
    """Read the operators, unless the text is the name of a note: `Plan [draft]`."""
    plain, parsed = ParsedQuery(text), parse_query(text)
    if parsed.condition is None:
        return parsed if is_asked else plain
    is_title = await call.service.read(lambda reader: reader.has_title(text))
    if is_asked and not is_title:
        return parsed
    if is_asked:
        remark = Message(
            "search.title_with_operators",
            "The query was searched as plain words, as it is the title of a note. To"
            " apply its operators, put it in parentheses.",
        )
    else:
        remark = Message(
            "search.operators_are_off",
            "The query was searched as plain words. To apply its operators, set the"
            " option 'syntax' to 'operators'.",
        )
    return ParsedQuery(text, None, remark if is_asked or not is_title else None)


def _cut_short(scopes: Sequence[NodeScope], *, by_meaning: bool) -> str | None:
    """Return a warning if the search operators were not checked against
    all candidates.
    """
    if all(
        each.is_complete if by_meaning else each.is_complete_by_words
        for each in scopes
        if isinstance(each, MatchingNodes)
    ):
        return None
    return CUT_SHORT


async def _scopes(
    call: ScopedCall, query: shapes.SearchQuery, parsed: ParsedQuery
) -> list[NodeScope]:
    """Return the filters and the operators of a query."""
    scopes = await filter_scopes(call, query)
    if (condition := parsed.condition) is not None:
        scopes.append(
            await call.service.search(lambda reader: reader.matching(condition))
        )
    return scopes


async def filter_scopes(call: ScopedCall, query: shapes.SearchQuery) -> list[NodeScope]:
    """Return the filters of a query."""
    scopes = [NodeScope.of(query.type, query.network)]
    if query.tag is not None:
        from daemon.formats.markdown.links import normal_tags  # slow to load

        tag = next(normal_tags([query.tag]), "")
        numbers = await call.service.read(lambda reader: reader.tagged(tag))
        scopes.append(ChosenNodes(numbers=numbers))
    if query.folder:
        scopes.append(NodesInFolder(folder=normalized("NFC", query.folder)))
    if query.since is not None or query.until is not None:
        since_ms, until_ms = bounds(query.since, query.until)
        scopes.append(ChangedNodes(since_ms=since_ms, until_ms=until_ms))
    return scopes


async def _by_meaning(
    call: ScopedCall,
    query: shapes.SearchQuery,
    question: EmbeddedQuestion,
    scopes: Sequence[NodeScope],
    page: range,
) -> _Page:
    find = partial(call.service.meaning.find, question, max(page.stop, _NEAREST))
    nearest, least = await find(*scopes), _threshold(query, question)
    if last := [
        e for e in nearest if e.node.type in _RANKED_LAST and e.resonance >= least
    ]:
        nearest = [*await find(*scopes, OtherTypes(excluded=_RANKED_LAST)), *last]
    found = [each for each in nearest if each.resonance >= least][
        page.start : page.stop
    ]
    similar = found[: len(page) - 1]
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


def _threshold(query: shapes.SearchQuery, question: EmbeddedQuestion) -> float:
    return question.least if query.threshold is None else query.threshold


async def _passages(
    call: ScopedCall, question: EmbeddedQuestion, found: Sequence[SimilarNode]
) -> dict[str, shapes.PassageDocument]:
    """Return the passages by which nodes were found, by key."""
    passages = await call.service.meaning.passages(question, found)
    return {
        key: shapes.PassageDocument(
            each.start, each.end, each.text, plain_text(without_pictures(each.text))
        )
        for key, each in passages.items()
    }


async def _ranked(
    call: ScopedCall,
    query: shapes.SearchQuery,
    parsed: ParsedQuery,
    question: EmbeddedQuestion | None,
    *,
    scopes: Sequence[NodeScope],
    page: range,
) -> _Page:
    """Return a page of hits, ranked by words and, given an embedded query,
    by meaning.
    """
    nearest: list[SimilarNode] = []
    least = 0.0
    if question is not None:
        count = max(query.limit, _NEAREST)
        nearest = await call.service.meaning.find(question, count, *scopes)
        least = _threshold(query, question)
    similarity = Similarity(
        {each.node.key: each.resonance for each in nearest},
        least,
        meaning_weight(each.node for each in nearest),
    )
    found = await call.service.search(
        lambda reader: reader.search(
            parsed,
            limit=len(page),
            skip=page.start,
            now_ms=call.service.wall_ms(),
            scopes=scopes,
            all_words=query.all_words,
            similarity=similarity,
        )
    )
    hits = {hit.node.key: hit for hit in found[: len(page) - 1]}
    close = {
        e.node.key: e for e in nearest if e.resonance >= least and e.node.key in hits
    }
    passages: dict[str, shapes.PassageDocument] = {}
    near: dict[str, float] = {}
    if question is not None:
        passages = await _passages(call, question, [*close.values()])
        near = await _resonances(call, question, nearest, [*hits])
    shown = documents(call, [hit.node for hit in hits.values()])
    items = [
        _hit_document(
            node, hit, near.get(key), passages.get(key), is_close=key in close
        )
        for node, (key, hit) in zip(shown, hits.items(), strict=True)
    ]
    return items, len(found) > len(items)


def _hit_document(
    node: shapes.NodeDocument,
    hit: Hit,
    resonance: float | None,
    passage: shapes.PassageDocument | None,
    *,
    is_close: bool,
) -> shapes.SearchHit:
    found_by: Literal["words", "meaning", "both"] = "words"
    if is_close:
        found_by = "both" if hit.has_all_words else "meaning"
    is_weak = found_by == "meaning" and hit.coverage < _WEAK_MATCH
    excerpt = None if is_weak and (passage or not hit.node.has_body) else hit.excerpt
    return shapes.SearchHit(
        node,
        found_by,
        hit.score,
        resonance,
        excerpt.html if excerpt else None,
        passage,
        excerpt.found_in if excerpt else None,
        excerpt.location if excerpt else None,
        hit.has_all_words,
    )


async def _resonances(
    call: ScopedCall,
    question: EmbeddedQuestion,
    similar: Sequence[SimilarNode],
    keys: Sequence[str],
) -> dict[str, float]:
    """Return each node's similarity to the query, also for nodes found only
    by words.
    """
    near: dict[str, float] = {each.node.key: each.resonance for each in similar}
    others = [key for key in keys if key not in near]
    if others:
        near |= await call.service.meaning.resonances(question, others)
    return near
