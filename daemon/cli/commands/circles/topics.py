"""Commands that show what a circle has for a member, and save it as notes."""

from typing import Final
from urllib.parse import quote

import click

from daemon.cli.circles import (
    CIRCLE_OPTION,
    SHORT_KEY,
    chosen_circle,
    chosen_member,
    circle_path,
)
from daemon.cli.numbers import WholeNumber
from daemon.cli.output import hint, print_json
from daemon.cli.post_report import embedded, print_posts
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import command_line, many, safe_line
from daemon.client import Document

_LIMIT: Final = click.option(
    "--limit",
    type=WholeNumber(1, 1000),
    default=20,
    show_default=True,
    help="Maximum number of results.",
)
_NO_TOPICS: Final = "No topics yet. One needs similar posts from three people."
_LEGEND: Final = "* you have a post in it   ( ) similar topics   -> cross link"


@click.command(short_help="List your notes that others wrote about, too.")
@CIRCLE_OPTION
@click.option(
    "--posted/--unposted",
    default=None,
    help="Only these of your notes.  [default: all]",
)
@_LIMIT
@pass_session
def matches(
    session: Session, *, circle: str | None, posted: bool | None, limit: int
) -> None:
    """List your notes that match posts of other members, those with most first.

    Your device compares them alone: nothing is sent, and a note need not be posted.
    """
    client = session.client()
    path = circle_path(chosen_circle(client, circle), "matches")
    answer = embedded(lambda: client.get(path, {"posted": posted, "limit": limit}))
    if session.as_json:
        print_json(answer)
        return
    for note in items(answer):
        state = "" if note["posted"] else " (not posted)"
        click.echo(click.style(safe_line(note["label"]), bold=True) + state)
        print_posts(each["post"] for each in note["matches"])
    _print_end(answer, "None of your notes matches a post.")


@click.command(short_help="Read a circle's topics, or those that are new to you.")
@click.argument("key", required=False)
@CIRCLE_OPTION
@click.option("--gaps", is_flag=True, help="Only topics that you have no note on.")
@_LIMIT
@pass_session
def topics(
    session: Session, *, key: str | None, circle: str | None, gaps: bool, limit: int
) -> None:
    """List the topics with the members' excerpts, or show all of the topic KEY.

    Topics of most people are first; with --gaps, those closest to your notes.
    """
    client = session.client()
    path = circle_path(chosen_circle(client, circle), "topics")
    if key is not None:
        answer = client.get(f"{path}/{quote(key, safe='')}")
    elif gaps:
        answer = embedded(lambda: client.get(path, {"gaps": True, "limit": limit}))
    else:
        answer = client.get(path, {"limit": limit})
    if session.as_json:
        print_json(answer)
        return
    for topic in items(answer) if key is None else [answer]:
        label = click.style(_titles(topic), bold=True)
        click.echo(f"{safe_line(topic['key'])[:SHORT_KEY]}  {label}")
        if topic["notes"]:
            own = ", ".join(safe_line(each["label"]) for each in topic["notes"])
            click.echo(f"  your notes: {own}")
        print_posts(topic["posts"], is_whole=key is not None)
    if key is None:
        none = "No topic is new to you." if gaps else _NO_TOPICS
        _print_end(answer | ({} if gaps else {"cause": None}), none)


@click.command("map", short_help="Show a circle's mind map.")
@CIRCLE_OPTION
@pass_session
def mind_map(session: Session, *, circle: str | None) -> None:
    """Show the topics below the parents that the members gave them.

    A parent or a cross link takes two people. All members get the same map.
    """
    client = session.client()
    answer = client.get(circle_path(chosen_circle(client, circle), "map"))
    if session.as_json:
        print_json(answer)
        return
    labels = {each["key"]: safe_line(each["label"]) for each in answer["topics"]}
    depths: dict[str | None, int] = {None: -1}
    groups = {key: each for each in answer.get("groups", ()) for key in each["topics"]}
    order = {key: at for at, key in enumerate(groups)}
    for each in sorted(answer["topics"], key=lambda each: order.get(each["key"], -1)):
        key = each["key"]
        depth = depths[key] = depths[each["parent"]] + 1 + (key in groups)
        if key in groups and groups[key]["topics"][0] == key:
            click.echo(f"({safe_line(groups[key]['label'])})")
        who = click.style(safe_line(", ".join(each["holders"])), dim=True)
        ends = (link["ends"] for link in answer["links"] if key in link["ends"])
        linked = "".join(f"  -> {labels[a if b == key else b]}" for a, b in ends)
        click.echo(f"{'  ' * depth}{_titles(each)}{'*' * each['mine']}  {who}{linked}")
    hint(_LEGEND if labels else _NO_TOPICS)


@click.command(short_help="Save a topic or the mind map as a note.")
@click.argument("key", required=False)
@click.option(
    "--member", metavar="ALIAS", help="Save each post of this member instead."
)
@CIRCLE_OPTION
@pass_session
def save(
    session: Session, *, key: str | None, member: str | None, circle: str | None
) -> None:
    """Save the topic KEY, or else the whole mind map, as a note with its file.

    It has the members' excerpts, and links to your own notes. Saving again adds the
    later posts to that note, updates the others, and keeps your edits.
    """
    if member is not None:
        if key is not None:
            message = "Give either a KEY or --member."
            raise click.UsageError(message)
        _save_member(session, circle, member)
        return
    client = session.client()
    part = "map" if key is None else f"topics/{quote(key, safe='')}"
    answer = client.call(
        "POST", circle_path(chosen_circle(client, circle), f"{part}/note")
    )
    if session.as_json:
        print_json(answer)
        return
    click.echo(
        f"Added {many(answer['added'], 'post')} to {safe_line(answer['label'])}."
    )
    hint(f"To read it: {command_line('show', answer['key'])}")


def _save_member(session: Session, circle: str | None, member: str) -> None:
    client = session.client()
    chosen = chosen_circle(client, circle)
    path = circle_path(chosen, f"members/{chosen_member(chosen, member)['id']}/notes")
    answer = client.call("POST", path)
    if session.as_json:
        print_json(answer)
    else:
        click.echo(
            f"Added {many(answer['added'], 'note')} and updated {answer['updated']}."
        )


def _titles(topic: Document) -> str:
    return safe_line(" / ".join(topic.get("titles") or [topic["label"]]))


def _print_end(answer: Document, none: str) -> None:
    if answer["cause"]:
        hint(f"Your notes cannot be compared. {safe_line(answer['cause'])}")
    elif not answer["items"]:
        click.echo(none)
    if answer["next"]:
        hint(f"There are {answer['total']}. A higher --limit shows more.")
