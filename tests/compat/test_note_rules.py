"""Notes get new titles and links, and a device of 0.5.0 writes none into its files."""

import random
import time
from contextlib import closing

import pytest

from daemon.formats import tar
from daemon.formats.tar import ArchivedFile
from tests.compat.programs import TODAY, ask, released
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import start, wait_in_step
from tests.support.replicas.vaults import some_vault

OLD = "a8584339"
NOTES = {
    "Callouts.md": "Words.\n\n### Change the title\n",
    "pages/Lantern.md": "## Parts\n\t- It needs a [[Wick]]\n",
    "pages/Wick.md": "- Cotton, for the [lamp]([[Lantern]]).\n",
    "index.md": "[[Callouts]] #help\n",
}


def fill(root, files):
    for path, text in files.items():
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).write_bytes(text.encode())


def files(root):
    found = (each for each in root.rglob("*.*") if not each.name.startswith("."))
    return {e.relative_to(root).as_posix(): e.read_bytes().decode() for e in found}


def keep(daemon, root):
    root.mkdir(exist_ok=True)
    ask(daemon, "POST", "/v1/notes-folders", {"path": str(root), "source": "notes"})


def rest(*daemons):
    def are_idle():
        return all(
            e["in_step"]
            for d in daemons
            for e in d.api.get("/v1/notes-folders")["items"]
        )

    for _ in range(2):  # a folder may answer what has come
        wait_until(are_idle)
        wait_in_step(*daemons)


def node(daemon, key):
    return daemon.api.request("GET", node_path(key)).document


def advice(daemon):
    return daemon.api.get("/v1/status")["after_upgrade"]


def targets(daemon, key):
    return {
        each["to"] for each in daemon.api.get("/v1/edges", **{"from": key})["items"]
    }


def test_titles_and_links_wait_for_the_last_upgrade(tmp_path, ending):
    """Then they are corrected; files, times, and what a person has set stay."""
    old, roots = released(OLD), (tmp_path / "a", tmp_path / "b")
    old.init(tmp_path / "laptop")
    laptop = old.serve(ending, tmp_path / "laptop")
    old.join(laptop, tmp_path / "desk")
    desk = old.serve(ending, tmp_path / "desk")
    fill(roots[0], NOTES)
    for daemon, root in zip((laptop, desk), roots, strict=True):
        keep(daemon, root)
    wait_until(lambda: files(roots[1]) == NOTES)
    ask(laptop, "PATCH", node_path("index"), {"label": "Where?"})
    laptop.api.put_edge("index", "pages/Wick", type="link")
    wait_until(
        lambda: all(e in files(roots[1])["index.md"] for e in ("Wick", "Where?"))
    )
    before, changed = files(roots[1]), node(laptop, "Callouts")["updated_at"]

    assert laptop.stop() == 0
    laptop = TODAY.serve(ending, laptop.home)
    before["Later.md"] = "Words.\n\n## Budget\n"
    fill(roots[0], {"Later.md": before["Later.md"]})
    wait_until((roots[1] / "Later.md").exists)
    rest(laptop, desk)
    assert node(laptop, "Callouts")["label"] == "Change the title"
    assert "Update Fractality on desk" in advice(laptop)[0]
    assert files(roots[0]) == before == files(roots[1])

    assert desk.stop() == 0
    desk = TODAY.serve(ending, desk.home)
    wait_until(lambda: not advice(laptop) + advice(desk))
    wait_until(lambda: node(desk, "Later")["label"] == "Later")
    wait_until(lambda: targets(desk, "pages/Lantern") == {"pages/Wick"})
    wait_until(lambda: targets(desk, "pages/Wick") == {"pages/Lantern"})
    rest(laptop, desk)
    for daemon, root in zip((laptop, desk), roots, strict=True):
        assert files(root) == before
        callouts = node(daemon, "Callouts")
        assert (callouts["label"], callouts["updated_at"]) == ("Callouts", changed)
        assert node(daemon, "index")["label"] == "Where?"
        assert daemon.api.get("/v1/nodes", type="placeholder")["items"] == []
        assert targets(daemon, "index") == {"Callouts", "tag:help", "pages/Wick"}
        hits = daemon.api.get("/v1/search", q="Wick", mode="text")["items"]
        assert hits[0]["node"]["key"] == "pages/Wick"


