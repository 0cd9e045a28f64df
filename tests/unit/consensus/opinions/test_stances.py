"""Votes on single contributions are ordinary records, and the order of a round."""

import pytest

from consensus.opinions.report import ToldText
from consensus.opinions.rounds import round_of
from consensus.opinions.stances import Stance, stances_of, written
from consensus.records.agreement import VoteCount, tally, votes_by_node
from consensus.records.vote import Choice, cast_vote
from tests.support.circles.contributions import CIRCLE, author
from tests.support.circles.opinions import text_id, voted

TEXT = text_id(0)
NODE = [text_id(each) for each in range(8)]
PLACE = dict.fromkeys(NODE, b"node")


@pytest.mark.parametrize("stance", [*Stance, None])
def test_a_vote_on_a_text_counts_for_no_node(stance):
    """Who dissents from "must not" has said nothing of the node's label."""
    vote = voted("ada", TEXT, stance)

    assert stances_of([vote], NODE) == ({TEXT: {vote.author: stance}} if stance else {})
    assert votes_by_node([vote], PLACE, NODE) == {}
    assert stances_of([vote], ()) == {}


@pytest.mark.parametrize(
    ("stance", "count"),
    [("affirm", VoteCount(1, 0)), ("dissent", VoteCount(0, 1)), ("pass", VoteCount())],
)
def test_a_vote_on_a_label_counts_for_its_node(stance, count):
    """One record says both."""
    names, choice = written(Stance(stance), NODE)
    vote = cast_vote(CIRCLE, author("ada"), TEXT, 1, choice, names=names)

    assert stances_of([vote], NODE) == {TEXT: {vote.author: stance}}
    assert tally(votes_by_node([vote], PLACE, NODE)[b"node"]) == count


def test_a_vote_on_a_label_ends_with_that_text():
    """The node's other posts do not carry it on, and no earlier vote returns."""
    names, choice = written(Stance.AFFIRM, NODE)
    votes = [
        cast_vote(CIRCLE, author("ada"), key, sequence, choice, names=names)
        for sequence, key in enumerate((NODE[1], TEXT))
    ]

    for order in (votes, votes[::-1]):
        assert votes_by_node(order, PLACE, NODE[1:]) == {b"node": {}}


def test_posts_of_one_title_with_excerpts_are_each_asked():
    """A vote on one says nothing of the other, nor of the title alone."""
    texts = {each: ToldText(each, b"", "Our house") for each in NODE[:4]}
    stances = stances_of([voted("ada", TEXT, Stance.AFFIRM)], texts)

    asked = round_of(author("ada"), texts, stances, {}, NODE[:2])

    assert sorted(asked) == sorted([NODE[1], min(NODE[2:4])])


@pytest.mark.parametrize("choice", Choice)
def test_a_vote_without_a_mark_says_nothing_of_a_text(choice):
    """Nobody knows which label its author saw."""
    vote = cast_vote(CIRCLE, author("ada"), TEXT, 1, choice, names=NODE)

    assert stances_of([vote], NODE) == {}


def test_a_round_begins_where_a_vote_tells_most():
    """A label, a begun text, a contested one, a new one; last what is settled."""
    said = {
        "label": "",
        "begun": "a",
        "contested": "aadd",
        "new": "",
        "settled": "a" * 9,
        "unclear": "p" * 12,
    }
    texts = {text_id(name): ToldText(text_id(name), b"", name) for name in said}
    stances = {"a": Stance.AFFIRM, "d": Stance.DISSENT, "p": Stance.PASS}
    votes = [
        voted(who, text_id(name), stances[letter])
        for name, letters in said.items()
        for who, letter in enumerate(letters)
    ]

    def order(who):
        people = {text_id("label"): 5}
        found = round_of(author(who), texts, stances_of(votes, texts), people)
        return [texts[each].text for each in found]

    texts[text_id("twin")] = ToldText(text_id("twin"), b"", "begun")
    assert order("newcomer") == [*said]
    assert order(0) == ["label", "new"]
