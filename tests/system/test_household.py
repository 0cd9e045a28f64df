"""Two people with two computers each take seeded steps, and no law is broken.

`make household` runs many seeds; CONTRIBUTING.md lists its variables.
"""

import os
from dataclasses import replace
from pathlib import Path

import pytest

from tests.support.household.household import play
from tests.support.household.laws import BrokenLawError
from tests.support.household.steps import WEIGHTS
from tests.support.household.stories import new_story, parse, shrunk

STEPS = int(os.environ.get("STEPS") or 12)
SHRINKS = os.environ.get("SHRINK") == "1"
FAILED_ONCE = Path(__file__).parents[1] / "support" / "household" / "failed_once"
STORIES = [*map(Path, os.environ.get("STORY", "").split())]


def check(story):
    """Fail with the story that breaks a law; with `SHRINK`, with its few steps."""
    try:
        play(story)
    except BrokenLawError as error:
        broken = [error]
    else:
        return

    def fails(part):
        try:
            play(part)
        except BrokenLawError as error:
            broken.extend([error] * (error.law == broken[0].law))
            return error.law == broken[0].law
        return False

    story = replace(story, steps=story.steps[: broken[0].steps])
    story = shrunk(story, fails) if SHRINKS else story
    pytest.fail(f"{broken[-1]}\n\n{story}", pytrace=False)


@pytest.mark.timeout(7200 if SHRINKS else 900)
@pytest.mark.parametrize("seed", range(6))
def test_a_seeded_story_breaks_no_law(seed):
    """The laws are those of `tests.support.household.laws`."""
    check(new_story(seed, STEPS, WEIGHTS))


@pytest.mark.timeout(7200 if SHRINKS else 900)
@pytest.mark.parametrize(
    "path", STORIES or sorted(FAILED_ONCE.iterdir()), ids=lambda path: path.stem
)
def test_a_story_that_once_failed_breaks_no_law(path):
    """They are kept as steps, because a new kind of step changes every seed."""
    check(parse(path.read_text()))
