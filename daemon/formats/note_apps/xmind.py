"""Reads a map of XMind: a ZIP file with trees of topics, and their attachments."""

import html
import io
import posixpath
import re
import zipfile
from collections import Counter
from collections.abc import Iterable, Iterator
from functools import partial
from typing import Any, Final

from crdt.errors import InvalidError
from crdt.graph.commands import PutEdge, PutNode
from crdt.ids import MAX_LABEL_BYTES
from daemon.formats.escaping import escaped_lines
from daemon.formats.foreign.rows import NO_TEXT, FileGraph
from daemon.formats.foreign.whole_file import ReadOptions, whole
from daemon.formats.labels import label_of
from daemon.formats.markdown.attachments import (
    ATTACHED,
    attachment_key,
    attachment_node,
    media_type_of,
)
from daemon.formats.note_apps.conversion import (
    ATTACHMENTS,
    Conversion,
    attachment_name,
)
from daemon.formats.note_apps.xmind_content import (
    XmindSheet,
    XmindTopic,
    not_a_map,
    sheets_of_json,
    sheets_of_xml,
)
from daemon.formats.records import (
    Imported,
    KeepFile,
    KnownNotes,
    NotePlace,
    RecordFailure,
)
from daemon.formats.unconverted import Unconverted
from daemon.formats.zip_members import check_members, open_member, open_zip
from fractality_client.messages import Message, message_of

MAX_MAP_BYTES: Final = 256 * 1024 * 1024
"""A map is read into memory, because the directory of a ZIP file is at its end."""
_CHUNK_BYTES: Final = 256 * 1024
_INSIDE: Final = "xap:"
_TOPIC: Final = "xmind:#"
_FORMATTING: Final = re.compile(r"<(?!(?:p|div|br|span|html|body)\b(?![^<>]*style=))\w")
_TAG: Final = re.compile(r"<[^<>]*>")


def read(
    reading: ReadOptions, chunks: Iterable[bytes], known: KnownNotes, keep: KeepFile
) -> Iterator[Imported]:
    """Yield the commands for all sheets; raise `InvalidError` if none can be read."""
    archive = _archive(chunks)
    topics = _Topics(archive, known, keep)
    sheets = _sheets(archive, topics.conversion.unconverted)
    for sheet in sheets:
        yield from topics.of_sheet(sheet, has_siblings=len(sheets) > 1)
    yield from topics.edges()
    reading.remarks += topics.conversion.remarks()
    if topics.omitted:
        reading.remarks.append(
            Message(
                "import.xmind_omitted",
                "Boundaries, links and attachments that could not become nodes or"
                " edges: {count:,}. Titles of boundaries are kept as metadata.",
                count=topics.omitted,
            )
        )


def _archive(chunks: Iterable[bytes]) -> zipfile.ZipFile:
    content = io.BytesIO()
    for chunk in chunks:
        content.write(chunk)
        if content.tell() > MAX_MAP_BYTES:
            detail = Message(
                "tar.file_too_large",
                "it is larger than {limit} bytes",
                limit=MAX_MAP_BYTES,
            )
            raise InvalidError("file", detail)
    size = content.tell()
    try:
        archive = open_zip(content)
    except zipfile.BadZipFile:
        raise not_a_map() from None
    check_members(archive.infolist(), size)
    return archive


def _chunks(archive: zipfile.ZipFile, name: str) -> Iterator[bytes]:
    try:
        with open_member(archive, archive.getinfo(name)) as member:
            yield from iter(partial(member.read, _CHUNK_BYTES), b"")
    except OSError as error:
        raise InvalidError(name, error.strerror or "") from None


def _sheets(archive: zipfile.ZipFile, unconverted: Unconverted) -> list[XmindSheet]:
    names = archive.namelist()

    def text(name: str) -> bytes:
        return whole(_chunks(archive, name), ReadOptions()) if name in names else b""

    # Beside `content.json`, `content.xml` only tells older versions to upgrade.
    if "content.json" in names:
        sheets = sheets_of_json(text("content.json"), unconverted)
    elif b"encryption-data" in text("META-INF/manifest.xml"):
        sheets = []
    else:
        sheets = sheets_of_xml(text("content.xml"), text("comments.xml"), unconverted)
    if not sheets:
        raise not_a_map()
    return sheets


