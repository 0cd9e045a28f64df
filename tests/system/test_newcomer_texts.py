"""A new member of a shared space gets no earlier texts, whichever devices are off."""

from hashlib import sha256

import pytest

from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.households import household, run, wait_node, wait_role
from tests.support.daemons.spaces import in_space, join_space, new_space, wait_equal
from tests.support.relay.running import relays
from tests.support.replicas.remains import (
    all_in_home,
    folder_of_space,
    in_home,
    in_records,
    of_folder,
    of_relay,
    secrets_of,
)

EARLIER = ("zzzremovedline", "zzzformerlabel", "zzztrashedline", "zzzfirstvalue")
TRASH = "zzzlasttext"
ERASED = "zzzerasedtext"
OFFLINE = "zzzofflineline"


def put_text(api, key, text):
    assert (
        api.request("PUT", node_path(key, "/body"), content=text.encode()).status == 204
    )


def file_path(content):
    return f"/v1/files/{sha256(content).hexdigest()}"


def stored_files(daemon, space):
    return len([*(folder_of_space(daemon.home, space) / "files").iterdir()])


def placeholders(api):
    return {each["label"] for each in api.get("/v1/nodes", type="placeholder")["items"]}


def has_envelopes(relay):
    return relay.sql("SELECT count(*) FROM relay.envelope") > 0


def write_and_erase(daemon, space):
    """Return when the erasure is done: it replaces envelopes by itself."""
    api = in_space(daemon, space)
    api.put_node("gone")
    put_text(api, "gone", ERASED)
    assert api.request("POST", "/v1/erasures", {"keys": ["gone"]}).status < 300
    wait_until(lambda: not in_home(daemon.home, ERASED, space=space))
    wait_until(
        lambda: all(e["code"] != "relay" for e in api.get("/v1/erasures")["remains"])
    )
    api.request("POST", "/v1/sync", {"wait": True})


def write_and_remove(api):
    """Write each of `EARLIER`, and take it away in its own way."""
    line, label, trashed, first = EARLIER
    api.put_node("list", first, metadata={"gift": first})
    api.put_node("list", label)
    put_text(api, "list", f"milk\n{line}\n")
    api.put_node("old", first)
    api.put_node("old", metadata={"gift": first})
    api.put_node("old")
    put_text(api, "old", f"kept\n{trashed}\n")
    api.request("POST", "/v1/sync", {"wait": True})
    api.put_node("list", "List")
    put_text(api, "list", "milk\n")
    put_text(api, "old", f"{TRASH}\n")
    api.request("DELETE", node_path("old"))


def test_no_way_brings_earlier_texts():
    """Not the inviter, a device that was off, a relay or a transfer folder."""
    with household() as house, relays() as (relay,):
        ada, bob = house.first("ada"), house.first("bob")
        desk, space = house.further(ada, "desk"), new_space(ada)
        wait_role(desk, space, "admin")
        stick = house.folder / "stick"
        stick.mkdir()
        for place in (relay.invitation, stick):
            run(ada, "relay", "add", place, "--space", space)
        at_ada, at_desk = in_space(ada, space), in_space(desk, space)
        at_ada.put_node("plan")
        wait_node(desk, space, "plan")
        at_desk.request("POST", "/v1/sync", {"paused": True})
        put_text(at_desk, "plan", f"roof\n{OFFLINE}\n")
        put_text(at_desk, "plan", "roof\n")
        desk.stop()
        write_and_erase(ada, space)
        write_and_remove(at_ada)
        held = secrets_of(ada.home, space)

        def stored():
            at_ada.request("POST", "/v1/sync", {"wait": True})
            return [*of_relay(relay), *of_folder(stick, held.identity)]

        def readable(records, daemon):
            keys = secrets_of(daemon.home, space).keys
            return in_records(records, keys, *EARLIER, OFFLINE, TRASH)

        copied = stored()  # as in a relay's backup, or a cloud's file history

        at_bob = join_space(ada, space, bob, "Bob")

        assert readable(copied, ada) >= {*EARLIER}
        assert readable(copied, bob) == set()
        run(bob, "relay", "add", stick, "--space", space)
        wait_equal(at_ada, at_bob)
        wait_until(lambda: not readable(stored(), ada))
        at_desk = in_space(start(desk), space)
        at_desk.request("POST", "/v1/sync", {"paused": False})
        wait_equal(at_ada, at_bob, at_desk)

        assert at_bob.request("GET", node_path("plan", "/body")).content == b"roof\n"
        assert at_bob.request("GET", node_path("list", "/body")).content == b"milk\n"
        assert at_bob.get(node_path("list"))["label"] == "List"
        assert at_bob.request("GET", node_path("old")).status == 404
        assert in_home(ada.home, EARLIER[-1], space=space)  # her history stays
        for marker in (*EARLIER, ERASED, OFFLINE, TRASH):
            assert in_home(bob.home, marker, space=space) == set(), marker
        assert not readable(stored(), ada)
        assert at_ada.get("/v1/trash/old")["body"] == f"{TRASH}\n"


