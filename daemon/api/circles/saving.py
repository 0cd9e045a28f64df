"""Writes a saved post, topic or map into the graph, in the owner thread.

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
from daemon.circles.matching.note_index import IndexedNote
from daemon.circles.matching.post_index import IndexedPost
from daemon.circles.matching.topics import MemberTopic, MemberTopics, identity_of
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
    posts: Sequence[saved_notes.QuotedPost] = ()
    own_notes: Sequence[IndexedNote] = ()
    depth: int = 0
    linked: Sequence[str] = ()
    folder: str = ""
    """The name of a subfolder for a new note, without that of the circle."""


async def whole_quotes(
    circle: Circle, posts: Sequence[IndexedPost]
) -> list[saved_notes.QuotedPost]:
    """Return the other members' posts, with their whole notes where they have any."""
    # The versions are taken first, so a text that arrives meanwhile is offered again.
    quotes = _quotes(circle, posts)
    whole = await circle.records.whole_notes(quotes)
    return [
        msgspec.structs.replace(each, text=whole.get(id_, each.text))
        for id_, each in quotes.items()
    ]


def _quotes(
    circle: Circle, posts: Sequence[IndexedPost]
) -> dict[bytes, saved_notes.QuotedPost]:
    return {
        each.id: saved_notes.QuotedPost(
            identity_of(circle, each),
            shown_text(circle.alias(AuthorKey(each.author))),
            shown_text(each.title),
            each.excerpt,
        )
        for each in posts
        if each.author != circle.records.author
    }


def map_parts(
    circle: Circle, found: MemberTopics, arranged: TopicMap
) -> list[SavedPart]:
    """Flatten a circle's mind map into topics and groups of topics, parents first."""
    labels = {each.key: each.label for each in found.topics}
    linked = defaultdict[bytes, list[str]](list)
    for one, two in arranged.cross_links():
        linked[one].append(labels[two])
        linked[two].append(labels[one])

    def part(topic: MemberTopic, depth: int) -> SavedPart:
        label = " / ".join(topic.titles)
        quotes = [*_quotes(circle, topic.posts).values()]
        return SavedPart(label, quotes, topic.own_notes, depth, linked[topic.key])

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
    file = name + SUFFIX
    if folder := parts[0].folder:
        file = f"{_file_name(folder)} ({_file_name(circle.name)})/{file}"
    path = place.for_file(file, None)
    path = path or next((place.for_file(file, each) for each in local), None)
    scope, origin = LinkScope(key), list[Executable]()
    if path is not None:
        source, _, item = path.removesuffix(SUFFIX).partition("/")
        scope, origin = LinkScope(key, source, item), [placing(key, path)]
        name = item.rpartition("/")[2]
    topics = [_saved_topic(each, request, scope) for each in parts]
    text = saved_notes.new_text(circle.id, shown_text(circle.name), topics, kind)
    check_body(text)
    _apply(request, [AddNode(key, name, NOTE_TYPE), PutBody(key, text), *origin])
    request.derive([key], placeholders=False)
    request.follow_name(key)
    return key, sum(len(each.posts) for each in topics)


def update(
    parts: Sequence[SavedPart], key: NodeKey, request: LinkRequest
) -> tuple[NodeKey, int]:
    """Write new and updated posts into a saved note; return its key and their count."""
    node = request.names.node(key)
    former = body_text(request.linker.replica, key)
    topics = [_saved_topic(each, request, scope_of(node)) for each in parts]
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
    part: SavedPart, request: LinkRequest, scope: LinkScope
) -> saved_notes.SavedTopic:
    names = request.names
    own = filter(None, (names.node(each.key) for each in part.own_notes))
    return saved_notes.SavedTopic(
        shown_text(part.label),
        part.posts,
        [*filter(None, (names.link_to(each, scope) for each in own))],
        part.depth,
        [*map(shown_text, part.linked)],
    )


def _file_name(text: str) -> str:
    words = " ".join(_NOT_IN_NAMES.sub(" ", shown_text(text)).split()).lstrip(". ")
    return words.encode()[:_NAME_BYTES].decode(errors="ignore").rstrip() or "Topic"
