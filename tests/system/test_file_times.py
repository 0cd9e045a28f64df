"""A folder's note was changed when its file was, whatever its properties say."""

import os
from datetime import datetime

import pytest

from tests.support.daemons.daemons import node_path, serving, wait_until
from tests.support.replicas.moved_vaults import save_files

SAVED = "2024-03-05T10:00:00.000Z"
FILES = {
    "Trip.md": "---\ncreated: 2019-05-04\n---\nA plan.\n",
    "Log.md": "---\nupdated: 2020-01-01\n---\nA log.\n",
    "2099-01-01.md": "A day to come.\n",
    "Plain.md": "No date.\n",
}


def add_old_folder(api, folder, files):
    """Sync a folder whose files were all modified at `SAVED`."""
    save_files(folder, files)
    seconds = datetime.fromisoformat(SAVED).timestamp()
    for name in files:
        os.utime(folder / name, (seconds, seconds))
    api.request("POST", "/v1/notes-folders", {"path": str(folder)})
    wait_until(lambda: api.get("/v1/notes-folders")["items"][0]["in_step"])


@pytest.mark.parametrize("others", [0, 120])
def test_a_new_note_has_the_time_of_its_file(tmp_path, others):
    """Also if many files go through the importer. An edit then advances the time."""
    files = FILES | {f"Other {n}.md": f"Text {n}\n" for n in range(others)}
    with serving(tmp_path / "home") as daemon:
        api = daemon.api
        add_old_folder(api, tmp_path / "vault", files)

        nodes = api.get("/v1/nodes", limit=1000)["items"]
        assert [each["updated_at"] for each in nodes] == [SAVED] * len(files)
        assert api.get(node_path("Trip"))["created_at"].startswith("2019-05")
        assert len(api.get(node_path("Trip", "/history"))["items"]) == 1

        save_files(tmp_path / "vault", {"2099-01-01.md": "Edited.\n"})
        wait_until(lambda: api.get(node_path("2099-01-01"))["updated_at"] > SAVED)
