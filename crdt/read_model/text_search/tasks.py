"""Reads the tasks of a text, each with its date and an id by which it can be ticked.

Rule: an id never passes to another task. Where a change leaves open which of several
equal tasks was meant, they all get new ids.
"""

import hashlib
import re
from collections import Counter
from contextlib import suppress
from datetime import date
from typing import Final

import msgspec

from crdt.errors import ConflictError
from crdt.read_model.text_search.note_passages import blocks_of, task_text
from fractality_client.messages import Message

_DAY: Final = r"(?<![0-9])(?P<day>[0-9]{4}-[0-9]{2}-[0-9]{2})(?![0-9])"
_BEFORE_DAY: Final = r"\ufe0f?[ \t]{0,9}(?:\[\[)?"
_DUE: Final = re.compile(rf"(?:[📅📆🗓]|\bdue::){_BEFORE_DAY}{_DAY}", re.IGNORECASE)
_ANY_DAY: Final = re.compile(_DAY)
_NO_DEADLINE: Final = re.compile(
    r"(?:[✅❌\N{HEAVY PLUS SIGN}]|\b(?:completion|cancelled|created)::)"
    rf"{_BEFORE_DAY}{_DAY}|://\S++",
    re.IGNORECASE,
)
"""The days on which a task was written or ended, and web addresses."""
_ID_DIGITS: Final = 20


class Task(msgspec.Struct, frozen=True):
    """A list item with a checkbox."""

    id: str
    line: int
    """The number of the task's first line, from 1."""
    text: str
    """Its Markdown, without the checkbox and its children."""
    is_done: bool


def read_tasks(text: str) -> list[Task]:
    """Return the tasks of a text. Ticking one changes no id."""
    blocks = [
        (line, kind, task_text(lines) if kind.startswith("task") else "\n".join(lines))
        for line, kind, lines in blocks_of(text)
    ]
    counts = Counter(content for _, kind, content in blocks if kind.startswith("task"))
    seen = Counter[str]()
    tasks: list[Task] = []
    heading = above = previous = ""
    for line, kind, content in blocks:
        if content != previous:
            above, previous = previous, content
        if kind == "heading":
            heading = content
        elif kind.startswith("task"):
            seen[content] += 1
            # Only their order and what stands above them tell equal tasks apart.
            place = (seen[content], counts[content], heading[:200], above[:200])
            named = msgspec.json.encode((content, counts[content] > 1 and place))
            id_ = hashlib.sha256(named).hexdigest()[:_ID_DIGITS]
            tasks.append(Task(id_, line, content, kind == "task-done"))
    return tasks


def due_date(task: str) -> str | None:
    """Return a task's due date, or else the first other date in it, as `2027-01-12`."""
    others = _ANY_DAY.finditer(_NO_DEADLINE.sub(" ", task))
    for found in (*_DUE.finditer(task), *others):
        with suppress(ValueError):
            return date.fromisoformat(found["day"]).isoformat()
    return None


class TickTask(msgspec.Struct, frozen=True):
    """The `SmallEdits` that tick or untick one task."""

    id: str
    is_done: bool

    def applied(self, text: str) -> str:
        """Return the text with that one checkbox changed, or raise `ConflictError`."""
        task = next((each for each in read_tasks(text) if each.id == self.id), None)
        if task is None:
            raise ConflictError(
                Message(
                    "task.changed",
                    "This task was changed or deleted in the meantime, so its note was"
                    " left as it is.",
                )
            )
        if task.is_done == self.is_done:  # keeps a status such as `[-]`
            return text
        lines = text.split("\n")
        before, _, rest = lines[task.line - 1].partition("[")
        lines[task.line - 1] = f"{before}[{'x' if self.is_done else ' '}{rest[1:]}"
        return "\n".join(lines)
