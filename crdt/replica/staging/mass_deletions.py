"""Holds back deletions by another device that look like an accident or an attack.

If a device deletes more than a quarter of the graph within a minute, its envelope is
refused for now, and the person is asked. The device sends it again, with all that
follows it. Rules of this file:

1. The times are those of the deletions. What somebody deleted bit by bit during weeks
   without a link is not held, although it comes at once.
2. An answer counts for an hour: for all envelopes that wait by then.
3. What other devices have accepted is accepted, as everybody builds on it.
4. Questions, answers and what is still to be restored are stored, so that a restart
   changes nothing.
5. Only what a person deleted counts, see `real_deletions`. Nor do the moves to another
   space by one's own devices. Those of other members do: their notes are gone here.
"""

from collections import deque
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from typing import Final

import apsw
import msgspec

from crdt.graph.origin import MOVED
from crdt.ids import DeviceId, NodeKey
from crdt.index.graph_index import TRASHED
from crdt.read_model.past.node_past import DELETED_BY_SOMEBODY

SHARE: Final = 4
"""A mass deletion affects more than one in this many nodes."""
AT_LEAST: Final = 20
"""Minimum number of nodes in a mass deletion."""
WITHIN_MS: Final = 60_000
"""The window in which deletions count together."""
ANSWER_MS: Final = 3600 * 1000
_MAX_KNOWN: Final = 1_000_000
_SETTING: Final = "mass deletions"


class Deletion(msgspec.Struct, frozen=True):
    """A node that another device deleted."""

    time_ms: int
    key: NodeKey
    is_moved: bool = False
    """Whether the device says that it has moved the node to another space."""


class HeldDeletion(msgspec.Struct, frozen=True, array_like=True):
    """Deletions that wait for the person's answer."""

    nodes: int
    """How many nodes the device has deleted, as far as is known."""
    all_nodes: int
    """How many nodes there were before the deletions."""
    since_ms: int
    """The earliest possible time of the first deletion."""
    are_moved: bool = False
    """Whether the device says of all of them that they went to another space."""


class _Question(msgspec.Struct, frozen=True, array_like=True):
    sequence: int
    """The sequence of the envelope that awaits the user's confirmation."""
    deletion: HeldDeletion


class _Answer(msgspec.Struct, frozen=True, array_like=True):
    until_ms: int
    is_kept: bool
    """Whether the nodes are restored."""


class _Stored(msgspec.Struct, frozen=True, array_like=True):
    """The persistent state: questions, answers and nodes to restore."""

    questions: dict[DeviceId, _Question] = {}
    answers: dict[DeviceId, _Answer] = {}
    to_restore: tuple[NodeKey, ...] = ()
    """Nodes that a device deleted and the person wants to keep."""


