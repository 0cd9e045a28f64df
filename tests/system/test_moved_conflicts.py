"""Open conflicts follow their notes to another space, but no line that a file lacks."""

from functools import partial

from daemon.notes.folders.note_paths import STATUS_NOTE
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import devices, start
from tests.support.daemons.households import (
    codes,
    files_of,
    household,
    run,
    save,
    share,
    vault,
    wait_calm,
)
from tests.support.daemons.spaces import in_space, new_space
from tests.support.replicas.remains import in_home
from tests.system.test_conflicts import contradict
from tests.system.test_sharing import two_computers

DOSE = "Give {} ml of it.\n\n- Bank\n  The PIN is {}.\n".format
YEAR = "---\nyear: {}\n---\nText.\n".format


def sides(api):
    """Return the kind and sides of each conflict, and whether it has an original."""
    items = api.get("/v1/conflicts")["items"]
    return sorted(
        (e["kind"], e["first"] or "", e["second"] or "", bool(e["original"]))
        for e in items
    )


def devices_named(api):
    items = api.get("/v1/conflicts")["items"]
    return {
        e[f"{side}_author"]["device"] for e in items for side in ("first", "second")
    }


def test_conflicts_cross_with_their_files():
    """By sharing, by a move in either direction, and by `mv`; no device is named."""

    def files(n):
        picture = f"Take {n} of these pills: ![[img/pill.png]]\n"
        return {
            "family/Dose.md": DOSE(n, n) + "\n" + picture,
            "family/Year.md": YEAR(n),
        }

    with household() as house:
        ada = house.first("ada")
        desk = house.further(ada, "desk")
        save(ada, files(1) | {"img/pill.png": "p"})
        house.keep_vaults(ada, desk)
        wait_calm(ada, desk)
        ada.api.request("POST", "/v1/sync", {"paused": True})
        for daemon, n in ((ada, 2), (desk, 3)):
            save(daemon, files(n))
            wait_until(
                lambda d=daemon, n=n: (
                    d.api.get("/v1/nodes/family%2FYear")["metadata"] == {"year": n}
                )
            )
        ada.api.request("POST", "/v1/sync", {"paused": False})
        wait_until(lambda: len([*vault(ada).glob("family/*.md")]) == 3)
        wait_until(lambda: len(sides(ada.api)) == 4)
        desk.stop()
        for key in ("family/Dose", "family/Year"):
            assert "(desk" in run(ada, "conflicts", key)
        before = sides(ada.api)

        shared = in_space(ada, share(ada, "family", "--with-embedded"))
        after = sides(shared)
        assert str(after).replace("./attachments/", "img/") == str(before)
        assert (sides(ada.api), devices_named(shared)) == ([], {None})

        paths = [str(vault(ada) / "family" / name) for name in ("Dose.md", "Year.md")]
        move = {"paths": paths, "to": str(vault(ada))}
        moved = ada.api.request("POST", "/v1/spaces/move", move).document["files"]
        assert len(moved) == 4  # with the conflict copy and the picture
        assert (len(sides(ada.api)), sides(shared)) == (4, [])

        before = sides(ada.api)
        for each in {*vault(ada).glob("*.md")} - {vault(ada) / STATUS_NOTE}:
            each.rename(vault(ada) / "family" / each.name)
        wait_until(lambda: len(sides(shared)) == 4)
        assert sides(shared) == before
        for note in ("Dose.md", "Year.md"):
            (key,) = {
                e["original"] or e["key"]
                for e in shared.get("/v1/conflicts")["items"]
                if e["path"].startswith(note[:4])
            }
            run(ada, "conflicts", key, "--keep", "second", "--space", "family")
        assert sides(shared) == []


def test_text_that_did_not_cross_is_listed():
    """That is a side which the file does not show, and an edit of another computer."""
    with household() as house:
        files = {
            "family/a.md": "a\n",
            "Flight.md": "At nine.\n",
            "Bank.md": "pin:: 1\n",
        }
        ada, desk = two_computers(house, files | {"Diary.md": "mine\n"})
        space = share(ada)
        wait_calm(ada, desk)
        contradict(ada.api, "Bank", *(f"- Bank\n  pin:: secret{n}\n" for n in "123"))
        wait_calm(ada, desk)
        (hidden,) = {"secret2", "secret3"} - {*files_of(ada)["Bank.md"].split()}
        desk.stop()

        save(desk, {"Flight.md": "At seven.\n"})
        for name in ("Bank.md", "Flight.md"):
            (vault(ada) / name).rename(vault(ada) / "family" / name)
        run(ada, "sync")
        wait_calm(ada, start(desk))

        listed = {"attention.conflict_not_shared", "attention.edited_while_moved"}
        assert listed <= codes(ada)
        assert not in_home(ada.home, hidden, "At seven", space=space)
        run(ada, "restore-node", "Bank")
        assert hidden in str(sides(ada.api))
        wait_until((vault(ada) / "Bank.md").exists)
        for name in ("Bank.md", "Flight.md"):
            (vault(ada) / name).unlink()
        wait_until(lambda: not listed & codes(ada))


