"""Notes mean in the graph what they mean in the program that wrote them."""

import pytest

from crdt.graph.commands import ImportNode, PutEdge, PutNode
from daemon.formats.markdown import reader
from daemon.formats.records import Imported
from daemon.formats.tar import ArchivedFile
from daemon.formats.timestamps import format_time

_BLOCK = "65f0c0de-0000-4000-8000-000000000001"


def _read(notes: dict[str, str], modified_ms: int = 0) -> list[Imported]:
    return list(
        reader.commands(
            ArchivedFile(f"{path}.md", text.encode(), modified_ms)
            for path, text in notes.items()
        )
    )


@pytest.mark.parametrize(
    ("notes", "edges"),
    [
        (  # what `getFirstLinkpathDest` of Obsidian 1.13 answers, as here below
            {"b/Tea": "", "a/b/Tea": "", "long/Tea": "", "n": "[[Tea]] [[tea.MD#x]]",
             "a/b/n": "[[Tea]] [[b/Tea]]", "long/n": "[[Tea]]", "long/in/n": "[[Tea]]"},
            {"n > b/Tea", "a/b/n > a/b/Tea", "a/b/n > b/Tea", "long/n > long/Tea",
             "long/in/n > b/Tea"},
        ),
        (
            {"Tea": "", "Milk": "", "a/Tea": "", "b/Oat": "", "a/b/Cafe\u0301": "",
             "a/n": "[[TEA]] [[../milk]] [m](o%61t.md) [[caf\u00e9]] %%[[./tea]]%%"},
            {"a/n > Tea", "a/n > Milk", "a/n > b/Oat", "a/n > a/b/Caf\u00e9",
             "a/n > a/Tea"},
        ),
        (
            {"Oak": '---\nin: "[[Wood]]"\nnear:\n  - "[[Pond|it]]"\n---\n', "Wood": "",
             "Pond": ""},
            {"Oak > Wood", "Oak > Pond"},
        ),
        (
            {"a": "---\ntitle: Boats: which one\ntags: [lake]\n---\n[[b]]", "b": ""},
            {"a # tag:lake", "a > b"},
        ),
        (
            {"a": "#boat/sail/jib", "b": "#Boat"},
            {"a # tag:boat/sail/jib", "tag:boat/sail/jib # tag:boat/sail",
             "tag:boat/sail # tag:boat", "b # tag:boat"},
        ),
        (
            {"a": "[[bilge pump]] [[Keel]]", "Keel": "---\nalias: [bilge]\n---\n",
             "Keel-9": "---\naliases: Bilge pump\n---\n"},
            {"a > Keel-9", "a > Keel"},
        ),
        (
            {"a": "t[[0]] [b](c/) [[https://d.e]] [[/]] [f](x.pdf)"},
            {"a > x.pdf"},
        ),
        (
            {"journals/2024_02_03": "- [[boat/sail]], [[Why?]], [[reason]]",
             "pages/Why%3F": "alias:: reason\n\n- Because.",
             "pages/boat___sail": f"title:: Boat/Sail\n- Cotton.\n  id:: {_BLOCK}",
             "pages/days": f"- [[Feb 3rd, 2024]] [[2024-02-03]] (({_BLOCK}))",
             "pages/tags": "- #[[two words]] #[[boat/sail]] #reason `#[[no]]`"},
            {"journals/2024_02_03 > pages/boat___sail",
             "journals/2024_02_03 > pages/Why%3F",
             "pages/days > journals/2024_02_03", "pages/days > pages/boat___sail",
             "pages/tags # tag:two words", "pages/tags # tag:boat/sail",
             "tag:boat/sail # tag:boat", "pages/tags # tag:reason",
             "pages/tags > pages/boat___sail", "pages/tags > pages/Why%3F"},
        ),
    ],
    ids=["namesakes", "one at the top", "properties", "broken", "nested tags",
         "aliases", "no notes", "Logseq"],
)  # fmt: skip
def test_where_notes_lead(notes: dict[str, str], edges: set[str]) -> None:
    """`>` is a link, `#` a tag."""
    found = [item for item in _read(notes) if isinstance(item, PutEdge)]

    signs = {"link": ">", "tagged": "#"}
    assert edges == {f"{e.source} {signs[e.type]} {e.target}" for e in found}


@pytest.mark.parametrize(
    ("path", "text", "created", "updated"),
    [
        ("a", "", "2024-05-06T07:08:09.000Z", "2024-05-06T07:08:09.000Z"),
        (
            "a",
            "---\nDate Created: 2023-01-02\n---\n",
            "2023-01-02T12:00:00.000Z",
            "2024-05-06T07:08:09.000Z",
        ),
        (
            "a",
            "---\ncreated: 2023-01-02 03:04\nlastmod: 2023-02-03\n---\n",
            "2023-01-02T03:04:00.000Z",
            "2023-02-03T12:00:00.000Z",
        ),
        (
            "daily/2024-03-04",
            "",
            "2024-03-04T12:00:00.000Z",
            "2024-05-06T07:08:09.000Z",
        ),
        (
            "1983-08-04 The concert",
            "---\ndate: soon\n---\n",
            "2024-05-06T07:08:09.000Z",
            "2024-05-06T07:08:09.000Z",
        ),
    ],
)
def test_when_a_note_was_written(
    path: str, text: str, created: str, updated: str
) -> None:
    """Its front matter says it, else the name of a daily note, else the file."""
    node, *_ = _read({path: text}, modified_ms=1_714_979_289_000)

    assert isinstance(node, ImportNode)
    assert (created, updated) == (
        format_time(node.created_ms),
        format_time(node.updated_ms),
    )


def test_pages_of_logseq_have_the_names_that_it_shows() -> None:
    """Not those of their files, nor their first heading."""
    notes = {"pages/a___b": "- # Heading", "journals/2024_02_03": "", "pages/c%3F": ""}
    nodes = [item for item in _read(notes) if isinstance(item, PutNode | ImportNode)]

    assert [node.label for node in nodes] == ["a/b", "2024_02_03", "c?"]
