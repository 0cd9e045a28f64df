"""A founder asks a question and hides a text; members' daemons and a relay agree."""

import json
import time
from contextlib import ExitStack
from urllib.request import Request, urlopen

from markdown_it import MarkdownIt

from relay.graphql.serving import PATH
from relay.server.open_web import QUESTIONS_PER_SECOND
from tests.support.daemons.circle import PROGRAM, VARIABLES, Circle
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Daemon, environment, make_home, wait_until
from tests.support.daemons.device_groups import start
from tests.support.relay.running import relays
from tests.support.replicas.replicas import scratch_folder

NAMES = ("ada", "ben", "cleo")
QUESTION = "What should become of the *mill*?"
DESCRIPTION = "It stands still.\r\n1. <b>Why</b>\r\n---\r\n# Now"
HASHES = "query ($id: ID!) { circle(id: $id) { resultHash report { hash } } }"


def at_relay(relay, circle):
    """Return the hashes of result and report at the relay."""
    content = json.dumps({"query": HASHES, "variables": {"id": circle.id}}).encode()
    headers = {"Content-Type": "application/json"}
    request = Request(f"http://127.0.0.1:{relay.port}{PATH}", content, headers)
    time.sleep(1 / QUESTIONS_PER_SECOND)  # the relay's rate limit
    with urlopen(request, timeout=60) as answer:
        found = json.load(answer)["data"]["circle"]
    return found["resultHash"], found["report"]["hash"]


def agreed(circle, relay, **turnout):
    """Return the hashes when all have the same, with these counts in the report."""

    def hashes(number):
        result = circle.get(number, "consensus")["result_hash"]
        return result, circle.get(number, "report")["hash"]

    wait_until(
        lambda: (
            turnout.items() <= circle.get(0, "report")["turnout"].items()
            and len({*map(hashes, range(3)), at_relay(relay, circle)}) == 1
        )
    )
    command = CommandLine(circle.members[1].home)
    records = command.run("circle", "records").stdout
    verified = json.loads(command.run("verify", "--report", "-", input=records).stdout)
    assert (verified["result_hash"], verified["report"]["hash"]) == hashes(0)
    wait_until(lambda: all(circle.get(number)["in_step"] for number in range(3)))
    return hashes(0)


def founded(ending, folder, relay):
    """Return a circle with guests, which Ben and Cleo have joined after a warning."""
    daemons = []
    for name in NAMES:
        make_home(folder / name)
        daemon = Daemon(
            folder / name, variables=environment(**VARIABLES), program=PROGRAM
        )
        ending.callback(lambda daemon=daemon: daemon.process and daemon.kill())
        daemons.append(start(daemon))
    ada, *others = (CommandLine(each.home) for each in daemons)
    asked = "--question", QUESTION, "--description", DESCRIPTION
    assert "needs the address" in ada.run("circle", "found", "mill", "--guests").stderr
    made = ada.json(
        "circle", "found", "mill", "--open-at", relay.invitation, "--guests", *asked
    )
    ticket = ada.json("circle", "invite", "--uses", "2")["ticket"]
    for each in others:
        warned = each.run("circle", "join", ticket, "--accept-open", "--accept-map")
        assert "anybody with a link" in " ".join(warned.stderr.split())
        assert "--accept-guests" in warned.stderr
        assert each.json("circle", "join", ticket, "--accept-guests")["has_guests"]
    return Circle(made["id"], daemons)


def hand_over(circle, relay, text):
    """Ada hides a text, opens a round and leaves. Her own text keeps its vote, and the
    hidden one stays hidden under a new title.
    """
    ada, ben, cleo = (CommandLine(each.home) for each in circle.members)
    ada.run("circle", "hide", text["id"])
    circle.members[0].api.request("PUT", f"{circle.route}/guests", {"is_open": True})
    ada.json("circle", "make-admin", circle.get(2)["me"], "--yes")
    ada.json("circle", "leave", "--yes")
    circle.members[0] = circle.members[2]
    circle.members[1].api.put_node("mill", "The old mill must go")
    ben.json("publish", "mill", "--yes")
    wait_until(lambda: circle.get(0)["counts"]["members"] == 2)
    wait_until(
        lambda: "must go" in cleo.run("circle", "contributions", "--hidden").stdout
    )
    agreed(circle, relay, hidden=1, texts=2, votes=2)
    assert (circle.get(0)["is_admin"], circle.get(0)["question"]) == (
        True,
        QUESTION,
    )


def test_all_agree_before_and_after_hiding():
    """The text leaves the consensus and all lists, and comes back with its votes."""
    with (
        scratch_folder() as folder,
        relays(1, "--open-circles") as (relay,),
        ExitStack() as ending,
    ):
        circle = founded(ending, folder, relay)
        ada, ben, cleo = (CommandLine(each.home) for each in circle.members)
        for number, word in enumerate(("should", "could", "never")):
            circle.publish(
                number, "mill", f"The old mill {word} become a place for all"
            )
        agreed(circle, relay, texts=3, topics=1)
        (text,) = circle.get(1, "contributions")["items"]
        voted = cleo.run("circle", "round", input="a\n" * 3)
        assert QUESTION in voted.stderr
        assert QUESTION in ben.run("publish", "mill", input="n\n").stderr
        before = agreed(circle, relay, votes=3)

        assert "Only a founder" in ben.run("circle", "hide", text["id"]).stderr
        assert "Only a founder" in ben.run("circle", "question", "Why?").stderr
        assert text["text"] in ada.run("circle", "hide", text["id"][:12]).stdout
        hidden = agreed(circle, relay, hidden=1, texts=2, votes=2, topics=0)

        assert not {*hidden} & {*before}
        for part in ("round", "report", "consensus"):
            assert text["text"] not in json.dumps(circle.get(0, part))
        assert text["text"] not in circle.texts(2)
        assert "no such" in cleo.run("vote", text["id"], "pass").stderr
        assert circle.get(1, "contributions")["items"][0]["hidden"]
        assert "1 post, 1 yours" in ben.run("circle", "show").stdout
        listed = (
            x.run("circle", "contributions", "--hidden") for x in (ada, ben, cleo)
        )
        assert [text["text"] in each.stdout for each in listed] == [True, True, False]
        report = cleo.run("circle", "report").stdout
        assert "A founder has hidden 1 more text." in report
        shown = MarkdownIt().render(report)
        assert QUESTION in shown
        assert (
            "still.<br />\n1. &lt;b&gt;Why&lt;/b&gt;<br />\n---<br />\n# Now" in shown
        )

        ada.run("circle", "unhide", text["id"][:12])
        assert agreed(circle, relay, hidden=0) == before

        changed = ada.json("circle", "question", "--description", "")
        assert (changed["question"], changed["description"]) == (QUESTION, "")
        assert agreed(circle, relay)[1] != before[1]

        hand_over(circle, relay, text)
