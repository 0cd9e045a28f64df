"""Routes of what a circle thinks: votes on contributions, a round, and the report."""

from collections.abc import Collection
from typing import Annotated, Final

import msgspec
from aiohttp import web

from consensus.opinions.analysis import METHOD
from consensus.opinions.report import CircleReport
from consensus.opinions.stances import Stance, StanceCount
from consensus.records.reply import post_key
from consensus.records.vote import VOTES_OF_AN_AUTHOR
from crdt.errors import InvalidError, NotFoundError
from daemon.api.circles.circles import circle_of
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Limit, Request
from daemon.circles.members.circle import Circle
from daemon.circles.publishing.voting import cast_on_text, room_for_votes
from fractality_client.messages import Message

type IdDigits = Annotated[str, msgspec.Meta(pattern=r"^[0-9a-fA-F]{8,64}$")]
_FULL: Final = (
    f"A circle keeps your {VOTES_OF_AN_AUTHOR} newest votes. Each vote on another text"
    " now replaces your oldest one."
)


class RoundQuery(Request, frozen=True):
    """How many posts to offer for voting."""

    limit: Limit = 10
    space: str | None = None


class ReportQuery(Request, frozen=True):
    """Which report to make."""

    method: Annotated[int, msgspec.Meta(ge=METHOD, le=METHOD)] = METHOD
    """The version of the vote analysis."""
    space: str | None = None


class StanceContent(Request, frozen=True):
    """The person's vote on a contribution; null takes it back."""

    contribution: IdDigits
    """The post's id or key, or a prefix. A topic's key selects its label post."""
    vote: Stance | None


class AskedText(msgspec.Struct, frozen=True):
    """A contribution to vote on, without its author and votes: these could sway."""

    id: str
    text: str
    by_guest: bool = False
    body: str = ""
    """The whole note or else the excerpt, as Markdown. The vote is on it, too."""


class RoundDocument(msgspec.Struct, frozen=True):
    """Posts to vote on, sorted by how informative a vote would be."""

    items: list[AskedText]
    left: int
    """The number of posts on which this person has not voted."""
    notice: str | None
    """A warning if the person is at the vote limit, so a new vote evicts the oldest."""
    question: str = ""
    """What the circle asks; empty if no founder has set it."""
    description: str = ""
    votes: dict[str, Stance] = {}
    """This person's votes, by the ids of the contributions."""


class StanceDocument(msgspec.Struct, frozen=True):
    """A contribution after a vote on it."""

    id: str
    text: str
    votes: StanceCount
    vote: Stance | None
    """This person's vote."""
    notice: str | None
    """A warning if the person is at the vote limit, so a new vote evicts the oldest."""


class InvitedDocument(msgspec.Struct, frozen=True):
    """How a present or former member came in."""

    member: str
    inviter: str | None
    vouched: bool


class RecordsDocument(msgspec.Struct, frozen=True):
    """The standing records of a circle, in hexadecimal and without signatures."""

    members: list[InvitedDocument]
    contributions: list[str]
    votes: list[str]
    moderation: list[str] = []
    """The decisions of its present founders."""
    method: int = METHOD
    """The version of the vote analysis with which to recompute the report."""


@route(
    "POST /v1/circles/{id}/votes",
    "Affirm a contribution, dissent from it, or pass",
    {200: StanceDocument},
    phones=True,
)
async def post_stance(call: Call, body: StanceContent) -> web.Response:
    """Vote on a contribution. A vote on a node's label counts for the node, too."""
    circle, bridge = circle_of(call), call.service.bridge
    opinions = await bridge.reporting.opinions(circle)
    id_ = await named_text(call, circle, opinions.texts, body.contribution)
    await cast_on_text(circle, await circle.consensus.result(), id_, body.vote)
    await bridge.refresh(circle)
    me = circle.records.author
    others = [s for who, s in opinions.stances.get(id_, {}).items() if who != me]
    votes = StanceCount.of([*others, body.vote] if body.vote else others)
    text = opinions.texts[id_].text
    return json_response(
        StanceDocument(id_.hex(), text, votes, body.vote, _notice(circle))
    )


