"""Parses one note into its node, its body, and the links and tags that become edges.

Rule: if part of a note cannot be imported, the rest still is, and `Note.faults` lists
the losses. Only a text that is not UTF-8 is refused.
"""

import posixpath
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Iterator
from datetime import date
from typing import Final

import msgspec

from crdt.graph.commands import ImportEdge, ImportNode, PutBody, PutNode
from crdt.graph.records import Metadata
from crdt.ids import (
    MAX_METADATA_BYTES,
    NodeKey,
)
from daemon.formats import field_times
from daemon.formats.fitting import fitting_key
from daemon.formats.labels import label_of
from daemon.formats.markdown import (
    links,
    logseq,
    note_text,
    properties,
)
from daemon.formats.markdown.links import Dialect, FoundLinks, MarkdownLink
from daemon.formats.markdown.note_text import NoteForm, NoteText
from daemon.formats.records import Imported, KnownNote, RecordFailure
from daemon.formats.tar import ArchivedFile
from fractality_client.messages import Message

MAX_NOTE_BYTES: Final = 32 * 1024 * 1024
"""More than a body may have: there may be pictures inside the text."""
SUFFIX: Final = ".md"
NOTE_TYPE: Final = "note"
PLACEHOLDER_TYPE: Final = "placeholder"
TAG_TYPE: Final = "tag"
LINK: Final = "link"
TAGGED: Final = "tagged"
LINKS: Final = " links"
"""Suffix of a property with links, if the edge type alone cannot be its name."""


class Pointers(msgspec.Struct, frozen=True):
    """The links, tags and edges of a note, resolved after all notes are read."""

    path: str
    """Path of the note, without `.md`."""
    source: NodeKey
    links: list[tuple[MarkdownLink, int]] = []
    """Each link in the text, and how often it occurs there."""
    named: list[tuple[str, MarkdownLink]] = []
    """The links in the front matter, with the names of their fields."""
    types: list[str] = []
    """The node's edge types. Links in a property named after one get that type."""
    tags: list[str] = []
    edges: list[ImportEdge] = []
    gone: list[ImportEdge] = []
    """Edges that the note does not show any more."""
    names: list[str] = []
    """Other names by which links may mean this note."""
    day: date | None = None
    """The day that this note has in a journal of Logseq."""

    def by_type(self) -> dict[str, Counter[MarkdownLink]]:
        """Return how often each link occurs, by the types of their edges."""
        found = defaultdict[str, Counter[MarkdownLink]](Counter)
        for link, count in self.links:
            found[LINK][link] += count
        for name, link in self.named:
            kind = name.removesuffix(LINKS)
            found[kind if kind in self.types else LINK][link] += 1
        return found


class NoteLabels(msgspec.Struct, frozen=True):
    """The labels that follow from a note, and so are never written into it."""

    present: str
    """Its `title`, else a `#` heading with which it begins and which is its only one,
    else the name of its file. New labels are derived by this rule."""
    by_any_heading: str
    """The same, but the first heading counts wherever it stands. Exports, the trash and
    late envelopes can hold such labels."""
    without_heading: str
    """The same, but no heading counts. The label of a text that lacks the heading can
    arrive before that text, or outlast it in a merge."""

    def __contains__(self, label: str) -> bool:
        """Whether a label follows from the note by any of these rules."""
        return label in (self.present, self.by_any_heading, self.without_heading)


class NoteContent(msgspec.Struct, frozen=True):
    """The labels, links and fields parsed from a note's text and properties."""

    labels: NoteLabels
    pointers: Pointers
    fields: Metadata
    """The front matter, and the properties of a page of Logseq."""


class Note(msgspec.Struct, frozen=True):
    """The import result of one note file."""

    commands: list[Imported]
    """The commands for its node and body."""
    pointers: Pointers
    form: NoteForm = NoteForm()
    faults: list[RecordFailure] = []
    """The parts that could not be imported as intended, to report to the person."""


def is_note(path: str) -> bool:
    """Whether a file is a note: it ends in `.md`, and no part of its path is hidden."""
    is_hidden = path.startswith(".") or "/." in path
    return path.lower().endswith(SUFFIX) and not is_hidden


def key_of(path: str) -> NodeKey:
    """Return a path as a node key, shortened with a hash if it is no valid key."""
    return fitting_key(path)


def parse(file: ArchivedFile) -> Note:
    """Return the content of a file, or raise `InvalidError` if it cannot be a node."""
    name = unicodedata.normalize("NFC", file.path)
    path, text = name[: -len(SUFFIX)], text_of(file.content)
    said = read(path, text)
    label = said.labels.present
    metadata = {} if text.fault else text.fields
    node = PutNode(key=key_of(path), label=label, type=NOTE_TYPE, metadata=metadata)
    times = field_times.times(said.fields, posixpath.basename(path), file.modified_ms)
    body, missing = note_text.fitting(text.body)
    kept = (
        [
            Message(
                "front_matter.left_in_text",
                "{reason}. It was left in the text",
                reason=text.fault,
            )
        ]
        if text.fault
        else []
    )
    faults = [RecordFailure(name, fault) for fault in [*kept, *missing]]
    return Note([*_commands(node, body, times)], said.pointers, text.form, faults)


