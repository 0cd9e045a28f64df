"""A note at the top of the vault tells people who never open the web app."""

from daemon.formats.folder_marker import MARKER_FILE
from daemon.notes.folders.note_paths import STATUS_NOTE
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.households import household, run, save, share, vault
from tests.support.daemons.spaces import in_space
from tests.system.test_sharing import personal_items


def test_the_note_comes_with_a_problem_and_goes_with_it():
    """It links a conflict in a shared folder, and never syncs."""
    with household() as house:
        ada = house.first("ada")
        note, path = vault(ada) / STATUS_NOTE, "my family/Party plan.md"
        save(ada, {path: "It costs 400 euros.\n"})
        assert "--status-note" in run(ada, "folder", "add", vault(ada))
        run(ada, "folder", "configure", "--status-note")
        shared = in_space(ada, share(ada, "my family"))
        body = node_path(shared.get("/v1/nodes")["items"][0]["key"], "/body")
        read = {"If-Match": shared.request("GET", body).headers["etag"]}
        for price in (450, 600):
            text = f"It costs {price} euros.\n".encode()
            shared.request("PUT", body, content=text, headers=read)
        save(ada, {f"stick/{MARKER_FILE}": ""})

        wanted = "(./my%20family/Party%20plan.md)", "450", "600", "space unshare"
        wait_until(lambda: note.exists() and "stick" in note.read_text())
        text = note.read_text()
        assert [each for each in wanted if each not in text] == [], text
        run(ada, "sync")
        assert personal_items(ada) == set()

        save(ada, {path: "It costs 600 euros.\n"})
        (vault(ada) / "stick" / MARKER_FILE).unlink()
        wait_until(lambda: not note.exists())
