"""For every route of the API: a request that is right, and all the ways to spoil it.

The ways come from the route's own structs: a new field for which nothing broken is
listed here, or a new route without an example, is an error.
"""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Final
from urllib.parse import quote, urlencode

import msgspec

from crdt.ids import MAX_BODY_BYTES
from crdt.keys.phrase import ENTROPY_BYTES, new_phrase
from daemon.api.routing import Route
from transport.pairing.invitation_text import PastedInvitation, format_invitation

ABSENT_EDGE: Final = "A" * 24
ABSENT_DEVICE: Final = "a" * 26
CIRCLE: Final = "mill"
"""Name of a circle that there is."""
UPGRADE: Final = (
    ("Connection", "Upgrade"),
    ("Upgrade", "websocket"),
    ("Sec-WebSocket-Version", "13"),
    ("Sec-WebSocket-Key", "AAAAAAAAAAAAAAAAAAAAAA=="),
)
"""Headers that ask for a WebSocket."""
_FOR_ALL_ORIGINS: Final = (
    "GET /healthz",
    "POST /v1/token-requests",
    "POST /v1/token-requests/redeem",
)
_NAMES: Final = (1, None, "", "t" * 65, "two\nlines", "\u0085")
_KEYS: Final = (1, None, "", "k" * 256, "\u20ac" * 86, "tab\t", "\u2028")

_RIGHTS: Final = {"folders": (1, None, "a"), "replace": (1, None), "matches": (1, None)}
_NOTE_SELECTION: Final = {
    "keys": (1, None, "a", ["a"] * 3_001),
    "folder": (1, []),
    "folders": (1, None, "a"),
    "tag": (1, [], "two\nlines"),
}

BROKEN_FIELDS: Final[dict[str, Sequence[Any]]] = {
    "again": (1, None, "yes"),
    "share_existing": (1, None, "yes"),
    "keep": (1, None, "yes"),
    "write": (1, None, "yes"),
    "types": (1, None, "diary"),
    "networks": (1, None, "work"),
    "step": (None, "1", 1.5),
    "label": (1, None, "", [], "l" * 4097, "é" * 2049),
    "text": (1, None, "", [], "t" * 4097, "é" * 2049),
    "key": (1, "", "k" * 256, "\u20ac" * 86, "tab\t", "\u2028"),
    "parent": (1, []),
    "circle": (1, []),
    "limit": (0, 51, 1.5, "1", None),
    "keys": (1, None, "a", ["a"] * 1_001),
    "numbers": (1, None, "1", [1] * 1_001),
    "hashes": (1, None, "a", ["0" * 16] * 101),
    "day": (1, None, "", "today", "2026-02-30"),
    "utc_offset": ("1", 1440),
    "languages": ("de", ["de"] * 51),
    "body": (1, None, []),
    "paths": (1, None, "a", ["a"] * 1_001),
    "folder": (1, [], "", "relative", "/no/where", "/\0"),
    "publish": (None, 1, "sometimes", True),
    "type": _NAMES,
    "network": _NAMES,
    "metadata": (
        [],
        1,
        None,
        {"": 1},
        {"two\nlines": 1},
        {"n" * 256: 1},
        {"a": "x" * 65536},
    ),
    "from": _KEYS,
    "to": _KEYS,
    "weight": ("1", None, True, []),
    "half_life_hours": (0, 87_601, 1.5, "1", True, []),
    "energy": (-1, 1e7, "1", None, True),
    "code": (1, None, "", "7", "7-orbit", "7-orbit-lantern", "7" * 3000),
    "address": (1, None, "", "nowhere", "192.0.2.1:0", "192.0.2.1:7374:1"),
    "paused": (1, "yes", []),
    "wait": (1, "yes", []),
    "rescan": (1, None, "yes"),
    "all_spaces": (1, "yes", []),
    "status_note": (1, "yes", []),
    "ignore": (1, None, "node_modules"),
    "ignore_file": (1, None, []),
    "inner_ignore_files": (1, None, []),
    "endpoint": (1, "", "nowhere", "192.0.2.1:0", "192.0.2.1:7374:1"),
    "name": (1, "", " ", "two\nlines", "n" * 256),
    "preset": (1, "", "loose"),
    "alias": (1, []),
    "admin": (1, None, "yes"),
    "uses": (0, -1, 101, 1.5, "1", None),
    "valid_seconds": (0, 59, 10**9, "60", None),
    "ticket": (1, None, "", "nonsense", "fractality-circle-", "t" * 9_000),
    "vote": (1, "", "like"),
    "contribution": (1, None, "", "abc", "not hexadecimal"),
    "node": (1, []),
    "open_at": (1, [], "nowhere", "192.0.2.1:0"),
    "accepts_map": (None, 1, "yes"),
    "on_map": (None, 1, "yes"),
    "accepts_guests": (None, 1, "yes"),
    "guests": (None, 1, "yes"),
    "hidden": (None, 1, "yes"),
    "access": (1, "", "all"),
    "is_open": (1, "yes"),
    "is_report_public": (1, "yes"),
    "count": (0, 20_001, 1.5, "1", None),
    "ids": (1, None, "a", [], ["0" * 64] * 1_001),
    "texts": (1, None, "a", [], [*map(str, range(201))]),
    "accept": (None, 1, "yes"),
    "question": (1, [], "two\nlines", "q" * 281, "a\u202eb"),
    "description": (1, [], "a\tb", "d" * 4001, "a\u202eb"),
    "model": (1, "", "latin"),
    "cells": (-1, 1.5, "1"),
    "accepts_reader": (None, 1, "yes"),
    "relay": (1, [], "nowhere", "192.0.2.1:0"),
    "key_source": (1, "", "paper"),
    "passphrase": (1, []),
    "new": (1, None, []),
    "words": (1, None, []),
    "shown": (1, None, []),
    "answers": (1, None, "a"),
    "file": (1, []),
    "place": (1, None, []),
    "belongs_to": (1, [], "short"),
    "terminal": (1, None, "", "t" * 65),
    "source": (1, []),
    "new_thoughts": (1, None, "yes"),
    "deleted": (1, "yes", []),
    "settings": (1, "yes", []),
    "delete_erased": (1, "yes", []),
    "sync_ignored": (1, "yes", []),
    "plugins": (1, "yes", []),
    "links": (1, None, "yes"),
    "dry_run": (1, None, "yes"),
    "path": (1, None, "", "/v1/status", "/v1/bodies/", "/v1/bodies/a/b", "/" * 4097),
}
"""Values that a field of a JSON body must not have: 422 and the field's name."""

