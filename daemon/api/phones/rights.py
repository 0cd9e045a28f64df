"""Names all that a phone may ask. A new route is not for phones until it stands here.

A phone reads and edits thoughts, and takes part in circles. It adds no device, member,
token or place, and gets no export and no backup.
"""

from typing import Final

from crdt.store.phones import Phone
from daemon.access.programs import NotGrantedError

_NODE: Final = "nodes/{key}"
_CIRCLE: Final = "circles/{id}"
_GRANTED: Final = {
    "GET": f"""
        status events devices search tree pins undo networks edges patterns
        land land/names energy activity files/{{hash}} daily-notes/template
        nodes {_NODE} {_NODE}/body {_NODE}/neighbours {_NODE}/stream {_NODE}/resonant
        {_NODE}/history {_NODE}/history/{{change}} {_NODE}/meant {_NODE}/completions
        {_NODE}/backlinks circles {_CIRCLE}/consensus {_CIRCLE}/consensus/{{key}}
        {_CIRCLE}/contributions {_CIRCLE}/preview/{{key}} {_CIRCLE}/round
        {_CIRCLE}/report phones/outbox phones/erasures
    """,
    "POST": f"""
        phones/outbox nodes/read near named batch undo daily-notes
        {_NODE}/named {_NODE}/pulse {_NODE}/relabel {_NODE}/unlink
        {_NODE}/history/{{change}}/restore {_CIRCLE}/votes
        {_CIRCLE}/consensus/{{key}}/vote {_CIRCLE}/consensus/{{key}}/integrate
    """,
    "PUT": f"edges pins/{{key}} daily-notes/template {_CIRCLE}/contributions/{{key}}",
    "DELETE": f"{_NODE} edges/{{id}} pins/{{key}} {_CIRCLE}/contributions/{{key}}",
}
PHONE_ROUTES: Final = frozenset(
    (method, f"/v1/{path}")
    for method, paths in _GRANTED.items()
    for path in paths.split()
)


def check_phone(holder: object, method: str, path: str) -> None:
    """Raise `NotGrantedError` if a phone asks a route that is not for phones."""
    if isinstance(holder, Phone) and (method, path) not in PHONE_ROUTES:
        message = "A phone may not do this. Do it on your computer."
        raise NotGrantedError(message)
