"""Writes a node as a note that other programs understand.

Rules of this file:
1. The text is that of the node, letter for letter. A link, a tag or the label is added
   to the properties only if a reader of the note would not find it there anyway.
2. Properties are flat, as other programs want them. Nested values are left out, unless
   the note was written by a person and has them.
3. A note that came from a folder, and whose node did not change, has the same bytes.
"""

import posixpath
from collections.abc import Iterable
from typing import Any, Final

import msgspec
from msgspec.structs import replace

from crdt.errors import InvalidError
from crdt.graph.commands import ImportNode, PutNode
from crdt.graph.limits import is_metadata_name
from crdt.graph.records import Edge, Metadata
from crdt.ids import EdgeId
from daemon.interchange.labels import label_of
from daemon.interchange.markdown import (
    front_matter,
    links,
    notes,
    properties,
    property_lines,
)
from daemon.interchange.markdown.note_form import content_of, form_of
from daemon.interchange.markdown.note_names import NoteNames, folded, is_meant
from daemon.interchange.markdown.note_paths import note_origin, tag_of
from daemon.interchange.markdown.note_text import NoteForm
from daemon.interchange.markdown.notes import LINK, LINKS, TAGGED, Pointers
from daemon.interchange.records import ExportedNode
from daemon.interchange.tar import ArchivedFile

MAX_LINK_TEXT: Final = 32 * 1024
"""Most characters of links in the properties of a note: nobody reads more of them."""
TAGS: Final = "tags"
TITLE: Final = "title"
_MEANINGS: Final = frozenset((TAGS, TITLE, "tag", "aliases", "alias", "cssclasses"))
"""Properties that have a meaning of their own in other programs."""


class WrittenNote(msgspec.Struct, frozen=True):
    """The note of a node, and what it says."""

    form: NoteForm
    text: str
    properties: dict[str, Any]
    left_out: list[EdgeId]
    """Edges that it does not show: too many, or to nodes that no link can mean."""

    @property
    def content(self) -> bytes:
        """Its bytes."""
        return content_of(self.form, self.text)


def note_bytes(
    exported: ExportedNode, edges: Iterable[Edge], path: str, names: NoteNames
) -> bytes:
    """Return the note of a node at `path` (without `.md`); `edges` start at the node.

    A node without a text shows its label as text, unless it came from a note.
    """
    return written_note(exported, edges, path, names).content


def written_note(
    exported: ExportedNode, edges: Iterable[Edge], path: str, names: NoteNames
) -> WrittenNote:
    """Return the note of a node as `note_bytes` does, and what it says."""
    node, origin = exported.node, note_origin(exported)
    (form, before), text = _form_and_fields(exported), shown_text(exported, path)
    fields = _flat_fields(before, node.metadata)
    said_label, said = _read(path, _front(form, before, fields), text)
    label = label_of(node.label)
    if label not in ("", said_label):
        fields[TITLE] = label
    if TITLE in fields:
        fields = {TITLE: fields[TITLE]} | fields  # people look for it at the top
    tags, others = _parted(edges)
    fields = _with_tags(fields, tags, said.tags, may_drop=origin is not None)
    missing = _missing(others, said, names, is_own=origin is not None)
    shown = _shown(missing, names)
    fields = _with_links(fields, shown.values())
    form = replace(form, front=_front(form, before, fields))
    left_out = [edge.id for edge in missing if edge.id not in shown]
    return WrittenNote(form, text, fields, left_out)


def told_label(exported: ExportedNode, path: str) -> str:
    """Return the label that a note at `path` tells without another `title`."""
    form, before = _form_and_fields(exported)
    front = _front(form, before, _flat_fields(before, exported.node.metadata))
    return _read(path, front, shown_text(exported, path))[0]


def shown_text(exported: ExportedNode, path: str) -> str:
    """Return the text in the note of a node at `path`: its body, else its label.

    The label is a heading if the name of the file does not say it.
    """
    label = exported.node.label
    if exported.body or note_origin(exported) is not None:
        return exported.body or ""
    is_heading = posixpath.basename(path) != label and len(label.splitlines()) == 1
    return f"# {label}" if is_heading else label


def _form_and_fields(exported: ExportedNode) -> tuple[NoteForm, Metadata]:
    form = form_of(note_origin(exported))
    try:
        return form, property_lines.fields_of(form.front)
    except InvalidError:  # merged lines can be no YAML; the metadata have all values
        return replace(form, front=""), {}


def _front(form: NoteForm, before: Metadata, fields: Metadata) -> str:
    return property_lines.with_fields(form.front, fields, before)


