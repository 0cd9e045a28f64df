"""A typed client of the local API, for programs in Python.

Documentation: docs/reference/programs.md. Its answers are the same structs from which
the API makes them, so the two cannot differ.
"""

import os
from collections.abc import Generator, Iterator, Mapping
from contextlib import contextmanager
from datetime import date
from pathlib import Path
from typing import Any, Final, Literal, Self, overload
from urllib.parse import quote

import msgspec

from fractality_client import shapes
from fractality_client.changes import ChangeList
from fractality_client.connection import (
    Client,
    Query,
    TokenError,
    connect,
    default_home,
    node_path,
    parse_events,
)
from fractality_client.errors import FractalityError
from fractality_client.events import Event
from fractality_client.new_keys import END_BYTES, new_thought_key
from fractality_client.spaces import ListedSpace, shared_space_id, spaces_of_home
from fractality_client.text_edits import AppendText, TextEdit
from fractality_client.tokens import read_program_token
from fractality_client.unseen import UnseenList

TOKEN_VARIABLE: Final = "FRACTALITY_TOKEN"  # noqa: S105  # the name of the variable
_UNKNOWN_TYPE: Final = "application/octet-stream"


class GrantedAccess(msgspec.Struct, frozen=True):
    """What a program may do."""

    name: str | None
    """The name of the program; None if it uses the home's own token."""
    write: bool
    types: tuple[str, ...]
    """The types of nodes that it may use; empty for all."""
    networks: tuple[str, ...]
    """The networks whose nodes it may use; empty for all."""
    folders: tuple[str, ...] = ()
    """The folders whose notes it may use; empty for all."""
    replace: bool = False
    """Whether it may use `ReplaceText`."""
    matches: bool = False
    """Whether it may read the posts in circles that match a note."""


class NumberedEvent(msgspec.Struct, frozen=True):
    """An event with its number, from which a program can resume the stream."""

    number: int | None
    """None if events were lost; the program should then reload its data."""
    event: Event | None


class TokenRefusedError(FractalityError):
    """The daemon does not accept the token of this program."""


