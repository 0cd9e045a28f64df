"""Guests vote at a real relay of two processes; a founder runs the round."""

import csv
import io
import itertools
import json
import random
import socket
import zipfile
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass
from typing import Any
from urllib.request import urlopen

import pytest

from bench.guest_crowd import SigningGuest
from consensus.opinions.stances import Stance
from consensus.records.moderation import guest_text_id
from tests.compat.programs import TODAY, WITH_MODEL, Program, ask
from tests.support.daemons.daemons import wait_until
from tests.support.relay.guests import RoundAt
from tests.support.relay.running import relays
from tests.support.replicas.replicas import scratch_folder

AFFIRM, DISSENT, PASS = Stance
BENCH, FORMULA = "More benches in the park", '=HYPERLINK("http://example.org")'
NUMBERS = itertools.count()


@pytest.fixture(scope="module")
def town():
    with (
        relays(1, "--open-circles") as (relay,),
        scratch_folder() as folder,
        ExitStack() as ending,
    ):
        second = relay.another_process("second").start(
            "--open-circles", "--dsn", relay.dsn, "--workers", "0"
        )
        ending.callback(second.stop)
        people = []
        for name, variables in (("ada", WITH_MODEL), ("ben", {})):
            TODAY.init(folder / name)
            people.append(TODAY.serve(ending, folder / name, **variables))
        yield relay, second, *people


@dataclass
class Round:
    """A circle's founder, and its round at two processes."""

    name: str
    founder: Any
    one: RoundAt
    two: RoundAt

    def ask(self, method, path, document=None):
        return ask(self.founder, method, f"/v1/circles/{self.name}/{path}", document)

    def run(self, *words, check=True):
        return TODAY.run(self.founder.home, *words, "--circle", self.name, check=check)

    def add(self, *texts):
        for text in texts:
            assert self.one.propose(self.one.guest(), text) == "ok"
        self.run("guests", "accept", "--all")
        wait_until(lambda: self.one.texts().keys() >= {*texts})
        return [*map(guest_text_id, texts)]

    def report(self):
        return self.ask("GET", "guests/report")

    def count(self):
        turnout = self.report()["turnout"]
        return turnout["guests"], turnout["guest_votes"]


def founded(town, *, opened=True):
    relay, second, ada, _ = town
    name = f"park{next(NUMBERS)}"
    founding = {"name": name, "open_at": relay.invitation, "guests": True}
    ask(ada, "POST", "/v1/circles", {**founding, "question": "What of the park?"})
    one = RoundAt(ask(ada, "GET", f"/v1/circles/{name}/guests")["url"])
    found = Round(name, ada, one, one.at_port(relay.port, second.port))
    if opened:
        found.run("guests", "open", "--access", "link")
    return found


def test_a_guest_reads_votes_changes_and_withdraws(town):
    """At either process; an old vote that is sent again changes nothing."""
    park = founded(town, opened=False)
    assert park.one.outcome() == "unknown"
    park.founder.api.put_node("bench", BENCH)
    park.ask("PUT", "contributions/bench", {})
    said = park.run("guests", "open", "--access", "link")
    assert park.one.url in said.stdout
    assert "cannot stop one person from voting many times" in said.stderr
    wait_until(lambda: park.one.outcome() == "ok")
    shown = park.two.ask()[1]
    assert (shown["question"], shown["total"]) == ("What of the park?", 1)
    assert ask(park.founder, "GET", f"/v1/circles/{park.name}")["id"] not in str(shown)
    guest, bench = park.one.guest(), park.one.texts()[BENCH]

    first = {"votes": [guest.vote(bench, AFFIRM)]}
    assert park.one.ask("/votes", first) == (200, {"gone": []})
    assert park.two.vote(guest, bench, DISSENT) == "ok"
    assert park.one.outcome("/votes", first) == "ok"
    assert tables(park)["comments.csv"][1][4:6] == ["0", "1"]
    assert park.one.vote(guest, bench, None) == "ok"
    assert park.two.outcome("/votes", first) == "ok"
    assert park.count() == (0, 0)

    assert park.one.vote(guest, bench, PASS) == "ok"
    park.run("guests", "close")
    for each in (park.one, park.two):
        wait_until(lambda each=each: not each.ask()[1]["is_open"])
        assert each.vote(guest, bench, None) == "closed"
        assert each.propose(guest, "Too late") == "closed"
    assert park.count() == (1, 1)


