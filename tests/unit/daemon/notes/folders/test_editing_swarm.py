"""Whole folders and the graph are edited on two devices that are killed."""

import os
import random
import re
from collections import Counter
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

from hypothesis import example, given
from hypothesis import strategies as st

from crdt.graph.commands import (
    DeleteNode,
    Executable,
    PatchNode,
    PutBody,
    RenameNode,
    RestoreNode,
)
from daemon.notes.foreign_files import is_conflict_copy
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import Mirrored, exchange, with_folders
from tests.support.replicas.other_files import OtherFiles, only_notes

NAMES = ("tea", "milk", "Tea", "a/tea", "a/b", "b")
WORD = re.compile(r"\bw\d+\b")
FRONT = re.compile(r"---\n.*?^---\n", re.DOTALL | re.MULTILINE)


@dataclass
class People:
    """What people wrote, and which words may be gone or there twice."""

    devices: list[Mirrored]
    written: int = 0
    removed: set[str] = field(default_factory=set)
    copied: set[str] = field(default_factory=set)
    unlinked: set[Path] = field(default_factory=set)
    """Files that were deleted."""
    others: OtherFiles = field(default_factory=OtherFiles)

    def act(self, act: int, device: int, which: int, place: int) -> None:
        """Do one thing on one device."""
        one = self.devices[device]
        files = sorted(only_notes(one.read())) if act < 5 else []
        path = files[which % len(files)] if files else None
        match act:
            case 0 | 1 if path is not None:
                self.edit_file(one, path, place, by_renaming=act == 1)
            case 2:
                name = f"{NAMES[which % len(NAMES)]}.md"
                if not (one.folder / name).exists():
                    one.write(name, self.line() + self.line())
            case 3 if path is not None:
                to = one.folder / f"{NAMES[place % len(NAMES)]}.md"
                if not to.exists():
                    if to in self.unlinked:
                        # It may count as a new text of the note that had this name.
                        text = (one.folder / path).read_text()
                        self.copied.update(WORD.findall(text))
                    to.parent.mkdir(exist_ok=True)
                    (one.folder / path).rename(to)
            case 4 if path is not None:
                text = (one.folder / path).read_text()
                self.removed.update(WORD.findall(text))
                (one.folder / path).unlink()
                self.unlinked.add(one.folder / path)
            case 5 | 6 | 7 | 8 | 13:
                self.change_node(one, act, which, place)
            case 9:
                one.survive(place)
            case 12:
                one.disturbed(place, lambda: self.edit_any(one, which, place))
            case 14:
                one.survive(
                    place + 1 + which,
                    (place, partial(self.edit_any, one, which, place)),
                )
            case 15 | 16 | 17:
                self.others.act(one.folder, random.Random(place * 6 + which))
            case 18:
                for each in self.devices:
                    each.pass_days(2 * place)
            case 10:
                give(one.device, self.devices[1 - device].device)
            case _:
                one.look()

    def line(self) -> str:
        """Return a line that nobody wrote before."""
        self.written += 1
        return f"w{self.written}\n"

    def edited(self, text: str, place: int) -> str:
        """Return a text with one more line, or one less."""
        lines = text.splitlines(keepends=True)
        if lines and place % 4 == 3:
            self.removed.add(lines.pop(place % len(lines)).strip())
        else:
            lines.insert(place % (len(lines) + 1), self.line())
        return "".join(lines)

    def edit_any(self, one: Mirrored, which: int, place: int) -> None:
        """Edit a file, or a node."""
        files = sorted(only_notes(one.read()))
        if which % 2 or not files:
            self.change_node(one, 5, which, place)
        else:
            path = files[which % len(files)]
            self.edit_file(one, path, place, by_renaming=place % 2 == 1)

    def edit_file(
        self, one: Mirrored, path: str, place: int, *, by_renaming: bool
    ) -> None:
        """Save a file, as an editor does it."""
        target = one.folder / path
        before = target.read_text()
        # A line above the front matter would make a heading of both.
        front = FRONT.match(before)
        start = front.end() if front else 0
        text = before[:start] + self.edited(before[start:], place)
        if by_renaming:
            beside = target.with_name(".editor~")
            beside.write_text(text)
            os.replace(beside, target)
        else:
            target.write_text(text)

    def change_node(self, one: Mirrored, act: int, which: int, place: int) -> None:
        """Change the graph on one device."""
        texts = {key: text for key, text in one.texts().items() if "files/" not in key}
        if not texts:
            return
        key = sorted(texts)[which % len(texts)]
        text = texts[key]
        match act:
            case 5:
                self.apply(one, PutBody(key, self.edited(text, place)))
            case 6:
                self.removed.update(WORD.findall(text))
                self.apply(one, DeleteNode(key))
            case 7:
                self.apply(one, RestoreNode(NAMES[place % len(NAMES)]))
            case 13:
                # As below: its file may just have got the name of another one.
                self.copied.update(WORD.findall(text))
                # If a line became the heading, the new label takes its place.
                self.removed.update(WORD.findall(one.labels()[key]))
                self.apply(one, PatchNode(key, label=NAMES[place % len(NAMES)]))
            case _:
                # Who edits a node keeps its old key, and all that it had.
                self.copied.update(WORD.findall(text))
                self.apply(one, RenameNode(key, f"new {NAMES[place % len(NAMES)]}"))

    @staticmethod
    def apply(one: Mirrored, command: Executable) -> None:
        one.replica.apply([command], one.device.now_ms)


