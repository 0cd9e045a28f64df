"""The one list of what needs attention, over all spaces that a token may see.

Rule: commands and the web app say that all is well only if this list is empty.
"""

from typing import Final, get_args

import msgspec
from aiohttp import web

from crdt.errors import StoreError
from crdt.store.phones import Phone
from daemon.api.attention_shapes import AttentionDocument, attention_document
from daemon.api.attention_sources import (
    conflict_attention,
    fault_attention,
    phone_attention,
    stored_attention,
    sync_attention,
)
from daemon.api.routing import ScopedCall, json_response, route
from daemon.api.service import Service
from daemon.spaces.coordinator import SpaceCoordinator
from daemon.spaces.membership_report import membership_attention
from daemon.spaces.spaces import SharedSpace
from daemon.sync.devices.status import SyncPaused
from daemon.sync.devices.status_messages import explain
from daemon.system.attention import Attention, AttentionLevel
from fractality_client.messages import Message

_LEVELS: Final = get_args(AttentionLevel.__value__)
_SETTLE_SECONDS: Final = 0.5
_BUSY: Final = Message("attention.spaces_busy", "shared spaces are being updated")
_HIDDEN: Final = Message(
    "attention.hidden", "this space is not in sync; its owner can see why"
)


class AttentionList(msgspec.Struct, frozen=True):
    """All that needs attention, the most urgent first."""

    items: list[AttentionDocument]
    next: None = None


@route(
    "GET /v1/attention",
    "List what needs attention",
    {200: AttentionList},
    programs="read",
    phones=True,
)
async def list_attention(call: ScopedCall) -> web.Response:
    """List the problems and notices of all spaces, or of the one named."""
    return json_response(AttentionList(await attention_documents(call)))


async def attention_documents(call: ScopedCall) -> list[AttentionDocument]:
    """Return the items that need attention, limited to those the caller may see."""
    service, holder = call.service, call.holder
    own = service.space if service.is_shared else None
    if not isinstance(service, Service):  # a program must not see names
        await service.peering.inventory.settle()
        found = [*sync_attention(service)]
        if own is not None:
            person = service.coordinator.person
            found += membership_attention(person, own, person.opened(own))
        levels = sorted({e.level for e in found} - {"notice"}, key=_LEVELS.index)
        hidden = [Attention(level, "space", "", _HIDDEN) for level in levels[:1]]
        return [attention_document(each, own, None) for each in hidden]
    return await owner_attention(service, holder if isinstance(holder, Phone) else None)


async def owner_attention(
    service: Service, phone: Phone | None = None
) -> list[AttentionDocument]:
    """Return all items that need attention, or only those of a phone's spaces."""
    own = service.space if service.is_shared else None
    coordinator, documents = service.coordinator, list[AttentionDocument]()
    if not await coordinator.wait_settled(_SETTLE_SECONDS):
        documents.append(attention_document(Attention("waiting", "space", "", _BUSY)))
    if own is None:
        found = await _of_open(service)
        found += await coordinator.personal_attention()
        found += phone_attention(service.phones)
        found += fault_attention()
        for circle in service.circles.all():
            shown = circle.overview()
            if shown.cause:
                is_restored = service.mesh.view.is_paused_by_restore and (
                    shown.cause == explain(SyncPaused(is_here=True))[0]
                )
                found.append(
                    Attention(
                        "notice",
                        "circle",
                        shown.name,
                        shown.cause,
                        shown.fix,
                        is_restored,
                    )
                )
        documents += map(attention_document, found)
    held = {each.id: each for each in service.spaces.held}
    for space in [own] if own else sorted({*held, *coordinator.person.records}):
        if phone is None or space in phone.spaces:
            documents += await _of_shared(coordinator, space, held.get(space))
    for path in service.peering.folders.for_all_spaces():
        same = [e for e in documents if (e.kind, e.subject) == ("shared_folder", path)]
        for repeated in same[1:]:
            documents.remove(repeated)
    return sorted(documents, key=lambda each: _LEVELS.index(each.level))


async def _of_shared(
    coordinator: SpaceCoordinator, space: str, held: SharedSpace[Service] | None
) -> list[AttentionDocument]:
    served = held.served if held else None
    found = await coordinator.attention(space, served)
    if served is not None:
        try:
            # For a folder in a vault, the coordinator's entry has the better advice.
            asked = {(e.kind, e.subject) for e in found if e.level == "question"}
            own = await _of_open(served)
            found += (each for each in own if (each.kind, each.subject) not in asked)
        # The space is closing, so its threads refuse work.
        except StoreError, RuntimeError:
            found.append(Attention("waiting", "space", "", _BUSY))
    elif held is not None and held.is_settled.is_set():
        fix = Message("attention.closed.fix", "For a fix: fractality doctor")
        found.append(Attention("problem", "space", "", held.cause, fix))
    elif held is not None:
        found.append(Attention("waiting", "space", "", _BUSY))
    name = coordinator.person.space_name(space)
    return [attention_document(each, space, name) for each in found]


async def _of_open(service: Service) -> list[Attention]:
    stored = [each async for each in stored_attention(service)]
    conflicts = await conflict_attention(service)
    await service.peering.inventory.settle()
    return [*sync_attention(service), *stored, *conflicts]
