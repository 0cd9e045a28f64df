"""Two and three devices on which real programs write; git says what merges give."""

import os
import random
import re
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import count

import pytest

from daemon.notes.folders.graph.stale_saves import OPEN_MS
from tests.support.replicas.exchanging import give, running
from tests.support.replicas.git_merge import undoubted_git_merge
from tests.support.replicas.mirrored import Mirrored, exchange
from tests.support.replicas.programs import Desk, Pages

SEEDS = int(os.environ.get("PROGRAM_SEEDS", "8"))
WORD = re.compile(r"\bw\d+\b")


@contextmanager
def desks(seed: int) -> Iterator[list[Desk]]:
    """Run two or three devices that have the same three notes."""
    dice, words = random.Random(seed), count()
    with running(2 + seed % 2) as devices:
        found = [
            Desk(Mirrored(each, each.home.parent / f"notes {number}"), dice, words)
            for number, each in enumerate(devices)
        ]
        for _ in range(3):
            found[0].obsidian_new()
        meet(found)
        for each in found:
            each.pages = dict(found[0].pages)
        yield found


def work(desk: Desk, may_rename: list[int]) -> None:
    """Do one thing with one program."""
    who = desk.dice.choice(sorted(desk.pages))
    match desk.dice.randrange(6):
        case 0:
            desk.obsidian_new()
        case 1 if who in may_rename:
            desk.obsidian_rename(who)
        case _:
            saves = desk.obsidian_save, desk.vim_save, desk.jetbrains_save
            desk.dice.choice(saves)(who)
    if desk.dice.random() < 0.7:
        desk.one.settle()


def meet(all_desks: list[Desk]) -> dict[str, str]:
    """Let devices meet in any order, among kills; return the files that all have."""
    dice, devices = all_desks[0].dice, [each.one for each in all_desks]
    for one in devices:
        one.settle()
    for _ in range(3):
        giver, taker = dice.sample(devices, 2)
        give(giver.device, taker.device)
        taker.survive(dice.randrange(100))
    exchange(*devices)
    while asking := [one for one in devices if one.cycle.gone is not None]:
        asking[0].cycle.answer(are_deleted=True)
        exchange(*devices)
    files = devices[0].read()
    for one in devices:
        assert (one.read(), one.cycle.left_out) == (files, {})
        one.device.now_ms += OPEN_MS  # by then each editor has read what came
    return files


def files_of(pages: Pages) -> dict[str, str]:
    """Return the texts by their paths."""
    return {page.path: page.text for page in pages.values()}


@pytest.mark.parametrize("seed", range(SEEDS))
def test_all_have_exactly_what_a_person_writes_on_one_device(seed: int) -> None:
    """Whichever programs write it, also if a second one carries the files."""
    with desks(seed) as found:
        dice, branches = found[0].dice, [dict(found[0].pages)]
        for _ in range(4):
            writer, other = dice.sample(found, 2)
            is_carried = dice.random() < 0.4
            for _ in range(dice.randrange(1, 5)):
                if dice.random() < 0.25:
                    branches.append(dict(writer.pages))
                    writer.git_switch(dice.choice(branches))
                else:
                    work(writer, [*writer.pages])
                if not is_carried and dice.random() < 0.5:
                    give(writer.one.device, other.one.device)
                    other.one.look()
                    give(other.one.device, writer.one.device)
            if is_carried:
                other.syncthing(writer)
            assert meet(found) == files_of(writer.pages)
            for each in found:
                each.pages = dict(writer.pages)


@pytest.mark.parametrize("seed", range(SEEDS))
def test_what_is_written_apart_merges_as_git_merges_it(seed: int) -> None:
    """Where git has a conflict, no new word is lost. Notes stay who they are."""
    with desks(seed) as found:
        for _ in range(3):
            base = dict(found[0].pages)
            for number, desk in enumerate(found):
                own = [who for who in base if who % len(found) == number]
                for _ in range(desk.dice.randrange(1, 4)):
                    work(desk, own)
            files, merged = meet(found), Pages()
            for who in {who for each in found for who in each.pages}:
                versions = [each.pages[who] for each in found if who in each.pages]
                before = base.get(who, versions[0])
                (path,) = {e.path for e in versions} - {before.path} or {before.path}
                check(before.text, [each.text for each in versions], files[path])
                merged[who] = type(before)(path, files[path])
            assert files == files_of(merged)
            for each in found:
                each.pages = dict(merged)


def check(base: str, texts: list[str], result: str) -> None:
    """Compare the merge of some versions with that of git."""
    wanted: str | None = base
    for text in texts:
        wanted = None if wanted is None else undoubted_git_merge(base, wanted, text)
    if wanted is not None:
        assert result == wanted
    new = {*WORD.findall("".join(texts))} - {*WORD.findall(base)}
    assert new <= {*WORD.findall(result)}
