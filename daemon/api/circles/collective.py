"""Routes that search a collective map for topics similar to a note, and save one."""

import secrets
from contextlib import suppress
from typing import Annotated, Final, Literal

import msgspec
from aiohttp import web

from consensus.collective.cells import SEARCHED
from consensus.collective.voices import MAP_PRESETS
from consensus.embedding.published_models import PUBLISHED
from crdt.errors import InvalidError, NotFoundError, RefusedError
from crdt.graph.limits import check_label
from crdt.replica.replica import Replica
from daemon.api.graph.batch import REQUEST_BYTES
from daemon.api.graph.node_documents import document
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import NodeDocument, Request
from daemon.circles.publishing import asking_map
from daemon.circles.publishing.asking_map import MapRelay
from daemon.circles.publishing.kept_nodes import kept_label
from daemon.circles.publishing.publishing import EMBED_TIMEOUT_SECONDS
from daemon.formats.escaping import without_commands
from daemon.formats.timestamps import format_time
from fractality_client.messages import Message
from fractality_client.shapes import WithMessages
from transport.relay.relay_address import parse_relay_invitation
from transport.relay.sharing_messages import MAX_HOLDERS, NodeOnMap

type MapModel = Literal["english", "multilingual", "granite"]
_ONE: Final = 10_000
_OF_A_TEXT: Final = 500
"""The number of characters of a note's text that go into the query's embedding."""


class MapChoice(Request, frozen=True):
    """The relay and the embedding model of the collective map to search."""

    relay: str | None = None
    """The relay's address; by default that of the first circle on a collective map."""
    model: MapModel | None = None
    """By default the model of the person's first circle on that map, or English."""


class MapQuestion(MapChoice, frozen=True):
    """A search of a collective map for topics similar to a note."""

    limit: Annotated[int, msgspec.Meta(ge=1, le=50)] = 10
    cells: Annotated[int, msgspec.Meta(ge=0)] | None = None
    """The preview's number of cells. If the map has grown so that the search would
    reveal much more, it is refused.
    """


class MapPreview(WithMessages, frozen=True):
    """How much a search of a collective map would reveal to its relay."""

    relay: str
    cells: int
    fetched: int
    """How many of the map's cells a search downloads."""
    notice: str
    """A privacy notice on what the relay learns from a search."""


class HolderOfNode(Request, frozen=True):
    """A circle that holds a collective node, with its own text."""

    name: str
    label: str
    """This circle's label for the topic, which can contradict the collective label."""
    people: int
    """How many in this circle wrote a similar text, whether or not they agree."""
    affirm: int
    """The number of this circle's members who affirm `label`."""
    dissent: int
    """The number of this circle's members who dissent from `label`."""


class FoundOnMap(Request, frozen=True):
    """A collective node: what at least three circles hold, as their relay says."""

    id: Annotated[str, msgspec.Meta(pattern="^[0-9a-f]{32}$")]
    relay: str
    label: str
    resonance: float
    """The similarity to the note, 0 to 1. It does not mean that anybody agrees."""
    score: float
    circles: int
    """The number of circles with a text on this subject, for or against."""
    people: int
    """How many people wrote a similar text, whether or not they agree."""
    affirm: int
    """Votes for exactly `label`, in the circles with this text; 0 without `holders`."""
    dissent: int
    """Votes against exactly `label`, in circles with this text; 0 without `holders`."""
    holders: Annotated[
        tuple[HolderOfNode, ...], msgspec.Meta(max_length=MAX_HOLDERS)
    ] = ()
    """Its circles with most people."""


class FoundOnMapList(msgspec.Struct, frozen=True):
    """The collective nodes near a thought, the closest first."""

    items: list[FoundOnMap]
    next: None = None


@route(
    "POST /v1/collective/preview",
    "Say what a question to a collective map reveals",
    {200: MapPreview},
)
async def preview_map(call: Call, body: MapChoice) -> web.Response:
    """Return a collective map's size and privacy notice; no note is revealed."""
    relay, model = _chosen(call, body)
    cells = await asking_map.count_cells(relay, model)
    notice = asking_map.what_it_reveals(cells)
    return json_response(
        MapPreview(str(relay.address), cells, min(cells, SEARCHED), notice)
    )


