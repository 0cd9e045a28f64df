"""Names converted notes, and writes them as Markdown with front matter."""

import posixpath
import re
from collections import Counter
from collections.abc import Iterable, Sequence
from typing import Any, Final
from urllib.parse import quote

import msgspec

from crdt.properties import front_matter
from daemon.formats.escaping import escaped, link_text
from daemon.formats.labels import label_of
from daemon.formats.markdown.attachments import media_type_of
from daemon.formats.markdown.note_names import folded
from daemon.formats.markdown.note_paths import label_name
from daemon.formats.markdown.notes import SUFFIX
from daemon.formats.tar import ArchivedFile
from daemon.formats.timestamps import format_time

UNTITLED: Final = "Untitled"
_SEPARATORS: Final = re.compile(r"[,\s]+")
_SPECIAL_IN_URLS: Final = re.compile(r"""[\s%#?()<>\[\]\\|"'&:]""")


class ConvertedNote(msgspec.Struct):
    """A note of another app, without its text."""

    title: str
    created_ms: int = 0
    updated_ms: int = 0
    tags: Sequence[str] = ()
    fields: dict[str, Any] = {}
    """Further properties; those that are empty or false are not written."""
    folder: str = ""
    path: str = ""
    """Its path, with `.md`; see `name_notes`."""

    def file(self, body: str, modified_ms: int = 0) -> ArchivedFile:
        """Return the Markdown file."""
        fields = {
            "title": label_of(self.title),
            "created": self.created_ms and format_time(self.created_ms),
            "updated": self.updated_ms and format_time(self.updated_ms),
            "tags": [*dict.fromkeys(filter(None, map(_tag, self.tags)))],
            **self.fields,
        }
        front = {name: value for name, value in fields.items() if value}
        lines = front_matter.encode(front) if front else ""
        body = body.replace("\r\n", "\n").strip("\n")
        text = f"---\n{lines}---\n{body}" + "\n" * bool(body)
        return ArchivedFile(self.path, text.encode(errors="replace"), modified_ms)

    def address_of(self, path: str) -> str:
        """Return the target of a link from this note to another file."""
        relative = posixpath.relpath(f"/{path}", posixpath.dirname(f"/{self.path}"))
        return _SPECIAL_IN_URLS.sub(lambda found: quote(found[0]), relative)

    def embedding(self, path: str) -> str:
        """Return Markdown that shows an image, or links to another attachment."""
        mark = "!" if media_type_of(path).startswith("image/") else ""
        return f"{mark}[{link_text(posixpath.basename(path))}]({self.address_of(path)})"


def name_notes(notes: Sequence[ConvertedNote]) -> None:
    """Give each note a path, from its folder and title.

    Importing again recognises a note by its path. So notes with the same title all get
    their creation time in the name: none ever takes over the path of another.
    """
    stems = [
        posixpath.join(each.folder, label_name(each.title) or UNTITLED)
        for each in notes
    ]
    namesakes, taken = Counter(map(folded, stems)), Counter[str]()
    for note, stem in zip(notes, stems, strict=True):
        name = stem
        if note.created_ms and (namesakes[folded(stem)] > 1 or not note.title):
            moment = format_time(note.created_ms)[:19]
            name += f" {moment.replace('T', ' ').replace(':', '')}"
        path = name
        while taken[folded(path)]:
            taken[folded(name)] += 1
            path = f"{name} {taken[folded(name)]}"
        taken[folded(path)] = 1
        note.path = path + SUFFIX


def folder_of(names: Iterable[str]) -> str:
    """Return the path of nested notebooks."""
    return "/".join(label_name(each) or UNTITLED for each in names)


def task_line(text: str, *, is_done: bool) -> str:
    """Return an item of a checklist."""
    words = escaped(" ".join(text.split()), starts_line=False, has_hashtags=True)
    return f"- [{'x' if is_done else ' '}] {words}"


def _tag(name: str) -> str:
    """Return a tag as front matter allows it: one word, and not only digits."""
    word = _SEPARATORS.sub("-", label_of(name).lstrip("#")).strip("-")
    return f"_{word}" if word.isascii() and word.isdigit() else word
