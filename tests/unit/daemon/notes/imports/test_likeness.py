"""Two sources are one only if most of what both hold is equal."""

from collections.abc import Callable
from pathlib import Path
from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.graph.commands import PutBody
from daemon.notes.folders.folder_checks import FoundFolder
from daemon.notes.folders.sources import sampled_notes, source_of
from daemon.notes.imports.importing import UnclearSourceError
from daemon.notes.imports.naming import (
    MANY,
    Likeness,
    Verdict,
    source_for_empty,
    verdict,
)
from tests.support.replicas.read_sources import Readings, readings

ASKS = "?"
TEMPLATE = (
    "# {}\n\n## What I did today\n\n## What I want to do tomorrow, and why\n\n{}\n"
)


def answer(decide: Callable[[], str]) -> str:
    try:
        return decide()
    except UnclearSourceError:
        return ASKS


def both_ways(it: Readings, files: dict[str, str], folder: Path) -> tuple[str, str]:
    """Return the source of some notes as an import, and as a folder that is kept."""
    folder.mkdir(parents=True)
    for name, text in files.items():
        (folder / f"{name}.md").write_text(text)
    found = FoundFolder(str(folder), None, frozenset(f"{e}.md" for e in files))
    return (
        answer(lambda: it.notes(files, folder.as_posix(), is_trial=True).source),
        answer(lambda: source_of(it.replica, found, sampled_notes(found), ())),
    )


def sentence(dice: Random) -> str:
    return " ".join("".join(dice.choices("abcdefghij", k=5)) for _ in range(12))


@given(*[st.integers(0, 40)] * 4, st.booleans())
def test_the_rule(equal, unsure, own, theirs, is_namesake) -> None:
    """Neither a name nor items that only may be equal make two sources one."""
    likeness = Likeness(
        equal + unsure + own + 1, equal + unsure + theirs, equal, unsure
    )
    found = verdict(likeness, is_namesake=is_namesake)

    is_most = equal * 2 > likeness.size and equal * 2 > likeness.known
    is_part = is_namesake and 0 < equal == likeness.known
    assert (found is Verdict.SAME) == (is_most or is_part)
    if equal * 2 > min(likeness.size, likeness.known):
        assert found is not Verdict.OTHER


def test_a_sample_speaks_for_a_large_source() -> None:
    """An import decides by its first items."""
    assert verdict(Likeness(MANY, 90_000, MANY - 9), is_namesake=False) is Verdict.SAME


@pytest.mark.parametrize("seed", range(8))
def test_a_copy_is_known_and_another_vault_is_not(seed: int, tmp_path: Path) -> None:
    """Both have a greeting, a template, empty notes, and days with the same names."""
    dice = Random(seed)

    def vault() -> dict[str, str]:
        days = [f"2031-01-{day:02}" for day in range(1, dice.randint(9, 14))]
        files = {day: TEMPLATE.format(day, sentence(dice)) for day in days}
        files |= {f"Untitled {n}": "" for n in range(dice.randint(0, 30))}
        files |= {f"week {n}": "Nothing yet." for n in range(dice.randint(0, 30))}
        return files | {"Welcome": "This vault is new."}

    first, other = vault(), vault()
    edited = {
        name: f"{text}{sentence(dice)}\n" if name.startswith("2031") else text
        for name, text in dice.sample([*first.items()], len(first) - 2)
    } | {"new": sentence(dice)}
    with readings() as it:
        it.notes(first, "/notes")
        for name in ("notes", "copy"):
            assert both_ways(it, edited, tmp_path / "edited" / name) == ("notes",) * 2
            assert "notes" not in both_ways(it, other, tmp_path / "other" / name)

        for name in first:
            it.do(PutBody(name, sentence(dice)))
        assert both_ways(it, first, tmp_path / "old") == ("notes",) * 2


@pytest.mark.parametrize(
    ("name", "files", "wanted"),
    [
        ("notes", {"a": "a", "b": "b"}, ("notes", "notes")),
        ("part", {"a": "a", "b": "b"}, (ASKS, ASKS)),
        ("new", {"a": "a"}, (ASKS, ASKS)),
        ("notes", {"a": "a", "x": "x"}, (ASKS, ASKS)),
        ("notes", {"a": "a", "x": "x", "y": "y"}, ("notes-2", "notes-2")),
        ("notes", {"a": "x", "b": "y", "c": "z"}, ("notes-2", ASKS)),
        ("moved", {"x": "a", "y": "b", "z": "c"}, ("moved", ASKS)),
    ],
)
def test_in_doubt_it_asks(name, files, wanted, tmp_path: Path) -> None:
    """And until then nothing changes."""
    with readings() as it:
        it.notes({each: each for each in "abcdef"}, "/notes")
        before = it.replica.digest

        assert both_ways(it, files, tmp_path / name) == wanted
        if wanted[0] == ASKS:
            assert answer(lambda: it.notes(files, f"/there/{name}").source) == ASKS
        assert it.replica.digest == before


def test_notes_without_a_text_are_compared_by_their_properties(tmp_path: Path) -> None:
    """The empty line below them is no text."""
    books, films = (
        {each: f"---\n{kind}: {each}\n---\n\n" for each in "abc"} for kind in "xy"
    )
    with readings() as it:
        it.notes(books, "/books")

        assert both_ways(it, books, tmp_path / "copy") == ("books", "books")
        assert both_ways(it, films, tmp_path / "films") == ("films", ASKS)


