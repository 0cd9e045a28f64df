"""An upgrade mends states of a home that no fixture has; the release makes them."""

import base64
import shutil
import subprocess
from pathlib import Path
from random import Random

import pytest

from tests.compat.fixtures import FIXTURES, copied, graph
from tests.compat.programs import (
    RELEASE_0_5,
    RELEASE_0_6,
    RELEASE_0_7,
    RELEASE_0_8,
    RELEASE_0_10,
    TODAY,
    WITH_MODEL,
    as_cases,
    ask,
    read,
    released,
    write,
)
from tests.compat.test_erasing import LABEL, after, erasures
from tests.compat.test_vectors import embeddings
from tests.support.daemons.daemons import environment, wait_until
from tests.support.daemons.device_groups import peer_port
from tests.support.daemons.folder_groups import use
from tests.support.daemons.pdfs import pdf_page
from tests.support.relay.seen import wait_safe
from tests.support.replicas.remains import in_home
from tests.support.replicas.replicas import scratch_folder

BODY = (
    "The mill grinds rye for the village. " * 20 + "\n\n" + "A **zebra** crosses. " * 11
)


def finds_the_passage(daemon):
    answer = daemon.api.request(
        "GET", "/v1/search", query={"q": "zebra", "mode": "vector"}
    )
    hits = answer.document.get("items", [])
    return bool(hits) and "zebra" in (hits[0].get("passage") or {}).get("text", "")


@pytest.mark.parametrize(
    "commit", as_cases([RELEASE_0_5, RELEASE_0_8], in_ci={RELEASE_0_5})
)
def test_passages_of_a_release_are_found_after_the_upgrade(commit, tmp_path, ending):
    """They are embedded again, by the same model. A further start embeds nothing."""
    release = released(commit)
    release.init(tmp_path / "home")
    old = release.serve(ending, tmp_path / "home", **WITH_MODEL)
    ask(old, "PUT", "/v1/nodes/mill", {"label": "mill"})
    write(old, "mill", BODY)
    wait_until(lambda: not embeddings(old)["queued"])
    model = embeddings(old)["model"]
    assert old.stop() == 0

    new = TODAY.serve(ending, tmp_path / "home", **WITH_MODEL)

    assert finds_the_passage(new)
    wait_until(lambda: not embeddings(new)["queued"] and finds_the_passage(new))
    assert embeddings(new)["model"] == model
    assert new.stop() == 0
    again = embeddings(TODAY.serve(ending, tmp_path / "home", **WITH_MODEL))
    assert (again["state"], again["queued"]) == ("idle", 0)


def test_a_form_in_an_indexed_pdf_is_found_after_the_upgrade(tmp_path, ending):
    """The rest of its page is found meanwhile."""
    home, vault, old = tmp_path / "home", tmp_path / "vault", released(RELEASE_0_7)
    vault.mkdir()
    field = "/Subtype/Widget/FT/Tx/T(a)/V(Orchard)"
    (vault / "form.pdf").write_bytes(pdf_page("(Street) Tj", field))
    old.init(home)
    daemon = old.serve(ending, home)

    def found(word):
        return daemon.api.get("/v1/search", q=word, mode="text")["items"]

    ask(daemon, "POST", "/v1/notes-folders", {"path": str(vault)})
    wait_until(lambda: found("street"))
    assert found("orchard") == []
    daemon.stop()

    daemon = TODAY.serve(ending, home)

    assert found("street")
    wait_until(lambda: found("orchard"))


def test_the_trash_of_a_released_home_empties_after_its_notice(tmp_path, ending):
    """What 0.5.0 had deleted long ago gets 30 days from the upgrade."""
    old, home = released(RELEASE_0_5), tmp_path / "laptop"
    old.init(home)
    daemon = old.serve(ending, home)
    daemon.api.put_node("a", LABEL)
    ask(daemon, "DELETE", "/v1/nodes/a")
    assert daemon.stop() == 0

    for days, is_kept in ((100, True), (129, True), (131, False)):
        daemon = after(days, ending, home)
        wait_until(lambda daemon=daemon: erasures(daemon)["is_scrubbed"])
        notices = daemon.api.get("/v1/status")["after_upgrade"]
        assert any("empty_trash" in each for each in notices) == is_kept
        assert bool(daemon.api.get("/v1/nodes", trash="true")["items"]) == is_kept
        assert bool(in_home(home, LABEL)) == is_kept
        assert daemon.stop() == 0