_TIMES: Final = ("", "yesterday", "2026-13-01T00:00:00Z", "1969-12-31T00:00:00Z")
BROKEN_PARAMETERS: Final[dict[str, Sequence[str]]] = {
    "utc_offset": ("east", "1440", "-1440"),
    "all_spaces": ("perhaps",),
    "limit": ("", "0", "-1", "1001", "1.5", "many", "9" * 40),
    "number": ("", "0", "-1", "301", "1.5", "many"),
    "terminal": ("", "t" * 65),
    "language": ("x" * 65,),
    "key": (),
    "depth": ("0", "7", "deep"),
    "trash": ("", "maybe", "2"),
    "edges": ("", "maybe", "2"),
    "max_cost": ("", "-1", "nan", "1e999", "much"),
    "direction": ("", "sideways"),
    "bucket": ("week",),
    "mode": ("guess",),
    "syntax": ("guess",),
    "links": ("", "some"),
    "format": ("zip", "JSONL"),
    "cursor": ("!", "a", "_w"),
    "at": _TIMES,
    "by": ("", "type"),
    "since": _TIMES,
    "until": _TIMES,
    "updated_since": _TIMES,
    "q": ("q" * 1001,),
    "day": ("", "today", "2026-02-30"),
    "threshold": ("", "-1", "2", "nan", "much"),
    "window": ("", "7", "0d", "1000d", "week"),
    "mine": ("", "maybe"),
    "hidden": ("", "maybe"),
    "posted": ("", "maybe"),
    "author": ("", "ab", "g" * 64),
    "post": ("", "ab", "g" * 64),
    "note": ("", "k" * 256),
    "matches_first": ("", "maybe"),
    "gaps": ("", "maybe"),
    "min_score": ("", "-1", "2", "nan", "much"),
    "decay": ("", "-1", "2", "nan", "much"),
    "status": ("", "faded"),
    "after": ("", "1.5", "late"),
    "wait": ("", "-1", "31", "nan", "long"),
    # Any text may be looked for; nothing is found.
    "from": (),
    "to": (),
    "path": (),
    "type": (),
    "network": (),
    "tag": (),
    "folder": (),
    "all_words": ("", "maybe"),
    "use": ("", "maybe"),
    "order": ("", "size"),
    "source": (),
    "prefix": (),
    "space": (),
    "circle": (),
    "ticket": (),
    "file": (),
    "place": (),
    "digest": (),
    "encoding": ("nonsense", "rot13"),
    "below": (),
    "tree": ("", "oak"),
    "derived": ("", "maybe", "2"),
    "old": ("", "-1", "1.5", "9" * 30),
    "new": ("", "-1", "1.5", "9" * 30),
    "subtopics": ("", "maybe", "2"),
    "written": ("", "maybe", "2"),
    "partial": ("", "maybe", "2"),
    "ask": ("", "maybe", "2"),
    "as_attachments": ("", "maybe", "2"),
    "dry_run": ("", "maybe", "2"),
    "cell": ("", "maybe", "2"),
    "method": ("", "0", "3", "two"),
    "attachments": ("", "maybe", "2"),
    "force": ("", "maybe", "2"),
    "force_deletions": ("", "maybe", "2"),
    "name": ("", " "),
}
"""Texts that a query parameter must not have: 422 and the parameter's name."""


@dataclass(frozen=True, slots=True)
class Request:
    """A request; `query` has pairs, for a name may come twice."""

    method: str
    path: str
    query: tuple[tuple[str, str], ...] = ()
    content: bytes | None = None
    headers: tuple[tuple[str, str], ...] = ()
    raw_query: str = ""

    @property
    def target(self) -> str:
        """What stands in the request line."""
        query = "&".join(filter(None, (urlencode(self.query), self.raw_query)))
        return f"{self.path}?{query}" if query else self.path


@dataclass(frozen=True, slots=True)
class Malformed:
    """A request that must be refused, and how."""

    flaw: str
    request: Request
    status: int
    field: str | None = None


@dataclass(frozen=True, slots=True)
class Example:
    """What makes a request of a route right."""

    name: str = ""
    """For what stands in braces in the route's path."""
    query: dict[str, str] = field(default_factory=dict)
    document: dict[str, Any] | None = None
    content: bytes | None = None
    headers: tuple[tuple[str, str], ...] = ()
    refusal: int | None = None
    """With which it is answered here, though nothing is wrong with it."""
    broken: dict[str, Sequence[Any]] = field(default_factory=dict)
    """For fields that may have other values here than elsewhere: as `BROKEN_FIELDS`."""


