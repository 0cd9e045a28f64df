"""Finds the notes that are templates, and fills their variables as Obsidian does."""

import re
from calendar import monthrange
from datetime import datetime, timedelta
from functools import partial
from typing import Final

import msgspec

from crdt.read_model.graph_view import GraphView
from crdt.read_model.origins import read_files
from crdt.read_model.text_search.names import labelled_below
from daemon.core.date_formats import ISO_DAY, DateLocale, formatted
from daemon.formats.markdown.note_names import folded
from daemon.formats.markdown.notes import SUFFIX
from daemon.notes.moving.obsidian import VaultSettings
from daemon.notes.moving.places import NewFilePlaces, known_sources

USUAL_FOLDER: Final = "Templates"
_VARIABLE: Final = re.compile(
    r"\{\{\s*+(?P<name>title|date|time|yesterday|tomorrow)\s*+"
    r"(?:(?P<count>[+-]\d{1,6})(?P<unit>[yqmwdhs])\s*+)?(?::(?P<form>[^{}]{0,200}))?\}\}",
    re.IGNORECASE,
)
_DAYS_AWAY: Final = {"yesterday": -1, "tomorrow": 1}
_MONTHS: Final = {"y": 12, "Y": 12, "Q": 3, "M": 1}
_SECONDS: Final = {"w": 7 * 86_400, "d": 86_400, "h": 3600, "m": 60, "s": 1}


class TemplateValues(msgspec.Struct, frozen=True):
    """The values for the variables of a template."""

    title: str
    time: datetime
    locale: DateLocale
    date_format: str = ""
    time_format: str = ""
    is_periodic: bool = False
    """Whether the variables of Periodic Notes count too, such as `{{date+1d}}`."""

    def filled(self, template: str) -> str:
        """Return the whole text of a template with its known variables replaced."""
        return _VARIABLE.sub(self._value, template)

    def _value(self, variable: re.Match[str]) -> str:
        name, form = variable["name"].lower(), (variable["form"] or "").strip()
        if (variable["count"] or name in _DAYS_AWAY) and not self.is_periodic:
            return variable[0]
        if name == "title":
            return self.title
        if name == "time" and not variable["count"]:
            form = form or self.time_format or "HH:mm"
        count = int(variable["count"] or _DAYS_AWAY.get(name, 0))
        try:
            time = _shifted(self.time, count, variable["unit"] or "d")
            return formatted(form or self.date_format or ISO_DAY, time, self.locale)
        except ValueError, OverflowError:  # beyond the calendar
            return variable[0]


def _shifted(time: datetime, count: int, unit: str) -> datetime:
    if unit not in _MONTHS:
        return time + timedelta(seconds=count * _SECONDS.get(unit.lower(), 0))
    year, month = divmod(12 * time.year + time.month - 1 + count * _MONTHS[unit], 12)
    day = min(time.day, monthrange(year, month + 1)[1])
    return time.replace(year, month + 1, day)


class Templates(msgspec.Struct, frozen=True):
    """The templates of all vaults."""

    keys_by_name: list[tuple[str, str]]
    """(Name, node key) of each template. The name is its path in the templates folder,
    without `.md`.
    """
    settings: VaultSettings
    """The settings of the first vault that configures templates."""


def find_templates(graph: GraphView) -> Templates:
    """Return the notes in each vault's folder of templates, sorted by name."""
    places = NewFilePlaces(graph)
    vaults = {source: places.vault(source) for source in known_sources(graph)}
    found = [
        (name, str(key))
        for source, settings in vaults.items()
        for path, key in graph.read_store(partial(read_files, prefix=f"{source}/"))
        if (name := template_name(path.partition("/")[2], settings.templates))
    ]
    if not vaults:  # without folders, a note's name can still begin with one
        notes = graph.read_store(partial(labelled_below, folder=USUAL_FOLDER))
        found = [(each.label.partition("/")[2], str(each.key)) for each in notes]
    telling = (
        each
        for each in vaults.values()
        if each.templates or each.date_format or each.time_format
    )
    found.sort(key=lambda each: (folded(each[0]), each[1]))
    return Templates(found, next(telling, VaultSettings()))


def template_name(item: str, folder: str) -> str | None:
    """Return a file's template name, None if it is not a template.

    If `folder` is empty, any folder named Templates counts.
    """
    parts = item.removesuffix(SUFFIX).split("/")
    above = [folded(each) for each in parts[:-1]]
    wanted = [folded(each) for each in (folder or USUAL_FOLDER).split("/")]
    for start in range(1 if folder else len(above)):
        if item.endswith(SUFFIX) and above[start : start + len(wanted)] == wanted:
            return "/".join(parts[start + len(wanted) :])
    return None