def test_a_proposal_is_seen_only_after_it_was_accepted(town):
    """A hidden text leaves the round and the report, and comes back with its votes."""
    park = founded(town)
    guest = park.one.guest()
    for text in (BENCH, "Spam", BENCH):
        assert park.two.propose(guest, text) == "ok"
    bench, spam = map(guest_text_id, (BENCH, "Spam"))
    assert park.one.texts() == {}
    assert park.one.ask("/votes", {"votes": [guest.vote(spam, AFFIRM)]}) == (
        200,
        {"gone": [spam.hex()]},
    )
    assert len(park.run("guests", "proposals").stdout.splitlines()) == 3

    assert "1 waiting" in park.run("guests", "decline", spam.hex()[:8]).stdout
    assert "0 waiting" in park.run("guests", "accept", bench.hex()[:8]).stdout
    assert park.run("guests", "accept", spam.hex(), check=False).returncode == 5
    assert park.two.vote(guest, bench, AFFIRM) == "ok"
    assert park.count() == (1, 1)

    park.run("circle", "hide", bench.hex())
    turnout = park.report()["turnout"]
    assert (turnout["texts"], turnout["hidden"], turnout["guest_votes"]) == (0, 1, 0)
    wait_until(lambda: park.one.texts() == park.two.texts() == {})
    park.run("circle", "unhide", bench.hex())
    assert park.count() == (1, 1)


def test_a_code_admits_one_guest(town):
    """Also if many try it at two processes; who came by the link is not counted."""
    park = founded(town)
    (bench,) = park.add(BENCH)
    early, late = park.one.guest(), park.one.guest()
    assert park.one.vote(early, bench, AFFIRM) == "ok"
    lines = park.run("guests", "codes", "3").stdout.splitlines()
    codes = [line.split()[0] for line in lines]
    park.run("guests", "open", "--access", "codes")
    wait_until(lambda: park.one.ask()[1]["access"] == "codes")

    assert park.one.vote(late, bench, AFFIRM) == "code_needed"
    assert park.one.vote(early, bench, DISSENT) == "code_needed"
    assert park.one.propose(late, "Swings") == "code_needed"
    assert park.one.use_code(late, "0000-0000-0000-0000") == "wrong_code"
    rivals = [(each, park.one.guest()) for each in (park.one, park.two) * 8]
    with ThreadPoolExecutor(len(rivals)) as pool:
        said = [*pool.map(lambda x: x[0].use_code(x[1], codes[0]), rivals)]
    assert sorted(said) == ["ok"] + ["used_code"] * 15
    winner = rivals[said.index("ok")][1]
    assert park.two.use_code(winner, codes[0].lower().replace("-", " ")) == "ok"
    assert park.two.use_code(winner, codes[1]) == "ok"
    assert park.two.vote(winner, bench, DISSENT) == "ok"

    report = park.report()
    turnout = report["turnout"]
    assert (report["access"], turnout["codes"]) == ("codes", 3)
    assert (turnout["guests"], turnout["uncounted_guests"]) == (1, 1)
    assert park.one.use_code(early, codes[1]) == "ok"
    assert park.count() == (2, 2)


def test_what_is_malformed_or_forged_is_refused(town):
    """Nothing of it is stored."""
    park = founded(town)
    (bench,) = park.add(BENCH)
    guest, other = park.one.guest(), park.one.guest()
    good = guest.vote(bench, AFFIRM)
    forged = good[:-128] + other.vote(bench, AFFIRM)[-128:]
    bodies = [
        b"",
        b"\xff",
        b"[" * 70_000,
        {"votes": []},
        {"votes": ["abc"]},
        {"votes": ["00"]},
        {"votes": [good] * 101},
        {"votes": [good, forged]},
        {"votes": [good, other.vote(bench, AFFIRM)]},
        {"votes": [SigningGuest(bytes(32)).vote(bench, AFFIRM)]},
    ]
    assert {park.one.outcome("/votes", each) for each in bodies} == {"invalid"}
    texts = ["", " ", "a\nb", "x" * 281, "a\u202eb", "e\u0301", "\0"]
    assert {park.one.propose(guest, each) for each in texts} == {"invalid_text"}
    stolen = {**guest.proposal("Mine"), "guest": other.public_key.hex()}
    assert park.one.outcome("/proposals", stolen) == "invalid"
    assert park.one.outcome("?limit=0") == "invalid"
    assert park.one.outcome("x") == RoundAt(park.one.url[:-22] + "A" * 22).outcome()
    assert park.count() == (0, 0)
    assert park.ask("GET", "guests/proposals") == {"items": []}
    said = [park.one.propose(guest, f"Idea {number}") for number in range(11)]
    assert said == ["ok"] * 10 + ["too_many_proposals"]


