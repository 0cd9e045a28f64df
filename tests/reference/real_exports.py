"""Compares converted notes with their originals in a browser.

    python -m tests.reference.real_exports EXPORT...

It prints each difference for a person to judge: the names of attachments and Evernote's
tasks, for example, are added on purpose. Markdown notes are not compared.
"""

import re
import sys
from collections import Counter
from difflib import SequenceMatcher
from html import escape
from pathlib import Path
from unittest.mock import patch

import turbohtml

from daemon.cli.importable import open_importable
from daemon.formats.foreign.whole_file import ReadOptions
from daemon.formats.formats import reader_of
from daemon.formats.note_apps import google_keep
from daemon.formats.note_apps.converted_notes import ConvertedNote
from daemon.formats.records import KnownNotes
from tests.support.daemons.browser import chromium
from tests.support.shown_notes import comparing, rendered


def page_of_keep(note):
    items = (
        f"<input type=checkbox {'checked' * each.is_checked}>{escape(each.text or '')}"
        for each in note.list_content or ()
    )
    return escape(note.text_content or "") + "".join(items)


def converted(path):
    """Return the title, the original HTML and the Markdown of each note."""
    notes, originals = [], []
    parse, keep_note, file = turbohtml.parse, google_keep.keep_note, ConvertedNote.file

    def on_page(content, **options):
        originals.append(content.decode("utf-8-sig", "replace"))
        return parse(content, **options)

    def on_keep(content):
        if note := keep_note(content):
            originals.append(page_of_keep(note))
        return note

    def on_file(note, body, *more):
        notes.extend((note.title, each, body) for each in originals[-1:])
        originals.clear()
        return file(note, body, *more)

    given = open_importable(path)
    reader = reader_of(given.file_format, ReadOptions())
    with (
        patch.object(turbohtml, "parse", on_page),
        patch.object(google_keep, "keep_note", on_keep),
        patch.object(ConvertedNote, "file", on_file),
    ):
        for _ in reader.read_again(given.chunks, KnownNotes(), lambda *_: {}):
            pass
    return notes


def changes(before, after, title):
    if isinstance(before, int):
        return [(before, after)]
    if isinstance(before, str):
        if before.replace("".join(title.split()), "", 1) == after:
            return []  # a heading became the label
        before, after = (re.findall(r"[^a-z][a-z]*|[a-z]+", e) for e in (before, after))
    return [
        ("".join(map(str, before[i:j]))[:70], "".join(map(str, after[k:m]))[:70])
        for kind, i, j, k, m in SequenceMatcher(None, before, after).get_opcodes()
        if kind != "equal"
    ]


def main():
    notes = [*dict.fromkeys(n for each in sys.argv[1:] for n in converted(Path(each)))]
    pages, counts = rendered(body for _, _, body in notes), Counter(notes=len(notes))
    with chromium() as browser, comparing(browser) as differences:
        for (title, original, _), ours in zip(notes, pages, strict=True):
            for kind, pair in differences(original, ours).items():
                if found := changes(*pair, title):
                    counts[kind] += 1
                    print(title[:40], kind, len(found), found[:5])  # noqa: T201
    print(dict(counts))  # noqa: T201


if __name__ == "__main__":
    main()
