"""Takes Notion's ids out of the names of files and folders, and out of links."""

import html
import posixpath
import re
from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from typing import Final
from urllib.parse import unquote

from daemon.formats.markdown.links import Dialect, link_places, replaced
from daemon.formats.markdown.note_index import absolute_target
from daemon.formats.markdown.note_names import folded
from daemon.formats.numbered_names import numbered_names

_ID: Final = re.compile(r"(?<=[^/])( |%20)([0-9a-f]{32})(?=(?:_all)?(?:\.\w+)?(?:/|$))")
_ANY_ID: Final = re.compile(rb"(?: |%20)[0-9a-f]{32}")
_RELATIVE_HREF: Final = re.compile(r'(?<=href=")(?![a-z]+:|//)[^"]+(?=")')


def has_id(path: str) -> bool:
    """Whether the name of a file, or of a folder around it, ends in an id."""
    return _ID.search(path) is not None


class PlainNames:
    """The names of an export's pages; namesakes in one folder are numbered."""

    def __init__(self) -> None:
        self._numbers: dict[str, str] = {}
        """The ending that replaces each id: nothing, or a space and a number."""
        self._unused = defaultdict[str, Iterator[str]](lambda: numbered_names(""))

    def path(self, path: str) -> str:
        """Return a path without ids."""
        for found in _ID.finditer(path):
            if found[2] not in self._numbers:
                title = folded(path[: found.start()])
                self._numbers[found[2]] = next(self._unused[title])
        return self._without_ids(path)

    def content(self, content: bytes, path: str) -> bytes:
        """Return the note at `path`, with links that have no ids."""
        if not _ANY_ID.search(content):  # most notes need no parsing
            return content
        with suppress(UnicodeError):  # reported when the note is read
            text, changes = content.decode(), []
            for place in link_places(
                text, lambda e: has_id(e.target), Dialect.OBSIDIAN
            ):
                self.path(absolute_target(place.link, path))
                start, end = place.folder[0], place.name[1]
                changes.append((start, end, self._without_ids(text[start:end])))
            return replaced(text, changes).encode()
        return content

    def index_page(self, content: bytes, path: str) -> bytes:
        """Return the `index.html` at `path`, with links that have no ids."""

        def plain(href: re.Match[str]) -> str:
            target = posixpath.join(path, "..", unquote(html.unescape(href[0])))
            self.path(posixpath.normpath(target))
            return self._without_ids(href[0])

        text = _RELATIVE_HREF.sub(plain, content.decode(errors="surrogateescape"))
        return text.encode(errors="surrogateescape")

    def _without_ids(self, text: str) -> str:
        return _ID.sub(lambda e: self._numbers.get(e[2], "").replace(" ", e[1]), text)
