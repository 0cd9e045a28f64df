"""The states of a sync session, the frames allowed in each, and the farewells.

Specification: docs/protocol/sync.md, which has the same table.
"""

from collections.abc import Mapping
from enum import Enum, auto
from typing import Final

from transport.space_sync.actions import EndCause
from transport.space_sync.frames import (
    Acknowledge,
    Addresses,
    AnnouncedCircles,
    Bye,
    Changed,
    CheckpointAccept,
    CheckpointOffer,
    CheckpointPart,
    CheckpointWanted,
    Confirmed,
    EmbeddingState,
    Envelopes,
    EnvelopesRefused,
    Farewell,
    FileNews,
    FilePiece,
    Forward,
    Frame,
    GraphDigest,
    Hello,
    KeepsConfirmations,
    Presence,
    ProgramVersion,
    RosterHashes,
    Statements,
    StatementsKept,
    VectorsGiven,
    VectorsWanted,
)


class State(Enum):
    """The state of a session. It decides which frames the peer may send."""

    GREETING = auto()
    """The peer has not sent its Hello yet."""
    AGREEING = auto()
    """The rosters differ, and the peer has not yet sent all statements that we lack."""
    SYNCING = auto()
    ENDED = auto()


class Trigger(Enum):
    """An event other than a frame that changes the state."""

    AGREED = auto()
    """All statements of the peer are durable here, or the rosters were the same."""


type Cue = type[Frame] | Trigger

TRANSITIONS: Final[Mapping[tuple[State, Cue], State]] = {
    (State.GREETING, Hello): State.AGREEING,
    (State.GREETING, Bye): State.ENDED,
    (State.AGREEING, Trigger.AGREED): State.SYNCING,
    (State.AGREEING, Acknowledge): State.AGREEING,
    (State.AGREEING, RosterHashes): State.AGREEING,
    (State.AGREEING, Statements): State.AGREEING,
    (State.AGREEING, StatementsKept): State.AGREEING,
    (State.AGREEING, Changed): State.AGREEING,
    (State.AGREEING, Presence): State.AGREEING,
    (State.AGREEING, Addresses): State.AGREEING,
    (State.AGREEING, ProgramVersion): State.AGREEING,
    (State.AGREEING, Forward): State.AGREEING,
    (State.AGREEING, CheckpointWanted): State.AGREEING,
    (State.AGREEING, AnnouncedCircles): State.AGREEING,
    (State.AGREEING, FileNews): State.AGREEING,
    (State.AGREEING, FilePiece): State.AGREEING,
    (State.AGREEING, Confirmed): State.AGREEING,
    (State.AGREEING, KeepsConfirmations): State.AGREEING,
    (State.AGREEING, EmbeddingState): State.AGREEING,
    (State.AGREEING, VectorsWanted): State.AGREEING,
    (State.AGREEING, VectorsGiven): State.AGREEING,
    (State.AGREEING, Bye): State.ENDED,
    (State.SYNCING, Acknowledge): State.SYNCING,
    (State.SYNCING, RosterHashes): State.SYNCING,
    (State.SYNCING, Statements): State.SYNCING,
    (State.SYNCING, StatementsKept): State.SYNCING,
    (State.SYNCING, Envelopes): State.SYNCING,
    (State.SYNCING, EnvelopesRefused): State.SYNCING,
    (State.SYNCING, CheckpointOffer): State.SYNCING,
    (State.SYNCING, CheckpointAccept): State.SYNCING,
    (State.SYNCING, CheckpointPart): State.SYNCING,
    (State.SYNCING, GraphDigest): State.SYNCING,
    (State.SYNCING, Changed): State.SYNCING,
    (State.SYNCING, Presence): State.SYNCING,
    (State.SYNCING, Addresses): State.SYNCING,
    (State.SYNCING, ProgramVersion): State.SYNCING,
    (State.SYNCING, Forward): State.SYNCING,
    (State.SYNCING, CheckpointWanted): State.SYNCING,
    (State.SYNCING, AnnouncedCircles): State.SYNCING,
    (State.SYNCING, FileNews): State.SYNCING,
    (State.SYNCING, FilePiece): State.SYNCING,
    (State.SYNCING, Confirmed): State.SYNCING,
    (State.SYNCING, KeepsConfirmations): State.SYNCING,
    (State.SYNCING, EmbeddingState): State.SYNCING,
    (State.SYNCING, VectorsWanted): State.SYNCING,
    (State.SYNCING, VectorsGiven): State.SYNCING,
    (State.SYNCING, Bye): State.ENDED,
}

FAREWELLS: Final = {
    EndCause.STOPPED: Farewell.CLOSING,
    EndCause.FAILED: Farewell.CLOSING,
    EndCause.FOREIGN_SPACE: Farewell.FOREIGN_SPACE,
    EndCause.PEER_OLDER: Farewell.VERSION,
    EndCause.PEER_NEWER: Farewell.VERSION,
    EndCause.FORKED: Farewell.FORKED,
    EndCause.ROLLED_BACK_HERE: Farewell.ROLLED_BACK,
    EndCause.REMOVED_HERE: Farewell.CLOSING,
    EndCause.REMOVED_THERE: Farewell.REMOVED,
    EndCause.STRANGER_THERE: Farewell.STRANGER,
    EndCause.DISK_FULL: Farewell.DISK_FULL,
    EndCause.STALLED: Farewell.STALLED,
}
"""The reason sent to the peer for each cause of ending; by default `BROKEN_RULES`."""

END_CAUSES: Final = {
    Farewell.REMOVED: EndCause.REMOVED_HERE,
    Farewell.FORKED: EndCause.COPIED_HERE,
    Farewell.ROLLED_BACK: EndCause.ROLLED_BACK_THERE,
    Farewell.STRANGER: EndCause.STRANGER_HERE,
    Farewell.FOREIGN_SPACE: EndCause.FOREIGN_SPACE,
    Farewell.BROKEN_RULES: EndCause.REJECTED,
    Farewell.DISK_FULL: EndCause.DISK_FULL_THERE,
    Farewell.STALLED: EndCause.STALLED,
}
"""Why the session ends when the peer says a farewell; otherwise `PEER_LEFT`."""
