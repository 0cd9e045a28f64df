"""Writes a saved topic or map into the graph, in the thread that owns the replica.

This loads what reads notes, so it is imported on first use.
"""

import re
from collections import defaultdict
from collections.abc import Sequence
from typing import Final

import msgspec

from consensus.records.published_text import shown_text
from consensus.views.topic_map import TopicMap
from crdt.errors import RefusedError
from crdt.graph.commands import AddNode, Executable, PutBody
from crdt.graph.limits import check_body
from crdt.ids import AuthorKey, NodeKey
from crdt.read_model.graph_view import body_text
from crdt.store.sources.notes_folders import read_notes_folders
from daemon.circles.matching import saved_notes
from daemon.circles.matching.topics import MemberTopic, MemberTopics
from daemon.circles.members.circle import Circle
from daemon.formats.markdown.notes import NOTE_TYPE, SUFFIX
from daemon.notes.link_tracking.requests import LinkRequest
from daemon.notes.links.names import LinkScope, scope_of
from daemon.notes.moving.new_notes import NewNotePlace, placing
from fractality_client.new_keys import new_thought_key

_NOT_IN_NAMES: Final = re.compile(r'[\\/:*?"<>|#^\[\]]')
_NAME_BYTES: Final = 90


class SavedPart(msgspec.Struct, frozen=True):
    """A topic, and its place if it is saved with the map."""

    topic: MemberTopic
    depth: int = 0
    is_suggested: bool = False
    linked: Sequence[str] = ()


def map_parts(found: MemberTopics, arranged: TopicMap) -> list[SavedPart]:
    """Return all topics in the order of the map."""
    labels = {each.key: each.label for each in found.topics}
    linked = defaultdict[bytes, list[str]](list)
    for one, two in arranged.cross_links():
        linked[one].append(labels[two])
        linked[two].append(labels[one])
    suggested = {key for key, e in arranged.places.items() if e.reason == "suggested"}
    return [
        SavedPart(topic, depth, topic.key in suggested, linked[topic.key])
        for depth, topic in found.in_order(arranged)
    ]


def create(
    circle: Circle,
    parts: Sequence[SavedPart],
    label: str | None,
    ending: bytes,
    request: LinkRequest,
) -> tuple[NodeKey, int]:
    """Add the note of a topic with this label, or of the map; count its posts.

    Its name has that of the circle, so that it takes no links from the person's notes.
    """
    replica = request.linker.replica
    name = f"{_file_name(label or 'Mind map')} ({_file_name(circle.name)})"
    key, place = NodeKey(new_thought_key(name, ending)), NewNotePlace(replica, None)
    local = sorted(e.source for e in replica.read_store(read_notes_folders).values())
    path = place.for_file(name + SUFFIX, None)
    path = path or next((place.for_file(name + SUFFIX, each) for each in local), None)
    scope, origin = LinkScope(key), list[Executable]()
    if path is not None:
        source, _, item = path.removesuffix(SUFFIX).partition("/")
        scope, origin = LinkScope(key, source, item), [placing(key, path)]
        name = item.rpartition("/")[2]
    topics = [_saved_topic(circle, each, request, scope) for each in parts]
    text = saved_notes.new_text(
        circle.id, shown_text(circle.name), topics, is_map=label is None
    )
    check_body(text)
    _apply(request, [AddNode(key, name, NOTE_TYPE), PutBody(key, text), *origin])
    request.derive([key], placeholders=False)
    request.follow_name(key)
    return key, sum(len(each.posts) for each in topics)


def update(
    circle: Circle, parts: Sequence[SavedPart], key: NodeKey, request: LinkRequest
) -> tuple[NodeKey, int]:
    """Add the later posts to a saved note, and count them."""
    node = request.names.node(key)
    former = body_text(request.linker.replica, key)
    topics = [_saved_topic(circle, each, request, scope_of(node)) for each in parts]
    text, added = saved_notes.with_later_posts(former, topics)
    if added:
        _apply(request, [PutBody(key, text)])
        request.derive([key], placeholders=False, former=former)
    return key, added


def _apply(request: LinkRequest, commands: Sequence[Executable]) -> None:
    replica = request.linker.replica
    for outcome in replica.apply(commands, request.now_ms, request.id):
        if isinstance(outcome, RefusedError):
            raise outcome


def _saved_topic(
    circle: Circle, part: SavedPart, request: LinkRequest, scope: LinkScope
) -> saved_notes.SavedTopic:
    names = request.names
    own = filter(None, (names.node(each.key) for each in part.topic.own_notes))
    posts = [
        saved_notes.QuotedPost(
            saved_notes.post_mark(each.id, each.excerpt_id),
            shown_text(circle.alias(AuthorKey(each.author))),
            shown_text(each.title),
            shown_text(each.excerpt),
        )
        for each in part.topic.posts
        if each.author != circle.records.author
    ]
    return saved_notes.SavedTopic(
        shown_text(part.topic.label),
        posts,
        [*filter(None, (names.link_to(each, scope) for each in own))],
        part.depth,
        part.is_suggested,
        [*map(shown_text, part.linked)],
    )


def _file_name(text: str) -> str:
    words = " ".join(_NOT_IN_NAMES.sub(" ", shown_text(text)).split()).lstrip(". ")
    return words.encode()[:_NAME_BYTES].decode(errors="ignore").rstrip() or "Topic"
