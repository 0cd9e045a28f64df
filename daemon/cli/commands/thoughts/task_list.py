"""The part of the command `search` that lists tasks."""

from collections.abc import Mapping

import click

from daemon.cli.numbering import number_nodes
from daemon.cli.output import hint, print_json
from daemon.cli.text import safe_line
from daemon.client import Client, Document


def find_tasks(
    client: Client, asked: Mapping[str, str | int | None], limit: int | None
) -> Document:
    """Return the first `limit` tasks of a search, or else all of them."""
    answer: Document = client.get("/v1/tasks", {**asked, "limit": limit})
    while limit is None and answer["next"]:
        page = client.get("/v1/tasks", {**asked, "cursor": answer["next"]})
        answer = {**page, "items": answer["items"] + page["items"]}
    return answer


def print_tasks(
    client: Client, answer: Document, *, as_json: bool, only_keys: bool
) -> None:
    """Print a line for each task, with the number by which commands name its note."""
    tasks = answer["items"]
    notes = {each["node"]["key"]: each["node"] for each in tasks}
    if as_json:
        print_json(answer)
        return
    if only_keys:
        for key in notes:
            click.echo(safe_line(key))
    elif tasks:
        numbers = dict(zip(notes, number_nodes(client, notes.values()), strict=True))
        width = max(map(len, numbers.values()))
        for task in tasks:
            key, box = task["node"]["key"], "[x]" if task["done"] else "[ ]"
            place = click.style(
                f"{safe_line(key)}:{task['location']['line']}", dim=True
            )
            text = safe_line(task["text"])
            click.echo(f"{numbers[key]:>{width}}  {box} {text}  {place}")
    else:
        hint("No tasks found.")
    if answer["next"]:
        hint(f"These are the first {len(tasks):,}. There are more: raise --limit.")
    if answer["remark"]:
        hint(safe_line(answer["remark"]))
