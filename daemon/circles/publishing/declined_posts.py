"""Remembers the notes and headings that a person unticked or withdrew in one circle.

An unticked one has a field in the shared state node, until it is posted. A withdrawn
one is known by its retraction in the circle. Both reach all of the person's devices.
"""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Final

from consensus.records.contribution import Reference
from crdt.graph.records import Metadata
from daemon.circles.publishing.heading_references import (
    NOTE_BYTES,
    heading_reference,
    note_of_heading,
)
from daemon.circles.publishing.note_drafts import against_note
from daemon.circles.publishing.note_parts import PostSource
from daemon.circles.publishing.own_posts import OwnPosts

_FIELD: Final = "unticked."


class DeclinedPosts:
    """The notes and headings that were unticked or withdrawn, and not posted since."""

    def __init__(self, own: OwnPosts) -> None:
        self._own = own
        self._references = {*own.withdrawn}
        for name in own.fields:
            if name.startswith(_FIELD):
                with suppress(ValueError):
                    self._references.add(bytes.fromhex(name.removeprefix(_FIELD)))
        secret = own.identity.reference_secret
        self._of_headings = {note_of_heading(secret, e) for e in self._references}

    def __contains__(self, source: PostSource) -> bool:
        """Whether a row is declined, or would send the text of one that is."""
        own = self._own
        if post := own.by_source.get(source):
            return own.fields.get(_FIELD + post.reference.hex()) == "update"
        note = PostSource(source.key)
        if source.heading is not None:
            return self.has_exactly(source) or (
                note not in own.by_source and self.has_exactly(note)
            )
        starts = (each[:NOTE_BYTES] for each in _references(own, note))
        return self.has_exactly(note) or not self._of_headings.isdisjoint(starts)

    def has_exactly(self, source: PostSource) -> bool:
        """Whether this very note or heading is declined."""
        return not self._references.isdisjoint(_references(self._own, source))


def declined_fields(
    own: OwnPosts, unticked: Iterable[PostSource], posted: Iterable[PostSource]
) -> Metadata:
    """Return the shared state fields that mark `unticked`, and unmark `posted`.

    A note that starts unticked anyway, such as an empty one, is not marked.
    """
    fields: Metadata = {
        _FIELD + own.reference_for(each).hex(): "update"
        if each in own.by_source
        else "post"
        for each in unticked
        if (part := own.notes.part(each))
        and (each in own.by_source or against_note(part) is None)
    }
    return fields | {_FIELD + own.reference_for(each).hex(): None for each in posted}


def _references(own: OwnPosts, source: PostSource) -> Iterator[Reference]:
    """Yield the references of a note or heading, also those from before renames."""
    yield own.reference_for(source)
    for key in own.notes.former_keys(source.key):
        note = own.identity.reference(key)
        if source.heading is None:
            yield note
        else:
            yield heading_reference(own.identity.reference_secret, note, source.heading)
