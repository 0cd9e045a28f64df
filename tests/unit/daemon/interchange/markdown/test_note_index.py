"""Case decides only between files that differ in nothing else."""

from itertools import permutations

import pytest

from daemon.interchange.markdown.links import MarkdownLink
from daemon.interchange.markdown.note_index import NoteIndex


@pytest.mark.parametrize("folder", ["", "garden/"])
@pytest.mark.parametrize("names", [*permutations(["Rose", "rose"])])
def test_a_link_means_the_note_that_is_spelled_like_it(folder, names):
    """The order in which they were read does not matter."""
    index = NoteIndex()
    for name in names:
        index.add(folder + name, folder + name)

    for name, meant in {"rose": "rose", "Rose": "Rose", "ROSE": "Rose"}.items():
        link = MarkdownLink(name, is_relative=False)
        assert index.resolve(link, "other") == folder + meant
