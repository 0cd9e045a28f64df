"""An erasure leaves real devices, their files, a relay and a shared folder."""

import json

from tests.compat.programs import TODAY, Program, ask, read, released, write
from tests.support.daemons import later
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.folder_groups import look, use
from tests.support.relay.running import relays
from tests.support.relay.seen import add, wait_safe
from tests.support.replicas.remains import (
    in_home,
    in_records,
    of_folder,
    of_relay,
    secrets_of,
)

MARKERS = LABEL, VALUE, TEXT, NOTE = tuple(
    f"zzq{name}secret" for name in ("label", "value", "text", "note")
)


def after(days, ending, home):
    """Start today's program some days from now."""
    return Program(later.PROGRAM).serve(ending, home, **{later.DAYS: str(days)})


def erasures(daemon):
    return daemon.api.get("/v1/erasures")


def remains(answer):
    return {(each["code"], each["name"]) for each in answer["remains"]}


def attachments(daemon):
    return [each for each in (daemon.home / "files").rglob("*") if each.is_file()]


def three_devices(tmp_path, ending):
    """Return two devices of today and one of 0.5.0."""
    old = released("a8584339")
    TODAY.init(tmp_path / "laptop")
    laptop = TODAY.serve(ending, tmp_path / "laptop")
    TODAY.join(laptop, tmp_path / "away")
    old.join(laptop, tmp_path / "desk")
    away = TODAY.serve(ending, tmp_path / "away")
    desk = old.serve(ending, tmp_path / "desk")
    return laptop, away, desk


def write_secrets(laptop, vault):
    vault.mkdir()
    (vault / "Bank.md").write_text(f"Call on Monday.\n\n{NOTE}\n")
    ask(laptop, "POST", "/v1/notes-folders", {"path": str(vault)})
    laptop.api.put_node("a", LABEL, metadata={"pin": VALUE})
    write(laptop, "a", TEXT)
    ask(laptop, "POST", "/v1/nodes/a/files?name=scan.bin", content=b"scanned" * 99)


def test_no_place_keeps_what_is_erased(tmp_path, ending):
    """One device is off for 400 days, and one runs 0.5.0 until it is upgraded."""
    drop, vault = tmp_path / "drop", tmp_path / "vault"
    laptop, away, desk = three_devices(tmp_path, ending)
    (relay,) = ending.enter_context(relays())
    add(laptop, relay)
    drop.mkdir()
    use(laptop, drop)
    write_secrets(laptop, vault)
    wait_until(lambda: read(away, "Bank") and attachments(away))
    wait_until(
        lambda: len({e.api.space()["digest"] for e in (laptop, away, desk)}) == 1
    )
    wait_safe(laptop, relay)
    held = secrets_of(laptop.home)

    def outside():
        look(laptop)
        places = of_relay(relay), of_folder(drop, held.identity)
        return [in_records(each, held.keys, *MARKERS) for each in places]

    wait_until(lambda: outside() == [set(MARKERS)] * 2)
    for daemon in (laptop, away, desk):
        assert all(in_home(daemon.home, each) for each in MARKERS)
    assert away.stop() == 0

    (vault / "Bank.md").write_text("Call on Monday.\n")
    TODAY.run(laptop.home, "erase", "Bank", "--versions", "--yes")
    said = TODAY.run(laptop.home, "--json", "erase", "a", typed="y\n")

    assert "scan.bin (attachment)" in said.stderr
    told = remains(json.loads(said.stdout[said.stdout.index("{") :]))
    assert told >= {("device-off", "away"), ("device-old", "desk"), ("outside", "")}
    assert (in_home(laptop.home, *MARKERS), attachments(laptop)) == (set(), [])
    wait_until(lambda: outside() == [set()] * 2)
    wait_until(lambda: desk.api.space()["digest"] == laptop.api.space()["digest"])
    assert (read(desk, "a"), read(desk, "Bank")) == (None, "Call on Monday.\n")

    assert desk.stop() == 0
    desk, away = TODAY.serve(ending, desk.home), after(400, ending, away.home)
    for daemon, days in ((desk, 8), (away, 408)):
        wait_until(lambda daemon=daemon: erasures(daemon)["count"] == 3)
        assert daemon.api.get("/v1/nodes", trash="true")["items"] == []
        assert attachments(daemon)
        assert daemon.stop() == 0
        scrubbing = after(days, ending, daemon.home)
        wait_until(lambda daemon=scrubbing: erasures(daemon)["is_scrubbed"])
        assert (in_home(daemon.home, *MARKERS), attachments(daemon)) == (set(), [])
    assert (vault / "Bank.md").read_text() == "Call on Monday.\n"


def test_the_trash_of_a_released_home_empties_after_its_notice(tmp_path, ending):
    """What 0.5.0 had deleted long ago gets 30 days from the upgrade."""
    old, home = released("a8584339"), tmp_path / "laptop"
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
