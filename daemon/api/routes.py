"""The table of all routes of the API, except those of circles and networks.

Without a device, most of them only say so.
"""

from http import HTTPMethod
from typing import Final, NoReturn

import msgspec

from crdt.errors import ConflictError
from daemon.api import devices, openapi, pairing, relays, shapes, state, tickets
from daemon.api.circles.routes import CIRCLE_ROUTES
from daemon.api.enrolment import ENROLMENT_ROUTES
from daemon.api.files import FILE_ROUTES
from daemon.api.first_run import SETUP_ROUTES
from daemon.api.folders import FOLDER_ROUTES
from daemon.api.graph import (
    batch,
    bodies,
    edges,
    named,
    nodes,
    search,
    thought_shapes,
    thoughts,
    transfer,
)
from daemon.api.graph.history import HISTORY_ROUTES
from daemon.api.graph.land_routes import LAND_ROUTES
from daemon.api.graph.network_routes import NETWORK_ROUTES
from daemon.api.graph.numbers import NUMBER_ROUTES
from daemon.api.models import MODEL_ROUTES
from daemon.api.notes_folders import NOTES_FOLDER_ROUTES
from daemon.api.programs import PROGRAM_ROUTES
from daemon.api.routing import Call, Route
from daemon.api.sessions import SESSION_ROUTES

GET, PUT, POST = HTTPMethod.GET, HTTPMethod.PUT, HTTPMethod.POST
PATCH, DELETE = HTTPMethod.PATCH, HTTPMethod.DELETE
_NODE: Final = "/v1/nodes/{key}"

