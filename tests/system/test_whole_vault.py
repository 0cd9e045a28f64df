"""Routes that treat a vault and its shared folders as a whole."""

import json

import pytest

from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.households import (
    attention,
    codes,
    files_of,
    household,
    run,
    save,
    share,
    vault,
    wait_calm,
    wait_node,
    wait_role,
)
from tests.support.daemons.space_scanner import stored
from tests.support.daemons.spaces import in_space, join_space, new_space
from tests.support.daemons.watching import document, watching
from tests.support.relay.running import relays

ALL = "?all_spaces=true"


@pytest.fixture
def house():
    with household() as made:
        yield made


def post(api, route, **body):
    answer = api.request("POST", route, body)
    assert answer.status < 300, answer
    return answer.document


def camping(house, **settings):
    """Return a computer whose vault has a shared folder, and the id of its space."""
    ada = house.first("ada")
    save(ada, {"Diary.md": "Private.\n", "Camping/Food/Stew.md": "Beans.\n"})
    save(ada, {f".obsidian/{e}.json": json.dumps(v) for e, v in settings.items()})
    post(ada.api, "/v1/notes-folders", path=str(vault(ada)), new_thoughts=True)
    wait_calm(ada)
    space = share(ada, "Camping")
    wait_calm(ada)
    return ada, space


def test_one_stream_follows_the_spaces_as_they_come_and_go(house):
    """A new role reopens a space; the stream keeps no space and no daemon open."""
    ada, bob = house.first("ada"), house.first("bob")
    own, joined = new_space(bob, "own"), new_space(ada)
    with watching(bob.api, query=ALL) as watcher:

        def written(api, key):
            api.put_node(key)
            events = [*map(document, watcher.take_until(key))]
            has_changed = any(each["type"] == "spaces.changed" for each in events)
            return events[-1].get("space"), has_changed

        assert written(bob.api, "diary") == (None, False)
        assert written(in_space(bob, own), "plan") == (own, False)
        shared = join_space(ada, joined, bob, "Bob")
        assert written(shared, "roof") == (joined, True)
        wait_calm(ada, bob)
        ada.api.request("PATCH", f"/v1/spaces/{joined}/members/Bob", {"role": "admin"})
        wait_role(bob, joined, "admin")
        assert written(shared, "door") == (joined, True)
        assert bob.api.request("DELETE", f"/v1/spaces/{own}?force=true").status == 204
        assert written(bob.api, "later") == (None, True)
        assert bob.stop() == 0


def test_a_token_for_one_space_gets_no_stream_of_all(daemon):
    """Neither a program's token nor a ticket does."""
    api = daemon.api
    token = post(api, "/v1/programs", name="reader")["token"]
    ticket = post(api, "/v1/tickets", path="/v1/events")["ticket"]
    for query, headers in (
        (ALL, {"Authorization": f"Bearer {token}"}),
        (f"{ALL}&ticket={ticket}", {}),
    ):
        connection = api.connect()
        connection.request("GET", f"/v1/events{query}", headers=headers)
        assert connection.getresponse().status == 403
        connection.close()


def test_a_transfer_folder_carries_all_spaces(house):
    """Also later ones, and after a restart. It is reported and removed once."""
    desk, stick = house.first("ada"), house.folder / "stick"
    laptop = house.further(desk, "second")
    first, second = new_space(desk), new_space(desk, "second")
    stick.mkdir()
    post(in_space(desk, first), "/v1/folders", path=str(stick))
    assert post(desk.api, "/v1/folders", path=str(stick))["left_out"] == [second]
    for each in (desk, laptop):
        run(each, "relay", "add", stick, "--all-spaces")
    spaces = first, second, new_space(desk, "later")
    for space in spaces:
        wait_role(laptop, space, "admin")
    wait_calm(desk, laptop)
    laptop.stop()

    post(in_space(desk, first), "/v1/sync", paused=True)
    for space in spaces:
        in_space(desk, space).put_node("plan")
    (folder,) = desk.api.get("/v1/folders")["items"]
    assert (folder["all_spaces"], folder["left_out"]) == (True, [])
    assert not folder["complete"]
    for space in spaces:
        post(in_space(desk, space), "/v1/sync", paused=False, wait=True)
    wait_until(lambda: desk.api.get("/v1/folders")["items"][0]["complete"])
    desk.stop()
    start(laptop)
    for space in spaces:
        wait_node(laptop, space, "plan")

    stick.rename(stick.with_name("unplugged"))
    start(desk)
    for space in spaces:
        post(in_space(desk, space), "/v1/sync", wait=True)
    assert [each["kind"] for each in attention(desk)].count("shared_folder") == 1
    target = f"/v1/folders?path={stick}"
    assert in_space(desk, first).request("DELETE", target).status == 409
    assert desk.api.request("DELETE", target).status == 204
    assert not any(in_space(desk, e).get("/v1/folders")["items"] for e in spaces)
    desk.stop()
    start(desk)
    assert not any(in_space(desk, e).get("/v1/folders")["items"] for e in spaces)


