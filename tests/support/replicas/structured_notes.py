"""Notes with sections, nested lists, code and tables, and edits of their structure.

Each line that is not repeated on purpose has a mark of its own, such as `m17`.
"""

import copy
import itertools
import random
import re

from markdown_it import MarkdownIt

MARK = re.compile(r"\bm\d+\b")
_PARSER = MarkdownIt("commonmark").enable("table")


class Author:
    """Writes notes: lists of sections, which are lists of blocks, which have lines."""

    def __init__(self, seed):
        self.dice = random.Random(seed)
        self._marks = itertools.count()

    def words(self):
        words = ("".join(self.dice.choices("abdeklorstu", k=5)) for _ in range(3))
        return f"m{next(self._marks)} {' '.join(words)}"

    def entry(self, kind):
        """Return a line of a block; an item comes with those below it."""
        if kind == "list":
            below = "", "", f"\n  - [ ] call back\n  - {self.words()}"
            return f"- {self.words()}{self.dice.choice(below)}"
        return f"| {self.words()} | 5 |" if kind == "table" else self.words()

    def block(self):
        kind = self.dice.choice(("text", "text", "list", "code", "table"))
        return [kind, *(self.entry(kind) for _ in range(self.dice.randint(1, 3)))]

    def section(self):
        blocks = (self.block() for _ in range(self.dice.randint(1, 3)))
        return [f"## {self.words()}", *blocks]

    def note(self):
        return [self.section() for _ in range(self.dice.randint(1, 3))]

    def edited(self, note, acts=("add", "add", "edit", "remove", "move")):
        """Return a copy of a note with some changes."""
        note, dice = copy.deepcopy(note), self.dice
        for _ in range(dice.randint(1, 3)):
            section = dice.choice(note)
            block = dice.choice(section[1:])
            parts, first, new = dice.choice(
                (
                    (note, 0, self.section()),
                    (section, 1, self.block()),
                    (block, 1 + (block[0] == "table"), self.entry(block[0])),
                )
            )
            act = dice.choice(acts)
            if act == "edit":
                at = dice.randrange(1, len(block))
                word = dice.choice(re.findall(r"\b[a-z]{5}\b", block[at]))
                block[at] = block[at].replace(word, self.words()[-5:])
            elif act == "add":
                parts.insert(dice.randint(first, len(parts)), new)
            elif len(parts) > first + 1:
                taken = parts.pop(dice.randrange(first, len(parts)))
                if act == "move":
                    parts.insert(dice.randint(first, len(parts)), taken)
        return note


def markdown(note):
    """Return the text of a note."""
    paragraphs = []
    for heading, *blocks in note:
        paragraphs.append(heading)
        for kind, first, *rest in blocks:
            lines = [first, *["|---|---|"] * (kind == "table"), *rest]
            fenced = ["```sh", *lines, "```"] if kind == "code" else lines
            paragraphs.append("\n".join(fenced))
    return "\n\n".join(paragraphs) + "\n"


def places(text):
    """Return the heading and the enclosing elements of each mark, as a parser sees."""
    found, elements, heading = {}, [], None
    for token in _PARSER.parse(text):
        if token.nesting > 0:
            elements.append(token.tag)
        elif token.nesting < 0:
            elements.pop()
        for mark in MARK.findall(token.content):
            heading = mark if "h2" in elements else heading
            found[mark] = heading, (*elements, token.tag)
    return found
