"""An upgrade mends what a release did to notes, and merges its edits by today's rules.

The release itself makes the homes, because no fixture has these states. All devices are
upgraded before they sync again.
"""

import hashlib
import json

from tests.compat.programs import (
    LAST_RELEASE,
    RELEASE_0_5,
    RELEASE_0_6,
    RELEASE_0_8,
    TODAY,
    ask,
    keep,
    read,
    released,
    rest,
    write,
)
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import peer_port, restore, start, wait_in_step
from tests.support.daemons.households import (
    codes,
    files_of,
    household,
    role_in,
    run,
    save,
    vault,
    wait_calm,
)
from tests.support.daemons.mind_maps import edit, move, new_map, outline
from tests.support.daemons.spaces import new_space
from tests.support.replicas.moved_vaults import read_files, save_files
from tests.support.replicas.other_files import canvas, card
from tests.system import test_file_times as times
from tests.system.test_notes_folders import read as read_folder


def two_devices(commit, folder, ending):
    old = released(commit)
    old.init(folder / "laptop")
    laptop = old.serve(ending, folder / "laptop")
    old.join(laptop, folder / "desk")
    return laptop, old.serve(ending, folder / "desk")


def with_vaults(daemons, folder, files):
    """Give each device a notes folder with these files; return the folders."""
    roots = folder / "here", folder / "there"
    save_files(roots[0], files)
    for daemon, root in zip(daemons, roots, strict=True):
        keep(daemon, root)
    wait_until(lambda: read_folder(roots[1]) == files)
    rest(*daemons)
    return roots


def upgraded(daemons, ending):
    for each in daemons:
        assert each.stop() == 0
    return [TODAY.serve(ending, each.home) for each in daemons]


def pause(daemons, *, is_paused):
    for each in daemons:
        ask(each, "POST", "/v1/sync", {"paused": is_paused})


def node(daemon, key):
    return daemon.api.request("GET", node_path(key)).document


def targets(daemon, key):
    return {e["to"] for e in daemon.api.get("/v1/edges", **{"from": key})["items"]}


def test_titles_and_links_are_corrected(tmp_path, ending):
    """Those that 0.5.0 has read. Files, times, and what a person has set stay."""
    notes = {
        "Callouts.md": "Words.\n\n### Change the title\n",
        "pages/Lantern.md": "## Parts\n\t- It needs a [[Wick]]\n",
        "pages/Wick.md": "- Cotton, for the [lamp]([[Lantern]]).\n",
        "index.md": "[[Callouts]] #help\n",
    }
    laptop, _ = daemons = two_devices(RELEASE_0_5, tmp_path, ending)
    roots = with_vaults(daemons, tmp_path, notes)
    ask(laptop, "PATCH", node_path("index"), {"label": "Where?"})
    laptop.api.put_edge("index", "pages/Wick", type="link")
    index = roots[1] / "index.md"
    wait_until(lambda: all(e in index.read_text() for e in ("Wick", "Where?")))
    rest(*daemons)
    before, then = read_folder(roots[1]), node(laptop, "Callouts")
    assert then["label"] == "Change the title"

    _, desk = daemons = upgraded(daemons, ending)

    wait_until(lambda: node(desk, "Callouts")["label"] == "Callouts")
    wait_until(lambda: targets(desk, "pages/Lantern") == {"pages/Wick"})
    wait_until(lambda: targets(desk, "pages/Wick") == {"pages/Lantern"})
    rest(*daemons)
    for daemon, root in zip(daemons, roots, strict=True):
        assert read_folder(root) == before
        now = node(daemon, "Callouts")
        assert (now["label"], now["updated_at"]) == ("Callouts", then["updated_at"])
        assert node(daemon, "index")["label"] == "Where?"
        assert daemon.api.get("/v1/nodes", type="placeholder")["items"] == []
        assert targets(daemon, "index") == {"Callouts", "tag:help", "pages/Wick"}
        hits = daemon.api.get("/v1/search", q="Wick", mode="text")["items"]
        assert hits[0]["node"]["key"] == "pages/Wick"


def test_a_question_about_placeholders_needs_no_answer(tmp_path, ending):
    """0.5.0 took placeholders that get their notes for a mass deletion, and stalled."""
    laptop, desk = daemons = two_devices(RELEASE_0_5, tmp_path, ending)
    root, names = tmp_path / "notes", [f"recipe {number}" for number in range(30)]

    def placeholders(daemon):
        return len(daemon.api.get("/v1/nodes", type="placeholder", limit=100)["items"])

    save_files(root, {"contents.md": "".join(f"- [[{name}]]\n" for name in names)})
    keep(laptop, root)
    wait_until(lambda: placeholders(desk) == len(names))
    save_files(root, {f"kitchen/{name}.md": f"This is {name}.\n" for name in names})
    wait_until(lambda: not placeholders(laptop))
    wait_until(lambda: desk.api.get("/v1/deletions")["items"])

    laptop, desk = upgraded(daemons, ending)

    wait_in_step(laptop, desk)
    assert desk.api.get("/v1/deletions")["items"] == []


