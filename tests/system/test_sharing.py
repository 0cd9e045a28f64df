"""Sharing a folder of a vault is a move, on all computers of both people."""

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Api, wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.households import (
    attention,
    codes,
    files_of,
    household,
    join_with_folder,
    run,
    save,
    share,
    vault,
    wait_calm,
)
from tests.support.daemons.spaces import (
    in_space,
)
from tests.support.replicas.remains import in_home


@pytest.fixture
def house():
    with household() as made:
        yield made


def two_computers(house, files):
    ada = house.first("ada")
    desk = house.further(ada, "desk")
    save(ada, files)
    house.keep_vaults(ada, desk)
    wait_calm(ada, desk)
    return ada, desk


def personal_items(daemon):
    nodes = daemon.api.get("/v1/nodes", limit=1000)["items"]
    return {each["source"]["item"] for each in nodes if each.get("source")}


def test_three_commands_share_a_folder_among_four_computers(house):
    """Most of the vault goes without a question; pictures work, and no twin stays."""
    recipes = {f"family/r{n}.md": f"recipe {n}\n" for n in range(30)}
    private = {
        "Diary.md": "private diary\n",
        "img/a b.png": "a",
        "img/c.png": "c",
        "pay.pdf": "p",
    }
    roof = "![](../img/a%20b.png) ![[c.png|20]] ![[img/c.png]] ![[Diary]] [[pay.pdf]]\n"
    ignored = {
        ".fractalityignore": "/family/gifts/\n",
        "family/gifts/Ring.md": "private ring",
    }
    ada, desk = two_computers(
        house, recipes | private | ignored | {"family/Roof.md": roof}
    )
    bob = house.first("bob")
    tablet = house.further(bob, "tablet")
    house.keep_vaults(bob, tablet)
    asking = "space", "share", str(vault(ada) / "family"), "--as", "Ada"
    said = CommandLine(ada.home).run(*asking, input="y\nn\n").output
    assert all(e in said for e in ("31 files", "family/r7.md", "img/c.png", "Diary.md"))
    assert ("Ring" in said, "pay" in said, len(ada.api.get("/v1/spaces")["items"])) == (
        False,
        False,
        1,
    )

    space = share(ada, "family", "--with-embedded")
    join_with_folder(ada, space, bob, "Ours")

    wait_calm(ada, desk, bob, tablet)
    shared = files_of(tablet, "Ours")
    assert shared == files_of(bob, "Ours") == files_of(desk, "family")
    assert (len(shared), shared["attachments/a b.png"]) == (33, "a")
    assert shared["Roof.md"] == (
        "![](attachments/a%20b.png) ![[c.png|20]] ![[./attachments/c.png]] ![[Diary]]"
        " [[pay.pdf]]\n"
    )
    assert personal_items(ada) == personal_items(desk) == {*private}
    assert ada.api.get("/v1/notes-folders")["items"][0]["notes"] == 1
    assert not in_home(bob.home, "private diary", "private ring", space=space)
    assert [attention(each) for each in house.daemons] == [[]] * 4


def test_what_only_a_twin_has_is_kept_and_not_shared(house):
    """The second computer was off, and was written on."""
    ada, desk = two_computers(
        house, {"family/Trip.md": "Rome\n", "family/a.png": "a", "family/b.md": "b"}
    )
    desk.stop()
    unseen = {
        "Trip.md": "Rome\nprivate plan\n",
        "New.md": "private idea\n",
        "a.png": "new",
    }
    save(desk, {f"family/{name}": text for name, text in unseen.items()})
    space = share(ada)

    wait_calm(ada, start(desk))

    for each in (ada, desk):
        assert files_of(each, "family") == {
            "Trip.md": "Rome\n",
            "a.png": "a",
            "b.md": "b",
        }
        assert files_of(each, "family (not shared)") == unseen
        assert "attention.not_shared" in codes(each)
        assert not in_home(each.home, "private plan", "private idea", space=space)


