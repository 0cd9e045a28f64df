"""Small edits of a Markdown text."""

import random
import re
from functools import reduce

import pytest
from hypothesis import given
from hypothesis import strategies as st
from markdown_it import MarkdownIt

from crdt.errors import ConflictError
from crdt.graph.records import pack_record
from daemon.formats.markdown import links, parsed_text
from daemon.formats.markdown.block_parser import parse_blocks
from daemon.formats.markdown.small_edits import NoteEdits
from fractality_client.text_edits import AppendText, ReplaceText


def with_edits(text, edits):
    return NoteEdits(edits).applied(text)


SETTINGS = "%% kanban:settings\n```\n{}\n```\n%%"
DRAWING = "# Excalidraw Data\n## Text Elements\na ^b\n\n%%\n## Drawing\n```\n```\n%%"
TABLE = "|a|\n|-|\n"
APPENDED = [
    ("", None, "- a\n", "- a\n"),
    ("\ufeff", None, "a", "\ufeffa"),
    ("---\na: b\n---", None, "a", "---\na: b\n---\na"),
    ("One.\n", None, "Two.", "One.\n\nTwo.\n"),
    ("One.", None, "\nTwo.\n", "One.\n\nTwo."),
    ("One.  \n", None, "- a", "One.  \n\n- a\n"),
    ("- a\n\n\n", None, "- b\n- c\n", "- a\n- b\n- c\n\n\n"),
    ("- a\n", None, "Text.", "- a\n\nText.\n"),
    ("- a\n\n- b\n", None, "- c", "- a\n\n- b\n\n- c\n"),
    ("1. a\n   more\n", None, "2. b", "1. a\n   more\n2. b\n"),
    ("- a\nlazy\n", None, "- b", "- a\nlazy\n- b\n"),
    ("- a\n\t- b\n", None, "- c", "- a\n\t- b\n- c\n"),
    ("* * *\n", None, "- a", "* * *\n\n- a\n"),
    ("|a|\n|-|\n|1|\n", None, "|2|", "|a|\n|-|\n|1|\n|2|\n"),
    ("|a|\n|-|\n", None, "|b|\n|-|", "|a|\n|-|\n\n|b|\n|-|\n"),
    ("# A\n- a\n\n# B\n", "A", "- b", "# A\n- a\n- b\n\n# B\n"),
    ("# A\n# B\n", "A", "x", "# A\nx\n# B\n"),
    ("# A", "A", "x", "# A\nx"),
    ("# A\n- a\n## B\n- b\n", "A", "- c", "# A\n- a\n- c\n## B\n- b\n"),
    ("# A\n## B\nb\n\n# C\n", "A", "## D", "# A\n## B\nb\n\n## D\n\n# C\n"),
    ("A\n===\n- a\n\nB\n---\n", "A", "- b", "A\n===\n- a\n- b\n\nB\n---\n"),
    ("A\n===\nB\n---\n", "A", "x", "A\n===\nx\n\nB\n---\n"),
    ("A\n===\nB\n---\n", "B", "x", "A\n===\nB\n---\nx\n"),
    ("# A\n```\n# B\n```\n# C\n", "A", "x", "# A\n```\n# B\n```\n\nx\n# C\n"),
    ("---\n# A\n---\n# A\n", "A", "x", "---\n# A\n---\n# A\nx\n"),
    ("\ufeff# A\r\n- a\r\n", "A", "- b\n- c", "\ufeff# A\r\n- a\r\n- b\r\n- c\r\n"),
    ("# A\r\n- a", "A", "- b", "# A\r\n- a\r\n- b"),
    ("# A\n- a\n", "A", "- b\r\n- c\r\n", "# A\n- a\n- b\n- c\n"),
    ("# A\n- a\n\n---\n# B\n", "A", "- b", "# A\n- a\n- b\n\n---\n# B\n"),
    ("# A\n- a\n---\n", "A", "x", "# A\n- a\n\nx\n\n---\n"),
    ("# A\n- a\n\n%% k\n{}\n%%\n", "A", "- b", "# A\n- a\n- b\n\n%% k\n{}\n%%\n"),
    ("  ## To  do ##\n", "to do", "x", "  ## To  do ##\nx\n"),
    ("# Cafe\u0301\n", "Caf\u00e9", "x", "# Cafe\u0301\nx\n"),
    ("# a\n# A\n", "a", "x", "# a\nx\n# A\n"),
    ("# C#\n# C\n", "C#", "x", "# C#\nx\n# C\n"),
    ("# A\n## A\n", "# A", "x", "# A\nx\n## A\n"),
    ("# A\n## T\n# B\n## T\n", "A#T", "x", "# A\n## T\nx\n# B\n## T\n"),
    ("%% a\nb %%\n# A\n", "A", "x", "%% a\nb %%\n# A\nx\n"),
    ("a %% b\n# A\nc %%\n# A\n", "A", "x", "a %% b\n# A\nc %%\n# A\nx\n"),
    ("5%% `%%`\n# A\n", "A", "x", "5%% `%%`\n# A\nx\n"),
    ("a\rb\r", None, "c", "a\rb\r\rc\r"),
]
ABOVE = [
    (TABLE, "|1|\n", "\n^id\n"),
    (TABLE, "|1|\n", "^id\n"),
    ("Text.\n" + TABLE, "|1|\n", "<!-- TBLFM: @>$1=sum(@I..@-1) -->\n\n^id\n"),
    ("- a\n", "- b\n", "\n^id\n\n[^1]: note\n\n    more\n\n[^2]: note\n"),
    ("- a\n", "\t- b\n", "\n^id\n"),
    ("> [!todo]\n> - a\n", "> - b\n", "\n^id\n"),
    (TABLE + "\n^id\n", "\nText.\n", ""),
    ("a\n", "\nb\n", "\n---\n[^1]: note\n[r]: r.md\n"),
    ("a\n\n[^1]: note\n", "[^2]: note\n", ""),
    ("%% Begin %%\n- a\n\n%% End %%\n", "\n- b\n", ""),
    ("- a\n", "  - b\n\n", "- c\n  ```\n  open\n"),
    ("> ```\n> - a\n", "\n> - b\n", ""),
    ("a %% b\nc %%\n", "\nd\n", ""),
    ("## Do\n\n- [ ] a\n", "- [ ] b\n", "\n\n" + SETTINGS),
    ("## Do\n\n- a\n", "- b\n", "\n***\n\n## Archive\n\n- c\n\n" + SETTINGS),
    ("Roof.\n", "\nNorth.\n", "\n" + DRAWING),
    ("Roof.\n", "\nNorth.\n", "\n%%\n" + DRAWING.replace("%%\n", "")),
    ("", "North.\n\n", DRAWING.replace("# Excalidraw Data\n#", "")),
    ("a\n\n# Text Elements\n", "b\n", ""),
    *(("- a\n", "- b\n", f"\n{e}\nopen\n") for e in ("```", "%%", "<!--", "$$")),
]


