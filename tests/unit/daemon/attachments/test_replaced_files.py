"""Replaced versions of an attachment are thinned by number and size."""

import random

from daemon.attachments.replaced_files import (
    MAX_VERSIONS,
    PastFile,
    thinned_versions,
)

DAY_MS = 24 * 3600 * 1000


def kept_of(saves, size):
    """Return the ages of the kept versions, given each save's device and time."""
    versions = [PastFile(bytes([n]) * 32, *each) for n, each in enumerate(saves)]
    sizes = {each.hash: size for each in versions[1:]}
    return sorted(
        each[0] for each in sizes.keys() - thinned_versions(versions, sizes, size)
    )


def test_a_large_file_keeps_two_versions():
    """A run of saves costs three times its size: the version before the run stays."""
    assert kept_of([("laptop", -n) for n in range(100)], 30_000_000) == [1, 99]


def test_a_small_file_keeps_a_bounded_number():
    """The newest ones stay, and the one from before the run."""
    assert kept_of([("laptop", -n - 1) for n in range(100)], 10) == [
        *range(1, MAX_VERSIONS),
        99,
    ]


def test_the_last_version_of_yesterday_outlasts_those_of_today():
    """It is the one to which people want to go back."""
    saves = [("laptop", DAY_MS + 9 - n) for n in range(20)]
    assert kept_of(saves, 500_000) == [1, 10, 19]


def test_the_version_before_each_run_of_saves_stays():
    """However large it is, and however many runs follow on other days."""
    runs = [-day * DAY_MS - n for day in range(30) for n in range(5)]
    kept = kept_of([("laptop", each) for each in runs], 10**9)
    assert kept == [1, *range(5, 150, 5), 149]


def test_a_version_that_was_emptied_stays():
    """Even in the middle of a run of saves, whatever the new size is."""
    versions = [PastFile(bytes([n]) * 32, "laptop", -n) for n in range(60)]
    sizes = {e.hash: 10**8 if e.hash[0] >= 50 else 10 for e in versions[1:]}
    while dropped := thinned_versions(versions, sizes, 10):
        sizes = {each: sizes[each] for each in sizes.keys() - dropped}
    assert sorted(each[0] for each in sizes) == [1, 50, 59]


def test_the_last_version_of_each_device_stays():
    """However large it is, and however many came after it."""
    for seed in range(50):
        dice = random.Random(seed)
        devices = dice.choices("abcde", weights=[40, 1, 1, 1, 1], k=120)
        saves = [(each, -n * dice.randrange(DAY_MS)) for n, each in enumerate(devices)]
        kept = kept_of(saves, dice.choice([10, 10**6, 10**9]))
        assert {devices.index(each) for each in devices} <= {0, *kept}, seed
