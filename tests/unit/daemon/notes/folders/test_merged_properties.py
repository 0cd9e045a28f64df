"""The whole file is the note: its properties merge as its text does."""

import random

import pytest

from crdt.properties.property_lines import fields_of
from daemon.notes.folders.graph.stale_saves import OPEN_MS
from tests.support.replicas.git_merge import git_merge
from tests.support.replicas.mirrored import exchange

FRONT = (
    "---\n# by the template\naliases:\n- Skiff\ntags: \n- \nplace:   'the mill'\n"
    "year: 1987 # or so\nguests:\n    - Ada\n    - Ben\n    - Cleo\ndue:\n"
    "story: |\n  It was red.\n  It had oars.\n  It leaked.\nlast: [a,b]\n---\n"
)
BODY = "The boat.\n"


def met(two, base, *texts):
    """Return the files that both have after they wrote a note apart."""
    if base is not None:
        two[0].write("boat.md", base)
        exchange(*two)
    for device, text in zip(two, texts, strict=True):
        device.device.now_ms += OPEN_MS  # or the save may be taken for stale
        device.write("boat.md", text)
        device.settle()
    exchange(*two)
    assert two[0].read() == two[1].read()
    return two[0].read()


@pytest.mark.parametrize("seed", range(8))
def test_a_clean_merge_is_that_of_git(two, seed):
    """Comments, quotes and indents that nobody touched stay."""
    edits = [
        ("# by the template", "# mine now"),
        ("the mill", "the weir"),
        ("    - Ada\n", "    - Zoe\n    - Ada\n"),
        ("    - Cleo\n", ""),
        ("was red", "was blue"),
        ("It leaked.\n", "It leaked.\n  It sank.\n"),
        ("The boat", "Our boat"),
    ]
    random.Random(seed).shuffle(edits)
    texts = [FRONT + BODY] * 3
    for number, edit in enumerate(edits):
        texts[1 + number % 2] = texts[1 + number % 2].replace(*edit)
    assert met(two, *texts) == {"boat.md": git_merge(*texts)}


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize(
    "case",
    [
        ("- Cleo\n", "- Cleo\n    - Dan\n", "- Cleo\n    - Eve\n", "- Dan\n|- Eve\n"),
        ("due:\n", 'up: "[[oak]]"\n', 'up: "[[elm]]"\n', "[[oak]]|[[elm]]"),
        ("[a,b]", "[a,b,c]", "[b]", "last:\n  - b\n  - c\n"),
        ("due:\n", "due: 2027-01-04\n", "", "due: 2027-01-04\n"),
        ("1987 # or so", "1978", "", "year: 1978\n"),
        (
            "due:\n",
            "modified: 2027-01-04T10:00\n",
            "modified: 2027-01-05\n",
            "d: 2027-01-05\n",
        ),
    ],
)
def test_what_git_cannot_merge(two, order, case):
    """A list gets both changes, a value wins against none, a later stamp counts."""
    old, one, other, wanted = case
    texts = [FRONT.replace(old, new) + BODY for new in (one, other)[::order]]
    (text,) = met(two, FRONT + BODY, *texts).values()
    assert all(each in text for each in wanted.split("|"))
    assert text.startswith(FRONT[: FRONT.index("year")])


@pytest.mark.parametrize("order", [1, -1])
def test_an_empty_value_of_a_template_never_wins(two, order):
    """Both have made the note of the day."""
    texts = (
        "---\nmood: calm\nsleep:\n---\n# Day\n",
        "---\nmood:\nsleep: 7\n---\n# Day\n",
    )
    assert met(two, None, *texts[::order]) == {
        "boat.md": "---\nmood: calm\nsleep: 7\n---\n# Day\n"
    }


def test_an_entry_that_was_removed_stays_away(two):
    """Also if this device had added it, and the other one knew of that."""
    lists = ("[a]", "[a, b]", "[a, b, c]", "[a, d]")
    first, *texts = (f"---\nlast: {each}\n---\n" for each in lists)
    for order in (1, -1):
        two[::order][0].device.now_ms += OPEN_MS
        two[::order][0].write("boat.md", first)
        exchange(*two)
        (text,) = met(two[::order], *texts).values()
        assert sorted(fields_of(text)["last"]) == ["a", "c", "d"]


def test_two_values_are_kept_in_two_notes(two):
    """The other version has a file, until the person deletes it."""
    texts = [FRONT.replace("1987", year) + BODY for year in ("1987", "1978", "1897")]
    files = met(two, *texts)

    assert sorted(files.values()) == sorted(texts[1:])
    (other,) = files.keys() - {"boat.md"}
    assert other.startswith("boat (other version ")
    (two[0].folder / other).unlink()
    exchange(*two)
    assert list(two[1].read()) == ["boat.md"]


def test_two_drawings_are_kept_in_two_notes(two):
    """Each can still be opened."""
    note = '---\nplugin: parsed\n---\n```json\n{"shapes": [%s]}\n```\n'
    texts = [note % shapes for shapes in ("1", "1, 2", "1, 3")]
    assert sorted(met(two, *texts).values()) == texts[1:]


@pytest.mark.parametrize("order", [1, -1])
def test_two_new_headings_both_stay(two, order):
    """Whichever label wins, no heading is written anew to match it."""
    texts = [f"# {heading}\n\nIt leaks.\n" for heading in ("Skiff", "Dinghy")[::order]]
    assert met(two, "# Our boat\n\nIt leaks.\n", *texts) == {
        "boat.md": "# Dinghy\n\n# Skiff\n\nIt leaks.\n"
    }