@pytest.mark.parametrize("line_end", ["\n", "\r\n"])
@pytest.mark.parametrize(("above", "added", "below"), ABOVE)
def test_what_closes_a_note_stays_last(above, added, below, line_end):
    """A block id stays with its block, and nothing lands in data or in open blocks."""
    text = with_edits((above + below).replace("\n", line_end), [AppendText(added)])
    assert text == (above + added + below).replace("\n", line_end)


@pytest.mark.parametrize(("text", "heading", "lines", "expected"), APPENDED)
def test_lines_are_appended_where_a_person_would(text, heading, lines, expected):
    """They join a list or table, and the text around them stays."""
    assert with_edits(text, [AppendText(lines, heading)]) == expected


@pytest.mark.parametrize(
    ("text", "old", "new", "expected"),
    [
        ("- [ ] a\n- [ ] b", "[ ] b", "[x] b", "- [ ] a\n- [x] b"),
        ("a\r\nb\r\nc\r\n", "b\nc", "x\ny", "a\r\nx\r\ny\r\n"),
        ("a\r\nb\nc\r\n", "\nb", "", "a\nc\r\n"),
        ("a\nb\n", "a\r\nb", "x\r\ny", "x\ny\n"),
        (
            "e\u0301\ne\u0301 Cafe\u0301 e\u0301",
            "Caf\u00e9",
            "x",
            "e\u0301\ne\u0301 x e\u0301",
        ),
        ("\u00e9\r\n\u00e9\r\nb", "e\u0301\nb", "x", "\u00e9\r\nx"),
        ("\u1112\u1161\u11ab\u1100\u1173\u11af", "\uae00", "x", "\u1112\u1161\u11abx"),
        ("\u00e9 e\u0301", "\u00e9", "x", "x e\u0301"),
        ("a.*\n", ".*", r"\1", "a\\1\n"),
    ],
)
def test_a_unique_string_is_replaced(text, old, new, expected):
    """It is taken literally, but for the kind of its line ends."""
    assert with_edits(text, [ReplaceText(old, new)]) == expected


