"""Whatever a hostile device of a space does, the others lose nothing and go on.

`SWARM_SEED=1234` runs one trial, `SWARM_SCHEDULES=20000` a hundred times as many.
`python -m tests.fuzz.hostile_device --first 1234 --count 1` says which steps it needs.
"""

from tests.support.hostile.trial import run, trial
from tests.support.simulation.swarm import seeded


@seeded(0.06)
def test_a_hostile_device_ruins_nothing(seed: int) -> None:
    """The others come to the same state, keep what they wrote, and answer in time.

    Devices that took their first state from it join anew, with what they wrote.
    """
    run(trial(seed))