ROUTES: Final = (
    Route(
        GET,
        "/healthz",
        "Check that the daemon is running",
        state.get_health,
        shapes.NoQuery,
        {200: state.Health},
        needs_token=False,
    ),
    Route(
        GET,
        "/metrics",
        "Metrics for Prometheus",
        state.get_metrics,
        shapes.NoQuery,
        {200: "text/plain"},
        needs_token=False,
    ),
    Route(
        GET,
        "/v1/openapi.json",
        "Get this API as an OpenAPI document",
        openapi.get_openapi,
        shapes.NoQuery,
        {200: "application/json"},
        programs="read",
    ),
    Route(
        GET,
        "/v1/status",
        "Get the state of this device",
        state.get_status,
        shapes.NoQuery,
        {200: state.Status},
    ),
    Route(
        PUT,
        "/v1/model",
        "Use the model for search by meaning that the settings name now",
        state.put_model,
        shapes.NoQuery,
        {200: state.UsedModel},
    ),
    Route(
        GET,
        "/v1/events",
        "Stream events as they happen",
        state.get_events,
        shapes.TicketQuery,
        {200: "text/event-stream"},
        takes_ticket=True,
        programs="read",
    ),
    Route(
        POST,
        "/v1/tickets",
        "Get a ticket for a client that cannot send the token",
        tickets.post_ticket,
        shapes.NoQuery,
        {201: tickets.TicketDocument},
        body=tickets.TicketContent,
    ),
    *SESSION_ROUTES,
    *PROGRAM_ROUTES,
    Route(
        GET,
        "/v1/nodes",
        "List nodes by key, by time or by energy",
        nodes.list_nodes,
        shapes.NodesQuery,
        {200: shapes.NodeList},
        programs="read",
    ),
    Route(
        GET,
        _NODE,
        "Read a node",
        nodes.get_node,
        shapes.NoQuery,
        {200: shapes.NodeDocument},
        programs="read",
    ),
    Route(
        PUT,
        _NODE,
        "Create or replace a node",
        nodes.put_node,
        shapes.NoQuery,
        {200: shapes.NodeDocument, 201: shapes.NodeDocument},
        body=shapes.NodeContent,
        programs="write",
    ),
    Route(
        PATCH,
        _NODE,
        "Change fields of a node",
        nodes.patch_node,
        shapes.NoQuery,
        {200: shapes.NodeDocument},
        body=shapes.NodePatch,
        programs="write",
    ),
    Route(
        DELETE,
        _NODE,
        "Move a node to the trash",
        nodes.delete_node,
        shapes.NoQuery,
        {204: None},
        programs="write",
    ),
    Route(
        POST,
        f"{_NODE}/restore",
        "Restore a node from the trash",
        nodes.restore_node,
        shapes.NoQuery,
        {200: shapes.NodeDocument},
    ),
    Route(
        POST,
        f"{_NODE}/pulse",
        "Add energy to a node",
        nodes.pulse,
        shapes.NoQuery,
        {200: shapes.Energy},
        body=shapes.PulseContent,
        programs="write",
    ),
    Route(
        GET,
        f"{_NODE}/stream",
        "Get the history of a node's energy",
        nodes.get_stream,
        shapes.StreamQuery,
        {200: shapes.StreamDocument},
        programs="read",
    ),
    Route(
        GET,
        f"{_NODE}/neighbours",
        "List the nodes linked with a node",
        nodes.neighbours,
        shapes.NeighboursQuery,
        {200: shapes.NeighbourList},
        programs="read",
    ),
    Route(
        GET,
        f"{_NODE}/resonant",
        "List the nodes that are close in meaning to a node",
        search.get_resonant,
        shapes.ResonantQuery,
        {200: shapes.ResonanceList},
        programs="read",
    ),
    Route(
        GET,
        f"{_NODE}/body",
        "Read the long text of a node",
        nodes.get_body,
        shapes.NoQuery,
        {200: "text/plain"},
        programs="read",
    ),
    Route(
        PUT,
        f"{_NODE}/body",
        "Replace the long text of a node",
        nodes.put_body,
        shapes.BodyQuery,
        {204: None},
        body="text/plain",
        programs="write",
    ),
    Route(
        POST,
        f"{_NODE}/named",
        "Find the nodes that a text for a node names, without storing it",
        named.post_named,
        shapes.NoQuery,
        {200: named.NamedList},
        body="text/plain",
    ),
    Route(
        POST,
        "/v1/named",
        "Find the nodes that a new text names, without storing it",
        named.post_named_by_new,
        shapes.NoQuery,
        {200: named.NamedList},
        body="text/plain",
    ),
    Route(
        GET,
        "/v1/bodies/{key}",
        "Edit the long text of a node live, by the y-websocket protocol",
        bodies.edit_body,
        shapes.TicketQuery,
        {101: None},
        takes_ticket=True,
    ),
    *HISTORY_ROUTES,
    *NUMBER_ROUTES,
    *NETWORK_ROUTES,
    *LAND_ROUTES,
    Route(
        GET,
        "/v1/path",
        "Find the cheapest path between two nodes",
        nodes.find_path,
        shapes.PathQuery,
        {200: shapes.PathDocument},
        programs="read",
    ),
    Route(
        GET,
        "/v1/patterns",
        "List the nodes whose activity rises, falls or bursts",
        search.get_patterns,
        shapes.PatternsQuery,
        {200: shapes.PatternList},
    ),
    Route(
        GET,
        "/v1/regions",
        "List groups of nodes with similar meaning",
        search.get_regions,
        shapes.NoQuery,
        {200: shapes.RegionList},
    ),
    Route(
        GET,
        "/v1/edges",
        "List edges",
        edges.list_edges,
        shapes.EdgesQuery,
        {200: shapes.EdgeList},
        programs="read",
    ),
    Route(
        PUT,
        "/v1/edges",
        "Create or replace an edge",
        edges.put_edge,
        shapes.NoQuery,
        {200: shapes.EdgeDocument, 201: shapes.EdgeDocument},
        body=shapes.EdgeContent,
        programs="write",
    ),
    Route(
        DELETE,
        "/v1/edges/{id}",
        "Remove an edge",
        edges.delete_edge,
        shapes.NoQuery,
        {204: None},
        programs="write",
    ),
    Route(
        POST,
        "/v1/batch",
        "Execute a stream of commands",
        batch.post_batch,
        shapes.NoQuery,
        {200: batch.NDJSON},
        body=batch.NDJSON,
    ),
    Route(
        POST,
        "/v1/thoughts",
        "Add a thought and find out what it resonates with",
        thoughts.post_thought,
        shapes.NoQuery,
        {201: thought_shapes.ThoughtDocument},
        body=thought_shapes.ThoughtContent,
    ),
    Route(
        GET,
        "/v1/thoughts/{job}",
        "Get what a thought resonates with",
        thoughts.get_thought,
        shapes.NoQuery,
        {200: thought_shapes.ThoughtDocument},
    ),
    Route(
        GET,
        "/v1/search",
        "Search nodes by words and by meaning",
        search.search,
        shapes.SearchQuery,
        {200: shapes.SearchList},
        programs="read",
    ),
    Route(
        GET,
        "/v1/export",
        "Export the whole graph as a file",
        transfer.get_export,
        shapes.FormatQuery,
        {200: "application/*"},
    ),
    Route(
        POST,
        "/v1/import",
        "Import a file",
        transfer.post_import,
        shapes.ImportQuery,
        {200: batch.NDJSON},
        body="application/octet-stream",
    ),
    Route(
        GET,
        "/v1/backup",
        "Get an encrypted backup of this device",
        transfer.get_backup,
        shapes.NoQuery,
        {200: "application/octet-stream"},
    ),
    Route(
        POST,
        "/v1/pairing",
        "Invite a device",
        pairing.post_pairing,
        shapes.NoQuery,
        {201: pairing.Opened},
    ),
    Route(
        GET,
        "/v1/pairing",
        "Get the status of the invitation",
        pairing.get_pairing,
        pairing.StandingQuery,
        {200: pairing.PairingStanding},
    ),
    Route(
        DELETE,
        "/v1/pairing",
        "Cancel the invitation",
        pairing.delete_pairing,
        shapes.NoQuery,
        {204: None},
    ),
    Route(
        POST,
        "/v1/pairing/join",
        "Make this device one of the inviting person's devices",
        pairing.post_join,
        shapes.NoQuery,
        {200: pairing.JoinedDocument},
        body=pairing.JoinContent,
    ),
    Route(
        GET,
        "/v1/devices",
        "List the devices of the person",
        devices.list_devices,
        shapes.NoQuery,
        {200: devices.DeviceList},
    ),
    Route(
        PATCH,
        "/v1/devices/{id}",
        "Rename a device",
        devices.patch_device,
        shapes.NoQuery,
        {200: devices.DeviceDocument},
        body=devices.DevicePatch,
    ),
    Route(
        DELETE,
        "/v1/devices/{id}",
        "Remove a device for good",
        devices.delete_device,
        shapes.NoQuery,
        {200: devices.DeviceDocument},
    ),
    Route(
        GET,
        "/v1/relays",
        "List the relays of the space",
        relays.list_relays,
        shapes.NoQuery,
        {200: devices.DeviceList},
    ),
    Route(
        POST,
        "/v1/relays",
        "Let a relay keep the space",
        relays.post_relay,
        shapes.NoQuery,
        {201: devices.DeviceDocument},
        body=relays.RelayContent,
    ),
    Route(
        DELETE,
        "/v1/relays/{id}",
        "Remove a relay for good",
        relays.delete_relay,
        shapes.NoQuery,
        {200: devices.DeviceDocument},
    ),
    Route(
        GET,
        "/v1/peers",
        "List the links to other devices",
        devices.list_peers,
        shapes.NoQuery,
        {200: devices.PeerList},
    ),
    Route(
        POST,
        "/v1/peers",
        "Add an address at which to look for other devices",
        devices.post_peer,
        shapes.NoQuery,
        {202: devices.PeerAddress},
        body=devices.PeerAddress,
    ),
    Route(
        POST,
        "/v1/sync",
        "Sync with all devices now; pause or resume syncing",
        devices.post_sync,
        shapes.NoQuery,
        {200: devices.SyncAnswer},
        body=devices.SyncWish,
    ),
    *SETUP_ROUTES,
    *MODEL_ROUTES,
    *FILE_ROUTES,
    *ENROLMENT_ROUTES,
    *FOLDER_ROUTES,
    *NOTES_FOLDER_ROUTES,
    *CIRCLE_ROUTES,
)


async def refuse_without_device(_: Call) -> NoReturn:
    """Say how the home gets a device."""
    message = (
        "This home has no device yet. Choose in the browser how it gets one:"
        " 'fractality open' shows the page. Or end 'fractality run' there with Ctrl-C,"
        " and use this command again."
    )
    raise ConflictError(message)


def _without_device(route: Route) -> Route:
    is_needed = not route.path.startswith("/v1/") and route.path != "/metrics"
    if is_needed or route in SETUP_ROUTES or route in SESSION_ROUTES:
        return route
    return msgspec.structs.replace(route, handler=refuse_without_device, body=None)


ROUTES_WITHOUT_DEVICE: Final = tuple(map(_without_device, ROUTES))
"""What is served until the home has its device."""