STEP = st.tuples(
    st.integers(0, 18), st.integers(0, 1), st.integers(0, 5), st.integers(0, 30)
)


PASSED_ON = [(2, 1, 3, 21), (2, 1, 1, 2), (11, 1, 2, 11), (3, 1, 3, 16), (3, 1, 3, 13)]
"""A note gets the name that another one had until it was renamed."""


KILLED = [(2, 1, 4, 8), (2, 0, 3, 22), (9, 1, 4, 23), (3, 1, 2, 20), (9, 1, 0, 19)]
"""A kill comes after another note got the path of one that was moved."""
EDITED = [(2, 0, 3, 13), (12, 0, 4, 14), (11, 0, 5, 18), (4, 0, 1, 14), (12, 0, 0, 0)]
"""A thought is edited in the moment in which its deleted file is noticed."""
LEAVING = [(2, 1, 3, 13), (2, 1, 4, 14), (12, 1, 5, 25), (10, 1, 3, 26), (3, 1, 5, 11)]
"""A file is deleted just after another one was renamed."""
REPLACED = [(2, 0, 4, 2), (9, 0, 5, 20), (5, 0, 4, 12), (4, 0, 0, 11), (5, 0, 3, 19)]
"""File and thought both have another word in the place of the same one."""


@given(st.lists(STEP, max_size=40))
@example(
    [
        *KILLED,
        (2, 0, 2, 10),
        (12, 0, 5, 10),
        (10, 0, 0, 13),
        (9, 1, 4, 12),
        (9, 1, 4, 25),
    ]
)
@example(EDITED)
@example([*LEAVING, (11, 1, 3, 6), (4, 1, 0, 21), (5, 0, 1, 5)])
@example([*PASSED_ON, (5, 1, 2, 25)])
@example([*REPLACED, (2, 0, 4, 0)])
def test_no_text_is_lost_doubled_or_torn(
    steps: list[tuple[int, int, int, int]],
) -> None:
    """Both folders end equal; what nobody removed is there exactly once."""
    check(steps)


def check(steps: list[tuple[int, int, int, int]]) -> None:
    """Take the steps, then compare the folders with what was written."""
    with with_folders(2) as two:
        people = People(two)
        if any(step[0] > 14 for step in steps):
            people.others.fill(two[0].folder)
            exchange(*two)
        for step in steps:
            people.act(*step)
        exchange(*two)
        for each in two:
            each.is_sure = True
        exchange(*two)

        # Who edits a note between a kill and the next start may find a second version.
        second_versions = ""
        found = [each.read() for each in two]
        for files in found:
            for path in filter(is_conflict_copy, list(files)):
                second_versions += files.pop(path)
        assert found[0] == found[1]
        people.others.check(found[0])
        words = Counter(WORD.findall(" ".join(found[0].values())))
        doubled = {word for word, count in words.items() if count > 1}
        assert doubled <= people.copied
        written = {f"w{number + 1}" for number in range(people.written)}
        assert written - people.removed <= {*words, *WORD.findall(second_versions)}
