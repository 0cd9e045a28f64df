"""The exports of Joplin, Google Keep and Simplenote become notes."""

import json

import pytest

from daemon.notes.imports.packing.folder import find_notes
from tests.support.replicas.app_exports import joplin_item, keep_json, packed

JEX = {
    **joplin_item(1, 2, "Garden"),
    **joplin_item(2, 2, "Beds", parent_id="1" * 32),
    **joplin_item(
        3,
        1,
        f'Beans\n\n[soil](:/{"4" * 32}#top) <img src=":/{"5" * 32}" width="9">\n\n'
        f"[old](:/{'8' * 32})",
        parent_id="2" * 32,
        user_created_time="2024-01-31T10:15:00.000Z",
        is_todo=1,
        deleted_time=0,
    ),
    **joplin_item(4, 1, f'Soil\n\n<a href=":/{"3" * 32}">beans</a>', markup_language=2),
    **joplin_item(5, 4, "plan", mime="image/png"),
    **joplin_item(6, 5, "green"),
    **joplin_item(7, 6, note_id="3" * 32, tag_id="6" * 32),
    **joplin_item(8, 1, "Old", deleted_time=1_700_000_000_000),
    f"resources/{'5' * 32}.png": b"png",
}


@pytest.mark.parametrize("order", [1, -1])
def test_joplin_keeps_notebooks_tags_links_and_files(graph, order):
    """The order of the files does not matter. Its trash is skipped, and counted."""
    content = packed(dict([*JEX.items()][::order]))

    graph.file("jex", content, "/all.jex")

    beans, file = "Garden/Beds/Beans", "attachments/555555555555/plan.png"
    assert graph.labels().keys() == {beans, "Soil", file, "tag:green"}
    assert graph.targets(beans) == {"Soil", file, "tag:green"}
    assert graph.text("Soil") == "[beans](Garden/Beds/Beans.md)\n"
    assert graph.node(beans).created_ms == 1_706_696_100_000
    assert graph.metadata(beans)["todo"] == "open"
    assert [each.code for each in graph.remarks] == [
        "import.trashed_notes",
        "import.unresolved_links",
    ]
    assert graph.file("jex", content, "/all.jex").effects == {}


def test_a_markdown_file_attached_in_joplin_is_an_attachment(graph):
    """Its path looks like that of a note."""
    files = joplin_item(1, 1, f"A\n\n[b](:/{'2' * 32})") | joplin_item(2, 4, "b.md")

    graph.file("jex", packed(files | {f"resources/{'2' * 32}.md": "B"}), "/a.jex")

    assert graph.links("A") == {("attachment", "attachments/222222222222/b.md.txt")}


def test_a_note_that_is_only_named_like_one_of_joplin_stays_a_note(graph):
    """Other programs name notes by a hash, too."""
    graph.notes({"a" * 32: "Title\n\nid: 5"})

    assert graph.text("a" * 32) == "Title\n\nid: 5"


def test_a_takeout_of_keep_has_each_note_once(graph):
    """Archived notes arrive; the trash, the HTML copies and the index do not."""
    items = [{"text": "Rye", "isChecked": True}, {"text": "Salt"}]
    notes = {
        "Shop.html": "<p>Rye",
        "Shop.json": keep_json(
            "Shop",
            listContent=items,
            labels=[{"name": "to buy"}],
            attachments=[{"filePath": "1.jpeg"}],
            isArchived=True,
        ),
        "2023.json": keep_json("", textContent="Gutter\nbefore the frost"),
        "Old.json": keep_json(
            "Old", isTrashed=True, attachments=[{"filePath": "2.png"}]
        ),
        "Cut.json": keep_json("Cut")[:-9],
        "1.jpg": b"jpg",
        "2.png": b"png",
        "Labels.txt": "to buy",
    }
    files = {f"Takeout/Notizen/{name}": each for name, each in notes.items()}
    files["Takeout/archive_browser.html"] = "<p>Index"

    graph.file("markdown", packed(files), "/takeout.tgz")

    assert graph.labels() == {
        "Shop": "Shop",
        "Untitled 2023-11-14 221320": "Gutter",
        "attachments/1.jpg": "1.jpg",
        "tag:to-buy": "#to-buy",
    }
    assert (
        graph.text("Shop") == "- [x] Rye\n- [ ] Salt\n\n![1.jpg](attachments/1.jpg)\n"
    )
    assert graph.metadata("Shop")["archived"] is True
    assert graph.node("Shop").updated_ms == 1_700_000_600_000
    assert [each.item for each in graph.refusals] == ["Takeout/Notizen/Cut.json"]
    assert [each.code for each in graph.remarks] == ["import.trashed_notes"]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_single_note_of_keep_is_a_note(graph, encoding):
    """Its text is not only metadata. An odd time does not change that."""
    content = keep_json(
        "Gutter", textContent="Clear it", createdTimestampUsec="n/a"
    ).encode(encoding)

    graph.file("json", content, "/Gutter.json")

    assert graph.text("Gutter") == "Clear it\n"


def test_simplenote_is_read_from_its_json(graph):
    """The text files are copies without times or links."""
    notes = [
        {"id": "a", "content": "Beans\r\n\r\n[s](simplenote://note/b)", "tags": ["x"]},
        {"id": "b", "content": "# Soil", "creationDate": "2024-01-31T10:15:00.000Z"},
    ]
    files = {
        "Beans.txt": "Beans",
        "source/notes.json": json.dumps({"activeNotes": notes}),
    }

    graph.file("markdown", packed(files), "/notes.zip")

    assert graph.labels().keys() == {"Beans", "Soil", "tag:x"}
    assert graph.targets("Beans") == {"Soil", "tag:x"}
    assert graph.node("Soil").created_ms == 1_706_696_100_000


def test_each_note_of_keep_is_imported_or_named(graph, tmp_path):
    """Other hidden files stay out."""
    files = {
        ".NET.json": keep_json(".NET", textContent="2*3*4"),
        ".secrets.json": "{}",
        "Large.json": keep_json("Large", textContent="a" * 2**22),
    }
    for name, text in files.items():
        (tmp_path / name).write_text(text)

    graph.file("markdown", b"".join(find_notes(tmp_path).stream()), "/Keep")

    ((key, label),) = graph.labels().items()
    assert (label, graph.text(key)) == (".NET", "2\\*3\\*4\n")
    assert [(e.item, str(e.error)) for e in graph.refusals] == [
        ("Large.json", "the note is too large")
    ]


def test_notes_of_keep_beside_markdown_get_a_remark(graph):
    """They become attachments."""
    files = {"Drive/README.md": "Hello", "Keep/Milk.json": keep_json("Milk")}

    graph.file("markdown", packed(files), "/Takeout")

    assert [each.code for each in graph.remarks] == ["import.keep_beside_markdown"]


def test_a_file_name_that_is_no_title_is_not_the_label(graph):
    """Those of Notion end in an id, and those of TextBundles are all `text`."""
    graph.notes(
        {
            f"Plan 1 2 {'a' * 32}": "# Plan: 1/2\n\n# Spring\n",
            "Ferry.textbundle/text": "## A chapter\n",
            "Other.textbundle/text": "# A text\n",
        }
    )

    assert sorted(graph.labels().values()) == ["A text", "Ferry", "Plan: 1/2"]
