"""Three real daemons read and vote on all that was told, and make one report."""

import json
import os
import select
import subprocess

import pytest
from markdown_it import MarkdownIt

from tests.support.daemons.circle import PROGRAM, circle_of
from tests.support.daemons.daemons import environment, wait_until
from tests.support.daemons.forked_program import run_forked
from tests.support.replicas.replicas import scratch_folder

HOSTILE = "<b>Ducks</b> *first* [x](http://example.org) `now` &amp; | #1"
ALONE = "Straße closed on Sundays"


@pytest.fixture(scope="module")
def circle():
    """Three persons tell one thought that resonates, and two that do not."""
    with scratch_folder() as folder, circle_of(folder, "ada", "ben", "cleo") as found:
        for number, word in enumerate(("should", "could", "never")):
            found.publish(number, "mill", f"The old mill {word} become a place for all")
        found.publish(0, "ducks", HOSTILE)
        found.publish(1, "street", ALONE)
        wait_until(lambda: all(len(found.texts(each)) == 5 for each in range(3)))
        found.wait_for_one_result()
        yield found


def run(circle, number, *arguments, typed="", status=0):
    """Run a command as one of the persons; return what it printed."""
    home = str(circle.members[number].home)
    ran = run_forked([*PROGRAM, "--home", home, *arguments], environment(), typed)
    assert ran.returncode == status, ran.stderr
    return ran.stdout if status == 0 else ran.stderr


def told(circle, number, words):
    """Return the one contribution that has some words."""
    (found,) = circle.get(number, "contributions", mine="false", q=words)["items"]
    return found


def test_nothing_is_claimed_before_a_vote(circle):
    """Though three thoughts resonate."""
    said = run(circle, 0, "circle", "report")

    assert "3 people published 5 posts. 0 members cast 0 votes." in said
    assert said.count("Nothing yet.") == 3
    assert "3 people posted about it. Members on this post: no votes yet." in said


def test_a_text_in_no_node_is_found_and_voted_on(circle):
    """By the first digits of its id; a vote can be changed and taken back."""
    (row,) = run(
        circle, 2, "circle", "contributions", "--search", "STRASSE"
    ).splitlines()[1:]
    short = row.split()[0]

    assert "0 for, 0 against, 1 passed." in run(circle, 2, "vote", short, "pass")
    assert "0 for, 1 against, 0 passed." in run(circle, 2, "vote", short, "dissent")
    wait_until(lambda: told(circle, 0, ALONE)["votes"]["dissent"] == 1)
    assert [told(circle, each, ALONE)["vote"] for each in (0, 2)] == [None, "dissent"]
    assert "Members: no votes yet." in run(circle, 2, "vote", short, "withdraw")
    assert "no such post" in run(circle, 2, "vote", "0" * 12, "affirm", status=5)


def test_a_round_asks_for_each_text_once(circle):
    """The label comes first, and a vote on it counts for its node."""
    (node,) = circle.get(0, "consensus")["items"]
    assert circle.get(0, "round")["items"][0]["text"] == node["label"]

    assert "1 vote cast, 4 left." in run(circle, 0, "circle", "round", typed="x\nd\n")
    assert circle.get(0, "consensus")["items"][0]["vote"] == "dissent"
    for number, left in enumerate((4, 5, 5)):
        said = run(circle, number, "circle", "round", typed="a\n" * 9)
        assert f"{left} votes cast, 0 left." in said
    wait_until(lambda: circle.get(0, "report")["turnout"]["votes"] == 15)
    (node,) = circle.get(0, "consensus")["items"]
    assert (node["affirm"], node["dissent"]) == (2, 1)


def test_all_make_one_report_which_anybody_can_verify(circle):
    """From the records alone."""
    wait_until(lambda: len({circle.get(n, "report")["hash"] for n in range(3)}) == 1)
    records = run(circle, 1, "circle", "records")

    verified = json.loads(run(circle, 2, "verify", "--report", "-", typed=records))

    assert verified["report"] == circle.get(0, "report")
    assert verified["result_hash"] == circle.get(0, "consensus")["result_hash"]
    verdicts = [each["verdict"] for each in verified["report"]["texts"]]
    assert verdicts == ["common"] * 4 + ["too_few"]  # two against one shows nothing


def test_a_text_stays_text_in_markdown(circle):
    """As a parser of Markdown reads the report."""
    tokens = MarkdownIt().enable("table").parse(run(circle, 0, "circle", "report"))

    line, cell = (each for each in tokens if "Ducks" in each.content)
    assert [(e.type, e.content.strip("“”")) for e in cell.children] == [
        ("text", HOSTILE)
    ]
    assert {each.type for each in line.children} == {"text", "hardbreak"}
    assert line.children[0].content == f"“{HOSTILE}”"


def test_a_changed_text_begins_without_votes(circle):
    """Nobody has agreed with the new words."""
    api = circle.members[1].api
    api.put_node("street", "Straße open on Sundays")

    assert api.request("PUT", f"{circle.route}/contributions/street").status in (
        200,
        201,
    )

    assert not any(told(circle, 1, "Sundays")["votes"].values())


def test_an_author_at_a_terminal_is_asked_about_the_label(circle):
    """After their thought has entered a node on which they have not voted."""
    member, said = circle.members[2], "The old mill shall become a place for all"
    (node,) = circle.get(2, "consensus")["items"]
    run(circle, 2, "vote", node["key"], "withdraw")
    member.api.put_node("again", said)
    typing, terminal = os.openpty()
    with subprocess.Popen(
        [*PROGRAM, "--home", str(member.home), "publish", "again"],
        env=environment(),
        stdin=terminal,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
    ) as process:
        printed = b""
        for question, answer in ((b"Publish it?", b"y\n"), (b"[d]isagree", b"d\n")):
            while question not in printed:
                if not select.select([process.stdout], [], [], 60)[0]:
                    process.kill()  # it asks something else, and would wait forever
                printed += (more := process.stdout.read1())
                assert more, printed
            os.write(typing, answer)
    os.close(typing)
    os.close(terminal)

    (node,) = circle.get(2, "consensus")["items"]
    assert node["label"] in printed.decode().partition("Do you agree with this?")[2]
    assert (process.returncode, node["vote"]) == (0, "dissent")