_EXPIRED_INVITATION: Final = format_invitation(
    PastedInvitation(
        secret=bytes(16),
        expires_ms=0,
        addresses=(),
        name="a",
        role="writer",
        member="b",
    )
)
_FIGURES: Final = ("resonance", "score", "circles", "people", "affirm", "dissent")
CREATING: Final = {"PUT /v1/nodes/{key}": "key", "PUT /v1/networks/{name}": "name"}
"""Routes that make what their path names, and what it is called."""
_CROSSING: Final = {"with_embedded": (1, None), "dry_run": (1, None)}
EXAMPLES: Final = {
    "GET /healthz": Example(),
    "GET /metrics": Example(),
    "GET /v1/openapi.json": Example(),
    "GET /v1/status": Example(),
    "GET /v1/named": Example(query={"name": "a"}),
    "POST /v1/titles": Example(
        document={"names": ["a"]}, broken={"names": (1, None, "a", ["a"] * 1001)}
    ),
    "GET /v1/attention": Example(),
    "GET /v1/events": Example(),
    "GET /v1/changes": Example(),
    "POST /v1/tickets": Example(document={"path": "/v1/events"}),
    "POST /v1/sessions": Example(),
    "POST /v1/sessions/redeem": Example(
        document={"code": "used"},
        refusal=403,
        broken={"code": (1, None, "c" * 65)},
    ),
    "POST /v1/phones/invitation": Example(
        document={},
        refusal=409,
        broken={
            "app": (1, "", "http://a.example", "https://a b", "https://[", "a" * 257)
        },
    ),
    "GET /v1/phones/hosts": Example(),
    "GET /v1/phones/invitation": Example(),
    "GET /v1/phones/app": Example(),
    "DELETE /v1/phones/invitation": Example(),
    "POST /v1/phones": Example(
        document={"check": "123456"}, refusal=409, broken={"check": (1, None, "1" * 7)}
    ),
    "PUT /v1/phones/{id}/spaces/{space_id}": Example("absent", refusal=404),
    "DELETE /v1/phones/{id}/spaces/{space_id}": Example("absent", refusal=404),
    "GET /v1/phones/daily-notes": Example(query={"day": "2026-12-26"}),
    "GET /v1/phones/erasures": Example(),
    "GET /v1/phones/outbox": Example(refusal=403),
    "POST /v1/phones/outbox": Example(refusal=403),
    "GET /v1/sessions": Example(),
    "DELETE /v1/sessions/{id}": Example("absent", refusal=404),
    "GET /v1/access": Example(),
    "GET /v1/programs": Example(),
    "POST /v1/programs": Example(document={"name": "notes"}, broken=_RIGHTS),
    "DELETE /v1/programs/{id}": Example("absent", refusal=404),
    "GET /v1/programs/{id}/uses": Example("absent", refusal=404),
    "POST /v1/token-requests": Example(
        document={"name": "notes"},
        broken=_RIGHTS,
    ),
    "POST /v1/token-requests/redeem": Example(
        document={"secret": "old"}, refusal=404, broken={"secret": (1, None, "s" * 65)}
    ),
    "GET /v1/token-requests": Example(),
    "POST /v1/token-requests/{code}/approve": Example(
        "absent", document={}, refusal=404, broken={"folders": (1, None, "a")}
    ),
    "DELETE /v1/token-requests/{code}": Example("absent", refusal=404),
    "GET /v1/bodies/{key}": Example("a", headers=UPGRADE),
    "GET /v1/nodes": Example(query={"limit": "3"}),
    "GET /v1/nodes/{key}": Example("a"),
    "PUT /v1/nodes/{key}": Example("a", document={"label": "A"}),
    "PATCH /v1/nodes/{key}": Example("a", document={"label": "B"}),
    "DELETE /v1/nodes/{key}": Example("doomed"),
    "POST /v1/nodes/{key}/restore": Example("trashed"),
    "POST /v1/nodes/{key}/pulse": Example("a", document={"energy": 1}),
    "GET /v1/nodes/{key}/stream": Example("a"),
    "GET /v1/nodes/{key}/neighbours": Example("a"),
    "GET /v1/nodes/{key}/related": Example("a", refusal=503),
    "GET /v1/nodes/{key}/resonant": Example("a", refusal=503),
    "GET /v1/nodes/{key}/body": Example("a"),
    "PUT /v1/nodes/{key}/body": Example("a", content=b"text"),
    "POST /v1/nodes/{key}/edits": Example(
        "a",
        document={"edits": [{"op": "append", "text": "more"}]},
        broken={"edits": (1, None, "a", [], [{"op": "append", "text": "a"}] * 51)},
    ),
    "POST /v1/nodes/{key}/named": Example("a", content=b"[[b]] #c"),
    "GET /v1/nodes/{key}/history": Example("a"),
    "GET /v1/nodes/{key}/history/{change}": Example("a", refusal=404),
    "POST /v1/nodes/{key}/history/{change}/restore": Example("a", refusal=404),
    "GET /v1/nodes/{key}/diff": Example("a"),
    "GET /v1/trash/{key}": Example("trashed"),
    "GET /v1/conflicts": Example(),
    "GET /v1/duplicates": Example(),
    "POST /v1/nodes/{key}/conflicts": Example(
        "a", document={"keep": "both"}, broken={"keep": (1, None, "all")}
    ),
    "POST /v1/nodes/{key}/conflicts/{id}": Example(
        "a", document={"keep": "both"}, broken={"keep": (1, None, "all")}, refusal=404
    ),
    "POST /v1/erasures": Example(
        document={"keys": ["a"], "dry_run": True},
        broken={
            "keys": (1, None, "a", []),
            **dict.fromkeys(("versions", "trash", "related"), (1, None, "yes")),
        },
    ),
    "GET /v1/erasures": Example(),
    "POST /v1/erasures/pending": Example(
        document={"keep": True}, broken={"keys": (1, "a")}
    ),
    "GET /v1/deletions": Example(),
    "POST /v1/deletions/{id}": Example(
        ABSENT_DEVICE, document={"keep": True}, refusal=404
    ),
    "PUT /v1/numbers": Example(document={"terminal": "1", "keys": ["a"]}),
    "GET /v1/numbers": Example(query={"terminal": "2", "number": "1"}, refusal=404),
    "PUT /v1/model": Example(),
    "GET /v1/models": Example(),
    "POST /v1/models/{name}/download": Example("absent", refusal=404),
    "GET /v1/unseen": Example(),
    "GET /v1/unseen/{key}": Example("a"),
    "POST /v1/seen": Example(document={"position": ""}, broken={"position": ("x", 1)}),
    "POST /v1/reverts": Example(
        document={"member": "Ben", "keys": ["a"], "position": ""},
        broken={
            "member": (1, None),
            "keys": ([], "a"),
            "position": ("x.1", None),
            "dry_run": (1, None),
        },
    ),
    "GET /v1/undo": Example(),
    "POST /v1/undo": Example(
        document={"step": 0}, broken={"selective": (1, None, "yes")}, refusal=409
    ),
    "GET /v1/path": Example(query={"from": "a", "to": "b"}),
    "GET /v1/patterns": Example(),
    "GET /v1/networks": Example(),
    "GET /v1/networks/{name}/stream": Example("default"),
    "PUT /v1/networks/{name}": Example("work", document={"half_life_hours": 24}),
    "GET /v1/regions": Example(refusal=503),
    "GET /v1/land": Example(),
    "GET /v1/land/links": Example(),
    "GET /v1/land/names": Example(),
    "PUT /v1/land/names/{region}": Example("1", document={"name": "x"}, refusal=404),
    "GET /v1/energy": Example(query={"at": "2026-01-01T00:00:00Z"}),
    "GET /v1/activity": Example(),
    "POST /v1/nodes/read": Example(document={"keys": ["a"]}),
    "GET /v1/nodes/{key}/markdown": Example("a"),
    "GET /v1/nodes/{key}/meant": Example("a", query={"name": "b"}),
    "GET /v1/nodes/{key}/completions": Example("a", query={"q": "b"}),
    "GET /v1/nodes/{key}/backlinks": Example("a"),
    "POST /v1/nodes/{key}/relabel": Example(
        "a", document={"label": "A", "dry_run": True}
    ),
    "POST /v1/nodes/{key}/move": Example(
        "a",
        document={"to": ABSENT_DEVICE},
        refusal=404,
        broken={"to": (1, None), "dry_run": (1, None)},
    ),
    "POST /v1/nodes/{key}/unlink": Example("a", document={"to": "a"}),
    "POST /v1/named": Example(content=b"[[b]] #c"),
    "POST /v1/near": Example(document={"text": "A thought"}),
    "POST /v1/thoughts": Example(
        document={"text": "A thought"}, broken={"place": (1, "x")}
    ),
    "GET /v1/thoughts/{job}": Example("c0ffee", refusal=404),
    "GET /v1/edges": Example(query={"from": "a"}),
    "PUT /v1/edges": Example(document={"from": "a", "to": "b"}),
    "DELETE /v1/edges/{id}": Example("EDGE"),
    "POST /v1/batch": Example(content=b""),
    "GET /v1/search": Example(query={"q": "a"}),
    "GET /v1/tasks": Example(),
    "POST /v1/nodes/{key}/tasks": Example(
        "a",
        document={"id": "a", "done": True},
        refusal=409,
        broken={"id": (1, None), "done": (1, None, "yes")},
    ),
    "GET /v1/export": Example(),
    "POST /v1/import": Example(content=b""),
    "POST /v1/import/paths": Example(document={"paths": ["a.md"]}),
    "GET /v1/backup": Example(query={"attachments": "true"}),
    "GET /v1/backup/schedule": Example(),
    "PUT /v1/backup/schedule": Example(document={"folder": None}),
    "GET /v1/tree": Example(),
    "GET /v1/mind-maps/{key}": Example("a"),
    "GET /v1/mind-maps/{key}/topics": Example("a"),
    "POST /v1/mind-maps/{key}/convert": Example(
        "a", document={"dry_run": True}, broken={"dry_run": (1, None, "yes")}
    ),
    "GET /v1/mind-maps/{key}/export": Example("a"),
    "POST /v1/mind-maps/{key}/edits": Example(
        "a",
        document={"edits": []},
        broken={"edits": (1, None, "add")},
    ),
    "POST /v1/tree/move": Example(
        document={"keys": ["a"], "to": "none/x"},
        refusal=404,
        broken={"keys": (1,), "paths": (1,), "to": (1, ""), "name": (1,)},
    ),
    "POST /v1/tree/delete": Example(
        document={"keys": ["doomed"]}, broken={"keys": (1, None), "paths": (1, None)}
    ),
    "GET /v1/tree/folders": Example(),
    "POST /v1/tree/folders": Example(
        document={"path": "none/x"}, refusal=404, broken={"path": (1, "", None)}
    ),
    "DELETE /v1/tree/folders": Example(query={"path": "none/x"}, refusal=404),
    "POST /v1/tree/notes": Example(
        document={"folder": "none", "name": "x"},
        refusal=404,
        broken={"folder": (1, ""), "name": (1, "", "a?", None)},
    ),
    "GET /v1/places": Example(),
    "PUT /v1/places": Example(
        document={"kind": "notes", "folder": None},
        broken={"kind": (1, "other"), "folder": (1, "", "./..")},
    ),
    "GET /v1/directories": Example(),
    "GET /v1/pins": Example(),
    "PUT /v1/pins/{key}": Example("a"),
    "DELETE /v1/pins/{key}": Example("a"),
    "POST /v1/daily-notes": Example(
        document={"day": "2026-12-26"}, broken={"name": (1, "", " ", "n" * 1001)}
    ),
    "GET /v1/daily-notes": Example(query={"day": "2026-12-26"}),
    "GET /v1/templates": Example(),
    "POST /v1/templates/{key}": Example(
        "a", document={"title": "A"}, broken={"title": (1, None)}
    ),
    "POST /v1/nodes/{key}/front-matter": Example(
        "a", document={"text": "---\nkind: list\n---\n"}, broken={"text": (1, None)}
    ),
    "GET /v1/daily-notes/template": Example(),
    "PUT /v1/daily-notes/template": Example(
        document={"key": "a"}, broken={"key": (1, [])}
    ),
    "GET /v1/spaces": Example(),
    "POST /v1/spaces": Example(
        document={"name": "family", "member": "Ada"},
        broken={
            "relays": (1, None),
            "member": (1, None, "", " ", "a, b", "two\nlines", "n" * 41),
            "device": (1, "", "two\nlines", "n" * 255),
        },
    ),
    "DELETE /v1/spaces/{id}": Example(ABSENT_DEVICE, refusal=404),
    "POST /v1/spaces/{id}/invitations": Example(
        ABSENT_DEVICE,
        document={"member": "Ben"},
        refusal=404,
        broken={"member": (1, None), "role": (1, "", "relay"), "days": (0, 31, "1")},
    ),
    "DELETE /v1/spaces/{id}/invitations/{name}": Example(ABSENT_DEVICE, refusal=404),
    "POST /v1/spaces/requests": Example(
        document={"code": _EXPIRED_INVITATION}, refusal=409, broken={"device": (1, [])}
    ),
    "DELETE /v1/spaces/requests/{id}": Example("absent", refusal=404),
    "POST /v1/invitations/read": Example(document={"code": "7-orbit-ladder"}),
    "GET /v1/internet": Example(),
    "PATCH /v1/internet": Example(  # nothing here may turn it on
        document={"enabled": False},
        broken={
            "enabled": (1, None, "yes"),
            "ntfy_servers": (
                1,
                "",
                "nowhere",
                "ftp://a.example",
                "https://a.example/b",
            ),
            "stun_server": (1, "", "nowhere"),
            "turn_server": (1, "", "turn://a.example", "http://a:b@c.example"),
            "invited_at": (1, None, "a", ["a"] * 4),
        },
    ),
    "DELETE /v1/spaces/{id}/members/{name}": Example(ABSENT_DEVICE, refusal=404),
    "PATCH /v1/spaces/{id}/members/{name}": Example(
        ABSENT_DEVICE,
        document={"role": "reader"},
        refusal=404,
        broken={"role": (1, None, "relay")},
    ),
    "POST /v1/spaces/{id}/follow": Example(
        ABSENT_DEVICE,
        document={},
        refusal=404,
        broken={"words": (1, []), "force": (1, None)},
    ),
    "POST /v1/spaces/share": Example(
        document={"path": "/absent"},
        refusal=404,
        broken={"path": (1, None, "", "/a\0"), "to": (1, []), **_CROSSING},
    ),
    "POST /v1/spaces/unshare": Example(
        document={"path": "/absent"},
        refusal=422,
        broken={"path": (1, None, "", "/a\0")},
    ),
    "POST /v1/duplicates": Example(
        document={"first": {"key": "a"}, "second": {"key": "b"}, "keep": "both"},
        refusal=409,
        broken={"first": (1, None), "second": (1, None), "keep": (1, None, "neither")},
    ),
    "POST /v1/spaces/move": Example(
        document={"paths": ["/absent/a"], "to": "/absent"},
        refusal=422,
        broken={"paths": (1, None, [], [""]), "to": (1, None, ""), **_CROSSING},
    ),
    "POST /v1/spaces/joining": Example(
        document={"code": "7-orbit-ladder", "endpoint": "127.0.0.1:1"}, refusal=404
    ),
    "POST /v1/spaces/joining/accept": Example(
        document={}, refusal=409, broken={"device": (1, [])}
    ),
    "POST /v1/spaces/joining/decline": Example(),
    "POST /v1/pairing": Example(),
    "GET /v1/pairing": Example(query={"wait": "0"}),
    "DELETE /v1/pairing": Example(),
    "GET /v1/devices": Example(),
    "PATCH /v1/devices/{id}": Example(
        ABSENT_DEVICE, document={"name": "x"}, refusal=404
    ),
    "DELETE /v1/devices/{id}": Example(ABSENT_DEVICE, refusal=404),
    "POST /v1/devices/{id}/removal": Example(
        ABSENT_DEVICE, document={"words": new_phrase(bytes(ENTROPY_BYTES))}, refusal=404
    ),
    "GET /v1/devices/{id}/missing": Example(ABSENT_DEVICE, refusal=404),
    "PUT /v1/enrolment": Example(document={"words": "none"}, refusal=422),
    "GET /v1/relays": Example(),
    "POST /v1/relays": Example(document={"address": "127.0.0.1:1"}, refusal=409),
    "DELETE /v1/relays/{id}": Example(ABSENT_DEVICE, refusal=404),
    "GET /v1/peers": Example(),
    "GET /v1/peers/outer": Example(),
    "PATCH /v1/peers/outer": Example(  # nothing here may ask the real router
        document={"map_port": False},
        broken={
            "outer_address": (1, "", "nowhere", "10.0.0.1:7374", "100.64.0.1:7374"),
            "map_port": (1, None, "yes"),
        },
    ),
    "POST /v1/peers": Example(document={"address": "192.0.2.1:7374"}),
    "POST /v1/sync": Example(document={}),
    "GET /v1/files": Example(),
    "PUT /v1/files": Example(content=b""),
    "GET /v1/files/{hash}": Example("0" * 64, refusal=404),
    "GET /v1/nodes/{key}/files": Example("a"),
    "GET /v1/nodes/{key}/file-text": Example("a"),
    "POST /v1/nodes/{key}/files": Example("a", query={"name": "x.png"}, content=b""),
    "GET /v1/folders": Example(),
    "POST /v1/folders": Example(document={"path": "/nowhere"}, refusal=422),
    "DELETE /v1/folders": Example(query={"path": "/nowhere"}, refusal=404),
    "GET /v1/notes-folders": Example(),
    "POST /v1/notes-folders": Example(
        document={"path": "/no/where"}, refusal=422, broken={"path": (1, None)}
    ),
    "PATCH /v1/notes-folders": Example(
        document={"path": "/nowhere", "settings": True},
        refusal=404,
        broken={"path": (1, None)},
    ),
    "DELETE /v1/notes-folders": Example(query={"path": "/nowhere"}, refusal=404),
    "POST /v1/html-to-markdown": Example(content=b"<b>oak</b>"),
    "GET /v1/path-state": Example(query={"path": "/nowhere"}),
    "POST /v1/notes-folders/forget-disk": Example(
        document={"path": "/nowhere"}, refusal=404, broken={"path": (1, None)}
    ),
    "POST /v1/notes-folders/preview": Example(
        document={"path": "/nowhere"}, broken={"path": (1, None, "relative")}
    ),
    "POST /v1/restore/resume": Example(
        document={"places": {}}, broken={"places": (1, None, {"/old": "relative"})}
    ),
    "POST /v1/notes-folders/pause": Example(
        document={"path": "/nowhere"}, refusal=404, broken={"path": (1, None)}
    ),
    "POST /v1/notes-folders/resume": Example(
        document={"path": "/nowhere"}, refusal=404, broken={"path": (1, None)}
    ),
    "POST /v1/pairing/join": Example(
        document={"code": "7-orbit-ladder", "endpoint": "192.0.2.1:7374"}, refusal=409
    ),
    "GET /v1/setup": Example(query={"wait": "0"}),
    "POST /v1/setup/words": Example(refusal=409),
    "POST /v1/setup/confirm": Example(
        document={"shown": "0", "answers": ["a", "b", "c"]}, refusal=409
    ),
    "POST /v1/setup/start": Example(document={}, refusal=409),
    "POST /v1/setup/reset": Example(
        document={"words": "a", "passphrase": "b"}, refusal=403
    ),
    "PUT /v1/passphrase": Example(
        document={"passphrase": "a", "new": "b"}, refusal=403
    ),
    "POST /v1/setup/unlock": Example(document={"passphrase": "a b c"}, refusal=403),
    "GET /v1/autostart": Example(),
    "PUT /v1/autostart": Example(
        document={"enabled": False}, refusal=403, broken={"enabled": (1, "yes", None)}
    ),
    "POST /v1/quit": Example(refusal=403),
    "GET /v1/recovery-phrase": Example(),
    "POST /v1/recovery-phrase/show": Example(refusal=409),
    "POST /v1/recovery-phrase/confirm": Example(
        document={"answers": ["a", "b", "c"]}, refusal=409
    ),
    "POST /v1/setup/join": Example(document={"code": "7-orbit-ladder"}, refusal=409),
    "PUT /v1/setup/backup": Example(content=b"", refusal=409),
    "POST /v1/setup/restore": Example(document={"words": "abandon"}, refusal=409),
    "POST /v1/setup/recover": Example(
        document={"words": "abandon", "place": "192.0.2.1:7374"}, refusal=409
    ),
    "POST /v1/collective/preview": Example(
        document={"relay": "127.0.0.1:1"},
        refusal=409,
        broken={"relay": (1, [], "no where")},
    ),
    "POST /v1/nodes/{key}/collective": Example(
        "a",
        document={"relay": "127.0.0.1:1"},
        refusal=503,
        broken={"relay": (1, [], "no where")},
    ),
    "POST /v1/nodes/{key}/collective/keep": Example(
        "a",
        document={"id": "0" * 32, "relay": "relay", "label": "Rye"}
        | dict.fromkeys(_FIGURES, 1),
        broken={"id": (1, "0"), "relay": (1, None), "holders": (1, None, "west")}
        | dict.fromkeys(_FIGURES, ("1", None)),
    ),
    "GET /v1/circles": Example(),
    "POST /v1/circles": Example(document={"name": "Another"}),
    "POST /v1/circles/join": Example(document={"ticket": "none"}, refusal=422),
    "GET /v1/circles/{id}": Example(CIRCLE),
    "DELETE /v1/circles/{id}": Example("nowhere", refusal=404),
    "POST /v1/circles/{id}/invites": Example(CIRCLE, document={}),
    "DELETE /v1/circles/{id}/invites": Example(CIRCLE),
    "POST /v1/circles/{id}/anchors": Example(
        CIRCLE, document={"relay": "127.0.0.1:1"}, refusal=409
    ),
    "DELETE /v1/circles/{id}/members/{person}": Example(CIRCLE, refusal=422),
    "POST /v1/circles/{id}/members/{person}/admin": Example(CIRCLE, refusal=422),
    "POST /v1/circles/{id}/members/{person}/vouch": Example(CIRCLE, refusal=422),
    "GET /v1/circles/{id}/preview/{key}": Example(CIRCLE, refusal=404),
    "GET /v1/circles/{id}/contributions": Example(CIRCLE),
    "PUT /v1/circles/{id}/contributions/{key}": Example(CIRCLE, refusal=404),
    "DELETE /v1/circles/{id}/contributions/{key}": Example(CIRCLE, refusal=404),
    "PUT /v1/circles/{id}/question": Example(CIRCLE, document={"question": "Why?"}),
    "POST /v1/circles/{id}/hidden": Example(
        CIRCLE, document={"contribution": "0" * 8, "hidden": True}, refusal=404
    ),
    "GET /v1/circles/{id}/round": Example(CIRCLE),
    "GET /v1/circles/{id}/report": Example(CIRCLE),
    "GET /v1/circles/{id}/records": Example(CIRCLE),
    "GET /v1/circles/{id}/export": Example(CIRCLE),
    "GET /v1/circles/{id}/guests": Example(CIRCLE, refusal=409),
    "PUT /v1/circles/{id}/guests": Example(
        CIRCLE, document={"is_open": True}, refusal=409
    ),
    "POST /v1/circles/{id}/guests/codes": Example(
        CIRCLE, document={"count": 1}, refusal=409
    ),
    "GET /v1/circles/{id}/guests/proposals": Example(CIRCLE, refusal=409),
    "POST /v1/circles/{id}/guests/proposals": Example(
        CIRCLE, document={"ids": ["0" * 64], "accept": True}, refusal=409
    ),
    "GET /v1/circles/{id}/guests/report": Example(CIRCLE, refusal=409),
    "GET /v1/circles/{id}/guests/records": Example(CIRCLE, refusal=409),
    "POST /v1/circles/{id}/posts": Example(
        CIRCLE, document={"texts": ["A bench"], "dry_run": True}, refusal=503
    ),
    "POST /v1/circles/{id}/note-posts/preview": Example(
        CIRCLE,
        document={"folder": "notes", "tag": "mill", "headings": True},
        broken={
            **_NOTE_SELECTION,
            **dict.fromkeys(
                ("headings", "changed", "whole", "with_new"), (1, None, "yes")
            ),
            **dict.fromkeys(("ticked", "unticked"), (1, None, "a")),
            "withdraw_unticked": (1, None, "yes"),
            "link_names": (1, "a", []),
        },
    ),
    "POST /v1/circles/{id}/note-posts": Example(
        CIRCLE,
        document={
            "items": [{"key": "absent", "title": "A bench", "excerpt": "Of oak."}],
            "with_excerpts": True,
        },
        broken={
            "items": (1, None, []),
            **dict.fromkeys(("with_excerpts", "with_whole_notes"), (1, None, "yes")),
            "replace_texts": (1, None, "yes"),
            **dict.fromkeys(("folders", "declined", "unticked"), (1, None, "a")),
            "link_names": (1, "a", []),
        },
        refusal=404,
    ),
    "POST /v1/note-posts/find": Example(
        document={"keys": ["absent"]}, broken=_NOTE_SELECTION
    ),
    "GET /v1/circles/{id}/note-posts": Example(CIRCLE),
    "POST /v1/circles/{id}/note-posts/withdraw": Example(
        CIRCLE,
        document={"keys": ["absent"], "dry_run": True},
        broken={**_NOTE_SELECTION, "ids": (1, None, "a")},
    ),
    "POST /v1/circles/{id}/votes": Example(
        CIRCLE, document={"contribution": "0" * 8, "vote": "pass"}, refusal=404
    ),
    "GET /v1/circles/{id}/consensus": Example(CIRCLE),
    "GET /v1/circles/{id}/consensus/{key}": Example(CIRCLE, refusal=404),
    "GET /v1/circles/{id}/posts": Example(CIRCLE),
    "GET /v1/circles/{id}/posts/{post}": Example(CIRCLE, refusal=404),
    "POST /v1/circles/{id}/posts/{post}/note": Example(CIRCLE, refusal=404),
    "GET /v1/circles/{id}/saved-posts": Example(CIRCLE),
    "POST /v1/circles/{id}/members/{person}/notes": Example(CIRCLE, refusal=422),
    "GET /v1/circles/{id}/replies": Example(CIRCLE),
    "POST /v1/circles/{id}/posts/{post}/replies": Example(
        CIRCLE, document={"text": "Yes."}, broken={"text": (1, None)}, refusal=404
    ),
    "PUT /v1/circles/{id}/replies/{reply}": Example(
        CIRCLE, document={"text": "No."}, broken={"text": (1, None)}, refusal=404
    ),
    "PUT /v1/circles/{id}/replies/{reply}/hidden": Example(
        CIRCLE, document={"hidden": True}, refusal=404
    ),
    "DELETE /v1/circles/{id}/replies/{reply}": Example(CIRCLE, refusal=404),
    "POST /v1/circles/{id}/posts/seen": Example(
        CIRCLE,
        document={"ids": ["0" * 64]},
        broken={"ids": (1, None, "a"), "up_to": (-1, "a")},
    ),
    "GET /v1/circles/{id}/matches": Example(CIRCLE, refusal=404),
    "GET /v1/circles/{id}/topics": Example(CIRCLE, refusal=404),
    "GET /v1/circles/{id}/topics/{key}": Example(CIRCLE, refusal=404),
    "POST /v1/circles/{id}/topics/{key}/note": Example(CIRCLE, refusal=404),
    "GET /v1/circles/{id}/map": Example(CIRCLE, refusal=404),
    "POST /v1/circles/{id}/map/note": Example(CIRCLE, refusal=409),
    "GET /v1/nodes/{key}/matches": Example("a"),
    "GET /v1/search/posts": Example(query={"q": "a"}),
    "GET /v1/circles/{id}/consensus/{key}/tree": Example(CIRCLE, refusal=404),
    "GET /v1/circles/{id}/consensus/{key}/history": Example(CIRCLE, refusal=404),
    "POST /v1/circles/{id}/consensus/{key}/vote": Example(
        CIRCLE, document={"vote": "affirm"}, refusal=404
    ),
    "POST /v1/circles/{id}/consensus/{key}/integrate": Example(
        CIRCLE, document={}, refusal=404
    ),
}


