"""Answers GraphQL requests at a path of the relay, by HTTP and WebSocket."""

from collections.abc import Callable
from typing import Any, Final

from aiohttp import web
from strawberry.aiohttp.views import GraphQLView
from strawberry.subscriptions import GRAPHQL_TRANSPORT_WS_PROTOCOL

from relay.collective.directory import CellDirectory
from relay.graphql.schema import SCHEMA
from relay.open_circles.open_circles import OpenCircles
from relay.open_circles.reporting import CircleReports

PATH: Final = "/v1/graphql"
MAX_WATCHED: Final = 16
"""Subscriptions of one connection."""


class MapView(GraphQLView[dict[str, Any], None]):
    """The aiohttp handler for GraphQL queries and subscriptions."""

    def __init__(
        self,
        circles: OpenCircles,
        wall_ms: Callable[[], int],
        cells: CellDirectory | None = None,
    ) -> None:
        super().__init__(
            SCHEMA,
            graphql_ide=None,
            subscription_protocols=[GRAPHQL_TRANSPORT_WS_PROTOCOL],
            max_subscriptions_per_connection=MAX_WATCHED,
            allowed_origins=["*"],  # everybody may read, and nothing can be written
        )
        self._context = context_of(circles, wall_ms, cells)

    async def get_context(
        self, request: web.Request, response: web.Response | web.WebSocketResponse
    ) -> dict[str, Any]:
        """Return the base context for the requests of one connection."""
        return {**self._context}


def context_of(
    circles: OpenCircles, wall_ms: Callable[[], int], cells: CellDirectory | None = None
) -> dict[str, Any]:
    """Return the base GraphQL context, which `begun` copies for each request."""
    return {
        "circles": circles,
        "wall_ms": wall_ms,
        "cells": cells or CellDirectory(),
        "reports": CircleReports(),
    }
