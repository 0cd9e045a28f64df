"""What real programs do to a folder of notes, file by file, while the daemon looks."""

import os
import random
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path

from tests.support.replicas.mirrored import Mirrored

TEMPLATE = "---\ntags: [day]\n---\n## Log\n\n## Tasks\n"


@dataclass(frozen=True)
class Page:
    """A note as the person knows it."""

    path: str
    text: str


Pages = dict[int, Page]
"""Notes by who they are, which no name says."""


@dataclass(eq=False)
class Desk:
    """The programs on one device, and what the person has written with them."""

    one: Mirrored
    dice: random.Random
    words: Iterator[int]
    pages: Pages = field(default_factory=dict)

    def obsidian_new(self) -> None:
        """Make `Untitled.md`, perhaps from a template; write, and name it."""
        who = next(self.words)
        self._write(who, Page("Untitled.md", ""))
        steps = [lambda: self.obsidian_rename(who), lambda: self._fill(who)]
        if self.dice.random() < 0.5:
            self._write(who, Page("Untitled.md", TEMPLATE))
        self.dice.shuffle(steps)
        for step in steps:
            self.one.settle()
            step()

    def obsidian_rename(self, who: int) -> None:
        """Rename a file, and a moment later rewrite the links to it."""
        page, name = self.pages[who], f"note {next(self.words)}"
        to = f"{self.dice.choice(('', 'a/', 'b/'))}{name}.md"
        self._rename(page.path, to)
        self.pages[who] = replace(page, path=to)
        link = f"[[{Path(page.path).stem}]]"
        for other, each in list(self.pages.items()):
            if link in each.text:
                text = each.text.replace(link, f"[[{name}]]")
                self._write(other, replace(each, text=text))

    def obsidian_save(self, who: int) -> None:
        """Empty the file, and write it."""
        page = self._edited(who)
        self._put(page.path, "")
        self._write(who, page)

    def vim_save(self, who: int) -> None:
        """Probe the folder, move the file to a backup, write it anew."""
        page = self._edited(who)
        probe = str(Path(page.path).with_name("4913"))
        self._put(probe, "")
        self._remove(probe)
        self._rename(page.path, f"{page.path}~")
        self._write(who, page)
        self._remove(f"{page.path}~")

    def jetbrains_save(self, who: int) -> None:
        """Write beside the file, and swap both by two renames."""
        page = self.pages[who] = self._edited(who)
        new, old = f"{page.path}___jb_tmp___", f"{page.path}___jb_old___"
        self._put(new, page.text)
        self._rename(page.path, old)
        self._rename(new, page.path)
        self._remove(old)

    def git_switch(self, branch: Pages) -> None:
        """Remove each file that differs, then write those of the branch."""
        for page in sorted({*self.pages.values()} - {*branch.values()}, key=str):
            (self.one.folder / page.path).unlink()
        self._pause()
        for page in sorted({*branch.values()} - {*self.pages.values()}, key=str):
            self.one.write(page.path, page.text)
        self.pages = dict(branch)

    def syncthing(self, giver: Desk) -> None:
        """Bring the files of another device, with their times, and then delete."""
        for who, page in giver.pages.items():
            known = self.pages.get(who)
            if known is not None and known.path != page.path:
                self._rename(known.path, page.path)
            if known is None or known.text != page.text:
                temporary = f".syncthing.{Path(page.path).name}.tmp"
                self._put(temporary, page.text)
                time_ns = (giver.one.folder / page.path).stat().st_mtime_ns
                os.utime(self.one.folder / temporary, ns=(time_ns, time_ns))
                self._rename(temporary, page.path)
        for who in self.pages.keys() - giver.pages.keys():
            self._remove(self.pages[who].path)
        self.pages = dict(giver.pages)

    def _line(self) -> str:
        return f"- w{next(self.words)} is a line\n"

    def _fill(self, who: int) -> None:
        page = self.pages[who]
        text = page.text + "".join(self._line() for _ in range(8))
        self._write(who, replace(page, text=text))

    def _edited(self, who: int) -> Page:
        """Return a note with a line more or less, changed or moved."""
        page = self.pages[who]
        lines = page.text.splitlines(keepends=True)
        own = [at for at, line in enumerate(lines) if line.startswith("- ")]
        at = self.dice.choice(own)
        match self.dice.randrange(5):
            case 0 if len(own) > 6:
                del lines[at]
            case 1:
                lines[at] = f"{lines[at][:-1]} w{next(self.words)}\n"
            case 2:
                lines.insert(self.dice.choice(own), lines.pop(at))
            case 3:
                name = Path(self.dice.choice([*self.pages.values()]).path).stem
                lines.insert(at, f"- w{next(self.words)} see [[{name}]]\n")
            case _:
                lines.insert(at, self._line())
        return replace(page, text="".join(lines))

    def _write(self, who: int, page: Page) -> None:
        self.pages[who] = page
        self._put(page.path, page.text)

    def _put(self, path: str, text: str) -> None:
        self.one.write(path, text)
        self._pause()

    def _rename(self, path: str, to: str) -> None:
        (self.one.folder / to).parent.mkdir(exist_ok=True)
        (self.one.folder / path).replace(self.one.folder / to)
        self._pause()

    def _remove(self, path: str) -> None:
        (self.one.folder / path).unlink()
        self._pause()

    def _pause(self) -> None:
        """Let the daemon look between two acts of a program, or not."""
        for _ in range(self.dice.randrange(3)):
            self.one.look(ms=self.dice.choice((30, 70)))