def test_a_backdated_note_gets_its_time_on_all_devices(tmp_path, ending):
    """0.8.0 dated it by a property. Its file, its version and the undo stay."""
    laptop, _ = daemons = two_devices(RELEASE_0_8, tmp_path, ending)
    trip = node_path("Trip")
    times.add_old_folder(laptop.api, tmp_path / "vault", times.FILES)
    wait_in_step(*daemons)
    assert laptop.api.get(trip)["updated_at"].startswith("2019")
    step = laptop.api.get("/v1/undo")["step"]
    history = laptop.api.get(f"{trip}/history")["items"]

    laptop, desk = upgraded(daemons, ending)

    wait_until(lambda: desk.api.get(trip)["updated_at"] == times.SAVED)
    wait_in_step(laptop, desk)
    assert laptop.api.get(trip)["version"] == 1
    assert laptop.api.get("/v1/undo")["step"] == step
    assert len(laptop.api.get(f"{trip}/history")["items"]) == len(history)
    assert read_files(tmp_path / "vault") == times.FILES


def menu(*names, nuts=""):
    dish = "**{}**\n- Vegan: yes\n- Allergens: {}\n- Ordered: no\n".format
    return "\n".join(dish(each, "nuts" if each == nuts else "none") for each in names)


ASK = "Ask [[{}]]{}\n".format
ROTA = "| Who | {} |\n|---|---|---|\n| Ann | | |\n| Bob | | {} |\n".format
DAY = "## Work\n{}\n## Home\n{}\n## Habits\n- [ ] Stretch\n{}".format
WORK = "\nThe audit is done.\n\nThe printer broke.\n"
HOME = "\nBaked bread.\n\nThe cat is ill.\n"
WATER = "- Glasses of water today: {}\n".format
BASES = {
    "menu": menu("Soup", "Salad", "Cake"),
    "link": ASK("Doctor", ""),
    "rota": ROTA("Mon | Tue", ""),
}
EDITS = {
    "menu": (menu("Salad", "Cake", "Soup"), menu("Soup", "Salad", "Cake", nuts="Soup")),
    "link": (ASK("Surgery", ""), ASK("Doctor", " about it")),
    "rota": (ROTA("Tue | Wed", ""), ROTA("Mon | Tue", "x")),
    "day": (DAY(WORK, "", WATER(2)), DAY("", HOME, WATER(5))),
}
"""The two sides of notes that 0.8.0 merges differently. Both create the last one."""


def test_unsent_edits_merge_by_todays_rules(tmp_path, ending):
    """Those of texts and of a canvas, which two devices of 0.8.0 made apart."""
    laptop, _ = daemons = two_devices(RELEASE_0_8, tmp_path, ending)
    for key, text in BASES.items():
        laptop.api.put_node(key)
        write(laptop, key, text)
    roots = with_vaults(daemons, tmp_path, {"board.canvas": canvas(card("a"))})
    pause(daemons, is_paused=True)
    for side, daemon in enumerate(daemons):
        daemon.api.put_node("day")
        for key, texts in EDITS.items():
            write(daemon, key, texts[side])
        save_files(roots[side], {"board.canvas": canvas(card("a"), card(str(side)))})
        wait_until(lambda d=daemon: "before" in str(node(d, "board.canvas")))

    pause(daemons := upgraded(daemons, ending), is_paused=False)

    def cards(root):
        return {e["id"] for e in json.loads(read_folder(root)["board.canvas"])["nodes"]}

    wanted = {
        "menu": menu("Salad", "Cake", "Soup", nuts="Soup"),
        "link": ASK("Surgery", " about it"),
        "rota": "\n".join(sorted(EDITS["rota"])),
        "day": DAY(WORK, HOME, WATER(5) + WATER(2)),
    }
    wait_until(lambda: all(read(d, k) == wanted[k] for d in daemons for k in wanted))
    wait_until(lambda: all(cards(each) == {"a", "0", "1"} for each in roots))
    wait_in_step(*daemons)
    for daemon in daemons:
        listed = {each["key"] for each in daemon.api.get("/v1/conflicts")["items"]}
        assert listed == {"rota", "day"}


def test_unsent_moves_in_a_mind_map_give_one_tree(tmp_path, ending):
    """The link that a device of 0.6.0 made on purpose stays."""
    laptop, desk = daemons = two_devices(RELEASE_0_6, tmp_path, ending)
    key = new_map(laptop.api, "ra", "rb", "rc", "rd", "de", "rf")
    wait_in_step(*daemons)
    pause(daemons, is_paused=True)
    moves = move(key, "a", "r", "b"), move(key, "c", "r", "a"), move(key, "f", "r", "b")
    edit(laptop.api, key, *moves, {"op": "delete", "key": key("d"), "from": key("r")})
    edit(desk.api, key, move(key, "b", "r", "a"), move(key, "c", "r", "e"))
    desk.api.put_edge(key("a"), key("f"), type="child")

    pause(daemons := upgraded(daemons, ending), is_paused=False)

    def child_edges(daemon):
        edges = daemon.api.get("/v1/edges", type="child")["items"]
        return sorted(edge["from"][-1] + edge["to"][-1] for edge in edges)

    expected = ["af", "ba", "bf", "de", "ec", "rb", "rd"]
    wait_until(lambda: all(child_edges(each) == expected for each in daemons))
    assert outline(daemons[0].api, key) == "rb bf ba rd de ec"


