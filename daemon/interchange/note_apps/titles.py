"""Gives a title to Markdown notes whose file names are none: Notion, TextBundle."""

import codecs
import posixpath
import re
from contextlib import suppress
from typing import Final

from crdt.errors import InvalidError
from crdt.properties import front_matter
from daemon.interchange.markdown.notes import SUFFIX, labels_in
from daemon.interchange.tar import ArchivedFile

UNTITLED_PATH: Final = re.compile(
    r"(?:^|/)([^/]+)(?:( [0-9a-f]{32})|\.textbundle/text)\.md$"
)


def with_title(file: ArchivedFile) -> ArchivedFile:
    """Return a note with a `title`, if it would be labelled by such a file name."""
    found = UNTITLED_PATH.search(file.path)
    content = file.content.removeprefix(codecs.BOM_UTF8)
    if found is None or content.startswith(b"---"):
        return file
    with suppress(InvalidError, UnicodeError):  # reported when the note is read
        labels, text = labels_in(file), content.decode()
        ending = posixpath.basename(file.path).removesuffix(SUFFIX).split()[-1]
        if labels.present == ending or (found[2] and labels.present.endswith(ending)):
            # Notion shortens file names, and begins the text with the whole title.
            title = labels.legacy if found[2] and text.startswith("# ") else found[1]
            text = f"---\n{front_matter.encode({'title': title})}---\n{text}"
            return ArchivedFile(file.path, text.encode(), file.modified_ms)
    return file
