"""The small edits of a note's text that `POST /v1/nodes/{key}/edits` takes."""

from typing import Annotated

import msgspec

type _Heading = Annotated[str, msgspec.Meta(pattern=r"\S", max_length=4096)]


class _TextEdit(
    msgspec.Struct, frozen=True, forbid_unknown_fields=True, tag_field="op"
):
    """The base of all edits of a text."""


class AppendText(_TextEdit, frozen=True, tag="append"):
    """Add lines at the end of the text, or of the section below a heading."""

    text: Annotated[str, msgspec.Meta(pattern=r"\S")]
    """Markdown. List items and table rows join a list or table that ends there."""
    heading: _Heading | msgspec.UnsetType | None = msgspec.UNSET
    """The heading to append below: `Tasks` or, if that is ambiguous, `## Tasks` or
    `Monday#Tasks`.
    """


class ReplaceText(_TextEdit, frozen=True, tag="replace"):
    """Replace a string that occurs exactly once in the text."""

    old: Annotated[str, msgspec.Meta(min_length=1)]
    """The exact string. It may span lines."""
    new: str
    """What takes its place; empty to delete it."""


type TextEdit = AppendText | ReplaceText
