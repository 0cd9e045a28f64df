"""Plays stories, on real processes or in simulators, and shrinks those that fail."""

import json
import random
import subprocess
import sys
import traceback
from contextlib import ExitStack, contextmanager, nullcontext
from dataclasses import dataclass, replace

from tests.compat.programs import REPOSITORY, TODAY
from tests.support.daemons.daemons import environment
from tests.support.household.household import Household
from tests.support.household.laws import BrokenLawError
from tests.support.household.severity import BROKE_OFF
from tests.support.household.steps.all_steps import STEPS
from tests.support.household.stories import shrunk
from tests.support.replicas.replicas import scratch_folder

_OF_SET_UP = ("route", "plans", "files")


@dataclass(frozen=True)
class Outcome:
    """How a story ended. It has no symptom if it broke no law."""

    steps_taken: int
    symptom: str = ""
    detail: str = ""
    trace: int = 0
    """In one process, a hash of the schedule, the links' messages and the files."""
    cpu_seconds: float = 0


def take_steps(house, story):
    """Play a story in a household that has begun, until it breaks a law."""
    taken = 0
    aim = house.aiming(house.computers[0]) if "aim" in story.setting else nullcontext()
    try:
        with _checking_stores(house), aim:
            for each in story.steps:
                taken, dice = taken + 1, random.Random(each.seed)
                STEPS[each.kind](house, house.named(each.computer), dice)
            house.rest()
    except BrokenLawError as error:
        return Outcome(taken, error.symptom, str(error.detail))
    except Exception:  # noqa: BLE001  # it is a failure, to be shrunk like the others
        return Outcome(taken, BROKE_OFF, traceback.format_exc())
    return Outcome(taken)


@contextmanager
def _checking_stores(house):
    """Look for leaks at the end, also of a story that has broken another law."""
    try:
        yield
    except BrokenLawError:
        house.check_stores()
        raise
    house.check_stores()


def play_on_real_processes(story):
    with scratch_folder() as folder, ExitStack() as stack:
        house = Household(folder, story.setting)
        for each in house.computers:
            stack.callback(each.turn_off, is_killed=True)
        # Not shared between stories: it limits the codes that one address tries.
        has_relay = story.setting.get("route") == "relay"
        house.begin(
            TODAY.relay(stack, folder / "relay").invitation if has_relay else None
        )
        return take_steps(house, story)


class Simulators(ExitStack):
    """Plays stories in one process each. It keeps a `simulator` for each set-up."""

    def __init__(self, *, logs=False):
        super().__init__()
        self._level, self._processes = "INFO" if logs else "CRITICAL", {}

    def play(self, story):
        assert not story.needs_real_processes, story.setting
        setting = json.dumps(
            {e: story.setting[e] for e in _OF_SET_UP if e in story.setting}
        )
        if setting not in self._processes:
            self._processes[setting] = self._start(setting)
        process = self._processes[setting]
        print(story.as_line(), file=process.stdin, flush=True)
        answer = process.stdout.readline()
        assert answer, "The simulator has ended; see its error above."
        return Outcome(**json.loads(answer))

    def _start(self, setting):
        module = "tests.support.household.simulator"
        process = subprocess.Popen(
            [sys.executable, "-m", module, setting, self._level],
            cwd=self.enter_context(scratch_folder()),
            env=simulator_environment(),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )
        return self.enter_context(process)


def simulator_environment():
    return environment(
        FRACTALITY_DISCOVERY="false",
        OPENBLAS_NUM_THREADS="1",
        PYTHONHASHSEED="0",
        PYTHONPATH=str(REPOSITORY),
        TZ="UTC",
    )


def shrink(story, outcome, play):
    """Return the few steps of a story that have its symptom, and their outcome."""
    outcomes = [outcome]

    def fails(part):
        if is_same := (found := play(part)).symptom == outcome.symptom:
            outcomes.append(found)
        return is_same

    taken = replace(story, steps=story.steps[: outcome.steps_taken])
    return shrunk(taken, fails), outcomes[-1]


def failure_report(story, outcome, *, is_real=False):
    command = f"make household STORY='{story.as_line()}'" + " REAL=1" * is_real
    return f"{outcome.symptom}: {outcome.detail}\n\n{story}\n\nTo replay it: {command}"
