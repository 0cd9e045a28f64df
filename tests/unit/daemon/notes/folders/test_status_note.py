"""The text and the file of the note that lists what needs attention."""

from daemon.api.attention_shapes import attention_document
from daemon.api.status_notes import LastingEntries
from daemon.notes.folders.crossing import links_in
from daemon.notes.folders.note_paths import STATUS_NOTE
from daemon.notes.folders.notes_disk import disk_at
from daemon.notes.folders.status_note import (
    ListedConflict,
    ListedProblem,
    status_text,
    write_status,
)
from daemon.system.attention import Attention

URL = "http://127.0.0.1:7373"


def test_other_peoples_text_links_nothing(tmp_path):
    """The only link is that to the note with the conflict."""
    hostile = "![[Diary]] [a](b.md)\n# #tag"
    conflict = ListedConflict(hostile, "a (1)/b#c.md", (hostile, ""))
    text = status_text([conflict], [ListedProblem(hostile, hostile, hostile)], URL)
    write_status(tmp_path, text)

    _, links = links_in(disk_at(tmp_path), STATUS_NOTE)

    assert len(links) == 1
    assert "(./a%20%281%29/b%23c.md)" in text
    assert " #tag" not in text


def test_only_its_own_file_is_replaced_or_removed(tmp_path):
    """A person's note of that name stays."""
    text = status_text([], [ListedProblem("Backup", "there is none", None)], URL)
    for each in (text, f"{text}more", status_text([], [], URL)):
        write_status(tmp_path, each)
        assert [e.read_text() for e in tmp_path.iterdir()] == [each] * bool(each)

    (tmp_path / STATUS_NOTE).write_text("My own note.\n")
    for each in (text, None):
        write_status(tmp_path, each)
        assert (tmp_path / STATUS_NOTE).read_text() == "My own note.\n"


def test_what_passes_by_itself_is_listed_late():
    """A problem comes at the second look, a file after a minute, a device last."""
    problem, file, device = entries = [
        attention_document(Attention(level, kind, "", ""))
        for level, kind in (
            ("problem", "space"),
            ("waiting", "notes_folder"),
            ("waiting", "device"),
        )
    ]
    lasting = LastingEntries()

    shown = [lasting.of(entries, ms) for ms in (0, 3_000, 61_000, 25 * 3_600_000)]

    assert shown == [[], [problem], [problem, file], [problem, file, device]]
