"""The room of one body: collects the edits of its clients and stores them in groups.

Rules of this file:

1. An edit is durable before any client sees it. After the commit it is sent to every
   client, including its author, for whom the echo confirms durability.
2. The first edit after a pause is committed at once. Edits that arrive during a commit,
   or during the short pause after it, share the next commit.
3. The queue of edits is bounded (back-pressure): a client that sends more than the disk
   can store is not read from until the queue has space.
4. Some keyboards enter an emoji as two separate surrogates. Yjs sends U+FFFD for each,
   but the whole character once it has both. So an edit with U+FFFD is held back, and
   the client is asked to resend its changes.
5. An editor with a reserved client id is stored under an alias. If that orders the
   characters differently than the editor shows them, the editor is told to reload.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from typing import Final

import msgspec

from crdt.errors import (
    ConflictError,
    MalformedError,
    NotFoundError,
    RefusedError,
    StoreError,
)
from crdt.graph.commands import EditBody
from crdt.ids import FIRST_DERIVED_CLIENT, NodeKey
from crdt.replica.commands.outcome import Outcome
from crdt.yjs.client_aliases import alias, large_clients, reads_alike
from crdt.yjs.update import EMPTY_UPDATE
from daemon.sync.live.aliases import hide_clients
from daemon.sync.live.awareness import Awareness, AwarenessSource
from daemon.sync.live.editor import (
    FAULT,
    MALFORMED,
    NO_NODE,
    NOT_STORED,
    OTHER_ORDER,
    REFUSED,
    Editor,
    Ending,
)
from daemon.sync.live.own_ids import SyncMessage, clients_in
from daemon.sync.live.y_protocol import (
    Missing,
    PresenceQuery,
    StateVector,
    Update,
    YPresence,
    YPresences,
    YRefusal,
    decode_message,
    encode_message,
    encode_presences,
)
from transport.containment import places

logger = logging.getLogger(__name__)

PAUSE_MS: Final = 50
"""Least time from one commit of a body to the next: at most twenty flushes a second."""
_PAUSE_FACTOR: Final = 2
"""After a slow commit, the pause is this many times as long as the commit was."""
_EXPIRE_SECONDS: Final = 5.0
_COMPARE_MS: Final = 1000
"""Minimum time between two comparisons of the editors' text with the stored one."""
_LOST: Final = (REFUSED, NOT_STORED)
MAX_WAITING: Final = 256
MAX_WAITING_BYTES: Final = 8 * 1024 * 1024
_HALF: Final = "\ufffd".encode()
_HALF_MS: Final = 100
"""How long to wait for the second half of a surrogate pair."""
_ANSWER_MS: Final = 5000
"""How long a client has to resend its changes; then its edits are stored unchanged."""
_MAX_HALF_BYTES: Final = 64 * 1024
_NOTHING: Final = b"\x00"
"""The state vector of an empty document."""


class BodyStore(msgspec.Struct, frozen=True):
    """The two functions of the store that a room uses."""

    edit: Callable[[EditBody], Awaitable[Outcome]]
    """Executes a command durably, or raises the reason for refusing it."""
    missing: Callable[[NodeKey, bytes], Awaitable[tuple[bytes, bytes]]]
    """Takes a client's state vector; returns what the client lacks, and the body's own
    state vector."""


class _Edit(msgspec.Struct, frozen=True):
    editor: Editor
    update: bytes
    is_answer: bool = False
    """Whether the update is the client's reply to our state vector (sync step 2)."""


class _Half(msgspec.Struct):
    """A client's held-back edits, starting with one that may have a lone surrogate."""

    updates: list[bytes]
    due_ms: int
    is_asked: bool = False
    """Whether the client was asked to resend its changes."""


