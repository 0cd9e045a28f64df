"""What is said of a device after any sequence of news is never better than it is."""

from collections.abc import Sequence
from itertools import pairwise
from typing import Final

import pytest
from hypothesis import given
from hypothesis import strategies as st
from msgspec.structs import replace

from crdt.ids import DeviceId
from crdt.roster.roster import Member, Role
from crdt.vectors import merged
from daemon.sync.devices.peer_record import ByRelays, PeerRecord, ThisDevice
from daemon.sync.devices.report import ReportedLinkKind
from daemon.sync.devices.status import (
    AtRelay,
    BrokenOff,
    DiskFull,
    KeyMissing,
    OtherProtocol,
    PeerStatus,
    SpaceState,
    Stopped,
    Unlinked,
    space_state,
)
from daemon.sync.devices.status_messages import explain
from transport.dialing.reasons import (
    DialFailed,
    Dialling,
    DialRefused,
    FailureCause,
    Linked,
    NoRoute,
    Reason,
)
from transport.protocol import PROTOCOL
from transport.space_sync.actions import (
    CheckpointProgress,
    Compared,
    Conditioned,
    EndCause,
    Greeted,
    Moving,
    News,
    NotAccepted,
    Progress,
    StallCause,
    Stalled,
)
from transport.space_sync.frames import Condition, RefusalCode

ME: Final = DeviceId(b"laptop".ljust(16))
PHONE: Final = DeviceId(b"phone".ljust(16))
MEMBER: Final = Member(PHONE, b"", b"", "phone", Role.WRITER)
HERE: Final = ThisDevice(
    device=ME,
    vector={ME: 3, PHONE: 2},
    is_sealed=True,
    is_removed=False,
    is_paused=False,
    is_disk_full=False,
    lacks_key=False,
    forked=frozenset(),
    misbehaved=frozenset(),
)
GREETED: Final = Greeted(Condition.READY)
CUT_SHORT: Final = DialFailed(FailureCause.CUT_SHORT, 0, 0)
VECTORS: Final = st.fixed_dictionaries(
    {}, optional={ME: st.integers(1, 4), PHONE: st.integers(1, 4)}
)
NEWS: Final[st.SearchStrategy[News]] = st.one_of(
    st.just(GREETED),
    st.builds(Conditioned, st.sampled_from(Condition)),
    st.builds(Progress, st.integers(0, 3), st.integers(0, 3)),
    st.builds(CheckpointProgress, st.integers(1, 3), st.just(3), st.booleans()),
    st.builds(Compared, st.booleans()),
    st.builds(
        NotAccepted,
        st.just(PHONE),
        st.just(1),
        st.sampled_from(RefusalCode),
        st.booleans(),
    ),
    st.builds(Stalled, st.sampled_from(StallCause)),
    st.just(Moving()),
)
EVENTS: Final = st.lists(
    NEWS
    | VECTORS
    | st.sampled_from(EndCause)
    | st.sampled_from(("link made", "link lost"))
)


def look(
    record: PeerRecord,
    here: ThisDevice = HERE,
    link: ReportedLinkKind | None = "webrtc",
    reason: Reason | None = None,
) -> PeerStatus:
    """Return how the phone stands."""
    return record.status(MEMBER, here, link, reason or Linked(0))


def tell(record: PeerRecord, events: Sequence[object], here: ThisDevice = HERE) -> None:
    """Let a record take in what happens, in order."""
    for event in events:
        match event:
            case dict():
                record.acknowledge(event, 1_000)
            case EndCause():
                record.session_ended(event)
            case "link made":
                record.link_made()
            case "link lost":
                record.session_ended(None)
            case _:
                record.note(event, here.vector)  # type: ignore[arg-type]  # all else is news


@given(events=EVENTS, vector=VECTORS, is_sealed=st.booleans())
def test_synced_and_safe_are_only_what_it_said_itself(
    *, events: list[object], vector: dict[DeviceId, int], is_sealed: bool
) -> None:
    """Safe takes its own acknowledgement of all; synced takes equal digests as well."""
    record = PeerRecord()
    tell(record, events)
    here = replace(HERE, vector=vector, is_sealed=is_sealed)
    standing = look(record, here)

    said: dict[DeviceId, int] = {}
    for before, event in pairwise([None, *events]):
        if isinstance(event, dict):
            said = merged({} if before == GREETED else said, event)
    if standing.is_safe:
        assert any(isinstance(event, dict) for event in events)
        assert is_sealed
        assert all(said.get(device, 0) >= held for device, held in vector.items())
    if standing.is_synced:
        assert Compared(is_equal=True) in events
        assert vector == HERE.vector


