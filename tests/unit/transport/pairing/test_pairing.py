"""Two devices that share a code pair; whoever does not share it learns nothing."""

from collections import Counter
from dataclasses import replace

import msgspec
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from crdt.errors import PeerError
from tests.support.links.pairings import (
    NEWCOMER,
    OTHER,
    PROPOSAL,
    PROVISIONING,
    Wire,
    invitation,
    joining,
)
from transport.pairing.causes import describe_invitation
from transport.pairing.inviter import (
    FINISH_MS,
    LIFETIME_MS,
    MAX_TRIES,
    MAX_TRIES_PER_ADDRESS,
    InvitationState,
    RemoveNewcomer,
)
from transport.pairing.joiner import AskInviter, Consent, JoinedSpace, JoinFailed
from transport.pairing.messages import (
    MAX_ANSWER_BYTES,
    PairingFault,
    PairingHello,
    Refuse,
    Welcome,
    decode_inviter_message,
    encode,
)


def joined() -> Wire:
    """Return what was said while a device joined."""
    wire = Wire(invitation())
    assert wire.run(joining()) == JoinedSpace()
    return wire


def guess(wire: Wire, number: int) -> JoinedSpace | JoinFailed:
    """Try to join with the wrong code, from an address of its own."""
    guessing = replace(wire, source=f"198.51.100.{number}")
    return guessing.run(joining(OTHER, seed=f"guess {number}"))


def test_who_has_the_code_joins() -> None:
    """Both sides end knowing each other, and the provisioning data is unchanged."""
    wire = Wire(invitation())

    ended = wire.run(joining())

    assert ended == JoinedSpace()
    assert wire.invitation.state is InvitationState.JOINED
    assert (wire.admitted, wire.examined, wire.dismissed) == (
        [NEWCOMER],
        [PROVISIONING],
        [],
    )


def test_nothing_that_is_said_shows_who_pairs() -> None:
    """Names, keys and secrets are sealed."""
    said = b"".join(joined().said)

    for secret in (
        PROVISIONING.person_secret,
        PROVISIONING.space_keys,
        NEWCOMER.public_key,
        PROPOSAL.person_public_key,
        b"phone",
        b"laptop",
        b"orbit",
    ):
        assert secret not in said


def test_a_wrong_code_is_told_to_both() -> None:
    """Neither side learns more than that the code was another one."""
    wire = Wire(invitation())

    ended = guess(wire, 1)

    assert isinstance(ended, JoinFailed)
    assert ended.cause is PairingFault.WRONG_CODE
    assert (wire.invitation.state, wire.invitation.cause) == (
        InvitationState.OPEN,
        PairingFault.WRONG_CODE,
    )
    assert not wire.admitted
    assert not wire.examined


def test_five_wrong_codes_end_the_invitation() -> None:
    """After the fifth guess the right code is of no use any more."""
    wire = Wire(invitation())
    for number in range(MAX_TRIES):
        assert wire.invitation.tries_left == MAX_TRIES - number
        guess(wire, number)

    ended = wire.run(joining())

    assert wire.invitation.state is InvitationState.ENDED
    assert ended == JoinFailed(PairingFault.SPENT)


def test_a_wrong_code_leaves_room_for_the_right_one() -> None:
    """Four wrong tries do no harm."""
    wire = Wire(invitation())
    for number in range(MAX_TRIES - 1):
        guess(wire, number)

    assert wire.run(joining()) == JoinedSpace()


def begin(wire: Wire, source: str, seed: str) -> bytes:
    """Begin a try with the wrong code, and return the answer."""
    hello = joining(OTHER, seed=seed).start().message
    answer = replace(wire, source=source).ask(hello)
    assert answer is not None
    return answer


def test_a_try_under_way_has_not_failed() -> None:
    """While the right code is checked, nobody reads of the wrong one before."""
    wire = Wire(invitation())
    guess(wire, 1)
    assert "wrong code" in describe_invitation(wire.invitation)

    assert wire.ask(joining().start().message) is not None

    assert "wrong code" not in describe_invitation(wire.invitation)


def test_a_try_counts_with_its_first_message() -> None:
    """Whoever begins and falls silent has used up a try."""
    wire = Wire(invitation())
    for number in range(MAX_TRIES):
        begin(wire, f"198.51.100.{number}", str(number))

    assert wire.invitation.tries_left == 0
    assert "open another invitation" in describe_invitation(wire.invitation)
    assert wire.run(joining()) == JoinFailed(PairingFault.SPENT)


@pytest.mark.parametrize("agreement", [b"A" + b"\xff" * 32, b"B" + bytes(32)])
def test_rubbish_costs_no_try(agreement: bytes) -> None:
    """What is no message of the key agreement uses up only the sender's own share."""
    wire = Wire(invitation())
    for number in range(4 * MAX_TRIES):
        rubbish = encode(PairingHello(bytes((number,)) * 16, agreement))
        with pytest.raises(PeerError):
            wire.invitation.receive(rubbish, f"198.51.100.{number // 2}", 0)

    assert wire.invitation.tries_left == MAX_TRIES
    refusal = decode_inviter_message(begin(wire, "198.51.100.0", "guess"))
    assert isinstance(refusal, Refuse)
    assert refusal.cause is PairingFault.SPENT
    assert wire.run(joining()) == JoinedSpace()


