"""Reads a person's vault, and offers its notes or headings as the preview does."""

import hashlib
import io
import re
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path, PurePosixPath
from typing import Final

import msgspec

from bench.study_oracles import JudgedNote
from consensus.rule.parameters import QUOTA
from crdt.errors import InvalidError
from crdt.graph.commands import ImportNode, PutBody, PutNode
from crdt.ids import NodeKey
from daemon.circles.publishing.note_drafts import OfferedPost, offered_posts
from daemon.circles.publishing.note_excerpts import excerpt_of, prose_of
from daemon.circles.publishing.note_parts import (
    PostableNote,
    PostablePart,
    folder_notes,
    headings_of,
    whole_note,
)
from daemon.formats.markdown import notes
from daemon.formats.markdown.links import MarkdownLink
from daemon.formats.markdown.note_index import NoteIndex
from daemon.formats.tar import ArchivedFile

_CHAPTERS: Final = range(1, 13)
_PROSE_BYTES: Final = 6_000


class StudyPost(msgspec.Struct, frozen=True):
    """A post, with the data by which `study_oracles` judges it."""

    offered: OfferedPost
    judged: JudgedNote


def posts_of(person: int, vault: Path, *, is_book: bool) -> list[StudyPost]:
    """Return the posts that the preview selects by default, up to the quota: notes with
    prose or, for a book, headings.
    """
    index, read = NoteIndex(), [*_notes(vault)]
    aliases = {note.key: names for note, names in read}
    keys = {note.path: note.key for note, _ in read}
    for note, names in read:
        index.add(note.path.removesuffix(notes.SUFFIX), note.key, names)

    def resolve(note: PostableNote, link: MarkdownLink) -> NodeKey | None:
        return index.resolve(link, note.path.removesuffix(notes.SUFFIX))

    found = [_with_folder_note(note, keys) for note, _ in read]
    if is_book:
        parts = [e for note in found if _chapter(note.path) for e in headings_of(note)]
        parts.sort(key=lambda each: len(each.above))
    else:
        parts = [each for each in map(whole_note, found) if _prose(each)]
        parts.sort(key=lambda each: hashlib.sha256(each.note.path.encode()).digest())
    first = [
        e.part.source for e in offered_posts(parts, resolve, {}, {}) if e.is_ticked
    ]
    offered = offered_posts(parts, resolve, {}, dict.fromkeys(first[QUOTA:], False))
    return [
        StudyPost(each, _judged(person, each.part, aliases[each.part.note.key]))
        for each in offered
        if each.is_ticked
    ]


def _judged(person: int, part: PostablePart, aliases: list[str]) -> JudgedNote:
    name = part.source.heading or PurePosixPath(part.note.path).stem
    prose = _prose(part)
    return JudgedNote(person, name, aliases, prose, part.text, _chapter(part.note.path))


def _prose(part: PostablePart) -> str:
    return prose_of(excerpt_of(part.blocks, 4 * _PROSE_BYTES), _PROSE_BYTES)


def _chapter(path: str) -> int:
    """Return the first number in a path, but not that of a part; 0 without one."""
    number = re.search(r"\d+", re.sub(r"(?i)part[ _-]?\d+", "", path))
    is_chapter = number and int(number[0]) in _CHAPTERS and "intro" not in path.lower()
    return int(number[0]) if number and is_chapter else 0


def _with_folder_note(note: PostableNote, keys: Mapping[str, NodeKey]) -> PostableNote:
    parents = [keys[each] for each in folder_notes(note.path) if each in keys]
    return msgspec.structs.replace(note, parents=parents)


def _notes(vault: Path) -> Iterator[tuple[PostableNote, list[str]]]:
    for path, content in _files(vault):
        with suppress(InvalidError):
            node, *rest = notes.parse(ArchivedFile(path, content)).commands
            body = "".join(each.text for each in rest if isinstance(each, PutBody))
            if isinstance(node, PutNode | ImportNode):
                given = node.metadata.get("aliases") or node.metadata.get("alias") or []
                names = given if isinstance(given, list) else str(given).split(",")
                note = PostableNote(NodeKey(node.key), node.label, body, path)
                yield note, [str(each) for each in names if each]


def _files(vault: Path) -> Iterator[tuple[str, bytes]]:
    """Yield the notes in a folder, or in the last commit of a git directory."""
    if not (vault / "HEAD").is_file():
        for file in sorted(vault.rglob("*")):
            if (
                notes.is_note(path := file.relative_to(vault).as_posix())
                and file.is_file()
            ):
                yield path, file.read_bytes()
        return
    rows = (
        e.split(b"\t", 1)
        for e in _git(vault, b"", "ls-tree", "-rz", "HEAD").split(b"\0")[:-1]
    )
    blobs = {
        path: about.split()[2]
        for about, name in rows
        if about.startswith(b"100")
        and notes.is_note(path := name.decode(errors="replace"))
    }
    answers = io.BytesIO(_git(vault, b"\n".join(blobs.values()), "cat-file", "--batch"))
    for path in blobs:
        _, kind, *size = answers.readline().split()
        if kind == b"blob":
            yield path, answers.read(int(size[0]) + 1)[:-1]


def _git(folder: Path, asked: bytes, *words: str) -> bytes:
    command = ["git", "--git-dir", str(folder), *words]
    return subprocess.run(command, input=asked, capture_output=True, check=True).stdout