class _Topics:
    """Makes nodes of topics, and holds their edges."""

    def __init__(
        self, archive: zipfile.ZipFile, known: KnownNotes, keep: KeepFile
    ) -> None:
        self._archive, self._known, self._keep = archive, known, keep
        self._members = {*archive.namelist()}
        self._rows = FileGraph()
        self._links: list[tuple[str, str, str]] = []
        self._files: dict[str, str] = {}
        """The paths of the attachments, by their names in the ZIP file."""
        self.omitted = 0
        self.conversion = Conversion(known, keep)

    def of_sheet(self, sheet: XmindSheet, *, has_siblings: bool) -> Iterator[Imported]:
        """Yield the nodes of a sheet, each after its parent."""
        metadata = {"sheet": sheet.title} if has_siblings and sheet.title else {}
        waiting = [(sheet.root_topic, metadata, "", 0)]
        while waiting:
            topic, metadata, parent, order = waiting.pop()
            key = topic.id or self._rows.made_key(topic.title or "")
            yield from self._topic(topic, key, metadata)
            if parent:
                yield from self._rows.child(parent, key, order)
            kinds = sorted((topic.children or {}).items())
            below = [(kind, each) for kind, topics in kinds for each in topics]
            for order, (kind, each) in reversed([*enumerate(below, 1)]):
                metadata = {} if kind == "attached" else {"kind": kind}
                waiting.append((each, metadata, key, order))
        for line in sheet.relationships or ():
            self._links.append((line.start, line.end, line.title or ""))

    def edges(self) -> Iterator[Imported]:
        for start, end, title in self._links:
            if self._rows.has(start) and self._rows.has(end):
                values: dict[str, Any] = {"label": title} if title else {}
                yield from self._rows.edge(start, end, values, start)
            else:
                self.omitted += 1
        yield from self._rows.edges.drain()

    def _topic(
        self, topic: XmindTopic, key: str, given: dict[str, str]
    ) -> Iterator[Imported]:
        title, href = _lines(topic.title or ""), topic.href or ""
        image = topic.image.src if topic.image else ""
        fields = {
            "url": "" if href.startswith((_INSIDE, _TOPIC)) else href,
            "pictures": [image] if image and not image.startswith(_INSIDE) else [],
            "icons": [each.marker_id for each in topic.markers or ()],
            "boundaries": [each.title for each in topic.boundaries or () if each.title],
            "task": topic.task(self.conversion.unconverted),
            "modified": topic.timestamp,
        }
        self.omitted += len(topic.boundaries or ())
        metadata = given | {name: value for name, value in fields.items() if value}
        is_shown = "\n" not in title and len(title.encode()) <= MAX_LABEL_BYTES
        note, inside = self._note(topic)
        comments = (
            escaped_lines(_lines(each.content)) for each in topic.comments or ()
        )
        body = [
            *filter(None, ("" if is_shown else escaped_lines(title), note, *comments))
        ]
        if formula := topic.formula():
            body.append(f"$$\n{formula}\n$$")
        label = label_of(title) or label_of(formula) or NO_TEXT
        node = PutNode(key=key, label=label, metadata=metadata)
        yield from self._rows.node(node, "\n\n".join(body), key)
        labels = topic.labels or ()
        yield from self._rows.tags(
            key, labels.split(",") if isinstance(labels, str) else labels
        )
        for address, name in ((href, title), (image, ""), *((e, "") for e in inside)):
            if address.startswith(_TOPIC):
                self._links.append((key, address.removeprefix(_TOPIC), ""))
            elif address.startswith(_INSIDE):
                yield from self._attach(key, address.removeprefix(_INSIDE), name)

    def _note(self, topic: XmindTopic) -> tuple[str, list[str]]:
        """Return a note as Markdown, and the addresses of topics and files in it."""
        plain = topic.notes.plain.content if topic.notes and topic.notes.plain else ""
        formatted = topic.note_html(self.conversion.unconverted)
        text = escaped_lines(_lines(plain))
        if not formatted or (plain and not _FORMATTING.search(formatted)):
            return text, []
        from daemon.formats.note_apps.xmind_notes import formatted_note

        try:
            markdown, inside = formatted_note(formatted, self.conversion)
        except InvalidError:
            self.conversion.unconverted.add("notes.html")
            return text, []
        # Other programs change only one of the two copies.
        words = html.unescape(_TAG.sub("", formatted))
        is_whole = Counter(filter(str.isalpha, plain)) <= Counter(words)
        parts = (markdown, "" if is_whole else text)
        return "\n\n".join(filter(None, parts)), [*dict.fromkeys(inside)]

    def _attach(self, key: str, member: str, title: str) -> Iterator[Imported]:
        """Yield the node of a file in the map, and its edge from a topic."""
        if member not in self._members or not self._known.is_source:
            self.omitted += 1
            return
        path = self._files.get(member)
        if path is None:
            stem, suffix = posixpath.splitext(posixpath.basename(member))
            name = (title or "image").removesuffix(suffix) + suffix
            path = f"{ATTACHMENTS}/{label_of(stem)[:12]}/{attachment_name(name, '')}"
            try:
                chunks = _chunks(self._archive, member)
                metadata = self._keep(chunks, media_type_of(path), "")
            except InvalidError as error:
                yield RecordFailure(path, message_of(error))
                return
            self._files[member] = path
            yield NotePlace(path, front="", form="")
            yield attachment_node(path, metadata)
        yield PutEdge(key, attachment_key(path), ATTACHED)


def _lines(text: str) -> str:
    return text.replace("\r\n", "\n").strip()
