"""Helpers of the circle commands: find a circle or member by name, read durations."""

import re
import textwrap
from typing import Any, Final

import click

from crdt.errors import ConflictError, NotFoundError
from daemon.cli.shapes import items
from daemon.cli.text import many, safe_line
from daemon.client import Client, Document

SHORT_ID: Final = 8
SHORT_KEY: Final = 12
"""Digits of a consensus node's key: enough to tell it from any other."""
_LEAST_PREFIX: Final = 4
_COLUMNS: Final = 78
_DURATION: Final = re.compile(r"([1-9][0-9]{0,5})([smhdw])")
_SECONDS: Final = {"s": 1, "m": 60, "h": 3_600, "d": 86_400, "w": 604_800}


def circle_path(circle: Document, part: str = "") -> str:
    """Return the route of a circle, or of a `part` of it."""
    route = f"/v1/circles/{circle['id']}"
    return f"{route}/{part}" if part else route


def with_replies(count: int) -> str:
    """Return the words that name the replies which go with a withdrawal, if any."""
    noun = "reply" if count == 1 else "replies"
    return f", with {count:,} {noun} of other members" if count else ""


def chosen_circle(client: Client, text: str | None) -> Document:
    """Return the circle with the name or id `text`; without `text` the only one.

    Raises `NotFoundError`, or `ConflictError` if several match.
    """
    listed = items(client.get("/v1/circles"))
    if text is not None:
        return _only([each for each in listed if _is_named(each, text)], text)
    active = [each for each in listed if each["state"] == "active"]
    if not active:
        message = (
            "You are not in a circle. Create one with 'fractality circle found NAME',"
            " or join one with 'fractality circle join TICKET'."
        )
        if listed:
            message = (
                "You are no longer in any circle. 'fractality circle list' shows your"
                " former circles; 'fractality circle join TICKET' joins a new one."
            )
        raise NotFoundError(message)
    if len(active) > 1:
        names = ", ".join(safe_line(each["name"]) for each in active)
        message = f"You are in several circles: {names}. Choose one with --circle NAME."
        raise ConflictError(message)
    chosen: Document = active[0]
    return chosen


def _is_named(circle: Document, text: str) -> bool:
    is_prefix = len(text) >= _LEAST_PREFIX and circle["id"].startswith(text.lower())
    return bool(circle["name"] == text or is_prefix)


def _only(found: list[Any], text: str) -> Document:
    active = [each for each in found if each["state"] == "active"] or found
    if not active:
        message = (
            f"You have no circle {text!r}. 'fractality circle list' shows your circles."
        )
        raise NotFoundError(message)
    if len(active) > 1:
        message = (
            f"{text!r} matches {many(len(active), 'circle')}. Use the id instead:"
            " 'fractality circle list' shows it."
        )
        raise ConflictError(message)
    chosen: Document = active[0]
    return chosen


def chosen_member(circle: Document, text: str) -> Document:
    """Return the member of a circle with the alias or id `text`.

    Raises `NotFoundError`, or `ConflictError` if several match.
    """
    found = [
        each
        for each in circle["members"]
        if text in (each["alias"], each["alias"].removesuffix(f" ({each['id'][:6]})"))
        or (len(text) >= _LEAST_PREFIX and each["id"].startswith(text.lower()))
    ]
    if not found:
        message = (
            f"The circle has no member {text!r}. 'fractality circle show' lists its"
            " members."
        )
        raise NotFoundError(message)
    if len(found) > 1:
        message = (
            f"{text!r} matches {many(len(found), 'member')}. Use the id instead:"
            " 'fractality circle show' shows it."
        )
        raise ConflictError(message)
    chosen: Document = found[0]
    return chosen


class Duration(click.ParamType[int]):
    """An option value such as 30m, 12h or 7d, converted to seconds."""

    name = "duration"

    def convert(
        self, value: Any, param: click.Parameter | None, ctx: click.Context | None
    ) -> int:
        if isinstance(value, int):
            return value
        parsed = _DURATION.fullmatch(value)
        if parsed is None:
            self.fail(f"{value!r} is not a duration, such as 30m, 12h or 7d.")
        return int(parsed[1]) * _SECONDS[parsed[2]]


def paragraph(text: str) -> str:
    """Return a long text wrapped into lines of at most 78 columns."""
    return textwrap.fill(safe_line(text), _COLUMNS)


def print_question(circle: Document, *, err: bool = False) -> None:
    """Print a circle's question, if it has one."""
    question, description = circle.get("question"), circle.get("description")
    if question:
        click.secho(paragraph(question), bold=True, err=err)
    if description:
        click.echo("\n".join(map(paragraph, description.split("\n"))), err=err)
    if question or description:
        click.echo(err=err)


CIRCLE_OPTION: Final = click.option(
    "--circle",
    metavar="CIRCLE",
    help="Name or id of the circle. Required if you are in several.",
)
