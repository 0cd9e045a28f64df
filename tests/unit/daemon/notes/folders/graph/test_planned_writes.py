"""A write that only the ledger has recorded is as safe as one in the store."""

import errno
from itertools import count

import pytest

from crdt.graph.commands import PutBody
from daemon.notes.folders.ledger.ledger_file import LedgerFile
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import KilledError, exchange, with_folders

pytestmark = pytest.mark.posix("a disk with fine times")
DOSE = "{}\n\nShake it.\n\nGive {} ml.\n\nRest.\n\n{}\n".format
OLD, NEW = DOSE("Top", 2, "End"), DOSE("Top", 5, "End")


def arrive(laptop, desk):
    """Let the laptop, which has a ledger, get a change that its file still lacks."""
    laptop.ledger_mark = "abcd"
    laptop.begin()
    desk.write("Dose.md", OLD)
    exchange(laptop, desk)
    laptop.cycle.save()
    desk.write("Dose.md", NEW)
    desk.settle()
    give(desk.device, laptop.device)


def killed_at_each_step():
    """Yield the devices, with the laptop killed at each step of its write and after."""
    for ticks in count():
        with with_folders(2) as (laptop, desk):
            arrive(laptop, desk)
            laptop.ticks = ticks
            try:
                laptop.settle()
            except KilledError:
                is_last = False
            else:
                is_last = True
            laptop.begin()
            yield laptop, desk
        if is_last:
            return


@pytest.mark.parametrize("end", ["End", "Later"])
def test_an_edit_after_a_kill_is_based_on_what_the_file_had(end):
    """It neither conflicts with the arrived line nor reverts it, even if a further
    change arrives before the folder is read.
    """
    seen = set()
    for laptop, desk in killed_at_each_step():
        seen.add(text := laptop.read()["Dose.md"])
        laptop.write("Dose.md", text.replace("Top", "Own").replace("5 ml", "7 ml"))
        desk.write("Dose.md", DOSE("Top", 5, end))
        desk.settle()
        give(desk.device, laptop.device)
        exchange(laptop, desk)

        wanted = {"Dose.md": DOSE("Own", 7 if text == NEW else 5, end)}
        assert (laptop.read(), desk.read(), laptop.conflicts()) == (wanted, wanted, [])
    assert seen == {OLD, NEW}


def test_an_undo_after_a_kill_stays(two):
    """The file equals its stored base again, but has been written in between."""
    laptop, desk = two
    arrive(*two)
    laptop.settle()
    laptop.begin()
    laptop.write("Dose.md", OLD)
    exchange(*two)
    assert laptop.read() == desk.read() == {"Dose.md": OLD}


def test_a_ledger_that_lags_repeats_no_write(two):
    """After a power cut it may end with a plan, though the store has gone on."""
    laptop, desk = two
    arrive(*two)
    laptop.settle()
    frames = laptop.ledger_file.read()[0]
    laptop.write("Dose.md", OLD)
    laptop.settle()
    laptop.do(PutBody(key="Dose", text=NEW))
    laptop.ledger_file.replace(frames)
    laptop.begin()
    exchange(*two)
    assert laptop.read() == desk.read() == {"Dose.md": NEW}


def test_the_store_records_a_write_if_the_ledger_fails(two, monkeypatch):
    """Otherwise nothing would tell after a kill that the file was replaced."""

    def fail(_):
        raise OSError(errno.EIO, "failed")

    laptop, desk = two
    arrive(*two)
    monkeypatch.setattr(LedgerFile, "flush", fail)
    laptop.settle()
    laptop.begin()
    laptop.write("Dose.md", DOSE("Top", 7, "End"))
    exchange(*two)
    assert (desk.read(), desk.conflicts()) == ({"Dose.md": DOSE("Top", 7, "End")}, [])
