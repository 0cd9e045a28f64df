"""A client of the daemon's local HTTP API; `fractality_client` defines it."""

from fractality_client.connection import (
    ANSWER_SECONDS,
    LOOPBACK,
    AnswerError,
    ApiAnswer,
    Client,
    DaemonAbsentError,
    Document,
    ProblemError,
    Query,
    ServerSentEvent,
    TokenError,
    Upload,
    connect,
    default_home,
    node_path,
    parse_events,
)

__all__ = [
    "ANSWER_SECONDS",
    "LOOPBACK",
    "AnswerError",
    "ApiAnswer",
    "Client",
    "DaemonAbsentError",
    "Document",
    "ProblemError",
    "Query",
    "ServerSentEvent",
    "TokenError",
    "Upload",
    "connect",
    "default_home",
    "node_path",
    "parse_events",
]
