"""Summarises an import from the lines of the daemon's response."""

from collections import defaultdict
from typing import Final

import click
import msgspec

from daemon.cli.text import many, safe_line
from daemon.client import Document
from daemon.notes.imports.packing.folder import Notes

_FAILURES_SHOWN: Final = 20
_EFFECTS: Final = {
    "new": ("new", "New"),
    "changed": ("changed", "Changed in the source since the last import"),
    "merged": ("merged with your changes", "Changed on both sides, will be merged"),
    "renamed": ("renamed", "Renamed"),
    "removed": (
        "moved to the trash",
        "Missing from the source, will be moved to the trash",
    ),
    "kept": (
        "missing from the source but kept",
        "Missing from the source, will be kept because you edited them",
    ),
}
"""For each effect on an item: its words in the summary, and its heading in a
dry run.
"""


class ImportReport(msgspec.Struct):
    """The result of an import, as far as the daemon has reported it."""

    applied: int = 0
    changed: int = 0
    failed: int = 0
    failures: list[tuple[str, str]] = []
    """The first failures: (item, text)."""
    effects: dict[str, list[str]] = msgspec.field(
        default_factory=lambda: defaultdict(list)
    )
    """The names of notes and other items, by the import's effect on them."""
    remarks: list[str] = []
    is_complete: bool = False
    """Whether the whole input was read."""
    is_told: bool = False
    """Whether the last line of the answer came: it is known why the import ended."""
    last: Document = {}
    """The last line of the daemon's response."""

    def add_line(self, line: Document) -> None:
        """Update the result from one line of the answer."""
        if "problem" in line:
            if len(self.failures) < _FAILURES_SHOWN:
                self.failures.append((line.get("item", ""), _failure(line)))
        elif "remark" in line:
            self.remarks.append(line["remark"])
        elif "effect" in line:
            self.effects[line["effect"]].append(line["item"])
        elif "progress" in line:
            self.applied = line["progress"]["applied"]
            self.changed = line["progress"]["changed"]
        elif "done" in line:
            self.applied, self.failed = line["applied"], line["failed"]
            self.is_told = True
            self.is_complete = line["done"]
            self.last = line

    @property
    def question(self) -> str | None:
        """The warning to confirm if most of the source's items are missing,
        else None.
        """
        vanished = self.last.get("vanished")
        if vanished is None:
            return None
        return (
            f"{vanished['gone']:,} of {many(vanished['known'], 'item')} are missing"
            f" from '{safe_line(self.last['source'])}'."
        )

    def print(self, notes: Notes | None, *, is_trial: bool = False) -> None:
        """Print what happened, or would happen, and what failed."""
        if not (self.is_complete or self.applied or self.changed) and self.failed == 1:
            reason = self.failures[0][1].removeprefix("the rest: ")
            click.echo(f"Nothing was imported. {reason}", err=True)
            return
        if is_trial:
            self._print_plan()
        click.echo(self._summary(is_trial=is_trial))
        for remark in (*self.remarks, *(notes.all_remarks() if notes else ())):
            click.echo(safe_line(remark))
        if not self.is_complete:
            click.echo("An error stopped the import; the rest was not read:", err=True)
        if unlinked := self.last.get("unlinked"):
            click.echo(f"Kept {many(unlinked, 'file')} that no note links to.")
        if notes and notes.left_out:
            skipped = many(notes.left_out, "file")
            what = (
                "hidden or special files, or copies and backups made by other programs"
            )
            click.echo(f"Skipped {skipped}: {what}.")
        reasons = notes.unreadable if notes else {}
        lines = [
            f"{item}: {reasons[item]}" if item in reasons else text
            for item, text in self.failures
        ]
        print_failures(lines, self.failed)

    def _print_plan(self) -> None:
        for effect, (_, heading) in _EFFECTS.items():
            if names := self.effects.get(effect):
                click.echo(f"{heading}:")
                for name in names:
                    click.echo(f"  {safe_line(name)}")

    def _summary(self, *, is_trial: bool) -> str:
        has_items = self.applied or self.changed or self.last.get("unchanged")
        if not has_items and not self.failed and not self.effects:
            return "Nothing was imported: there is no note, node or edge."
        failed = f", {self.failed:,} failed" if self.failed else ""
        if "effects" in self.last:
            return self._source_summary(failed, is_trial=is_trial)
        items = many(self.applied, "item")
        if self.changed or not self.applied:
            return f"Imported {items}{failed}."
        return f"Nothing changed: none of {items} is new or different{failed}."

    def _source_summary(self, failed: str, *, is_trial: bool) -> str:
        counts = self.last["effects"]
        name, unchanged = safe_line(self.last["source"]), self.last["unchanged"]
        parts = [
            f"{counts[effect]:,} {words}"
            for effect, (words, _) in _EFFECTS.items()
            if counts.get(effect)
        ]
        if not parts and self.changed:  # edges between the nodes of other files
            return f"Imported '{name}': {many(self.changed, 'edge')}{failed}."
        if not parts and not unchanged:
            return f"Nothing was imported from '{name}'{failed}."
        if not parts:
            items = many(unchanged, "item")
            return f"Nothing changed: '{name}' has {items}, all as before{failed}."
        if unchanged:
            parts.append(f"{unchanged:,} unchanged")
        if is_trial:
            parts[0] = f"Nothing was changed. '{name}' would be: {parts[0]}"
        else:
            parts[0] = f"Imported '{name}': {parts[0]}"
        return f"{', '.join(parts)}{failed}."


def _failure(line: Document) -> str:
    """Return a failure as text: its place, then the problem."""
    where = f"line {line['line']}" if "line" in line else line.get("item", "an item")
    problem = line["problem"]
    what = problem.get("detail") or problem["title"]
    named = f"{problem['field']}: " if problem.get("field") else ""
    return safe_line(f"{where}: {named}{what}")


def print_failures(lines: list[str], count: int) -> None:
    """Print the first lines, and how many of `count` failures are not shown."""
    for line in lines[:_FAILURES_SHOWN]:
        click.echo(f"  {safe_line(line)}", err=True)
    if count > _FAILURES_SHOWN:
        click.echo(f"  … and {count - _FAILURES_SHOWN:,} more", err=True)