@route(
    "GET /v1/circles/{id}/round",
    "List the contributions on which a vote tells most",
    {200: RoundDocument},
    phones=True,
)
async def get_round(call: Call, query: RoundQuery) -> web.Response:
    """Return contributions on which this person has not voted, the best first."""
    circle, reporting = circle_of(call), call.service.bridge.reporting
    ids = await reporting.round(circle, await circle.consensus.result())
    opinions = await reporting.opinions(circle)
    texts, asked = opinions.texts, opinions.moderation
    me = circle.records.author
    own = {
        id_.hex(): on_it[me] for id_, on_it in opinions.stances.items() if me in on_it
    }
    shown = [id_ for id_ in ids[: query.limit] if id_ in texts]
    bodies = {id_: e.text for id_, e in (await circle.records.excerpts(shown)).items()}
    bodies |= await circle.records.whole_notes(shown)
    items = [
        AskedText(id_.hex(), texts[id_].text, texts[id_].by_guest, bodies.get(id_, ""))
        for id_ in shown
    ]
    return json_response(
        RoundDocument(
            items, len(ids), _notice(circle), asked.question, asked.description, own
        )
    )


@route(
    "GET /v1/circles/{id}/report",
    "Get common ground, what divides, and the topics of a circle",
    {200: CircleReport},
    phones=True,
)
async def get_report(call: Call, query: ReportQuery) -> web.Response:
    """Return what a circle thinks, as its votes tell it."""
    reporting = call.service.bridge.reporting
    return json_response(await reporting.report(circle_of(call)))


@route(
    "GET /v1/circles/{id}/records",
    "Get the records from which consensus and report follow",
    {200: RecordsDocument},
)
async def get_records(call: Call) -> web.Response:
    """Return the records and the members of a circle, for a verification."""
    return json_response(await records_document(circle_of(call)))


async def records_document(circle: Circle) -> RecordsDocument:
    """Return the records and the members of a circle."""
    members = [
        InvitedDocument(who.hex(), x.inviter.hex() if x.inviter else None, x.is_vouched)
        for who, x in sorted(circle.invitations().items())
    ]
    votes = sorted(each.encoded.hex() for each in circle.records.sets.votes)
    decided = sorted(x.encoded.hex() for x in circle.records.sets.moderation_records)
    records = await circle.records.read_contributions(lambda each: each.encoded.hex())
    return RecordsDocument(members, sorted(records), votes, decided)


async def named_text(
    call: Call, circle: Circle, ids: Collection[bytes], digits: str
) -> bytes:
    """Return the id in `ids` of the post whose id or key has the hex prefix `digits`,
    or else the label id of the topic whose key has it. Raises `NotFoundError`, or
    `InvalidError` if ambiguous.
    """
    text = digits.lower()
    found = [id_ for id_ in ids if id_.hex().startswith(text)]
    if not found:
        found = [
            each.name.id
            for each in circle.records.arrivals.latest_first()
            if each.name.id in ids
            and post_key(each.author, each.slot).hex().startswith(text)
        ]
    if not found:
        nodes = (await call.service.bridge.refresh(circle)).result.nodes
        labels = (each.label_id for each in nodes if each.key.hex().startswith(text))
        found = [id_ for id_ in labels if id_ in ids]
    if not found:
        message = Message(
            "circle.contribution_not_found",
            "There is no such post or topic in this circle now. A"
            " text that its author changes gets another id.",
        )
        raise NotFoundError(message)
    if len(found) > 1:
        raise InvalidError(
            "contribution",
            Message("circle.ambiguous_id", "matches several ids; give more digits"),
        )
    return found[0]


def _notice(circle: Circle) -> str | None:
    return None if room_for_votes(circle) else _FULL
