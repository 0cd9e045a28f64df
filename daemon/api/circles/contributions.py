"""Routes that preview, publish, withdraw and list contributions."""

import asyncio
import unicodedata
from collections.abc import Mapping, Sequence
from functools import partial
from http import HTTPStatus

import msgspec
from aiohttp import web
from msgspec.structs import replace

from consensus.opinions.report import Opinions
from consensus.records.contribution import Contribution, epoch_start_ms, shown_since_ms
from consensus.records.excerpt import Excerpt
from consensus.records.moderation import AcceptText, guest_text_id
from consensus.rule.result import ConsensusNode
from crdt.circle_records.items import ItemKind
from crdt.errors import ConflictError
from crdt.ids import AuthorKey, check_key
from crdt.store.phones import Phone
from daemon.api.circles import consensus_shapes as shapes
from daemon.api.circles.circles import circle_of
from daemon.api.conditions import listed_tags
from daemon.api.paging import page_of
from daemon.api.routing import Call, json_response, route
from daemon.circles.members.circle import Circle
from daemon.circles.publishing.ledger import PublishedText
from daemon.circles.publishing.publishing import (
    AT_RELAY,
    CONSENT,
    ENCRYPTED,
    EXCERPT_REMOVED,
    ON_MAP,
    VOTES_LOST,
    WITH_GUESTS,
    WITHDRAWN,
)
from daemon.circles.records.arrivals import PostArrivals
from daemon.formats.timestamps import format_time
from fractality_client.messages import Message


class _GuestText(msgspec.Struct, frozen=True):
    """A text that a guest proposed and a founder accepted."""

    id: bytes
    text: str
    since_ms: int


type _Listed = PublishedText | _GuestText


@route(
    "GET /v1/circles/{id}/preview/{key}",
    "Get exactly what publishing a node would send",
    {200: shapes.PreviewDocument},
    phones=True,
)
async def get_preview(call: Call) -> web.Response:
    """Return exactly what publishing a node would send; nothing is sent yet."""
    circle = circle_of(call)
    node = call.service.reader.node(call.path["key"])
    draft = await call.service.publishing.draft(circle.records, node)
    record, notice = draft.contribution, consent_for(circle)
    replaced = (
        [] if draft.is_out or not draft.former else [draft.former.contribution.id]
    )
    if replaced:
        notice += f" {VOTES_LOST}"
    if await circle.records.excerpts(replaced):
        notice += f" {EXCERPT_REMOVED}"
    return json_response(
        shapes.PreviewDocument(
            circle=circle.id.hex(),
            node=node.key,
            text=record.text,
            record=record.encoded.hex(),
            size=len(record.encoded),
            id=record.id.hex(),
            model=record.model.hex(),
            epoch=record.epoch,
            week_of=format_time(epoch_start_ms(record.epoch)),
            already=draft.is_out,
            notice=notice,
            question=circle.records.sets.moderation.question,
            description=circle.records.sets.moderation.description,
        )
    )


@route(
    "PUT /v1/circles/{id}/contributions/{key}",
    "Publish a node",
    {200: shapes.PublishedDocument, 201: shapes.PublishedDocument},
    phones=True,
    conditions=("If-Match",),
)
async def put_contribution(call: Call) -> web.Response:
    """Publish a node's label to a circle."""
    circle = circle_of(call)
    node = call.service.reader.node(call.path["key"])
    shown = listed_tags(call.request, "If-Match")
    if shown or isinstance(call.holder, Phone):  # a phone must have shown the text
        draft = await call.service.publishing.draft(circle.records, node)
        if draft.contribution.id.hex() not in shown:
            message = Message(
                "circle.text_differs",
                "This is not the text that was shown. Nothing was published.",
            )
            raise ConflictError(message)
    text, is_new = await call.service.publishing.publish(circle.records, node)
    document = shapes.PublishedDocument(
        _document(circle, text, {}), consent_for(circle)
    )
    return json_response(document, HTTPStatus.CREATED if is_new else HTTPStatus.OK)


@route(
    "DELETE /v1/circles/{id}/contributions/{key}",
    "Withdraw a published node",
    {200: shapes.WithdrawnDocument},
    phones=True,
)
async def delete_contribution(call: Call) -> web.Response:
    """Withdraw what was published of a node, even if the node is deleted."""
    circle = circle_of(call)
    key = check_key(call.path["key"])
    withdrawn = await circle.records.retract(key)
    document = shapes.WithdrawnDocument(key, withdrawn.text, notice=WITHDRAWN)
    return json_response(document)


@route(
    "GET /v1/circles/{id}/contributions",
    "List the published contributions",
    {200: shapes.ContributionList},
    phones=True,
)
async def list_contributions(
    call: Call, query: shapes.ContributionsQuery
) -> web.Response:
    """Return the contributions of this person to a circle, or those of all members."""
    circle = circle_of(call)
    ledger = call.service.publishing.ledger
    listed = ledger.own if query.mine else partial(ledger.everything, is_bare=True)
    told: list[_Listed] = [*await listed(circle.records)]
    if not query.mine:
        now_ms = call.service.publishing.wall_ms()
        told += [*_accepted_texts(circle, now_ms), *_kept_posts(circle, now_ms)]
    opinions = await call.service.bridge.reporting.opinions(circle)
    found = await asyncio.to_thread(
        _chosen,
        told,
        circle.records.arrivals,
        _listable(circle, opinions, query),
        opinions,
        query,
    )
    page, following = page_of(
        found, lambda text: _told(text).id.hex(), query.limit, query.cursor
    )
    look = await call.service.bridge.refresh(circle)
    ids = [_told(text).id for text in page]
    places, excerpts = look.places(ids), await circle.records.excerpts(ids)
    items = [
        _document(circle, text, places, excerpts.get(_told(text).id)) for text in page
    ]
    whole = {each.hex() for each in ids if circle.records.sets.has_whole_note(each)}
    items = [replace(each, whole=each.id in whole) for each in items]
    items = await asyncio.to_thread(_with_votes, items, opinions, circle.records.author)
    return json_response(shapes.ContributionList(items, following))


