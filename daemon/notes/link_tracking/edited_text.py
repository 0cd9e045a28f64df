"""Updates the edges of one text while it is being edited."""

import re
from typing import Final

from crdt.ids import NodeKey
from crdt.read_model.graph_view import body_text
from daemon.notes.link_tracking.requests import LinkRequest

_SIGNS: Final = re.compile(
    r"\[[^\[\]\n]{0,999}\](?:\]|\([^)\n]{0,999}\)|:.*)?|\[|#[^\s#]+|[`$<]|~~~"
)
"""Matches markup that may be, or hide, a link or tag; much faster than parsing."""


class EditedText:
    """A text in an editor. Edges are removed at once, but added only when typing
    pauses.

    So half a name gets no placeholder.
    """

    def __init__(self, key: NodeKey, text: str) -> None:
        """Start from the text as the editor found it."""
        self._key = key
        self._rested = self._last = text

    def changed(self, request: LinkRequest) -> None:
        """Remove the edges of links and tags that were deleted from the text."""
        text = body_text(request.names.graph, self._key)
        if _SIGNS.findall(text) != _SIGNS.findall(self._last):
            request.remove_lost(self._key, self._last)
        self._last = text

    def rested(self, request: LinkRequest) -> None:
        """After a pause in typing, add the new edges and update the label."""
        request.lift_front(self._key, self._rested)
        request.derive([self._key], former=self._rested)
        self._rested = self._last = body_text(request.names.graph, self._key)
