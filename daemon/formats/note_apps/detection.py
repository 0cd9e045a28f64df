"""Finds out from which program the files of an import are, and converts them.

The files come as a stream, in any order. Rules:
1. Beside a Markdown note, every other file is an attachment, except the `info.json` of
   a TextBundle.
2. Until such a note comes, files that may be notes wait in memory, and attachments are
   stored without nodes. So an import that finds no note has changed nothing.
"""

import posixpath
from collections.abc import Collection, Iterable, Iterator
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.errors import InvalidError
from daemon.formats.foreign.whole_file import ReadOptions, whole
from daemon.formats.ignore_rules import IGNORE_FILE
from daemon.formats.markdown.attachments import KeptFile
from daemon.formats.markdown.graph_file import GRAPH_FILE
from daemon.formats.markdown.note_index import OTHER_SUFFIXES
from daemon.formats.markdown.note_names import folded
from daemon.formats.markdown.notes import MAX_NOTE_BYTES, SUFFIX, is_note
from daemon.formats.note_apps import advice, joplin
from daemon.formats.note_apps.advice import suffix_of
from daemon.formats.note_apps.conversion import (
    Conversion,
    WaitingFile,
    damaged_note,
)
from daemon.formats.note_apps.converted_notes import folder_of
from daemon.formats.note_apps.enex import EnexNote, read_enex
from daemon.formats.note_apps.google_keep import (
    MAX_KEEP_BYTES,
    convert_keep,
    keep_note,
)
from daemon.formats.note_apps.notion import PlainNames, has_id
from daemon.formats.note_apps.simplenote import convert_simplenote
from daemon.formats.note_apps.titles import path_in_bundle, with_title
from daemon.formats.records import KeepFile, KnownNotes, RecordFailure
from daemon.formats.tar import ArchivedFile, StreamedFile
from fractality_client.messages import Message, message_of

type ImportedFile = ArchivedFile | StreamedFile | KeptFile | RecordFailure
ENEX: Final = ".enex"
_PAGES: Final = (".html", ".htm", ".xhtml")
_TEXT: Final = ".txt"
_MAY_BE_NOTES: Final = (*_PAGES, _TEXT, ".json")
_BUNDLE_INFO: Final = ".textbundle/info.json"
_BUNDLE_FIELDS: Final = (
    "version",
    "type",
    "transient",
    "creatorIdentifier",
    "creatorURL",
)
"""TextBundle fields that describe the container, not its note."""
_TAKEOUT_INDEX: Final = b'class="service-formats'


def _is_takeout_index(file: WaitingFile) -> bool:
    """Whether a page only lists a Takeout; its name is in the user's language."""
    name = posixpath.basename(file.path)
    return name == "archive_browser.html" or _TAKEOUT_INDEX in file.content.read()


def _is_index_page(file: StreamedFile) -> bool:
    return posixpath.basename(file.path) == "index.html" and file.size <= MAX_NOTE_BYTES


class ConversionOptions(msgspec.Struct, frozen=True):
    """The context of an import, besides its files."""

    is_archive: bool = False
    """False for a folder, which may be empty on purpose."""
    as_attachments: bool = False
    """Whether only `.md` files are notes, and none is needed."""
    synced: Collection[str] = ()
    """Paths that must stay attachments, because a notes folder syncs them."""
    can_ask: bool = True
    """Whether a person reads the result. For a script, data files are attachments."""
    name: str = ""
    """The name or path of the folder or archive."""