@pytest.mark.parametrize(
    "names",
    [pytest.param("laptop tablet", marks=pytest.mark.variant), "laptop tablet desktop"],
)
def test_a_refusal_after_an_interrupted_first_sync_ends(names, tmp_path, ending):
    """0.6.0 refused a device that was paired meanwhile. The desktop may be lost."""
    old = released(RELEASE_0_6)
    homes = [tmp_path / name for name in ("desktop", "laptop", "tablet")]
    old.init(homes[0])
    desktop = old.serve(ending, homes[0])
    for home in homes[1:]:
        old.join(desktop, home)
    assert desktop.stop() == 0
    python = Path(old.command[0]).with_name("python")
    script = Path(__file__).with_name("interrupted_sync.py")
    refusal = subprocess.check_output([python, script, *homes], env=environment())
    assert refusal == b"unfounded"

    laptop, tablet, *_ = devices = [
        TODAY.serve(ending, tmp_path / name) for name in names.split()
    ]
    ask(laptop, "POST", "/v1/peers", {"address": f"127.0.0.1:{peer_port(tablet)}"})

    wait_until(lambda: {read(x, "tea") for x in devices} == {"Boil fresh water.\n"}, 60)
    write(tablet, "tea", "Boil milk.\n")
    wait_until(lambda: {read(x, "tea") for x in devices} == {"Boil milk.\n"})
    wait_until(lambda: len({x.api.space()["digest"] for x in devices}) == 1)
    assert "refused" not in TODAY.run(laptop.home, "why", check=False).stdout


@pytest.mark.parametrize("is_erasing", [True, False])
def test_old_stores_go_at_an_erasure_or_after_a_month(is_erasing, tmp_path, ending):
    """The home's key opens the store from before the upgrade, and a damaged one."""
    home = copied(RELEASE_0_5, "phone", tmp_path / "phone")
    old = [home / "before-upgrade" / "1", home / "damaged" / "1"]
    old[1].mkdir(parents=True)
    shutil.copy(home / "store.db", old[1])
    daemon = after(0 if is_erasing else 29, ending, home)
    wait_until(lambda: erasures(daemon)["is_scrubbed"])
    assert all((each / "store.db").exists() for each in old)

    if is_erasing:
        daemon.api.put_node("a", LABEL)
        ask(daemon, "POST", "/v1/erasures", {"keys": ["a"]})
        assert "old-store" not in {e["code"] for e in erasures(daemon)["remains"]}
    else:
        assert daemon.stop() == 0
        daemon = after(31, ending, home)
        wait_until(lambda: erasures(daemon)["is_scrubbed"])

    assert not any(each.exists() for each in old)


def test_a_release_opens_its_store_again_after_an_upgrade(tmp_path, ending):
    """The way back that docs/reference/compatibility.md describes works."""
    home = copied(RELEASE_0_5, "phone", tmp_path / "phone")
    assert TODAY.serve(ending, home).stop() == 0

    for path in home.glob("store.db*"):
        path.unlink()
    shutil.copytree(home / "before-upgrade" / "1", home, dirs_exist_ok=True)

    exported = released(RELEASE_0_5).serve(ending, home).api.export()
    assert graph(exported) == graph(
        (FIXTURES / RELEASE_0_5 / "phone.jsonl").read_bytes()
    )


@pytest.mark.parametrize("way", ["connection", "relay", "folder"])
def test_a_first_sync_that_a_long_note_has_stopped_ends(way, ending):
    """0.10.0 made a checkpoint with a part that its connections refused."""
    folder, old = ending.enter_context(scratch_folder()), released(RELEASE_0_10)
    text = base64.b64encode(Random(0).randbytes(1_200_000)).decode()
    old.init(folder / "laptop")
    laptop = old.serve(ending, folder / "laptop")
    laptop.api.put_node("drawing")
    write(laptop, "drawing", text)
    if way == "relay":
        relay = old.relay(ending, folder / "relay")
        ask(laptop, "POST", "/v1/relays", {"address": relay.invitation})
        wait_until(lambda: "could not use" in laptop.log)
    old.join(laptop, folder / "desk")
    if way == "folder":
        (folder / "drop").mkdir()
        use(laptop, folder / "drop")
        wait_until(lambda: laptop.api.get("/v1/folders")["items"][0]["complete"])
    if way == "connection":
        desk = old.serve(ending, folder / "desk")
        wait_until(lambda: "malformed" in desk.log)
        assert read(desk, "drawing") != text
        assert desk.stop() == 0
    assert laptop.stop() == 0

    if way == "relay":
        relay.stop()
        relay = TODAY.relay(ending, relay.folder, f"--port={relay.port}")
        laptop = TODAY.serve(ending, laptop.home)
        wait_safe(laptop, relay)
        assert laptop.stop() == 0
    if way == "connection":
        TODAY.serve(ending, laptop.home)
    desk = TODAY.serve(ending, folder / "desk")
    if way == "folder":
        use(desk, folder / "drop")

    wait_until(lambda: read(desk, "drawing") == text)
