"""Laws for pictures, canvases and folders, with kills, absences and passing days."""

from functools import partial
from random import Random

import pytest

from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import exchange, with_folders
from tests.support.replicas.other_files import OtherFiles


@pytest.mark.parametrize("seed", [*range(12), 3, 6, 7])
def test_no_picture_and_no_card_is_lost(seed):
    """All devices write, and all end with the same files and folders."""
    dice, people = Random(seed), OtherFiles()
    with with_folders(2 + seed % 2) as devices:
        for each in devices:
            each.is_sure, each.jobs = True, dice.choice([None, []])
        people.fill(devices[0].folder)
        exchange(*devices)
        for _ in range(50):
            one, other = dice.sample(devices, 2)
            match dice.randrange(12):
                case 0 | 1 | 2:
                    give(one.device, other.device)
                case 3:
                    one.survive(dice.randrange(40))
                case 4:
                    one.look(dice.choice((100, 400, 1_000)))
                case 5:
                    for each in devices:
                        each.pass_days(20)
                case 6:
                    one.disturbed(
                        dice.randrange(20), partial(people.act, one.folder, dice)
                    )
                case choice:
                    people.act(one.folder, dice)
                    if choice > 7:
                        one.settle()
        exchange(*devices)

        for each in devices:
            assert each.read() == devices[0].read()
            assert (each.folders(), each.cycle.left_out) == (devices[0].folders(), {})
        people.check(devices[0].read())


@pytest.mark.parametrize("seed", range(6))
def test_an_untouched_folder_follows_however_much_it_missed(seed):
    """The oracle is a plain folder that gets the same changes."""
    dice = Random(seed)
    with with_folders(2) as (laptop, away):
        laptop.is_sure = away.is_sure = True
        plain = laptop.folder.with_name("plain")
        writers = [
            (OtherFiles(), each, Random(seed)) for each in (laptop.folder, plain)
        ]
        for step in range(80):
            for people, folder, choices in writers:
                people.act(folder, choices)
            laptop.settle()
            if step == 8 or dice.randrange(40) == 0:
                exchange(laptop, away)
            for each in (laptop, away) if dice.randrange(20) == 0 else ():
                each.pass_days(40)
        exchange(laptop, away)

        found = [(each.read(), each.folders()) for each in (laptop, away)]
        laptop.folder = plain
        assert found == [(laptop.read(), laptop.folders())] * 2


@pytest.mark.parametrize(
    ("suffix", "in_bulk"), [("md", False), ("md", True), ("png", False)]
)
@pytest.mark.parametrize("ticks", range(30))
def test_a_rename_that_arrives_during_a_step_takes_no_new_file(
    suffix, in_bulk, ticks, monkeypatch
):
    """The node keeps its own file, although a new one has its new name."""
    if in_bulk:
        monkeypatch.setattr("daemon.notes.folders.kinds.notes._SINGLE", 0)
    with with_folders(2) as (one, other):
        one.write(f"a.{suffix}", "first\n")
        exchange(one, other)
        (one.folder / f"a.{suffix}").rename(one.folder / f"b.{suffix}")
        one.settle()
        other.write(f"b.{suffix}", "second\n")
        other.look()

        other.disturbed(ticks, lambda: give(one.device, other.device))
        exchange(one, other)

        assert sorted(other.read().values()) == ["first\n", "second\n"]
        assert one.read() == other.read()
