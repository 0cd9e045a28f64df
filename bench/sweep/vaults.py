"""Copies a vault in two sizes, and chooses the notes and words that the steps use."""

import re
import shutil
from collections import Counter
from collections.abc import Mapping
from pathlib import Path, PurePosixPath
from typing import Final

import msgspec

from bench.folder_sync import files

SMALL_FOLDER: Final = "Sweep"
"""A folder that both copies get, with `SMALL_NOTES` short notes."""
SMALL_NOTES: Final = 20
QUERY_NOTE: Final = "Sweep queries.md"
_COMMENT: Final = re.compile(r"<!--.*?-->|%%.*?%%", re.DOTALL)
_LINK: Final = re.compile(r"\[\[(?:[^]|#]*/)?([^]|#/]+)")
_WORD: Final = re.compile(r"\b[a-z]{6,}\b")


class VaultCopy(msgspec.Struct, frozen=True):
    """A copy of a vault. Its paths are relative to `root`, and alike in both copies."""

    root: Path
    notes: int
    long_note: str
    linked_note: str
    """The note that most others link to."""
    largest_folder: str
    tenth_folder: str
    """The folder whose share of the notes is closest to a tenth."""
    common_word: str
    word: str
    """A word that about one note in fifty has."""


def short_note(number: int) -> str:
    """Return the path of a note in `SMALL_FOLDER`."""
    return f"{SMALL_FOLDER}/Mill {number}.md"


def copy_vaults(source: Path, place: Path) -> tuple[VaultCopy, VaultCopy]:
    """Return a tenth and the whole of a vault, each in its own folder in `place`.

    The tenth has every tenth file, and the longest and the most linked note. Its
    dangling links become placeholders, so it has more than a tenth of the nodes.
    """
    whole_root, tenth_root = place / "whole/notes", place / "tenth/notes"
    files.copy_folder(source, whole_root)
    paths = sorted(files.sizes(whole_root))
    _add_notes(whole_root)
    whole = _described(whole_root)
    for path in {*paths[::10], whole.long_note, whole.linked_note}:
        (tenth_root / path).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(whole_root / path, tenth_root / path)
    _add_notes(tenth_root)
    notes = len(files.notes_in(tenth_root))
    return msgspec.structs.replace(whole, root=tenth_root, notes=notes), whole


def _add_notes(root: Path) -> None:
    (root / SMALL_FOLDER).mkdir(exist_ok=True)
    for number in range(SMALL_NOTES):
        task = f"- [ ] Ask @Ben about [[Mill {(number + 1) % SMALL_NOTES}]]"
        text = f"The mill needs a roof. #sweep\n\n{task}\n"
        (root / short_note(number)).write_text(text)
    queries = "Ours:\n\n```query\ntask-todo:/@Ben/\n```\n\n```query\nroof\n```\n"
    (root / QUERY_NOTE).write_text(queries)


def _described(root: Path) -> VaultCopy:
    texts = {
        each.relative_to(root).as_posix(): each.read_text(errors="replace")
        for each in files.notes_in(root)
    }
    long_note = max(texts, key=lambda path: len(texts[path]))
    linked_note = _most_linked(texts)
    folders = Counter(path.rpartition("/")[0] for path in texts if "/" in path)
    # These two notes must stay where they are while that folder is shared.
    holding = {*Path(long_note).parents, *Path(linked_note).parents}
    return VaultCopy(
        root=root,
        notes=len(texts),
        long_note=long_note,
        linked_note=linked_note,
        largest_folder=max(folders, key=folders.__getitem__),
        tenth_folder=min(
            (each for each in folders if Path(each) not in holding),
            key=lambda each: abs(folders[each] - len(texts) / 10),
            default=SMALL_FOLDER,
        ),
        common_word=files.commonest_word(root),
        word=_rare_word(texts),
    )


def _most_linked(texts: Mapping[str, str]) -> str:
    """Return the path of the most linked note among those with a unique name."""
    links = Counter[str]()
    for text in texts.values():
        links.update(set(_LINK.findall(_COMMENT.sub("", text))))
    names = {path: PurePosixPath(path).stem for path in texts}
    uses = Counter(names.values())
    unique = (path for path, name in names.items() if uses[name] == 1)
    return max(unique, key=lambda path: links[names[path]])


def _rare_word(texts: Mapping[str, str]) -> str:
    counts = Counter[str]()
    for text in texts.values():
        counts.update(set(_WORD.findall(text)))
    return min(
        sorted(counts),
        key=lambda word: abs(counts[word] - len(texts) / 50),
        default="mill",
    )
