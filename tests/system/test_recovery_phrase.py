"""The recovery phrase can be put off; the store keeps it until it is confirmed."""

import json

import pytest

from crdt.keys.phrase import parse_phrase
from crdt.replica.backup import open_by_phrase
from crdt.store.database import Database
from daemon.api.routes import ROUTES
from daemon.core.home.setup import new_device, open_key
from daemon.core.home.words import are_words_of
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import serving, wait_until
from tests.support.daemons.device_groups import QUIET, peer_port
from tests.support.daemons.first_runs import ask, beginning
from tests.system.test_programs import add_program
from tests.system.test_sessions import sign_in

ROUTE = "/v1/recovery-phrase"


@pytest.fixture
def started(tmp_path):
    with beginning(tmp_path / "home") as daemon:
        assert ask(daemon.api, "start").status == 201
        wait_until(lambda: daemon.api.get("/v1/setup")["state"] == "ready")
        yield daemon


def phrase(api):
    return " ".join(api.request("POST", f"{ROUTE}/show").document["words"])


def reminds(api):
    return "recovery_phrase" in {e["kind"] for e in api.get("/v1/attention")["items"]}


def test_it_outlasts_a_crash_and_is_gone_once_confirmed(started):
    """No file has it in the clear, and afterwards no page of the store."""
    words, home = phrase(started.api), started.home
    assert are_words_of(words, started.api.get("/v1/status")["person"]["id"])
    started.kill()
    assert words.encode() in pages(home)
    assert not any(
        words.encode() in e.read_bytes() for e in home.rglob("*") if e.is_file()
    )
    api = started.start().api
    try:
        wrong = api.request("POST", f"{ROUTE}/confirm", {"answers": ["xyz"] * 3})
        assert (wrong.status, reminds(api)) == (422, True)
        assert json.loads(
            CommandLine(home).run("--json", "words", "--show").stdout
        ) == {"words": words}

        assert CommandLine(home).run("words", "--check", input=words).exit_code == 0
        assert (api.request("POST", f"{ROUTE}/show").status, reminds(api)) == (
            409,
            False,
        )
    finally:
        started.kill()
    assert words.encode() not in pages(home)


def pages(home):
    """Return all pages of the store, decrypted."""
    with Database(home, open_key(home, None).key) as database:
        return database.writer.serialize("main")


def test_a_script_makes_a_backup_that_lacks_it(started, tmp_path):
    """The command warns, and the phrase opens the backup."""
    words, file = phrase(started.api), tmp_path / "backup"
    made = CommandLine(started.home).run("backup", str(file), "--without-attachments")
    assert "words --show" in made.stderr
    entropy = parse_phrase(words)
    with open_by_phrase(file, entropy, new_device(entropy, None)) as backup:
        assert words.encode() not in backup.serialize("main")


def test_a_browser_confirms_it_before_data_leaves(started):
    """A program's token never gets it."""
    api = started.api
    browser = sign_in(api)[0]
    gated = [each for each in ROUTES if each.needs_phrase]
    assert len(gated) == 9
    for each in gated:
        assert (
            browser.request(each.method, each.path).document["code"]
            == "phrase.unconfirmed"
        )
    assert (
        add_program(api, "tool", write=True)[0].request("POST", f"{ROUTE}/show").status
        == 403
    )


def test_joining_another_device_discards_it(started, tmp_path):
    """It belongs to a person who is no longer this home's."""
    with serving(tmp_path / "laptop", *QUIET) as laptop:
        code = laptop.api.request("POST", "/v1/pairing").document["code"]
        address = f"127.0.0.1:{peer_port(laptop)}"
        assert (
            CommandLine(started.home).run("join", code, "--at", address).exit_code == 0
        )
        assert started.api.get(ROUTE) == {"confirmed": True}
