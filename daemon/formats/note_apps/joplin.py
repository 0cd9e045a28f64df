"""Converts Joplin's export: a `.jex` archive, or a folder in its RAW format.

Each note, notebook, tag and attachment has a file `ID.md`: a title, an empty line, a
text, an empty line, and lines of `name: value`. Texts link to `:/ID`.
"""

import html
import posixpath
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

import msgspec

from crdt.errors import InvalidError
from crdt.properties.days import read_time
from daemon.formats.escaping import link_text
from daemon.formats.note_apps.conversion import (
    ATTACHMENTS,
    Conversion,
    HeldText,
    attachment_name,
)
from daemon.formats.note_apps.converted_notes import (
    ConvertedNote,
    folder_of,
    name_notes,
)
from daemon.formats.records import RecordFailure
from daemon.formats.tar import ArchivedFile
from daemon.formats.timestamps import format_time
from fractality_client.messages import message_of

ITEM_PATH: Final = re.compile(r"(?:.*/)?[0-9a-f]{32}\.md")
_NOTE, _NOTEBOOK, _RESOURCE, _TAG, _NOTE_TAG = "1", "2", "4", "5", "6"
_HTML: Final = "2"
_MAX_NESTING: Final = 32
_MAX_FIELDS_CHARACTERS: Final = 256 * 1024
_ID: Final = r"(?::/|joplin://x-callback-url/openNote\?id=)([0-9a-f]{32})"
_ADDRESS: Final = re.compile(
    rf"(\]\(\s{{0,9}}<?|\]: {{1,9}}<?|\s(?:src|href)=[\"']?){_ID}"
)
_HTML_LINK: Final = re.compile(
    rf"""<img\s[^<>]*?\bsrc=["']{_ID}["'][^<>]*+>"""
    rf"""|<a\s[^<>]*?\bhref=["']{_ID}["'][^<>]*+>([^<]*+)</a>"""
)
_DESCRIPTION: Final = re.compile(r"""\s(alt|title)=(?:"([^"]*)"|'([^']*)')""")
_KEY: Final = "9"
_FIELDS: Final = frozenset(
    (
        *("id", "type_", "parent_id", "note_id", "tag_id", "markup_language", "mime"),
        *("created_time", "updated_time", "user_created_time", "user_updated_time"),
        *("author", "source_url", "latitude", "longitude", "altitude", "is_conflict"),
        *("is_todo", "todo_due", "todo_completed"),
        # The following fields are internal to Joplin.
        *("order", "source", "source_application", "application_data", "deleted_time"),
        *("is_shared", "share_id", "master_key_id", "conflict_original_id", "size"),
        *(
            "filename",
            "file_extension",
            "blob_updated_time",
            "encryption_blob_encrypted",
        ),
        *("ocr_status", "ocr_details", "ocr_error", "ocr_driver_id"),
    )
)


class JoplinItem(msgspec.Struct, frozen=True):
    """One file of a Joplin export: a note, notebook, tag or attachment record."""

    title: str
    text: HeldText
    fields: dict[str, str]

    def get(self, name: str) -> str:
        """Return a field; empty if it is not set."""
        value = self.fields.get(name, "")
        return value if value.strip("0.") else ""


def joplin_item(file: ArchivedFile, conversion: Conversion) -> JoplinItem | None:
    """Return the item in a file; None if it is an ordinary note."""
    if not ITEM_PATH.fullmatch(file.path):
        return None
    text = file.content.decode("utf-8-sig", "replace")
    text = re.sub(r"\r\n?", "\n", text)
    start, _, end = text.rstrip().rpartition("\n\n")
    lines = (each.partition(":") for each in end[-_MAX_FIELDS_CHARACTERS:].split("\n"))
    fields = {name: value.strip() for name, _, value in lines if value.strip()}
    if "type_" not in fields or "id" not in fields:
        return None
    title, _, body = start.partition("\n")
    return JoplinItem(title.strip(), conversion.hold(body.encode()), fields)


