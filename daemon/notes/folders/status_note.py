"""Writes the note that lists what needs attention at the top of a vault.

Rule: a file of that name is replaced or removed only if it begins with `HEADER`.
Names, causes and the sides of conflicts may come from other people, so all are escaped.
"""

import posixpath
from collections.abc import Sequence
from pathlib import Path
from typing import Final
from urllib.parse import quote

import msgspec

from crdt.store.sources.notes_folders import content_digest
from daemon.formats.escaping import escaped_foreign
from daemon.formats.markdown.notes import MAX_NOTE_BYTES
from daemon.notes.folders.note_paths import STATUS_NOTE
from daemon.notes.folders.notes_disk import disk_at

HEADER: Final = (
    "Fractality writes this note, and removes it when all is well. It does not sync,"
    " and your edits to it are not kept."
)
_RESOLVING: Final = (
    "Both versions were kept. Edit the place in the note, or delete the conflict copy."
)
_SIDE_CHARACTERS: Final = 200


class ListedConflict(msgspec.Struct, frozen=True):
    """A conflict as the note shows it."""

    name: str
    path: str | None
    """In the vault; None if its note has no file there."""
    sides: tuple[str, str] | None = None


class ListedProblem(msgspec.Struct, frozen=True):
    """Anything else that needs attention."""

    title: str
    cause: str
    fix: str | None


def status_text(
    conflicts: Sequence[ListedConflict], problems: Sequence[ListedProblem], url: str
) -> str | None:
    """Return the note; None if all is well. `url` is that of the web app."""
    if not conflicts and not problems:
        return None
    lines = [HEADER, ""]
    if conflicts:
        lines += "## Conflicts", "", _RESOLVING, ""
        for each in conflicts:
            name = escaped_foreign(each.name, starts_line=False, is_in_link=True)
            target = each.path and quote(posixpath.join(".", each.path))
            lines.append(
                f"- [{name}]({target})" if target else f"- {escaped_foreign(each.name)}"
            )
            lines += (f"    - {_side(side)}" for side in each.sides or ())
        lines.append("")
    if problems:
        lines += "## Needs attention", ""
        for problem in problems:
            lines.append("- " + escaped_foreign(f"{problem.title}: {problem.cause}"))
            lines += [f"    - {escaped_foreign(problem.fix)}"] if problem.fix else []
        lines.append("")
    return "\n".join([*lines, f"[Open Fractality]({url}/)", ""])


def write_status(vault: Path, text: str | None) -> None:
    """Write the note, or remove it. This blocks, and raises a `FractalityError`."""
    disk = disk_at(vault)
    read = disk.read(STATUS_NOTE, MAX_NOTE_BYTES)
    present = read and read[1]
    content = None if text is None else text.encode(errors="replace")
    is_own = present is None or present.startswith(HEADER.encode())
    if present == content or not is_own:
        return
    expected = None if present is None else content_digest(present)
    if content is None:
        disk.remove(STATUS_NOTE, expected or b"")
        return
    temporary = disk.prepare(STATUS_NOTE, [content])
    try:
        disk.place(temporary, STATUS_NOTE, expected)
    finally:
        disk.discard(temporary)


def _side(text: str) -> str:
    short = text[:_SIDE_CHARACTERS] + "…" * (len(text) > _SIDE_CHARACTERS)
    return escaped_foreign(short) or "*nothing*"