def test_a_hidden_side_that_stays_in_another_shared_space_is_listed():
    """The advice names that space. It appears once the other space has the note."""
    with household() as house:
        files = {"family/Bank.md": "pin:: 1\n", "club/a.md": "a\n"}
        ada, desk = two_computers(house, files)
        family, club = share(ada), share(ada, "club")
        wait_calm(ada, desk)
        versions = (f"- Bank\n  pin:: secret{n}\n" for n in "123")
        contradict(in_space(ada, family), "Bank", *versions)
        wait_calm(ada, desk)
        (hidden,) = {"secret2", "secret3"} - {*files_of(ada)["family/Bank.md"].split()}

        run(ada, "folder", "pause", vault(ada) / "club", "--space", club)
        (vault(ada) / "family/Bank.md").rename(vault(ada) / "club/Bank.md")
        trash = partial(in_space(ada, family).get, "/v1/nodes", trash="true")
        wait_until(lambda: "Bank" in str(trash()))
        assert "attention.conflict_not_shared" not in codes(ada)
        run(ada, "folder", "resume", vault(ada) / "club", "--space", club)
        wait_until(lambda: "attention.conflict_not_shared" in codes(ada))

        (key,) = (e["key"] for e in trash()["items"] if e["label"] == "Bank")
        advice = f"restore-node {key} --space {family}"
        assert advice in str(ada.api.get("/v1/attention"))
        assert not in_home(ada.home, hidden, space=club)
        run(ada, "restore-node", "Bank", "--space", family)
        assert hidden in str(sides(in_space(ada, family)))


def test_an_edit_of_a_moved_note_is_listed_after_its_copy_was_erased():
    """The erasure leaves a shorter mark of the move."""
    with household() as house:
        files = {"family/a.md": "a\n", "Flight.md": "At nine.\n", "Diary.md": "mine\n"}
        ada, desk = two_computers(house, files)
        share(ada)
        wait_calm(ada, desk)
        run(desk, "sync", "--pause")

        save(desk, {"Flight.md": "At seven.\n"})
        body = "GET", "/v1/nodes/Flight/body"
        wait_until(lambda: b"seven" in desk.api.request(*body).content)
        (vault(ada) / "Flight.md").rename(vault(ada) / "family" / "Flight.md")
        wait_until(lambda: "Flight" in str(ada.api.get("/v1/nodes", trash="true")))
        run(ada, "erase", "Flight", "--yes")
        run(desk, "sync", "--resume")

        wait_until(lambda: files_of(ada).get("Flight.md") == "At seven.\n")
        wait_until(lambda: "attention.edited_while_moved" in codes(ada))


def test_conflicts_cross_with_a_moved_node(tmp_path):
    """A conflict copy goes along, and one undo brings both originals back."""
    drawing = '```json\n{{"shapes": [{}]}}\n```\n'.format
    with devices(tmp_path, "ada") as (ada,):
        space = new_space(ada)
        contradict(ada.api, "dose", *(DOSE(n, n) for n in (1, 2, 3)))
        contradict(ada.api, "plan", *map(drawing, ("1", "1, 2", "1, 3")))
        shared, before = in_space(ada, space), sides(ada.api)
        assert len(before) == 3
        for key in ("dose", "plan"):
            ada.api.request("POST", f"/v1/nodes/{key}/move", {"to": space})
        assert (sides(shared), sides(ada.api)) == (before, [])
        assert devices_named(shared) == {None}

        shared.request("POST", "/v1/nodes/plan/conflicts", {"keep": "second"})
        assert b"1, 3" in shared.request("GET", "/v1/nodes/plan/body").content
        run(ada, "undo", "--yes")
        assert sides(ada.api) == [("copy", "", "", True)]
