"""Converts a folder of HTML pages; each note keeps its path."""

import posixpath
from collections.abc import Iterator, Mapping
from typing import Final
from urllib.parse import unquote

from turbohtml import Document

from crdt.errors import InvalidError
from daemon.formats.markdown.note_names import folded
from daemon.formats.note_apps.conversion import Conversion, WaitingFile
from daemon.formats.note_apps.converted_notes import ConvertedNote
from daemon.formats.note_apps.enex import evernote_time
from daemon.formats.note_apps.html_text import markdown_of, parse_html
from daemon.formats.records import RecordFailure
from daemon.formats.tar import ArchivedFile
from fractality_client.messages import message_of

_CREATED: Final = ("created", "dcterms.created", "article:published_time", "date")
_UPDATED: Final = (
    *("updated", "modified", "changed"),
    *("dcterms.modified", "article:modified_time"),
)
_TAGS: Final = ("tag", "tags", "keywords", "article:tag")


def convert_pages(
    pages: list[WaitingFile], renamed: Mapping[str, str], conversion: Conversion
) -> Iterator[ArchivedFile | RecordFailure]:
    """Yield a note for each HTML page; `renamed` maps old note paths to new ones."""
    paths = {folded(each): each for each in (*conversion.files, *conversion.held)}
    paths |= {folded(old): new for old, new in renamed.items()}
    for file in pages:
        try:
            yield _note(file, renamed[file.path], paths, conversion)
        except InvalidError as error:
            yield RecordFailure(file.path, message_of(error))


def _note(
    file: WaitingFile, path: str, paths: Mapping[str, str], conversion: Conversion
) -> ArchivedFile:
    def resolve(address: str) -> str | None:
        plain = address.partition("#")[0].partition("?")[0].replace("\\", "/")
        # Some programs do not escape names, and some have escapes in the names.
        for each in (unquote(plain), unquote(address), address) if plain else ():
            joined = posixpath.join("/", posixpath.dirname(file.path), each)
            if found := paths.get(folded(posixpath.normpath(joined).lstrip("/"))):
                return found
        return None

    page = parse_html(file.content.read(), is_xml=file.path.lower().endswith(".xhtml"))
    note = _described(page)
    note.path = path
    return note.file(markdown_of(page, note, conversion, resolve), file.modified_ms)


def _same(text: str, other: str) -> bool:
    return folded(text).split() == folded(other).split()


def _described(page: Document) -> ConvertedNote:
    """Return an HTML page's metadata; remove a heading that repeats its title."""
    meta: dict[str, list[str]] = {}
    for each in page.select("meta[content]"):
        name = each.attr("name") or each.attr("itemprop") or each.attr("property")
        meta.setdefault((name or "").lower(), []).append(each.attr("content") or "")

    def values(names: tuple[str, ...]) -> list[str]:
        return [value for name in names for value in meta.get(name, ())]

    element, heading = page.select_one("head > title"), page.select_one("h1")
    titles = ["" if element is None else element.text, *values(("title",))]
    title = next(filter(None, (" ".join(each.split()) for each in titles)), "")
    is_repeated = heading is not None and _same(heading.text, title)
    if heading is not None and is_repeated and heading.select_one("a, img") is None:
        heading.extract()
    tags = [tag for each in values(_TAGS) for tag in each.split(",")]
    # Notion has the properties of a page in a table.
    tags += [e.text for e in page.select(".property-row-multi_select .selected-value")]
    return ConvertedNote(
        title,
        next(filter(None, map(evernote_time, values(_CREATED))), 0),
        next(filter(None, map(evernote_time, values(_UPDATED))), 0),
        tags,
        {name: ", ".join(values((name,))) for name in ("author", "source-url")},
    )