class MassDeletions:
    """Detects mass deletions that need confirmation, and stores the answers."""

    def __init__(
        self, connection: apsw.Connection, is_own: Callable[[DeviceId], bool]
    ) -> None:
        """`is_own` says whether a device belongs to the same person as this one."""
        self._is_own = is_own
        self._connection = connection
        row = connection.execute(
            "SELECT value FROM setting WHERE name = ?", (_SETTING,)
        ).fetchone()
        self._stored = _Stored() if row is None else _decode(row[0])
        self._known: dict[DeviceId, deque[Deletion]] = {}
        self.is_unsaved = False
        """Whether something has changed since the last `saved`."""

    @property
    def held(self) -> Mapping[DeviceId, HeldDeletion]:
        """The deletions of each device that wait for an answer."""
        questions = self._stored.questions.items()
        return {device: question.deletion for device, question in questions}

    @property
    def to_restore(self) -> Sequence[NodeKey]:
        """Nodes that a device deleted and the person wants to keep."""
        return self._stored.to_restore

    def check(
        self,
        author: tuple[DeviceId, int],
        deletions: Sequence[Deletion],
        visible: int,
        now_ms: int,
    ) -> HeldDeletion | None:
        """Return the mass deletion that needs confirmation, or None.

        `author` is the deleting device with its local number. `visible` counts the
        nodes after the deletions.
        """
        answer = self._stored.answers.get(author[0])
        if answer is not None and now_ms < answer.until_ms:
            return None
        first_ms = min(each.time_ms for each in deletions)
        known = self._lately(*author, first_ms)
        times = sorted(each.time_ms for each in (*known, *deletions))
        most = _most_within(times, WITHIN_MS)
        everything = visible + most
        if most < AT_LEAST or most * SHARE <= everything:
            return None
        are_moved = all(each.is_moved for each in (*known, *deletions))
        return HeldDeletion(most, everything, first_ms - WITHIN_MS, are_moved)

    def hold(self, device: DeviceId, sequence: int, deletion: HeldDeletion) -> None:
        """Record that a device's envelopes from `sequence` on await confirmation."""
        question = _Question(sequence, deletion)
        self._change(questions={**self._stored.questions, device: question})

    def note(self, device: DeviceId, deletions: Iterable[Deletion]) -> None:
        """Add a device's committed deletions to its cached recent ones, if any."""
        known = self._known.get(device)
        if known is None:
            return  # they are read when they are needed
        known.extend(deletions)
        newest = max((each.time_ms for each in known), default=0)
        while known and known[0].time_ms < newest - WITHIN_MS:
            known.popleft()

    def note_accepted(self, device: DeviceId, sequence: int) -> None:
        """Drop a device's open mass deletion question if its envelope was committed."""
        question = self._stored.questions.get(device)
        if question is not None and question.sequence <= sequence:
            self.drop((device,))

    def drop(self, devices: Container[DeviceId]) -> None:
        """Drop the open questions about mass deletions by these devices."""
        questions = self._stored.questions
        left = {key: each for key, each in questions.items() if key not in devices}
        if len(left) < len(questions):
            self._change(questions=left)

    def answer(
        self, author: tuple[DeviceId, int], now_ms: int, *, is_kept: bool
    ) -> None:
        """Record the user's answer to a mass deletion by (device, its local number).
        `is_kept` queues the deleted nodes for a restore.
        """
        device, number = author
        held = self.held.get(device)
        since_ms = now_ms - WITHIN_MS if held is None else held.since_ms
        self.drop((device,))
        answer = _Answer(now_ms + ANSWER_MS, is_kept)
        self._change(answers={**self._stored.answers, device: answer})
        if is_kept:
            # Only the memory knows of texts that were emptied.
            found = *self._read(device, number, since_ms), *self._known.get(device, ())
            keys = {each.key: None for each in found if each.time_ms >= since_ms}
            self._change(to_restore=(*self._stored.to_restore, *keys))
            self._known.pop(device, None)  # they are not deleted any more

    def wanted(
        self, device: DeviceId, deletions: Iterable[Deletion], now_ms: int
    ) -> list[NodeKey]:
        """Return the deleted keys to restore: all if the user recently rejected this
        device's mass deletion, else none.
        """
        answer = self._stored.answers.get(device)
        is_kept = answer is not None and answer.is_kept and now_ms < answer.until_ms
        return [each.key for each in deletions] if is_kept else []

    def write(self, to_restore: Sequence[NodeKey]) -> None:
        """Store the mass deletion questions, answers and the nodes still to restore.

        Writes in the caller's transaction. Call `saved` after the commit.
        """
        stored = msgspec.structs.replace(self._stored, to_restore=tuple(to_restore))
        self._connection.execute(
            "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
            (_SETTING, msgspec.msgpack.encode(stored)),
        )

    def saved(self, to_restore: Sequence[NodeKey]) -> None:
        """Mark the mass deletion state as saved, with the nodes still to restore."""
        self._change(to_restore=tuple(to_restore))
        self.is_unsaved = False

    def _change(self, **changes: object) -> None:
        changed = msgspec.structs.replace(self._stored, **changes)
        self.is_unsaved |= changed != self._stored
        self._stored = changed

    def _lately(
        self, device: DeviceId, number: int, first_ms: int
    ) -> Sequence[Deletion]:
        """Return a device's deletions since `WITHIN_MS` before `first_ms`.

        Only the first call reads the store; `note` then maintains that sliding window.
        """
        if device not in self._known:
            self._known[device] = self._read(device, number, first_ms - WITHIN_MS)
        return self._known[device]

    def _read(self, device: DeviceId, number: int, since_ms: int) -> deque[Deletion]:
        """Return the nodes in the trash that a device put there since a time.

        `number` is its local number. What another device changed or deleted later is
        not among them.
        """
        rows = self._connection.execute(
            "SELECT deleted_ms, key, instr(coalesce(metadata, ''), ?5) FROM node"
            " WHERE state = ?1 AND updated_ms >= ?2"
            f" AND deleted_ms >= ?2 AND changed_by = ?3 AND {DELETED_BY_SOMEBODY}"
            " AND (?4 OR instr(coalesce(metadata, ''), ?5) = 0) ORDER BY deleted_ms",
            (TRASHED, since_ms, number, not self._is_own(device), f'"{MOVED}":'),
        )
        found = (Deletion(ms, NodeKey(key), bool(moved)) for ms, key, moved in rows)
        return deque(found, maxlen=_MAX_KNOWN)


def _most_within(times: Sequence[int], width_ms: int) -> int:
    """Return the largest count of ascending `times` in any window of `width_ms`."""
    first = most = 0
    for number, time_ms in enumerate(times):
        while times[first] <= time_ms - width_ms:
            first += 1
        most = max(most, number - first + 1)
    return most


_decode: Final = msgspec.msgpack.Decoder(_Stored).decode
