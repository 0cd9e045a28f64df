"""An import reads what is a note, and never succeeds without saying that none is."""

import subprocess
import sys
from itertools import permutations

import pytest

from crdt.errors import RefusedError
from crdt.store.sources.notes_folders import NotesFolder, write_notes_folder
from daemon.formats.note_apps import conversion
from daemon.formats.note_apps.detection import ConversionOptions
from daemon.notes.imports.synced_files import synced_files
from tests.support.replicas.app_exports import packed

ARCHIVE = ConversionOptions(is_archive=True)
VAULT = {"a.md": "![[b.html]] ![[c.png]]", "b.html": "<p>B", "c.png": "png"}


@pytest.mark.parametrize("order", [*permutations(VAULT)][::2], ids=" ".join)
def test_beside_markdown_other_files_are_attachments(graph, order):
    """In whatever order they come."""
    graph.file("markdown", packed({name: VAULT[name] for name in order}), "/vault")

    assert graph.links("a") == {("attachment", "b.html"), ("attachment", "c.png")}
    assert graph.remarks == [
        ".html: kept as attachments. To read such a file, import it alone."
    ]


def test_markdown_files_with_other_suffixes_are_notes(graph):
    """Links find them with or without the suffix, and none replaces a namesake."""
    files = {"a.markdown": "Long", "b.markdown": "B", "a.md": "[b](b.markdown) [[b]]"}

    graph.file("markdown", packed(files), "/vault")

    assert graph.labels().keys() == {"a", "a.markdown", "b"}
    assert graph.links("a") == {("link", "b")}
    assert graph.text("a.markdown") == "Long"


def test_a_file_that_a_notes_folder_syncs_stays_an_attachment(graph):
    """Otherwise the notes folder would delete it."""
    content = packed({"a.md": "A", "b.markdown": "B"})
    graph.file("markdown", content, "/vault", ConversionOptions(as_attachments=True))
    folder = NotesFolder("/vault", "vault", "mark")
    graph.replica.write_store(lambda store: write_notes_folder(store, folder))

    synced = synced_files(graph.replica, "/copy/vault", "")
    again = graph.file(
        "markdown", content, "/copy/vault", ConversionOptions(synced=synced)
    )

    assert (again.source, again.effects) == ("vault", {})
    assert synced_files(graph.replica, "", "vault") is None


def test_plain_texts_are_notes_if_nothing_else_is(graph):
    """Also as Notepad saves them."""
    files = {"a.txt": "See [[b]]", "b.txt": "Süd".encode("utf-16")}

    graph.file("markdown", packed(files), "/texts.zip", ARCHIVE)

    assert (graph.targets("a"), graph.text("b")) == ({"b"}, "Süd")


@pytest.mark.parametrize(
    ("names", "options", "said"),
    [
        ("a.one b.one c.pdf", ARCHIVE, r"\(2 .one, 1 .pdf\).*--as-attachments"),
        ("", ARCHIVE, "holds no notes"),
        ("archive_browser.html a.xml", ARCHIVE, "1 .xml"),
        ("a.org b.one c.png", None, "Export the notes as Markdown"),
        ("notebook.zim a.txt", None, "In Zim"),
        ("a.opml a.txt", ARCHIVE, "each .opml file"),
    ],
)
def test_without_a_note_nothing_is_imported(graph, names, options, said):
    """The error says what is there, and what to export instead."""
    content = packed(dict.fromkeys(names.split(), "x"))

    with pytest.raises(RefusedError, match=said):
        graph.file("markdown", content, "/export", options)

    assert graph.labels() == {}


def test_a_script_imports_data_files_as_attachments(graph):
    """As in 0.5.0. The export of a note app is still refused."""
    script = ConversionOptions(is_archive=True, can_ask=False)

    graph.file("markdown", packed({"a.json": "1", "b.xml": "<b/>"}), "/data", script)
    with pytest.raises(RefusedError):
        graph.file("markdown", packed({"c.one": "x"}), "/export", script)

    assert graph.labels().keys() == {"a.json", "b.xml"}
    assert graph.remarks == ["It has no notes, only attachments."]


def test_only_so_many_files_wait_in_memory(graph, monkeypatch):
    """A small compressed archive can hold very many."""
    monkeypatch.setattr(conversion, "MAX_WAITING", 2)

    with pytest.raises(RefusedError, match="several parts"):
        graph.file("markdown", packed({"a.html": "", "b.png": "", "c.txt": ""}), "/a")


def test_the_html_library_loads_only_for_html():
    """Other imports need neither its time nor its memory."""
    code = "import sys, daemon.formats.formats; sys.exit('turbohtml' in sys.modules)"

    subprocess.run([sys.executable, "-c", code], check=True)


def test_attachments_alone_can_be_imported_on_purpose(graph):
    """Pictures and documents need no option."""
    graph.file("markdown", packed({"c.docx": "text"}), "/letters.zip", ARCHIVE)
    graph.file("markdown", packed({"a.png": "png"}), "/pictures")
    options = ConversionOptions(is_archive=True, as_attachments=True)
    graph.file("markdown", packed({"b.html": "<p>"}), "/pages.zip", options)

    assert graph.labels().keys() == {"a.png", "b.html", "c.docx"}
    assert graph.remarks == ["It has no notes, only attachments."] * 2
