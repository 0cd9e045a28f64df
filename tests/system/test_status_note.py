"""A note at the top of the vault tells people who never open the web app."""

from daemon.formats.folder_marker import MARKER_FILE
from daemon.notes.folders.note_paths import STATUS_NOTE
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.households import household, run, save, share, vault
from tests.support.daemons.spaces import in_space
from tests.system.test_sharing import personal_items


def make_conflict(api, key):
    body = node_path(key, "/body")
    read = {"If-Match": api.request("GET", body).headers["etag"]}
    for price in (450, 600):
        text = f"It costs {price} euros.\n".encode()
        api.request("PUT", body, content=text, headers=read)


def test_the_note_comes_with_a_problem_and_goes_with_it():
    """It links a conflict in a shared folder, and never syncs."""
    with household() as house:
        ada = house.first("ada")
        note, path = vault(ada) / STATUS_NOTE, "my family/Party plan.md"
        save(ada, {path: "It costs 400 euros.\n"})
        run(ada, "folder", "add", vault(ada))
        shared = in_space(ada, share(ada, "my family"))
        make_conflict(shared, shared.get("/v1/nodes")["items"][0]["key"])
        save(ada, {f"stick/{MARKER_FILE}": ""})

        wanted = "(./my%20family/Party%20plan.md)", "450", "600", "space unshare"
        wait_until(lambda: note.exists() and "stick" in note.read_text())
        text = note.read_text()
        assert [each for each in wanted if each not in text] == [], text
        assert not (vault(ada) / "my family" / STATUS_NOTE).exists()
        run(ada, "sync")
        assert personal_items(ada) == set()

        save(ada, {path: "It costs 600 euros.\n"})
        (vault(ada) / "stick" / MARKER_FILE).unlink()
        wait_until(lambda: not note.exists())


def test_a_shared_folder_outside_all_vaults_has_its_own_note():
    """It is only about its space, and does not enter it."""
    with household() as house:
        ada = house.first("ada")
        save(ada, {"family/Party.md": "It costs 400 euros.\n"})
        run(ada, "folder", "add", vault(ada))
        shared = in_space(ada, share(ada, "family"))
        run(ada, "folder", "remove", vault(ada))
        ada.api.put_node("debts", "Debts")
        ada.api.request("PUT", node_path("debts", "/body"), content=b"It costs.\n")
        make_conflict(ada.api, "debts")
        (party,) = shared.get("/v1/nodes")["items"]
        make_conflict(shared, party["key"])

        note = vault(ada) / "family" / STATUS_NOTE
        wait_until(note.exists)
        text = note.read_text()
        assert "(./Party.md)" in text
        assert "outside" not in text
        run(ada, "sync")
        assert [e["key"] for e in shared.get("/v1/nodes")["items"]] == [party["key"]]


def test_a_conflict_outside_the_vault_is_not_named():
    """A note without a file is only in the encrypted store."""
    with household() as house:
        ada = house.first("ada")
        save(ada, {"Tea.md": "Green.\n"})
        run(ada, "folder", "add", vault(ada))
        ada.api.put_node("debts", "Debts")
        ada.api.request("PUT", node_path("debts", "/body"), content=b"It costs.\n")
        make_conflict(ada.api, "debts")

        note = vault(ada) / STATUS_NOTE
        wait_until(note.exists)
        assert "outside this folder" in note.read_text()
        assert "debts" not in note.read_text().lower()


def test_the_note_stays_off_until_it_is_turned_on():
    """Also if the vault is removed and added again."""
    with household() as house:
        ada = house.first("ada")
        save(ada, {"Tea.md": "Green.\n"})
        for options, is_on in (
            (["--no-status-note"], False),
            ([], False),
            (["--status-note"], True),
        ):
            run(ada, "folder", "add", vault(ada), *options)
            run(ada, "sync")
            (folder,) = ada.api.get("/v1/notes-folders")["items"]
            assert folder["status_note"] is is_on
            run(ada, "folder", "remove", vault(ada))