@pytest.mark.parametrize(
    ("text", "edit", "code"),
    [
        ("a", ReplaceText("b", ""), "string_not_found"),
        ("e\u0301 e\u0301", ReplaceText("\u00e9", ""), "string_not_unique"),
        ("a a", ReplaceText("a", ""), "string_not_unique"),
        ("aaa", ReplaceText("aa", ""), "string_not_unique"),
        ("# A\n\nA\n-\n", AppendText("x", "A"), "heading_not_unique"),
        *[
            (text, AppendText("x", "A"), "heading_not_found")
            for text in (
                *("", "#A\n", "    # A\n", "> # A\n", "- a\n  # A\n", "b\nA\n---\n"),
                *("~~~\n# A\n~~~\n", "```\n# A\n", "%%\n# A\n%%\n", "---\nA\n---\n"),
            )
        ],
    ],
)
def test_unclear_edits_are_refused(text, edit, code):
    """The message has a code, and names the edit."""
    with pytest.raises(ConflictError) as refusal:
        with_edits(text, [AppendText("first"), edit])
    message = refusal.value.args[0]
    assert (message.code, message.values["number"]) == (f"edit.{code}", 2)


LINES = st.lists(
    st.sampled_from(
        ["", " ", "## B", "- a", "  b", "text", "---", "===", "```", "%%", "|a|", "|-|"]
    )
)


@given(LINES, st.sampled_from(["\n", "\r\n"]), st.sampled_from([None, "A"]))
def test_appending_only_inserts_lines(lines, end, heading):
    """All former lines stay in their order, with their ends."""
    before = ["# A", *lines]

    text = with_edits(end.join(before) + end, [AppendText("- new", heading)])

    after = text.removesuffix(end).split(end)
    at = after.index("- new")
    assert any(
        after[: at - above] + after[at + 1 + below :] == before
        and not any(after[at - above : at] + after[at + 1 : at + 1 + below])
        for above in (0, 1)
        for below in (0, 1)
    )


def random_block(chance):
    return chance.choice(
        [
            *("Some words.", "- a\n- b", "1. a\n\t- b", "> quoted\n> - a", "---"),
            *("|a|b|\n|-|-|\n|1|2|", "^id", "[^1]: note\n\n    more", "$$\n# A\n$$"),
            *(
                "```\n# A\n\n%%\n```",
                "%% one\n\n# A\ntwo %%",
                "<!--\n# A\n-->",
                "%% a %%",
            ),
        ]
    )


