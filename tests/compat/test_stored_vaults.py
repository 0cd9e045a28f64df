"""Conflicts, tails, settings, canvases, followers and circles of releases open."""

import pytest

from tests.compat.fixtures import Recorded, like
from tests.compat.make_vault import (
    CIRCLE,
    EMPTY_FOLDER,
    PARTY,
    PLAN,
    add_vault,
    conflicts,
    contributions,
    keys_with_tail,
    vote,
)
from tests.compat.programs import (
    RELEASE_0_7,
    TODAY,
    ask,
    oldest_in_ci,
    read,
    releases_since,
    write,
)
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import peer_port, start
from tests.support.daemons.households import role_in, wait_node
from tests.support.daemons.spaces import in_space, listed, wait_equal
from tests.system.test_notes_folders import read as read_folder

TEA_OF = {"black": "desk", "white": "tablet"}


@pytest.fixture(params=oldest_in_ci(RELEASE_0_7))
def kept(request, tmp_path):
    return Recorded(request.param, "vault", tmp_path)


@pytest.fixture(params=["home", "backup"])
def desk(request, kept, ending):
    """Give Ada's desk, or a new device from its backup."""
    if request.param == "home":
        return TODAY.serve(ending, kept.copy("desk"))
    home, backup = kept.scratch / "new", kept.folder / "backup"
    TODAY.run(home, "restore", backup, "--key-file", typed=kept.said["words"])
    return TODAY.serve(ending, home)


def move_vault(daemon, root):
    """The folder that the release synced does not exist any more."""
    (gone,) = daemon.api.get("/v1/notes-folders")["items"]
    ask(daemon, "DELETE", "/v1/notes-folders", query={"path": gone["path"]})
    add_vault(daemon, root)


def connect(api, daemon):
    address = {"address": f"127.0.0.1:{peer_port(daemon)}"}
    assert api.request("POST", "/v1/peers", address).status < 300


@pytest.mark.parametrize(
    ("kept", "desk"),
    [
        *((each, "home") for each in releases_since(RELEASE_0_7)),
        *(
            pytest.param(*each.values, "backup", marks=each.marks)
            for each in oldest_in_ci(RELEASE_0_7)
        ),
    ],
    indirect=True,
)
def test_a_vault_is_written_again_and_its_conflicts_are_settled(kept, desk, tmp_path):
    """With its canvas, settings, empty folder and conflict copies, byte for byte."""
    root, files, then = tmp_path / "notes", kept.said["files"], kept.said["conflicts"]
    kept.check(desk.api, "desk")
    for each in then:
        if desk.home.name == "new" and each["original"] == "plan":
            # Only the device that changed a property knows when, and this is a new one.
            each.get("first_author", {}).pop("time", None)
        if each["original"] == "tea.png" and "first_author" in each:
            # The release did not say which device had written a picture.
            for side, path in (("first", "tea.png"), ("second", each["path"])):
                del each[f"{side}_author"]["device"]
                each[f"{side}_author"]["name"] = TEA_OF[files[path]]
    assert like(conflicts(desk), then) == then
    move_vault(desk, root)
    wait_until(lambda: read_folder(root) == files and (root / EMPTY_FOLDER).is_dir())

    for each in then:
        route = node_path(each["key"], f"/conflicts/{each['id']}")
        ask(desk, "POST", route, {"keep": "second"})

    settled = {
        name: text for name, text in files.items() if "other version" not in name
    }
    for each in then:
        if each["kind"] == "edits":
            assert each["second"].strip() in PARTY(450) + PARTY(600)
            settled["party.md"] = PARTY(450 if "450" in each["second"] else 600)
        elif each["original"] == "plan":
            settled["plan.md"] = PLAN("done" if "done" in each["second"] else "dropped")
        else:
            settled["tea.png"] = files[each["path"]]
    assert all(
        settled[name] != files[name] for name in ("party.md", "plan.md", "tea.png")
    )
    wait_until(lambda: read_folder(root) == settled)
    assert conflicts(desk) == []


def test_a_body_with_a_tail_is_read_and_edited(kept, ending):
    """The edit survives a restart, and merges on the other device."""
    home, text = kept.copy("desk"), kept.said["files"]["diary.md"]
    assert "diary" in keys_with_tail(home)
    desk, tablet = (TODAY.serve(ending, each) for each in (home, kept.copy("tablet")))
    assert read(desk, "diary") == text

    write(desk, "diary", f"{text}Sun.\n")
    write(tablet, "diary", f"Fog.\n{text}")
    assert desk.stop() == 0
    connect(start(desk).api, tablet)

    merged = f"Fog.\n{text}Sun.\n"
    wait_until(lambda: read(desk, "diary") == read(tablet, "diary") == merged)


def test_a_device_that_followed_goes_on_syncing(kept, ending):
    """It keeps its member and role, and the change that only it had reaches Ben."""
    tablet, ben = (TODAY.serve(ending, kept.copy(name)) for name in ("tablet", "ben"))
    space = kept.said["space"]["id"]
    hers, his = in_space(tablet, space), in_space(ben, space)
    kept.check(hers, "space-tablet")
    kept.check(his, "space-desk")
    members = listed(tablet, space)["members"]
    assert {e["name"]: len(e["devices"]) for e in members} == {"Ada": 2, "Ben": 1}
    assert role_in(tablet, space) == "admin"

    connect(hers, ben)

    wait_equal(hers, his)
    kept.check(his, "space-tablet")


def test_a_new_device_follows_into_a_stored_space(kept, tmp_path, ending):
    """The stored membership is all that it needs."""
    desk = TODAY.serve(ending, kept.copy("desk"))

    TODAY.join(desk, tmp_path / "laptop")

    laptop, space = TODAY.serve(ending, tmp_path / "laptop"), kept.said["space"]["id"]
    wait_node(laptop, space, "tent")
    assert role_in(laptop, space) == "admin"


def test_a_shared_space_is_whole_and_syncs(kept, desk, ending):
    """A personal backup has it too. Ben accepts what the restored device writes."""
    space = kept.said["space"]["id"]
    hers, ben = in_space(desk, space), TODAY.serve(ending, kept.copy("ben"))
    kept.check(hers, "space-desk")
    assert role_in(desk, space) == "admin"

    for flags in ((), ("--space", space)):  # a restore leaves each space paused
        TODAY.run(desk.home, "sync", "--resume", *flags)
    assert hers.put_node("map").status == 201
    connect(hers, ben)

    wait_node(ben, space, "map")


def test_a_circle_keeps_its_texts_and_votes(kept, desk):
    """Ada is still a member, and can vote."""
    then = kept.said["circle"]
    assert desk.api.get(CIRCLE)["id"] == then["id"]
    assert contributions(desk) == then["contributions"]
    assert desk.api.get(CIRCLE)["counts"]["votes"] == 1

    vote(desk, "Ben")

    wait_until(lambda: desk.api.get(CIRCLE)["counts"]["votes"] == 2)
