"""A member who was away learns what the others changed, and can revert it."""

import pytest

from daemon.notes.folders.note_paths import STATUS_NOTE
from daemon.programs.mcp_server import GraphTools
from fractality_client.graph_client import GraphClient
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.groups import Group, text_of
from tests.support.daemons.households import (
    files_of,
    household,
    run,
    save,
    vault,
)
from tests.support.daemons.spaces import wait_equal


@pytest.fixture
def group():
    with household() as house:
        yield Group(house)


@pytest.mark.parametrize("by_checkpoint", [False, True])
def test_the_list_has_each_difference_with_its_author(group, by_checkpoint):
    """A new member starts with none. After an erasure, a checkpoint brings them."""
    ada, ben, cem = group.ada, group.ben, group.cem
    assert [group.rows(each) for each in (ada, ben, cem)] == [[], [], []]
    ada.stop()
    group.replace(ben, "plan", "0.5", "0.3")
    group.replace(ben, "same", "0.5", "0.9")
    save(ben, {"lab/fresh.md": "A new idea.\n", "lab/passing.md": "Soon gone.\n"})
    group.settle(ben, cem)
    group.replace(cem, "plan", "0.3", "0.2")
    group.replace(cem, "same", "0.9", "0.5")
    (vault(cem) / "lab/draft.md").rename(vault(cem) / "lab/paper.md")
    passing = group.key(cem, "passing")
    for name in ("old", "passing"):
        (vault(cem) / f"lab/{name}.md").unlink()
    group.settle(ben, cem)
    if by_checkpoint:
        for each in (cem, ben):
            run(each, "erase", passing, "--space", group.space, "--yes")
            group.settle(ben, cem)
    group.settle(start(ada), ben, cem)

    assert sorted(group.rows(ada)) == [
        ("fresh.md", "new", "Ben"),
        ("old.md", "deleted", "Cem"),
        ("paper.md", "renamed", "Cem"),
        ("plan.md", "edited", "Ben", "Cem"),
    ]
    assert group.difference(ada, "plan") == [("removed", "5"), ("added", "2")]
    assert group.difference(ada, "fresh") == [("added", "A new idea.\n")]
    assert group.difference(ada, "old") == [("removed", text_of("old"))]
    assert "draft.md -> paper.md" in run(ada, "log", "--new")
    history = group.api(ada).get(node_path(group.key(ada, "paper"), "/history"))
    assert history["items"][0]["member"] == "Cem"


def test_a_mention_comes_first_and_a_mark_holds_on_all_own_devices(group):
    """The order is that of arrival, and the mark changes nothing in the space."""
    ada, ben, cem = group.ada, group.ben, group.cem
    laptop = group.house.further(ada, "laptop")
    wait_until(lambda: len(laptop.api.get("/v1/spaces")["items"]) == 2)
    wait_equal(*map(group.api, (ada, laptop, ben, cem)))
    group.replace(ada, "same", "pen.", "pen, @Ada.")
    for name, new in (("budget", "Monday, @ada?"), ("plan", "Friday"), ("same", "May")):
        group.settle(ada, ben, cem)
        group.replace(ben, name, "Monday", new)
    group.settle(ada, ben, cem)
    wait_equal(*map(group.api, (ada, laptop)))

    rows = [(f"{name}.md", "edited", "Ben") for name in ("budget", "same", "plan")]
    assert group.rows(ada) == group.rows(laptop) == rows
    listed = group.unseen(ada)
    assert [each["mention"] for each in listed["items"]] == [
        {"kind": "mention", "member": "Ben", "line": "We meet on Monday, @ada?."},
        None,
        None,
    ]
    status = vault(ada) / STATUS_NOTE
    wait_until(status.exists)
    assert status.read_text().startswith("---\npublish: false\n")
    assert "- Ben in [lab/budget](./lab/budget.md)" in status.read_text()

    group.replace(cem, "plan", "pen", "map")
    group.settle(ada, ben, cem)
    digest = group.api(ben).space()["digest"]
    group.api(ada).request("POST", "/v1/seen", {"position": listed["position"]})
    wait_until(lambda: group.rows(laptop) == [("plan.md", "edited", "Cem")])
    for each in (ada, laptop):
        assert group.difference(each, "plan") == [("removed", "pen"), ("added", "map")]
    wait_until(lambda: not status.exists())
    run(laptop, "log", "--mark-seen")
    wait_until(lambda: group.rows(ada) == [])
    assert CommandLine(ada.restart().home).json("log", "--new") == {"items": []}
    assert group.api(ada).space()["digest"] == digest


