"""A shared space belongs to a person: devices follow, are revoked, and change roles."""

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.households import (
    attention,
    codes,
    files_of,
    household,
    join_with_folder,
    role_in,
    run,
    save,
    share,
    wait_calm,
    wait_node,
    wait_role,
)
from tests.support.daemons.spaces import (
    in_space,
    join_space,
    listed,
    new_space,
)
from tests.support.relay.running import relays
from tests.support.replicas.remains import in_home


@pytest.fixture
def house():
    with household() as made:
        yield made


def device_counts(daemon, space):
    return {e["name"]: len(e["devices"]) for e in listed(daemon, space)["members"]}


@pytest.mark.parametrize("role", ["admin", "writer", "reader"])
def test_devices_follow_and_one_revoke_removes_them(house, role):
    """The one that goes had brought the other in. No admin needs to be online."""
    ada, lost = house.first("ada"), house.first("bob")
    space = new_space(ada)
    join_space(ada, space, lost, "Bob", role)
    desk = house.further(lost, "private-desk")
    wait_role(desk, space, role)
    wait_calm(ada, lost, desk)
    ada.stop()

    said = run(desk, "revoke", "laptop", "--yes")

    assert "family: it is not a member any more" in said
    assert device_counts(desk, space) == {"Ada": 1, "Bob": 1}
    start(ada)
    wait_calm(ada, desk)
    assert device_counts(ada, space) == {"Ada": 1, "Bob": 1}
    in_space(ada, space).put_node("later", "written afterwards")
    wait_node(desk, space, "later")
    wait_until(lambda: "attention.removed" in codes(lost))
    assert not in_home(lost.home, "written afterwards", space=space)
    assert not in_home(ada.home, "private-desk", space=space)


@pytest.mark.parametrize("role", ["admin", "writer"])
def test_the_phrase_regains_a_space_whose_members_heard_the_thief_first(house, role):
    """The owner's only other computer comes back, and the stolen one is out."""
    ada, stolen = house.first("ada"), house.first("bob")
    space = new_space(ada)
    join_space(ada, space, stolen, "Bob", role)
    desk = house.further(stolen, "desk")
    wait_role(desk, space, role)
    wait_calm(ada, stolen, desk)
    run(stolen, "revoke", "desk", "--yes")
    wait_until(lambda: device_counts(ada, space) == {"Ada": 1, "Bob": 1})
    wait_role(desk, space, "removed")
    stolen.stop()

    run(desk, "revoke", "laptop", "--yes", "--phrase", typed=house.words["bob"])

    wait_role(desk, space, role)
    wait_calm(ada, desk)
    in_space(ada, space).put_node("later", "written afterwards")
    wait_node(desk, space, "later")
    start(stolen)
    wait_role(stolen, space, "removed")
    assert not in_home(stolen.home, "written afterwards", space=space)


@pytest.mark.parametrize("role", ["admin", "writer"])
def test_the_phrase_outranks_a_thief_whom_the_owner_had_removed(house, role):
    """A member heard the thief first, while the owner's computer was off."""
    ada, stolen = house.first("ada"), house.first("bob")
    space = new_space(ada)
    join_space(ada, space, stolen, "Bob", role)
    desk = house.further(stolen, "desk")
    wait_role(desk, space, role)
    wait_calm(ada, stolen, desk)
    ada.stop()
    stolen.stop()
    run(desk, "revoke", "laptop", "--yes")
    desk.stop()
    run(start(stolen), "revoke", "desk", "--yes")
    start(ada)
    wait_until(lambda: device_counts(ada, space) == {"Ada": 1, "Bob": 1})

    run(start(desk), "revoke", "laptop", "--yes", "--phrase", typed=house.words["bob"])

    in_space(desk, space).put_node("own", "the owner is back")
    wait_node(ada, space, "own")
    in_space(ada, space).put_node("later", "written afterwards")
    wait_node(desk, space, "later")
    wait_role(stolen, space, "removed")
    assert not in_home(stolen.home, "written afterwards", space=space)


def test_a_device_that_a_thief_brought_in_goes_too(house):
    """The admin had admitted it, but its owner never saw it."""
    ada, desk = house.first("ada"), house.first("bob")
    space, stolen = new_space(ada), house.further(desk, "stolen")
    join_space(ada, space, desk, "Bob")
    wait_calm(ada, desk, stolen)
    desk.stop()
    hidden = house.further(stolen, "hidden")
    wait_role(hidden, space, "writer")
    for each in (stolen, hidden):
        each.kill()

    run(start(desk), "revoke", "stolen", "--yes")

    wait_calm(ada, desk)
    assert device_counts(ada, space) == {"Ada": 1, "Bob": 1}


