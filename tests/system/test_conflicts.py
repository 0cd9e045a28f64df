"""Conflicts by the commands and the API of real daemons."""

import re

import pytest

from daemon.notes.folders.note_paths import STATUS_NOTE
from tests.compat.programs import TODAY, ask, keep, rest
from tests.support.daemons.daemons import serving, wait_until
from tests.support.daemons.device_groups import devices, wait_in_step
from tests.support.daemons.spaces import in_space, new_space
from tests.support.replicas.moved_vaults import save_files
from tests.support.replicas.remains import in_home

SECRET = "zzqlosingvalue"


def contradict(api, key, base, *texts):
    """Write two texts that were both made from `base`."""
    path = f"/v1/nodes/{key}/body"
    api.put_node(key)
    api.request("PUT", path, content=base.encode())
    read = {"If-Match": api.request("GET", path).headers["etag"]}
    for text in texts:
        api.request("PUT", path, content=text.encode(), headers=read)


def test_the_command_lists_and_settles_all(tmp_path):
    """One undo takes all answers back."""
    texts = ["".join(f"- row{n}: {e}\n" for n in range(70)) for e in "abc"]
    with serving(tmp_path / "home") as daemon:
        for key in ("one", "two"):
            contradict(daemon.api, key, *texts)
        listed = TODAY.run(daemon.home, "conflicts").stdout
        assert listed.count("second  - row") == 140
        status = TODAY.run(daemon.home, "status").stdout
        assert re.findall(r"conflict (\w+): ", status) == ["one", "two"]

        settle = daemon.home, "conflicts", "one", "--keep", "second"
        assert TODAY.run(*settle).stdout == "Settled 70 conflicts.\n"
        assert (
            daemon.api.request("GET", "/v1/nodes/one/body").content == texts[2].encode()
        )
        assert "no such conflict" in TODAY.run(*settle, check=False).stderr
        TODAY.run(daemon.home, "undo", "--yes")
        assert len(daemon.api.get("/v1/conflicts", key="one", limit=99)["items"]) == 70


@pytest.mark.parametrize("versions", [False, True])
def test_erasing_reaches_a_record(tmp_path, versions):
    """The value that only the record had is on no device."""
    with devices(tmp_path, "laptop", "desk") as (laptop, desk):
        texts = (f"- Bank\n  pin:: {each}\n" for each in ("1", "2", SECRET))
        contradict(laptop.api, "bank", *texts)
        wait_in_step(laptop, desk)
        assert SECRET in desk.api.get("/v1/conflicts")["items"][0]["second"]

        ask(laptop, "POST", "/v1/erasures", {"keys": ["bank"], "versions": versions})
        wait_until(lambda: desk.api.get("/v1/erasures")["count"] == 1)
        desk.api.request("POST", "/v1/erasures/pending", {"keep": False})
        assert in_home(desk.home, SECRET) == in_home(laptop.home, SECRET) == set()
        assert desk.api.get("/v1/conflicts")["items"] == []


def test_a_picture_that_both_replaced_has_one_copy(tmp_path):
    """It is listed by the name of its file, and can take the place of the original."""
    roots = tmp_path / "a", tmp_path / "b"

    def files():
        try:
            found = ({*r.glob("[!.]*")} - {r / STATUS_NOTE} for r in roots)
            one, two = ({e.name: e.read_text() for e in each} for each in found)
        except FileNotFoundError:
            return {}
        return one if one == two else {}

    with devices(tmp_path, "laptop", "desk") as both:
        for daemon, root in zip(both, roots, strict=True):
            keep(daemon, root)
        (roots[0] / "tea.png").write_text("old")
        wait_until(files)
        ask(both[0], "POST", "/v1/sync", {"paused": True})
        for daemon, root, text in zip(both, roots, ("new", "newer"), strict=True):
            (root / "tea.png").write_text(text)
            wait_until(lambda d=daemon: "before" in str(d.api.get("/v1/nodes/tea.png")))
        ask(both[0], "POST", "/v1/sync", {"paused": False})
        wait_until(lambda: sorted(files().values()) == ["new", "newer"])
        rest(*both)

        (copy,) = both[0].api.get("/v1/status")["conflicts"]
        (listed,) = both[0].api.get("/v1/conflicts")["items"]
        assert None not in (listed[f"{e}_author"]["time"] for e in ("first", "second"))
        wanted = {"tea.png": files()[copy]}
        TODAY.run(both[0].home, "conflicts", copy, "--keep", "second")
        wait_until(lambda: files() == wanted)
        assert both[1].api.get("/v1/status")["conflicts"] == []


def test_conflicts_of_a_shared_space_are_listed_and_settled(tmp_path):
    """The command takes `--space`."""
    with devices(tmp_path, "ada") as (ada,):
        shared, folder = in_space(ada, new_space(ada)), tmp_path / "family"
        copy = "a (other version 0a1b2c).png"
        save_files(folder, {"a.png": "first", copy: "second"})
        shared.request("POST", "/v1/notes-folders", {"path": str(folder)})
        wait_until(lambda: len(shared.get("/v1/nodes")["items"]) == 2)

        assert copy in TODAY.run(ada.home, "conflicts", "--space", "family").stdout
        TODAY.run(ada.home, "conflicts", copy, "--keep", "second", "--space", "family")
        wait_until(lambda: (folder / "a.png").read_text() == "second")
        assert shared.get("/v1/conflicts")["items"] == []
