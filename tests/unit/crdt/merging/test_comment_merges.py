"""Comments and replies that were written apart."""

import pytest

from crdt.merging.text_merge import merge_texts

PARAGRAPH = "The threshold is 0.5 for all runs.\n"
TITLE = "\n> [!comment] “threshold”\n"
OTHER_TITLE = "\n> [!comment] “all runs”\n"
ANA = "> - **Ana** (2027-01-08): Is this right, @Ben?\n"
BEN = "> - **Ben** (2027-01-09): Yes.\n"
CEM = "> - **Cem** (2027-01-09): Yes.\n"
ASKED = TITLE + ANA
OTHER = OTHER_TITLE + CEM


def in_prose(comments):
    return f"# Plan\n\n{PARAGRAPH}{comments}\nThe next paragraph.\n"


def at_the_end(comments):
    return f"# Plan\n\n{PARAGRAPH}{comments}".removesuffix("\n")


def in_a_list(comments):
    return f"- First\n- {PARAGRAPH}{comments.replace('\n>', '\n  >')}- Last\n"


def with_cr_lf(comments):
    return in_prose(comments).replace("\n", "\r\n")


everywhere = pytest.mark.parametrize(
    "note", [in_prose, at_the_end, in_a_list, with_cr_lf]
)


@everywhere
@pytest.mark.parametrize(
    ("base", "one", "two", "wanted"),
    [
        pytest.param(
            ASKED,
            ASKED + BEN,
            ASKED + CEM,
            {ASKED + BEN + CEM, ASKED + CEM + BEN},
            id="two replies",
        ),
        pytest.param(
            "", ASKED, OTHER, {ASKED + OTHER, OTHER + ASKED}, id="two comments"
        ),
        pytest.param(
            "",
            ASKED,
            TITLE + CEM,
            {ASKED + CEM, TITLE + CEM + ANA},
            id="two comments on the same words",
        ),
        pytest.param(
            ASKED,
            ASKED + BEN,
            ASKED + OTHER,
            {ASKED + BEN + OTHER},
            id="a reply and a comment",
        ),
        pytest.param(
            ASKED + OTHER,
            ASKED + BEN + OTHER,
            ASKED + OTHER + BEN,
            {ASKED + BEN + OTHER + BEN},
            id="equal replies to two comments",
        ),
        pytest.param(ASKED, "", ASKED + OTHER, {OTHER}, id="resolve and a comment"),
        pytest.param(
            ASKED + OTHER,
            ASKED,
            ASKED + BEN + OTHER,
            {ASKED + BEN},
            id="resolve and a reply to another comment",
        ),
        pytest.param(ASKED + OTHER, ASKED, OTHER, {""}, id="each resolves one"),
    ],
)
def test_comments_merge_without_a_conflict(note, base, one, two, wanted):
    """Each reply is there once, in its comment, whichever side comes first."""
    for sides in ((one, two), (two, one)):
        merged = merge_texts(note(base), *map(note, sides))
        assert merged.text in {*map(note, wanted)}
        assert not merged.conflicts


@everywhere
def test_a_comment_follows_an_edited_paragraph(note):
    """The paragraph is not doubled, as it would be by a comment within it."""
    edited = note("").replace("0.5", "0.2")
    for sides in ((edited, note(ASKED)), (note(ASKED), edited)):
        merged = merge_texts(note(""), *sides)
        assert merged.text == note(ASKED).replace("0.5", "0.2")
        assert not merged.conflicts


@everywhere
def test_a_reply_outlasts_a_resolve(note):
    """It stays in its callout, so outsiders do not get it, and a conflict says so."""
    for sides in (("", ASKED + BEN), (ASKED + BEN, "")):
        merged = merge_texts(note(ASKED), *map(note, sides))
        assert merged.text == note(TITLE + BEN)
        (conflict,) = merged.conflicts
        assert sorted("Ben" in each for each in conflict.sides) == [False, True]
