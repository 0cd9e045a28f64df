"""Opens a daily note, and fills its template as Obsidian does: `{{date:dddd}}`."""

import re
from datetime import date, datetime
from functools import partial
from typing import Any, Final

from daemon.core.date_formats import ISO_DAY, formatted
from daemon.programs.lookup import ChoiceNeededError
from fractality_client.connection import ProblemError
from fractality_client.graph_client import GraphClient
from fractality_client.shapes import NodeDocument

_FIELD: Final = re.compile(
    r"\{\{\s*(title|date|time)\s*(?::([^{}]*))?\}\}", re.IGNORECASE
)


def open_daily_note(
    graph: GraphClient, day: date | None, name: str | None
) -> NodeDocument:
    """Return the note of a day, by default of today. A new one gets the template."""
    now = datetime.now().astimezone()
    time = datetime.combine(day or now.date(), now.time())
    settings = graph.call("GET", "/v1/daily-notes/template")
    text, metadata = "", {}
    if settings["key"] is not None:
        title = name or formatted(settings.get("format", ISO_DAY), time) or ""
        fill = partial(filled, time=time, title=title.rpartition("/")[2])
        properties = graph.node(settings["key"]).metadata
        own_names = ("title", "aliases")
        metadata = fill({k: v for k, v in properties.items() if k not in own_names})
        text = fill(graph.text(settings["key"]))
    try:
        return graph.daily_note(time.date(), text, metadata=metadata, name=name)
    except ProblemError as error:
        if error.document.get("field") != "name" or "format" not in settings:
            raise
        raise ChoiceNeededError(
            "This vault names daily notes with words or weeks. Call again with `name`:"
            " the day in this format of Moment.js, in the language of the examples.",
            {"format": settings["format"], "examples": settings.get("names", [])[:3]},
        ) from error


def filled(value: Any, time: datetime, title: str) -> Any:
    """Return a text or properties with their fields filled. Unknown formats stay."""

    def fill(field: re.Match[str]) -> str:
        kind, form = field[1].lower(), (field[2] or "").strip()
        if kind == "title":
            return title or field[0]
        usual = "HH:mm" if kind == "time" else ISO_DAY
        return formatted(form or usual, time) or field[0]

    match value:
        case str():
            return _FIELD.sub(fill, value)
        case list():
            return [filled(each, time, title) for each in value]
        case dict():
            return {name: filled(each, time, title) for name, each in value.items()}
        case _:
            return value
