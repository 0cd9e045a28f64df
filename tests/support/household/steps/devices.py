"""Steps that stop, disconnect, revoke and restore computers."""

import time
from pathlib import Path

from daemon.core.home.home import LAST_AUTOMATIC_NAME
from tests.support.household import transitions
from tests.support.household.laws import require
from tests.support.household.steps.weights import step


@step(0)
def rest(house, _one, _dice):
    house.rest()


@step(0)
def wait(house, _one, _dice):
    """What the connected computers have done arrives."""
    house.let_arrive()


@step(2)
def revoke(house, one, _dice):
    """The computer is revoked, and joins again before the next rest."""
    if not house.repairs:
        transitions.revoke(house, one)


@step(1)
def repair(house, _one, _dice):
    house.repair()


@step(1)
def back_up(house, one, _dice):
    if one.is_on and not one.is_full and not house.repairs:
        transitions.back_up(house, one)


@step(2)
def restore(house, one, _dice):
    """The home is lost, and is restored from its last backup. The vault is intact."""
    if not house.repairs:
        transitions.restore(house, one)


@step(0)
def damage(house, one, _dice):
    """The database is damaged after its first automatic backup, which replaces it."""
    if house.repairs or one.is_full:
        return
    house.rest()
    home = one.daemon.home
    lost = one.daemon.api.get("/v1/status")["device"]["id"]
    while not (home / LAST_AUTOMATIC_NAME).exists():
        time.sleep(5)
    house.rest()
    one.turn_off(is_killed=True)
    (home / "store.db").write_bytes(b"damaged")
    one.run("restore", typed=house.words[one.person])
    house.is_at_rest, one.is_resuming = False, True
    one.turn_on()
    one.run("peers", "--add", house.other(one).address)
    house.other(one).run("revoke", lost, "--yes")


@step(0)
def misplace(_house, one, _dice):
    """Neither backups nor transfers may go into a folder of the vault."""
    if one.is_on:
        for folder in (one.vault, *filter(Path.is_dir, one.vault.iterdir())):
            for command in (("backup", "--schedule"), ("relay", "add")):
                is_refused = one.run(*command, folder, check=False) != 0
                require(
                    is_refused, "privacy: a place in the vault is used", folder.name
                )


@step(5)
def stop(_house, one, dice):
    one.turn_off(is_killed=dice.random() < 0.5)


@step(2)
def start(_house, one, _dice):
    one.make_usable()


@step(2)
def restart(_house, one, dice):
    time.sleep(dice.random() / 4)
    one.turn_off(is_killed=True)
    one.turn_on()


@step(5)
def part(_house, one, _dice):
    """The computer loses its connections."""
    if not one.is_revoked:
        one.set_apart(is_apart=True)


@step(1)
def fill_disk(_house, one, _dice):
    one.set_full(is_full=True)
