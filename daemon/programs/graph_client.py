"""A typed client of the local API; `fractality_client` defines it."""

from fractality_client.graph_client import (
    TOKEN_VARIABLE,
    GrantedAccess,
    GraphClient,
    NumberedEvent,
    TokenRefusedError,
    open_graph,
)

__all__ = [
    "TOKEN_VARIABLE",
    "GrantedAccess",
    "GraphClient",
    "NumberedEvent",
    "TokenRefusedError",
    "open_graph",
]