class GraphClient:
    """Reads and changes the graph by the daemon of this machine.

    A write is durable when its method returns. Every error is a `FractalityError` that
    says what to do. Several threads can use one client.
    """

    def __init__(self, client: Client) -> None:
        """See `open_graph`, which finds the daemon and the token."""
        self._client = client

    @classmethod
    def of_home(
        cls, home: Path, token: str | None = None, *, space: str | None = None
    ) -> Self:
        """Return a client for a home, with a program's token or the home's own.

        `space` is the name or id of a space; by default it is the personal one.
        """
        return cls(connect(home, token=token, space=shared_space_id(home, space)))

    def access(self) -> GrantedAccess:
        """Return what this program may do."""
        return self._ask(GrantedAccess, "GET", "/v1/access")

    def node(self, key: str) -> shapes.NodeDocument:
        """Return a node."""
        return self._ask(shapes.NodeDocument, "GET", node_path(key))

    def nodes(
        self,
        *,
        order: Literal["key", "updated", "created"] = "key",
        node_type: str | None = None,
        network: str | None = None,
        prefix: str = "",
    ) -> Iterator[shapes.NodeDocument]:
        """Yield nodes by key, or by time with the latest first."""
        query: dict[str, Any] = {
            "order": order,
            "type": node_type,
            "network": network,
            "prefix": prefix,
            "limit": 100,
        }
        while True:
            page = self._ask(shapes.NodeList, "GET", "/v1/nodes", query=query)
            yield from page.items
            if page.next is None:
                return
            query["cursor"] = page.next

    def find(self, name: str, *, limit: int = 20) -> shapes.FoundNames:
        """Look up nodes by `name`: as a key, or else as a path or title."""
        query: Query = {"name": name, "limit": limit}
        return self._ask(shapes.FoundNames, "GET", "/v1/named", query=query)

    def folders(self) -> list[str]:
        """Return the paths of all folders. Each begins with the name of its source."""
        return list(self.call("GET", "/v1/tree/folders")["items"])

    def folder(self, path: str = "") -> Iterator[shapes.FolderItem]:
        """Yield the folders in a folder, then its notes and other files."""
        query: dict[str, Any] = {"below": path, "limit": 1000}
        while True:
            page = self._ask(shapes.FolderPage, "GET", "/v1/tree", query=query)
            yield from page.items
            if page.next is None:
                return
            query["cursor"] = page.next

    def search(
        self,
        text: str,
        *,
        mode: Literal["hybrid", "text", "vector"] = "hybrid",
        limit: int = 20,
        node_type: str | None = None,
        network: str | None = None,
        wait: float | None = None,
        syntax: Literal["words", "operators"] = "words",
    ) -> list[shapes.SearchHit]:
        """Return the nodes that fit a text by words (`text`), by meaning or by both.

        `hybrid` uses words alone if the model needs more than `wait` seconds (0.3).
        With `operators`, the text may have `"a phrase"`, `-word`, `tag:` and others.
        """
        return self.search_results(
            text,
            mode=mode,
            limit=limit,
            node_type=node_type,
            network=network,
            wait=wait,
            syntax=syntax,
        ).items

    def search_results(
        self,
        text: str,
        *,
        mode: Literal["hybrid", "text", "vector"] = "hybrid",
        limit: int = 20,
        node_type: str | None = None,
        network: str | None = None,
        wait: float | None = None,
        syntax: Literal["words", "operators"] = "words",
    ) -> shapes.SearchList:
        """Search as `search` does; `cause` says why words alone were used.

        `remark` says if an operator was not applied, or if hits may be missing.
        """
        query: Query = {
            "q": text,
            "mode": mode,
            "limit": limit,
            "type": node_type,
            "network": network,
            "wait": None if wait is None else str(wait),
            "syntax": syntax,
        }
        return self._ask(shapes.SearchList, "GET", "/v1/search", query=query)

    @overload
    def resonant(
        self,
        key: str,
        *,
        threshold: float | None = ...,
        limit: int = ...,
        circle: None = None,
    ) -> list[shapes.Resonance]: ...

    @overload
    def resonant(
        self, key: str, *, threshold: float | None = ..., limit: int = ..., circle: str
    ) -> list[shapes.PostMatch]: ...

    def resonant(
        self,
        key: str,
        *,
        threshold: float | None = None,
        limit: int = 20,
        circle: str | None = None,
    ) -> list[shapes.Resonance] | list[shapes.PostMatch]:
        """Return the nodes that are close in meaning to a node, the closest first.

        With the name or id of a `circle`, return the posts of others that match it.
        Without a `threshold`, the daemon's own applies.
        """
        path = node_path(key, "resonant")
        query: Query = {"threshold": threshold, "limit": limit, "circle": circle}
        found = self._ask(shapes.ResonanceList, "GET", path, query=query)
        return found.items if circle is None else found.posts

    def neighbours(
        self, key: str, *, depth: int = 1, limit: int = 50
    ) -> list[shapes.Neighbour]:
        """Return the nodes linked with a node, the nearest first."""
        path, query = node_path(key, "neighbours"), {"depth": depth, "limit": limit}
        return self._ask(shapes.NeighbourList, "GET", path, query=query).items

    def edges(
        self, *, source: str | None = None, target: str | None = None, limit: int = 100
    ) -> list[shapes.EdgeDocument]:
        """Return the first `limit` edges of `all_edges`."""
        query: Query = {"from": source, "to": target, "limit": limit}
        return self._ask(shapes.EdgeList, "GET", "/v1/edges", query=query).items

    def all_edges(
        self,
        *,
        source: str | None = None,
        target: str | None = None,
        edge_type: str | None = None,
    ) -> Iterator[shapes.EdgeDocument]:
        """Yield all edges, or those with this source, target and type."""
        query: dict[str, Any] = {
            "from": source,
            "to": target,
            "type": edge_type,
            "limit": 1000,
        }
        while True:
            page = self._ask(shapes.EdgeList, "GET", "/v1/edges", query=query)
            yield from page.items
            if page.next is None:
                return
            query["cursor"] = page.next

    def text(self, key: str) -> str:
        """Return the body of a node, empty if it has none."""
        with self._admitted():
            return self._client.read_text(node_path(key, "body"))[0]

    def add(
        self,
        label: str,
        *,
        node_type: str | None = None,
        network: str | None = None,
        metadata: Mapping[str, Any] | None = None,
    ) -> shapes.NodeDocument:
        """Create a node with a new key, made from its first plain words."""
        is_shared = self._client.space is not None
        key = new_thought_key(label, os.urandom(END_BYTES), is_shared=is_shared)
        return self.put(
            key, label, node_type=node_type, network=network, metadata=metadata
        )

    def create_note(
        self,
        name: str,
        text: str = "",
        *,
        folder: str | None = None,
        metadata: Mapping[str, Any] | None = None,
    ) -> shapes.NodeDocument:
        """Create a note with its file, links and tags, unless the name is taken."""
        content = _given(name=name, body=text, folder=folder, metadata=metadata)
        return self._ask(shapes.NodeDocument, "POST", "/v1/tree/notes", content)

    def daily_note(
        self,
        day: date,
        text: str = "",
        *,
        metadata: Mapping[str, Any] | None = None,
        name: str | None = None,
    ) -> shapes.NodeDocument:
        """Return the note of a day; the other arguments count only if it is new."""
        content = _given(day=day, body=text, metadata=metadata, name=name)
        return self._ask(shapes.NodeDocument, "POST", "/v1/daily-notes", content)

    def put(
        self,
        key: str,
        label: str,
        *,
        node_type: str | None = None,
        network: str | None = None,
        metadata: Mapping[str, Any] | None = None,
    ) -> shapes.NodeDocument:
        """Create a node, or replace all its fields."""
        content = _given(
            label=label, type=node_type, network=network, metadata=metadata
        )
        return self._ask(shapes.NodeDocument, "PUT", node_path(key), content)

    def change(
        self,
        key: str,
        *,
        label: str | None = None,
        node_type: str | None = None,
        network: str | None = None,
        metadata: Mapping[str, Any] | None = None,
    ) -> shapes.NodeDocument:
        """Change the given fields of a node. None in `metadata` removes a name."""
        content = _given(
            label=label, type=node_type, network=network, metadata=metadata
        )
        return self._ask(shapes.NodeDocument, "PATCH", node_path(key), content)

    def add_property(self, key: str, name: str, value: Any) -> bool:
        """Set a property of a node unless it has a value; return whether it is set.

        If the node is changed at the same moment, the error has the status 412.
        """
        with self._admitted():
            read, tag = self._client.read_text(node_path(key))
            node = msgspec.json.decode(read, type=shapes.NodeDocument)
            if (present := node.metadata.get(name)) is not None:
                return bool(present == value)
            content = msgspec.json.encode({"metadata": {name: value}})
            self._client.send("PATCH", node_path(key), content, read_tag=tag)
        return True

    def remove(self, key: str) -> None:
        """Move a node to the trash; the person can restore it for 30 days."""
        self._send("DELETE", node_path(key))

    def link(
        self, source: str, target: str, *, edge_type: str | None = None
    ) -> shapes.EdgeDocument:
        """Create an edge, or replace it by one with weight 1 and no metadata."""
        content = {"from": source, "to": target, **_given(type=edge_type)}
        return self._ask(shapes.EdgeDocument, "PUT", "/v1/edges", content)

    def unlink(self, edge_id: str) -> None:
        """Remove an edge."""
        self._send("DELETE", f"/v1/edges/{quote(edge_id, safe='')}")

    def pulse(self, key: str, energy: float = 1.0) -> float:
        """Add energy to a node; return its new energy. Both are in ATP."""
        path = node_path(key, "pulse")
        return self._ask(shapes.Energy, "POST", path, {"energy": energy}).atp

    def append(self, key: str, text: str) -> None:
        """Add a paragraph, list items or rows to the end of a node's body.

        What others write at the same time stays.
        """
        if text.strip():
            self.edit(key, AppendText(text))

    def edit(self, key: str, *edits: TextEdit) -> None:
        """Apply `AppendText` and `ReplaceText` edits to a body: all of them or none."""
        self._send("POST", node_path(key, "edits"), {"edits": edits})

    def files(self, key: str) -> list[shapes.AttachedFile]:
        """Return the files that are attached to a node."""
        return self._ask(shapes.AttachedList, "GET", node_path(key, "files")).items

    def read_file(self, file_hash: str) -> bytes:
        """Return the bytes of a file; it may come from another device."""
        return self._send("GET", f"/v1/files/{quote(file_hash, safe='')}")

    def attach(
        self, key: str, name: str, content: bytes, media_type: str = ""
    ) -> shapes.AttachedFile:
        """Attach a new file to a node."""
        path, query = node_path(key, "files"), {"name": name}
        with self._admitted():
            answer = self._client.send(
                "POST",
                path,
                content,
                content_type=media_type or _UNKNOWN_TYPE,
                query=query,
            )
        return msgspec.json.decode(answer, type=shapes.AttachedFile)

    def changes(
        self, since: str | None = None, *, limit: int = 100
    ) -> Iterator[ChangeList]:
        """Yield pages of what changed since a position, until none is left.

        Without `since`, all nodes come; with `"now"`, none. Store the `position` of a
        page once it is handled. An error with the code `changes.position_too_old`
        means: begin again without `since`, and drop the nodes that are not listed.
        """
        while True:
            query: Query = {"since": since, "limit": limit}
            page = self._ask(ChangeList, "GET", "/v1/changes", query=query)
            yield page
            if not page.more:
                return
            since = page.position

    def unseen(self) -> UnseenList:
        """Return what other members changed since the person last looked."""
        return self._ask(UnseenList, "GET", "/v1/unseen")

    def events(self, after: int | None = None) -> Generator[NumberedEvent]:
        """Yield events as they happen, first the past ones after number `after`.

        They come without end. Close the generator to end the connection.
        """
        headers = {} if after is None else {"Last-Event-ID": str(after)}
        with (
            self._admitted(),
            self._client.stream("/v1/events", headers=headers) as answer,
        ):
            for each in parse_events(answer.lines()):
                if each.type == "lost":
                    yield NumberedEvent(None, None)
                else:
                    event = msgspec.json.decode(each.data, type=Event)
                    yield NumberedEvent(int(each.id), event)

    def call(self, method: str, path: str, content: Any = None) -> Any:
        """Call a route that has no method here: send JSON, and return the decoded
        response.

        docs/reference/api.md describes the routes.
        """
        answer = self._send(method, path, content)
        return msgspec.json.decode(answer) if answer else None

    def _ask[Answer](
        self,
        kind: type[Answer],
        method: str,
        path: str,
        content: Mapping[str, Any] | None = None,
        *,
        query: Query | None = None,
    ) -> Answer:
        return msgspec.json.decode(self._send(method, path, content, query), type=kind)

    def _send(
        self,
        method: str,
        path: str,
        content: Mapping[str, Any] | None = None,
        query: Query | None = None,
    ) -> bytes:
        sent = None if content is None else msgspec.json.encode(content)
        with self._admitted():
            return self._client.send(method, path, sent, query=query)

    @contextmanager
    def _admitted(self) -> Iterator[None]:
        try:
            yield
        except TokenError as error:
            message = (
                "The daemon does not accept the token of this program: it was taken"
                " away or replaced, or the home was restored from a backup."
                " 'fractality programs list' shows who has one."
            )
            raise TokenRefusedError(message) from error


