"""What a peer can do that no honest one does, and what becomes of it.

Each case ends the session with its own cause, or is reported, and holds little memory.
"""

from collections.abc import Callable
from hashlib import sha256
from typing import Final

import pytest

from crdt.ids import DeviceId, SpaceId
from crdt.vectors import vector_hash
from tests.support.links.sessions import (
    DIGEST,
    ME,
    PEER,
    ROSTER,
    THIRD,
    ended_by,
    hello,
    of_kind,
    opened,
    started,
)
from transport.file_sync.piece_tree import PIECE_BYTES
from transport.link import GIVE_UP_MS, STALL_MS
from transport.space_sync.actions import (
    Action,
    Compared,
    EndCause,
    HandOver,
    Holdings,
    Keep,
    KeepCheckpointParts,
    Load,
    MemberStatus,
    Moving,
    NotAccepted,
    RosterState,
    StallCause,
    Stalled,
)
from transport.space_sync.frames import (
    MAX_DEVICES,
    MAX_STATEMENTS_BYTES,
    Acknowledge,
    Bye,
    Changed,
    CheckpointAccept,
    CheckpointOffer,
    CheckpointPart,
    Condition,
    Envelopes,
    EnvelopesRefused,
    Farewell,
    FilePiece,
    Frame,
    GraphDigest,
    Presence,
    RefusalCode,
    RosterHashes,
    Statements,
    StatementsKept,
)
from transport.space_sync.progress import DIGEST_INTERVAL_MS
from transport.space_sync.rate_limits import (
    BURST,
    SIDE_FRAME_BURST,
    SIDE_FRAMES_PER_SECOND,
)
from transport.space_sync.receiving import MAX_USELESS_BYTES
from transport.space_sync.rollback import DOUBT_MS
from transport.space_sync.sending import MAX_REWINDS, WINDOW_BYTES
from transport.space_sync.session import HELLO_MS, REST_MS, TICK_MS, SyncSession

OUT_OF_PLACE: Final[dict[str, Frame]] = {
    "second hello": hello({}),
    "statements nobody asked for": Statements((), is_last=True),
    "acknowledged statements that were not sent": StatementsKept(bytes(32)),
}


@pytest.mark.parametrize("name", OUT_OF_PLACE)
def test_frames_out_of_place_end_the_session(name: str) -> None:
    """What has no place in the order of things ends the session, and says so."""
    actions = opened().receive(OUT_OF_PLACE[name], 0)

    assert ended_by(actions) is EndCause.OUT_OF_PLACE
    assert of_kind(actions, Bye) == [Bye(Farewell.BROKEN_RULES)]


@pytest.mark.parametrize(
    "frame", [Acknowledge(0, {}), Envelopes((b"x",)), Presence(b"x"), RosterHashes(())]
)
def test_nothing_comes_before_hello(frame: Frame) -> None:
    """A peer that does not say hello first is not listened to."""
    session = started()

    assert ended_by(session.receive(frame, 0)) is EndCause.OUT_OF_PLACE


def test_a_silent_peer_is_left() -> None:
    """Without a hello the session ends after a while."""
    session = started()

    assert session.expire(HELLO_MS - 1) == []
    assert ended_by(session.expire(HELLO_MS)) is EndCause.STALLED


def test_a_foreign_space_ends_the_session() -> None:
    """Devices of different spaces have nothing to say to each other."""
    session = started()

    frame = hello({}, space=SpaceId(b"another space!!!"))

    assert ended_by(session.receive(frame, 0)) is EndCause.FOREIGN_SPACE


def test_too_many_devices_end_the_session() -> None:
    """A vector that grows beyond all rosters ends the session."""
    session = opened()
    cause = None
    for start in range(0, MAX_DEVICES + 2, 100):
        names = range(start + 1000, start + 1100)
        vector = {DeviceId(name.to_bytes(16)): 1 for name in names}
        cause = cause or ended_by(session.receive(Acknowledge(0, vector), 0))

    assert cause is EndCause.TOO_MANY_DEVICES


def test_acknowledging_too_much_ends_the_session() -> None:
    """A peer that acknowledges what it was not sent cannot be relied upon."""
    assert (
        ended_by(opened().receive(Acknowledge(1, {}), 0)) is EndCause.OVERACKNOWLEDGED
    )
    refused = EnvelopesRefused(((ME, 1, RefusalCode.GAP),))
    assert ended_by(opened().receive(refused, 0)) is EndCause.OVERACKNOWLEDGED


def test_taking_an_acknowledgement_back_ends_the_session() -> None:
    """What a peer held once, it holds."""
    session = opened(there={THIRD: 5})

    retreat = session.receive(Acknowledge(0, {THIRD: 4}), 0)

    assert ended_by(retreat) is EndCause.RETREATED


