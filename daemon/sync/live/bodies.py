"""All live editing on this device: one room for each body that clients edit now."""

import asyncio
from collections.abc import Callable
from types import TracebackType
from typing import Final, Self

from crdt.errors import ConflictError
from crdt.ids import NodeKey
from crdt.replica.results import Committed
from daemon.sync.live.awareness import AwarenessSource
from daemon.sync.live.editor import NO_NODE, RENAMED, STOPPING, Editor
from daemon.sync.live.presence_names import with_name
from daemon.sync.live.room import BodyStore, Room
from daemon.sync.live.y_protocol import decode_presences, encode_presences
from fractality_client.messages import Message

MAX_EDITORS: Final = 256


class LiveBodies:
    """Puts clients into rooms, and passes every commit to the rooms that it concerns.

    Presences can be exchanged with other devices. `send_presences` is called
    on the event loop with (node key, awareness update) when clients here change, and
    must not wait. `receive_presences` applies an update of another device, and
    `remove_source` removes the clients of that device. Nothing of this is stored.
    Other devices see aliases of the clients here, which follow from `secret`.
    """

    def __init__(
        self,
        store: BodyStore,
        monotonic_ms: Callable[[], int],
        secret: bytes,
        send_presences: Callable[[NodeKey, bytes], None] = lambda key, states: None,
    ) -> None:
        self.send_presences = send_presences
        self._store = store
        self._monotonic_ms = monotonic_ms
        self._secret = secret
        self._rooms: dict[NodeKey, Room] = {}
        self._tasks = asyncio.TaskGroup()

    async def __aenter__(self) -> Self:
        """Start accepting clients."""
        await self._tasks.__aenter__()
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """Wait until all received edits are stored; every client has left before."""
        await self._tasks.__aexit__(kind, error, trace)

    def join(self, key: NodeKey) -> tuple[Room, Editor]:
        """Return the room of a node's body and a new client in it.

        The caller has to call `leave` at the end. Raises `ConflictError` if there are
        too many clients.
        """
        if sum(len(room.editors) for room in self._rooms.values()) >= MAX_EDITORS:
            message = Message(
                "text.too_many_editors",
                "{limit} clients are editing live already, and no more are allowed."
                " Close some and try again.",
                limit=MAX_EDITORS,
            )
            raise ConflictError(message)
        room = self._rooms.get(key)
        if room is None:
            room = Room(
                key,
                self._store,
                self._monotonic_ms,
                self.send_presences,
                self._secret,
            )
            self._rooms[key] = room
            self._tasks.create_task(self._run(room))
        editor = Editor()
        room.join(editor)
        return room, editor

    def leave(self, room: Room, editor: Editor) -> None:
        """Remove a client that has disconnected."""
        room.leave(editor)
        if not room.editors:
            self._close(room)

    def show_commit(self, committed: Committed) -> None:
        """Send the durable changes of a commit to the clients of their bodies.

        They may come from live clients, from commands or from other devices.
        """
        for change in committed.bodies:
            if room := self._rooms.get(change.node):
                room.show_update(change.update)
        for key in committed.renamed:
            if room := self._rooms.get(key):
                room.end(RENAMED)
        for event in committed.events:
            if event.type == "node.deleted" and (
                room := self._rooms.get(NodeKey(event.key))
            ):
                room.end(NO_NODE)

    def stop(self) -> None:
        """Disconnect every client, because the daemon is stopping."""
        for room in self._rooms.values():
            room.end(STOPPING)

    def receive_presences(
        self,
        key: NodeKey,
        presences: bytes,
        source: AwarenessSource,
        name: str | None = None,
    ) -> None:
        """Show clients here who edits on another device, or raise `MalformedError`.

        With a `name`, all editors there are shown under it.
        """
        decoded = decode_presences(presences)
        if room := self._rooms.get(key):
            shown = [x if name is None else with_name(x, name) for x in decoded]
            room.receive_presences(shown, source)

    def remove_source(self, source: AwarenessSource) -> None:
        """Show clients here that the clients of `source` are gone: its link ended."""
        for room in self._rooms.values():
            room.remove_source(source)

    def presences(self) -> list[tuple[NodeKey, bytes]]:
        """Return an awareness update for each body, for a newly linked device."""
        return [
            (room.key, encode_presences(own))
            for room in self._rooms.values()
            if (own := room.own_presences())
        ]

    async def _run(self, room: Room) -> None:
        await room.run()
        self._close(room)

    def _close(self, room: Room) -> None:
        """Forget a room, so that the next client gets a new one."""
        if self._rooms.get(room.key) is room:
            del self._rooms[room.key]
