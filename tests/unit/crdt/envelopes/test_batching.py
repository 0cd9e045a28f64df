"""When to seal, and what goes together."""

from itertools import pairwise

from hypothesis import given
from hypothesis import strategies as st

from crdt.envelopes.batching import (
    ALONE_WAIT_MS,
    MAX_BATCH_US,
    MAX_UNSEALED,
    MAX_WAIT_MS,
    MIN_WAIT_MS,
    BatchSchedule,
    split_into_batches,
)
from crdt.envelopes.payload import (
    MAX_APPLYING_US,
    MAX_CHANGES,
    BodyChange,
    Change,
    Payload,
    ShardChange,
    applying_us,
    encode_payload,
    energy_change,
)
from crdt.ids import DeviceId, NodeKey, ShardNumber

steps = st.lists(
    st.tuples(st.integers(0, 120), st.integers(1, 60)), min_size=1, max_size=60
)
sizes = st.sampled_from([0, 1, 1000, 20_000, MAX_BATCH_US, 2 * MAX_BATCH_US])
changes = (
    st.builds(ShardChange, st.just(ShardNumber(1)), sizes.map(bytes))
    | st.builds(BodyChange, st.just(NodeKey("a")), sizes.map(bytes))
    | st.builds(
        lambda count: energy_change(
            DeviceId(bytes(16)), 1, ((NodeKey("a"), 1.0),) * count
        ),
        st.integers(0, 500),
    )
)


def run(arrivals: list[tuple[int, int]]) -> tuple[list[tuple[int, int]], list[int]]:
    """Seal whenever due while updates arrive; return (time, updates) and waits.

    Arrivals are (milliseconds since the one before, updates).
    """
    schedule, sealed, waits = BatchSchedule(), [], []
    now, unsealed, first_ms = 1000, 0, 0

    def seal_until(end: int) -> None:
        nonlocal unsealed
        due = schedule.due_ms
        if due is not None and due <= end:
            schedule.sealed(due)
            sealed.append((due, unsealed))
            waits.append(due - first_ms)
            unsealed = 0

    for pause, updates in arrivals:
        seal_until(now + pause - 1)
        now += pause
        if not unsealed:
            first_ms = now
        schedule.add(updates, now)
        unsealed += updates
        seal_until(now)
    seal_until(now + MAX_WAIT_MS)
    return sealed, waits


def test_nobody_waits_for_a_lone_device() -> None:
    """Without other devices updates wait longer, but no more of them than ever."""
    schedule = BatchSchedule()
    schedule.add(1, 1000, is_alone=True)
    assert schedule.due_ms == 1000 + ALONE_WAIT_MS
    schedule.add(MAX_UNSEALED, 1001, is_alone=True)
    assert schedule.due_ms == 1001


@given(steps)
def test_every_update_is_sealed_once_and_soon(arrivals: list[tuple[int, int]]) -> None:
    """All updates are sealed, none later than 50 ms after the first unsealed one."""
    sealed, waits = run(arrivals)

    assert sum(count for _, count in sealed) == sum(count for _, count in arrivals)
    assert all(0 <= wait <= MAX_WAIT_MS for wait in waits)


@given(steps)
def test_envelopes_are_apart(arrivals: list[tuple[int, int]]) -> None:
    """Two envelopes less than 5 ms apart happen only because 50 updates are full."""
    sealed, _ = run(arrivals)

    for (before, _), (after, count) in pairwise(sealed):
        assert after - before >= MIN_WAIT_MS or count >= MAX_UNSEALED


@given(st.lists(st.integers(0, MIN_WAIT_MS - 1), min_size=1, max_size=600))
def test_envelopes_are_few_under_load(pauses: list[int]) -> None:
    """While updates keep coming, one envelope takes 50 of them or 50 ms."""
    sealed, _ = run([(pause, 1) for pause in pauses])

    partial = sum(count < MAX_UNSEALED for _, count in sealed)
    assert partial <= 10 + sum(pauses) / (MAX_WAIT_MS - MIN_WAIT_MS)


def test_a_short_burst_waits_little() -> None:
    """Twenty updates that were held up together are seen soon."""
    _, waits = run([(4, 1)] * 20)

    assert max(waits) <= MAX_WAIT_MS // 2


@given(st.lists(st.integers(MIN_WAIT_MS, 200), min_size=1, max_size=40))
def test_somebody_who_types_is_not_made_to_wait(pauses: list[int]) -> None:
    """Updates at least 5 ms apart are each sealed at once."""
    _, waits = run([(pause, 1) for pause in pauses])

    assert waits == [0] * len(pauses)


def test_a_busy_device_waits_longer_each_time() -> None:
    """Right after an envelope updates gather; the fiftieth makes them due."""
    schedule = BatchSchedule()
    assert schedule.due_ms is None
    schedule.add(1, 1000)
    assert schedule.due_ms == 1000
    schedule.sealed(1000)
    assert schedule.due_ms is None

    schedule.add(1, 1001)
    assert schedule.due_ms == 1000 + MIN_WAIT_MS
    schedule.sealed(1005)
    schedule.add(1, 1006)
    assert schedule.due_ms == 1005 + MIN_WAIT_MS + 2
    schedule.add(MAX_UNSEALED - 2, 1007)
    assert schedule.due_ms == 1005 + MIN_WAIT_MS + 2
    schedule.add(1, 1008)
    assert schedule.due_ms == 1008
    schedule.sealed(1008)

    schedule.add(1, 1100)
    schedule.sealed(1100)
    schedule.add(1, 1101)
    assert schedule.due_ms == 1100 + MIN_WAIT_MS


@given(st.lists(changes, max_size=20))
def test_batches_keep_order_and_time(given_changes: list[Change]) -> None:
    """Joined batches are the input; only a single change may take longer."""
    batches = list(split_into_batches(given_changes))

    assert [change for batch in batches for change in batch] == given_changes
    for batch in batches:
        assert len(batch) == 1 or sum(map(applying_us, batch)) <= MAX_BATCH_US
        assert encode_payload(Payload((), batch))
    for batch, following in pairwise(batches):
        # Greedy: the next change would not have fitted.
        assert sum(map(applying_us, (*batch, following[0]))) > MAX_BATCH_US


def test_many_small_changes_are_many_batches() -> None:
    """Small changes of all shards would hold up a receiver for seconds, if together."""
    small = [ShardChange(ShardNumber(number), b"") for number in range(4096)]

    batches = list(split_into_batches(small))

    assert 30 < len(batches) < 100
    assert max(map(len, batches)) < MAX_CHANGES


def test_a_batch_has_no_more_changes_than_a_receiver_accepts() -> None:
    """In a checkpoint, that many changes of energy would be quick enough to apply."""
    energies = [energy_change(bytes(16), 1, (("a", 0.0),))] * (MAX_CHANGES + 1)

    batches = split_into_batches(energies, MAX_APPLYING_US)

    assert [*map(len, batches)] == [MAX_CHANGES, 1]