def test_a_flood_of_envelopes_ends_the_session() -> None:
    """Beyond its credit a peer is not listened to; until then it is."""
    session = opened(there={PEER: 100})
    mebibyte = Envelopes((bytes(2**20),))
    for _ in range(WINDOW_BYTES // 2**20):
        assert ended_by(session.receive(mebibyte, 0)) is None

    assert ended_by(session.receive(mebibyte, 0)) is EndCause.FLOODED


def test_one_large_envelope_is_within_the_credit() -> None:
    """An envelope larger than the window comes alone."""
    session = opened(there={PEER: 2})
    large = Envelopes((bytes(WINDOW_BYTES + 1),))

    assert of_kind(session.receive(large, 0), Keep)
    assert ended_by(session.receive(Envelopes((b"x",)), 0)) is EndCause.FLOODED


@pytest.mark.parametrize(
    "frame",
    [
        Changed(Condition.PAUSED),
        GraphDigest(bytes(32), DIGEST),
        CheckpointOffer(),
        FilePiece(b"x"),
    ],
)
def test_a_flood_of_small_frames_ends_the_session(frame: Frame) -> None:
    """Small frames cost as well, and are counted."""
    session = opened()
    causes = [ended_by(session.receive(frame, 0)) for _ in range(BURST)]

    assert EndCause.FLOODED in causes
    assert set(causes[: BURST // 2]) == {None}


def test_a_large_file_is_no_flood() -> None:
    """Its pieces may come for ever as fast as a good link carries them: 100 MB/s."""
    session, per_second = opened(), 100_000_000 // PIECE_BYTES
    for number in range(20 * per_second):
        actions = session.receive(FilePiece(b"x"), number * 1000 // per_second)
        assert ended_by(actions) is None


def test_a_flood_of_presence_is_dropped() -> None:
    """What may be lost is taken at its rate and dropped beyond, and nothing ends."""
    session = opened()
    handed = [session.receive(Presence(b"x"), now_ms) for now_ms in range(2001)]

    taken = sum(len(of_kind(each, HandOver)) for each in handed)
    assert taken == SIDE_FRAME_BURST + 2 * SIDE_FRAMES_PER_SECOND
    assert ended_by(session.receive(Acknowledge(0, {}), 2001)) is None


def test_statements_come_one_frame_at_a_time() -> None:
    """The next before the last is kept, or too much at once, ends the session."""
    some = Statements((b"x",), is_last=False)
    session = opened()
    session.receive(some, 0)
    count = MAX_STATEMENTS_BYTES // 2**15 + 1
    large = Statements((bytes(2**15),) * count, is_last=False)

    assert ended_by(session.receive(some, 0)) is EndCause.FLOODED
    assert ended_by(opened().receive(large, 0)) is EndCause.FLOODED


def test_useless_envelopes_end_the_session() -> None:
    """A peer that repeats itself for ever is left."""
    session = opened(here={PEER: 1}, there={PEER: 1})
    frame = Envelopes((bytes(2**20),))
    causes = []
    for _ in range(MAX_USELESS_BYTES // 2**20 + 1):
        session.receive(frame, 0)
        stored = session.kept(Holdings({PEER: 1}, DIGEST), 0, (), 0)
        causes.append(ended_by(stored))

    assert causes[-1] is EndCause.USELESS
    assert set(causes[:-1]) == {None}


@pytest.mark.parametrize(
    ("there", "cause"),
    [({PEER: 9}, StallCause.WITHHELD), ({}, StallCause.UNACKNOWLEDGED)],
)
def test_a_peer_that_does_nothing_is_reported_then_left(
    there: dict[DeviceId, int], cause: StallCause
) -> None:
    """Announcing without sending and taking without acknowledging are stalls."""
    here = {} if there else {ME: 1}
    session = opened(here, there)
    if here:
        session.loaded(ME, 0, [b"envelope"], 0)

    assert not of_kind(session.expire(STALL_MS - 1), Stalled)
    told = of_kind(session.expire(STALL_MS), Stalled)
    assert [each.cause for each in told] == [cause]
    assert ended_by(session.expire(GIVE_UP_MS - 1)) is None
    assert ended_by(session.expire(GIVE_UP_MS)) is EndCause.STALLED


def test_a_stall_is_counted_from_when_there_is_something_to_do() -> None:
    """A session at rest is hardly ever due; afterwards a peer has its time."""
    session = opened()
    session.expire(DIGEST_INTERVAL_MS)
    began = DIGEST_INTERVAL_MS + REST_MS
    assert session.due_ms == began

    session.advanced([(ME, 1, b"envelope")], Holdings({ME: 1}, DIGEST), began)

    assert session.due_ms == began + TICK_MS
    assert not of_kind(session.expire(began + STALL_MS - 1), Stalled)
    assert of_kind(session.expire(began + STALL_MS), Stalled)


def test_storing_that_has_just_begun_is_no_stall() -> None:
    """What comes at the end of a minute at rest is not taken for a minute's work."""
    session = opened()
    session.expire(DIGEST_INTERVAL_MS)
    end = DIGEST_INTERVAL_MS + REST_MS

    assert of_kind(session.receive(Envelopes((b"x",)), end - 1), Keep)

    assert not of_kind(session.expire(end), Stalled)
    assert session.due_ms == end + TICK_MS
    assert of_kind(session.expire(end + STALL_MS), Stalled)


def test_what_moves_again_is_told() -> None:
    """An acknowledgement ends a stall."""
    session = opened({ME: 1})
    session.loaded(ME, 0, [b"envelope"], 0)
    session.expire(STALL_MS)
    session.receive(Acknowledge(8, {ME: 1}), STALL_MS)

    assert of_kind(session.expire(STALL_MS + 1), Moving)


def test_a_peer_that_is_paused_is_not_a_fault() -> None:
    """A pause is reported as such, and ends nothing."""
    session = opened({ME: 1})
    session.loaded(ME, 0, [], 0)
    session.receive(Changed(Condition.PAUSED), 0)
    told = of_kind(session.expire(STALL_MS), Stalled)

    assert [each.cause for each in told] == [StallCause.PAUSED_THERE]
    assert ended_by(session.expire(GIVE_UP_MS)) is None


def test_a_device_that_forgot_its_own_envelopes_finds_out() -> None:
    """A copy of a home, or one set back, learns it from what others hold of it."""
    session = opened({}, {ME: 1})

    assert ended_by(session.expire(0)) is None
    actions = session.expire(DOUBT_MS)

    assert ended_by(actions) is EndCause.ROLLED_BACK_HERE
    assert of_kind(actions, Bye) == [Bye(Farewell.ROLLED_BACK)]


def test_a_device_that_forgot_its_own_envelopes_tells() -> None:
    """Its farewell is what names it a copy to the others."""
    session = opened({PEER: 2}, {PEER: 1})

    actions = session.receive(Bye(Farewell.ROLLED_BACK), 0)

    assert ended_by(actions) is EndCause.ROLLED_BACK_THERE


def test_silence_is_no_evidence_of_a_copy() -> None:
    """Envelopes of a silent peer that come through a third device accuse nobody."""
    session = opened({}, {})
    for sequence in range(1, 50):
        holdings = Holdings({PEER: sequence}, DIGEST)
        session.advanced([(PEER, sequence, b"x")], holdings, sequence * 1000)

        assert ended_by(session.expire(sequence * 1000)) is None


@pytest.mark.parametrize("cause", [EndCause.STOPPED, EndCause.FLOODED])
def test_an_ended_session_is_never_due(cause: EndCause) -> None:
    """No time comes any more for a session that is over."""
    session = opened({ME: 1})
    session.end(cause)

    assert session.due_ms is None
    assert session.expire(GIVE_UP_MS) == []


@pytest.mark.parametrize(
    "part",
    [
        CheckpointPart(bytes(16), 2, 2, b"x"),
        CheckpointPart(bytes(16), 0, 2, b"x"),
    ],
)
def test_checkpoints_come_when_wished(part: CheckpointPart) -> None:
    """A part nobody wished for, or beyond the total, ends the session."""
    assert ended_by(opened().receive(part, 0)) is EndCause.BROKEN_CHECKPOINT


def test_parts_come_in_order() -> None:
    """A part that does not follow the last one ends the session."""
    session = opened()
    session.receive(CheckpointOffer(), 0)
    assert of_kind(session.checkpoint_admitted(0), CheckpointAccept)
    first = CheckpointPart(bytes(16), 0, 3, b"part")

    assert ended_by(session.receive(first, 0)) is None
    again = session.receive(first, 0)
    assert ended_by(again) is EndCause.BROKEN_CHECKPOINT


def test_more_parts_may_follow_than_the_first_one_said() -> None:
    """Their giver still writes the rest; what is stored knows of the newest number."""
    session = opened()
    session.receive(CheckpointOffer(), 0)
    session.checkpoint_admitted(0)
    stored: list[KeepCheckpointParts] = []
    for index, total in enumerate((2, 5, 4, 4)):
        part = CheckpointPart(bytes(16), index, total, b"x")
        stored += of_kind(session.receive(part, 0), KeepCheckpointParts)
    actions = session.checkpoint_parts_kept(Holdings({}, DIGEST), 0)
    stored += of_kind(actions, KeepCheckpointParts)

    assert [(each.end, each.total) for each in stored] == [(1, 2), (4, 4)]
    late = CheckpointPart(bytes(16), 4, 5, b"x")
    assert ended_by(session.receive(late, 0)) is EndCause.BROKEN_CHECKPOINT


def test_parts_of_two_checkpoints_are_stored_apart() -> None:
    """Although the second one goes on with the number that follows the first."""
    session = opened()
    for checkpoint, first in ((b"a" * 16, 0), (b"b" * 16, 2)):
        session.receive(CheckpointOffer(), 0)
        assert of_kind(session.checkpoint_admitted(0), CheckpointAccept)
        for index in (first, first + 1):
            part = CheckpointPart(checkpoint, index, first + 2, b"x")
            assert ended_by(session.receive(part, 0)) is None

    stored: list[KeepCheckpointParts] = []
    for _ in range(3):
        actions = session.checkpoint_parts_kept(Holdings({}, DIGEST), 0)
        stored += of_kind(actions, KeepCheckpointParts)
    places = [(each.id[:1], each.first, len(each.parts)) for each in stored]
    assert places == [(b"a", 1, 1), (b"b", 2, 2)]


def refusing(refusal: RefusalCode, device: DeviceId) -> list[Action]:
    """Return what follows if an envelope of `device` is refused there."""
    session = opened({device: 1})
    session.loaded(device, 0, [b"one"], 0)
    return session.receive(EnvelopesRefused(((device, 1, refusal),)), 0)


@pytest.mark.parametrize("refusal", RefusalCode)
def test_each_refusal_has_its_answer(refusal: RefusalCode) -> None:
    """A gap is filled at once; all else waits for the roster, and is reported."""
    actions = refusing(refusal, THIRD)

    sent_again = of_kind(actions, Load) == [Load(THIRD, 0, 256 * 1024)]
    assert sent_again == (refusal is RefusalCode.GAP)
    assert of_kind(actions, NotAccepted)


def test_a_peer_that_always_finds_gaps_is_not_served_for_ever() -> None:
    """After some rounds the device's envelopes wait, and others go on."""
    session = opened({THIRD: 3})
    rounds = 0
    while of_kind(session.loaded(THIRD, 0, [b"one"], 0), Envelopes):
        rounds += 1
        session.receive(EnvelopesRefused(((THIRD, 1, RefusalCode.GAP),)), 0)

    assert rounds == MAX_REWINDS + 1


def test_the_peers_own_fork_ends_the_session() -> None:
    """A peer that signed two histories is not talked to any more."""
    session = opened(there={PEER: 3})
    session.receive(Envelopes((b"x",)), 0)
    stored = session.kept(Holdings({}, DIGEST), 0, [(PEER, 3, RefusalCode.FORK)], 0)

    assert ended_by(stored) is EndCause.FORKED


def test_different_graphs_at_one_vector_are_an_alarm() -> None:
    """It is told, and the newest envelopes are shown so that a fork is found."""
    session = opened({ME: 3}, {ME: 3})
    frame = GraphDigest(vector_hash({ME: 3}), bytes([1]) * 64)
    actions = session.receive(frame, 0)

    assert of_kind(actions, Compared) == [Compared(is_equal=False)]
    assert of_kind(actions, Load) == [Load(ME, 2, 1)]
    shown = session.loaded(ME, 2, [b"third"], 0)
    assert of_kind(shown, Envelopes) == [Envelopes((b"third",))]


@pytest.mark.parametrize(
    "act",
    [
        lambda session: session.receive(Acknowledge(0, {}), 0),
        lambda session: session.expire(10**9),
        lambda session: session.end(EndCause.STOPPED),
        lambda session: session.send_new([(ME, 1, b"x")], 0),
        lambda session: session.advanced([(ME, 1, b"x")], Holdings({ME: 1}, None), 0),
        lambda session: session.kept(Holdings({}, None), 0, (), 0),
        lambda session: session.roster_changed(ROSTER, 0),
    ],
)
def test_nothing_follows_the_end(act: Callable[[SyncSession], list[Action]]) -> None:
    """A session that ended asks for nothing more."""
    session = opened()
    session.end(EndCause.STOPPED)

    assert act(session) == []


def test_a_removed_peer_hears_why() -> None:
    """A peer that was removed is sent the statements, told, and let go."""
    session = opened()
    removal = RosterState(
        bytes([1]) * 32,
        (sha256(b"removal").digest(),),
        MemberStatus.REMOVED,
        MemberStatus.MEMBER,
    )
    session.roster_changed(removal, 0)
    told = session.statements_loaded([b"removal"], 0)
    actions = session.receive(StatementsKept(bytes(32)), 0)

    assert of_kind(told, Statements) == [Statements((b"removal",), is_last=False)]
    assert of_kind(actions, Bye) == [Bye(Farewell.REMOVED)]
    assert ended_by(actions) is EndCause.REMOVED_THERE
