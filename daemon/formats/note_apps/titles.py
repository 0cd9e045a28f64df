"""Adds a title to notes whose file names are not titles: Notion, TextBundle."""

import codecs
import posixpath
import re
from contextlib import suppress
from typing import Final

from crdt.errors import InvalidError
from crdt.properties import front_matter
from daemon.formats.markdown.notes import SUFFIX, labels_in, text_of
from daemon.formats.tar import ArchivedFile

UNTITLED_PATH: Final = re.compile(
    r"(?:^|/)([^/]+)(?:( [0-9a-f]{32})|\.textbundle/text)\.md$"
)
BUNDLES: Final = (".textbundle", ".textpack")


def path_in_bundle(path: str, imported: str) -> str:
    """Return a file's path, with a `.textbundle` folder if the whole import is one."""
    stem, suffix = posixpath.splitext(imported.replace("\\", "/").rstrip("/"))
    return f"{stem}.textbundle/{path}" if suffix.lower() in BUNDLES else path


def with_title(file: ArchivedFile, imported: str = "") -> ArchivedFile:
    """Add a `title` to a note that a Notion or TextBundle file name would label.

    `imported` is the name of the whole folder or archive, which may be one TextBundle.
    """
    found = UNTITLED_PATH.search(path_in_bundle(file.path, imported))
    if found is None:
        return file
    with suppress(InvalidError, UnicodeError):  # reported when the note is read
        content = file.content.removeprefix(codecs.BOM_UTF8)
        labels, text = labels_in(file), content.decode()
        ending = posixpath.basename(file.path).removesuffix(SUFFIX).split()[-1]
        if labels.present == ending or (found[2] and labels.present.endswith(ending)):
            # Notion shortens file names, and begins the text with the whole title.
            has_heading = found[2] and text.startswith("# ")
            title = labels.by_any_heading if has_heading else found[1]
            titled = _titled(text, title).encode()
            return ArchivedFile(file.path, titled, file.modified_ms)
    return file


def _titled(text: str, title: str) -> str:
    """Add a title to the front matter, unless that would change its other fields."""
    line = front_matter.encode({"title": title})
    if not text.startswith("---"):
        return f"---\n{line}---\n{text}"
    first, _, rest = text.partition("\n")
    titled = f"{first}\n{line}{rest}"
    fields = {"title": title, **text_of(text.encode()).fields}
    return titled if text_of(titled.encode()).fields == fields else text
