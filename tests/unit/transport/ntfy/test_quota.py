"""The budget of requests to an ntfy server, and the pauses after its refusals."""

import random
from itertools import accumulate, takewhile

import msgspec
import pytest

from transport.ntfy.quota import ANNOUNCING_MESSAGES, DAILY_MESSAGES, NtfyQuota
from transport.ntfy.refusals import NtfyFailure, NtfyRefusal

HOUR_MS = 3600 * 1000
DAY_MS = 24 * HOUR_MS
MIDNIGHT_MS = 20_000 * DAY_MS
NOW_MS = MIDNIGHT_MS + 7 * HOUR_MS


def test_the_budget_is_per_day():
    """A message that does not fit whole is not sent."""
    quota = NtfyQuota()

    assert quota.take(DAILY_MESSAGES - 1, NOW_MS)
    assert not quota.take(2, NOW_MS)
    assert quota.take(2, NOW_MS + DAY_MS)
    assert quota.sent_today(NOW_MS + DAY_MS) == 2


def test_a_daily_limit_without_an_end_lasts_the_day_and_an_hour_at_least():
    """A clock that was wrong then does not prolong it."""
    quota, midnight_ms = NtfyQuota(), MIDNIGHT_MS + DAY_MS

    quota.silence(NtfyRefusal(429, 42908), 0, NOW_MS)
    assert quota.failure(midnight_ms - 1) is NtfyFailure.TOO_MANY
    assert quota.failure(midnight_ms) is None
    assert quota.failure(NOW_MS - 30 * DAY_MS) is None
    quota.silence(NtfyRefusal(429, 42908), 0, midnight_ms - 1)
    assert quota.silence_ms(midnight_ms - 1) == HOUR_MS


@pytest.mark.parametrize(
    ("refusal", "least", "most"),
    [(NtfyRefusal(429, 42901), 30, 60), (NtfyRefusal(429, 42908, 7200), 7230, 7260)],
)
def test_other_limits_pass_when_the_server_says(refusal, least, most):
    """The jitter only adds to `Retry-After`."""
    quota = NtfyQuota()
    for chance, seconds in (0, least), (1, most):
        quota.silence(refusal, refusal.pause(0, chance), NOW_MS)
        assert quota.silence_ms(NOW_MS) == seconds * 1000


def test_a_silence_holds_only_in_its_network():
    """One that 0.10.0 stored names none, and ends. Its count stays."""
    stored = {"day": 20_000, "sent": 7, "silent_until_ms": NOW_MS + HOUR_MS}
    quota = msgspec.convert(stored, NtfyQuota)
    quota.enter("school")
    assert (quota.failure(NOW_MS), quota.sent_today(NOW_MS)) == (None, 7)

    quota.silence(NtfyRefusal(429, 42908), 0, NOW_MS)
    quota.enter("school")
    assert quota.failure(NOW_MS)
    quota.enter("home")
    assert not quota.failure(NOW_MS)


@pytest.mark.parametrize("status", [400, 403, 404])
def test_a_class_that_is_always_refused_is_not_banned(status):
    """ntfy.sh bans for 225 in half an hour. The first try is two requests."""
    pauses = (NtfyRefusal(status).pause(each, 0) for each in range(99))
    tries = len([*takewhile(lambda seconds: seconds < 1800, accumulate(pauses))])

    assert 30 * (2 + tries) < 225


@pytest.mark.parametrize("seed", range(5))
def test_paced_requests_stay_within_the_burst_of_ntfy(seed):
    """The server's bucket has 60 tokens, and gains one in five seconds."""
    dice, quota, now_ms, times = random.Random(seed), NtfyQuota(), NOW_MS, []
    for _ in range(1000):
        now_ms += int(dice.expovariate(1 / 3000))
        count = dice.randint(1, 6)
        if (delay_ms := quota.delay_ms(count, now_ms)) <= 60_000:
            quota.pace(count, now_ms)
            times += [now_ms + delay_ms] * count

    tokens, last_ms = 60.0, NOW_MS
    for each in sorted(times):
        tokens, last_ms = min(60, tokens + (each - last_ms) / 5000) - 1, each
        assert tokens >= 0


@pytest.mark.parametrize("was_answered", [False, True])
@pytest.mark.parametrize("topics", [2, 15, 40])
def test_announcements_last_the_day_and_leave_a_reserve(topics, was_answered):
    """Every topic wants one each minute, from 7 to 22 o'clock."""
    quota, last_ms = NtfyQuota(), dict.fromkeys(range(topics), 0)
    for now_ms in range(NOW_MS, NOW_MS + 15 * HOUR_MS, 60_000):
        for topic, before_ms in last_ms.items():
            if not quota.announcement_delay_ms(
                now_ms, before_ms, topics, was_answered=was_answered
            ):
                quota.take(1, now_ms)
                quota.pace(1, now_ms)
                last_ms[topic] = now_ms

    assert quota.sent <= ANNOUNCING_MESSAGES <= DAILY_MESSAGES - 30
    assert min(last_ms.values()) >= NOW_MS
    assert max(last_ms.values()) > NOW_MS + 8 * HOUR_MS