def _accepted_texts(circle: Circle, now_ms: int) -> list[_GuestText]:
    """Return the accepted guest texts, dated by their moderation record's sequence,
    which is the founder's clock time.
    """
    since = {
        record.decision.text: min(record.sequence, now_ms)
        for record in circle.records.sets.moderation_records
        if isinstance(record.decision, AcceptText)
    }
    return [_GuestText(guest_text_id(text), text, ms) for text, ms in since.items()]


def _kept_posts(circle: Circle, now_ms: int) -> list[PublishedText]:
    """Return the posts of former admins that stay in the guests' round."""
    sets = circle.records.sets
    return [
        PublishedText(each, None, shown_since_ms(each.epoch, now_ms))
        for each in sets.moderation.kept_posts
        if each.id not in sets.maps[ItemKind.CONTRIBUTION]
    ]


def _told(text: _Listed) -> Contribution | _GuestText:
    return text if isinstance(text, _GuestText) else text.contribution


def _listable(
    circle: Circle, opinions: Opinions, query: shapes.ContributionsQuery
) -> set[bytes]:
    """Return the ids to list. Only its author and founders get a hidden text."""
    me = circle.records.author
    own = {id_ for id_, each in opinions.hidden.items() if each.author == me}
    if query.hidden:
        return {*opinions.hidden} if me in circle.records.sets.founders else own
    return {*opinions.texts, *own} if query.mine else {*opinions.texts}


def _chosen(
    told: Sequence[_Listed],
    arrivals: PostArrivals,
    ids: set[bytes],
    opinions: Opinions,
    query: shapes.ContributionsQuery,
) -> list[_Listed]:
    found = [
        each
        for each in told
        if _told(each).id in ids and has_words(_told(each).text, query.q or "")
    ]
    found.sort(key=lambda each: (-each.since_ms, _told(each).id))
    if not query.mine:
        found.sort(
            key=lambda each: -(arrivals.time_ms(_told(each).id) or each.since_ms)
        )
    if query.order == "agreement":
        ranks = {id_: rank for rank, id_ in enumerate(opinions.ranked())}
        found.sort(key=lambda each: ranks.get(_told(each).id, len(ranks)))
    return found


def has_words(text: str, search: str) -> bool:
    """Whether a text contains all words of a search, in any case."""
    words = unicodedata.normalize("NFC", search).casefold().split()
    folded = unicodedata.normalize("NFC", text).casefold()
    return all(word in folded for word in words)


def _with_votes(
    items: Sequence[shapes.ContributionDocument], opinions: Opinions, me: bytes
) -> list[shapes.ContributionDocument]:
    found = []
    for item in items:
        id_ = bytes.fromhex(item.id)
        if id_ in opinions.hidden:
            found.append(item)
            continue
        voted, own = opinions.voted(id_), opinions.stances.get(id_, {}).get(me)
        found.append(replace(item, votes=voted.votes, vote=own, divided=voted.divided))
    return found


def _document(
    circle: Circle,
    text: _Listed,
    places: Mapping[bytes, ConsensusNode],
    excerpt: Excerpt | None = None,
) -> shapes.ContributionDocument:
    """Return a published text as a document, with its consensus node."""
    is_hidden = _told(text).id in circle.records.sets.moderation.hidden
    if isinstance(text, _GuestText):
        return shapes.ContributionDocument(
            id=text.id.hex(),
            author="",
            alias="",
            mine=False,
            text=text.text,
            node=None,
            since=format_time(text.since_ms),
            consensus=None,
            label=None,
            hidden=is_hidden,
            by_guest=True,
        )
    contribution = text.contribution
    place = places.get(contribution.id)
    return shapes.ContributionDocument(
        id=contribution.id.hex(),
        author=contribution.author.hex(),
        alias=circle.alias(AuthorKey(contribution.author)),
        mine=contribution.author == circle.records.author,
        text=contribution.text,
        node=text.node,
        since=format_time(text.since_ms),
        consensus=None if place is None else place.key.hex(),
        label=None if place is None else place.label,
        hidden=is_hidden,
        excerpt="" if excerpt is None else excerpt.text,
    )


def consent_for(circle: Circle) -> str:
    """Return the notice that names every reader of a post."""
    if circle.sharing is None:
        return f"{CONSENT} {ENCRYPTED}"
    reader = circle.sharing.reader
    parts = {
        CONSENT: True,
        AT_RELAY.format(address=reader.address): True,
        ON_MAP: reader.is_on_map,
        WITH_GUESTS: circle.has_guests,
    }
    return " ".join(part for part, applies in parts.items() if applies)
