"""A place is visited when there is a reason, and again after each failure."""

import asyncio

from crdt.errors import ConflictError
from daemon.sync.store_and_forward.visits import Visits
from tests.support.simulation.loop import simulate


def times_of(failures, events=(), rest=None):
    """Return the seconds of all visits in a day; `events` are (second, method)."""

    async def day():
        loop, visits, times = asyncio.get_running_loop(), Visits("a test"), []
        begun = loop.time()

        async def visit():
            times.append(round(loop.time() - begun))
            if len(times) in failures:
                raise ConflictError("It is not there.")
            return rest

        for second, event in events:
            loop.call_later(second, event, visits)
        task = asyncio.create_task(visits.keep(visit))
        await asyncio.sleep(86_400)
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)
        return times

    return simulate(day())


def test_nothing_is_visited_without_a_reason():
    """A reason is an event, or the time that the last visit has named."""
    assert times_of((), [(50, Visits.wake)]) == [0, 50]
    assert times_of((), rest=40_000) == [0, 40_000, 80_000]


def test_pauses_double_up_to_a_limit_and_begin_anew_after_a_success():
    """So a relay that is gone costs little, and one that falters is soon used again."""
    times = times_of({*range(1, 12), 13}, [(5_000, Visits.wake)])

    assert times == [0, 2, 6, 14, 30, 62, 126, 254, 510, 1022, 1622, 2222, 5000, 5002]


def test_only_a_hurry_ends_a_pause():
    """A device that writes all the time does not keep calling a relay that is gone."""
    assert times_of({1}, [(1, Visits.wake)]) == [0, 2]
    assert times_of({1}, [(1, Visits.hurry)]) == [0, 1]
