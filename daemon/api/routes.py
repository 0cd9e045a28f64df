"""All routes of the API. Each is declared at its handler, in one of these modules.

Until the home has a device, most routes only return an error that says so.
"""

from http import HTTPStatus
from types import ModuleType
from typing import Final, NoReturn

import msgspec

from crdt.errors import ConflictError
from daemon.api import (
    attention,
    backups,
    duplicates,
    files,
    first_run,
    invitations,
    lifecycle,
    models,
    notes_folders,
    openapi,
    pasting,
    path_states,
    recovery_phrase,
    restore,
    sharing,
    spaces,
    state,
)
from daemon.api.access import phones, programs, sessions, tickets, token_requests
from daemon.api.circles import (
    circles,
    collective,
    consensus,
    contributions,
    guests,
    matches,
    moderation,
    note_posts,
    opinions,
    post_lists,
    reading,
    replies,
    saved_posts,
    topics,
)
from daemon.api.devices import (
    devices,
    enrolment,
    folders,
    internet,
    outer_address,
    pairing,
    relays,
)
from daemon.api.graph import (
    arranging,
    batch,
    bodies,
    changes,
    conflicts,
    daily_notes,
    edges,
    edits,
    erasures,
    history,
    land,
    links,
    mind_maps,
    named,
    networks,
    nodes,
    note_export,
    numbers,
    packed_notes,
    related,
    search,
    space_moves,
    tasks,
    thoughts,
    transfer,
    tree,
    unseen,
)
from daemon.api.problems import ProblemError
from daemon.api.routing import Call, Route
from daemon.system.first_run.unlocking import LOCKED
from fractality_client.messages import Message


def _declared(*modules: ModuleType) -> list[Route]:
    values = (each for module in modules for each in vars(module).values())
    return [each for each in values if isinstance(each, Route)]


_OF_CIRCLES: Final = (
    *_declared(circles, contributions, consensus, opinions, moderation),
    *_declared(matches, reading, replies, saved_posts, topics),
    *_declared(guests, collective, post_lists, note_posts),
)
_DECLARED: Final = (
    *_declared(state, openapi, tickets, sessions, programs, first_run, models),
    *_declared(nodes, named, bodies, history, numbers, networks, land, edges),
    *_declared(batch, thoughts, links, search, transfer, files, notes_folders),
    *_declared(tree, mind_maps, daily_notes, packed_notes, backups, erasures),
    *_declared(tasks),
    *_declared(conflicts, duplicates, attention, pasting, path_states, recovery_phrase),
    *_declared(arranging, note_export, space_moves, edits, changes, token_requests),
    *_declared(phones, spaces, sharing, lifecycle, restore, internet, invitations),
    *_declared(unseen, related),
    *_declared(pairing, enrolment, devices, outer_address, relays, folders),
    *_OF_CIRCLES,
)
_OF_THE_DAEMON: Final = (
    *_declared(sessions, first_run, models, outer_address, spaces, sharing),
    *(each for each in _declared(phones) if not each.phones),
    *_declared(recovery_phrase, path_states, lifecycle, restore, internet, invitations),
    *_declared(duplicates),
    state.put_model,
)
_PERSONAL: Final = (
    *(each for each in _OF_CIRCLES if each.method != "GET"),
    pairing.post_pairing,
    pairing.post_join,
)
_NEEDING_PHRASE: Final = {
    "POST /v1/pairing",
    "POST /v1/relays",
    "POST /v1/folders",
    "POST /v1/spaces",
    "POST /v1/spaces/share",
    "POST /v1/spaces/joining",
    "POST /v1/spaces/requests",
    "GET /v1/backup",
    "PUT /v1/backup/schedule",
}
"""The routes that store data which only the recovery phrase can restore."""


def _gated(route: Route) -> Route:
    needs_phrase = f"{route.method} {route.path}" in _NEEDING_PHRASE
    return msgspec.structs.replace(route, needs_phrase=needs_phrase)


def _scoped(route: Route) -> Route:
    if route in _OF_THE_DAEMON:
        return msgspec.structs.replace(route, scope="daemon")
    if route in _PERSONAL:
        return msgspec.structs.replace(route, scope="personal")
    return route


ROUTES: Final = tuple(_gated(_scoped(each)) for each in _DECLARED)


async def refuse_without_device(call: Call) -> NoReturn:
    """Refuse a request with 409, and explain how to set up a device."""
    if (first_run := call.service.first_run) and first_run.damaged:
        raise ConflictError(first_run.status().told)
    message = Message(
        "setup.no_device",
        "This home has no device yet. Set one up in the browser: 'fractality open'. Or"
        " end 'fractality run' there with Ctrl-C, and use this command again.",
    )
    raise ConflictError(message)


def _without_device(route: Route) -> Route:
    is_needed = not route.path.startswith("/v1/") and route.path != "/metrics"
    if is_needed or route in _declared(
        first_run, sessions, lifecycle, internet, invitations
    ):
        return route
    return msgspec.structs.replace(route, handler=refuse_without_device, body=None)


ROUTES_WITHOUT_DEVICE: Final = tuple(map(_without_device, _DECLARED))
"""The routes served until the home has a device."""


async def refuse_while_locked(_: Call) -> NoReturn:
    """Refuse a request with 503, and explain how to unlock the home."""
    raise ProblemError(HTTPStatus.SERVICE_UNAVAILABLE, LOCKED)


def _while_locked(route: Route) -> Route:
    needed = (
        first_run.get_setup,
        sessions.post_session,
        sessions.redeem_session,
        lifecycle.post_unlock,
        lifecycle.post_reset,
        lifecycle.post_quit,
    )
    if route in needed or route.path == "/healthz":
        return route
    # Tokens cannot be checked without the store, and a 401 makes clients discard them.
    return msgspec.structs.replace(
        route, handler=refuse_while_locked, body=None, needs_token=False
    )


ROUTES_WHILE_LOCKED: Final = tuple(map(_while_locked, _DECLARED))
