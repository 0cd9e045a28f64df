"""Notebooks of Evernote become notes, edges and attachments."""

import hashlib

import pytest

from crdt.graph.commands import PutBody
from daemon.attachments.described import describe_unkept
from daemon.formats.foreign.whole_file import ReadOptions
from daemon.formats.formats import reader_of
from daemon.formats.records import KnownNotes
from tests.support.replicas.app_exports import enex, enex_note, enex_resource, packed

PICTURE = bytes(range(256)) * 2
SHOWN, RESOURCE = enex_resource("bed: north.png", PICTURE)
DIGEST = hashlib.sha256(PICTURE).hexdigest()
FILE = f"attachments/{DIGEST[:12]}/bed north.png"


def link(text, guid="a1"):
    return f'<a href="evernote:///view/1/s1/{guid}/{guid}/">{text}</a>'


NOTEBOOK = enex(
    enex_note(
        "Beans / Süd",
        f"<div>Ask #joe about {link('Soil')}</div><div>{SHOWN}</div>",
        "<tag>old boat</tag><tag>2024</tag><note-attributes><source-url>"
        f"https://example.org/a</source-url></note-attributes>{RESOURCE}",
    ),
    enex_note("Soil", link("Somebody else's", "b2")),
    enex_note("Water", link("this one")),
)


def read(*chunks):
    reader = reader_of("enex", ReadOptions())
    return list(reader.read_again(chunks, KnownNotes(), describe_unkept))


def test_a_notebook_arrives_whole(graph):
    """Title, times, tags, links by title or by a known id, and attachments."""
    graph.file("enex", NOTEBOOK, "/Garden.enex")

    beans = graph.node("Beans Süd")
    assert (beans.label, beans.created_ms) == ("Beans / Süd", 1_706_696_100_000)
    assert beans.updated_ms == 1_706_774_400_000
    assert graph.links("Beans Süd") == {
        ("link", "Soil"),
        ("attachment", FILE),
        ("tagged", "tag:old-boat"),
        ("tagged", "tag:_2024"),
    }
    assert graph.metadata(FILE)["file"]["hash"] == DIGEST
    assert (graph.targets("Water"), graph.targets("Soil")) == ({"Soil"}, set())
    assert [each.code for each in graph.remarks] == ["import.unresolved_links"]


@pytest.mark.parametrize(
    "saved",
    [
        [NOTEBOOK[at : at + 3] for at in range(0, len(NOTEBOOK), 3)],
        [b"\xef\xbb\xbf\r\n" + NOTEBOOK.replace(b"\n", b"\r\n")],
        [NOTEBOOK.decode().encode("utf-16")],
        [NOTEBOOK.replace(b"Ask", b"A\x0bsk")],
    ],
    ids=["small chunks", "mark and CRLF", "UTF-16", "control character"],
)
def test_the_form_of_the_file_does_not_matter(saved):
    """It gives the result of the clean one."""
    assert read(*saved) == read(NOTEBOOK)


def test_a_damaged_note_costs_only_itself(graph):
    """It is named, and does not count as deleted."""
    notes = [enex_note(name, name) for name in ("Ash", "Beech", "Cedar")]
    graph.file("enex", enex(*notes), "/Trees.enex")
    notes[1] = enex_note("Beech", more="<tag>a & b</tag>")

    graph.file("enex", enex(*notes, enex_note("Elm")), "/Trees.enex")

    assert graph.labels().keys() == {"Ash", "Beech", "Cedar", "Elm"}
    assert [each.item for each in graph.refusals] == ["line 5 (Beech)"]


def test_entities_of_its_own_are_refused():
    """Only the name of Evernote's DTD is accepted."""
    found = read(b'<!DOCTYPE en-export [<!ENTITY a "b">]><en-export/>')

    assert [each.detail.code for each in found] == ["xml.doctype"]


def test_importing_again_merges_and_never_mixes_namesakes(graph):
    """My text stays with its note when an older one with the same title goes."""
    older = enex_note("Call", "<p>The smith</p>", created="20230101T000000Z")
    newer = enex_note("Call", "<p>The baker</p><p>Rye</p><p>Monday</p>")
    graph.file("enex", enex(older, newer, enex_note("Soil")), "/Calls.enex")
    key = "Call 2024-01-31 101500"
    graph.do(PutBody(key=key, text="Mine\n\n" + graph.text(key)))
    other = enex_note("Call", "<p>The vet</p>", created="20250101T000000Z")
    changed = enex(other, newer.replace("Monday", "Friday"), enex_note("Soil"))

    reading = graph.file("enex", changed, "/Calls.enex")

    assert graph.text(key) == "Mine\n\nThe baker\n\nRye\n\nFriday\n"
    assert reading.effects == {"new": 1, "merged": 1, "removed": 1}
    assert graph.file("enex", changed, "/Calls.enex").effects == {}


def test_notebooks_in_one_folder_link_to_each_other(graph):
    """Each becomes a folder."""
    files = {
        "Home.enex": enex(enex_note("Roof", link("Tools"))),
        "Work.enex": enex(enex_note("Tools")),
    }

    graph.file("markdown", packed(files), "/export")

    assert graph.targets("Home/Roof") == {"Work/Tools"}


def test_tasks_arrive_and_what_is_left_out_is_counted(graph):
    """An attachment that the text does not show is linked at the end."""
    content = (
        '<div style="--en-task-group:true;--en-id:g1">Content not supported</div>'
        '<en-crypt>RU5D</en-crypt><en-media hash="00"/>'
    )
    task = (
        "<task><title>Sow</title><taskStatus>completed</taskStatus>"
        "<taskGroupNoteLevelID>g1</taskGroupNoteLevelID></task>"
    )

    graph.file("enex", enex(enex_note("Plan", content, task + RESOURCE)), "/a.enex")

    assert graph.text("Plan").startswith("- [x] Sow\n\n(encrypted in Evernote)\n")
    assert graph.targets("Plan") == {FILE}
    assert [each.code for each in graph.remarks] == [
        "import.encrypted_passages",
        "import.absent_files",
    ]


@pytest.mark.parametrize(
    ("zone", "option", "due"),
    [
        ("America/New_York", "date_only", "2026-03-10"),
        ("Asia/Tokyo", "date_time", "2026-03-11 12:59"),
        ("../Nowhere", "date_only", "2026-03-11 03:59 UTC"),
    ],
)
def test_a_task_is_due_in_its_own_time_zone(graph, zone, option, due):
    """Evernote stores a day as its last second."""
    task = (
        "<task><title>Tax</title><dueDate>20260311T035959Z</dueDate>"
        f"<dueDateUIOption>{option}</dueDateUIOption><timeZone>{zone}</timeZone></task>"
    )

    graph.file("enex", enex(enex_note("N", more=task)), "/a.enex")

    assert graph.text("N") == f"- [ ] Tax (due {due})\n"
