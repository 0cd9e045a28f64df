"""Compares the links and tags of notes with what Obsidian made of them.

`python -m bench.vault FOLDER` reads a vault. Obsidian's own view of it is in the file
`metadata.json` that the plugin "metadata-extractor" writes, into its folder or to the
top of the vault. It has the links in texts that lead to a note, and the tags. Links in
properties are not in it, so they are left out here.

Prints a line of JSON: precision and recall, and the processor time for each note. With
`--differences` it names every note and link that the two see differently.
"""

import argparse
import json
import sys
import time
import unicodedata
from collections import Counter
from collections.abc import Iterable
from pathlib import Path
from typing import Any, Final, TypeAlias

from daemon.formats.markdown import links, note_text, notes
from daemon.formats.markdown.note_index import NoteIndex
from daemon.formats.tar import ArchivedFile
from daemon.notes.imports.packing.folder import find_notes

_PLACES: Final = (".obsidian/plugins/metadata-extractor/metadata.json", "metadata.json")
Seen: TypeAlias = Counter[tuple[str, str, str]]
"""How often a note has a link or tag: (note, "link" or "tag", other note or name)."""


def main() -> int:
    """Print the figures; return the exit status."""
    parser = argparse.ArgumentParser(prog="python -m bench.vault")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--differences", action="store_true")
    arguments = parser.parse_args()
    folder: Path = arguments.folder
    place = next((folder / p for p in _PLACES if (folder / p).is_file()), None)
    if place is None:
        sys.stderr.write(f"{folder} has no metadata.json of metadata-extractor.\n")
        return 1
    entries = {entry["relativePath"]: entry for entry in json.loads(place.read_text())}
    files = [
        ArchivedFile(path.as_posix(), (folder / path).read_bytes())
        for path in find_notes(folder).files
        if path.as_posix() in entries
    ]
    ours, ms_per_note = _ours(files)
    theirs = _theirs(entries[file.path] for file in files)
    figures = {"notes": len(files), "ms_per_note": round(ms_per_note, 3)}
    figures |= _compared("link", ours, theirs) | _compared("tag", ours, theirs)
    sys.stdout.write(json.dumps(figures) + "\n")
    if arguments.differences:
        for sign, seen in (("missing", theirs - ours), ("extra", ours - theirs)):
            for (path, kind, name), count in sorted(seen.items()):
                sys.stdout.write(f"{sign} {kind} ({count}) in {path}: {name}\n")
    return 0


def _ours(files: list[ArchivedFile]) -> tuple[Seen, float]:
    """Return the links and tags as the product reads them, and its time for a note."""
    index = NoteIndex()
    paths: dict[str, str] = {}
    started = time.process_time()
    parsed = [notes.parse(file).pointers for file in files]
    took_ms = (time.process_time() - started) * 1000
    for file, pointers in zip(files, parsed, strict=True):
        index.add(pointers.path, pointers.source, pointers.names)
        paths[pointers.source] = file.path
    seen: Seen = Counter()
    for file, pointers in zip(files, parsed, strict=True):
        seen.update((file.path, "tag", tag) for tag in set(pointers.tags))
        text = note_text.part(file.content).shown
        for link, count in links.find(text).links.items():
            target = index.resolve(link, pointers.path)
            if target is not None and paths[target] != file.path:
                seen[file.path, "link", paths[target]] += count
    return seen, took_ms / max(1, len(files))


def _theirs(entries: Iterable[dict[str, Any]]) -> Seen:
    """Return the links and tags as Obsidian read them."""
    seen: Seen = Counter()
    for entry in entries:
        path = entry["relativePath"]
        tags = set(links.normal_tags(entry.get("tags", [])))
        seen.update((path, "tag", tag) for tag in tags)
        targets = (link.get("relativePath", "") for link in entry.get("links", []))
        named = [t for t in targets if t.lower().endswith(notes.SUFFIX) and t != path]
        seen.update(
            (path, "link", unicodedata.normalize("NFC", name)) for name in named
        )
    return seen


def _compared(kind: str, ours: Seen, theirs: Seen) -> dict[str, float]:
    """Return the number of links or tags, and how exactly they were found."""
    mine = Counter({each: n for each, n in ours.items() if each[1] == kind})
    right = Counter({each: n for each, n in theirs.items() if each[1] == kind})
    both = (mine & right).total()
    return {
        f"{kind}s": right.total(),
        f"{kind}_precision": _share(both, mine.total()),
        f"{kind}_recall": _share(both, right.total()),
    }


def _share(count: int, total: int) -> float:
    return round(count / total, 4) if total else 1.0


if __name__ == "__main__":
    sys.exit(main())
