"""Whatever a hostile device of a space does, the others lose nothing and go on.

`SWARM_SEED=1234` runs one trial, `SWARM_SCHEDULES=20000` a hundred times as many.
`python -m tests.fuzz.hostile_device --first 1234 --count 1` says which steps it needs.
"""

from tests.support.hostile.trial import Step, Trial, broken_law, run, trial
from tests.support.simulation.swarm import seeded


@seeded(0.06)
def test_a_hostile_device_ruins_nothing(seed: int) -> None:
    """The others come to the same state, keep what they wrote, and answer in time.

    Devices that took their first state from it join anew, with what they wrote.
    """
    run(trial(seed))


def test_a_device_that_heard_a_thief_first_says_so():
    """It no longer hears the owner's device. The advice of both reunites them."""
    names = (
        "removal",
        "deceive_newcomer",
        "deceive_newcomer",
        "split_honest",
        "exchange",
    )
    steps = tuple(map(Step, (18, 20, 21, 29, 30), names, strict=False))

    assert broken_law(Trial(525, 3, steps)) is None


def test_a_device_that_a_thief_has_split_joins_again_with_its_text():
    """It counts itself a member, and so has given its own changes other ids."""
    names = "split_honest", "exchange", "removal", "type_text", "exchange"
    steps = tuple(map(Step, (1, 26, 27, 33, 36), names, strict=False))

    assert broken_law(Trial(962, 5, steps)) is None
