"""Which lines of a note address a member."""

import pytest

from daemon.formats.markdown.mentions import MentionFinder

ASKED = "> [!comment] “0.5”\n> - **Ana** (2027-01-08): Why?\n"


@pytest.mark.parametrize(
    ("text", "kinds"),
    [
        ("Ask @ana.", ["mention"]),
        ("Ask @Ana Maria, @Anatol, or ben@ana.example.", []),
        ("> [!comment] “ask \\@Ana”\n> - **Ben**: Who?", []),
        (ASKED, []),
        (f"{ASKED}> - **Ben** (2027-01-09): Because.", ["reply"]),
        (f"{ASKED}> - because".replace("> ", "  > "), ["reply"]),
        ("- > [!comment|x]\n  > - **Ana**: One.\n  > - Two.", ["reply"]),
        (f"{ASKED}\n> - A quoted list.", []),
        (f"{ASKED}> [!comment]\n> - **Ben**: Another matter.", []),
        ("> [!note]\n> - **Ana**: One.\n> - **Ben**: Two.", []),
    ],
)
def test_a_line_addresses_a_member(text, kinds):
    """A reply follows their item in the same comment."""
    found = MentionFinder("Ana", ["Ben", "Ana Maria"]).lines_in(text)
    assert [*found.values()] == kinds


def test_a_name_may_have_markup():
    """The web app escapes it."""
    found = MentionFinder("*A* (b)", []).lines_in("Ask @\\*A\\* (b) now.")
    assert [*found.values()] == ["mention"]
