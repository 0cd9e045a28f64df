"""Case decides only between files that differ in nothing else."""

from datetime import date
from itertools import permutations
from random import Random

import pytest

from daemon.formats.markdown.links import MarkdownLink
from daemon.formats.markdown.note_index import NoteIndex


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


def test_removing_a_file_leaves_the_answers_of_an_index_that_never_had_it():
    """Paths, twins by case, namesakes, aliases, days and former paths all follow."""
    random = Random(1)
    paths = [f + n for f in ("", "a/", "A/", "a/b/") for n in ("rose", "Rose", "oak")]
    targets = [*paths, "./oak", "ROSE", "b/rose", "tree", "2024-01-02", "oak.png"]
    keys = [*paths[:6], "old/rose", "elm"]

    def change(index, key, path, names, day, *, is_new):
        if path.endswith(".png"):
            (index.add_attachment if is_new else index.remove_attachment)(path, key)
        else:
            (index.add if is_new else index.remove)(path, key, names, day)

    def answers(index):
        links = [MarkdownLink(each, is_relative=False) for each in targets + keys]
        return (
            [index.resolve(link, at) for link in links for at in ("x", "a/x")],
            [index.has_namesakes(f"{path}.md") for path in paths],
            index.keys,
            index.attachments,
        )

    index, files = NoteIndex(), {}
    for _ in range(300):
        key = random.choice(keys)
        if key in files:
            change(index, key, *files.pop(key), is_new=False)
        else:
            files[key] = (
                random.choice(paths) + random.choice(["", "", ".png"]),
                random.choices(["tree", "Tree ", "oak"], k=random.randrange(3)),
                random.choice([None, date(2024, 1, 2)]),
            )
            change(index, key, *files[key], is_new=True)
        fresh = NoteIndex()
        for each, file in files.items():
            change(fresh, each, *file, is_new=True)
        assert answers(index) == answers(fresh)