def label_in(path: str, text: NoteText) -> str:
    """Return the label that a note implies, mostly without parsing the text."""
    with_heading, without = _leading_labels(path, text)
    is_clear = with_heading.present == without.present
    if is_clear or links.is_only_top_heading(text.shown, dialect_of(path, text.fields)):
        return with_heading.present
    return without.present


def gives_label(path: str, text: NoteText, label: str) -> bool:
    """Whether `label` is one of a note's `NoteLabels`, mostly without parsing."""
    with_heading, without = _leading_labels(path, text)
    if label == without.present:
        return True
    if label == with_heading.by_any_heading != without.by_any_heading:
        return True
    return label in read(path, text).labels


def _leading_labels(path: str, text: NoteText) -> tuple[NoteLabels, NoteLabels]:
    """Return a note's labels with its leading heading as the title, and without it."""
    page = _page(path, text)
    title = properties.title(_fields(text, page), text.front)
    without = _labels(path, title, page, FoundLinks(None, {}, []))
    if label_of(title):
        return without, without
    heading = links.leading_heading(text.shown, dialect_of(path, text.fields))
    found = FoundLinks(heading, {}, [], has_title=True)
    return _labels(path, title, page, found) if heading else without, without


def labels_in(file: ArchivedFile) -> NoteLabels:
    """Return the labels that a note file implies."""
    path = unicodedata.normalize("NFC", file.path)[: -len(SUFFIX)]
    return read(path, text_of(file.content)).labels


def stored_text(metadata: Metadata, body: str, front: str = "") -> NoteText:
    """Build a `NoteText` from a stored node; `front` is its origin's front matter."""
    if not metadata and not front and body.startswith("---"):
        text = text_of(body.encode())
        if text.fault:
            return text
    return NoteText(metadata, body, NoteForm(front))


def dialect_of(path: str, fields: Metadata) -> Dialect:
    """Return by which program's rules a note is written."""
    if logseq.is_page(path):
        return Dialect.LOGSEQ
    # Dendron gives each note these properties, with its times in milliseconds.
    has_times = all(type(fields.get(each)) is int for each in ("created", "updated"))
    return Dialect.DENDRON if has_times and "id" in fields else Dialect.OBSIDIAN


def known_as(path: str, key: NodeKey, text: NoteText) -> KnownNote:
    """Return the names by which links mean a note; this does not parse Markdown."""
    names = [*properties.aliases(text.fields)]
    page = _page(path, text)
    if page is None:
        return KnownNote(path, key, names)
    return KnownNote(path, key, [*names, *page.names], page.day)


def read(path: str, text: NoteText, dialect: Dialect | None = None) -> NoteContent:
    """Parse the note at `path` (without `.md`; empty for a note without a file), by
    default in its own dialect.
    """
    dialect = dialect or dialect_of(path, text.fields)
    found, page = links.find(text.shown, dialect), _page(path, text)
    fields = _fields(text, page)
    if page is not None:
        found = logseq.adapted(found, text.shown)
    named = [
        (name, link)
        for name, value in text.fields.items()
        for link in properties.links([value])
    ]
    known = known_as(path, key_of(path), text)
    pointers = Pointers(
        path,
        known.key,
        [*found.links.items()],
        named,
        tags=[*links.normal_tags([*properties.tags(fields), *found.tags])],
        names=[*known.names],
        day=known.day,
    )
    title = properties.title(fields, text.front)
    return NoteContent(_labels(path, title, page, found), pointers, fields)


def _labels(
    path: str, title: str, page: logseq.LogseqPage | None, found: FoundLinks
) -> NoteLabels:
    heading = found.heading or ""
    leading, name = heading if found.has_title else "", page.file_name if page else ""
    return NoteLabels(
        _first_label(path, title, leading, name),
        _first_label(path, title, page.title if page else "", heading),
        _first_label(path, title, name),
    )


def _first_label(path: str, *titles: str) -> str:
    labels = map(label_of, filter(None, (*titles, posixpath.basename(path))))
    return next(filter(None, labels), None) or key_of(path)


def _fields(text: NoteText, page: logseq.LogseqPage | None) -> Metadata:
    return text.fields if page is None else {**page.properties, **text.fields}


def _page(path: str, text: NoteText) -> logseq.LogseqPage | None:
    if not logseq.is_page(path):
        return None
    return logseq.page_of(path, text.shown, properties.title(text.fields, text.front))


def text_of(content: bytes, known: NoteText | None = None) -> NoteText:
    """Split a note file into front matter and body; oversized front matter stays in the
    body. Front matter equal to that of `known` is not parsed again.
    """
    text = note_text.part(content, known)
    if not text.fault and len(msgspec.json.encode(text.fields)) > MAX_METADATA_BYTES:
        limit = Message(
            "front_matter.too_much_json",
            "front matter: it has more than {limit} bytes of JSON",
            limit=MAX_METADATA_BYTES,
        )
        return text.with_fault(limit)
    return text


def _commands(
    node: PutNode, body: str, times: tuple[int, int] | None
) -> Iterator[Imported]:
    """Yield the commands for a node and its body, also for an empty one.

    The text may have been deleted since the last import.
    """
    if times is None:
        yield node
        yield PutBody(key=node.key, text=body)
        return
    created_ms, updated_ms = times
    yield ImportNode(
        key=node.key,
        label=node.label,
        type=node.type,
        metadata=node.metadata,
        created_ms=created_ms,
        updated_ms=updated_ms,
        is_item=True,
    )
    yield PutBody(key=node.key, text=body, keeps_time=True)
