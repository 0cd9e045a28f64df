"""Says which files are an editor's saves of notes that have left the files' paths."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from msgspec.structs import replace

from crdt.store.sources.notes_folders import BaselineEntry
from daemon.formats.markdown.notes import is_note
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.match.evidence import Vault
from daemon.notes.folders.plan.states import FileNow, FormerNote, LateSave
from daemon.notes.imports.renames import BY_LINES, own_text

_SAME_NOTE: Final = replace(BY_LINES, of=max)


def late_saves(
    baseline: Baseline, files: Mapping[str, FileNow], vault: Vault
) -> Iterator[LateSave]:
    """Yield the late saves among new and changed `files`."""
    marks = {at: e.mark for at, e in files.items() if is_note(at)}
    saved = {at: mark for at, mark in marks.items() if not baseline.has_file(mark)}
    former = vault.former_notes(saved) if saved else {}
    for path, content in vault.contents(former).items():
        there = baseline.at(path)
        notes = (e for e in former[path] if _is_of(e, content, there, vault))
        if (note := next(notes, None)) is not None:
            yield LateSave(path, content, note)


def _is_of(
    note: FormerNote, saved: bytes, there: BaselineEntry | None, vault: Vault
) -> bool:
    """Whether a save is of a former `note`, and not of the one that is `there` now."""
    if note.node is not None:
        return saved == note.last_save or _is_edit(saved, note.versions())
    held = vault.synced([there])[there.node] if there else b""
    if note.entry in (None, there):
        # The note there may be the former one, which has come back with another key.
        past = vault.versions(there.node) if there else ()
        if not past or any(
            resembles_any(e, past) for e in (saved, *note.versions()[:1])
        ):
            return False
    elif note.entry is not None:
        own = vault.contents([note.entry.path]).get(note.entry.path)
        if own is None or (there and resembles(own, held)):
            return False  # it was renamed back, or the two have swapped back
        if there is None and not note.is_repeated:
            # An unchanged text may be a copy that was made on purpose.
            return saved not in note.versions() and _is_edit(saved, note.versions())
    # A repeated save has no new line, and must not replace the other note either.
    return not resembles(saved, held) and resembles_any(saved, note.versions())


def _is_edit(saved: bytes, versions: Sequence[bytes]) -> bool:
    """Whether a file is a note's last version, edited or not.

    Any other one without a new line is more likely the next note from its template.
    """
    new, *old = ({*_own(each).splitlines()} for each in (saved, *versions))
    is_old = [new] != old[:1] and not new.difference(*old)
    return bool(versions) and resembles(saved, versions[0]) and not is_old


def resembles(one: bytes, other: bytes) -> bool:
    return _SAME_NOTE.holds(_own(one), _own(other))


def resembles_any(content: bytes, versions: Iterable[bytes]) -> bool:
    return any(resembles(content, each) for each in versions)


def _own(content: bytes) -> str:
    return own_text(content.decode(errors="replace"), frozenset())
