"""What a reader of a note does not see never leaves with a post."""

import os
import random
from pathlib import Path

import pytest
from markdown_it import MarkdownIt

from daemon.circles.publishing.note_drafts import offered_posts
from daemon.circles.publishing.note_excerpts import whole_text
from daemon.circles.publishing.note_parts import PostableNote, headings_of, whole_note

MARKER = "zqhidden"
WORDS = f"{MARKER} words stand in here"
SEEN = "All of these words are seen"
INLINE = [
    f"%% {WORDS} %%",
    f"%%{WORDS} `code` $x$ [[a]]%%",
    f"<!-- {WORDS} -->",
    f"<% {WORDS} %>",
    f"<span hidden>{WORDS}</span>",
    f'<span style="display: none"><span>a</span> {WORDS}</span>',
    f'<abbr title="{WORDS}">a</abbr>',
    f"[{MARKER}:: {WORDS}]",
    f"({MARKER}:: {WORDS})",
    f"`= this.{MARKER}`",
    f"#{MARKER}",
    f"[^{MARKER}]",
    f"![[{MARKER}]]",
    f"![{WORDS}]({MARKER}.png)",
    f"[[{MARKER}]]",
    f"[[{MARKER}#Part|my {MARKER}]]",
    f"[[{MARKER} [draft]]]",
    f"[a note]({MARKER}.md)",
    f"[{MARKER} (old)](<{MARKER} (old).md>)",
    f"[a page](https://example.org/{MARKER})",
    f"[a note](obsidian://open?file={MARKER})",
    f"[{MARKER}](obsidian://open?vault=a&file={MARKER})",
    f"obsidian://open?file={MARKER}",
    f"[a note](my {MARKER}.md)",
    f'<a href="{MARKER}.md">{MARKER}</a>',
    f"[[a note|diary.{MARKER}]]",
    f"[[a|b %%{MARKER}%%]]",
    f"`[[{MARKER}]]`",
    f"$a %%{MARKER}%% b$",
    f"$$a [[{MARKER}]] b$$",
]
BLOCKS = [
    f"%%\n{WORDS}\n\n## {WORDS}\n\n- {WORDS}\n%%",
    f"%%\n```\n{WORDS}\n%%",
    f"<!--\n\n# {WORDS}\n\n{WORDS}\n-->",
    f"<div hidden>\n\n## {WORDS}\n\n{WORDS}\n\n</div>",
    f"<script>\n{WORDS}\n\n{WORDS}\n</script>",
    f"```dataview\nLIST FROM {MARKER}\n```",
    f"```ad-note\n<!-- {WORDS} -->\n```",
    f"```\n[[{MARKER}]]\n```",
    f"***\n\n    Indented %% {WORDS}\n\n{WORDS} %%",
    f"$$\na % {WORDS}\n$$",
    f"$$ a %% {WORDS} $$ {WORDS} %%",
    f"| a | b |\n|---|---|\n| [[{MARKER}]] | <!-- {WORDS} --> |",
    f"My field:: {WORDS}",
    f"[{MARKER}]: {MARKER}.md\n\n{SEEN} in [{MARKER}].",
]
ONLY_IN_WHOLE_NOTES = [
    f"```\n{WORDS}\n```",
    f"````md\n```\n{WORDS}\n```\n# {WORDS}\n````",
    f"> ~~~\n> {WORDS}\n> ~~~",
    f"***\n\n    {WORDS}",
    f"> a | b\n> ---|---\n> {WORDS} | c",
]
MISLEADING = ["`%%`", "`$$`", "``a`b``", "`<!--`", "`~~~`", "5 $", "$5", "\\[", "a < b"]
CONTAINERS = ["", "", "- ", "1. ", "> ", "> [!note] ", "- [ ] "]


def sent(body, title="Paging"):
    """Return all that posting a note and its headings would send by default."""
    note = PostableNote("a", title, body)
    rows = offered_posts(
        [whole_note(note), *headings_of(note)], lambda *_: None, {}, {}
    )
    whole = whole_text(rows[0].part.blocks, bool, lambda _: None)
    return [
        *(f"{e.draft.title}\n{e.draft.excerpt}" for e in rows if e.is_ticked),
        whole,
    ]


@pytest.mark.parametrize("hidden", INLINE + BLOCKS)
def test_the_text_around_it_is_sent(hidden):
    """So the other tests do not pass by sending nothing."""
    gap = "\n\n" if hidden in BLOCKS else " "
    excerpt, whole = sent(f"{SEEN} first.{gap}{hidden}{gap}{SEEN} last.")
    for text in excerpt, whole:
        assert MARKER not in text
        assert f"{SEEN} first." in text
        assert f"{SEEN} last." in text


@pytest.mark.parametrize("block", ONLY_IN_WHOLE_NOTES)
def test_an_excerpt_has_no_code_and_no_table(block):
    """However they are nested."""
    excerpt, whole = sent(f"{SEEN}.\n\n{block}\n\n{SEEN}.")
    assert (MARKER in excerpt, block in whole) == (False, True)


@pytest.mark.parametrize("hidden", INLINE)
def test_no_marker_leaves_in_a_title(hidden):
    """A label that comes from the first heading has all its Markdown."""
    title = f"Paging {hidden}"
    assert MARKER not in "".join(sent(f"# {title}\n{SEEN}", title))


def generated_note(rng):
    blocks = [f"---\nkey: {WORDS}\n---"] * rng.randrange(2)
    for _ in range(rng.randrange(1, 6)):
        pieces = [SEEN, *rng.sample(MISLEADING + INLINE, rng.randrange(4))]
        blocks += [
            rng.choice([*CONTAINERS, "## "]) + " and ".join(pieces),
            *rng.sample([*BLOCKS, "A lone ` sign"], rng.randrange(2)),
        ]
    return "\n\n".join(blocks).replace("\n", rng.choice(["\n", "\r\n"]))


def test_no_marker_leaves_a_generated_note():
    """Also after signs that only look like the start of a comment or a formula."""
    for seed in range(500):
        body = generated_note(random.Random(seed))
        assert MARKER not in "".join(sent(body)), (seed, body)


def test_no_marker_leaves_a_real_note():
    """The notes are the pages of the guide, or the files in the folder `NOTES`."""
    folder = os.environ.get("NOTES") or Path(__file__).parents[5] / "docs" / "guide"
    parser, leaks = MarkdownIt().disable("inline"), []
    files = sorted(Path(folder).rglob("*.md"))
    for file in files:
        text = file.read_text("utf-8", "replace")[:20_000]
        lines, rng = text.split("\n"), random.Random(file.name)
        tokens = (e for e in parser.parse(text) if e.type == "paragraph_open")
        starts = [each.map[0] for each in tokens if each.level == 0]
        for at in sorted(rng.sample(starts, min(4, len(starts))), reverse=True):
            before = "\n".join(lines[:at])
            # Inside a comment or a formula, the marker's first sign would end that.
            if before.count("%%") % 2 == before.count("$$") % 2 == 0:
                lines.insert(at, f"\n{rng.choice(INLINE + BLOCKS)}\n")
        if MARKER in "".join(sent("\n".join(lines))):
            leaks.append(str(file))
    assert files
    assert leaks == []
