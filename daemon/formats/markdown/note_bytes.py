"""Writes a node as a note that other programs understand.

Rules of this file:
1. The text is that of the node, letter for letter. A link, a tag or the label is added
   to the properties only if a reader of the note would not find it there anyway.
2. Properties are flat, as other programs want them. Nested values are left out, unless
   the note was written by a person and has them.
3. A note that came from a folder changes only by what a person did. Its derived edges,
   and a label that follows from it, are never written.
"""

import posixpath
from collections.abc import Container, Iterable
from typing import Any, Final

import msgspec
from msgspec.structs import replace

from crdt.errors import InvalidError
from crdt.graph.derived import is_derived
from crdt.graph.records import Edge, Metadata
from crdt.ids import EdgeId
from crdt.properties import front_matter, property_lines
from daemon.formats.labels import label_of
from daemon.formats.markdown import links, notes, properties
from daemon.formats.markdown.attachments import ATTACHED
from daemon.formats.markdown.links import MarkdownLink
from daemon.formats.markdown.note_names import (
    NoteNames,
    folded,
    gives_edge,
    last_name,
)
from daemon.formats.markdown.note_paths import note_origin, tag_of
from daemon.formats.markdown.note_text import (
    NoteForm,
    NoteText,
    content_of,
    fields_in,
    form_of,
)
from daemon.formats.markdown.notes import (
    LINK,
    LINKS,
    PLACEHOLDER_TYPE,
    TAGGED,
    NoteLabels,
    Pointers,
)
from daemon.formats.records import ExportedNode

MAX_LINK_TEXT: Final = 32 * 1024
"""Most characters of links in the properties of a note: nobody reads more of them."""
TAGS: Final = "tags"
TITLE: Final = "title"
_MEANINGS: Final = frozenset((TAGS, TITLE, "tag", "aliases", "alias", "cssclasses"))
"""Properties that have a meaning of their own in other programs."""


class WrittenNote(msgspec.Struct, frozen=True):
    """A node rendered as a note, with the edges that the note omits."""

    form: NoteForm
    text: str
    properties: dict[str, Any]
    left_out: list[EdgeId]
    """Edges that the note omits: too many, or to nodes that no link can name."""

    @property
    def content(self) -> bytes:
        return content_of(self.form, self.text)


def written_note(
    exported: ExportedNode,
    edges: Iterable[Edge],
    path: str,
    names: NoteNames,
    removed_tags: Container[str] | None = None,
) -> WrittenNote:
    """Return the note of a node at `path` (without `.md`); `edges` start at the node.

    A node without a text shows its label as text, unless it came from a note. Its
    properties lose the `removed_tags`; if these are not known, all without an edge.
    """
    node, is_own = exported.node, note_origin(exported) is not None
    stored, text = _stored_parts(exported), shown_text(exported, path)
    fields = property_lines.shown_fields(_fields_in_form(stored), node.metadata)
    parts = _parts(stored, fields, text)
    label = label_of(node.label)
    if is_own:
        # A note briefly has a placeholder's fields if both were created concurrently.
        is_told = node.type == PLACEHOLDER_TYPE or notes.gives_label(path, parts, label)
    else:
        is_told = label == notes.label_in(path, parts)
    if label and not is_told:
        fields[TITLE] = label
    if TITLE in fields:
        fields = {TITLE: fields[TITLE]} | fields  # people look for it at the top
    tags, others = _split_tag_edges(edges)
    if is_own:
        fields = _without_tags(fields, tags, removed_tags)
        tags = {tag: edge for tag, edge in tags.items() if not is_derived(edge)}
    # Parse the text only if there are edges that it may lack links for.
    said = (
        notes.read(path, parts).pointers if tags or others else Pointers(path, node.key)
    )
    fields = _with_tags(fields, tags, said.tags)
    missing = _missing(others, said, names)
    wanted = _set_on_purpose(missing, others, said, names) if is_own else missing
    shown = _shown(wanted, names)
    fields = _with_links(fields, shown.values())
    left_out = [edge.id for edge in missing if edge.id not in shown]
    return WrittenNote(_form_with(stored, fields), text, fields, left_out)


def told_labels(exported: ExportedNode, path: str) -> NoteLabels:
    """Return the labels that a node's note at `path` implies if no `title` is added."""
    return notes.read(path, _told_parts(exported, path)).labels


def told_label(exported: ExportedNode, path: str) -> str:
    """Return the present label of `told_labels`, mostly without parsing."""
    return notes.label_in(path, _told_parts(exported, path))


def _told_parts(exported: ExportedNode, path: str) -> NoteText:
    stored, metadata = _stored_parts(exported), exported.node.metadata
    fields = property_lines.shown_fields(_fields_in_form(stored), metadata)
    return _parts(stored, fields, shown_text(exported, path))


def shown_text(exported: ExportedNode, path: str) -> str:
    """Return the text in the note of a node at `path`: its body, else its label.

    The label is a heading if the name of the file does not say it.
    """
    label = exported.node.label
    if exported.body or note_origin(exported) is not None:
        return exported.body or ""
    is_heading = posixpath.basename(path) != label and len(label.splitlines()) == 1
    return f"# {label}" if is_heading else label