def name_of(route: Route) -> str:
    """Return the key of a route in `EXAMPLES`."""
    return f"{route.method} {route.path}"


def right(route: Route, edge: str) -> Request:
    """Return a request that the route carries out; `edge` is the id of an edge."""
    example = EXAMPLES[name_of(route)]
    content = example.content
    if example.document is not None:
        content = json.dumps(example.document).encode()
    return Request(
        str(route.method),
        _path(route, example.name.replace("EDGE", edge)),
        tuple(example.query.items()),
        content,
        example.headers,
    )


def malformed(route: Route, edge: str) -> Iterator[Malformed]:
    """Yield every way to spoil the right request of a route."""
    request = right(route, edge)
    yield from _foreign(request)
    if route.needs_token:
        for token in ("", "Bearer", "Bearer wrong", "Basic d3Jvbmc6", "Bearer \xff"):
            spoilt = replace(request, headers=(("Authorization", token),))
            yield Malformed(f"token {token!r}", spoilt, 401)
    yield from _broken_query(route, request)
    if "{" in route.path:
        yield from _broken_name(route, request)
    if isinstance(route.body, type):
        broken = {**BROKEN_FIELDS, **EXAMPLES[name_of(route)].broken}
        yield from _broken_document(route.body, request, broken, route.max_body_bytes)
        for key in ("", "k" * 256) if route.is_idempotent else ():
            spoilt = replace(request, headers=(("Idempotency-Key", key),))
            yield Malformed(f"idempotency key {key!r}", spoilt, 400)
    elif route.body == "text/plain":
        spoilt = replace(request, content=b"\xff\xfe")
        yield Malformed("no UTF-8", spoilt, 400)
        spoilt = replace(request, content=b"x" * (MAX_BODY_BYTES + 1))
        yield Malformed("too large", spoilt, 413)


