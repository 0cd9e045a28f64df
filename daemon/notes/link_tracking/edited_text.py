"""Follows the links and tags of one text while somebody writes it."""

import re
from typing import Final

from crdt.ids import NodeKey
from crdt.read_model.graph_view import body_text
from daemon.notes.link_tracking.requests import LinkRequest

_SIGNS: Final = re.compile(
    r"\[[^\[\]\n]{0,999}\](?:\]|\([^)\n]{0,999}\)|:.*)?|\[|#[^\s#]+|[`$<]|~~~"
)
"""What may be a link or a tag, or hide one. To find it is fast, unlike parsing."""


class EditedText:
    """A text in an editor. An edge goes at once, and comes when the writer rests.

    So half a name gets no placeholder, and a device of 0.5.0 does not write an edge
    into its file that has just lost its link.
    """

    def __init__(self, key: NodeKey, text: str) -> None:
        """Start from the text as the editor found it."""
        self._key = key
        self._rested = self._last = text

    def changed(self, request: LinkRequest) -> None:
        """Take away the edges of what the text has lost."""
        text = body_text(request.names.graph, self._key)
        if _SIGNS.findall(text) != _SIGNS.findall(self._last):
            request.remove_lost(self._key, self._last)
        self._last = text

    def rested(self, request: LinkRequest) -> None:
        """Make the edges of what the text has gained, and let its label follow."""
        request.lift_front(self._key, self._rested)
        request.derive([self._key], former=self._rested)
        self._rested = self._last = body_text(request.names.graph, self._key)
