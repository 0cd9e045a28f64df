"""A file that was ignored reaches no member until a person says so."""

import pytest

from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.households import (
    files_of,
    household,
    run,
    save,
    share,
    vault,
    wait_calm,
    wait_listed,
)
from tests.support.replicas.remains import in_home
from tests.system.test_sharing import personal_items

IGNORE = ".fractalityignore"
QUESTION = "notes_folder.was_ignored"


@pytest.fixture
def house():
    with household() as made:
        yield made


def sharing(house, patterns, files):
    ada = house.first("ada")
    save(ada, {IGNORE: patterns, "family/May/Menu.md": "goose\n", **files})
    house.keep_vaults(ada)
    space = share(ada)
    wait_calm(ada)
    return ada, space


def withheld(ada, space):
    run(ada, "sync")
    (folder,) = ada.api.get("/v1/notes-folders", space=space)["items"]
    return {*folder["left_out"]}


def test_files_that_lose_their_patterns_wait_for_an_answer(house):
    """By a rename, a move from the vault, a stash, or while the daemon is off."""
    files = {
        "family/May/Gift.md": "private gift\n",
        "family/Drafts/Poem.md": "private poem\n",
        "family/Lawyer.md": "private lawyer\n",
        "own/Diary.md": "private diary\n",
    }
    kept = "/family/May/[GR]*\n/family/Drafts/\n/own/Diary.md\n"
    ada, space = sharing(house, f"{kept}/family/Lawyer.md\n", files)
    family, secrets = vault(ada) / "family", [*map(str.strip, files.values())]

    (family / "Drafts").rename(family / "Poems")
    (vault(ada) / "own").rename(family / "own")
    save(ada, {IGNORE: kept})
    expected = {"Poems/Poem.md", "own/Diary.md", "Lawyer.md"}
    wait_until(lambda: withheld(ada, space) == expected)
    ada.stop()
    save(ada, {"family/May/Ring.md": "private ring\n"})
    (family / "May").rename(family / "June")
    start(ada)

    assert wait_listed(ada, family) == QUESTION
    assert withheld(ada, space) == expected | {"June/Gift.md", "June/Ring.md"}
    assert not in_home(ada.home, *secrets, "private ring", space=space)

    save(ada, {IGNORE: "/family/June/*i*\n"})
    wait_until(lambda: withheld(ada, space) == expected)
    run(ada, "folder", "resume", "--sync-ignored", "--space", space)
    wait_calm(ada)
    shared = [each for each in secrets if in_home(ada.home, each, space=space)]
    assert shared == secrets[1:]


def test_patterns_follow_a_folder_that_is_renamed_and_unshared(house):
    """They cover new files, too, so nobody is asked."""
    ada, space = sharing(house, "/family/*.private.md\n", {})

    (vault(ada) / "family").rename(vault(ada) / "Kin")
    save(ada, {"Kin/June.private.md": "private june\n"})
    wait_until((vault(ada) / "Kin" / IGNORE).exists)
    wait_calm(ada)
    run(ada, "space", "unshare", vault(ada) / "Kin")
    wait_calm(ada)

    assert not in_home(ada.home, "private june", space=space)
    assert personal_items(ada) == {"Kin/May/Menu.md"}


@pytest.mark.parametrize("has_patterns", [True, False])
def test_a_restore_shares_no_file_that_was_withheld(house, has_patterns):
    """The backup is older than the file and its pattern, which may be the last."""
    ada, space = sharing(house, "*.log\n" if has_patterns else "Law*\n", {})
    run(ada, "backup", house.folder / "backup")
    if has_patterns:
        ada.kill()
    save(ada, {"family/Lawyer.md": "private lawyer\n"})
    if not has_patterns:
        wait_calm(ada)
        run(ada, "sync")
        (vault(ada) / ".fractalityignore").unlink()
        wait_until(lambda: withheld(ada, space) == {"Lawyer.md"})
        ada.kill()
    ada.home.rename(house.folder / "lost")
    words = "restore", house.folder / "backup", "--key-file"
    run(ada, *words, typed=house.words["ada"])
    start(ada)

    run(ada, "sync", "--resume")
    run(ada, "sync", "--resume", "--space", space)
    run(ada, "folder", "resume", vault(ada))

    wait_until(lambda: withheld(ada, space) == {"Lawyer.md"})
    assert "family/Lawyer.md" in files_of(ada)
    assert not in_home(ada.home, "private lawyer", space=space)