@given(EVENTS, st.sampled_from((Linked(0), CUT_SHORT, NoRoute(3, 0, 0))))
def test_who_is_not_linked_has_a_cause(events: list[object], reason: Reason) -> None:
    """Each device has a link or words for why it has none."""
    record = PeerRecord()
    tell(record, events)

    trouble = look(record, link=None, reason=reason).trouble

    assert trouble is not None
    assert explain(trouble)[0]


@given(EVENTS, st.sampled_from(StallCause))
def test_a_stall_is_red_until_it_moves(events: list[object], cause: StallCause) -> None:
    """Whatever came before, a stall is the state of the space; then it is not."""
    record = PeerRecord()
    tell(record, [*events, "link made", GREETED, Stalled(cause)])
    shown = look(record)
    assert shown.trouble is not None
    assert space_state([shown]) is SpaceState.STALLED

    tell(record, [Compared(is_equal=True), Moving()])
    assert space_state([look(record)]) is not SpaceState.STALLED


def test_what_stands_in_no_envelope_is_pending() -> None:
    """A change that is not sealed yet is nowhere else: nothing is safe or synced."""
    record = PeerRecord()
    tell(record, [GREETED, dict(HERE.vector), Compared(is_equal=True)])
    assert look(record).is_synced

    standing = look(record, replace(HERE, is_sealed=False))

    assert (standing.is_safe, standing.is_synced, standing.pending_out) == (
        False,
        False,
        1,
    )


def test_a_hello_replaces_what_was_known() -> None:
    """Who comes back from an older backup is not said to hold what it has lost."""
    record = PeerRecord(dict(HERE.vector), 1)
    assert look(record).is_safe

    tell(record, ["link made", GREETED, {PHONE: 2}])
    assert look(record).pending_out == 3

    tell(record, [{ME: 3}])
    assert look(record).is_safe


@pytest.mark.parametrize(
    "cause",
    [EndCause.BROKEN_ENVELOPE, EndCause.REJECTED, EndCause.STORE_FAILED],
    ids=lambda cause: cause.name,
)
def test_a_session_that_ends_again_and_again_shows_why(cause: EndCause) -> None:
    """The fault is told between sessions, in the next one and after a lost link."""
    record = PeerRecord()
    for again in range(3):
        tell(record, ["link made"])
        assert (look(record).trouble == BrokenOff(cause)) == bool(again)
        tell(record, [GREETED, {ME: 1}, Progress(2, 0), Progress(2, 0), cause])
        for reason in (CUT_SHORT, Dialling(1, 0)):
            shown = look(record, link=None, reason=reason)
            assert space_state([shown]) is SpaceState.STALLED
            assert shown.trouble is not None
            assert str(cause) in explain(shown.trouble)[0] or reason != CUT_SHORT
    tell(record, ["link made", "link lost"])
    assert look(record).trouble == BrokenOff(cause)
    gone = NoRoute(3, 0, 0)
    assert look(record, link=None, reason=gone).trouble == Unlinked(gone)

    tell(record, ["link made", GREETED, Compared(is_equal=True)])

    assert look(record).trouble is None


@pytest.mark.parametrize(
    ("cause", "moved"),
    [
        (EndCause.BROKEN_ENVELOPE, Progress(2, 1)),
        (EndCause.REJECTED, Progress(1, 2)),
        (EndCause.STALLED, Progress(2, 1)),
        (EndCause.STALLED, Progress(1, 2)),
        (EndCause.DISK_FULL, Progress(2, 1)),
        (EndCause.DISK_FULL_THERE, Progress(1, 2)),
    ],
)
def test_a_fault_is_over_when_what_it_held_up_moves(
    cause: EndCause, moved: Progress
) -> None:
    """Not by a link alone, nor by traffic the other way."""
    record = PeerRecord()
    tell(record, [cause, "link made", GREETED, Progress(2, 2)])
    assert record.ended is cause

    tell(record, [moved])

    assert record.ended is None


@pytest.mark.parametrize(
    ("cause", "is_here"),
    [(EndCause.DISK_FULL, True), (EndCause.DISK_FULL_THERE, False)],
)
def test_a_full_disk_is_named_though_the_link_ended(
    cause: EndCause, *, is_here: bool
) -> None:
    """The cause is not hidden by the link that ended of it."""
    record = PeerRecord()
    tell(record, ["link made", GREETED, cause])

    assert look(record, link=None, reason=CUT_SHORT).trouble == DiskFull(is_here)