def test_a_renamed_folder_is_renamed_everywhere(house):
    """Its former name is free for personal notes, and ignored files stay so."""
    ada, desk = two_computers(house, {"family/List.md": "milk\n"})
    share(ada)
    wait_calm(ada, desk)

    ignored = (ada, "gifts/Ring.md"), (desk, "a [b] .pdf")
    for each, name in ignored:
        save(each, {".fractalityignore": "/family/gifts/\n/family/*.pdf\n"})
        save(each, {f"family/{name}": "private"})
    (vault(desk) / "family").rename(vault(desk) / "Home")
    save(desk, {"Home/List.md": "milk\ncheese\n"})
    wait_calm(ada, desk)
    save(ada, {"family/Mine.md": "mine\n"})
    wait_calm(ada, desk)

    for each, name in ignored:
        (vault(each) / "Home" / name).unlink()
    assert (
        files_of(ada)
        == files_of(desk)
        == {"Home/List.md": "milk\ncheese\n", "family/Mine.md": "mine\n"}
    )
    assert personal_items(desk) == {"family/Mine.md"}


def test_files_cross_by_mv_and_by_command(house):
    """Neither is a mass deletion, and a picture that stays behind is reported."""
    recipes = {f"Recipes/r{n}.md": f"recipe {n}\n" for n in range(30)}
    notes = {
        "Recipes/Pie.md": "![](../pie.png)\n",
        "a/b/Roof.md": "![](../../roof.png)\n",
    }
    ada, desk = two_computers(
        house, recipes | notes | {"pie.png": "p", "roof.png": "r", "family/x.md": "x"}
    )
    family = vault(ada) / "family"
    share(ada)

    (vault(ada) / "Recipes").rename(family / "Recipes")
    run(
        ada,
        "folder",
        "move",
        vault(ada) / "a/b/Roof.md",
        "--to",
        family,
        "--with-embedded",
    )
    wait_calm(ada, desk)
    assert "pie.png" in run(ada, "folder", "list", "--space", "family")
    run(ada, "space", "share", family, "--with-embedded", "--yes")
    run(ada, "folder", "move", family / "Roof.md", "--to", vault(ada))
    wait_calm(ada, desk)

    found = files_of(desk)
    assert (found, attention(ada)) == (files_of(ada), [])
    assert found["family/Recipes/Pie.md"] == "![](../attachments/pie.png)\n"
    assert found["Roof.md"] == "![](attachments/roof.png)\n"
    taken = "attachments/roof.png"
    assert personal_items(desk) == {"Roof.md", "pie.png", "roof.png", taken}


def test_erasing_names_the_other_space(house):
    """After both erasures, no store of this device has the text."""
    ada, _ = two_computers(
        house, {"family/Wifi.md": "hunter2hunter\n", "family/b.md": "b"}
    )
    space = share(ada)

    assert personal_items(ada) == set()
    assert "your personal space" in run(ada, "erase", "Wifi", "--space", space, "--yes")
    assert "moved to family" in run(ada, "erase", "family/Wifi", "--yes")

    for each in (None, space):
        wait_until(lambda each=each: not in_home(ada.home, "hunter2hunter", space=each))


def test_every_report_shows_a_question_of_a_shared_space(house):
    """A program learns only whether its own space is in sync."""
    ada, desk = two_computers(house, {f"family/r{n}.md": f"{n}" for n in range(30)})
    space = share(ada)
    wait_calm(ada, desk)
    for path in (vault(ada) / "family").glob("*.md"):
        path.unlink()
    wait_until(lambda: any(each["level"] == "question" for each in attention(ada)))

    for words, status in (
        (["status"], 0),
        (["why"], 0),
        (["doctor"], 1),
        (["sync", "--check"], 1),
    ):
        result = CommandLine(ada.home).run(*words)
        assert (result.exit_code, "space family, notes folder" in result.output) == (
            status,
            True,
        )
        assert f"--space {space} folder resume" in result.output
        assert "in sync on all" not in result.output
    for api, levels in ((ada.api, []), (in_space(ada, space), ["question"])):
        token = api.request("POST", "/v1/programs", {"name": "robot"}).document["token"]
        seen = Api(ada.api.port, token).get("/v1/attention", space=api.space()["id"])[
            "items"
        ]
        assert ([each["level"] for each in seen], "family" in str(seen)) == (
            levels,
            False,
        )
