"""Notes become titles, excerpts, parents and links; private notes stay out of them."""

import pytest

from daemon.circles.publishing.heading_references import (
    NOTE_BYTES,
    heading_reference,
    note_of_heading,
)
from daemon.circles.publishing.note_drafts import draft_of, offered_posts
from daemon.circles.publishing.note_parts import (
    PostableNote,
    PostSource,
    folder_notes,
    headings_of,
    whole_note,
)
from daemon.circles.publishing.saved_notes import new_text


def resolve(_, link):
    return link.target if link.target in {"Secret plan", "Paging"} else None


def offered(parts, posted=None):
    rows = offered_posts(parts, resolve, posted or {}, {})
    return {each.draft.title: each for each in rows}


@pytest.mark.parametrize(
    "link",
    [
        "[[Secret plan]]",
        "[[Secret plan#Part]]",
        "[[Secret plan|my secret plan]]",
        "[Secret plan](%53ecret%20plan.md)",
        "![[Secret plan]]",
        "[Secret plan](Secret%20plan.md)",
        "[Secret plan](<Secret plan.md>)",
        '[Secret plan](Secret%20plan.md "a title")',
    ],
)
def test_a_private_note_is_not_named(link):
    """However the link is written; it is neither a link nor the parent.

    A name without a note may be that of an ignored, deleted or erased one.
    """
    body = f"All of this follows from {link}, [[Paging]] and [[Unwritten]]."
    note = PostableNote("a", "A", body, parents=["Secret plan"], linked=["Secret plan"])

    draft = draft_of(whole_note(note), {PostSource("Paging")}, resolve)

    assert "secret" not in draft.excerpt.lower()
    assert draft.excerpt.endswith("Paging and ….")
    assert (draft.parent, draft.links) == (None, [PostSource("Paging")])


def test_a_picture_in_the_text_is_no_prose():
    """Its bytes look like words."""
    body = f"![](data:image/png;base64,{'iVBOR/w0KG+' * 9000})\nAll nodes vote first."
    draft = draft_of(whole_note(PostableNote("a", "A", body)), (), resolve)
    assert draft.excerpt == "[…]\nAll nodes vote first."


def test_which_headings_start_unticked():
    """The parent of a heading is the nearest one that is ticked, or else its note."""
    body = (
        "# Storage **engines** #db\n## Indexes\n### Hash indexes %%todo%%\n"
        "## Pros and cons\n## Pros and cons\n## See [[Secret plan]]\n"
        "```\n# a comment in code\n```\n%%\n# kept to myself\n%%\n"
        f"## Chapter 2\n## 分布式系统的挑战\n## {'long ' * 60}end\n"
    )
    parts = headings_of(PostableNote("book", "Book", body))

    rows = offered(parts, {PostSource("book"): "Book"})

    assert {title[:18]: each.reason for title, each in rows.items()} == {
        "Storage engines": None,
        "Indexes": "single_word",
        "Hash indexes": None,
        "Pros and cons": "repeated",
        "See Secret plan": "names_note",
        "Chapter 2": "says_nothing",
        "分布式系统的挑战": None,
        "long long long lon": "too_long",
    }
    assert rows["Hash indexes"].draft.parent == PostSource("book", "Storage engines")
    assert rows["Storage engines"].draft.parent == PostSource("book")


@pytest.mark.parametrize(
    ("path", "body", "reason"),
    [
        ("90 Templates/Paper.md", "", "template"),
        ("Paper.md", "# {{title}}", "template"),
        ("Paper.md", "<% tp.date.now() %>", "template"),
        ("C++ templates/Paper.md", "```\n{{title}}\n```", None),
        ("Paper.md", "# Paper\n#todo\n## Method\n![[a.png]]", "empty"),
        ("", "", None),
        ("Paper.md", new_text(bytes(32), "Study", [], "topic"), "saved_topic"),
    ],
)
def test_which_notes_start_unticked(path, body, reason):
    """A note about templates is none, and a node without a file is a statement."""
    part = whole_note(PostableNote("a", "Paper", body, path))
    assert offered([part])["Paper"].reason == reason


def test_a_folder_note_is_not_its_own_parent():
    """Its parent is the note of the folder above."""
    assert "CS/OS/OS.md" in folder_notes("CS/OS/Paging.md")
    assert folder_notes("CS/OS/OS.md") == folder_notes("CS/Compilers.md")
    assert folder_notes("Paging.md") == []


def test_only_its_author_finds_the_note_of_a_heading():
    """Two headings of one note have nothing in common for others."""
    secret, note = b"s" * 32, bytes(range(16))
    first, second = (heading_reference(secret, note, each) for each in "ab")

    assert note_of_heading(secret, first) == note[:NOTE_BYTES]
    assert note_of_heading(secret, note) is None
    assert note_of_heading(b"t" * 32, first) is None
    assert sum(a == b for a, b in zip(first, second, strict=True)) <= 1


@pytest.mark.parametrize(
    ("title", "body"),
    [
        ("Save the #mill", ""),
        ("List<T>", "Text"),
        ("std::vector", "Text"),
        ("a[i]", "Text"),
    ],
)
def test_a_title_that_hides_nothing_stays(title, body):
    """Another title would cost its post the votes."""
    assert whole_note(PostableNote("a", title, body)).title == title