class NoteFinder:
    """Turns the files of one import into Markdown notes and attachments."""

    def __init__(
        self,
        known: KnownNotes,
        keep: KeepFile,
        options: ConversionOptions,
        reading: ReadOptions,
    ) -> None:
        self._known, self._options, self._reading = known, options, reading
        self._conversion = Conversion(known, keep)
        self._has_markdown = self._has_failures = self._is_export = False
        self._note_paths: set[str] = set()
        self._attached: set[str] = set()
        """The paths of the attachments that came as files."""
        self._markdown: list[WaitingFile] = []
        """Notes with other suffixes; their names depend on all other notes."""
        self._hidden: dict[str, WaitingFile] = {}
        """Notes of Keep whose titles begin with a dot."""
        self._evernote: list[tuple[str, EnexNote]] = []
        self._joplin: list[joplin.JoplinItem] = []

    def files(
        self, given: Iterable[ArchivedFile | StreamedFile | RecordFailure]
    ) -> Iterator[ImportedFile]:
        """Yield notes and attachments; raise `RefusedError` if there is no note."""
        names, known = PlainNames(), self._known
        # Files that were imported with their ids keep their names.
        is_kept = any(
            map(has_id, (*known.digests, *known.hashes, *self._options.synced))
        )
        for file in self._files(given):
            if is_kept or self._is_export or self._options.as_attachments:
                yield file
            elif isinstance(file, RecordFailure):
                yield replace(file, place=names.path(file.place))
            elif isinstance(file, ArchivedFile):
                path = names.path(file.path)
                content = names.content(file.content, file.path)
                yield ArchivedFile(path, content, file.modified_ms)
            elif isinstance(file, StreamedFile) and _is_index_page(file):
                page = names.index_page(b"".join(file.chunks), file.path)
                path = names.path(file.path)
                yield StreamedFile(path, len(page), iter((page,)), file.modified_ms)
            else:
                yield replace(file, path=names.path(file.path))

    def _files(
        self, given: Iterable[ArchivedFile | StreamedFile | RecordFailure]
    ) -> Iterator[ImportedFile]:
        for file in given:
            if isinstance(file, StreamedFile) and advice.is_hidden_json(file.path):
                self._take_hidden(file)
            elif self._is_export or self._options.as_attachments:
                yield file
            else:
                yield from self._take(file)
        if not self._options.as_attachments:
            yield from self._finish()

    def _take_hidden(self, file: StreamedFile) -> None:
        content = b"".join(file.chunks) if file.size <= MAX_KEEP_BYTES else b""
        if keep_note(content) is not None:
            held = self._conversion.hold(content)
            self._hidden[file.path] = WaitingFile(file.path, held)

    def notebook(
        self, chunks: Iterable[bytes], path: str = ""
    ) -> Iterator[RecordFailure]:
        """Read an Evernote notebook; a path makes it one of several."""
        folder = folder_of(posixpath.splitext(path)[0].split("/")) if path else ""
        for each in read_enex(chunks, self._conversion):
            if isinstance(each, EnexNote):
                self._evernote.append((folder, each))
            else:
                self._has_failures = True
                yield RecordFailure(f"{path} {each.place}".strip(), each.detail)

    def _take(
        self, file: ArchivedFile | StreamedFile | RecordFailure
    ) -> Iterator[ImportedFile]:
        if isinstance(file, StreamedFile):
            try:
                yield from self._take_other(file)
            except InvalidError as error:
                yield RecordFailure(file.path, message_of(error))
        elif isinstance(file, RecordFailure):
            self._has_failures = True
            if is_note(file.place) and not joplin.ITEM_PATH.fullmatch(file.place):
                yield from self._begin_markdown()
            yield file
        elif file.path == GRAPH_FILE:
            self._is_export = self._has_markdown = True
            yield file
            yield from self._attachments()
        elif file.path == IGNORE_FILE or not is_note(file.path):
            yield file
        elif self._is_resource(file.path):
            self._conversion.store(file.path, (file.content,))
        elif item := joplin.joplin_item(file, self._conversion):
            self._joplin.append(item)
        elif self._joplin and joplin.ITEM_PATH.fullmatch(file.path):
            yield damaged_note(file.path)
        else:
            self._note_paths.add(folded(file.path))
            yield with_title(file, self._options.name)
            yield from self._begin_markdown()

    def _take_other(self, file: StreamedFile) -> Iterator[ImportedFile]:
        suffix, conversion = suffix_of(file.path), self._conversion
        may_be_note = (
            file.size <= MAX_NOTE_BYTES and file.path not in self._options.synced
        )
        is_resource = self._is_resource(file.path)
        bundled = path_in_bundle(file.path, self._options.name)
        if may_be_note and bundled.lower().endswith(_BUNDLE_INFO):
            self._take_bundle_info(file)
        elif suffix in OTHER_SUFFIXES and may_be_note and not is_resource:
            self._markdown.append(self._held(file))
        elif self._has_markdown and not is_resource:
            self._attached.add(file.path)
            yield file
        elif suffix == ENEX and not is_resource:
            yield from self.notebook(file.chunks, file.path)
        elif suffix in _MAY_BE_NOTES and may_be_note and not is_resource:
            conversion.held[file.path] = self._held(file)
        else:
            conversion.store(file.path, file.chunks)
            if not is_resource:
                self._attached.add(file.path)

    def _take_bundle_info(self, file: StreamedFile) -> None:
        """Report the fields that an app has added to a TextBundle's `info.json`."""
        try:
            fields = msgspec.json.decode(b"".join(file.chunks), type=dict[str, object])
        except msgspec.DecodeError, UnicodeError, RecursionError:
            self._conversion.unconverted.add("info.json")
        else:
            self._conversion.unconverted.add_fields(fields, _BUNDLE_FIELDS)

    def _is_resource(self, path: str) -> bool:
        """Whether a file is an attachment of Joplin, whatever its suffix."""
        return bool(self._joplin) and "resources" in path.split("/")

    def _held(self, file: StreamedFile) -> WaitingFile:
        content = self._conversion.hold(b"".join(file.chunks))
        return WaitingFile(file.path, content, file.modified_ms)

    def _begin_markdown(self) -> Iterator[ImportedFile]:
        if not self._has_markdown and not self._joplin:
            yield from self._attachments()
        self._has_markdown = True

    def _attachments(self) -> Iterator[ImportedFile]:
        """Yield all buffered files as attachments."""
        conversion = self._conversion
        self._attached.update(conversion.held)
        for held in conversion.held.values():
            content = held.content.read()
            yield StreamedFile(held.path, len(content), iter((content,)))
        if self._known.is_source:
            yield from conversion.files.values()
        conversion.held, conversion.files = {}, {}

    def _finish(self) -> Iterator[ImportedFile]:
        conversion, remarks = self._conversion, self._reading.remarks
        has_notes = self._has_markdown
        for each in self._converted():
            has_notes = True
            yield each
        paths = [*conversion.held, *conversion.files]
        if not (has_notes or conversion.omitted.total()):
            self._check_without_notes(paths)
        remarks += conversion.remarks()
        yield from self._attachments()
        if self._known.is_source:
            remarks += advice.unread_kinds(self._attached)

    def _converted(self) -> Iterator[ArchivedFile | RecordFailure]:
        conversion = self._conversion
        yield from self._renamed_markdown()
        if self._evernote:
            from daemon.formats.note_apps.evernote import convert_notebooks

            yield from convert_notebooks(self._evernote, conversion)
        elif self._joplin:
            yield from joplin.convert_joplin(self._joplin, conversion)
        elif not self._markdown:
            for path, held in [*conversion.held.items()]:
                if suffix_of(path) in _PAGES and _is_takeout_index(held):
                    del conversion.held[path]
            conversion.held |= self._hidden
            waiting = len(conversion.held)
            yield from convert_keep(conversion)
            yield from convert_simplenote(conversion)
            if len(conversion.held) == waiting:
                yield from self._pages_and_texts()

    def _renamed_markdown(self) -> Iterator[ArchivedFile]:
        for file in self._markdown:
            path = self._note_path(file.path)
            note = ArchivedFile(path, file.content.read(), file.modified_ms)
            yield with_title(note, self._options.name)

    def _pages_and_texts(self) -> Iterator[ArchivedFile | RecordFailure]:
        held = self._conversion.held
        pages = [held[path] for path in sorted(held) if suffix_of(path) in _PAGES]
        texts = [held[path] for path in sorted(held) if suffix_of(path) == _TEXT]
        if texts and len(texts) > len(pages):
            if advice.advice_for([*held, *self._conversion.files]):
                return
        else:
            texts = []  # they are attachments of the pages
        renamed = {each.path: self._note_path(each.path) for each in (*pages, *texts)}
        for path in renamed:
            del held[path]
        if pages:
            from daemon.formats.note_apps.html_notes import convert_pages

            yield from convert_pages(pages, renamed, self._conversion)
        guesses = ReadOptions(self._reading.encoding)
        for file in texts:
            try:
                content = whole((file.content.read(),), guesses)
                note = ArchivedFile(renamed[file.path], content, file.modified_ms)
                yield with_title(note, self._options.name)
            except InvalidError as error:
                yield RecordFailure(file.path, error.detail)
        self._reading.remarks += dict.fromkeys(guesses.remarks)

    def _note_path(self, path: str) -> str:
        """Return `a.md` for `a.html`, or `a.html.md` if that is taken."""
        name = posixpath.splitext(path)[0] + SUFFIX
        if folded(name) in self._note_paths:
            name = path + SUFFIX
        self._note_paths.add(folded(name))
        return name

    def _check_without_notes(self, paths: Collection[str]) -> None:
        """Raise `RefusedError`, unless these files are attachments on purpose."""
        if not paths and (self._has_failures or not self._options.is_archive):
            return
        known = advice.advice_for(paths)
        is_script = not self._options.can_ask
        if not paths or known or advice.may_hold_notes(paths, is_certain=is_script):
            raise advice.no_notes(paths, known)
        self._reading.remarks.append(
            Message("import.only_attachments", "It has no notes, only attachments.")
        )
