"""The Python client of Fractality's local API.

    from fractality_client import open_graph

    graph = open_graph("my-program")     # after: fractality programs add my-program
    for hit in graph.search("roof"):
        print(hit.node.label)

`graph_client` is the typed client, `connection` makes its HTTP requests, and `shapes`
defines the responses. The package has few dependencies and can be installed alone, so
it imports nothing from the rest of Fractality.

Documentation: docs/reference/programs.md. Read first: `graph_client`.
"""

from importlib import import_module
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from fractality_client.changes import ChangedNode, ChangeList
    from fractality_client.connection import DaemonAbsentError, ProblemError
    from fractality_client.errors import FractalityError, KeyUnavailableError
    from fractality_client.events import Event
    from fractality_client.graph_client import (
        GrantedAccess,
        GraphClient,
        NumberedEvent,
        TokenRefusedError,
        list_spaces,
        open_graph,
    )
    from fractality_client.shapes import (
        AttachedFile,
        CirclePost,
        EdgeDocument,
        FolderItem,
        FoundNames,
        Neighbour,
        NodeDocument,
        PostMatch,
        Resonance,
        SearchHit,
    )
    from fractality_client.spaces import (
        AmbiguousSpaceError,
        ListedSpace,
        UnknownSpaceError,
    )
    from fractality_client.text_edits import AppendText, ReplaceText

__all__ = [
    "AmbiguousSpaceError",
    "AppendText",
    "AttachedFile",
    "ChangeList",
    "ChangedNode",
    "CirclePost",
    "DaemonAbsentError",
    "EdgeDocument",
    "Event",
    "FolderItem",
    "FoundNames",
    "FractalityError",
    "GrantedAccess",
    "GraphClient",
    "KeyUnavailableError",
    "ListedSpace",
    "Neighbour",
    "NodeDocument",
    "NumberedEvent",
    "PostMatch",
    "ProblemError",
    "ReplaceText",
    "Resonance",
    "SearchHit",
    "TokenRefusedError",
    "UnknownSpaceError",
    "list_spaces",
    "open_graph",
]

if not TYPE_CHECKING:  # so that a checker still finds names that do not exist

    def __getattr__(name: str) -> object:
        """Import a name on first use, so that importing only the errors loads no HTTP
        code.
        """
        if name in __all__:
            light = "errors", "events", "shapes", "changes", "text_edits"
            for part in (*light, "connection", "spaces", "graph_client"):
                found = vars(import_module(f"{__name__}.{part}"))
                if name in found:
                    return globals().setdefault(name, found[name])
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")

    def __dir__() -> list[str]:
        return sorted({*globals(), *__all__})
