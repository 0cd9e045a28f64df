"""Posts omit comments, by the vectors that the web app's test reads, too."""

import json
import re
from pathlib import Path

import pytest

from daemon.formats.markdown.visible_text import visible_blocks

VECTORS = json.loads(
    (Path(__file__).parents[4] / "vectors" / "comments.json").read_text("utf-8")
)


@pytest.mark.parametrize("vector", VECTORS, ids=lambda each: each["name"])
def test_a_post_has_the_words_that_an_export_has(vector):
    """Posts omit more where they are in doubt; such a vector says what is `posted`."""
    posted = "\n".join(each.text for each in visible_blocks(vector["text"]))
    wanted = vector.get("posted", vector["shown"])
    assert re.findall(r"\w+", posted) == re.findall(r"\w+", wanted)


def test_a_comment_leaves_no_trace():
    """Neither an omission nor a quote mark tells that there was one."""
    commented = visible_blocks("a\n> [!comment] ![[b]]\n>\n# c")
    assert commented == visible_blocks("a\n# c")


def test_a_comment_after_an_unclosed_fence_is_not_posted_as_code():
    """Its author may take it for a comment."""
    blocks = visible_blocks("```\na\n\n> [!comment] secret")
    assert [each.text for each in blocks] == ["[…]"]
