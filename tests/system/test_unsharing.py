"""Only a person shares a folder, and one command makes it personal again."""

import shutil

import pytest

from daemon.formats.folder_marker import MARKER_FILE
from daemon.notes.folders.other_spaces import write_marker
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.households import (
    attention,
    files_of,
    household,
    run,
    save,
    share,
    vault,
    wait_calm,
    wait_listed,
    wait_role,
)
from tests.support.daemons.spaces import in_space, new_space
from tests.support.replicas.remains import in_home
from tests.system.test_sharing import personal_items, two_computers

FAMILY = {"family/List.md": "milk\n", "family/Trip.md": "Rome\n", "family/a.png": "a"}


@pytest.fixture
def house():
    with household() as made:
        yield made


def one_computer(house):
    ada = house.first("ada")
    save(ada, FAMILY)
    house.keep_vaults(ada)
    return ada


def test_no_copy_takes_the_place_of_a_shared_folder(house):
    """Neither beside it nor under its name, also if the daemon was off meanwhile."""
    ada = one_computer(house)
    space, family, copy = share(ada), vault(ada) / "family", vault(ada) / "My copy"
    shutil.copytree(family, copy)
    save(ada, {"My copy/Lawyer.md": "private lawyer\n"})
    save(ada, {"family/List.md": "milk\ncheese\n", "family/New.md": "new\n"})
    assert wait_listed(ada, copy) == "attention.marker_stray"

    ada.api.request("POST", f"/v1/sync?space={space}", {"wait": True})
    (family / MARKER_FILE).unlink()  # a scan can see a deletion half done
    assert wait_listed(ada, family) == "notes_folder.unmarked"
    shutil.rmtree(family)
    wait_until(lambda: wait_listed(ada, family) == "notes_folder.absent")
    ada.stop()
    copy.rename(family)
    start(ada)
    assert wait_listed(ada, family) == "notes_folder.replaced"
    assert not in_home(ada.home, "private lawyer", space=space)

    run(ada, "space", "share", family, "--to", space, "--yes")
    wait_calm(ada)
    assert files_of(ada, "family") == {
        "Lawyer.md": "private lawyer\n",
        "List.md": "milk\ncheese\n",
        "New.md": "new\n",
        "Trip.md": "Rome\n",
        "a.png": "a",
    }
    assert in_home(ada.home, "private lawyer", space=space)


def test_a_vault_that_was_copied_whole_goes_on(house):
    """As after a move to another disk: its files have nothing new."""
    ada = one_computer(house)
    space = share(ada)
    ada.stop()
    old = vault(ada).rename(vault(ada).with_name("old"))
    shutil.copytree(old, vault(ada))

    wait_calm(start(ada))
    save(ada, {"family/Later.md": "shared later\n"})
    wait_calm(ada)

    assert in_home(ada.home, "shared later", space=space)


def test_every_marker_without_a_space_is_listed(house):
    """One is left by a kill, one is damaged, and one came on another person's stick."""
    ada = one_computer(house)
    space, root = new_space(ada), vault(ada)
    ada.stop()
    save(ada, {f"damaged/{MARKER_FILE}": "", f"stick/{MARKER_FILE}": "z" * 26})
    save(ada, {f"ignored/{MARKER_FILE}": "", ".fractalityignore": "/ignored/\n"})
    save(ada, {f"{name}/Note.md": name for name in ("damaged", "stick", "ignored")})
    write_marker(root / "family", space)
    start(ada)

    causes = [wait_listed(ada, root / name) for name in ("damaged", "stick", "family")]
    assert causes == [f"attention.marker_{e}" for e in ("damaged", "foreign", "stray")]
    assert len(attention(ada)) == 3

    run(ada, "space", "unshare", root / "damaged")
    (root / "stick" / MARKER_FILE).unlink()
    run(ada, "space", "share", root / "family", "--to", space, "--yes")
    wait_until(lambda: personal_items(ada) == {"damaged/Note.md", "stick/Note.md"})
    wait_calm(ada)
    assert in_home(ada.home, "Rome", space=space)


@pytest.mark.parametrize(
    "has_unseen_edit", [False, pytest.param(True, marks=pytest.mark.variant)]
)
def test_unsharing_reaches_a_computer_that_was_off(house, has_unseen_edit):
    """Its outdated files make no conflicts. Sharing again makes no copies."""
    ada, desk = two_computers(house, FAMILY)
    space = share(ada)
    wait_calm(ada, desk)
    desk.stop()
    unseen = {"family/Desk.md": "from the desk\n"} if has_unseen_edit else {}
    save(desk, unseen)

    run(ada, "space", "unshare", vault(ada) / "family")
    later = {"family/Gift.md": "private gift\n"}
    later |= {} if has_unseen_edit else {"family/List.md": "milk\nprivate wine\n"}
    save(ada, later)
    ada.api.request("POST", "/v1/sync", {"wait": True})
    wait_calm(ada, start(desk))

    for each in (ada, desk):
        assert files_of(each) == FAMILY | later | unseen
        assert personal_items(each) == {*files_of(each)}
        assert not in_home(each.home, "private gift", "private wine", space=space)
        assert (attention(each), [*vault(each).rglob(MARKER_FILE)]) == ([], [])

    run(ada, "space", "share", vault(ada) / "family", "--to", space, "--yes")
    wait_until((vault(desk) / "family" / MARKER_FILE).exists)
    wait_calm(ada, desk)
    assert files_of(ada) == files_of(desk) == FAMILY | later | unseen
    assert personal_items(desk) == set()
    assert len(in_space(ada, space).get("/v1/places")["vaults"]) == 1


def test_a_leftover_comes_back_only_without_new_files(house):
    """The desk leaves the space, and follows again."""
    ada, desk = two_computers(house, FAMILY)
    space, family = share(ada), vault(desk) / "family"
    wait_calm(ada, desk)
    assert "space unshare" in run(desk, "space", "leave", space, "--yes")
    assert wait_listed(desk, family) == "attention.marker_stray"
    save(desk, {"family/Mine.md": "private note\n"})

    run(desk, "space", "follow", space)
    wait_role(desk, space, "admin")
    wait_until(lambda: [e["subject"] for e in attention(desk)] == [str(family)])
    assert not in_home(desk.home, "private note", space=space)

    (family / "Mine.md").unlink()
    run(desk, "folder", "pause", vault(desk))  # else it looks again in 30 seconds
    run(desk, "folder", "resume", vault(desk))
    wait_calm(ada, desk)
    assert files_of(desk) == FAMILY


def test_a_personal_folder_takes_the_former_name_at_once(house):
    """Both happen while the daemon is off, and the desk is on."""
    ada, desk = two_computers(house, FAMILY)
    share(ada)
    wait_calm(ada, desk)
    ada.stop()
    (vault(ada) / "family").rename(vault(ada) / "Home")
    save(ada, {"family/Mother.md": "mine\n"})

    wait_calm(start(ada), desk)

    renamed = {at.replace("family", "Home"): text for at, text in FAMILY.items()}
    assert files_of(ada) == files_of(desk) == renamed | {"family/Mother.md": "mine\n"}