@pytest.mark.parametrize("way", ["relay", "folder"])
def test_changes_under_an_earlier_key_reach_a_new_member(way):
    """Their author left them before the invitation and stays off. The member gets their
    result, though he and the inviter are not on together again.
    """
    with household() as house, relays(way == "relay") as running:
        ada, bob = house.first("ada"), house.first("bob")
        desk, space = house.further(ada, "desk"), new_space(ada)
        wait_role(desk, space, "admin")
        stick = house.folder / "stick"
        stick.mkdir()
        for each in (ada,) if running else (ada, desk):
            place = running[0].invitation if running else stick
            run(each, "relay", "add", place, "--space", space)
        in_space(ada, space).put_node("plan")
        wait_node(desk, space, "plan")
        run(ada, "sync")
        ada.stop()
        for text in (f"roof\n{OFFLINE}\n", "roof\n"):
            put_text(in_space(desk, space), "plan", text)
        run(desk, "sync")
        desk.stop()
        for each in running:
            each.stop()
        stick.rename(house.folder / "pocket")
        join_space(start(ada), space, bob, "Bob")
        wait_equal(in_space(ada, space), in_space(bob, space))
        bob.stop()
        (house.folder / "pocket").rename(stick)
        for each in running:
            each.start()

        def text_at(daemon):
            daemon.api.request("POST", f"/v1/sync?space={space}", {"wait": True})
            found = in_space(daemon, space).request("GET", node_path("plan", "/body"))
            return found.content

        wait_until(lambda: text_at(ada) == b"roof\n")
        wait_until(lambda: not any(map(has_envelopes, running)))
        run(ada, "sync")
        ada.stop()
        start(bob)
        if not running:
            run(bob, "relay", "add", stick, "--space", space)

        wait_until(lambda: text_at(bob) == b"roof\n")
        assert in_home(bob.home, OFFLINE, space=space) == set()