@route(
    "POST /v1/nodes/{key}/collective",
    "Ask what a collective map holds near a note",
    {200: FoundOnMapList},
)
async def ask_map(call: Call, body: MapQuestion) -> web.Response:
    """Download the collective map's cells near a note; rank their nodes locally."""
    service = call.service
    node = service.reader.node(call.path["key"])
    relay, model = _chosen(call, body)
    text = await service.read(lambda reader: reader.body(node.key))
    whole = f"{node.label}\n{text[:_OF_A_TEXT]}".strip()
    thought = await service.publishing.embed(
        MAP_PRESETS[model], whole, EMBED_TIMEOUT_SECONDS
    )
    found = (
        await asking_map.nodes_near(relay, thought, body.limit, body.cells)
        if any(thought.vector)
        else []
    )
    items = [found_on_map(relay, node, near) for node, near in found]
    return json_response(FoundOnMapList(items))


@route(
    "POST /v1/nodes/{key}/collective/keep",
    "Keep a collective node in the graph",
    {200: NodeDocument},
)
async def keep_found(call: Call, body: FoundOnMap) -> web.Response:
    """Save a collective map search result as a personal node linked with the note."""
    service, now_ms = call.service, call.service.wall_ms()
    thought = service.reader.node(call.path["key"]).key
    check_label(body.label)
    label = kept_label(body.label)
    names = ("relay", "score", "circles", "people")
    figures = {name: getattr(body, name) for name in names} | {
        "as_of": format_time(now_ms)
    }
    key, _ = asking_map.keeping(thought, body.id, label, figures)
    with suppress(NotFoundError):  # an already saved node keeps its label
        label = service.reader.node(key).label
    figures |= _votes_to_keep(body, label)
    _, commands = asking_map.keeping(thought, body.id, label, figures)

    def keep(replica: Replica) -> None:
        for outcome in replica.apply(
            commands, now_ms, secrets.token_bytes(REQUEST_BYTES)
        ):
            if isinstance(outcome, RefusedError):
                raise outcome

    await service.owner.run(keep)
    return json_response(document(call, service.reader.node(key)))


def found_on_map(relay: MapRelay, node: NodeOnMap, near: int) -> FoundOnMap:
    """Return the API form of a collective node; `near` is in basis points."""
    return FoundOnMap(
        id=node.id.hex(),
        relay=str(relay.address),
        label=node.label,
        resonance=near / _ONE,
        score=node.score / _ONE,
        circles=node.circles,
        people=node.people,
        affirm=node.affirm,
        dissent=node.dissent,
        holders=tuple(HolderOfNode(**msgspec.structs.asdict(n)) for n in node.holders),
    )


def _votes_to_keep(found: FoundOnMap, label: str) -> dict[str, object]:
    """Return the metadata about votes for a node with a label; none if not known."""
    if not found.holders:
        return {}
    holders = [
        msgspec.structs.replace(n, name=kept_label(n.name), label=kept_label(n.label))
        for n in found.holders
    ]
    label = without_commands(label)  # a saved label may lack the word joiners
    on_label: list[FoundOnMap | HolderOfNode] = (
        [found]
        if label == kept_label(found.label)
        else [each for each in holders if each.label == label]
    )
    return {
        "affirm": sum(each.affirm for each in on_label),
        "dissent": sum(each.dissent for each in on_label),
        "holders": msgspec.to_builtins(holders),
    }


def _chosen(call: Call, choice: MapChoice) -> tuple[MapRelay, bytes]:
    """Return the relay and the model tag of the chosen collective map."""
    wanted = (
        None
        if choice.relay is None
        else parse_relay_invitation(choice.relay, "relay").address
    )
    model = None if choice.model is None else PUBLISHED[choice.model].tag
    for circle in call.service.circles.all():
        reader = circle.sharing.reader if circle.sharing and circle.is_active else None
        if reader is not None and reader.is_on_map:
            address = parse_relay_invitation(reader.address, "relay").address
            if wanted in (None, address):
                own = PUBLISHED[circle.preset.value.model].tag
                return MapRelay(address, reader.key), model or own
    if wanted is None:
        raise InvalidError(
            "relay",
            Message(
                "map.relay_needed",
                "must be given, because none of your circles is on a map",
            ),
        )
    return MapRelay(wanted, None), model or PUBLISHED["english"].tag