def _flat_fields(before: Metadata, metadata: Metadata) -> dict[str, Any]:
    """Return the properties for metadata; `before` are those that the note had."""
    # The note may have properties that no node can have.
    fields = {
        name: value for name, value in before.items() if not is_metadata_name(name)
    }
    return fields | {
        name: value
        for name, value in metadata.items()
        if name in before or _is_flat(value)
    }


def _read(path: str, front: str, text: str) -> tuple[str, Pointers]:
    """Return the label, the links and the tags that a reader finds in a note."""
    content = content_of(NoteForm(front), text)
    note = notes.parse(ArchivedFile(path + notes.SUFFIX, content))
    (node, *_) = note.commands
    label = node.label if isinstance(node, PutNode | ImportNode) else ""
    return label, note.pointers


def _missing(
    edges: list[Edge], said: Pointers, names: NoteNames, *, is_own: bool
) -> list[Edge]:
    """Return the edges that no link in a note says."""
    said = replace(said, types=[edge.type for edge in edges])
    links = said.by_type()
    known = {kind: names.meant(found, said.path) for kind, found in links.items()}
    missing = [edge for edge in edges if not is_meant(edge.type, edge.target, known)]
    if is_own and LINK in known:
        # A link of unclear meaning gave one of these edges when the note was read.
        unclear = known[LINK].unknown - {folded(edge.target) for edge in edges}
        for edge in [edge for edge in missing if edge.type == LINK][: len(unclear)]:
            missing.remove(edge)
    return missing


def _is_flat(value: object) -> bool:
    """Whether a value is a single one, or a list of such."""
    values = value if isinstance(value, list) else [value]
    return not any(isinstance(each, dict | list) for each in values) and (
        front_matter.is_plain(value)
    )


def _parted(edges: Iterable[Edge]) -> tuple[list[str], list[Edge]]:
    """Return the tags that edges give, and the other edges."""
    tags: list[str] = []
    others: list[Edge] = []
    for edge in edges:
        tag = tag_of(edge.target) if edge.type == TAGGED else None
        if tag is None:
            others.append(edge)
        else:
            tags.append(tag)
    return tags, others


def _with_tags(
    fields: dict[str, Any], tags: list[str], said: list[str], *, may_drop: bool
) -> dict[str, Any]:
    """Return the fields with tags that the note lacks, and without those it lost."""
    name = next((name for name in fields if name.lower() == TAGS), TAGS)
    present = fields.get(name)
    items = properties.split_tags(present) if isinstance(present, str) else present
    items = items if isinstance(items, list) else []
    kept = [
        item
        for item in items
        if not may_drop or not isinstance(item, str) or _has_all(tags, item)
    ]
    # A note with the tag `wood/oak` has the tag `wood` as well. A tag with a space is
    # said by an item of its own, although a reader finds two tags there.
    said = [*said, *links.normal_tags(map(str, items))]
    missing = [
        tag
        for tag in tags
        if not any(f"{each}/".startswith(f"{tag}/") for each in said)
    ]
    if not missing and len(kept) == len(items):
        return fields
    return {**fields, name: [*kept, *missing]}


def _has_all(tags: list[str], item: str) -> bool:
    """Whether `tags` has an item of a property, or all that a reader finds in it."""
    return any(
        all(tag in tags for tag in links.normal_tags(found))
        for found in ([item], properties.split_tags(item))
    )


def _shown(edges: Iterable[Edge], names: NoteNames) -> dict[EdgeId, tuple[str, str]]:
    """Return the types and links of the edges that a note shows in its properties."""
    shown: dict[EdgeId, tuple[str, str]] = {}
    room = MAX_LINK_TEXT
    for edge in edges:
        target = names.link_to(edge.target)
        room -= len(target or "")
        if room < 0:
            break
        if target is not None:
            shown[edge.id] = edge.type, f"[[{target}]]"
    return shown


def _with_links(
    fields: dict[str, Any], found: Iterable[tuple[str, str]]
) -> dict[str, Any]:
    """Return the fields with links, each in the property that its type names."""
    added: dict[str, list[str]] = {}
    for kind, link in found:
        is_free = kind not in _MEANINGS and not isinstance(fields.get(kind), dict)
        added.setdefault(kind if is_free else kind + LINKS, []).append(link)
    fields = dict(fields)
    for name, new in added.items():
        present = fields.get(name)
        items = present if isinstance(present, list) else [present]
        items = [item for item in items if item is not None]
        items += [link for link in dict.fromkeys(new) if link not in items]
        fields[name] = items if len(items) > 1 else items[0]
    return fields
