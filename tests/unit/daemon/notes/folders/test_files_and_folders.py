"""A file that becomes a folder follows on the other device, and so does the reverse."""

import os
import random
import shutil
from pathlib import Path

import pytest

from tests.support.replicas.mirrored import exchange, with_folders

NAMES = ["recipes", "tea.md"]
ROUNDS = int(os.environ.get("FOLDER_ROUNDS", "12"))
KILLED_IN_A_RENAME = 45


def turn(place: Path, dice: random.Random, text: str) -> None:
    """Make a folder of a file, or a file of a folder; the bytes may move along."""
    aside, keeps = place.with_name(".aside"), dice.random() < 0.6
    place.rename(aside)
    if aside.is_file():
        place.mkdir()
        if keeps:
            aside.rename(place / place.name)
        for name in dice.sample(["rye.md", "rye.png"], dice.randint(not keeps, 2)):
            (place / name).write_text(f"{name} of {text}\n")
        aside.unlink(missing_ok=True)
        return
    if keeps and (aside / place.name).exists():
        (aside / place.name).rename(place)
    else:
        place.write_text(f"{text}\n")
    shutil.rmtree(aside)


@pytest.mark.parametrize("seed", [*range(ROUNDS), KILLED_IN_A_RENAME])
def test_files_and_folders_take_each_others_names(seed: int) -> None:
    """Notes and attachments, on either device, also with a kill."""
    dice = random.Random(seed)
    with with_folders(2) as two:
        for name in (*NAMES, "stays.md", "stays.png"):
            two[0].write(name, f"{name}\n")
        exchange(*two)
        for number in range(4):
            one = dice.choice(two)
            for name in dice.sample(NAMES, dice.randint(1, 2)):
                turn(one.folder / name, dice, f"{name} {number}")
            wanted = one.read()
            one.survive(dice.randrange(60))
            exchange(*two)
            for each in two:
                each.settle()  # one mirror may just have made way for the other one

            assert two[0].read() == two[1].read() == wanted
            assert [e.cycle.left_out | e.cycle.left_out for e in two] == [{}, {}]
