"""Writes a changed label into the part of the note that the label comes from.

That is its `title`, else its leading heading, else its file name.
"""

import posixpath
import re

import msgspec
from msgspec.structs import replace

from daemon.formats.labels import label_of
from daemon.formats.markdown import links
from daemon.formats.markdown.links import MarkdownLink
from daemon.formats.markdown.note_bytes import TITLE, told_labels
from daemon.formats.markdown.note_names import folded
from daemon.formats.markdown.note_paths import is_file_name
from daemon.formats.markdown.note_text import part
from daemon.formats.markdown.notes import PLACEHOLDER_TYPE, labels_in
from daemon.formats.records import ExportedNode
from daemon.formats.tar import ArchivedFile


class Relabelling(msgspec.Struct, frozen=True):
    """The change that reconciles a node's label with its note; at most one field."""

    label: str | None = None
    title: str | None = None
    """The note's new `title` property."""
    text: str | None = None
    path: str | None = None
    """The note's new path, without `.md`."""


def relabelling(exported: ExportedNode, path: str, before: ArchivedFile) -> Relabelling:
    """Return the change that reconciles a note's label and text after either changed.

    `before` is the note when they last matched. If both changed, only an existing
    `title` follows the label. Nothing changes if the new label would need a new
    `title`.
    """
    labels, label = told_labels(exported, path), label_of(exported.node.label)
    if TITLE in part(before.content).fields and TITLE not in exported.node.metadata:
        return Relabelling()  # it was added for a label that fits nowhere else
    told, former = labels.present, labels_in(before)
    if label in ("", told) or (label in labels and labels == former):
        return Relabelling()
    if exported.node.type == PLACEHOLDER_TYPE:
        return Relabelling()  # its label is that of a placeholder with the same key
    if label in former:
        return Relabelling(label=told)
    if TITLE in exported.node.metadata:
        return Relabelling(title=label)
    if _has_heading(exported.body or "", label) and not _has_heading(
        part(before.content).body, label
    ):  # two devices changed the heading, and the text has both
        return Relabelling(label=told)
    if told != former.present:
        return Relabelling()
    return place_for_label(exported, path)


def place_for_label(exported: ExportedNode, path: str) -> Relabelling:
    """Return the change that makes the note at `path` imply its node's label."""
    label = label_of(exported.node.label)

    def tells_it(note: ExportedNode, at: str) -> bool:
        return told_labels(note, at).present == label

    if not label or tells_it(exported, path):
        return Relabelling()
    if TITLE in exported.node.metadata:
        return Relabelling(title=label)
    text = _with_title(exported.body or "", label)
    if text is not None and tells_it(replace(exported, body=text), path):
        return Relabelling(text=text)
    renamed = posixpath.join(posixpath.dirname(path), label)
    if is_file_name(label) and tells_it(exported, renamed):
        return Relabelling(path=renamed)
    return Relabelling()


def _has_heading(text: str, label: str) -> bool:
    return any(line.strip("# \t") == label for line in text.splitlines())


def _with_title(text: str, label: str) -> str | None:
    """Return the text with `label` as its title heading; None if it has no title."""
    found = links.find(text)
    if not found.has_title or found.heading is None:
        return None
    place = re.match(rf"(\s*+(?:#[ \t]++)?){re.escape(found.heading)}", text)
    return place and place[1] + label + text[place.end() :]


def is_mixed(link: MarkdownLink, former: str, name: str) -> bool:
    """Whether a link has a note's `former` name, or a merge of that and `name`.

    If two devices rewrote a link concurrently, it has the letters of both names, and no
    others. `[[Tea 2026]]` means neither `Tea` nor `Tea 2`.
    """
    shown = folded(posixpath.basename(link.target))
    return shown == folded(former) or _is_made_of(shown, folded(former), folded(name))


def _is_made_of(text: str, one: str, other: str) -> bool:
    """Whether `text` is an interleaving of `one` and `other`.

    A letter may belong to both.
    """
    # For each number of letters of `one` that were met: a bit for each such number of
    # `other`. So long names of the same letters do not take long, either.
    met = [1] + [0] * len(one)
    for letter in text:
        next_ones = sum(1 << at for at, each in enumerate(other) if each == letter)
        further = [(row & next_ones) << 1 for row in met]
        after = [*further]
        for at, each in enumerate(one):
            if each == letter:
                after[at + 1] |= met[at] | further[at]
        met = after
        if not any(met):
            return False
    return bool(met[-1] >> len(other) & 1)
