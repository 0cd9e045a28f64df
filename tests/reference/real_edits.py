"""Edits a property of each note of some vaults, renames it, and compares the bytes.

python -m tests.reference.real_edits VAULT...

It works on a copy, in which files other than notes and canvases have one byte. The
edits add up. After each, only the intended lines may differ, in any file. The checks
use no code of the program.
"""

import os
import re
import sys
from collections import Counter
from difflib import SequenceMatcher
from pathlib import Path, PurePosixPath
from urllib.parse import unquote

import yaml

from crdt.errors import RefusedError
from crdt.graph.commands import PatchNode
from crdt.graph.origin import shown_metadata
from crdt.read_model.graph_view import visible_node
from daemon.notes.moving.folder_tree import FolderTree
from tests.support.replicas.mirrored import with_folders
from tests.support.replicas.moved_vaults import ask

MARK, NAME_MARK = "Zq9", "Xq8"
"""They are added to values and to names. No vault has them."""
FRONT = re.compile(r"\ufeff?---[ \t]*\r?\n(.*?\n)??---", re.DOTALL)
LINK = re.compile(r"(?<=\[\[)[^\]|#\\]+|(?<=\]\()[^)#]+|(?<=\]: )<?[^>#\"\r\n]+")
CARD = re.compile(r'(?<="file":)\s*"[^"]+')


class Vault:
    """A copy of a vault in a notes folder."""

    def __init__(self, device, original):
        self.device, self.marks, self.files = device, {}, {}
        for path in original.rglob("*"):
            item = path.relative_to(original).as_posix()
            if path.is_file() and "/." not in f"/{item}":
                is_text = path.suffix in (".md", ".canvas")
                content = path.read_bytes() if is_text else b"1"
                device.write(item, content.decode(errors="replace"))
        self._read()
        device.settle()
        assert not self._read(), "reading has changed files"
        device.jobs = []  # with a list, it does not walk the folder at each step

    def changes(self):
        """Return the former and the new text of each changed file; None is no file."""
        while self.device.look(walks=False) or self.device.jobs:
            pass
        return self._read()

    def _read(self):
        marks, top = {}, f"{self.device.folder}/"
        for folder, _, names in os.walk(top):
            for name in names:
                found = os.stat(path := f"{folder.rstrip('/')}/{name}")  # it is faster
                marks[path.removeprefix(top)] = found.st_ino, found.st_mtime_ns
        changes = {}
        for item in {item for item, _ in marks.items() ^ self.marks.items()}:
            text = Path(top, item).read_bytes().decode() if item in marks else None
            if text != self.files.get(item):
                changes[item] = self.files.get(item), text
            self.files[item] = text
        self.marks = marks
        return changes


def edit_property(vault, key, item, turn):
    """Change one of a note's properties, or add its first one; return a verdict."""
    fields = shown_metadata(visible_node(vault.device.replica, key).metadata)
    names = [name for name, each in fields.items() if not isinstance(each, dict)]
    name = names[turn % len(names)] if names else "status"
    old = fields.get(name)
    if isinstance(old, list):
        new = [*old, MARK]
    elif isinstance(old, int | float):
        new = not old if isinstance(old, bool) else old + 1
    else:
        new = f"{old or ''}{MARK}"
    vault.device.do(PatchNode(key, metadata={name: new}))
    changes = vault.changes()
    if changes.keys() != {item}:
        return "WRONG: a property edit changes other files, or none"
    before, after = changes[item]
    if names:
        is_right = is_edit_of(name, before, after)
    else:
        added = rf"(---\r?\n)?status: {MARK}\r?\n(?(1)---\r?\n)"
        is_right = before in (
            re.sub(added, "", after, count=1),
            re.sub(rf"status: {MARK}\r?\n", "", after, count=1),
        )
    return "property edits" if is_right else "WRONG: a property edit changes more"


def is_edit_of(name, before, after):
    """Whether one line of a property is added, or changed only in its value's end."""
    old, new = before.splitlines(keepends=True), after.splitlines(keepends=True)
    changed = [
        e for e in SequenceMatcher(None, old, new).get_opcodes() if e[0] != "equal"
    ]
    if len(changed) != 1:
        return False
    _, start, end, first, last = changed[0]
    root = yaml.compose(FRONT.match(after)[1], Loader=yaml.CSafeLoader)
    owner = [e.value for e, _ in root.value if e.start_mark.line + 1 <= first][-1]
    if owner != name or last - first != 1 or end - start > 1:
        return False
    if MARK not in new[first]:  # a number or a checkbox
        value = r"(?i)\d+|true|false"
        return re.sub(value, "", old[start]) == re.sub(value, "", new[first])
    if start == end:
        return bool(re.fullmatch(rf" *- +['\"]?{MARK}['\"]?\r?\n", new[first]))
    empty = r"(?:[ \t]*|null|~)(?=\r?\n)"
    without = re.sub(rf",? ?(['\"]){MARK}\1|(?:, ?)?{MARK}", "", new[first])
    return old[start] == new[first].replace(MARK, "") or (
        re.sub(empty, "", old[start]).replace(" ", "") == without.replace(" ", "")
    )


def rename(vault, key, item, turn):
    """Rename a note; yield a verdict, and one for each file whose links changed."""
    path = PurePosixPath(item)
    name = re.sub(r'[\\:*?"<>|#^\[\]]', "", path.stem)[:100] + f"{NAME_MARK}{turn}"
    try:
        ask(vault.device, keys=[key], name=name)
    except RefusedError as error:
        yield f"refused: {error}"
        return
    changes = vault.changes()
    before, gone = changes.pop(item, (None, ""))
    _, after = changes.pop(str(path.with_name(name + path.suffix)), (None, None))
    is_moved = gone is None and after is not None
    is_right = is_moved and is_relinked(before, after, path.stem)
    yield "renames" if is_right else "WRONG: a renamed note changes"
    for other, texts in changes.items():
        if None in texts or not is_relinked(*texts, path.stem):
            yield f"WRONG: a rename changes more in {other}"
        else:
            yield "relinked canvases" if other.endswith(".canvas") else "relinked notes"


def is_relinked(before, after, stem):
    """Whether two texts differ only in targets of links that named `stem`."""
    targets = re.compile(f"{LINK.pattern}|{CARD.pattern}")
    pairs = zip(targets.findall(before), targets.findall(after), strict=False)
    return targets.split(before) == targets.split(after) and all(
        old == new or stem.casefold() in unquote(old).casefold() for old, new in pairs
    )


def verdicts(original):
    with with_folders(1) as (device,):
        vault = Vault(device, original)
        files = FolderTree(device.replica).files
        notes = [(key, at.partition("/")[2]) for at, key in files if at.endswith(".md")]
        for turn, (key, item) in enumerate(notes):
            for each in (
                edit_property(vault, key, item, turn),
                *rename(vault, key, item, turn),
            ):
                if each.startswith(("WRONG", "refused")):
                    print(item, each, flush=True)  # noqa: T201
                yield each


if __name__ == "__main__":
    counts = Counter()
    for folder in sys.argv[1:]:
        found = Counter(verdicts(Path(folder)))
        print(folder, dict(found), flush=True)  # noqa: T201
        counts += found
    print("all", dict(counts))  # noqa: T201
    sys.exit(any(each.startswith("WRONG") for each in counts))