def open_graph(
    program: str | None = None, home: Path | None = None, *, space: str | None = None
) -> GraphClient:
    """Return a client of the daemon that runs on this machine.

    `program` is a name from `fractality programs add`; its token is read from the home.
    Without it, the token is in the variable FRACTALITY_TOKEN, or it is the home's own,
    which may do everything. `home` is a folder, by default that of the command line.
    `space` is the name or id of a shared space; a program needs a token of that space.

    Raises `DaemonAbsentError` if no daemon runs, `KeyUnavailableError` if the program
    has no token, and `UnknownSpaceError` or `AmbiguousSpaceError`.
    """
    place = _home(home)
    shared = shared_space_id(place, space)
    token = os.environ.get(TOKEN_VARIABLE)
    if program is not None:
        token = read_program_token(place, program, shared)
    return GraphClient.of_home(place, token, space=shared)


def list_spaces(home: Path | None = None) -> list[ListedSpace]:
    """Return the spaces of this device, the personal one first.

    This uses the home's own token: that of a program reaches only one space.
    """
    return spaces_of_home(_home(home))


def _home(home: Path | None) -> Path:
    return home or Path(os.environ.get("FRACTALITY_HOME") or default_home())


def _given(**fields: Any) -> dict[str, Any]:
    """Return the fields that are not None: the API sets the others itself."""
    return {name: value for name, value in fields.items() if value is not None}
