"""Packs a folder of notes and other files into a tar stream, and unpacks one.

Neither needs a temporary file.
"""

import contextlib
import errno
import hashlib
import io
import os
import shutil
import stat
import tarfile
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from pathlib import Path, PurePosixPath
from typing import IO, TYPE_CHECKING, Final, NamedTuple, Protocol, cast

import msgspec

from crdt.errors import RefusedError
from daemon.formats.ignore_rules import (
    IGNORE_FILE,
    IgnoreFileError,
    IgnoreRules,
    flattened,
    literal,
    read_rules,
)
from daemon.formats.note_apps.advice import is_hidden_json
from daemon.notes import foreign_files
from fractality_client import platform
from fractality_client.platform import cloud_files

if TYPE_CHECKING:
    from daemon.formats.records import RecordFailure
    from daemon.formats.tar import ArchivedFile, StreamedFile

_BLOCK: Final = tarfile.BLOCKSIZE
CHUNK_BYTES: Final = 1024 * 1024
NOTE: Final = ".md"
OTHER_NOTES: Final = (".markdown", ".mdown", ".mkd", ".txt")
"""Suffixes of other files that are sent as notes if they are imported alone."""


class OpenedFile(NamedTuple):
    """A file that is being read."""

    stream: IO[bytes]
    size: int
    changed: int
    """The modification time, in seconds since 1970."""


class FilesDigest:
    """A digest of names and contents that grows with each file."""

    def __init__(self) -> None:
        self._whole = hashlib.sha256()

    def add(self, file: Path, chunks: Iterable[bytes]) -> Iterator[bytes]:
        """Yield the chunks of a file, and add it when all were read."""
        name, content = os.fsencode(file), hashlib.sha256()
        for chunk in chunks:
            content.update(chunk)
            yield chunk
        self._whole.update(b"%d " % len(name) + name + content.digest())

    def text(self) -> str:
        """Return the digest of all files so far."""
        return self._whole.hexdigest()