def _path(route: Route, name: str) -> str:
    escaped = quote(name, safe="")
    return re.sub(r"\{\w+\}", escaped.replace("\\", r"\\"), route.path)


def _foreign(request: Request) -> Iterator[Malformed]:
    """Spoil what a page elsewhere could send."""
    for host in ("evil.example", "127.0.0.1.evil.example:80", "10.0.0.1", "[::2]:1"):
        spoilt = replace(request, headers=(("Host", host),))
        yield Malformed(f"host {host}", spoilt, 403)
    origins = ["null", "http://["]
    if f"{request.method} {request.path}" not in _FOR_ALL_ORIGINS:
        origins += ["https://evil.example", "http://127.0.0.1:1"]
    for origin in origins:
        spoilt = replace(request, headers=(("Origin", origin),))
        yield Malformed(f"origin {origin}", spoilt, 403)


def _broken_query(route: Route, request: Request) -> Iterator[Malformed]:
    for raw in ("a=%FF", "%zz=1", "a=%", "a=%4"):
        yield Malformed(f"query {raw}", replace(request, raw_query=raw), 400)
    given = dict(request.query)
    for each in msgspec.structs.fields(route.query):
        name = each.encode_name
        for text in BROKEN_PARAMETERS[name]:
            spoilt = replace(request, query=tuple({**given, name: text}.items()))
            yield Malformed(f"{name}={text!r}", spoilt, 422, name)
        if each.required:
            without = tuple(pair for pair in request.query if pair[0] != name)
            yield Malformed(f"no {name}", replace(request, query=without), 422, name)
        value = given.get(name, "1")
        twice = (*request.query, (name, value), (name, value))
        yield Malformed(f"{name} twice", replace(request, query=twice), 400)
    unknown = replace(request, query=(*request.query, ("colour", "red")))
    yield Malformed("unknown parameter", unknown, 422, "colour")
    for space in ("", "nonsense", "a" * 26):
        elsewhere = replace(request, query=(*request.query, ("space", space)))
        yield Malformed(f"space {space!r}", elsewhere, 404)


