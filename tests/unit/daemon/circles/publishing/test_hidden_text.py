"""What a reader of a note does not see never leaves with a post."""

import random

import pytest

from daemon.circles.publishing.note_drafts import offered_posts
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
]
BLOCKS = [
    f"%%\n{WORDS}\n\n## {WORDS}\n\n- {WORDS}\n%%",
    f"%%\n```\n{WORDS}\n%%",
    f"<!--\n\n# {WORDS}\n\n{WORDS}\n-->",
    f"<div hidden>\n\n## {WORDS}\n\n{WORDS}\n\n</div>",
    f"<script>\n{WORDS}\n\n{WORDS}\n</script>",
    f"```\n{WORDS}\n```",
    f"````md\n```\n{WORDS}\n```\n# {WORDS}\n````",
    f"> ~~~\n> {WORDS}\n> ~~~",
    f"***\n\n    {WORDS}",
    f"My field:: {WORDS}",
    f"[{MARKER}]: {MARKER}.md\n\n{SEEN} in [{MARKER}].",
]
MISLEADING = ["`%%`", "`$$`", "``a`b``", "`<!--`", "`~~~`", "5 $", "$5", "\\[", "a < b"]
CONTAINERS = ["", "", "- ", "1. ", "> ", "> [!note] ", "- [ ] "]


def sent(body):
    """Return all that posting a note and its headings would send by default."""
    note = PostableNote("a", "Paging", body)
    rows = offered_posts(
        [whole_note(note), *headings_of(note)], lambda *_: None, {}, {}
    )
    return [f"{e.draft.title}\n{e.draft.excerpt}" for e in rows if e.is_ticked]


@pytest.mark.parametrize("hidden", INLINE + BLOCKS)
def test_the_text_around_it_is_sent(hidden):
    """So the other tests do not pass by sending nothing."""
    gap = "\n\n" if hidden in BLOCKS else " "
    (text,) = sent(f"{SEEN} first.{gap}{hidden}{gap}{SEEN} last.")
    assert MARKER not in text
    assert f"{SEEN} first." in text
    assert f"{SEEN} last." in text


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