@pytest.mark.parametrize("count", [0, 2])
def test_a_member_previews_a_folder_and_puts_a_space_there(house, count):
    """The preview changes nothing, and counts exactly what the members then get."""
    (ada, space), bob = camping(house), house.first("bob")
    names = ("Tent.md", "map.txt", "secret.md", ".hidden") if count else ()
    save(bob, {".fractalityignore": "secret.md\n"} | {f"Trip/{e}": e for e in names})
    house.keep_vaults(bob)
    shared, path = join_space(ada, space, bob, "Bob"), vault(bob) / "Trip"
    wait_calm(ada, bob)

    preview = post(shared, "/v1/notes-folders/preview", path=str(path))
    assert preview == {"path": str(path), "files": count}
    assert path.exists() == bool(count)
    for wrong in ("Trip", "/a\0", str(bob.home)):
        refusal = shared.request("POST", "/v1/notes-folders/preview", {"path": wrong})
        assert refusal.status == 422
    source = ada.api.get("/v1/spaces")["folders"][0]["source"]
    place = {"path": str(path), "source": source, "share_existing": bool(count)}
    post(shared, "/v1/notes-folders", **place)
    assert [e["path"] for e in bob.api.get("/v1/spaces")["folders"]] == ["notes/Trip"]
    wait_calm(ada, bob)
    assert len(files_of(ada, "Camping")) == 1 + count
    assert "Trip/Food/Stew.md" in files_of(bob)


def test_only_own_devices_make_a_space_unsynced(house):
    """So does a pause; a member who is offline does not."""
    desk, bob = house.first("ada"), house.first("bob")
    laptop, space = house.further(desk, "second"), new_space(desk)
    shared = in_space(desk, space)
    join_space(desk, space, bob, "Bob")
    wait_role(laptop, space, "admin")

    def unsynced():
        return desk.api.get("/v1/status")["unsynced_spaces"]

    bob.stop()
    shared.put_node("plan")
    wait_until(lambda: unsynced() == [])
    laptop.stop()
    shared.put_node("roof")
    assert unsynced() == [space]
    later = new_space(desk, "later")
    assert unsynced() == sorted([space, later])
    run(desk, "revoke", "second", "--yes")
    assert unsynced() == []
    post(shared, "/v1/sync", paused=True)
    assert unsynced() == [space]


@pytest.mark.parametrize("is_asked", [False, True])
def test_members_learn_of_a_relay_only_on_request(house, is_asked):
    """Inviting, joining and following pass on nothing; nobody gets the access code."""
    with relays() as (relay,):
        ada, bob = house.first("ada"), house.first("bob")
        run(ada, "relay", "add", relay.invitation)
        made = post(ada.api, "/v1/spaces", name="a", member="Ada", relays=is_asked)
        own, joined = made["space"]["id"], new_space(bob, "b", "Bob")
        opened = post(ada.api, f"/v1/spaces/{own}/invitations", member="Bob")
        assert bool(opened["relay"]) == is_asked
        join_space(ada, own, bob, "Bob")
        join_space(bob, joined, ada, "Ada")
        desk = house.further(ada, "desk")
        wait_role(desk, own, "admin")
        wait_role(desk, joined, "writer")
        wait_calm(ada, bob, desk)
        assert len(in_space(bob, own).get("/v1/relays")["items"]) == is_asked
        assert in_space(bob, joined).get("/v1/relays")["items"] == []
        bob.stop()
        code = relay.invitation.partition("#")[2]
        assert code not in str(opened)
        assert not any(code.encode() in each for each in stored(bob.home, own))


@pytest.mark.parametrize(
    "daily", [{"folder": "Camping/Days"}, {"format": "[Camping]/YYYY-MM-DD"}]
)
def test_nothing_personal_gets_a_path_in_a_shared_folder(house, daily):
    """A request that names the folder is refused; other notes go to the top."""
    app = {"newFileLocation": "folder", "newFileFolderPath": "Camping"}
    ada, _ = camping(house, app=app, **{"daily-notes": daily})
    for route, body in (
        ("notes", {"folder": "notes", "name": "Camping/Soup"}),
        ("notes", {"folder": "notes/camping", "name": "Soup"}),
        ("folders", {"path": "notes/Camping/Gear"}),
        ("move", {"paths": ["notes/Diary.md"], "to": "notes/Camping"}),
    ):
        refusal = ada.api.request("POST", f"/v1/tree/{route}", body)
        assert refusal.document["code"] == "share.folder_of_space"
    post(ada.api, "/v1/thoughts", text="Camping/Soup", body="Hot.", place={})
    post(ada.api, "/v1/thoughts", text="Tea", body="Hot.", key="Camping/Tea")
    post(ada.api, "/v1/tree/notes", name="Bread")
    post(ada.api, "/v1/daily-notes", day="2026-05-01")
    wait_calm(ada)

    notes = [each for each in files_of(ada) if each.endswith(".md")]
    assert [each for each in notes if "/" in each] == ["Camping/Food/Stew.md"]
    assert len(notes) == 6
    assert "attention.not_shared" not in codes(ada)


@pytest.mark.parametrize(
    ("setting", "personal", "shared"),
    [
        ("./attachments", "attachments/", "Camping/Food/attachments/"),
        ("Pictures", "Pictures/", "Camping/"),
        ("Camping/Pictures", "", "Camping/Pictures/"),
    ],
)
def test_an_attachment_follows_the_vault_within_its_space(
    house, setting, personal, shared
):
    """The setting applies in a shared folder, but leads no file across its border."""
    ada, space = camping(house, app={"attachmentFolderPath": setting})
    for api, name in ((ada.api, "own.png"), (in_space(ada, space), "our.png")):
        (note,) = api.get("/v1/nodes")["items"]
        target = f"{node_path(note['key'])}/files?name={name}"
        assert api.request("POST", target, name).status == 201
    wait_calm(ada)

    pictures = {each for each in files_of(ada) if each.endswith(".png")}
    assert pictures == {f"{personal}own.png", f"{shared}our.png"}
