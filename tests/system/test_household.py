"""Two people with two computers each take steps, and no law is broken.

The laws are those of `tests.support.household.laws`. `make household` plays all pairs
of acts, and any seeds.
"""

import re
import subprocess
import sys
import tomllib
from dataclasses import replace
from pathlib import Path

import pytest

from tests.support.household.laws import BrokenLawError
from tests.support.household.pairs import all_pairs
from tests.support.household.playing import (
    Simulators,
    failure_report,
    play_on_real_processes,
    shrink,
    simulator_environment,
)
from tests.support.household.severity import BROKE_OFF
from tests.support.household.steps.all_steps import WEIGHTS
from tests.support.household.stories import new_story, parse

REPOSITORY = Path(__file__).parents[2]
STORIES = REPOSITORY / "tests" / "support" / "household"
KNOWN_FAULTS = sorted((STORIES / "known_faults").iterdir())
MANUAL = "docs/reference/known-faults.md"
PAIRS = all_pairs()
SAMPLE = tomllib.loads((STORIES / "sampled_pairs.toml").read_text())


@pytest.fixture(scope="module")
def simulators():
    with Simulators() as started:
        yield started


@pytest.fixture
def check(simulators, request):
    def play(story, known_symptom):
        """Expect a known symptom strictly: the test fails with none, or another."""
        if known_symptom:
            request.applymarker(pytest.mark.xfail(raises=BrokenLawError, reason=MANUAL))
        outcome = simulators.play(story)
        if known_symptom and outcome.symptom == known_symptom:
            raise BrokenLawError(outcome.symptom, outcome.detail)
        if outcome.symptom:
            report = failure_report(*shrink(story, outcome, simulators.play))
            pytest.fail(report, pytrace=False)

    return play


@pytest.mark.parametrize("seed", [2, 4])
def test_a_seeded_story_breaks_no_law(check, seed):
    """As with the pairs, CI has seeds whose results do not depend on the schedule."""
    check(new_story(seed, 12, WEIGHTS), None)


@pytest.mark.parametrize("name", SAMPLE)
def test_a_pair_of_acts_breaks_no_law(check, name):
    """The sample is fixed."""
    check(PAIRS[name], SAMPLE[name])


@pytest.mark.parametrize(
    "path", sorted((STORIES / "failed_once").iterdir()), ids=lambda path: path.stem
)
def test_a_story_that_once_failed_breaks_no_law(check, path):
    """They are kept as steps, because a new kind of step changes every seed."""
    check(parse(path.read_text()), None)


def as_case(path):
    """A story that needs one schedule is a variant: any change can take that away."""
    marks = [pytest.mark.variant] if "schedule=" in path.read_text() else []
    return pytest.param(path, id=path.stem, marks=marks)


@pytest.mark.parametrize("path", [*map(as_case, KNOWN_FAULTS)])
def test_the_story_of_a_known_fault_breaks_no_law(check, path):
    """Its first line is its symptom. Once it is mended, move it to `failed_once`."""
    text = path.read_text()
    check(parse(text), text.splitlines()[0].removeprefix("# "))


def test_the_manual_lists_exactly_the_known_faults():
    """Each row of its tables ends with the name of a story."""
    named = re.findall(r"\| `([a-z-]+)` \|\n", (REPOSITORY / MANUAL).read_text())

    assert sorted(named) == sorted(each.stem for each in KNOWN_FAULTS)


def test_the_command_replays_a_story_exactly(simulators, tmp_path):
    """Its process has other addresses, files and earlier stories."""
    story = parse("""late=bob0 schedule=1
        ada1 fill_disk 0; ada1 add_line 1; ada0 unshare 2; ada1 restart 3
        ada0 rename_folder 4; bob1 replace_line 5; bob0 restore 6""")
    other = replace(story, setting=story.setting | {"schedule": "2"})
    options = "--no-shrink", "--story", story.as_line(), "--results", tmp_path / "out"

    subprocess.run(
        [sys.executable, "-m", "tests.support.household", *options],
        cwd=REPOSITORY,
        check=False,
    )

    assert str(simulators.play(other).trace) not in (tmp_path / "out").read_text()
    outcome = simulators.play(story)
    assert str(outcome.trace) in (tmp_path / "out").read_text()
    assert outcome.symptom != BROKE_OFF


@pytest.mark.parametrize("seed", range(6))
def test_the_stores_of_a_circle_have_just_what_they_should(seed, tmp_path):
    """Members post, decline, reply, vote, correct, withdraw and leave."""
    command = sys.executable, "-m", "tests.support.household.circle_stories", str(seed)

    done = subprocess.run(
        command, cwd=tmp_path, env=simulator_environment(), check=False
    )

    assert done.returncode == 0


@pytest.mark.timeout(900)
@pytest.mark.parametrize(
    ("setting", "name"),
    [
        ("route=relay", "members/apart/replace_line+replace_line"),
        ("route=folder", "own-shared/stopped/rename_note+add_line"),
        pytest.param(
            "late=ada1",
            "members/apart/replace_line+sharing_again@bob0+replace_line",
            marks=pytest.mark.variant,
        ),
    ],
)
def test_a_story_on_real_processes_breaks_no_law(setting, name):
    """These have WebRTC and real threads, and can have a relay."""
    story = parse(f"{setting} {PAIRS[name]}")

    outcome = play_on_real_processes(story)

    assert not outcome.symptom, failure_report(story, outcome, is_real=True)