def _stored_parts(exported: ExportedNode) -> NoteText:
    """Return a node's body with the front matter and line ends of its original file."""
    origin, body = note_origin(exported), exported.body or ""
    form = form_of(origin)
    if origin and (text := notes.stored_text({}, body, form.front)).fault:
        return replace(text, form=replace(form, has_front_in_body=True))
    inner, _ = front_matter.split(form.front)
    try:
        return NoteText({} if inner is None else fields_in(inner), body, form)
    except InvalidError:  # merged lines can be no YAML; the metadata have all values
        return NoteText({}, body, replace(form, front=""))


def _fields_in_form(stored: NoteText) -> Metadata:
    return {} if stored.fault else stored.fields


def _form_with(stored: NoteText, fields: Metadata) -> NoteForm:
    form, before = stored.form, _fields_in_form(stored)
    return replace(form, front=property_lines.with_fields(form.front, fields, before))


def _parts(stored: NoteText, fields: Metadata, text: str) -> NoteText:
    """Render the note `stored` with new `fields` and `text`, and parse the result."""
    return notes.text_of(content_of(_form_with(stored, fields), text), stored)


def _missing(edges: list[Edge], said: Pointers, names: NoteNames) -> list[Edge]:
    """Return the edges that no link in the note expresses."""
    said = replace(said, types=[edge.type for edge in edges])
    links = said.by_type()
    known = {kind: names.resolve_all(found, said.path) for kind, found in links.items()}
    return [edge for edge in edges if not gives_edge(edge.type, edge.target, known)]


def _set_on_purpose(
    missing: list[Edge], edges: list[Edge], said: Pointers, names: NoteNames
) -> list[Edge]:
    """Return the `missing` edges that were set explicitly, not derived from a link.

    A derived edge may lack its mark. So each link without an edge accounts for one
    missing edge: one that leads to its name, else any if no file has its name.
    """
    wanted = [edge for edge in missing if not is_derived(edge)]
    if not wanted:
        return []
    targets, unclear = {folded(edge.target) for edge in edges}, 0
    for link in said.by_type().get(LINK, ()):
        resolved = names.resolve_all([link], said.path)
        if not targets.isdisjoint({*map(folded, resolved.keys), *resolved.unknown}):
            continue
        former = [edge for edge in wanted if _may_be_derived(edge, link)]
        if former:
            wanted.remove(former[0])
        elif resolved.unknown and not link.is_tentative:
            unclear += 1
    unclear -= sum(map(is_derived, missing))
    for edge in [edge for edge in wanted if edge.type == LINK][: max(unclear, 0)]:
        wanted.remove(edge)
    return wanted


def _may_be_derived(edge: Edge, link: MarkdownLink) -> bool:
    is_plain = edge.type in (LINK, ATTACHED) and not edge.metadata
    return is_plain and last_name(edge.target) == last_name(link.target)


def _split_tag_edges(edges: Iterable[Edge]) -> tuple[dict[str, Edge], list[Edge]]:
    """Split edges into tag edges, by tag name, and all others."""
    tags: dict[str, Edge] = {}
    others: list[Edge] = []
    for edge in edges:
        tag = tag_of(edge.target) if edge.type == TAGGED else None
        if tag is None:
            others.append(edge)
        else:
            tags[tag] = edge
    return tags, others


def _tag_items(fields: dict[str, Any]) -> tuple[str, list[Any]]:
    """Return the name of the property with the tags, and its items."""
    name = next((name for name in fields if name.lower() == TAGS), TAGS)
    present = fields.get(name)
    items = properties.split_tags(present) if isinstance(present, str) else present
    return name, items if isinstance(items, list) else []


def _without_tags(
    fields: dict[str, Any], tags: Container[str], removed: Container[str] | None
) -> dict[str, Any]:
    """Return the fields without the tags that a person has removed."""

    def has_all(found: list[str]) -> bool:
        return all(
            tag in tags or (removed is not None and tag not in removed)
            for tag in links.normal_tags(found)
        )

    def stays(item: object) -> bool:
        if not isinstance(item, str):
            return True
        is_whole = any(tag in tags for tag in links.normal_tags([item]))
        return is_whole or has_all(properties.split_tags(item))

    name, items = _tag_items(fields)
    kept = [item for item in items if stays(item)]
    return fields if len(kept) == len(items) else {**fields, name: kept}


def _with_tags(
    fields: dict[str, Any], tags: Iterable[str], said: list[str]
) -> dict[str, Any]:
    """Return the fields with the tags that the note lacks."""
    name, items = _tag_items(fields)
    # A note with the tag `wood/oak` has the tag `wood` as well. A tag with a space is
    # said by an item of its own, although a reader finds two tags there.
    said = [*said, *links.normal_tags(map(str, items))]
    missing = [
        tag
        for tag in tags
        if not any(f"{each}/".startswith(f"{tag}/") for each in said)
    ]
    return {**fields, name: [*items, *missing]} if missing else fields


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
        fields[name] = (
            items if len(items) > 1 or isinstance(present, list) else items[0]
        )
    return fields
