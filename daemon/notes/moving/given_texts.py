"""Turns the text that a person or program submits into the commands for a note.

Rules of this file:
1. The text is parsed like a file, so the note's file gets exactly these bytes.
2. Front matter becomes properties, and keeps its lines. If it is not valid YAML, it
   stays in the body as it does in a file, and nothing is put above it.
"""

from collections.abc import Iterator
from posixpath import basename

from msgspec.structs import replace

from crdt.errors import InvalidError
from crdt.graph.commands import Executable, PutBody, PutNode, SetOrigin, text_tag
from crdt.graph.limits import is_metadata_name
from crdt.graph.origin import Origin, origin_of, shown_metadata
from crdt.graph.records import Metadata, Node, is_same
from crdt.ids import NodeKey
from crdt.properties import front_matter
from crdt.properties.property_lines import fields_of, shown_fields, with_fields
from crdt.read_model.graph_view import GraphView, body_text, visible_node
from crdt.read_model.text_search.text_index import file_name
from crdt.store.sources.notes_folders import read_notes_folders
from daemon.formats.labels import label_of
from daemon.formats.markdown import notes, properties
from daemon.formats.markdown.note_bytes import written_note
from daemon.formats.markdown.note_names import NoteNames
from daemon.formats.markdown.note_paths import note_paths
from daemon.formats.markdown.note_text import NoteText, body_of, check_whole
from daemon.formats.markdown.notes import NOTE_TYPE, SUFFIX
from daemon.formats.records import ExportedNode
from daemon.notes.links.deriving import is_first_line
from daemon.notes.moving.new_notes import NewNotePlace
from fractality_client.messages import Message


class GivenNote:
    """A submitted Markdown text, with extra `metadata` merged into its front matter."""

    def __init__(self, text: str, metadata: Metadata) -> None:
        """Raise `InvalidError` if the text is too large, or cannot get `metadata`."""
        check_whole(content := text.encode())
        parts, self._metadata = notes.text_of(content), metadata
        if metadata:
            _check_front(parts)
            fields = shown_fields(parts.fields, parts.fields | metadata)
            front = with_fields(parts.form.front, fields, parts.fields)
            parts = NoteText(fields, parts.body, replace(parts.form, front=front))
        self._parts = parts

    def creating(
        self, graph: GraphView, key: str, path: str, network: str
    ) -> tuple[PutNode, PutBody, SetOrigin]:
        """Return the commands for a new note; `path` begins with its source."""
        (source, _, item), parts = path.partition("/"), self._parts
        label = _label(graph, item, parts)
        origin = Origin(source, item, parts.form.front or None, parts.form.words)
        return (
            PutNode(key, label, NOTE_TYPE, _named(parts) | self._metadata, network),
            PutBody(key, parts.body),
            SetOrigin(key=key, origin=origin),
        )


def inserting_front(graph: GraphView, node: Node, given: NoteText) -> list[Executable]:
    """Return the commands that give a note the properties of a filled template.

    They fill missing and empty properties, and add items to lists. Raises
    `InvalidError` if an invalid front matter is in the way.
    """
    own, body = shown_metadata(node.metadata), body_text(graph, node.key)
    if own or body.strip():
        _check_front(given)
    if given.form.front:
        _check_front(notes.stored_text(own, body))
    changes = {
        name: _filled(own.get(name), value) for name, value in _named(given).items()
    }
    return [*_with_front(node, origin_of(node), given, changes)]


def takes_front(graph: GraphView, key: str, given: NoteText, former: str) -> bool:
    """Whether the front matter of a node's new body is to become its properties.

    It is not if the node gets no file, or if the `former` body had one already: that is
    the second front matter of a file.
    """
    node = visible_node(graph, key)
    if node is None or not _named(given) or body_of(former) != former:
        return False
    return _file_origin(graph, node) is not None


def replacing_front(graph: GraphView, key: str, given: NoteText) -> list[Executable]:
    """Return the commands that set the properties in a front matter; others stay."""
    node = visible_node(graph, key)
    if node is None or (origin := _file_origin(graph, node)) is None:
        return []
    if origin_of(node) is None and is_first_line(node.label, given.body):
        node = replace(node, label=_label(graph, origin.item, given))
    return [*_with_front(node, origin, given, _named(given))]


def lifting_front(
    graph: GraphView, key: NodeKey, former: str, *, may_replace: bool
) -> list[Executable]:
    """Return the commands that move a new front matter from a body to the properties.

    `former` is the body before the edit.
    """
    node, body = visible_node(graph, key), body_text(graph, key)
    if node is None or not front_matter.may_have_front(body):
        return []
    given, own = notes.text_of(body.encode()), node.metadata
    is_allowed = may_replace or is_same(own | _named(given), _named(given) | own)
    if not (is_allowed and takes_front(graph, key, given, former)):
        return []
    return [
        *replacing_front(graph, key, given),
        PutBody(key, given.body, text_tag(body)),
    ]


def _label(graph: GraphView, item: str, text: NoteText) -> str:
    return notes.label_in(item[: -len(SUFFIX)], text)


def _named(text: NoteText) -> Metadata:
    """Return a text's properties with valid metadata names; none if unreadable."""
    fields = {} if text.fault else text.fields
    return {name: value for name, value in fields.items() if is_metadata_name(name)}


def _check_front(text: NoteText) -> None:
    if text.fault:
        detail = Message(
            "front_matter.cannot_join",
            "its properties cannot be combined with others: {reason}",
            reason=text.fault,
        )
        raise InvalidError("text", detail)


def _filled(own: object, given: object) -> object:
    if isinstance(own, list) and isinstance(given, list):
        return [*own, *(each for each in given if each not in own)]
    return given if own is None or (own == "" and given is not None) else own


def _file_origin(graph: GraphView, node: Node) -> Origin | None:
    """Return where a node has or gets its note's file, None if it has none."""
    if (origin := origin_of(node)) is not None:
        return origin if file_name(node) else None
    folders = graph.read_store(read_notes_folders).values()
    source = min((e.source for e in folders if e.has_new_thoughts), default=None)
    name = note_paths([ExportedNode(node)]).get(node.key)
    if source is None or name is None:
        return None
    path = NewNotePlace(graph, None).for_file(basename(name) + SUFFIX, source) or ""
    return Origin(source, path.partition("/")[2])


def _with_front(
    node: Node, origin: Origin | None, given: NoteText, changes: Metadata
) -> Iterator[Executable]:
    """Yield commands that change properties; new ones get their lines from `given`."""
    own = shown_metadata(node.metadata)
    is_titled = not is_same(changes.get("title"), own.get("title"))
    title = label_of(properties.title(changes, given.front)) if is_titled else ""
    yield PutNode(node.key, title or node.label, node.type, own | changes, node.network)
    if origin is None or not notes.is_note(origin.item):
        return
    front = given.form.front or origin.front
    if own:
        note = ExportedNode(replace(node, metadata=own), origin=origin)
        path = origin.item[: -len(SUFFIX)]
        written = written_note(note, (), path, NoteNames({}), ())
        front = _joined(written.form.front, given)
    form = given.form.words or origin.form
    origin = replace(origin, front=front or None, form=form)
    yield SetOrigin(key=node.key, origin=origin)


def _joined(front: str, given: NoteText) -> str:
    """Append to the front matter `front` the properties of `given` that it lacks."""
    present = fields_of(front)
    new = {name: value for name, value in given.fields.items() if name not in present}
    added = with_fields(given.form.front, new, given.fields) if new else ""
    lines = (front_matter.split(each)[0] or "" for each in (front, added))
    return f"---\n{''.join(lines)}---\n" if added else front
