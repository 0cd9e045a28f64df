"""Routes that add a thought, and return what it resonates with.

The first answer comes as soon as the node is stored; the resonance is computed later.
"""

import hashlib
import os
import secrets
from collections.abc import Callable, Sequence
from functools import partial
from http import HTTPStatus
from posixpath import basename, splitext
from typing import TYPE_CHECKING, Final

from aiohttp import web
from msgspec.structs import replace

from crdt.errors import InvalidError
from crdt.graph.commands import AddNode, PatchNode
from crdt.graph.limits import check_body, check_label
from crdt.ids import NodeKey, check_key
from crdt.properties.front_matter import may_have_front
from crdt.read_model.graph_view import visible_node
from crdt.read_model.origins import has_notes
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import read_notes_folders
from crdt.unicode_forms import normalized
from daemon.api.graph import thought_shapes as shapes
from daemon.api.graph.batch import REQUEST_BYTES
from daemon.api.graph.node_documents import document
from daemon.api.graph.vaults import foreign_files, keeping_links
from daemon.api.graph.writes import asked
from daemon.api.routing import Call, json_response, route
from daemon.circles.publishing.bridge import Wisdom
from daemon.circles.publishing.thinking import Consideration
from daemon.circles.publishing.thoughts import Job
from daemon.notes.new_thoughts import create_thought
from fractality_client.messages import Message
from fractality_client.new_keys import END_BYTES, new_thought_key

if TYPE_CHECKING:
    from daemon.notes.link_tracking.requests import LinkRequest
    from daemon.notes.links.source_names import ForeignFile

_ONE: Final = 10_000


@route(
    "POST /v1/thoughts",
    "Add a thought and find out what it resonates with",
    {201: shapes.ThoughtDocument},
    is_idempotent=True,
)
async def post_thought(call: Call, body: shapes.ThoughtContent) -> web.Response:
    """Add a node for a thought; an event follows when its resonance is known."""
    service = call.service
    if body.publish and body.circle is None:
        raise InvalidError(
            "publish",
            Message(
                "thought.circle_needed", "it needs 'circle', the circle to publish to"
            ),
        )
    circle = None
    if body.circle is not None:
        circle = service.circles.circle(body.circle)
    if body.parent is not None:
        service.reader.node(body.parent)
    if body.place is not None:  # a person may have typed a file name
        from daemon.notes.moving.file_names import without_suffix  # slow to load

        body = replace(body, text=without_suffix(body.text) or body.text)
    check_text(body.text)
    check_body(body.body)
    key = body.key
    if key is None:
        key = new_thought_key(body.text, _randomness(call), is_shared=service.is_shared)
    key = check_key(key)
    await _add(call, key, body)
    consider = None
    if circle is not None:
        consider = Consideration(
            service.publishing,
            service.bridge,
            circle,
            service.reader.node(key),
            body.publish,
        ).consider
    job = service.thoughts.follow(
        key, body.text, None if circle is None else circle.id, consider
    )
    return json_response(_document(call, job), HTTPStatus.CREATED)


async def _add(call: Call, key: NodeKey, thought: shapes.ThoughtContent) -> None:
    """Add the node, its body and its links, which are undone together."""
    service = call.service
    request = secrets.token_bytes(REQUEST_BYTES)
    create = partial(
        create_thought,
        key=key,
        add_node=asked(call, AddNode(key, thought.text)),
        body=thought.body,
        parent=thought.parent,
        now_ms=service.wall_ms(),
        request=request,
    )
    is_placed = thought.place is not None or may_have_front(thought.body)
    if is_placed and await service.owner.run(_has_folders):
        foreign = await foreign_files(call)
        add = partial(_add_placed, call, key, thought, create, foreign=foreign)
        await keeping_links(call, lambda: service.wikilinks.run(add, request))
        return
    await service.owner.run(create)
    text = f"{thought.text}\n{thought.body}"
    await service.wikilinks.link_new(
        key, text, request, placeholders=bool(thought.body)
    )


def _has_folders(replica: Replica) -> bool:
    return replica.read_store(has_notes) or bool(replica.read_store(read_notes_folders))


def _add_placed(
    call: Call,
    key: NodeKey,
    thought: shapes.ThoughtContent,
    create: Callable[..., None],
    request: LinkRequest,
    *,
    foreign: Sequence[ForeignFile],
) -> None:
    """Add a note and set its path, before a notes folder assigns it another."""
    from daemon.notes.moving.new_notes import NewNotePlace, placing  # slow to load

    replica = request.linker.replica
    place = NewNotePlace(replica, thought.place.beside if thought.place else None)
    former = request.names.node(key)  # a request may be repeated
    named = None if former or not thought.place else place.named(thought.text)
    label = named[0] if named else former.label if former else thought.text
    origin = placing(key, named[1]) if named else None
    create(replica, add_node=asked(call, AddNode(key, label)), origin=origin)
    node = visible_node(replica, key)
    if node and not (former or named) and (path := place.usual(node, request.names)):
        name = splitext(basename(path))[0]
        is_numbered = name.rpartition(" ")[0] == normalized("NFC", label)
        numbering = [PatchNode(key, label=name)] if is_numbered else []
        request.apply([placing(key, path), *numbering])
    if not former:
        request.admit([key], foreign)
        request.lift_front(key, "")
    request.derive([key], placeholders=bool(thought.body))
    request.follow_name(key)


@route(
    "GET /v1/thoughts/{job}",
    "Get what a thought resonates with",
    {200: shapes.ThoughtDocument},
)
async def get_thought(call: Call) -> web.Response:
    """Return what is known about a thought's resonance."""
    return json_response(_document(call, call.path["job"]))


def check_text(text: str) -> None:
    """Raise `InvalidError` for the field `text` if it cannot be a label."""
    try:
        check_label(text)
    except InvalidError as error:
        raise InvalidError("text", error.detail) from None


def _document(call: Call, name: str) -> shapes.ThoughtDocument:
    job = call.service.thoughts.job(name)
    considered = job.considered
    wisdom: list[shapes.WisdomDocument] | None = [] if job.is_done else None
    if considered is not None:
        wisdom = [_wisdom_document(each) for each in considered.wisdom]
    return shapes.ThoughtDocument(
        node=document(call, call.service.reader.node(job.key)),
        resonance=job.resonance,
        wisdom=wisdom,
        job=name,
        nearest=job.nearest,
        done=job.is_done,
        cause=job.cause,
        circle=None if job.circle is None else job.circle.hex(),
        circle_resonance=None if considered is None else considered.resonance,
        published=_is_published(job),
        unpublished=None if considered is None else considered.unpublished,
    )


def _is_published(job: Job) -> bool | None:
    if job.considered is not None:
        return job.considered.published is not None
    return False if job.is_done or job.circle is None else None


def _wisdom_document(wisdom: Wisdom) -> shapes.WisdomDocument:
    consensus = wisdom.consensus
    return shapes.WisdomDocument(
        circle=wisdom.circle.hex(),
        key=consensus.key.hex(),
        label=consensus.label,
        status=consensus.status,
        resonance=wisdom.resonance / _ONE,
        resonance_score=consensus.score / _ONE,
        contributor_count=consensus.contributor_count,
        member_count=consensus.member_count,
        affirm=consensus.affirm,
        dissent=consensus.dissent,
    )


def _randomness(call: Call) -> bytes:
    """Return the random end of a new key; it is the same if a request is repeated."""
    named = call.request.headers.get("Idempotency-Key")
    if named is None:
        return os.urandom(END_BYTES)
    return hashlib.sha256(named.encode(errors="replace")).digest()[:END_BYTES]