def _broken_name(route: Route, request: Request) -> Iterator[Malformed]:
    """Spoil what stands for a key or an edge id."""
    for raw in ("%FF", "%C3", "%zz", "%", "%ED%A0%80"):
        path = _path(route, "NAME").replace("NAME", raw)
        yield Malformed(f"name {raw}", replace(request, path=path), 400)
    # A circle can be named by its name, and any text may be one.
    is_free = re.search("circles|conflicts|sessions|programs|spaces", route.path)
    if re.search("{id}(/missing|/removal)?$", route.path) and not is_free:
        for name in ("short", "!" * 24, "k" * 5000):
            spoilt = replace(request, path=_path(route, name))
            yield Malformed(f"id {name:.9}", spoilt, 422, "id")
        identity = ABSENT_EDGE if "edges" in route.path else ABSENT_DEVICE
        absent = replace(request, path=_path(route, identity))
        yield Malformed("absent", absent, 404)
        return
    creates = CREATING.get(name_of(route))
    status, wrong = (422, creates) if creates else (404, None)
    for name in ("k" * 256, "\u20ac" * 86, "k" * 9000, "new\nline", "\0", "\x7f"):
        spoilt = replace(request, path=_path(route, name))
        yield Malformed(f"key {name:.9}", spoilt, status, wrong)
    if not creates:
        spoilt = replace(request, path=_path(route, "absent"))
        yield Malformed("absent", spoilt, 404)


