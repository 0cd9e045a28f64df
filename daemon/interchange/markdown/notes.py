"""Parses one note into its node, its body, and the links and tags that become edges.

Rule: of a note that cannot be taken whole, all else is taken, and `Note.faults` says
what is missing. Only a text that is not UTF-8 is refused.
"""

import posixpath
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Iterator
from datetime import date
from typing import Final

import msgspec

from crdt.graph.commands import ImportEdge, ImportNode, PutBody, PutNode
from crdt.ids import (
    MAX_METADATA_BYTES,
    NodeKey,
)
from daemon.interchange import field_times
from daemon.interchange.fitting import fitting_key
from daemon.interchange.labels import label_of
from daemon.interchange.markdown import (
    links,
    logseq,
    note_text,
    properties,
)
from daemon.interchange.markdown.links import MarkdownLink
from daemon.interchange.markdown.note_text import NoteForm, NoteText
from daemon.interchange.records import Imported, RecordFailure
from daemon.interchange.tar import ArchivedFile

MAX_NOTE_BYTES: Final = 32 * 1024 * 1024
"""More than a body may have: there may be pictures inside the text."""
SUFFIX: Final = ".md"
NOTE_TYPE: Final = "note"
PLACEHOLDER_TYPE: Final = "placeholder"
TAG_TYPE: Final = "tag"
LINK: Final = "link"
TAGGED: Final = "tagged"
LINKS: Final = " links"
"""Ends the name of a field with links if it cannot be only the type of the edges."""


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
    """Types of edges that the node has: a field of this name gives such edges, too."""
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


class Note(msgspec.Struct, frozen=True):
    """The content of one file."""

    commands: list[Imported]
    """The commands for its node and body."""
    pointers: Pointers
    form: NoteForm = NoteForm()
    faults: list[RecordFailure] = []
    """What could not be taken as it was meant, for the person."""


def is_note(path: str) -> bool:
    """Whether a file is a note: it ends in `.md`, and no part of its path is hidden."""
    is_hidden = any(part.startswith(".") for part in path.split("/"))
    return path.lower().endswith(SUFFIX) and not is_hidden


def key_of(path: str) -> NodeKey:
    """Return the key for a path or name: the same, or a shorter one with a hash."""
    return fitting_key(path)


def parse(file: ArchivedFile) -> Note:
    """Return the content of a file, or raise `InvalidError` if it cannot be a node."""
    name = unicodedata.normalize("NFC", file.path)
    text = note_text.part(file.content)
    if not text.fault and len(msgspec.json.encode(text.fields)) > MAX_METADATA_BYTES:
        limit = f"front matter: it has more than {MAX_METADATA_BYTES} bytes of JSON"
        text = text.with_fault(limit)
    return _own_note(name, text, file.modified_ms)


def label_in(file: ArchivedFile) -> str:
    """Return the label that a note tells."""
    (node, *_) = parse(file).commands
    return node.label if isinstance(node, PutNode | ImportNode) else ""


def _own_note(name: str, text: NoteText, modified_ms: int) -> Note:
    path = name[: -len(SUFFIX)]
    key = key_of(path)
    shown, fields = text.shown, text.fields
    found = links.find(shown)
    names, day = [*properties.aliases(fields)], None
    page = logseq.page_of(path, shown)
    if page is not None:
        found = logseq.adapted(found, shown)
        fields = {**page.properties, **fields}
        names, day = [*names, *page.names], page.day
    titles = (
        properties.title(fields, text.front),
        "" if page is None else page.title,
        found.heading or "",
        posixpath.basename(path),
    )
    label = next((label for label in map(label_of, titles) if label), key)
    metadata = {} if text.fault else text.fields
    node = PutNode(key=key, label=label, type=NOTE_TYPE, metadata=metadata)
    times = field_times.times(fields, posixpath.basename(path), modified_ms)
    body, missing = note_text.fitting(text.body)
    kept = [f"{text.fault}. It was left in the text"] if text.fault else []
    named = [
        (name, link)
        for name, value in text.fields.items()
        for link in properties.links([value])
    ]
    tags = [*links.normal_tags([*properties.tags(fields), *found.tags])]
    return Note(
        [*_commands(node, body, times)],
        Pointers(
            path, key, [*found.links.items()], named, tags=tags, names=names, day=day
        ),
        text.form,
        faults=[RecordFailure(name, fault) for fault in [*kept, *missing]],
    )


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