@dataclass(eq=False, slots=True)
class Room:
    """The clients of one body, and their edits that are not stored yet."""

    key: NodeKey
    store: BodyStore
    monotonic_ms: Callable[[], int]
    send_presences: Callable[[NodeKey, bytes], None]
    """Called with an awareness update for other devices when clients here change."""
    secret: bytes = field(repr=False)
    """Hides the ids of clients here from other devices."""
    editors: set[Editor] = field(default_factory=set)
    awareness: Awareness = field(default_factory=Awareness)
    _waiting: list[_Edit] = field(default_factory=list)
    _waiting_bytes: int = 0
    _halves: dict[Editor, _Half] = field(default_factory=dict)
    _stored_ids: set[int] = field(default_factory=set)
    """Reserved client ids and aliases that the body is known to have."""
    _shared_ids: set[int] = field(default_factory=set)
    """Ids of editors that all clients get instead of the aliases: tabs of a browser
    also give their letters to each other directly."""
    _compare_at_ms: int | None = None
    _arrived: asyncio.Event = field(default_factory=asyncio.Event)
    _taken: asyncio.Event = field(default_factory=asyncio.Event)
    _left: asyncio.Event = field(default_factory=asyncio.Event)

    def join(self, editor: Editor) -> None:
        """Add a client, and show it who else is editing."""
        self.editors.add(editor)
        editor.ids.add(self._shared_ids)
        if present := self.awareness.present():
            editor.send(encode_message(YPresences(present)))

    def leave(self, editor: Editor) -> None:
        """Remove a client; the room ends with the last one."""
        self.editors.discard(editor)
        self._release(editor)
        self._show_presences(self.awareness.remove_source(editor, self.monotonic_ms()))
        if not self.editors:
            self._left.set()
            self._arrived.set()

    async def receive(self, editor: Editor, data: bytes) -> None:
        """Handle a message of a client; disconnect the client if it is malformed.

        Returns when there is room for the next message.
        """
        try:
            message = decode_message(data)
            if isinstance(message, SyncMessage):
                if not await self._learn_ids(editor, message):
                    return
                message = editor.ids.to_store(message)
            match message:
                case StateVector(encoded=state):
                    await self._answer(editor, state)
                case Missing(update=update):
                    if not self._holds(editor, update, is_answer=True):
                        await self._submit(editor, update, is_answer=True)
                case Update(update=update):
                    if not self._holds(editor, update, is_answer=False):
                        await self._submit(editor, update)
                case YPresences(presences=sent):
                    now_ms = self.monotonic_ms()
                    self._show_presences(self.awareness.update(sent, editor, now_ms))
                case PresenceQuery():
                    present = self.awareness.present()
                    editor.send(encode_message(YPresences(present)))
                case YRefusal():
                    editor.end(MALFORMED)
        except MalformedError:
            editor.end(MALFORMED)

    def show_update(self, update: bytes) -> None:
        """Send a durable update to every client."""
        self._stored_ids |= large_clients(update)
        for editor in self.editors:
            if editor.ids.can_get(update):
                self._tell(editor, Update(update))

    def receive_presences(
        self, presences: list[YPresence], source: AwarenessSource
    ) -> None:
        """Apply presences that another device sent, and show the changes."""
        changed = self.awareness.update(presences, source, self.monotonic_ms())
        self._show_presences(changed, is_own=False)

    def remove_source(self, source: AwarenessSource) -> None:
        """Show that the clients of another device are gone."""
        changed = self.awareness.remove_source(source, self.monotonic_ms())
        self._show_presences(changed, is_own=False)

    def own_presences(self) -> list[YPresence]:
        """Return the presences of clients here, as other devices may see them."""
        return self._hide_clients(self.awareness.present_from(self.editors))

    def end(self, ending: Ending) -> None:
        """Disconnect every client."""
        for editor in self.editors:
            editor.end(ending)

    async def run(self) -> None:
        """Store edits until the last client has left and nothing waits any more."""
        try:
            while self._waiting or not self._left.is_set():
                is_due_soon = self._halves or self._compare_at_ms is not None
                seconds = _HALF_MS / 1000 if is_due_soon else _EXPIRE_SECONDS
                await self._wait(self._arrived, seconds)
                self._arrived.clear()
                self._show_presences(self.awareness.expire(self.monotonic_ms()))
                await self._complete_halves()
                if self._waiting:
                    started_ms = self.monotonic_ms()
                    await self._commit(self._take_waiting())
                    took_ms = self.monotonic_ms() - started_ms
                    pause_ms = max(PAUSE_MS - took_ms, _PAUSE_FACTOR * took_ms)
                    await self._wait(self._left, pause_ms / 1000)
                await self._compare_orders()
        except Exception as error:  # noqa: BLE001  # a bug in one room ends only that
            logger.error("live editing of a body failed: %s", places(error))  # noqa: TRY400  # no content
            self.end(FAULT)

    async def _answer(self, editor: Editor, state_vector: bytes) -> None:
        if (found := await self._missing(editor, state_vector)) is not None:
            update, state = found
            self._stored_ids |= large_clients(state)
            self._tell(editor, Missing(update))
            self._tell(editor, StateVector(state))

    def _tell(self, editor: Editor, message: SyncMessage) -> None:
        editor.send(encode_message(editor.ids.to_editor(message)))
        if editor.ids.originals and self._compare_at_ms is None:
            self._compare_at_ms = self.monotonic_ms() + _COMPARE_MS
            self._arrived.set()

    async def _learn_ids(self, editor: Editor, message: SyncMessage) -> bool:
        """Set up aliases for a message's reserved client ids that the body lacks.

        Returns False if the client was disconnected.
        """
        named = clients_in(message)
        own = {each for each in named if each >= FIRST_DERIVED_CLIENT}
        own -= self._stored_ids
        own -= editor.ids.aliases.keys()
        if own:
            if (found := await self._missing(editor, _NOTHING)) is None:
                return False
            self._stored_ids |= large_clients(found[1])
            own -= self._stored_ids
            editor.ids.add(own)
            new = {each for each in own if alias(each) not in self._stored_ids}
            self._shared_ids |= new
            for each in self.editors:
                each.ids.add(new)
        if isinstance(message, StateVector) and not editor.ids.asks_with(named):
            editor.end(OTHER_ORDER)
            return False
        return True

    async def _compare_orders(self) -> None:
        """If the check is due, disconnect editors whose text is ordered differently
        from the stored one because of client id aliases.
        """
        if self._compare_at_ms is None or self.monotonic_ms() < self._compare_at_ms:
            return
        self._compare_at_ms = None
        views = [(each, dict(each.ids.originals)) for each in self.editors]
        views = [(editor, ids) for editor, ids in views if ids]
        found = await self._missing(views[0][0], _NOTHING) if views else None
        if found is None:
            return
        alike: dict[frozenset[int], bool] = {}
        for _, ids in views:
            known = frozenset(ids.values())
            if known not in alike:
                alike[known] = await asyncio.to_thread(reads_alike, found[0], ids)
            if alike[known]:
                self._shared_ids |= known
        differing = {known for known, is_alike in alike.items() if not is_alike}
        self._shared_ids.difference_update(*differing)
        for editor, ids in views:
            if frozenset(ids.values()) in differing:
                editor.end(OTHER_ORDER)

    async def _missing(
        self, editor: Editor, state_vector: bytes
    ) -> tuple[bytes, bytes] | None:
        """Call `BodyStore.missing`; on failure, disconnect the client and
        return None.
        """
        try:
            return await self.store.missing(self.key, state_vector)
        except NotFoundError:
            editor.end(NO_NODE)
        except StoreError:
            editor.end(NOT_STORED)
        return None

    def _holds(self, editor: Editor, update: bytes, *, is_answer: bool) -> bool:
        """Hold an edit back if it, or an earlier one, may have a lone surrogate.

        `is_answer` says whether the client sends all that the body lacks.
        """
        half = self._halves.get(editor)
        if half is None:
            if is_answer or _HALF not in update or len(update) > _MAX_HALF_BYTES:
                return False
            self._halves[editor] = _Half([update], self.monotonic_ms() + _HALF_MS)
            self._arrived.set()
            return True
        if is_answer and half.is_asked and update != EMPTY_UPDATE:
            del self._halves[editor]  # the answer holds all of it
            return False
        half.updates.append(update)
        if sum(map(len, half.updates)) > _MAX_HALF_BYTES:
            self._release(editor)
        return True

    async def _complete_halves(self) -> None:
        """Ask clients to resend held-back edits; store them as they are on
        a timeout.
        """
        now_ms = self.monotonic_ms()
        for editor, half in list(self._halves.items()):
            if now_ms < half.due_ms:
                continue
            if half.is_asked:
                self._release(editor)
                continue
            half.is_asked, half.due_ms = True, now_ms + _ANSWER_MS
            await self._ask(editor)

    async def _ask(self, editor: Editor) -> None:
        """Send a client the body's state vector, so that it resends
        unstored changes.
        """
        if (found := await self._missing(editor, _NOTHING)) is not None:
            self._tell(editor, StateVector(found[1]))

    def _release(self, editor: Editor) -> None:
        """Let the edits that were kept back be stored as they came."""
        half = self._halves.pop(editor, None)
        if half is not None:
            self._waiting += [_Edit(editor, update) for update in half.updates]
            self._waiting_bytes += sum(map(len, half.updates))
            self._arrived.set()

    async def _submit(
        self, editor: Editor, update: bytes, *, is_answer: bool = False
    ) -> None:
        if update == EMPTY_UPDATE:
            return
        while self._waiting and (
            len(self._waiting) >= MAX_WAITING
            or self._waiting_bytes + len(update) > MAX_WAITING_BYTES
        ):
            self._taken.clear()
            await self._taken.wait()
        self._waiting.append(_Edit(editor, update, is_answer))
        self._waiting_bytes += len(update)
        self._arrived.set()

    def _take_waiting(self) -> list[_Edit]:
        edits, self._waiting, self._waiting_bytes = self._waiting, [], 0
        self._arrived.clear()
        self._taken.set()
        return edits

    async def _commit(self, edits: list[_Edit]) -> None:
        # Later edits build on a lost one, so they cannot be applied without it. The
        # client sends all of them again after it has reconnected.
        edits = [each for each in edits if each.editor.ending not in _LOST]
        if not edits:
            return
        updates = tuple(each.update for each in edits)
        try:
            await self.store.edit(EditBody(key=self.key, updates=updates))
        except NotFoundError:
            self.end(NO_NODE)
        except RefusedError as refusal:
            if len(edits) > 1:
                # Only one of them may be wrong, so each is tried alone.
                for each in edits:
                    await self._commit([each])
            elif isinstance(refusal, ConflictError) and not edits[0].is_answer:
                # A client that types during a reconnect sends its newest characters
                # before its offline ones. The answer has them all.
                await self._ask(edits[0].editor)
            else:
                why = encode_message(YRefusal(str(refusal)))
                edits[0].editor.end(REFUSED, why)
        except StoreError:
            for each in edits:
                each.editor.end(NOT_STORED)

    def _show_presences(self, changed: list[YPresence], *, is_own: bool = True) -> None:
        if changed:
            self._send(encode_message(YPresences(changed)))
            if is_own:
                hidden = self._hide_clients(changed)
                self.send_presences(self.key, encode_presences(hidden))

    def _hide_clients(self, presences: list[YPresence]) -> list[YPresence]:
        here = self.awareness.present_from(self.editors)
        clients = {each.client for each in (*here, *presences)}
        return hide_clients(presences, clients, self.secret)

    def _send(self, message: bytes) -> None:
        for editor in self.editors:
            editor.send(message)

    @staticmethod
    async def _wait(event: asyncio.Event, seconds: float) -> None:
        waiting: Awaitable[bool] = event.wait()
        try:
            await asyncio.wait_for(waiting, seconds)
        except TimeoutError:
            return
