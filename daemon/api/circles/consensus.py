"""Routes of consensus nodes: list and show them, vote on them, keep them in the graph.

Rule: resonance is closeness of meaning. Only `affirm` and `dissent` say whether members
hold the same view.
"""

import asyncio
from collections.abc import Iterable, Mapping, Sequence
from http import HTTPStatus
from typing import Final

from aiohttp import web

from consensus.records.vote import Choice
from consensus.rule.result import ConsensusNode
from consensus.views.tree import Branch, TreeStep, WalkLimits, walk
from crdt.ids import AuthorKey, NodeKey
from crdt.read_model.graph_reader import GraphReader
from daemon.api.circles import consensus_shapes as shapes
from daemon.api.circles.circles import circle_of
from daemon.api.graph.node_documents import document, documents
from daemon.api.paging import page_of
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import NodeDocument
from daemon.circles.consensus.details import Detail
from daemon.circles.members.circle import Circle
from daemon.circles.publishing.bridge import ConsensusView
from daemon.circles.publishing.kept_nodes import existing
from daemon.formats.timestamps import format_time, parse_time

_ONE: Final = 10_000
_CHOICES: Final[Mapping[shapes.Stance | None, Choice]] = {
    "affirm": Choice.AFFIRM,
    "dissent": Choice.DISSENT,
    None: Choice.WITHDRAW,
}
_STANCES: Final = {choice: stance for stance, choice in _CHOICES.items()}
_MOST_EDGES: Final = 1_000
"""Most edges of one node that a walk follows."""


@route(
    "GET /v1/circles/{id}/consensus",
    "List the consensus nodes of a circle",
    {200: shapes.ConsensusList},
    phones=True,
)
async def list_consensus(call: Call, query: shapes.ConsensusQuery) -> web.Response:
    """Return the consensus nodes of a circle, those with most resonance first."""
    circle = circle_of(call)
    look = await call.service.bridge.refresh(circle)
    ordered = sorted(look.result.nodes, key=lambda node: (-node.shown_score, node.key))
    found = [
        node
        for node in ordered
        if node.shown_score >= query.min_score * _ONE
        and query.status in (None, node.status.value)
    ]
    if query.q is not None:
        found = await _with_words(circle, found, query.q)
    page, following = page_of(
        found, lambda node: node.key.hex(), query.limit, query.cursor
    )
    details = await call.service.bridge.details.of(circle.records, look.result)
    items = [_document(call, circle, look, each, details) for each in page]
    return json_response(shapes.ConsensusList(items, following, look.result.hash.hex()))


@route(
    "GET /v1/circles/{id}/consensus/{key}",
    "Get a consensus node with its contributions",
    {200: shapes.ConsensusDetail},
    phones=True,
)
async def get_consensus(call: Call) -> web.Response:
    """Return one consensus node with the contributions in it."""
    circle = circle_of(call)
    look, node = await call.service.bridge.find(circle, call.path["key"])
    shown = await _one(call, circle, look, node)
    texts = await circle.records.contributions_by_id(node.members)
    members = [
        shapes.MemberText(
            id=each.id.hex(),
            author=each.author.hex(),
            alias=circle.alias(AuthorKey(each.author)),
            mine=each.author == circle.records.author,
            text=each.text,
            epoch=each.epoch,
        )
        for each in sorted(
            texts,
            key=lambda each: (each.id != node.label_id, each.text, each.id),
        )
    ]
    fields = {name: getattr(shown, name) for name in shown.__struct_fields__}
    aliases = await circle.history.aliases()
    former = sorted(old.hex() for old, new in aliases.items() if new == node.key)
    fields |= {"label_id": node.label_id.hex(), "former": former, "members": members}
    facets = await _facets(call, circle, node)
    return json_response(shapes.ConsensusDetail(**fields, facets=facets))


@route(
    "GET /v1/circles/{id}/consensus/{key}/tree",
    "List the person's own nodes around a consensus node",
    {200: shapes.TreeDocument},
)
async def get_tree(call: Call, query: shapes.TreeQuery) -> web.Response:
    """Return the person's own nodes around a consensus node."""
    circle = circle_of(call)
    _, found = await call.service.bridge.find(circle, call.path["key"])
    roots = call.service.bridge.placement.linked(circle.id, found.key)
    reach = WalkLimits(query.depth, query.decay, query.min_score, query.limit)
    branches = await call.service.read(
        lambda reader: walk(
            existing(reader, roots), lambda key: _steps(reader, key), reach
        )
    )
    reader = call.service.reader
    shown = documents(call, [reader.node(each.key) for each in branches])
    items = [
        _branch_document(node, each) for node, each in zip(shown, branches, strict=True)
    ]
    return json_response(shapes.TreeDocument(found.key.hex(), found.label, items))