class Notes(msgspec.Struct):
    """The notes and other files that one folder or archive has."""

    folder: Path
    """The folder, or the archive."""
    files: list[Path] = []
    """Relative paths, in the order in which they are sent."""
    archive_bytes: int = 2 * _BLOCK
    """Expected size of the archive; files may still change until they are read."""
    left_out: int = 0
    """Number of files that are hidden, links, devices, or only serve a program."""
    ignored: int = 0
    """Number of files and folders that its ignore file names."""
    links: list[str] = []
    """The symbolic links that are neither hidden nor ignored."""
    unreadable: dict[str, str] = {}
    """Files that could not be read, with the reason; filled while streaming."""
    remarks: list[str] = []
    """Notices for the person about how the folder was read."""

    ignore_file: bytes | None = None
    """The content to send instead of the ignore file on disk."""

    def all_remarks(self) -> list[str]:
        """Return the remarks, with one on ignored files."""
        remarks = [*self.remarks]
        if self.ignored:
            remarks.append(
                f"Left out by {IGNORE_FILE}: {self.ignored} files or folders."
            )
        return remarks

    def digest(self) -> str:
        """Return a digest of the names and contents of all files."""
        digest = FilesDigest()
        for file in self.files:
            with contextlib.suppress(OSError), self.open(file) as opened:
                step = min(CHUNK_BYTES, opened.size + 1)
                for _ in digest.add(file, iter(partial(opened.stream.read, step), b"")):
                    pass
        return digest.text()

    def add(self, path: Path) -> None:
        """Add a file of the folder."""
        self.add_sized(path.relative_to(self.folder), path.stat().st_size)

    def add_sized(self, file: Path, size: int) -> None:
        """Add a file by its relative path and its size in bytes."""
        self.files.append(file)
        blocks = -(-size // _BLOCK)
        self.archive_bytes += (1 + blocks) * _BLOCK

    @contextlib.contextmanager
    def open(self, file: Path) -> Iterator[OpenedFile]:
        """Open a file; it or its `stream` raise `OSError` if it cannot be read."""
        if self.ignore_file is not None and file.as_posix() == IGNORE_FILE:
            yield OpenedFile(io.BytesIO(self.ignore_file), len(self.ignore_file), 0)
            return
        path = Path(platform.long_path(self.folder), file)
        placeholders = map(path.with_name, cloud_files.placeholder_names(path.name))
        if not os.path.lexists(path) and any(map(os.path.lexists, placeholders)):
            raise OSError(errno.ENOENT, foreign_files.PLACEHOLDER)
        with open(path, "rb") as stream:
            state = os.fstat(stream.fileno())
            yield OpenedFile(stream, state.st_size, int(state.st_mtime))

    def check_rest(self, file: Path) -> None:
        """Raise `OSError` if a large file is known to be unreadable after its start.

        A tar stream cannot take a file back once it has begun.
        """

    def stream(self) -> Iterator[bytes]:
        """Yield a tar archive (POSIX 1003.1-2001) of the files, one after another.

        Raises `RefusedError` if a large file cannot be read to its end.
        """
        from daemon.formats import tar

        return tar.write(self._read())

    def _read(self) -> Iterator[ArchivedFile | StreamedFile | RecordFailure]:
        from daemon.formats.records import RecordFailure
        from daemon.formats.tar import ArchivedFile, StreamedFile

        for path in [*self.unreadable]:
            yield RecordFailure(path, self.unreadable[path])
        for file in self.files:
            path = file.as_posix()
            with contextlib.ExitStack() as stack:
                try:
                    opened = stack.enter_context(self.open(file))
                    # For more, Python would take that much memory each time.
                    asked = min(CHUNK_BYTES, opened.size + _BLOCK)
                    first = opened.stream.read(asked)
                    if len(first) == asked:
                        self.check_rest(file)
                except OSError as error:
                    self.unreadable[path] = (
                        foreign_files.PLACEHOLDER
                        if cloud_files.means_dataless(error, self.folder / file)
                        else error.strerror or "it is unreadable"
                    )
                    # The daemon must be told of the file, or would treat it as deleted.
                    yield RecordFailure(path, self.unreadable[path])
                    continue
                size, changed_ms = max(opened.size, len(first)), opened.changed * 1000
                if len(first) < asked:
                    yield ArchivedFile(path, first, changed_ms)
                else:
                    chunks = _chunks(file, opened, first, size)
                    yield StreamedFile(path, size, chunks, changed_ms)


def _chunks(file: Path, opened: OpenedFile, first: bytes, size: int) -> Iterator[bytes]:
    """Yield `size` bytes of a large file, starting with the already read `first`."""
    yield first
    left = size - len(first)
    while left:
        chunk = b""
        with contextlib.suppress(OSError):
            chunk = opened.stream.read(min(left, CHUNK_BYTES))
        if not chunk:
            message = (
                f"{file} could not be read to its end. What was imported"
                " stays. Import again when no program writes to the file."
            )
            raise RefusedError(message)
        left -= len(chunk)
        yield chunk


def find_notes(folder: Path) -> Notes:
    """Return the notes of `folder`, then its pictures and other files.

    Hidden folders are skipped: other programs keep settings, history and trash there.
    Only the file that an export leaves there comes first, to explain the notes, and
    the ignore file, so that what it names does not count as deleted.
    Raises `IgnoreFileError`.
    """
    from daemon.formats.markdown.graph_file import GRAPH_FILE

    notes = Notes(folder)
    is_export = (hidden := folder / GRAPH_FILE).is_file() and not hidden.is_symlink()
    if is_export:
        notes.add(hidden)
    rules = read_rules(Path(platform.long_path(folder)))
    if rules.text:
        notes.add(folder / IGNORE_FILE)
    others: list[tuple[Path, int]] = []
    hidden_json: list[tuple[Path, int]] = []

    top = platform.long_path(folder)

    def unread(error: OSError) -> None:
        # Reading it will fail again, so it is reported, and nothing in it counts as
        # deleted.
        if Path(error.filename).name != "lost+found":
            others.append((Path(error.filename).relative_to(top), 0))

    for place, inner, names in _walk(notes, rules, unread):
        for name in names:
            try:
                state = os.lstat(os.path.join(place, name))
            except OSError:
                if not name.startswith(".") and _is_listed(place, name):
                    others.append((inner / name, 0))  # as an unreadable one
                continue
            original = foreign_files.stands_for(name)
            is_foreign = not is_export and foreign_files.is_foreign(
                (inner / name).as_posix()
            )
            if original is not None and not os.path.lexists(Path(place, original)):
                others.append((inner / original, 0))  # as an unreadable one
            elif is_hidden_json(name) and stat.S_ISREG(state.st_mode):
                hidden_json.append((inner / name, state.st_size))
            elif name.startswith(".") or is_foreign or not stat.S_ISREG(state.st_mode):
                notes.left_out += 1
            elif name.lower().endswith(NOTE):
                notes.add_sized(inner / name, state.st_size)
            else:
                others.append((inner / name, state.st_size))
    if has_markdown(notes.files):
        notes.left_out += len(hidden_json)
    else:
        others += hidden_json
    for file, size in others:
        notes.add_sized(file, size)
    if rules.marked or notes.links or any(rules.inner_patterns()):
        _ignore_below(notes, rules, is_export=is_export)
    return notes


def _ignore_below(notes: Notes, rules: IgnoreRules, *, is_export: bool) -> None:
    """Add shared spaces' folders, links, and the ignore files of subfolders, to the
    archive's ignore file, so that nothing there counts as deleted. Report them.
    """
    patterns = flattened(rules), *(f"/{literal(each)}" for each in notes.links)
    notes.ignore_file = "\n".join(patterns).encode(errors="replace")
    if not rules.text:
        notes.add_sized(Path(IGNORE_FILE), len(notes.ignore_file))
        notes.files.insert(int(is_export), notes.files.pop())
    notes.ignored -= len(rules.marked)
    if marked := ", ".join(sorted(rules.marked)):
        notes.remarks.append(f"Left out, as folders of shared spaces: {marked}.")
    if links := ", ".join(notes.links):
        notes.remarks.append(f"Left out, as symbolic links: {links}.")
    for folder, reason in sorted(rules.unreadable.items()):
        notes.remarks.append(f"Left out: {folder}. Its {IgnoreFileError(reason)}.")


def _is_listed(folder: str, name: str) -> bool:
    """Whether a file is still there; an error does not prove that it was removed."""
    with contextlib.suppress(FileNotFoundError):
        return name in os.listdir(folder)
    return False


def _walk(
    notes: Notes, rules: IgnoreRules, on_error: Callable[[OSError], None]
) -> Iterator[tuple[str, Path, list[str]]]:
    """Yield each folder, its relative path and its files, and count what is ignored."""
    top = platform.long_path(notes.folder)
    for place, folders, names in os.walk(top, onerror=on_error):
        inner = Path(place).relative_to(top)
        start = "".join(f"{part}/" for part in inner.parts)
        shown = [name for name in folders if not name.startswith(".")]
        folders[:] = sorted(e for e in shown if not rules.ignores_folder(start + e))
        files = [name for name in names if name != IGNORE_FILE]
        original = {
            name: start + (foreign_files.stands_for(name) or name) for name in files
        }
        kept = sorted(name for name in files if not rules.ignores(original[name]))
        notes.ignored += len(shown) - len(folders) + len(files) - len(kept)
        visible = (e for e in (*folders, *kept) if not e.startswith("."))
        notes.links += (start + e for e in visible if os.path.islink(Path(place, e)))
        yield place, inner, kept


def has_markdown(files: Iterable[Path]) -> bool:
    return any(each.suffix.lower() == NOTE for each in files)


def is_sent(file: Path, *, may_be_keep: bool = False) -> bool:
    """Whether an import includes a file: not a hidden or temporary one.

    The graph file and the ignore file are included. So is hidden JSON, if the folder
    may be an export of Google Keep.
    """
    from daemon.formats.markdown.graph_file import GRAPH_FILE

    if may_be_keep and is_hidden_json(file.as_posix()):
        return True
    is_hidden = any(part.startswith(".") for part in file.parts)
    is_own = not is_hidden and not foreign_files.is_foreign(file.as_posix())
    return is_own or file.as_posix() in (GRAPH_FILE, IGNORE_FILE)


def is_ignored(file: Path, rules: IgnoreRules) -> bool:
    """Whether ignore rules exclude a file. Dot paths are exempt, except hidden JSON."""
    path = file.as_posix()
    return (is_hidden_json(path) or not path.startswith(".")) and rules.ignores(path)


class Readable(Protocol):
    """A stream that can be read forwards."""

    def read(self, count: int, /) -> bytes:
        """Return up to `count` bytes, or no bytes at the end of the stream."""


class Unpacked(msgspec.Struct):
    """The result of unpacking an archive."""

    written: int = 0
    """Number of notes."""
    others: int = 0
    """Number of pictures and other files."""
    left_out: list[str] = []
    """Files that were not written, because a symbolic link is in their place."""
    missing: list[str] = []
    """Files that the archive names, but does not have."""


def unpack(stream: Readable, folder: Path) -> Unpacked:
    """Write the files of a tar stream into `folder`, but none through a symbolic link.

    Raises `RefusedError` if the archive is damaged or names a path outside `folder`.
    """
    from daemon.formats.markdown.graph_file import (
        GRAPH_FILE,
        MISSING_FILE,
        read_missing,
    )

    outcome, folder = Unpacked(), Path(platform.long_path(folder))
    try:
        # The type wants a whole IO[bytes], but tarfile only calls `read` on a stream.
        with tarfile.open(fileobj=cast("IO[bytes]", stream), mode="r|") as archive:
            for entry in archive:
                content = archive.extractfile(entry) if entry.isfile() else None
                if content is None or not _stays_inside(entry.name):
                    message = (
                        "The archive was not unpacked to the end: it holds something"
                        " that is not a plain file inside the folder."
                    )
                    raise RefusedError(message)
                if _meets_link(folder, entry.name):
                    outcome.left_out.append(entry.name)
                    continue
                target = folder / entry.name
                target.parent.mkdir(parents=True, exist_ok=True)
                with target.open("wb") as file:
                    shutil.copyfileobj(content, file, CHUNK_BYTES)
                if entry.name == MISSING_FILE:
                    outcome.missing = read_missing(target.read_bytes())
                elif target.suffix == NOTE:
                    outcome.written += 1
                elif entry.name != GRAPH_FILE:
                    outcome.others += 1
    except (tarfile.TarError, msgspec.DecodeError) as error:
        message = f"The archive is damaged and was not unpacked to the end: {error}"
        raise RefusedError(message) from error
    return outcome


def missing_in(path: Path) -> list[str]:
    """Return the attachments that an exported archive names, but does not have."""
    from daemon.formats.markdown.graph_file import MISSING_FILE, read_missing

    with (
        contextlib.suppress(KeyError, tarfile.TarError),
        tarfile.open(path, "r:") as archive,
    ):
        content = archive.extractfile(MISSING_FILE)
        return [] if content is None else read_missing(content.read())
    return []


def _meets_link(folder: Path, name: str) -> bool:
    """Whether the file or a folder on the way to it is a symbolic link."""
    path = PurePosixPath(name)
    return any((folder / part).is_symlink() for part in (path, *path.parents[:-1]))


def _stays_inside(name: str) -> bool:
    path = PurePosixPath(name)
    is_plain = platform.allows_path(path.as_posix())
    return is_plain and not path.is_absolute() and ".." not in path.parts
