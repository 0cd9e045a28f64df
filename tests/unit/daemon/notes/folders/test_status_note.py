"""The text and the file of the note that lists what needs attention."""

import textwrap
from contextlib import suppress

import msgspec
import pytest

from crdt.errors import FractalityError
from crdt.store.sources.notes_folders import NotesFolder
from daemon.api.attention_shapes import attention_document
from daemon.api.status_notes import LastingEntries
from daemon.notes.folders.crossing import links_in
from daemon.notes.folders.note_paths import STATUS_NOTE
from daemon.notes.folders.notes_disk import disk_at
from daemon.notes.folders.status_note import (
    HEADER,
    ListedConflict,
    ListedMention,
    ListedProblem,
    status_text,
    write_status,
)
from daemon.system.attention import Attention
from fractality_client.messages import Message

URL = "http://127.0.0.1:7373"
UNPUBLISHED = "publish: false\npublished: false\ndraft: true\n---\n"
PROPERTIES = "---\nupdated: 2026-03-01T10:15\ntags:\n  - inbox\n---\n"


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


@pytest.mark.parametrize(
    ("line", "shown"),
    [
        ("> - **Ana** (2027-01-08): Right, @Ben?", "Ana (2027-01-08): Right, @Ben?"),
        ("- [ ] @Ben reads [[Plans/Roof|the plan]]", "@Ben reads the plan"),
        (r"@Ben \!\[\[Diary\]\]", r"@Ben !\[\[Diary\]\]"),
    ],
)
def test_a_mention_is_shown_without_its_markup(line, shown):
    """What then looks like markup is still escaped."""
    text = status_text([], [], URL, [ListedMention("Ana", "Plan.md", line)])

    assert f"    - {shown}" in text.splitlines()


def test_only_its_own_file_is_replaced_or_removed(tmp_path):
    """A person's note of that name stays."""
    text = status_text([], [ListedProblem("Backup", "there is none", None)], URL)
    for each in (text, f"{text}more", status_text([], [], URL)):
        write_status(tmp_path, each)
        found = [e.read_text().partition("\n<!--")[0] for e in tmp_path.iterdir()]
        assert found == [f"---\n{UNPUBLISHED}{each}"] * bool(each)

    for own in (
        "",
        "My own note.\n",
        f"{PROPERTIES}My own note.\n",
        f"{PROPERTIES}It said:\n\n---\n{text}",
        f"# My copy\n\n{text}",
    ):
        (tmp_path / STATUS_NOTE).write_text(own)
        for each in (text, None):
            write_status(tmp_path, each)
            assert (tmp_path / STATUS_NOTE).read_text() == own


PLUGINS = {
    "property": lambda text: text,
    "heading": lambda text: f"\n# Fractality Status\n\n{text}",
    "lists": lambda text: text.replace("    - ", "\t* ").replace(
        "attention", "Attention"
    ),
    "wrapping": lambda text: text.replace(HEADER, textwrap.fill(HEADER)),
    "line ends": lambda text: text.replace("\n", "\r\n"),
}


@pytest.mark.parametrize("plugin", PLUGINS)
def test_a_note_that_a_plugin_has_changed_stays_current(tmp_path, plugin):
    """It is rewritten only for news, so the two take no turns. Its properties stay."""
    note = tmp_path / STATUS_NOTE
    first, second = (
        status_text([], [ListedProblem(each, "it failed", "Try again.")], URL)
        for each in ("Backup", "Relay")
    )
    write_status(tmp_path, first)
    changed = (PROPERTIES + PLUGINS[plugin](note.read_text())).encode()
    note.write_bytes(changed)

    write_status(tmp_path, first)
    assert note.read_bytes() == changed
    write_status(tmp_path, second)
    assert note.read_text().startswith(PROPERTIES[:-4] + UNPUBLISHED + second)
    note.write_bytes(changed)
    write_status(tmp_path, None)
    assert not note.exists()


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


def test_advice_for_a_new_home_is_not_listed():
    """It would keep the note in nearly every vault."""
    cause = Message("attention.backup_same_disk", "")
    entries = [attention_document(Attention("notice", "backup", "", cause))]
    lasting = LastingEntries()

    assert [lasting.of(entries, ms) for ms in (0, 25 * 3_600_000)] == [[], []]


def test_a_folder_that_an_earlier_release_stored_has_the_note():
    """There it was off by default, so the stored value shows no choice."""
    stored = ["/vault", "notes", "0", None, 0, False, False, False, False, 0]
    stored += [False, False, 0, 0, None, [], False]

    assert msgspec.convert(stored, NotesFolder).has_status_note


def test_the_note_does_not_bring_back_a_vault_that_was_moved(tmp_path):
    """The daemon may learn of the move only later."""
    with suppress(FractalityError):
        write_status(tmp_path / "vault", HEADER)

    assert not (tmp_path / "vault").exists()
