"""Routes that ask a collective map what it holds near a thought, and keep a result."""

import secrets
from typing import Annotated, Final, Literal, TypeAlias

import msgspec
from aiohttp import web

from consensus.collective.cells import SEARCHED
from consensus.collective.voices import MAP_PRESETS
from consensus.embedding.published_models import PUBLISHED
from crdt.errors import InvalidError, RefusedError
from crdt.graph.limits import check_label
from crdt.replica.replica import Replica
from daemon.api.graph.batch import REQUEST_BYTES
from daemon.api.graph.nodes import document
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import NodeDocument, Request
from daemon.circles.publishing import asking_map
from daemon.circles.publishing.asking_map import MapRelay
from daemon.circles.publishing.publishing import EMBED_TIMEOUT_SECONDS
from daemon.interchange.timestamps import format_time
from fractality_client.messages import Message
from fractality_client.shapes import WithMessages
from transport.relay.relay_address import parse_relay_invitation

MapModel: TypeAlias = Literal["english", "multilingual"]
_ONE: Final = 10_000
_OF_A_TEXT: Final = 500
"""So many characters of a text count for the meaning of its thought."""


class MapChoice(Request, frozen=True):
    """Which map is asked."""

    relay: str | None = None
    """Its address; by default that of the first circle which is on a map."""
    model: MapModel | None = None
    """By default that of this circle, or else the English one."""


class MapQuestion(MapChoice, frozen=True):
    """A question to a map."""

    limit: Annotated[int, msgspec.Meta(ge=1, le=50)] = 10
    cells: Annotated[int, msgspec.Meta(ge=0)] | None = None
    """As the preview said. If much more would be revealed by now, nothing is asked."""


class MapPreview(WithMessages, frozen=True):
    """What a question to a map would reveal."""

    relay: str
    cells: int
    fetched: int
    """How many of the cells a question fetches."""
    notice: str
    """What the relay learns from that, for people."""


class FoundOnMap(Request, frozen=True):
    """A collective node: what at least three circles hold, as their relay says."""

    id: Annotated[str, msgspec.Meta(pattern="^[0-9a-f]{32}$")]
    relay: str
    label: str
    resonance: float
    """With the thought, 0 to 1. It does not mean that anybody agrees."""
    score: float
    circles: int
    people: int
    affirm: int
    dissent: int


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
    """Get the cells of a map from its relay; that says nothing of any thought."""
    relay, model = _chosen(call, body)
    cells = await asking_map.count_cells(relay, model)
    notice = asking_map.what_it_reveals(cells)
    return json_response(
        MapPreview(str(relay.address), cells, min(cells, SEARCHED), notice)
    )


@route(
    "POST /v1/nodes/{key}/collective",
    "Ask what a collective map holds near a thought",
    {200: FoundOnMapList},
)
async def ask_map(call: Call, body: MapQuestion) -> web.Response:
    """Fetch the nearest cells, and compare their nodes with a thought here."""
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
    items = [
        FoundOnMap(
            id=each.id.hex(),
            relay=str(relay.address),
            label=each.label,
            resonance=near / _ONE,
            score=each.score / _ONE,
            circles=each.circles,
            people=each.people,
            affirm=each.affirm,
            dissent=each.dissent,
        )
        for each, near in found
    ]
    return json_response(FoundOnMapList(items))


@route(
    "POST /v1/nodes/{key}/collective/keep",
    "Keep a collective node in the graph",
    {200: NodeDocument},
)
async def keep_found(call: Call, body: FoundOnMap) -> web.Response:
    """Add a result as it was answered, linked with the thought; tell nobody."""
    service, now_ms = call.service, call.service.wall_ms()
    thought = service.reader.node(call.path["key"]).key
    check_label(body.label)
    names = ("relay", "score", "circles", "people", "affirm", "dissent")
    figures = {name: getattr(body, name) for name in names} | {
        "as_of": format_time(now_ms)
    }
    key, commands = asking_map.keeping(thought, body.id, body.label, figures)

    def keep(replica: Replica) -> None:
        for outcome in replica.apply(
            commands, now_ms, secrets.token_bytes(REQUEST_BYTES)
        ):
            if isinstance(outcome, RefusedError):
                raise outcome

    await service.owner.run(keep)
    return json_response(document(call, service.reader.node(key)))


def _chosen(call: Call, choice: MapChoice) -> tuple[MapRelay, bytes]:
    """Return the relay that is meant, and the tag of the model."""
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
                rule = circle.preset.value.rule
                own = next(t for t, p in MAP_PRESETS.items() if p.value.rule == rule)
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
