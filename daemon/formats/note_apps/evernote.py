"""Converts the notes of Evernote notebooks, whose texts are in ENML, a kind of XHTML.

An export has no ids of notes. A link to a note is resolved by its text, which Evernote
sets to the note's title; other links with the same id then lead there, too.
"""

import posixpath
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from typing import Any, Final
from zoneinfo import ZoneInfo

from turbohtml import Document, Element, Node, Text

from crdt.errors import InvalidError
from daemon.formats.markdown.attachments import media_type_of
from daemon.formats.markdown.note_names import folded
from daemon.formats.note_apps.conversion import Conversion
from daemon.formats.note_apps.converted_notes import ConvertedNote, name_notes
from daemon.formats.note_apps.enex import EnexNote, evernote_time
from daemon.formats.note_apps.evernote_blocks import fit_evernote_blocks
from daemon.formats.note_apps.html_text import (
    markdown_of,
    parse_html,
)
from daemon.formats.records import RecordFailure
from daemon.formats.tar import ArchivedFile
from daemon.formats.timestamps import format_time
from fractality_client.messages import message_of

_NOTE_LINK: Final = re.compile(
    r"(?:evernote:/+view/[^/]*/[^/]*|https?://(?:\w+\.)?(?:evernote|yinxiang)\.com"
    r"/(?:shard/\w+/(?:nl/\d+|sh)|note|l))/([\w-]+)"
)
_ATTACHED: Final = "attachment:"
"""Begins the address that stands for an `en-media` element."""
_TASK_GROUP: Final = re.compile(r"--en-id:\s*([\w-]+)")
_TEXT_FIELDS: Final = ("author", "source-url", "place-name", "latitude", "longitude")
_TIME_FIELDS: Final = ("subject-date", "reminder-time", "reminder-done-time")
_TIMES: Final = ("created", "updated", *_TIME_FIELDS)
_OF_NOTES: Final = (
    *("title", "altitude", *_TEXT_FIELDS, *_TIMES),
    *("guid", "source", "source-application", "application-data", "content-class"),
    "reminder-order",
)
_OF_TASKS: Final = (
    *("title", "description", "taskStatus", "taskFlag", "recurrence", "timeZone"),
    *("dueDate", "dueDateUIOption", "reminderDate", "reminderDateUIOption"),
    *("sortWeight", "noteLevelID", "taskGroupNoteLevelID", "inNote", "reminderStatus"),
    *("created", "updated", "statusUpdated", "creator", "lastEditor"),
)
"""The known fields of an Evernote task, which are not reported as unconverted."""


def convert_notebooks(
    notebooks: Sequence[tuple[str, EnexNote]], conversion: Conversion
) -> Iterator[ArchivedFile | RecordFailure]:
    """Yield the Markdown files for notes, each of which comes with its folder."""
    pairs = [(raw, _described(folder, raw)) for folder, raw in notebooks]
    name_notes([note for _, note in pairs])
    targets = _link_targets(pairs)

    def resolve(address: str) -> str | None:
        if address.startswith(_ATTACHED):
            return address.removeprefix(_ATTACHED)
        found = _NOTE_LINK.match(address)
        path = found and targets.get(found[1])
        conversion.omitted["links"] += found is not None and path is None
        return path

    for raw, note in pairs:
        try:
            page = _page(raw)
            _count_fields(raw, conversion)
            source_url = raw.fields.get("source-url", "")
            fit_evernote_blocks(page, source_url, conversion.unconverted)
            _replace_encrypted(page, conversion)
            _replace_tasks(page, raw)
            _replace_media(page, raw, conversion)
            text = markdown_of(page, note, conversion, resolve, has_hashtags=False)
            yield note.file(text)
        except InvalidError as error:
            yield RecordFailure(note.path, message_of(error))


def _described(folder: str, raw: EnexNote) -> ConvertedNote:
    def time(name: str) -> int:
        return evernote_time(raw.fields.get(name, ""))

    fields: dict[str, Any] = {name: raw.fields.get(name) for name in _TEXT_FIELDS}
    fields |= {name: format_time(time(name)) for name in _TIME_FIELDS if time(name)}
    if raw.fields.get("altitude", "").strip("0."):
        fields["altitude"] = raw.fields["altitude"]
    title = " ".join(raw.fields.get("title", "").split())
    return ConvertedNote(
        title, time("created"), time("updated"), raw.tags, fields, folder
    )


def _count_fields(raw: EnexNote, conversion: Conversion) -> None:
    """Record a note's unknown fields and unreadable times as unconverted."""
    conversion.unconverted.add_fields(raw.fields, _OF_NOTES)
    for name in raw.fields.keys() & _TIMES:
        is_unset = raw.fields[name].startswith("19700101T000000")
        conversion.unconverted.add(
            name, not (is_unset or evernote_time(raw.fields[name]))
        )
    for task in raw.tasks:
        given = {name: value != "false" and value for name, value in task.items()}
        conversion.unconverted.add_fields(given, _OF_TASKS)