def test_only_who_said_so_was_stopped() -> None:
    """A device that left is told from one that broke off for a fault of ours."""
    record = PeerRecord()
    tell(record, ["link made", EndCause.PEER_LEFT])
    assert look(record, link=None, reason=CUT_SHORT).trouble == Stopped()

    tell(record, ["link made", EndCause.REJECTED])

    trouble = look(record, link=None, reason=CUT_SHORT).trouble
    assert trouble == BrokenOff(EndCause.REJECTED)


def test_a_key_that_came_is_not_missing_any_more() -> None:
    """What was refused for want of a key there is forgotten when it was taken."""
    refused = NotAccepted(ME, 3, RefusalCode.NO_KEY, is_here=False)
    for over in (Progress(0, 0), Compared(is_equal=True), Moving(), "link made"):
        record = PeerRecord()
        tell(record, ["link made", GREETED, refused])
        assert look(record).trouble == KeyMissing(is_here=False)

        tell(record, [over])

        assert look(record).trouble is None


def test_what_stalled_in_a_replaced_session_is_over() -> None:
    """A link that takes over from another begins without its stall and progress."""
    record = PeerRecord()
    stall = Stalled(StallCause.NO_ANSWER)
    tell(record, ["link made", CheckpointProgress(1, 3, is_incoming=True), stall])

    tell(record, ["link made"])

    assert look(record).trouble is None
    assert record.progress is None


def test_a_finished_checkpoint_is_no_progress() -> None:
    """After the last part, progress is that of envelopes again."""
    record = PeerRecord()
    tell(record, [CheckpointProgress(2, 3, is_incoming=False)])
    assert record.progress is not None

    tell(record, [CheckpointProgress(3, 3, is_incoming=False)])

    assert record.progress is None


def test_a_relay_with_everything_explains_more_than_a_missing_route() -> None:
    """Devices that meet only there are in no trouble; who is refused still is."""
    record, relay = PeerRecord(), ByRelays("relay.example:7375")
    for reason, trouble in (
        (NoRoute(3, 0, 0), AtRelay("relay.example:7375")),
        (DialRefused(0), Unlinked(DialRefused(0))),
    ):
        assert record.status(MEMBER, HERE, None, reason, relay).trouble == trouble
    assert record.status(MEMBER, HERE, "webrtc", Linked(0), relay).trouble is None


@pytest.mark.parametrize("lacking", [0, 1])
def test_a_fault_ends_when_neither_side_lacks_anything(lacking):
    """A device refuses a relay's checkpoint, and gets all from another device."""
    record = PeerRecord()
    record.session_ended(EndCause.BROKEN_CHECKPOINT)
    record.link_made()

    record.note(Progress(lacking_here=lacking, lacking_there=0), {})

    assert (record.ended is None) == (lacking == 0)


def test_only_a_hello_lowers_the_vector_of_a_peer():
    """Its first envelopes arrive from itself, and the rest by a third device."""
    record = PeerRecord()

    tell(record, [GREETED, {PHONE: 6}, {PHONE: 4}])
    assert record.vector == {PHONE: 6}

    tell(record, [GREETED, {PHONE: 4}])
    assert record.vector == {PHONE: 4}


@pytest.mark.parametrize("cause", [EndCause.PEER_OLDER, EndCause.PEER_NEWER])
def test_a_refused_device_is_not_synced_until_it_greets(cause):
    """Equal graphs do not help: its next changes cannot arrive."""
    record = PeerRecord(dict(HERE.vector), 1, in_step_at=HERE.vector)
    record.session_ended(cause)

    status = record.status(MEMBER, HERE, None, Dialling(0, 0))
    assert status.trouble == OtherProtocol(is_older=cause is EndCause.PEER_OLDER)
    assert (status.is_synced, status.has_fault) == (False, True)

    record.note(Greeted(Condition.READY), HERE.vector)
    status = record.status(MEMBER, HERE, "webrtc", Linked(0))
    assert (status.trouble, status.is_synced) == (None, True)


def test_an_older_device_that_is_not_reached_has_both_causes():
    """It may have been updated, and then only the second one is left to mend."""
    reason = NoRoute(3, 0, 0)

    status = PeerRecord(protocol=1).status(MEMBER, HERE, None, reason)

    assert status.trouble == OtherProtocol(is_older=True, unreached=Unlinked(reason))


def test_a_manifest_from_before_an_update_does_not_undo_it():
    """It stays in a folder that its device no longer uses."""
    record = PeerRecord(protocol=PROTOCOL)

    record.note_signed_protocol(1)

    assert record.protocol == PROTOCOL