@route(
    "GET /v1/circles/{id}/consensus/{key}/history",
    "Get the history of a consensus node",
    {200: shapes.HistoryDocument},
)
async def get_history(call: Call, query: shapes.HistoryQuery) -> web.Response:
    """Return the history of a consensus node."""
    since_ms = 0 if query.since is None else parse_time(query.since, "since")
    circle = circle_of(call)
    _, found = await call.service.bridge.find(circle, call.path["key"])
    moments = await circle.history.moments([found.key], since_ms)
    points = [
        shapes.HistoryPoint(
            time=format_time(each.time_ms),
            resonance_score=each.score / _ONE,
            contributor_count=each.contributor_count,
            counted_authors=each.counted_authors,
            member_count=each.member_count,
        )
        for each in moments[found.key]
    ]
    return json_response(shapes.HistoryDocument(found.key.hex(), points))


@route(
    "POST /v1/circles/{id}/consensus/{key}/vote",
    "Affirm a consensus node, or dissent from it",
    {200: shapes.ConsensusDocument},
    phones=True,
)
async def post_vote(call: Call, body: shapes.VoteContent) -> web.Response:
    """Affirm a consensus node, dissent from it, or withdraw the vote."""
    circle = circle_of(call)
    look, node = await call.service.bridge.vote(
        circle, call.path["key"], _CHOICES[body.vote]
    )
    return json_response(await _one(call, circle, look, node))


@route(
    "POST /v1/circles/{id}/consensus/{key}/integrate",
    "Keep a consensus node in the graph",
    {201: shapes.IntegratedDocument},
    phones=True,
)
async def post_integrate(call: Call, body: shapes.IntegrateContent) -> web.Response:
    """Keep a consensus node in the graph, linked with the person's own nodes."""
    circle = circle_of(call)
    thought = None if body.node is None else NodeKey(body.node)
    key, linked = await call.service.bridge.integrate(circle, call.path["key"], thought)
    shown = document(call, call.service.reader.node(key))
    answer = shapes.IntegratedDocument(shown, list(linked))
    return json_response(answer, HTTPStatus.CREATED)


async def _facets(
    call: Call, circle: Circle, node: ConsensusNode
) -> list[shapes.FacetDocument]:
    reporting = call.service.bridge.reporting
    if not (facets := await reporting.facets(circle, node)):
        return []
    opinions = await reporting.opinions(circle)
    return [
        shapes.FacetDocument(
            label=await asyncio.to_thread(opinions.voted, each.label_id),
            vote=opinions.stances.get(each.label_id, {}).get(circle.records.author),
            people=each.people,
            members=[id_.hex() for id_ in each.members],
        )
        for each in facets
        if each.label_id in opinions.texts
    ]


async def _one(
    call: Call, circle: Circle, look: ConsensusView, node: ConsensusNode
) -> shapes.ConsensusDocument:
    details = await call.service.bridge.details.of(circle.records, look.result)
    return _document(call, circle, look, node, details)


def _document(
    call: Call,
    circle: Circle,
    look: ConsensusView,
    node: ConsensusNode,
    details: Mapping[bytes, Detail],
) -> shapes.ConsensusDocument:
    shown, detail = look.summaries[node.key], details[node.key]
    own = look.votes.get(node.key, {}).get(circle.records.author)
    return shapes.ConsensusDocument(
        key=node.key.hex(),
        label=node.label,
        keywords=list(detail.keywords),
        status=node.status.value,
        contributor_count=node.contributor_count,
        counted_authors=node.counted_authors,
        member_count=len(node.members),
        resonance_score=node.shown_score / _ONE,
        affirm=shown.affirm,
        dissent=shown.dissent,
        vote=None if own is None else _STANCES[own.choice],
        first_epoch=detail.first_epoch,
        last_epoch=detail.last_epoch,
        mine=detail.is_mine,
        linked=list(call.service.bridge.placement.linked(circle.id, node.key)),
    )


async def _with_words(
    circle: Circle, nodes: Sequence[ConsensusNode], asked: str
) -> list[ConsensusNode]:
    """Return the consensus nodes whose texts have all words of `asked`."""
    ids = [id_ for node in nodes for id_ in node.members]
    texts = await circle.records.contributions_by_id(ids)
    held = {each.id: each for each in texts}
    words = asked.casefold().split()

    def has_words(node: ConsensusNode) -> bool:
        said = (held[id_].text for id_ in node.members if id_ in held)
        whole = "\n".join(said).casefold()
        return all(word in whole for word in words)

    return [node for node in nodes if has_words(node)]


def _steps(reader: GraphReader, key: NodeKey) -> Iterable[TreeStep]:
    edges = reader.edges(limit=_MOST_EDGES, source=key)
    return [(edge.target, edge.type) for _, edge in edges]


def _branch_document(node: NodeDocument, branch: Branch) -> shapes.BranchDocument:
    return shapes.BranchDocument(
        node=node,
        parent=branch.parent,
        edge=branch.edge_type,
        depth=branch.depth,
        resonance=round(branch.resonance, 9),
    )
