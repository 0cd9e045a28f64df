"""Routes of a circle's topics with their excerpts, of its map, and of saving."""

import hashlib
import secrets
from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from http import HTTPStatus
from typing import TYPE_CHECKING, Any, Final

import msgspec
from aiohttp import web

from crdt.errors import ConflictError, StoreError
from crdt.ids import AuthorKey
from daemon.api.circles import match_shapes as shapes
from daemon.api.circles.circles import circle_of
from daemon.api.excluded_nodes import excluded_nodes
from daemon.api.paging import page_of
from daemon.api.post_documents import post_document
from daemon.api.routing import Call, json_response, route
from daemon.circles.members.circle import Circle
from daemon.circles.publishing.saved_notes import SavedKind
from fractality_client.messages import Message
from fractality_client.new_keys import END_BYTES

if TYPE_CHECKING:
    from daemon.api.circles.saving import SavedPart
    from daemon.circles.matching.matching import ComparisonState
    from daemon.circles.matching.topics import MemberTopic, MemberTopics, SavedNote

_LISTED_POSTS: Final = 6
_SAVED: Final = {200: shapes.SavingDocument, 201: shapes.SavingDocument}


@route(
    "GET /v1/circles/{id}/topics",
    "List the topics of a circle with their excerpts",
    {200: shapes.CircleTopicList},
    phones=True,
)
async def list_topics(call: Call, query: shapes.TopicsQuery) -> web.Response:
    """Return all topics, or those that the person has no note on."""
    circle = circle_of(call)
    found = await _topics(call, circle)
    shared = await _compared_shared(call, circle) if query.gaps else []
    topics = await found.gaps(shared) if query.gaps else found.topics
    page, following = page_of(topics, lambda e: e.key.hex(), query.limit, query.cursor)
    return json_response(
        shapes.CircleTopicList(
            [_document(circle, each, _LISTED_POSTS) for each in page],
            len(topics),
            following,
            pending=found.compared.pending + sum(e.pending_notes for e in shared),
            cause=found.compared.cause,
        )
    )


@route(
    "GET /v1/circles/{id}/topics/{key}",
    "Get a topic with all its excerpts",
    {200: shapes.CircleTopicDocument},
    phones=True,
)
async def get_topic(call: Call) -> web.Response:
    """Return one topic; its key may be shortened, or a former one."""
    circle = circle_of(call)
    return json_response(_document(circle, await _named(call, circle), None))


@route(
    "GET /v1/circles/{id}/map",
    "Get the consensus mind map of a circle",
    {200: shapes.CircleMapDocument},
    phones=True,
)
async def get_circle_map(call: Call) -> web.Response:
    """Return the topics below the parents that members gave them."""
    circle = circle_of(call)
    found = await _topics(call, circle)
    arranged, topics = await found.map(), []
    for _, topic in found.in_order(arranged):
        place = arranged.places.get(topic.key)
        topics.append(
            shapes.PlacedTopicDocument(
                **_summary(circle, topic),
                parent=place.parent.hex() if place else None,
                reason=place.reason if place else None,
                agreeing=place.people if place else 0,
            )
        )
    links = [
        shapes.TopicLinkDocument([one.hex(), two.hex()], people)
        for (one, two), people in arranged.cross_links().items()
    ]
    places = [(e.key, e.label, e.parent, e.reason, e.agreeing) for e in topics]
    digest = hashlib.sha256(msgspec.json.encode([places, links])).hexdigest()
    saved = _saved_document(found.saved_map)
    groups = [
        shapes.TopicGroupDocument(
            group.label, [each.key.hex() for each in group.topics]
        )
        for group in found.groups(arranged)
    ]
    return json_response(shapes.CircleMapDocument(topics, links, digest, saved, groups))