def test_descriptions_that_were_mixed_are_repaired(tmp_path, ending):
    """0.6.0 combined those of two versions, and named a copy that had no file."""
    files = {"tea.md": "![[a.png]]\n", "a.png": "first", "b.png": "second"}
    daemons = two_devices(RELEASE_0_6, tmp_path, ending)
    roots = with_vaults(daemons, tmp_path, files)

    def described(daemon, name):
        return node(daemon, f"{name}.png")["metadata"]["file"]

    # Whichever side wins, one of the pictures keeps its size.
    changes = {"a.png": "FIRST", "b.png": "b"}, {"a.png": "a", "b.png": "SECOND"}
    pause(daemons, is_paused=True)
    for daemon, root, pictures in zip(daemons, roots, changes, strict=True):
        save_files(root, pictures)
        wait_until(lambda d=daemon: all("before" in described(d, e) for e in "ab"))
    pause(daemons, is_paused=False)
    wait_until(lambda: all(e.api.space()["nodes"] == 7 for e in daemons))

    laptop, _ = upgraded(daemons, ending)

    wanted = sorted(["FIRST", "SECOND", "a", "b", files["tea.md"]])

    def has_both_versions():
        here, there = map(read_folder, roots)
        copies = laptop.api.get("/v1/status")["conflicts"]
        is_named = sorted(here) == sorted([*files, *copies])
        return is_named and here == there and sorted(here.values()) == wanted

    wait_until(has_both_versions)
    for name in "ab":
        file = described(laptop, name)
        is_short = file["hash"] == hashlib.sha256(name.encode()).hexdigest()
        assert is_short == (file["size"] == 1)


def test_old_twins_are_retired_and_the_space_is_offered(ending):
    """0.6.0 kept a shared folder in both spaces. What only a twin has is personal."""
    house = ending.enter_context(household())
    ada, desk = two_devices(RELEASE_0_6, house.folder, ending)
    save(ada, {f"family/{name}.md": f"{name}\n" for name in ("a", "b", "c", "d")})
    vault(desk).mkdir(parents=True)
    old = released(RELEASE_0_6)
    for each in (ada, desk):
        old.run(each.home, "folder", "add", vault(each), "--source", "notes")
    wait_until(lambda: files_of(desk) == files_of(ada))
    space = new_space(ada)
    sharing = "--space", space, "--share-existing"
    old.run(ada.home, "folder", "add", vault(ada) / "family", *sharing)
    save(ada, {"family/a.md": "newer\n"})
    (vault(ada) / "family/c.md").unlink()
    save(desk, {"family/b.md": "b\nprivate line\n"})

    ada, desk = upgraded((ada, desk), ending)

    wait_calm(ada, desk)
    assert (role_in(desk, space), "attention.offered" in codes(desk)) == (None, True)

    run(desk, "space", "follow", "family")
    wait_calm(ada, desk)
    assert (
        files_of(ada)
        == files_of(desk)
        == {
            "family/a.md": "newer\n",
            "family/b.md": "b\n",
            "family/d.md": "d\n",
            "family (not shared)/b.md": "b\nprivate line\n",
        }
    )


def test_a_backup_of_the_last_release_resumes_a_vault_without_a_ledger(ending):
    """It is an outdated copy: an edit is a conflict, and a missing file returns."""
    house, old = ending.enter_context(household()), released(LAST_RELEASE)
    words = old.init(house.folder / "lost")
    lost = old.serve(ending, house.folder / "lost")
    old.join(lost, house.folder / "desk")
    desk = old.serve(ending, house.folder / "desk")
    files = {"Diary.md": "Private.\n", "Roof.md": "400.\n", "Old.md": "Over.\n"}
    root, _ = with_vaults((lost, desk), house.folder, files)
    assert lost.stop() == desk.stop() == 0
    old.run(start(lost).home, "backup", house.folder / "backup")
    assert lost.stop() == 0
    (root / "Old.md").unlink()
    (root / "Roof.md").write_text("450.\n")

    restore(house.folder / "new", house.folder / "backup", words)
    new, desk = (TODAY.serve(ending, house.folder / e) for e in ("new", "desk"))
    run(new, "peers", "--add", f"127.0.0.1:{peer_port(desk)}")
    ask(new, "POST", "/v1/restore/resume", {"places": {}})

    wanted = files | {"Roof.md": "400.\n450.\n"}
    wait_until(
        lambda: read_folder(root) == read_folder(house.folder / "there") == wanted
    )
    assert "Roof.md, line 1" in run(new, "conflicts")
