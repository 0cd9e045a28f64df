"""An erasure leaves real devices, their files, a relay and a shared folder."""

import json

from tests.compat.programs import TODAY, Program, ask, read, write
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


def write_secrets(laptop, vault):
    vault.mkdir()
    (vault / "Bank.md").write_text(f"Call on Monday.\n\n{NOTE}\n")
    ask(laptop, "POST", "/v1/notes-folders", {"path": str(vault)})
    laptop.api.put_node("a", LABEL, metadata={"pin": VALUE})
    write(laptop, "a", TEXT)
    ask(laptop, "POST", "/v1/nodes/a/files?name=scan.bin", content=b"scanned" * 99)


def test_no_place_keeps_what_is_erased(tmp_path, ending):
    """One device is off for 400 days, and one stays connected."""
    drop, vault = tmp_path / "drop", tmp_path / "vault"
    TODAY.init(tmp_path / "laptop")
    laptop = TODAY.serve(ending, tmp_path / "laptop")
    for name in ("away", "desk"):
        TODAY.join(laptop, tmp_path / name)
    away, desk = (TODAY.serve(ending, tmp_path / name) for name in ("away", "desk"))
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
    assert told >= {("device-off", "away"), ("outside", "")}
    assert (in_home(laptop.home, *MARKERS), attachments(laptop)) == (set(), [])
    wait_until(lambda: outside() == [set()] * 2)
    wait_until(lambda: desk.api.space()["digest"] == laptop.api.space()["digest"])
    assert (read(desk, "a"), read(desk, "Bank")) == (None, "Call on Monday.\n")

    away = after(400, ending, away.home)
    for daemon, days in ((desk, 8), (away, 408)):
        wait_until(lambda daemon=daemon: erasures(daemon)["count"] == 3)
        assert daemon.api.get("/v1/nodes", trash="true")["items"] == []
        assert attachments(daemon)
        assert daemon.stop() == 0
        scrubbing = after(days, ending, daemon.home)
        wait_until(lambda daemon=scrubbing: erasures(daemon)["is_scrubbed"])
        assert (in_home(daemon.home, *MARKERS), attachments(daemon)) == (set(), [])
    assert (vault / "Bank.md").read_text() == "Call on Monday.\n"
