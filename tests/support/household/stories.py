"""Stories of a household: seeded lists of steps, their text form, and shrinking.

    route=folder late=ada0 schedule=7
    ada0 replace_line 4711
    ada1 stop 12
    ada0 rest 0

The first line is the setting. Each other line names a computer, a step, and the seed
from which the step chooses among the files that are there. So any step can be left out.
A semicolon also ends a line, and `#` begins a comment. The settings are:

    route     `folder` or `relay`, besides the direct links
    late      the computer whose clock is wrong
    plans     the folder that gets a subfolder `plans`, with notes and a picture
    files     the number of files in that subfolder
    aim       `note`: all steps work on its last note
    schedule  the seed of the order of threads, timers and packets, in one process
"""

import random
import re
from dataclasses import dataclass, field, replace

COMPUTERS = ("ada0", "ada1", "bob0", "bob1")
_REST = 0.25
"""How often the people wait for calm after a step. Otherwise the steps overlap."""


@dataclass(frozen=True)
class Step:
    """`kind` is the name of a function in `steps`."""

    computer: str
    kind: str
    seed: int

    def __str__(self):
        return f"{self.computer} {self.kind} {self.seed}"


@dataclass(frozen=True)
class Story:
    """Steps, and the setting in which they are taken."""

    steps: tuple[Step, ...]
    setting: dict[str, str] = field(default_factory=dict)

    def __str__(self):
        setting = " ".join(f"{name}={each}" for name, each in self.setting.items())
        return "\n".join([setting, *map(str, self.steps)]).strip()

    def as_line(self):
        return str(self).replace("\n", "; ")

    @property
    def needs_real_processes(self):
        return self.setting.get("route") == "relay"


def parse(text):
    text = re.sub("#.*", "", text)
    rows = [each.split() for each in re.split("[;\n]", text) if each.strip()]
    setting = dict(each.split("=") for each in rows.pop(0)) if "=" in text else {}
    return Story(tuple(Step(who, kind, int(seed)) for who, kind, seed in rows), setting)


def new_story(seed, length, weights, *, is_real=False):
    """Return a story of `length` steps, besides its rests.

    It has a random half of the kinds of steps, as in swarm testing: rare sequences of
    these are then likely. One person does most, so that steps meet. Only a story that
    `is_real` can have a relay.
    """
    dice = random.Random(seed)
    kinds = [kind for kind, weight in weights.items() if weight > 4 or _toss(dice)]
    busy = dice.choice(("ada", "ada", "bob"))
    shares = [4 if each.startswith(busy) else 1 for each in COMPUTERS]
    steps = []
    for kind in dice.choices(kinds, [weights[each] for each in kinds], k=length):
        (computer,) = dice.choices(COMPUTERS, shares)
        steps.append(Step(computer, kind, dice.randrange(10_000)))
        if dice.random() < _REST:
            steps.append(Step(computer, "rest", 0))
    choices = {
        "route": dice.choice(("folder", "relay")),
        "late": dice.choice(COMPUTERS),
    }
    setting = {name: each for name, each in choices.items() if dice.random() < 0.2}
    if not is_real:
        setting |= {"route": "folder"} if "route" in setting else {}
    setting |= {"files": "30"} if dice.random() < 0.05 else {}
    return Story(tuple(steps), setting | {"plans": "box1", "schedule": str(seed)})


def _toss(dice):
    return dice.random() < 0.5


def shrunk(story, fails):
    """Return a part of a failing story that `fails` too, by delta debugging."""
    for name in sorted(story.setting.keys() & {"files", "late", "route"}):
        setting = {each: value for each, value in story.setting.items() if each != name}
        story = next(filter(fails, [replace(story, setting=setting)]), story)
    size = len(story.steps)
    while size > 1:
        size, start = (size + 1) // 2, 0
        while start < len(story.steps):
            steps = story.steps[:start] + story.steps[start + size :]
            if fails(shorter := replace(story, steps=steps)):
                story = shorter
            else:
                start += size
    return story