def _page(raw: EnexNote) -> Document:
    text = raw.content.read().decode() if raw.content else ""
    return parse_html(text, is_xml=True)


def _link_targets(pairs: Sequence[tuple[EnexNote, ConvertedNote]]) -> dict[str, str]:
    """Return the paths of notes by their ids, as far as link texts reveal them."""
    titled = defaultdict[tuple[str | None, str], list[str]](list)
    targets: dict[str, str] = {}
    for raw, note in pairs:
        for folder in (note.folder, None):
            titled[folder, folded(note.title)].append(note.path)
        if "guid" in raw.fields:  # evernote-backup can add it
            targets[raw.fields["guid"]] = note.path
    for raw, note in pairs:
        text = raw.content.read() if raw.content else b""
        if b"evernote:" not in text and not re.search(rb"(note|xiang)\.com/", text):
            continue
        with suppress(InvalidError):  # reported when the note is converted
            for link in _page(raw).select("a[href]"):
                found = _NOTE_LINK.match((link.attr("href") or "").strip())
                title = folded(" ".join(link.text.split()))
                paths = titled.get((note.folder, title)) or titled.get(
                    (None, title), []
                )
                if found and title and len(paths) == 1:
                    targets.setdefault(found[1], paths[0])
    return targets


def _replace_encrypted(page: Document, conversion: Conversion) -> None:
    for each in page.select("en-crypt"):
        conversion.omitted["encrypted"] += 1
        each.replace_with(Element("p", {}, [Text("(encrypted in Evernote)")]))


def _replace_tasks(page: Document, raw: EnexNote) -> None:
    """Put each group of tasks in its place, or at the end if it has none."""
    groups = defaultdict[str, list[Node]](list)
    for task in sorted(raw.tasks, key=lambda each: each.get("sortWeight", "")):
        state = "true" if task.get("taskStatus") == "completed" else "false"
        text = task.get("title", "") + _details(task)
        item = Element("li", {}, [Element("en-todo", {"checked": state}), Text(text)])
        groups[task.get("taskGroupNoteLevelID", "")].append(item)
    for each in page.select('[style*="--en-task-group"]'):
        found = _TASK_GROUP.search(each.attr("style") or "")
        each.replace_with(Element("ul", {}, groups.pop(found[1], []) if found else []))
    for items in groups.values():
        _append(page, Element("ul", {}, items))


def _details(task: Mapping[str, str]) -> str:
    """Return a task's details, formatted to follow its title."""
    zone, has_time = (
        task.get("timeZone", ""),
        task.get("dueDateUIOption") == "date_time",
    )
    due = _local_time(task.get("dueDate", ""), zone, has_time=has_time)
    reminders = task.get("reminderDate", "").split()
    details = (
        due and f"due {due}",
        *(f"reminder {_local_time(each, zone, has_time=True)}" for each in reminders),
        task.get("recurrence") and f"repeats {task['recurrence']}",
        "flagged" if task.get("taskFlag") == "true" else "",
        task.get("description"),
    )
    text = ", ".join(filter(None, details))
    return text and f" ({text})"


def _local_time(text: str, zone: str, *, has_time: bool) -> str:
    """Return a time in the zone of its task; as it was written if it is unreadable."""
    time_ms = evernote_time(text)
    if not time_ms:
        return text
    try:
        time = datetime.fromtimestamp(time_ms / 1000, ZoneInfo(zone))
    except KeyError, ValueError, OSError, OverflowError:
        return f"{format_time(time_ms)[:16].replace('T', ' ')} UTC"
    return f"{time:%Y-%m-%d %H:%M}" if has_time else f"{time:%Y-%m-%d}"


def _replace_media(page: Document, raw: EnexNote, conversion: Conversion) -> None:
    """Link each attachment where the text shows it, or at the end if it does not."""

    def link(path: str, words: str = "") -> Element:
        name, address = words or posixpath.basename(path), _ATTACHED + path
        if media_type_of(path).startswith("image/"):
            return Element("img", {"src": address, "alt": name})
        return Element("a", {"href": address}, [Text(name)])

    unshown = dict.fromkeys(raw.files.values())
    for each in page.select("en-media"):
        path = raw.files.get((each.attr("hash") or "").lower())
        words = (each.attr("alt") or each.attr("title") or "").strip()
        if path is None:
            conversion.omitted["files"] += 1
            each.insert_before(Text(words))
        else:
            unshown.pop(path, None)
            each.insert_before(link(path, words))
        each.unwrap()
    for path in unshown:
        _append(page, Element("p", {}, [link(path)]))


def _append(page: Document, element: Element) -> None:
    page.select("body, frameset")[0].append(element)