def test_a_device_that_an_admin_removed_does_not_follow_back(house):
    """Not before its owner says that it is not lost."""
    ada, bob = house.first("ada"), house.first("bob")
    space, desk = new_space(ada), house.further(bob, "desk")
    join_space(ada, space, bob, "Bob")
    wait_calm(ada, bob, desk)
    run(ada, "revoke", "Bob, computer 2", "--space", "family", "--yes")
    wait_role(desk, space, "removed")
    wait_until(lambda: "attention.expelled" in codes(bob))

    run(desk, "space", "follow", "family")
    wait_calm(ada, bob)
    assert device_counts(ada, space)["Bob"] == 1

    run(bob, "space", "follow", "family")
    wait_role(desk, space, "writer")


def test_a_device_stays_out_until_it_follows(house):
    """What it wrote stays, and an invitation as in 0.6.0 still works for it."""
    ada = house.first("ada")
    desk, space = house.further(ada, "desk"), new_space(ada)
    wait_calm(ada, desk)
    in_space(desk, space).put_node("first")
    wait_calm(ada, desk)

    run(desk, "space", "leave", "family", "--yes")
    desk.stop()
    wait_calm(ada, start(desk))
    assert (role_in(desk, space), attention(desk)) == (None, [])
    assert device_counts(ada, space) == {"Ada": 1}

    run(desk, "space", "follow", "family")
    wait_node(desk, space, "first")
    join_space(ada, space, desk, "Ada").put_node("second")
    wait_calm(ada, desk)
    wait_node(ada, space, "second")
    assert device_counts(ada, space) == {"Ada": 2}


def test_roles_change_in_place(house):
    """Unsent work survives a promotion, and holds up a demotion's new copy."""
    ada, bob = house.first("ada"), house.first("bob")
    space = new_space(ada)
    join_with_folder(ada, space, bob)

    def change(role, unsent=None):
        wait_calm(ada, bob)
        if unsent:
            ada.stop()
            in_space(bob, space).put_node(unsent)
            bob.stop()
            start(ada)
        run(ada, "space", "role", "family", "Bob", role)
        if unsent:
            start(bob)

    change("reader")
    wait_role(bob, space, "reader")
    assert in_space(bob, space).put_node("refused").status == 403
    change("writer")
    wait_role(bob, space, "writer")
    change("admin", "essay")
    wait_role(bob, space, "admin")
    wait_node(ada, space, "essay")
    save(bob, {"family/List.md": "milk\n"})
    wait_node(ada, space, "List")

    change("reader", "late")
    wait_until(lambda: "space.reader_unsent" in codes(bob))
    wait_node(bob, space, "late")
    run(bob, "space", "follow", "family", "--force")
    wait_calm(ada, bob)
    assert (role_in(bob, space), device_counts(ada, space)["Bob"]) == ("reader", 1)


def test_a_writer_who_became_a_reader_keeps_his_edits_and_his_folder(house):
    """He is not told that he was removed."""
    ada, bob = house.first("ada"), house.first("bob")
    save(ada, {"family/List.md": "milk\n", "family/Plan.md": "roof\n"})
    house.keep_vaults(ada, bob)
    space = share(ada)
    join_with_folder(ada, space, bob)
    wait_calm(ada, bob)
    ada.stop()
    save(bob, {"family/List.md": "milk\neggs\n"})
    wait_until(lambda: b"eggs" in in_space(bob, space).export())
    bob.stop()
    run(start(ada), "space", "role", "family", "Bob", "reader")
    start(bob)
    wait_until(lambda: "space.reader_unsent" in codes(bob))
    assert role_in(bob, space) == "reader"
    assert not [each for each in codes(bob) if "removed" in each]

    run(bob, "space", "follow", "family", "--force")
    save(ada, {"family/Plan.md": "roof\nwall\n"})

    wait_until(lambda: files_of(bob).get("family/Plan.md") == "roof\nwall\n")
    assert "milk\neggs\n" in files_of(bob).values()
    assert files_of(ada)["family/List.md"] == "milk\n"


def test_a_member_hears_of_a_role_and_a_removal_through_the_relay(house):
    """The admin's computer is off by then."""
    with relays() as (relay,):
        ada, bob = house.first("ada"), house.first("bob")
        run(ada, "relay", "add", relay.invitation)
        run(ada, "space", "new", "family", "--as", "Ada", "--relay")
        space = ada.api.get("/v1/spaces")["items"][1]["id"]
        join_space(ada, space, bob, "Bob")

        def unseen(*command):
            wait_calm(ada, bob)
            bob.stop()
            run(ada, "space", *command)
            ada.stop()
            start(bob)

        unseen("role", "family", "Bob", "reader")
        wait_role(bob, space, "reader")
        start(ada)
        unseen("remove", "family", "Bob", "--yes")
        wait_until(lambda: "attention.relay_says_removed" in codes(bob))
        assert CommandLine(bob.home).run("sync", "--check").exit_code == 1