def test_an_empty_folder_gets_the_only_source_of_its_name() -> None:
    """If two folders had this name, it asks."""
    for sources, wanted in [
        ([], "notes"),
        (["notes", "work"], "notes"),
        (["work"], ASKS),
        (["notes", "notes-2"], ASKS),
    ]:
        assert answer(lambda s=sources: source_for_empty("notes", s, s)) == wanted


def graphml(*edges: str) -> bytes:
    nodes = "".join(f'<node id="n{each}"/>' for each in sorted({*"".join(edges)}))
    lines = "".join(f'<edge source="n{a}" target="n{b}"/>' for a, b in edges)
    return f"<graphml><graph>{nodes}{lines}</graph></graphml>".encode()


def test_nodes_that_have_only_numbers_are_not_equal() -> None:
    """Under the same file name it may be the next version, so it asks."""
    with readings() as it:
        it.file("graphml", graphml("01", "12"), "/one.graphml")
        other = graphml("20", "10")

        assert (
            answer(lambda: it.file("graphml", other, "/b/one.graphml").source) == ASKS
        )
        assert it.file("graphml", other, "/two.graphml").source == "two.graphml"
        assert (it.targets("n0"), it.targets("n2")) == ({"n1"}, set())


def table(it: Readings, place: str, rows: str, **options: object) -> str:
    """Read a table of nodes or of edges; return the name of the other table."""
    head = "Source,Target" if rows[-1].isdigit() else "Id,Label"
    content = "\n".join([head, *rows.split()]).encode()
    options["has_short_items"] = True
    return answer(lambda: it.file("csv", content, place, **options).other_table)


def pairs(it: Readings) -> set[tuple[str, str]]:
    labels = it.labels()
    return {(labels[a], labels[b]) for a in labels for b in it.targets(a)}


@pytest.mark.parametrize("seed", range(12))
def test_tables_that_count_alike_are_never_mixed(seed: int) -> None:
    """In any order. Who is asked keeps the table apart."""
    tables = [
        ("rivers-nodes.csv", "0,Spring 1,Brook 2,River"),
        ("rivers-edges.csv", "0,1 1,2"),
        ("tools [Nodes].csv", "0,Ore 1,Iron 2,Nail"),
        ("tools [Edges].csv", "2,0 0,2 1,1"),
    ]
    with readings() as it:
        for name, rows in Random(seed).sample(tables, len(tables)):
            if table(it, f"/{name}", rows) == ASKS:
                assert table(it, f"/{name}", rows, source=name) == ""

        assert pairs(it) - {("Iron", "Iron")} == {
            *(("Spring", "Brook"), ("Brook", "River")),
            *(("Nail", "Ore"), ("Ore", "Nail")),
        }


def test_the_person_names_the_other_table_once() -> None:
    """Later its path or its edges tell it. No node without an edge is deleted."""
    with readings() as it:
        table(it, "/people.csv", "0,Ada 1,Ben 2,Cem 3,Dee")

        assert table(it, "/knows.csv", "0,1 1,2") == ASKS
        assert table(it, "/knows.csv", "0,1 1,2", source="people.csv") == "people.csv"
        assert table(it, "/moved/knows.csv", "0,1 1,2 2,0") == "people.csv"
        assert table(it, "/knows.csv", "2,2 0,3") == "people.csv"
        assert {*it.labels().values()} == {"Ada", "Ben", "Cem", "Dee"}
        assert {("Ada", "Ben"), ("Cem", "Ada"), ("Ada", "Dee")} <= pairs(it)


def test_ids_that_are_names_tell_the_other_table() -> None:
    """However the files are called."""
    with readings() as it:
        table(it, "/people.csv", "ada1,Ada ben2,Ben")

        assert table(it, "/knows.csv", "ada1,ben2") == "people.csv"


@pytest.mark.parametrize(
    ("name", "hives", "wanted"),
    [
        ("bees (1).opml", "abcdefg", "bees.opml"),
        ("bees(12).opml", "abcdefg", "bees.opml"),
        ("bees copy.opml", "abcdefg", "bees.opml"),
        ("bees-2031-01-05.opml", "abcdefg", ASKS),
        ("bees (1).opml", "axyz", "bees (1).opml"),
        ("wasps.opml", "abxyz", "wasps.opml"),
    ],
)
def test_a_file_under_another_name_is_recognised_or_it_asks(name, hives, wanted):
    """Another file stays apart, whatever its name."""

    def read(name, hives):
        topics = "".join(f'<outline text="Hive {each}"/>' for each in hives)
        content = f"<opml><body>{topics}</body></opml>".encode()
        return it.file("opml", content, f"/{name}", has_short_items=True).source

    with readings() as it:
        read("bees.opml", "abcdef")

        assert answer(lambda: read(name, hives)) == wanted


def test_a_second_download_of_an_edge_table_asks():
    """Its nodes would be doubled."""
    content = b"Source,Target\nAda,Ben\nBen,Cem\n"
    with readings() as it:
        it.file("csv", content, "/knows.csv", has_short_items=True)

        with pytest.raises(UnclearSourceError):
            it.file("csv", content, "/knows (1).csv", has_short_items=True)


def test_a_script_gets_a_source_of_its_own_for_an_unrelated_name():
    """A second download is still the same source."""
    content = b"Id,Label\n1,Dig\n2,Sow\n3,Reap\n"
    with readings() as it:
        found = [
            it.file("csv", content, name, has_short_items=True, can_ask=False)
            for name in ("/plan.csv", "/plan (1).csv", "/budget.csv")
        ]

    assert [each.source for each in found] == ["plan.csv", "plan.csv", "budget.csv"]
    assert [[*each.similar] for each in found] == [[], [], ["plan.csv"]]
