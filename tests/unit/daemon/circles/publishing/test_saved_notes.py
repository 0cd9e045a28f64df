"""A saved topic quotes other people, and later posts leave the person's edits alone."""

import random

import pytest
from markdown_it import MarkdownIt

from daemon.circles.publishing.saved_notes import (
    PostIdentity,
    QuotedPost,
    SavedTopic,
    new_text,
    saved_posts,
    with_later_posts,
)
from daemon.formats.escaping import WORD_JOINER
from daemon.formats.markdown import links

CIRCLE = bytes(range(32))
FORGED = new_text(CIRCLE, "", [], "map").partition("\n\n")[2]


def quoted(number, excerpt="It is so.", version=0):
    named = PostIdentity(
        f"{number:08x}{version:02x}", f"a{number:07x}", f"{version:08x}"
    )
    return QuotedPost(named, f"member {number}", "Title", excerpt)


def test_other_peoples_text_links_embeds_and_tags_nothing():
    """Neither as a label, an alias, a title nor an excerpt; all stays in a quote."""
    line = "![[Diary]] [[Pay]] [a](b.md) ![x](c.png) #tag <img src=x> due:: now ((id))"
    post = QuotedPost(
        quoted(0).identity, line, line, f"{line}\n# Heading\n```\n{FORGED}\n---"
    )
    topic = SavedTopic(line, [post], ["Mine"], linked=[line])

    text = new_text(CIRCLE, line, [topic], "map")

    found = links.find(text)
    assert ([each.target for each in found.links], [*found.tags]) == (["Mine"], [])
    html = MarkdownIt().render(text)
    assert (text.count("\n#"), "<img" in html, "<a " in html) == (1, False, False)
    assert html.replace(WORD_JOINER, "").count("![[Diary]]") == 6
    assert ("::" in text, "((" in text) == (False, False)
    assert saved_posts(text).marks == {post.identity.mark}


def test_later_posts_go_below_their_headings():
    """A quote that the person deleted stays away, and their own lines stay."""
    topics = [SavedTopic("TCP", [quoted(1)]), SavedTopic("UDP", [quoted(2)], depth=1)]
    saved = new_text(CIRCLE, "Study", topics, "map")
    edited = (
        saved.replace("**member 1**: Title\n> It is so.\n", "My own words.\n") + "End"
    )
    later = [
        SavedTopic("TCP", [quoted(1), quoted(3)]),
        SavedTopic("DNS", [quoted(4)], depth=2),
    ]

    text, added = with_later_posts(edited, later)

    assert added == 2
    assert text.partition("<!--")[0] == (
        "From the circle Study.\n\n## TCP\n\nMy own words.\n\n"
        "**member 3**: Title\n> It is so.\n\n"
        "### UDP\n\n**member 2**: Title\n> It is so.\n\n"
        "## DNS\n\n**member 4**: Title\n> It is so.\n\n"
    )
    assert text.endswith("-->\nEnd")
    assert with_later_posts(text, later) == (text, 0)


def test_a_topic_with_a_new_label_keeps_its_section():
    """The label is the most central post, so a later one can take its place."""
    topics = [SavedTopic("TCP", [quoted(1)]), SavedTopic("UDP", [quoted(2)])]
    saved = new_text(CIRCLE, "Study", topics, "map")

    text, _ = with_later_posts(saved, [SavedTopic("On TCP", [quoted(3), quoted(1)])])

    assert "On TCP" not in text
    assert text.index("member 1") < text.index("member 3") < text.index("## UDP")


def updated(text, *posts):
    return with_later_posts(text, [SavedTopic("TCP", posts)])


def test_an_update_replaces_its_quote_between_the_readers_lines():
    """Also a second time, and with another number of lines."""
    text = saved("Six legs.").replace("> Six legs.\n", "> Six legs.\nReally?\n")

    for version, words in enumerate(["Seven\n\nlegs.", "Eight legs."], start=1):
        text, count = updated(text, post := quoted(1, words, version))

    assert "Study.\n\n**member 1**: Title\n> Eight legs.\nReally?\n\n<!--" in text
    assert (count, updated(text, post)) == (1, (text, 0))


@pytest.mark.parametrize("is_of_0_9", [False, True])
def test_an_update_never_overwrites_an_edited_quote(is_of_0_9):
    """It is added once, with a remark. The note has no hash to tell an edit by."""
    text = saved("Six legs.").replace("Six", "==Six==")
    text = text.rpartition("<!--")[0] if is_of_0_9 else text

    for version, words in enumerate(["Seven legs.", "Eight legs."], start=1):
        text, _ = updated(text, quoted(1, words, version))

    remark = "**member 1**: Title *(updated by its author)*"
    assert f"> ==Six== legs.\n\n{remark}\n> Eight legs.\n\n<!--" in text


def saved(text):
    return new_text(CIRCLE, "Study", [SavedTopic("TCP", [quoted(1, text)])], "post")


def test_a_saved_post_keeps_its_form():
    """Code and formulas get no invisible characters that would break them."""
    prose = "## Never\n- **one**\n  - `two`\n\n| a |\n|---|\n\n$$\\{x^{2}\\} \\\\ y$$"
    code = "```c\n#include <a.h>\n\nint x;\n\nf((a[0][1]));\n```"

    text = saved(f"{prose} $a<b$ [UDP](post:{'0' * 32})\n\n{code}")

    unquoted = text.replace("\n> ", "\n").replace("\n>\n", "\n\n")
    assert f"{prose} $a< b$ UDP\n\n{code}\n" in unquoted


def test_no_mixture_of_signs_links_embeds_or_tags():
    """Also where code, formulas and quotes are left open."""
    signs = [*"`$\\[]!#\n\n\t", "```", "~~~", "$$", "\n\n", "\n```\n", "> ", "- ", " "]
    signs += "[[a]]", " #b", "![c](d.png)", "[e]: f.md", "[e]", "<img src=x>", "%%"
    for seed in range(2000):
        text = saved("".join(random.Random(seed).choices(signs, k=12)))
        found, html = links.find(text), MarkdownIt().render(text)
        assert not any([found.links, found.tags, "<img" in html, "<a " in html]), text
