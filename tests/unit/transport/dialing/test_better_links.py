"""Dialling through relays, and for a link that is better than the present one."""

from itertools import pairwise

from tests.support.simulation.dialling import (
    HIGHER,
    ME,
    Watched,
    device,
    fail,
    fail_often,
    link,
    no_dice,
    unlink,
    watched,
)
from transport.dialing.peer_state import MAX_BETTER_MS, NEWS_GAP_MS
from transport.dialing.policy import HANDOVER_MS, MAX_DIALS, STABLE_MS, DialPolicy
from transport.dialing.reasons import Linked


def relayed(*numbers: int) -> Watched:
    """Return a policy with links that a relay passes on."""
    one = watched(*numbers)
    for number in numbers:
        one.sound.add(device(number))
        one.do(one.policy.link_up(device(number), one.now_ms, "relay"))
    return one


def test_a_better_link_is_tried_less_and_less_often_but_for_ever() -> None:
    """Failures do not hide that there is a link; with WebRTC the tries end."""
    one, times = relayed(9), []
    for _ in range(3600):
        one.pass_time(1000)
        if HIGHER in one.running:
            times.append(one.now_ms)
            fail(one, 9)
    waits = [later - earlier for earlier, later in pairwise(times)]

    assert times[0] < 3000
    assert waits == sorted(waits)
    assert waits[0] < 30_000 < waits[-1] == MAX_BETTER_MS
    assert isinstance(one.policy.explain(HIGHER, one.now_ms), Linked)
    link(one, 9)
    assert one.policy.wake_ms(one.now_ms) is None


def test_such_dials_leave_room_for_devices_without_a_link() -> None:
    """They take half of the places."""
    one = relayed(6, 7, 8, 9)
    one.pass_time(STABLE_MS)

    assert len(one.running) == MAX_DIALS // 2


def test_if_the_link_ends_any_other_will_do() -> None:
    """The dial that would take no relay makes way for one that does."""
    one = relayed(9)
    one.pass_time(STABLE_MS + HANDOVER_MS)
    before = one.running[HIGHER]
    unlink(one, 9)

    assert one.running[HIGHER].attempt > before.attempt


def test_the_link_with_a_relay_itself_is_the_best_one() -> None:
    """Nothing more is dialled."""
    policy = DialPolicy(ME, no_dice, is_relay=lambda _: True)
    policy.set_wanted([HIGHER], 0)
    policy.link_up(HIGHER, 0, "relay")

    assert policy.wake_ms(0) is None


def test_a_device_that_comes_to_the_relay_is_dialled_there_at_once() -> None:
    """However long it was away."""
    one = watched(9)
    fail_often(one, 9)
    fail(one, 9)
    one.do(one.policy.set_at_relay({HIGHER}, {HIGHER}, one.now_ms))
    one.pass_time(NEWS_GAP_MS)

    assert None in [step.address for step in one.running[HIGHER].steps]