def test_a_released_device_that_joins_later_gets_the_same_bytes(tmp_path, ending):
    """The old titles come back for it."""
    roots, wanted = (tmp_path / "a", tmp_path / "b"), some_vault(random.Random(3)).files
    wanted |= NOTES
    TODAY.init(tmp_path / "laptop")
    laptop = TODAY.serve(ending, tmp_path / "laptop")
    fill(roots[0], wanted)
    keep(laptop, roots[0])
    wait_until(lambda: targets(laptop, "pages/Lantern") == {"pages/Wick"})
    assert node(laptop, "Callouts")["label"] == "Callouts"

    released(OLD).join(laptop, tmp_path / "desk")
    desk = released(OLD).serve(ending, tmp_path / "desk")
    wait_until(lambda: node(desk, "Callouts").get("label") == "Change the title")
    wait_until(lambda: not targets(desk, "pages/Lantern"))
    keep(desk, roots[1])

    wait_until(lambda: files(roots[1]) == wanted)
    rest(laptop, desk)
    assert files(roots[0]) == wanted == files(roots[1])


def test_a_restored_device_does_not_wait_for_its_former_self(tmp_path, ending):
    """The backup knows that it was made by today's program."""
    words = TODAY.init(tmp_path / "laptop")
    laptop = TODAY.serve(ending, tmp_path / "laptop")
    TODAY.run(laptop.home, "backup", tmp_path / "backup")
    TODAY.run(
        tmp_path / "new", "restore", tmp_path / "backup", "--key-file", typed=words
    )
    restored = TODAY.serve(ending, tmp_path / "new")
    fill(tmp_path / "notes", NOTES)

    TODAY.run(restored.home, "import", tmp_path / "notes")

    assert node(restored, "Callouts")["label"] == "Callouts"


@pytest.mark.parametrize("importer", ["inviter", "joiner"])
def test_devices_know_each_others_version_from_pairing(tmp_path, ending, importer):
    """The two have never been connected."""
    TODAY.init(tmp_path / "laptop")
    daemon = TODAY.serve(ending, tmp_path / "laptop")
    TODAY.join(daemon, tmp_path / "desk")
    assert daemon.stop() == 0
    home = tmp_path / ("laptop" if importer == "inviter" else "desk")
    daemon = TODAY.serve(ending, home)
    fill(tmp_path / "notes", NOTES)

    TODAY.run(home, "import", tmp_path / "notes")

    assert node(daemon, "Callouts")["label"] == "Callouts"
    assert not advice(daemon)


def test_notes_that_are_read_while_a_device_first_connects_get_their_titles(
    tmp_path, ending
):
    """The import begins by the old rules, as the upgrade of the device is not known."""
    TODAY.init(tmp_path / "laptop")
    laptop = TODAY.serve(ending, tmp_path / "laptop")
    released(OLD).join(laptop, tmp_path / "desk")
    assert laptop.stop() == 0
    start(laptop)  # by now it has noted the new device
    archive = b"".join(tar.write([ArchivedFile("Callouts.md", b"### Title\n")]))

    def slowly():
        yield archive[:512]
        desk = TODAY.serve(ending, tmp_path / "desk")
        wait_in_step(laptop, desk)
        wait_until(
            lambda: all(e["version"] for e in laptop.api.get("/v1/devices")["items"])
        )
        time.sleep(1)  # the daemon gets time to take the rules for applied, wrongly
        yield archive[512:]

    with closing(laptop.api.connect()) as connection:
        headers = {
            "Authorization": f"Bearer {laptop.api.token}",
            "Content-Type": "application/x-tar",
        }
        connection.request(
            "POST", "/v1/import?format=markdown&source=notes", slowly(), headers
        )
        assert b'"done":true' in connection.getresponse().read()

    wait_until(lambda: node(laptop, "Callouts").get("label") == "Callouts")