def test_no_former_name_and_no_replaced_attachment_arrives():
    """Nor that of a missing note. A program still finds a note by its first name."""
    with household() as house:
        ada, bob = house.first("ada"), house.first("bob")
        space = new_space(ada)
        at_ada, folder = in_space(ada, space), house.folder / "family"
        folder.mkdir()
        (folder / "Home.md").write_text("[[zzzdivorce]] [[old/zzzlawyer]]\n")
        run(ada, "folder", "add", folder, "--space", space)
        wait_until(lambda: len(placeholders(at_ada)) == 2)
        assert placeholders(at_ada) == {"zzzdivorce", "old/zzzlawyer"}
        (folder / "zzzdivorce.md").write_text("![[scan.png]]\n")
        (folder / "scan.png").write_bytes(b"first")
        wait_until(lambda: placeholders(at_ada) == {"old/zzzlawyer"})
        (folder / "Home.md").write_text("[[Garden]]\n")
        wait_until(lambda: placeholders(at_ada) == {"Garden"})
        wait_until(lambda: at_ada.request("GET", file_path(b"first")).status == 200)
        key = at_ada.get(node_path("zzzdivorce"))["key"]
        (folder / "zzzdivorce.md").rename(folder / "Plans.md")
        (folder / "scan.png").write_bytes(b"second")
        wait_until(lambda: at_ada.request("GET", file_path(b"second")).status == 200)
        wait_until(lambda: at_ada.get(node_path(key))["label"] == "Plans")

        at_bob = join_space(ada, space, bob, "Bob")

        wait_equal(at_ada, at_bob)
        wait_until(lambda: at_bob.request("GET", file_path(b"second")).status == 200)
        assert (stored_files(ada, space), stored_files(bob, space)) == (2, 1)
        assert in_home(bob.home, "zzzdivorce", "zzzlawyer", space=space) == set()
        put_text(at_bob, "Home", "[[Garden]] [[old/zzzlawyer]]\n")
        wait_until(lambda: placeholders(at_ada) == {"Garden", "old/zzzlawyer"})
        put_text(at_bob, "old/zzzlawyer", "by its link\n")
        wait_equal(at_ada, at_bob)
        run(ada, "export", f"{house.folder}/copy/", "--space", space)
        assert (house.folder / "copy/old/zzzlawyer.md").exists()
        put_text(at_ada, "zzzdivorce", "by a program\n")
        wait_until(lambda: (folder / "Plans.md").read_text() == "by a program\n")


def tags(api):
    return {each["label"] for each in api.get("/v1/nodes", type="tag")["items"]}


def test_no_former_tag_and_no_former_property_arrives():
    """Each can be used again, and a note from the trash returns with its tags."""
    with household() as house:
        ada, bob = house.first("ada"), house.first("bob")
        space = new_space(ada)
        at_ada, folder = in_space(ada, space), house.folder / "family"
        folder.mkdir()
        first = "---\nzzzdebt: 1\ntags: [zzzcourt]\n---\n#zzzlayoffs/zzzmay #garden\n"
        (folder / "Home.md").write_text(first)
        (folder / "Old.md").write_text("---\nzzzheir: Cy\n---\n#zzzwill #garden\n")
        run(ada, "folder", "add", folder, "--space", space)
        wait_until(lambda: len(tags(at_ada)) == 5)
        old = at_ada.get(node_path("Old"))["key"]
        at_ada.request("POST", node_path("tag:zzzwill", "/pulse"), {"energy": 3})
        (folder / "Home.md").write_text("---\nzzzloan: 2\n---\n#garden\n")
        wait_until(lambda: "zzzloan" in at_ada.get(node_path("Home"))["metadata"])
        (folder / "Home.md").write_text("#garden\n")
        (folder / "Old.md").unlink()
        wait_until(lambda: tags(at_ada) == {"#garden"})
        wait_until(lambda: at_ada.get(node_path("Home"))["metadata"] == {})

        at_bob = join_space(ada, space, bob, "Bob")

        wait_equal(at_ada, at_bob)
        former = "debt", "court", "layoffs", "may", "heir", "will", "loan"
        store = b"".join(all_in_home(bob.home, space))
        assert [each for each in former if f"zzz{each}".encode() in store] == []
        assert tags(at_bob) == {"#garden"}
        put_text(at_bob, "Home", "#zzzlayoffs/zzzmay\n")
        assert at_ada.request("POST", node_path(old, "/restore")).status == 200
        again = {"#garden", "#zzzlayoffs", "#zzzlayoffs/zzzmay", "#zzzwill"}
        wait_until(lambda: tags(at_ada) == tags(at_bob) == again)
        wait_equal(at_ada, at_bob)
        tagged = at_bob.get("/v1/edges", **{"from": old})["items"]
        assert {each["to"] for each in tagged} == {"tag:garden", "tag:zzzwill"}
