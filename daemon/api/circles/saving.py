"""Writes a saved post, topic or map into the graph, in the owner thread.

This loads what reads notes, so it is imported on first use.
"""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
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
from daemon.circles.matching.note_index import IndexedNote
from daemon.circles.matching.post_index import IndexedPost
from daemon.circles.matching.topics import MemberTopic, MemberTopics
from daemon.circles.members.circle import Circle
from daemon.circles.publishing import saved_notes
from daemon.formats.markdown.notes import NOTE_TYPE, SUFFIX
from daemon.notes.link_tracking.requests import LinkRequest
from daemon.notes.links.names import LinkScope, scope_of
from daemon.notes.moving.new_notes import NewNotePlace, placing
from fractality_client.new_keys import new_thought_key

_NOT_IN_NAMES: Final = re.compile(r'[\\/:*?"<>|#^\[\]]')
_NAME_BYTES: Final = 90


class SavedPart(msgspec.Struct, frozen=True):
    """A post, a topic or a group of topics, with its place in a saved map."""

    label: str
    posts: Sequence[IndexedPost] = ()
    own_notes: Sequence[IndexedNote] = ()
    depth: int = 0
    linked: Sequence[str] = ()
    whole_notes: Mapping[bytes, str] = {}
    """The texts of whole notes by post id; they replace the excerpts."""


def map_parts(found: MemberTopics, arranged: TopicMap) -> list[SavedPart]:
    """Flatten a circle's mind map into topics and groups of topics, parents first."""
    labels = {each.key: each.label for each in found.topics}
    linked = defaultdict[bytes, list[str]](list)
    for one, two in arranged.cross_links():
        linked[one].append(labels[two])
        linked[two].append(labels[one])

    def part(topic: MemberTopic, depth: int) -> SavedPart:
        label = " / ".join(topic.titles)
        return SavedPart(label, topic.posts, topic.own_notes, depth, linked[topic.key])

    grouped = {key for each in arranged.groups for key in each}
    parts = [
        part(e, depth) for depth, e in found.in_order(arranged) if e.key not in grouped
    ]
    for group in found.groups(arranged):
        parts += SavedPart(group.label), *(part(each, 1) for each in group.topics)
    return parts


def create(
    circle: Circle,
    parts: Sequence[SavedPart],
    kind: saved_notes.SavedKind,
    ending: bytes,
    request: LinkRequest,
) -> tuple[NodeKey, int]:
    """Save a post, a topic or the map as a new note; return its key and post count.

    Its name includes the circle's, so that it captures no links in the person's notes.
    `ending` has the random bytes for its key.
    """
    replica = request.linker.replica
    label = "Mind map" if kind == "map" else parts[0].label
    name = f"{_file_name(label)} ({_file_name(circle.name)})"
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
    text = saved_notes.new_text(circle.id, shown_text(circle.name), topics, kind)
    check_body(text)
    _apply(request, [AddNode(key, name, NOTE_TYPE), PutBody(key, text), *origin])
    request.derive([key], placeholders=False)
    request.follow_name(key)
    return key, sum(len(each.posts) for each in topics)


def update(
    circle: Circle, parts: Sequence[SavedPart], key: NodeKey, request: LinkRequest
) -> tuple[NodeKey, int]:
    """Add newer posts to a saved note; return its key and the number added."""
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
    own = filter(None, (names.node(each.key) for each in part.own_notes))
    posts = [
        saved_notes.QuotedPost(
            saved_notes.post_mark(each.id, each.excerpt_id),
            shown_text(circle.alias(AuthorKey(each.author))),
            shown_text(each.title),
            part.whole_notes.get(each.id, each.excerpt),
        )
        for each in part.posts
        if each.author != circle.records.author
    ]
    return saved_notes.SavedTopic(
        shown_text(part.label),
        posts,
        [*filter(None, (names.link_to(each, scope) for each in own))],
        part.depth,
        [*map(shown_text, part.linked)],
    )


def _file_name(text: str) -> str:
    words = " ".join(_NOT_IN_NAMES.sub(" ", shown_text(text)).split()).lstrip(". ")
    return words.encode()[:_NAME_BYTES].decode(errors="ignore").rstrip() or "Topic"
