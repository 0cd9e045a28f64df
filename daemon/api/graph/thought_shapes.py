"""The documents for thoughts, and for the nodes that resonate with them."""

from typing import Literal

import msgspec

from daemon.api.shapes import NodeDocument, Request


class NotePlacing(Request, frozen=True):
    """The context from which the folder of a new note is chosen."""

    beside: str | None = None
    """Key of the note that is open."""


class ThoughtContent(Request, frozen=True):
    """A new thought, and optionally its parent and its circle."""

    text: str
    """The label of the new node, also if it has several lines."""
    key: str | None = None
    """Key of the new node; by default it is made from the text."""
    parent: str | None = None
    circle: str | None = None
    publish: bool | Literal["always"] = False
    body: str = ""
    """The body of the new node, in Markdown."""
    place: NotePlacing | None = None
    """If it is given, the node gets a file where new notes go, and a text such as
    `Projects/Shed` names the folder and the label."""


class WisdomDocument(msgspec.Struct, frozen=True):
    """A consensus node that is close in meaning to a thought."""

    circle: str
    key: str
    label: str
    status: str
    resonance: float
    """Resonance of the thought with the consensus node, 0 to 1."""
    resonance_score: float
    """Resonance of its contributions with each other, 0 to 1."""
    contributor_count: int
    member_count: int
    affirm: int
    dissent: int


class ThoughtDocument(msgspec.Struct, frozen=True):
    """A thought, and what it resonates with, as far as that is known."""

    node: NodeDocument
    resonance: float | None
    """Highest resonance with the person's other nodes and with the contributions of
    others in the circle, 0 to 1; null until it is known."""
    wisdom: list[WisdomDocument] | None
    """Consensus nodes of the circle that are close in meaning, the closest first; null
    until they are known. Closeness does not mean that anybody holds the same view."""
    job: str
    """Id of the background work: `GET /v1/thoughts/{job}` returns its results."""
    nearest: str | None
    """Key of the person's node with the highest resonance."""
    done: bool
    cause: str | None
    """Why the background work ended without all results."""
    circle: str | None = None
    """Id of the circle with which it was compared."""
    circle_resonance: float | None = None
    """Resonance with the contributions of others there, 0 to 1; null until known."""
    published: bool | None = None
    """Whether it is published in the circle; null until that is decided."""
    unpublished: str | None = None
    """Why it was not published, although the request asked for it."""
