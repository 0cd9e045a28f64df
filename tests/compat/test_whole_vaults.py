"""Folders with attachments, beside a device of 0.6.0 and after its upgrade."""

import hashlib

from tests.compat.programs import RELEASE_0_6, TODAY, ask, released
from tests.compat.test_note_rules import keep, rest
from tests.support.daemons.daemons import wait_until
from tests.support.replicas.moved_vaults import save_files
from tests.system.test_notes_folders import read

FILES = {
    "tea.md": "![[a.png]]\n",
    "a.png": "first",
    "b.png": "second",
    "c.png": "third",
}


def two_devices(programs, folder, ending):
    programs[0].init(folder / "desk")
    daemons = [programs[0].serve(ending, folder / "desk")]
    programs[1].join(daemons[0], folder / "laptop")
    daemons.append(programs[1].serve(ending, folder / "laptop"))
    roots = [folder / "here", folder / "there"]
    save_files(roots[0], FILES)
    for daemon, root in zip(daemons, roots, strict=True):
        keep(daemon, root)
    wait_until(lambda: read(roots[1]) == FILES)
    return daemons, roots


def replace_apart(daemons, roots):
    """Replace two pictures on both; whoever wins, one keeps its size."""
    changes = {"a.png": "FIRST", "b.png": "b"}, {"a.png": "a", "b.png": "SECOND"}
    rest(*daemons)
    for daemon in daemons:
        ask(daemon, "POST", "/v1/sync", {"paused": True})
    for daemon, root, files in zip(daemons, roots, changes, strict=True):
        save_files(root, files)
        wait_until(lambda d=daemon: all("before" in described(d, e) for e in "ab"))
    for daemon in daemons:
        ask(daemon, "POST", "/v1/sync", {"paused": False})


def described(daemon, name):
    return daemon.api.get(f"/v1/nodes/{name}.png")["metadata"]["file"]


def has_right_size(daemon, name):
    file = described(daemon, name)
    is_short = file["hash"] == hashlib.sha256(name.encode()).hexdigest()
    return is_short == (file["size"] == 1)


def wait_for_both_versions(daemon, roots):
    wanted = sorted(["FIRST", "SECOND", "a", "b", "third", FILES["tea.md"]])

    def is_done():
        here, there = map(read, roots)
        copies = daemon.api.get("/v1/status")["conflicts"]
        is_named = sorted(here) == sorted([*FILES, *copies])
        return is_named and here == there and sorted(here.values()) == wanted

    wait_until(is_done)


def stamps(root):
    return {
        path: (path.stat().st_ino, path.stat().st_ctime_ns) for path in root.iterdir()
    }


def test_an_old_and_a_new_device_keep_both_versions_once(tmp_path, ending):
    """The old one ignores the settings, and its upgrade touches no other file."""
    (old, new), roots = two_devices((released(RELEASE_0_6), TODAY), tmp_path, ending)
    replace_apart((old, new), roots)
    # If 0.6.0 has mixed a description, it fetches the repaired one after a restart.
    wait_until(lambda: len([*roots[1].glob("*other version*")]) == 2)
    wait_until(lambda: all(has_right_size(old, name) for name in "ab"))
    assert old.stop() == 0
    old = released(RELEASE_0_6).serve(ending, old.home)
    wait_for_both_versions(new, roots)

    save_files(roots[1], {".obsidian/app.json": "{}"})
    ask(new, "PATCH", "/v1/notes-folders", {"path": str(roots[1]), "settings": True})
    rest(old, new)
    assert not (roots[0] / ".obsidian").exists()
    assert len(old.api.get("/v1/nodes")["items"]) == 6
    assert old.stop() == 0
    (roots[0] / "c.png").unlink()  # only the old baseline shows that this is a deletion
    before = stamps(roots[0])

    upgraded = TODAY.serve(ending, old.home)
    wait_until(lambda: not (roots[1] / "c.png").exists())
    rest(upgraded, new)
    assert stamps(roots[0]) == before
    ask(
        upgraded,
        "PATCH",
        "/v1/notes-folders",
        {"path": str(roots[0]), "settings": True},
    )
    wait_until(lambda: read(roots[0]).get(".obsidian/app.json") == "{}")


def test_the_upgrade_repairs_what_two_old_devices_mixed(tmp_path, ending):
    """They combined two descriptions, and named a copy that had no file."""
    daemons, roots = two_devices([released(RELEASE_0_6)] * 2, tmp_path, ending)
    replace_apart(daemons, roots)
    wait_until(lambda: all(e.api.space()["nodes"] == 8 for e in daemons))
    for each in daemons:
        assert each.stop() == 0

    daemons = [TODAY.serve(ending, each.home) for each in daemons]
    wait_for_both_versions(daemons[0], roots)
    assert all(has_right_size(daemons[0], name) for name in "ab")
