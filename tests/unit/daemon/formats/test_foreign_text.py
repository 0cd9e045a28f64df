"""Other people's text is no command of a plugin, wherever the daemon writes it."""

import html
import re

import pytest
from hypothesis import example, given
from hypothesis import strategies as st
from markdown_it import MarkdownIt

from daemon.circles.publishing.kept_nodes import ConsensusSummary, add_command
from daemon.circles.publishing.saved_notes import (
    PostIdentity,
    QuotedPost,
    SavedTopic,
    new_text,
)
from daemon.formats.escaping import WORD_JOINER, escaped_foreign
from daemon.notes.folders.status_note import ListedConflict, ListedProblem, status_text

PARTS = [
    *"<%>+:()[]{}`~=$\\&;* \n",
    *("<%", "%>", "%%", "::", "&lt;", "&#37;", "&colon;", "<code>", "<!---->"),
    *("```", "~~~", "dataviewjs", "$=", "https://a.org/", "www.a.org", "key"),
]
TEXTS = st.lists(st.sampled_from(PARTS), min_size=1, max_size=8).map("".join)
CIRCLE = bytes(32)


def commands(note):
    """Return what Templater, Dataview or Logseq finds in a file, or in its view."""
    page = MarkdownIt().render(re.sub("%%.*?%%", "", note))
    page = re.sub("<!--.*?-->", "", page)
    signs = r"<%|::"
    prose = re.sub(r"(?s)<pre>.*?</pre>", "", page)  # Logseq runs nothing in code
    return [
        *re.findall(signs, note),
        *re.findall(signs, html.unescape(page)),
        *re.findall(r"\(\(|\{\{", html.unescape(prose)),
        *re.findall(r"<code>\s*\$?=|language-dataview", page),
    ]


def saved_map(text):
    post = QuotedPost(PostIdentity("0" * 10, "0" * 8, "0" * 8), text, text, text)
    topic = SavedTopic(text, [post], linked=[text, text])
    return new_text(CIRCLE, text, [topic], "map")


def status_note(text):
    conflicts = [ListedConflict(text, path, (text, text)) for path in (text, None)]
    return status_text(conflicts, [ListedProblem(text, text, text)], "http://localhost")


def kept_node(text):
    """A file has the label as it is: as its text, and in its properties."""
    node = add_command(CIRCLE, ConsensusSummary(bytes(32), text, "", 0, 0, 0, 0, 0))
    return f"{node.label}\n\n{node.metadata['label']}"


@pytest.mark.parametrize("write", [saved_map, status_note, kept_node])
@given(TEXTS)
@example("<% 40+2 %>")
@example("<%+ tp.date.now() %>")
@example("&lt;%+ 1 %> <\\%+ 1 %>")
@example("(key:: `$= dv.current()`)")
@example("```dataviewjs\n1\n```")
@example("key:")
def test_no_plugin_finds_a_command(write, text):
    """Templater and Dataview read the rendered text too, which has no backslashes."""
    assert commands(write(text)) == []


@given(TEXTS.filter(lambda text: "a.org" not in text))
def test_the_reader_sees_the_same_characters(text):
    """The word joiners are invisible."""
    shown = html.unescape(MarkdownIt().renderInline(escaped_foreign(text)))

    assert shown.replace(WORD_JOINER, "") == " ".join(text.split())
