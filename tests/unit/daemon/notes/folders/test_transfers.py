"""The cycle hears of finished jobs in batches, but never waits long for one."""

from contextlib import suppress

from daemon.notes.folders.transfers import Transfer, TransferPendingError, Transfers


def queued(count):
    """Return transfers with so many jobs, and the worker's queue."""
    queue = []
    transfers = Transfers(queue.append, print)
    for number in range(count):
        with suppress(TransferPendingError):
            transfers.result(Transfer(f"{number}.png", None, "hash"), bytes)
    return transfers, queue


def test_many_jobs_take_few_rounds():
    """Although the cycle asks after each one."""
    transfers, queue = queued(1_000)
    batches = []
    for run in queue:
        run()
        batches.append(len(transfers.take_finished(0)))

    assert sum(batches) == 1_000
    assert len([*filter(None, batches)]) <= 31


def test_a_large_file_does_not_hold_back_those_before_it():
    """They are taken after a second."""
    transfers, queue = queued(50)
    queue[0]()

    assert transfers.take_finished(999) == []
    assert [each.path for each in transfers.take_finished(1_000)] == ["0.png"]