@settings(max_examples=25)
@given(st.lists(st.integers(0, 5), max_size=12))
def test_no_address_uses_up_all_tries(sources: list[int]) -> None:
    """An address gets its share, all together get five, and no guess is free."""
    wire = Wire(invitation())
    welcomed = Counter[int]()
    for number, source in enumerate(sources):
        answer = begin(wire, f"198.51.100.{source}", str(number))
        welcomed[source] += isinstance(decode_inviter_message(answer), Welcome)

    shares = (min(MAX_TRIES_PER_ADDRESS, each) for each in Counter(sources).values())
    assert welcomed.total() == min(MAX_TRIES, sum(shares))
    assert max(welcomed.values(), default=0) <= MAX_TRIES_PER_ADDRESS
    assert wire.invitation.tries_left == MAX_TRIES - welcomed.total()


def test_a_try_under_way_is_not_ended_by_others() -> None:
    """Whoever has begun the last try can finish it, whatever else arrives."""
    wire = Wire(invitation())
    for number in range(MAX_TRIES - 1):
        begin(wire, f"198.51.100.{number}", str(number))
    joiner = joining()
    welcome = wire.ask(joiner.start().message)
    assert welcome is not None

    begin(wire, "203.0.113.1", "late")
    confirm = joiner.receive(welcome)

    assert isinstance(confirm, AskInviter)
    proposal = wire.ask(confirm.message)
    assert proposal is not None
    assert isinstance(joiner.receive(proposal), Consent)


@pytest.mark.parametrize("late_by", [0, 1, LIFETIME_MS])
def test_a_code_is_worth_nothing_after_ten_minutes(late_by: int) -> None:
    """The clock that is passed in decides, and the joiner is told."""
    wire = Wire(invitation(), now_ms=LIFETIME_MS + late_by)

    assert wire.run(joining()) == JoinFailed(PairingFault.EXPIRED)
    assert wire.invitation.state is InvitationState.ENDED


def test_a_try_that_outlasts_the_invitation_ends() -> None:
    """What began in time must also be confirmed in time."""
    wire = Wire(invitation())
    joiner = joining()
    welcome = wire.ask(joiner.start().message)
    assert welcome is not None
    confirm = joiner.receive(welcome)
    assert isinstance(confirm, AskInviter)

    wire.now_ms = LIFETIME_MS
    refusal = wire.ask(confirm.message)

    assert refusal is not None
    assert joiner.receive(refusal) == JoinFailed(PairingFault.EXPIRED)


def test_a_cancelled_invitation_is_over() -> None:
    """Who types the code afterwards is told why it does not work."""
    wire = Wire(invitation())
    wire.invitation.cancel()

    assert wire.run(joining()) == JoinFailed(PairingFault.CANCELLED)


def test_a_second_device_is_not_let_in() -> None:
    """An invitation is for one device, whoever else has the code."""
    wire = joined()

    assert wire.run(joining(seed="second")) == JoinFailed(PairingFault.TAKEN)
    assert wire.admitted == [NEWCOMER]


def test_a_device_that_is_rejected_leaves_the_invitation_open() -> None:
    """The joiner learns why, and may try again."""
    wire = Wire(invitation(), rejection=PairingFault.CLASH)

    assert wire.run(joining()) == JoinFailed(PairingFault.CLASH)
    wire.rejection = None
    assert wire.run(joining(seed="again")) == JoinedSpace()


def test_an_answer_that_was_lost_is_given_again() -> None:
    """Each question may be asked twice: nothing is counted, added or sealed twice."""
    wire = Wire(invitation())

    class Doubled(Wire):
        def ask(self, question: bytes) -> bytes | None:
            first = super().ask(question)
            assert super().ask(question) == first
            return first

    wire = Doubled(invitation())

    assert wire.run(joining()) == JoinedSpace()
    assert wire.admitted == [NEWCOMER]
    assert wire.invitation.tries_left == MAX_TRIES - 1


def test_large_provisioning_comes_in_pieces() -> None:
    """A roster that no message could carry arrives whole and in order."""
    statements = tuple(bytes((number,)) * 60_000 for number in range(20))
    wire = Wire(
        invitation(),
        provisioning=msgspec.structs.replace(PROVISIONING, statements=statements),
    )

    assert wire.run(joining()) == JoinedSpace()
    assert wire.examined == [wire.provisioning]
    assert max(map(len, wire.said)) <= MAX_ANSWER_BYTES


def test_provisioning_that_is_not_kept_is_taken_back() -> None:
    """A joiner that found a fault says so, and its device is removed again."""
    wire = Wire(invitation(), is_kept=False)

    wire.run(joining())

    assert wire.dismissed == [NEWCOMER]
    assert (wire.invitation.state, wire.invitation.cause) == (
        InvitationState.ENDED,
        PairingFault.FAILED,
    )


def silent_after_the_provisioning() -> Wire:
    """Return an invitation whose joiner never said that it has everything."""
    wire = Wire(invitation())
    joiner = joining()
    action: object = joiner.start()
    while isinstance(action, AskInviter | Consent):
        if isinstance(action, Consent):
            action = joiner.introduce(NEWCOMER)
            continue
        answer = wire.ask(action.message)
        assert answer is not None
        action = joiner.receive(answer)
    return wire


def test_a_device_that_falls_silent_is_taken_out_again() -> None:
    """Two minutes after it was added, and not before."""
    wire = silent_after_the_provisioning()

    assert wire.invitation.expire(FINISH_MS - 1) is None
    assert wire.invitation.expire(FINISH_MS) == RemoveNewcomer(NEWCOMER, None)
    assert wire.invitation.expire(FINISH_MS) is None


def test_an_added_device_is_not_cancelled() -> None:
    """Whoever gives up while a device takes its keys leaves that to its end."""
    wire = silent_after_the_provisioning()

    wire.invitation.cancel()

    assert wire.invitation.state is InvitationState.ADDED
