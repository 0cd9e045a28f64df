"""Writes the status note, which lists mentions, conflicts and problems, in a vault.

Rules of this file:

1. A file of that name is replaced or removed only if it begins with `HEADER`. Plugins
   may have put properties before that, and the file's name as a heading.
2. The note ends in a digest of its text, and is replaced only if that digest changes.
   So this program and one that formats notes do not keep overwriting each other.
3. Names, causes and the sides of conflicts may come from other people, so all are
   escaped.
"""

import posixpath
import re
from collections.abc import Sequence
from pathlib import Path
from typing import Final
from urllib.parse import quote

import msgspec

from crdt.read_model.text_search.plain_text import plain_text
from crdt.store.sources.notes_folders import content_digest
from daemon.formats.escaping import escaped_foreign
from daemon.formats.markdown.notes import MAX_NOTE_BYTES
from daemon.notes.folders.note_paths import STATUS_NOTE
from daemon.notes.folders.notes_disk import disk_at

HEADER: Final = (
    "Fractality writes this note, and removes it when all is well. It does not sync,"
    " and your edits to it are not kept."
)
_UNPUBLISHED: Final = {b"publish": b"false", b"published": b"false", b"draft": b"true"}
"""The properties by which Obsidian Publish, Jekyll, Hugo and Quartz skip a note."""
_OWN_START: Final = re.compile(
    rb"(?:\xef\xbb\xbf)?(?:---\r?\n(?P<properties>(?:(?!---).*\n)*)---\r?\n)?"
    rb"\s*(?i:# Fractality status\s+)?(?:---\r?\n(?:(?!---).*\n)*---\s+)?"
    + rb"\s+".join(map(re.escape, HEADER.encode().split()))
)
_RESOLVING: Final = (
    "Both versions were kept. Edit the place in the note, or delete the conflict copy."
)
_MARKING_SEEN: Final = (
    "They stay until you mark all as seen: under *Changes* in the web app, or with"
    " `fractality log --mark-seen`."
)
_SIDE_CHARACTERS: Final = 200
_DIGEST_BYTES: Final = 8


class ListedConflict(msgspec.Struct, frozen=True):
    """A conflict as the status note shows it."""

    name: str
    path: str | None
    """The note's path in the vault; None if it has no file there."""
    sides: tuple[str, str] | None = None


class ListedMention(msgspec.Struct, frozen=True):
    """An unseen line that addresses the person."""

    member: str
    path: str
    """The note's path in the vault."""
    line: str


class ListedProblem(msgspec.Struct, frozen=True):
    """A problem other than a conflict, as the status note shows it."""

    title: str
    cause: str
    fix: str | None


def status_text(
    conflicts: Sequence[ListedConflict],
    problems: Sequence[ListedProblem],
    url: str,
    mentions: Sequence[ListedMention] = (),
) -> str | None:
    """Return the status note's text; None if all is well. `url` is the web app's."""
    if not (conflicts or problems or mentions):
        return None
    lines = [HEADER, ""]
    if mentions:
        lines += "## Mentions and replies", "", _MARKING_SEEN, ""
        for mention in mentions:
            note = _link(mention.path.removesuffix(".md"), mention.path)
            lines.append(f"- {escaped_foreign(mention.member)} in {note}")
            lines.append(f"    - {_side(plain_text(mention.line))}")
        lines.append("")
    if conflicts:
        lines += "## Conflicts", "", _RESOLVING, ""
        for each in conflicts:
            name = each.path and _link(each.name, each.path)
            lines.append(f"- {name or escaped_foreign(each.name)}")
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
    """Write the status note, or remove it if `text` is None. Blocks; raises a
    `FractalityError`.
    """
    disk = disk_at(vault)
    read = disk.read(STATUS_NOTE, MAX_NOTE_BYTES)
    present = read and read[1]
    properties, expected = b"", None
    if present is not None:
        if (start := _OWN_START.match(present)) is None:
            return
        properties, expected = (
            start["properties"] or b"",
            content_digest(present),
        )
    if text is None:
        if expected is not None:
            disk.remove(STATUS_NOTE, expected)
        return
    body = text.encode(errors="replace")
    digest = content_digest(body)[:_DIGEST_BYTES].hex().encode()
    if present is not None and digest in present:
        return
    temporary = disk.prepare(
        STATUS_NOTE, [_front_matter(properties), body, b"\n<!-- %b -->\n" % digest]
    )
    try:
        disk.place(temporary, STATUS_NOTE, expected)
    finally:
        disk.discard(temporary)


def _front_matter(properties: bytes) -> bytes:
    """Return front matter with these lines, and the properties of `_UNPUBLISHED`."""
    names = {line.partition(b":")[0] for line in properties.splitlines()}
    added = (
        b"%b: %b\n" % each for each in _UNPUBLISHED.items() if each[0] not in names
    )
    return b"---\n%b%b---\n" % (properties, b"".join(added))


def _link(name: str, path: str) -> str:
    shown = escaped_foreign(name, starts_line=False, is_in_link=True)
    return f"[{shown}]({quote(posixpath.join('.', path))})"


def _side(text: str) -> str:
    short = text[:_SIDE_CHARACTERS] + "…" * (len(text) > _SIDE_CHARACTERS)
    return escaped_foreign(short) or "*nothing*"
