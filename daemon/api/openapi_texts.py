"""Texts of the OpenAPI document for headers, tags and common parameters."""

from typing import Final

INTRODUCTION: Final = """\
Reads and changes the notes on this device. Send a token as `Authorization: Bearer`.

Each operation says who may call it, also in `x-program-right` (the right that a
program's token needs; null if no program may) and `x-phone` (whether a paired phone
may). The home's own token may call all but those that are only for phones. A program
sees only the nodes of its scope.

Every `GET` also answers `HEAD`, and `If-None-Match` with 304. A write that does not
list `If-Match` refuses it with 412.

The first tag of every operation is `default`, because generators name modules after
it. The second is its subject."""

TEXT_BODY: Final = (
    "The text in UTF-8. A JSON string that is sent as `application/json` is decoded."
)
EVENT_STREAM: Final = (
    "Server-sent events. The `data` of each is JSON: `EventsLost` for the event"
    " `lost`, else `EventData`, whose `type` is the name of the event."
)

IDEMPOTENCY_KEY: Final = (
    "A name for this request. For a day, a retry with it gets the same answer and"
    " changes nothing."
)
_OF_NODE: Final = {
    "If-Match": "The `ETag` of the node or of its text, or `*` if it must only exist."
    " If that does not hold, the answer is 412."
}
REQUEST_HEADERS: Final = {
    "put_node": {
        "If-None-Match": "`*` only creates: if the node exists, the answer is 412.",
        **_OF_NODE,
    },
    "patch_node": _OF_NODE,
    "delete_node": _OF_NODE,
    "put_body": {
        "If-Match": "The `ETag` of the text that you changed. What others wrote since"
        " then is kept; without it, it is overwritten. 409 if that text is unknown.",
        "If-None-Match": "`*` only creates: if the node has a text, the answer is 412.",
    },
    "edit_text": {
        "If-Match": "An `ETag`. If the text has another one by now, the answer is 412."
    },
    "get_events": {"Last-Event-ID": "The last `id` received, to resume after it."},
    "get_file": {"Range": "One range of bytes, such as `bytes=0-99`."},
    "get_land": {"If-None-Match": "An `ETag`. If it still holds, the answer is 304."},
    "put_contribution": {
        "If-Match": "The id of the contribution in the preview. A phone must send it."
    },
}
"""Descriptions by operation id and name of the header."""
ETAGS: Final = {
    "get_node": "Names this state of the node. Send it as `If-Match` when you write.",
    "get_body": "Names this text. Send it as `If-Match` when you write.",
    "put_body": "Names the text that you sent. If that was merged with other edits, a"
    " write with this tag gets 409: read the text again.",
    "edit_text": "Names the text after the edits.",
    "get_land": "Names this state of the land.",
}
"""Descriptions of the `ETag` of an answer, by operation id."""

PATH_PARAMETERS: Final = {
    "change": "The number of a change in the node's history.",
    "code": "The code of a request for a token, such as `KTPB-WXDM`.",
    "consensus/key": "The key of a consensus node, or its first 8 digits.",
    "topics/key": "The key of a topic of the circle.",
    "key": "The key of a node, percent-encoded. It is not the path of its file.",
    "circles/id": "The id or name of a circle.",
    "hash": "The SHA-256 hash of the file, in hexadecimal.",
    "job": "The id of the job that publishes a thought.",
    "person": "The id of a member.",
    "region": "The id of a region of the land.",
    "space_id": "The id of a shared space.",
    "name": "The name of one of the {collection}.",
}
"""Descriptions by parameter name, or by the preceding path segment and the name."""
OTHER_PATH_PARAMETER: Final = "The id of one of the {collection}."
QUERY_PARAMETERS: Final = {
    "space": "The id of a shared space. Without it, the personal space is meant.",
    "limit": "The most items to return.",
    "cursor": "The `next` of the previous page.",
    "ticket": "A token for this URL from `POST /v1/tickets`, in place of the header.",
    "type": "Only those of this type.",
    "network": "Only nodes in this network.",
    "prefix": "Only nodes whose key begins with this.",
    "q": "What to search for.",
    "since": "The earliest time (RFC 3339).",
    "until": "The end of the period (RFC 3339).",
    "updated_since": "Only nodes with this or a later `updated_at` (RFC 3339).",
    "trash": "List the nodes in the trash instead.",
    "from": "The key of the node to start at.",
    "to": "The key of the node to end at.",
    "depth": "The most edges to follow in a row.",
    "direction": "Which edges to follow.",
    "bucket": "The period that each point covers.",
    "format": "The format of the file.",
    "threshold": "The lowest resonance to return, from 0 to 1.",
    "dry_run": "Only report what would happen.",
}
"""Descriptions of parameters without a docstring; unlisted ones get their struct's."""

TAGS: Final = {
    "notes": (
        "Nodes, their texts, folders and files.",
        (
            "nodes edits bodies thoughts named tree arranging daily_notes files batch"
            " mind_maps note_export packed_notes tasks"
        ),
    ),
    "links": ("Edges, links and tags.", "edges links"),
    "search": ("Search by words and by meaning.", "search models"),
    "history": (
        "Changes, versions, undo, conflicts and erasure.",
        "changes unseen history conflicts erasures",
    ),
    "energy": ("Networks, statistics and the land.", "networks numbers land"),
    "transfer": (
        "Import, export, backups and notes folders.",
        "transfer backups restore notes_folders path_states",
    ),
    "access": ("Tokens, sessions, programs and phones.", "access"),
    "devices": ("Pairing, sync, relays and recovery.", "devices recovery_phrase"),
    "spaces": ("Shared spaces.", "spaces sharing space_moves"),
    "circles": ("Circles, their posts and their consensus.", "circles"),
    "daemon": ("Status, events and setup.", ""),
}
"""The OpenAPI tags, each with its description and the modules of its routes."""
OTHER_TAG: Final = "daemon"