def random_note(chance):
    """Return sections A to C, and an ending that must stay last."""
    blocks = []
    for name in "ABC":
        blocks += [
            f"# {name}",
            *(random_block(chance) for _ in range(chance.randrange(4))),
        ]
    endings = ["", "```\nopen\n\n# A\n", "%% open\n\n# A\n", SETTINGS, DRAWING]
    return "\n\n".join(blocks) + "\n\n", chance.choice(endings)


@pytest.mark.parametrize("seed", range(12))
def test_additions_are_visible_and_in_their_sections(seed):
    """Old lines stay, and one request gives the same text as a request for each."""
    chance = random.Random(seed)
    for _ in range(30):
        text, ending = random_note(chance)
        forms = ["- new{}", "new{}", "|new{}|x|", "> - new{}", "1. new{}\n   more"]
        edits = [
            AppendText(chance.choice(forms).format(at), chance.choice([None, *"ABC"]))
            for at in range(6)
        ]

        edited = with_edits(text + ending, edits)

        assert edited == reduce(lambda t, e: with_edits(t, [e]), edits, text + ending)
        assert edited.endswith(ending)
        lines = iter(edited.splitlines())
        assert all(each in lines for each in text.splitlines())
        shown = re.sub(r"(?s)%% one.*?two %%", "", edited.removesuffix(ending))
        html = re.sub(r"(?s)\$\$.*?\$\$|<!--.*?-->", "", shown)
        html = re.sub(r"(?s)<pre>.*?</pre>", "", MarkdownIt().render(html))
        sections = dict(zip("ABC", html.split("<h1>")[1:], strict=True))
        for at, edit in enumerate(edits):
            assert f"new{at}" in sections[edit.heading or "C"]


def days(count, word):
    """Return a long note; each `word` gives texts that no test has parsed yet."""
    return "".join(
        f"## Day {e}\n\n- {word} {e}\n\n[[{word}]].\n\n" for e in range(count)
    )


@pytest.fixture
def parsed(monkeypatch):
    """The lengths of the texts that the parser gets."""
    lengths = []

    def counting(text, *arguments, **options):
        lengths.append(len(text))
        parse_blocks(text, *arguments, **options)

    monkeypatch.setattr(parsed_text, "parse_blocks", counting)
    return lengths


@pytest.mark.parametrize("kind", ["sections", "table", "mixed"])
def test_a_note_is_parsed_once_for_many_edits(parsed, kind):
    """Beyond that, the parser gets only the few lines around each edit."""

    def cost(count):
        word = f"{kind}{count:02}"
        text = days(600, word)
        edits = [AppendText("- more", f"Day {e * 9}") for e in range(count)]
        if kind == "table":
            text = "|a|\n|-|\n" + f"|{word}|\n" * 2000
            edits = [AppendText("|more|")] * count
        if kind == "mixed":
            edits[1::2] = [
                ReplaceText(f"{word} {e}\n", "x\n") for e in range(count // 2)
            ]
        parsed.clear()
        with_edits(text, edits)
        return sum(parsed)

    assert cost(50) < 2 * cost(1)


def test_the_writer_parses_only_what_has_changed_meanwhile(parsed):
    """Its text may differ from the one for which the edits were prepared."""
    text, edits = days(600, "writer"), NoteEdits([AppendText("- new", "Day 300")])
    links.find(edits.applied(text))
    parsed.clear()
    links.find(edits.applied(text))
    assert not parsed

    changed = text.replace("## Day 7\n", "## Day 7\n\n```\n## Day 300\n```\n")
    edited = edits.applied(changed)

    assert edited == changed.replace("## Day 301", "- new\n\n## Day 301")
    assert sum(parsed) < len(text) / 20


def test_edits_are_encoded_as_the_list_that_was_sent():
    """So a retry has the same hash, whatever the text is by then."""
    edits = NoteEdits([AppendText("a")])
    edits.applied("text")
    assert pack_record(edits) == pack_record([AppendText("a")])