@route(
    "POST /v1/circles/{id}/topics/{key}/note",
    "Save a topic as a note",
    _SAVED,
    phones=True,
)
async def post_topic_note(call: Call) -> web.Response:
    """Write a note with the members' excerpts, or add later posts to the saved one."""
    from daemon.api.circles.saving import SavedPart, whole_quotes

    circle = circle_of(call)
    async with call.service.matching().saving:
        topic = await _named(call, circle)
        quotes = await whole_quotes(circle, topic.posts)
        part = SavedPart(topic.label, quotes, topic.own_notes)
        return await _save(call, circle, "topic", [part], topic.saved)


@route(
    "POST /v1/circles/{id}/map/note", "Save the mind map as a note", _SAVED, phones=True
)
async def post_map_note(call: Call) -> web.Response:
    """Write a note with all topics as headings, or add later posts to the saved one."""
    from daemon.api.circles.saving import map_parts

    circle = circle_of(call)
    async with call.service.matching().saving:
        found = await _topics(call, circle)
        if not found.topics:
            message = Message(
                "circle.no_topics", "This circle has no topics yet. Nothing was saved."
            )
            raise ConflictError(message)
        parts = map_parts(circle, found, await found.map())
        return await _save(call, circle, "map", parts, found.saved_map)


async def _save(
    call: Call,
    circle: Circle,
    kind: SavedKind,
    parts: Sequence[SavedPart],
    saved: SavedNote | None,
) -> web.Response:
    answer = await save_note(call, circle, kind, parts, saved)
    return json_response(answer, HTTPStatus.OK if saved else HTTPStatus.CREATED)


async def save_note(
    call: Call,
    circle: Circle,
    kind: SavedKind,
    parts: Sequence[SavedPart],
    saved: SavedNote | None,
) -> shapes.SavingDocument:
    """Write posts into a new note, or into the `saved` one."""
    from daemon.api.circles import saving

    if saved is None:
        ending = secrets.token_bytes(END_BYTES)
        write = partial(saving.create, circle, parts, kind, ending)
    else:
        write = partial(saving.update, parts, saved.note.key)
    key, added = await call.service.wikilinks.run(write)
    return shapes.SavingDocument(key, call.service.reader.node(key).label, added)


async def _topics(call: Call, circle: Circle) -> MemberTopics:
    from daemon.circles.matching.topics import member_topics

    service, excluded = call.service, await excluded_nodes(call.service)
    return await member_topics(service.matching(), service.bridge, circle, excluded)


async def _compared_shared(call: Call, circle: Circle) -> list[ComparisonState]:
    """Compare the circle's posts with each open shared space that the caller sees."""
    matching, found = call.service.matching(), []
    for space in call.shared_spaces():
        with suppress(StoreError), space.using() as shared:
            found.append(await matching.compared(circle, None, shared.shared_notes()))
    return found


async def _named(call: Call, circle: Circle) -> MemberTopic:
    while True:  # the result may change in between; `find` then follows it, or raises
        _, node = await call.service.bridge.find(circle, call.path["key"])
        for each in (await _topics(call, circle)).topics:
            if each.key == node.key:
                return each


def _document(
    circle: Circle, topic: MemberTopic, limit: int | None
) -> shapes.CircleTopicDocument:
    posts = [post_document(circle, each) for each in topic.posts[:limit]]
    return shapes.CircleTopicDocument(
        **_summary(circle, topic), post_count=len(topic.posts), posts=posts
    )


def _summary(circle: Circle, topic: MemberTopic) -> dict[str, Any]:
    others = {each.author for each in topic.posts} - {circle.records.author}
    return {
        "key": topic.key.hex(),
        "label": topic.label,
        "titles": topic.titles,
        "people": topic.people,
        "holders": sorted(circle.alias(AuthorKey(each)) for each in others),
        "mine": topic.is_posted,
        "notes": [shapes.OwnNoteDocument(e.key, e.title) for e in topic.own_notes],
        "saved": _saved_document(topic.saved),
    }


def _saved_document(saved: SavedNote | None) -> shapes.SavedNoteDocument | None:
    if saved is None:
        return None
    return shapes.SavedNoteDocument(
        saved.note.key, saved.note.title, saved.later_posts, saved.updated_posts
    )