def tables(park):
    exported = park.founder.api.request("GET", f"/v1/circles/{park.name}/export")
    with zipfile.ZipFile(io.BytesIO(exported.content)) as archive:
        return {
            name: [*csv.reader(io.StringIO(archive.read(name).decode()))]
            for name in archive.namelist()
        }


@pytest.fixture(scope="module")
def voted(town):
    """Two camps of guests affirm a text from which a member dissents."""
    park, ben = founded(town), town[3]
    common, *others = park.add(FORMULA, *(f"Plan {number}" for number in range(9)))
    ticket = park.ask("POST", "invites", {})["ticket"]
    joining = {"ticket": ticket, "accepts_reader": True, "accepts_guests": True}
    ask(ben, "POST", "/v1/circles/join", joining)
    route, vote = f"/v1/circles/{park.name}", {"contribution": common.hex()}
    wait_until(lambda: ask(ben, "GET", f"{route}/round")["left"] == 10)
    ask(ben, "POST", f"{route}/votes", {**vote, "vote": "dissent"})
    guests, rng = [park.one.guest() for _ in range(40)], random.Random(1)
    for number, guest in enumerate(guests):
        stance = AFFIRM if number < 25 else DISSENT
        votes = [guest.vote(each, stance) for each in rng.sample(others, 8)]
        votes.append(guest.vote(common, AFFIRM))
        assert park.two.outcome("/votes", {"votes": votes}) == "ok"
    wait_until(lambda: park.report()["turnout"]["members"])
    return park, guests


def test_members_and_guests_are_counted_apart(town, voted):
    """Only founders get the report, until they make it public."""
    park, ben = voted[0], town[3]
    route, report = f"/v1/circles/{park.name}", park.report()

    assert report["turnout"]["sides"] == [
        {"members": 0, "guests": 25},
        {"members": 0, "guests": 15},
    ]
    (listed,) = report["common"]
    assert (listed["members"]["dissent"], listed["guests"]["affirm"]) == (1, 40)
    assert (listed["members_differ"], len(report["divided"])) == (True, 9)
    markdown = park.run("guests", "report").stdout
    assert "cannot stop one person from voting many times" in markdown
    assert "The members who voted see this differently" in markdown
    for path in ("guests", "guests/report", "guests/records", "export"):
        assert ben.api.request("GET", f"{route}/{path}").status == 409
    assert park.one.outcome("/report") == "private_report"
    park.run("guests", "report", "--public")
    wait_until(lambda: park.two.ask("/report") == (200, report))
    wait_until(lambda: ask(ben, "GET", route)["shows_guest_votes"])
    wait_until(lambda: park.one.outcome("/report") == "ok")
    assert ask(ben, "GET", f"{route}/guests/report") == report
    assert "40 / 0 / 0" in TODAY.run(ben.home, "circle", "contributions").stdout
    assert ben.api.request("GET", f"{route}/guests/records").status == 409


def test_a_list_is_published_in_one_step(town, tmp_path):
    """One bad line publishes nothing, and a second run only what is new."""
    park, file = founded(town), tmp_path / "list.txt"
    file.write_text(f"{BENCH}\n{'ä' * 150}\n", "utf-16")
    refused = park.run("circle", "post", str(file), "--yes", check=False)
    said = " ".join(refused.stderr.split())
    assert "statement 2" in said
    assert "150 characters, and a circle takes 140" in said
    for content in (BENCH, f"1. {BENCH}\n2. A pond"):
        file.write_text(content)
        done = park.run("circle", "post", str(file), "--yes")
        assert ("Published 1 post" in done.stdout, "relay" in done.stderr) == (
            True,
            True,
        )
    file.write_text("\n".join([BENCH, *map(str, range(201))]))
    refused = park.run("circle", "post", str(file), "--yes", check=False)
    assert "has 201 new statements, and 200 can" in " ".join(refused.stderr.split())
    known = [BENCH.replace(" ", "  ")] * 201
    assert park.ask("POST", "posts", {"texts": known})["texts"] == []
    assert sorted(each["text"] for each in park.report()["texts"]) == ["A pond", BENCH]


