"""Changes of members, devices and homes, as people carry them out."""

import shutil
from functools import partial

from tests.support.daemons.daemons import wait_until
from tests.support.daemons.spaces import invite, new_space
from tests.support.household.computers import MARKER
from tests.support.household.model import PARTNER
from tests.support.household.notes import folder_of, note_of


def share(house, one, name, dice):
    """Share a folder; its first space gets the partner as a member."""
    folder, partner = folder_of(name), house.partner(one)
    if folder in house.model.unsteady or house.repairs:
        house.rest()
    one.make_usable()
    house.let_arrive()
    names = {e.partition("/")[0] for e in one.files() if folder_of(e) == folder}
    if len(names) > 1 or not (one.vault / (name := min(names, default=name))).exists():
        return  # a rename has split it, and the model knows only whole folders
    if is_new := folder not in house.spaces:
        space = new_space(one.daemon, folder, one.person)
        house.spaces[folder], house.founders[space] = space, one.person
        house.add_route(one, "--space", space)
    one.left_out &= {note_of(at) for at in one.files() if one.ignores(at)}
    files = {
        at: text
        for at, text in one.files().items()
        if folder_of(at) == folder and note_of(at) not in one.left_out
    }
    house.model.share(one.name, folder, files)
    one.backup_knows_sharing = house.other(one).backup_knows_sharing = False
    body = {"path": str(one.vault / name), "to": house.spaces[folder]}
    assert one.ask_until_done("/v1/spaces/share", body, kill_time(dice)) == 200
    if is_new:
        _invite(house, one, house.spaces[folder], "--folder", partner.vault / folder)
        house.model.share(partner.name, folder, {})
    house.is_at_rest = False


def unshare(house, one, name, dice):
    """A computer that does not know of it yet still shares the folder."""
    folder = folder_of(name)
    if folder in house.model.unsteady or house.repairs:
        house.rest()
        name = next(e for e in house.top_folders(one) if folder_of(e) == folder)
    one.turn_on()
    one.set_full(is_full=False)
    body = {"path": str(one.vault / name)}
    status = one.ask_until_done("/v1/spaces/unshare", body, kill_time(dice))
    if status != 409:  # it names a computer that has to be upgraded first
        marker = one.vault / name / MARKER
        wait_until(lambda: not marker.exists())
        house.model.unshare(one.name, folder)
        house.globs -= {(each.name, folder) for each in (one, house.other(one))}
    house.is_at_rest = False


def _invite(house, one, space, *flags):
    partner = house.partner(one)
    for each in (one, partner):
        each.make_usable()
    house.let_arrive()  # a removed member must have heard of it
    code = invite(one.daemon, space, partner.person)
    place = "--at", code["endpoint"]
    partner.backup_knows_sharing = house.other(partner).backup_knows_sharing = False
    partner.run("space", "join", code["code"], *place, *flags, "--yes")


def remove_partner(house, one, space):
    one.run("space", "remove", space, PARTNER[one.person], "--yes")
    house.repairs.append(partial(_invite, house, one, space))


def kill_time(dice):
    return dice.random() ** 3 if dice and dice.random() < 0.3 else None


def revoke(house, one):
    if house.model.unsteady:
        house.rest()
    one.make_usable()
    one.scan()
    _revoke(_device_of(one), house.other(one))
    one.is_revoked = True
    house.repairs.append(partial(join_again, house, one))


def _device_of(one):
    return one.daemon.api.get("/v1/status")["device"]["id"]


def _revoke(device, other):
    other.make_usable()
    other.run("revoke", device, "--yes")


def join_again(house, one):
    other = house.other(one)
    other.make_usable()
    one.turn_off(is_killed=False)
    one.join(other, house.new_name(f"{one.name}-"), "--again")
    one.is_revoked = other.backup_knows_other = False


def move_vault(house, one):
    former = one.vault
    with one.daemon.standing_still():
        one.vault = former.rename(former.with_name(house.new_name("notes")))
    one.is_resuming = True
    house.repairs.append(partial(_name_vault, house, one, former))


def _name_vault(house, one, former):
    one.make_usable()
    one.run("folder", "remove", former)
    one.run("folder", "add", one.vault, "--source", "notes", "--deleted")
    back_up(house, one)


def back_up(house, one):
    path = house.folder / f"{one.name}.backup"
    path.unlink(missing_ok=True)
    one.run("backup", path)
    one.backup_knows_other = one.backup_knows_sharing = True
    one.backup_is_paused = one.is_apart


def restore(house, one):
    """Resume all, by commands or by one request, and revoke the lost device."""
    if house.model.unsteady:
        house.rest()
    one.turn_on()
    lost = _device_of(one)
    one.turn_off(is_killed=True)
    shutil.rmtree(one.daemon.home)
    backup, name = house.folder / f"{one.name}.backup", house.new_name(f"{one.name}-")
    words = "restore", backup, "--name", name, "--key-file"
    one.run(*words, typed=house.words[one.person])
    one.is_apart = house.is_at_rest = False
    one.is_resuming = True
    one.turn_on()
    other = house.other(one)
    other.make_usable()
    is_by_commands = one.name.endswith("0") or one.backup_is_paused
    if is_by_commands or not _resume_all(one, other):
        for flags in ((), *(("--space", each) for each in one.spaces())):
            one.run("sync", "--resume", *flags)
            if house.has_stick:
                house.add_route(one, *flags)
        one.run("peers", "--add", other.address)
        one.run("folder", "resume", one.vault)
    if not one.backup_knows_other:
        restored = _device_of(one)
        join_again(house, one)
        house.let_arrive()
        # A transfer folder or a relay may have made that device known.
        other.run("revoke", restored, "--yes", check=False)
    _revoke(lost, other)
    other.backup_knows_other = False


def _resume_all(one, other):
    """Resume as the web app does; return False if a shared folder is in doubt."""
    one.run("peers", "--add", other.address)
    answer = one.ask("POST", "/v1/restore/resume", {}).document
    if answer.get("code") == "restore.unshared_files":
        return False
    assert answer == {"missing": []}, answer
    return True