def _broken_document(
    body: type[msgspec.Struct],
    request: Request,
    broken: Mapping[str, Sequence[Any]],
    max_bytes: int,
) -> Iterator[Malformed]:
    content = request.content or b""
    given = json.loads(content)

    def with_content(raw: bytes) -> Request:
        return replace(request, content=raw)

    def spoil(document: dict[str, Any]) -> Request:
        return with_content(json.dumps(document).encode())

    for raw in (b"", b"{", content + b"x", b"\xff", b"NaN"):
        yield Malformed(f"no JSON {raw!r}", with_content(raw), 400)
    for raw in (b"[]", b"1", b"null", b'"text"'):
        spoilt = with_content(raw)
        yield Malformed(f"no object {raw!r}", spoilt, 422, "document")
    large = content + b" " * max_bytes
    yield Malformed("too large", with_content(large), 413)
    yield Malformed("unknown field", spoil({**given, "colour": 1}), 422, "colour")
    for each in msgspec.structs.fields(body):
        name = each.encode_name
        for flaw, text in (("no UTF-8", b'"\xff"'), ("half", b'"\\ud800"')):
            raw = json.dumps({**given, name: 0}).encode().replace(b": 0", b": " + text)
            if each.type is str:
                yield Malformed(f"{name} {flaw}", with_content(raw), 400)
        if name == "metadata":
            deep = b'{"metadata":' + b'{"a":' * 40_000
            yield Malformed("deep", with_content(deep), 400)
        for value in broken[name]:
            flaw = f"{name}={value!r:.40}"
            yield Malformed(flaw, spoil({**given, name: value}), 422, name)
        if each.required:
            without = {key: value for key, value in given.items() if key != name}
            yield Malformed(f"no {name}", spoil(without), 422, name)