def test_a_report_may_be_larger_than_a_message(town):
    """It comes in pages."""
    park = founded(town)
    texts = {f"{number} {'x' * 270}" for number in range(600)}
    for text in texts:
        assert park.one.propose(park.one.guest(), text) == "ok"
    park.run("guests", "accept", "--all")
    assert {each["text"] for each in park.report()["texts"]} == texts


def test_verify_checks_the_signed_votes(town, voted, tmp_path):
    """It computes the relay's report, and refuses a false code and a forged vote."""
    park, ben = voted[0], town[3]
    report = park.report()
    wait_until(lambda: park.ask("GET", "report")["turnout"]["votes"])
    file = tmp_path / "records.jsonl"
    park.run("guests", "records", str(file))
    verified = TODAY.run(ben.home, "verify", "--report", str(file))
    assert json.loads(verified.stdout)["guest_report"] == report
    former = TODAY.run(ben.home, "verify", "--report", "--method=1", str(file))
    assert json.loads(former.stdout)["guest_report"]["method"] == 1
    *lines, last = file.read_text().splitlines()
    file.write_text("\n".join([*lines, last.replace("false", "true")]))
    claimed = TODAY.run(ben.home, "verify", "--report", str(file), check=False)
    assert "more guests have used a code than the founders have made" in claimed.stderr
    item = bytearray.fromhex(json.loads(last)["guest_vote"])
    item[-1] ^= 1
    file.write_text("\n".join([*lines, json.dumps({"guest_vote": item.hex()})]))
    refused = TODAY.run(ben.home, "verify", "--report", str(file), check=False)
    assert f"line {len(lines) + 1}: its vote was not signed" in refused.stderr


def test_the_export_names_no_guest(voted):
    """It has all votes, and no formula."""
    park, guests = voted

    exported = tables(park)
    assert len(exported["votes.csv"]) == 1 + 40 * 9 + 1
    assert f"'{FORMULA}" in {row[7] for row in exported["comments.csv"]}
    assert not any(each.public_key.hex()[:8] in str(exported) for each in guests)


def test_acknowledged_votes_outlast_a_kill_and_a_restore():
    """A round that is closed while the relay is down says so, and closes later."""
    with (
        relays(1, "--open-circles") as (relay,),
        scratch_folder() as folder,
        ExitStack() as ending,
    ):
        TODAY.init(folder / "ada")
        ada = TODAY.serve(ending, folder / "ada")
        park = founded((relay, relay, ada, None))
        (bench,) = park.add(BENCH)
        for _ in range(5):
            assert park.one.vote(park.one.guest(), bench, AFFIRM) == "ok"
        relay.kill_database()
        relay.kill()

        closing = park.run("guests", "close", check=False)
        assert (closing.returncode, "Not in effect yet" in closing.stderr) == (1, True)
        assert "relay" in park.run("guests", "report", check=False).stderr
        relay.start("--open-circles")
        report = park.report()
        assert (report["is_open"], report["turnout"]["guests"]) == (False, 5)

        backup = str(relay.folder.with_name("backup"))
        assert relay.run("backup", backup).returncode == 0
        relay.stop()
        assert relay.run("restore", backup, "--replace").returncode == 0
        relay.start("--open-circles")
        assert park.report() == report
        assert park.one.outcome() == "ok"


def test_browsers_use_up_no_file_descriptors():
    """The relay raises its soft limit, so a device can still connect."""
    limited = Program(("sh", "-c", 'ulimit -Sn 128; exec "$@"', "-", *TODAY.command))
    with scratch_folder() as folder, ExitStack() as ending:
        relay = limited.relay(ending, folder / "relay")
        for _ in range(200):
            ending.enter_context(socket.create_connection(("127.0.0.1", relay.port)))

        with urlopen(f"http://{relay.name}/healthz", timeout=30) as answer:
            assert answer.status == 200


def test_a_circle_without_guests_gets_none(town):
    """Its members were not told; it can still export its votes."""
    relay, _, ada, _ = town
    ask(ada, "POST", "/v1/circles", {"name": "plain", "open_at": relay.invitation})

    refused = ada.api.request("PUT", "/v1/circles/plain/guests", {"is_open": True})

    assert (refused.status, refused.document["code"]) == (409, "guests.not_founded_so")
    assert ["voters", "0"] in tables(Round("plain", ada, None, None))["summary.csv"]