def convert_joplin(
    items: Sequence[JoplinItem], conversion: Conversion
) -> Iterator[ArchivedFile | RecordFailure]:
    """Yield the notes in their notebooks, and give attachments their names."""
    kinds = defaultdict[str, dict[str, JoplinItem]](dict)
    for item in items:
        if item.get("encryption_applied"):
            conversion.omitted["encrypted"] += item.get("type_") == _NOTE
        elif item.get("deleted_time") and item.get("type_") == _NOTE:
            conversion.omitted["trash"] += 1
        else:
            kinds[item.get("type_")][item.fields["id"]] = item
            _count_fields(item, conversion)
    tags = defaultdict[str, list[str]](list)
    for each in kinds[_NOTE_TAG].values():
        if tag := kinds[_TAG].get(each.get("tag_id")):
            tags[each.get("note_id")].append(tag.title)
    notes = {
        key: _described(item, sorted(tags[key]), kinds[_NOTEBOOK])
        for key, item in sorted(kinds[_NOTE].items())
    }
    name_notes([*notes.values()])
    paths = {key: note.path for key, note in notes.items()}
    paths |= _named_resources(kinds[_RESOURCE], conversion)
    for key, note in notes.items():
        try:
            yield note.file(_text(kinds[_NOTE][key], note, paths, conversion))
        except InvalidError as error:
            yield RecordFailure(note.path, message_of(error))


def _count_fields(item: JoplinItem, conversion: Conversion) -> None:
    """Record a Joplin item's unknown type, or its unknown fields, as unconverted."""
    kind = item.get("type_")
    if kind in (_NOTE, _NOTEBOOK, _RESOURCE, _TAG, _NOTE_TAG):
        given = {name: item.get(name) for name in item.fields}
        conversion.unconverted.add_fields(given, _FIELDS)
    elif kind != _KEY:
        conversion.unconverted.add(f"type_: {kind}")


def _described(
    item: JoplinItem, tags: Sequence[str], notebooks: Mapping[str, JoplinItem]
) -> ConvertedNote:
    def time(*names: str) -> int:
        return next(filter(None, (read_time(item.get(each)) for each in names)), 0)

    names: list[str] = []
    parent = notebooks.get(item.get("parent_id"))
    while parent is not None and len(names) < _MAX_NESTING:
        names.insert(0, parent.title)
        parent = notebooks.get(parent.get("parent_id"))
    due, done = time("todo_due"), time("todo_completed")
    fields = {
        "author": item.get("author"),
        "source-url": item.get("source_url"),
        "latitude": item.get("latitude"),
        "longitude": item.get("longitude"),
        "altitude": item.get("altitude"),
        "todo": item.get("is_todo") and ("done" if done else "open"),
        "due": due and format_time(due),
        "completed": done and format_time(done),
        "conflict": bool(item.get("is_conflict")),
    }
    created = time("user_created_time", "created_time")
    updated = time("user_updated_time", "updated_time")
    return ConvertedNote(item.title, created, updated, tags, fields, folder_of(names))


def _named_resources(
    resources: Mapping[str, JoplinItem], conversion: Conversion
) -> dict[str, str]:
    """Return the paths of the attachments by their ids."""
    paths: dict[str, str] = {}
    for path, held in [*conversion.held.items()]:
        if posixpath.basename(path)[:32] in resources:
            conversion.store(path, (conversion.held.pop(held.path).content.read(),))
    for path in [*conversion.files]:
        key, suffix = posixpath.splitext(posixpath.basename(path))
        if item := resources.get(key):
            has_suffix = item.title.lower().endswith(suffix.lower())
            title = item.title if has_suffix else item.title + suffix
            name = attachment_name(title, item.get("mime"))
            paths[key] = conversion.move(path, f"{ATTACHMENTS}/{key[:12]}/{name}")
    conversion.omitted["files"] += len(resources.keys() - paths.keys())
    return paths


def _text(
    item: JoplinItem,
    note: ConvertedNote,
    paths: Mapping[str, str],
    conversion: Conversion,
) -> str:
    def address(key: str) -> str:
        if key in paths:
            return note.address_of(paths[key])
        conversion.omitted["links"] += 1
        # `:/ID` would be read as the path of a note that is yet to be written.
        return f"joplin://x-callback-url/openNote?id={key}"

    def as_markdown(found: re.Match[str]) -> str:
        image, target, words = found.groups()
        tag = found[0].partition(">")[0]
        given = {name: a or b for name, a, b in _DESCRIPTION.findall(tag)}
        title = " ".join(html.unescape(given.get("title", "")).split())
        title = title and ' "{}"'.format(re.sub(r'["\\]', r"\\\g<0>", title))
        shown = link_text(html.unescape(given.get("alt", "") if image else words))
        return f"{'!' if image else ''}[{shown}](:/{image or target}{title})"

    text = item.text.read().decode()
    if item.get("markup_language") != _HTML:
        text = _HTML_LINK.sub(as_markdown, text)
    else:
        from daemon.formats.note_apps.html_text import markdown_of, parse_html

        def resolve(target: str) -> str | None:
            found = re.match(_ID, target)
            return found and paths.get(found[1])

        text = markdown_of(parse_html(text), note, conversion, resolve)
    return _ADDRESS.sub(lambda found: found[1] + address(found[2]), text)
