"""The texts and paths of a household's notes.

All notes come from one template. A line `about note7` names the note through all
renames, and each other line of its own is a dose: `dose8x kalo mide ruta is 2.5 ml`.
An attachment is such a text too. A folder is known by the first word of its name.
"""

import random
import re
from dataclasses import dataclass
from functools import cached_property
from posixpath import basename

DOSE = re.compile(r"dose\d+x [a-z ]*is \d+\.\d+ ml")
NOT_SHARED = " (not shared)"
_TITLE = re.compile(r"^about (\w+)$", re.MULTILINE)
_LINK = re.compile(r", see !?\[\[[^]]*\]\]")
_SYLLABLES = [first + second for first in "bdfgklmnprt" for second in "aeiou"]


def from_template(name, doses):
    front = "---", "type: plan", "---"
    return [*front, "## Subject", f"about {name}", "## Doses", *doses, "## Remarks"]


def dose_line(name):
    """Return a line with words of its own, so that it is no edit of another dose."""
    dice = random.Random(name)
    words = ("".join(dice.choices(_SYLLABLES, k=3)) for _ in range(3))
    return f"{name}x {' '.join(words)} is 2.0 ml"


def with_doses(text, change):
    """Return a text in which a function has changed the list of doses."""
    lines = text.splitlines()
    places = [at for at, each in enumerate(lines) if DOSE.match(each)]
    if places:
        doses = lines[places[0] : places[-1] + 1]
        lines[places[0] : places[-1] + 1] = change([*doses]) or doses
    return text_of(lines)


def text_of(lines):
    return "".join(f"{each}\n" for each in lines)


def lines_of(text):
    """Return the lines of a text without their links, which renames may update."""
    return [each for each in _LINK.sub("", text or "").splitlines() if each.strip()]


def own_lines(lines):
    """Return lines without those of the template, unless that leaves none."""
    return [each for each in lines if each.startswith(("about", "dose"))] or lines


def dose_of(line):
    """Return the name that a dose keeps through all values; another line as it is."""
    return line.partition(" ")[0] if DOSE.match(line) else line


def note_of(path, text=""):
    """Return the note that a text names, or else the start of the file's name."""
    titles = _TITLE.findall(text)
    return min(titles) if titles else re.match(r"[a-z]*\d*", basename(path))[0]


def folder_of(path):
    """Return a path's top folder. What was set aside from it is no part of it."""
    top = path.partition("/")[0]
    return top if NOT_SHARED in top else top.partition(" ")[0]


def is_secret(path):
    """Whether a file was made to be ignored."""
    return note_of(path).startswith("secret")


@dataclass(frozen=True)
class File:
    """A file in the vault of a person, at one moment."""

    person: str
    path: str
    text: str

    @cached_property
    def lines(self):
        return lines_of(self.text)

    @property
    def top(self):
        return folder_of(self.path)

    @property
    def name(self):
        return basename(self.path)

    @property
    def inner_path(self):
        """Its path in the top folder, which each member may name differently."""
        return self.path.partition("/")[2]

    @property
    def folders(self):
        return tuple(map(folder_of, self.path.split("/")[:-1]))

    @property
    def place(self):
        """Its path, as far as renames of folders leave that unchanged."""
        return self.folders, self.name