def test_a_revert_keeps_later_edits_and_is_one_step(group):
    """Ben replaces a word everywhere, renames, adds and deletes; Cem writes on."""
    ada, ben, cem = group.ada, group.ben, group.cem
    before = files_of(ada, "lab")
    for name in ("plan", "budget", "same"):
        group.replace(ben, name, "threshold", "cutoff")
    (vault(ben) / "lab/draft.md").rename(vault(ben) / "lab/paper.md")
    (vault(ben) / "lab/old.md").unlink()
    save(ben, {"lab/spam.md": "Buy now.\n", "lab/joint.md": "Begun by Ben.\n"})
    save(ben, {"lab/named.md": "Cem gives it a better name.\n"})
    group.settle(ada, ben, cem)
    (vault(cem) / "lab/named.md").rename(vault(cem) / "lab/better.md")
    group.replace(cem, "plan", "0.5.", "0.5, as agreed.")
    group.replace(cem, "joint", "Ben.", "Ben, ended by Cem.")
    group.settle(ada, ben, cem)
    group.replace(ben, "plan", "pen", "dog")
    group.settle(ada, ben, cem)
    spoilt, listed = files_of(ada, "lab"), group.unseen(ada)
    names = {each["key"]: each["source"]["item"] for each in listed["items"]}
    wish = {"member": "Ben", "keys": [*names], "position": listed["position"]}

    preview = group.api(ada).request("POST", "/v1/reverts", wish | {"dry_run": True})
    assert {names[e["key"]]: e["effect"] for e in preview.document["items"]} == {
        **dict.fromkeys(("plan.md", "budget.md", "same.md", "paper.md"), "change"),
        "old.md": "restore",
        "spam.md": "remove",
        "joint.md": "keep",
        "better.md": "keep",
    }
    assert group.unseen(ada) == listed
    done = group.api(ada).request("POST", "/v1/reverts", wish)
    assert done.document == preview.document
    kept = {
        "plan.md": text_of("plan").replace("0.5.", "0.5, as agreed."),
        **{name: spoilt[name] for name in ("joint.md", "better.md")},
    }
    wait_until(lambda: files_of(cem, "lab") == before | kept)
    assert {each[0] for each in group.rows(ada)} == kept.keys()
    assert ("budget.md", "edited", "Ada") in group.rows(ben)

    run(ada, "undo", "--space", group.space, "--yes")
    wait_until(lambda: files_of(cem, "lab") == spoilt)


def test_a_revert_never_takes_the_words_of_others(group):
    """Three members edit two notes apart; in one, Cem then rewrites Ben's words."""
    ada, ben, cem = group.ada, group.ben, group.cem
    group.replace(ben, "budget", "Monday", "Friday")
    group.settle(ada, ben, cem)
    group.replace(cem, "budget", "Friday", "Sunday")
    group.settle(ada, ben, cem)
    edits = {"ada": ("0.5", "0.2"), "ben": ("Monday", "May"), "cem": ("pen", "map")}
    for each in (ada, ben, cem):
        each.stop()
    for each in (ben, cem, ada):
        group.replace(start(each), "plan", *edits[each.home.name])
        group.api(each).request("POST", "/v1/sync", {"wait": True})
        each.stop()
    group.settle(start(ben), start(cem))
    group.settle(start(ada), ben, cem)
    keys = [group.key(ada, name) for name in ("plan", "budget")]
    wish = {"member": "Ben", "keys": keys, "position": group.unseen(ada)["position"]}

    plan, budget = group.api(ada).request("POST", "/v1/reverts", wish).document["items"]

    group.settle(ada, ben, cem)
    found = files_of(cem, "lab")
    expected = text_of("plan").replace("0.5", "0.2").replace("pen", "map")
    kept = expected.replace("Monday", "May")
    assert found["plan.md"] == (kept if plan["effect"] == "keep" else expected)
    assert budget["conflict"]
    assert {"Sunday.", "Monday."} <= {*found["budget.md"].split()}
    listed = group.api(cem).get("/v1/conflicts")["items"]
    assert [each["path"] for each in listed] == ["budget.md"]


def test_a_new_computer_of_a_member_starts_with_nothing_unseen(group):
    """Its first computer keeps its list."""
    group.replace(group.ben, "plan", "0.5", "0.2")
    group.settle(group.ada, group.ben, group.cem)
    laptop = group.house.further(group.ada, "laptop")
    wait_until(lambda: len(laptop.api.get("/v1/spaces")["items"]) == 2)
    wait_equal(*map(group.api, (group.ada, laptop)))

    assert (len(group.rows(group.ada)), group.rows(laptop)) == (1, [])


def test_a_restored_version_is_a_change_by_its_restorer(group):
    """It has a new time and writer, too."""
    ada, ben, cem = group.ada, group.ben, group.cem
    group.replace(ben, "plan", "0.5", "0.2")
    group.settle(ada, ben, cem)
    path, api = node_path(group.key(ada, "plan")), group.api(ada)
    edited, change = api.get(path), api.get(f"{path}/history")["items"][0]["id"]

    restored = api.request("POST", f"{path}/history/{change}/restore").document

    assert restored["changed_by"] == "local"
    assert restored["updated_at"] > edited["updated_at"]
    wait_until(lambda: group.rows(ben) == [("plan.md", "edited", "Ada")])


def test_a_program_gets_only_its_folder(group):
    """It does not learn what a note was called or said before it came there."""
    ada, ben = group.ada, group.ben
    for name in ("plan", "budget", "open/list"):
        group.replace(ben, name, "0.5", "0.2")
    (vault(ben) / "lab/draft.md").rename(vault(ben) / "lab/open/paper.md")
    group.settle(ada, ben, group.cem)
    (vault(ada) / "lab/budget.md").rename(vault(ada) / "lab/open/budget.md")
    group.settle(ada, ben, group.cem)
    folder = f"{group.unseen(ada)['items'][0]['source']['name']}/open"
    wish = {"name": "helper", "folders": [folder]}
    token = group.api(ada).request("POST", "/v1/programs", wish).document["token"]

    def opened():
        return GraphClient.of_home(ada.home, token, space=group.space)

    found = {(e.source.item, e.kind, e.former_name) for e in opened().unseen().items}
    assert found == {
        ("open/list.md", "edited", None),
        ("open/paper.md", "new", None),
        ("open/budget.md", "new", None),
    }
    told = GraphTools(opened).unseen_changes()
    assert [each for each in ("list", "plan", "draft") if each in told] == ["list"]
    headers = {"Authorization": f"Bearer {token}"}
    path = f"/v1/unseen/{group.key(ada, 'plan')}"
    assert group.api(ada).request("GET", path, headers=headers).status == 404
