"""Plays stories on four daemons in this process; `playing.Simulators` starts it.

It sets a household up once. For each story on its input, a fork of that state plays the
story, and its outcome is printed. The arguments are the setting and the log level.
"""

from tests.support.one_process import standard_library

standard_library.install()

# ruff: noqa: E402
import json
import logging
import os
import signal
import sys
import time
import traceback
from dataclasses import asdict, replace

from tests.support.daemons import later
from tests.support.household.household import DAYS_AHEAD, Household
from tests.support.household.playing import Outcome, take_steps
from tests.support.household.severity import BROKE_OFF
from tests.support.household.stories import parse
from tests.support.one_process import daemons, files
from tests.support.one_process.scheduler import scheduler

_IDLE_SECONDS = 1.5
"""Longer than the daemons wait for files and ignore patterns to settle."""
_POLLING = 0.05
"""How often people ask without a pause, to catch an "all is well" that is too early."""
_MOST_CPU_SECONDS = 120


class SimulatedHousehold(Household):
    """Sees when the daemons are idle, which costs less than to ask them."""

    daemon_class = daemons.SimulatedDaemon

    def stillness(self):
        if scheduler.dice.random() < _POLLING:
            return super().stillness()
        self.let_arrive()

        def is_still(*, is_well):
            if is_well and scheduler.now >= scheduler.active_at + _IDLE_SECONDS:
                return True
            self.let_arrive()
            return False

        return is_still

    def let_arrive(self, seconds=0):
        scheduler.active_at, deadline = scheduler.now, scheduler.now + 6
        while scheduler.now < (
            end := min(scheduler.active_at + _IDLE_SECONDS, deadline)
        ):
            time.sleep(end - scheduler.now)
        scheduler.skipped_seconds += seconds


def _play(house, story):
    standard_library.begin(story.setting.get("schedule", "0"))
    if late := story.setting.get("late"):
        house.named(late).daemon.variables[later.DAYS] = DAYS_AHEAD
    try:
        outcome = scheduler.run(lambda: take_steps(house, story))
    except Exception:  # noqa: BLE001  # of any thread of a daemon
        outcome = Outcome(len(story.steps), BROKE_OFF, traceback.format_exc())
    scheduler.record(repr([each.files() for each in house.computers]).encode())
    return replace(outcome, trace=scheduler.trace, cpu_seconds=time.process_time())


def _tell(outcome):
    print(json.dumps(asdict(outcome)), file=sys.__stdout__, flush=True)


def _with_process(record):
    record.processName, record.created = scheduler.process.name, scheduler.now
    return True


def main(setting, log_level):
    logging.basicConfig(
        level=log_level, format="%(created).3f %(processName)s %(message)s"
    )
    logging.root.handlers[0].addFilter(_with_process)
    daemons.install()
    standard_library.install_files()
    standard_library.begin("set-up")
    house = SimulatedHousehold(files.ROOT / "house", json.loads(setting))
    scheduler.run(house.begin)
    scheduler.run(lambda: time.sleep(12))  # else each story would pay for their upkeep
    snapshot = files.Snapshot(house.folder)
    for story in map(parse, sys.stdin):
        if (child := os.fork()) == 0:
            signal.setitimer(signal.ITIMER_PROF, _MOST_CPU_SECONDS)
            snapshot.restore()
            _tell(_play(house, story))
            return
        if status := os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]):
            _tell(Outcome(len(story.steps), BROKE_OFF, f"exit status {status}"))


if __name__ == "__main__":
    # Python's own exit would wait for the simulated threads.
    try:
        main(*sys.argv[1:])
    except BaseException:  # noqa: BLE001
        traceback.print_exc(file=sys.__stderr__)
        os._exit(1)
    os._exit(0)
