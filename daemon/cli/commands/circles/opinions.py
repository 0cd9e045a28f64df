"""Commands that list a circle's posts, ask for votes, and print the report."""

import json
import sys
from contextlib import suppress
from typing import Final

import click

from daemon.cli.asking import choose
from daemon.cli.circle_report import markdown_of, short_votes, votes_in_words
from daemon.cli.circles import (
    SHORT_KEY,
    chosen_circle,
    circle_path,
    paragraph,
    print_question,
)
from daemon.cli.numbers import WholeNumber
from daemon.cli.output import Column, hint, print_json, print_table
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import many, safe_block, safe_line
from daemon.client import Client, Document, ProblemError
from daemon.core.record_lines import record_lines

_COLUMNS: Final = (
    Column("id"),
    Column("for", right=True),
    Column("against", right=True),
    Column("pass", right=True, spare=True),
    Column("you"),
    Column("by", spare=True),
    Column("text", wide=True),
)
_HIDDEN_COLUMNS: Final = (Column("id"), Column("by"), Column("text", wide=True))
_ANSWERS: Final = {"a": "affirm", "d": "dissent", "p": "pass"}
_DONE: Final = {
    "affirm": "You agree with",
    "dissent": "You disagree with",
    "pass": "You pass on",
    None: "You withdrew your vote on",
}
_WHICH: Final = click.argument("which", metavar="[CIRCLE]", required=False)
_AT_ONCE: Final = 1_000


@click.command("contributions")
@_WHICH
@click.option(
    "--search", metavar="WORDS", help="List only posts that contain all these words."
)
@click.option("--agreed", is_flag=True, help="Sort by agreement, highest first.")
@click.option(
    "--hidden",
    is_flag=True,
    help="List hidden posts: all of them if you are a founder, otherwise your own.",
)
@pass_session
def contributions(
    session: Session,
    *,
    which: str | None,
    search: str | None,
    agreed: bool,
    hidden: bool,
) -> None:
    """List a circle's posts and their votes."""
    client = session.client()
    chosen = chosen_circle(client, which)
    path = circle_path(chosen, "contributions")
    order = "agreement" if agreed else "newest"
    query = {"mine": "false", "q": search, "order": order, "limit": _AT_ONCE}
    query |= {"hidden": "true"} if hidden else {}
    page = client.get(path, query)
    found = {each["id"]: each for each in items(page)}
    while page["next"] is not None:
        page = client.get(path, {**query, "cursor": page["next"]})
        found |= {each["id"]: each for each in items(page)}
    if session.as_json:
        print_json({"items": [*found.values()]})
        return
    print_question(chosen, err=True)
    if not found:
        nothing = "No hidden posts to list." if hidden else "No posts yet."
        click.echo("No post contains these words." if search else nothing)
    elif hidden:
        print_table(_HIDDEN_COLUMNS, [*map(_hidden_row, found.values())])
    else:
        _print_posts(client, chosen, [*found.values()])
        hint("To vote on one: fractality vote ID affirm (or dissent, or pass)")
    if not hidden and (own := chosen["counts"].get("mine_hidden")):
        hint(
            f"A founder has hidden {own} of your posts. To list them: fractality"
            " circle contributions --hidden"
        )


def _print_posts(client: Client, circle: Document, posts: list[Document]) -> None:
    """Print posts with members' votes, and with guests' if this person may see them."""
    guests: dict[str, str] = {}
    if circle.get("has_guests"):
        with suppress(ProblemError):  # the report is private, or its relay is away
            rows = client.get(circle_path(circle, "guests/report"))["texts"]
            guests = {each["id"]: short_votes(each["guests"]) for each in rows}
        said = "'guests' has theirs in that order" if guests else "guests' are left out"
        hint(f"For, against and pass are members' votes; {said}.")
    if not guests:
        print_table(_COLUMNS, [*map(_row, posts)])
        return
    cells = ((_row(each), guests.get(each["id"], "")) for each in posts)
    print_table(
        (*_COLUMNS[:4], Column("guests", right=True), *_COLUMNS[4:]),
        [(*row[:4], votes, *row[4:]) for row, votes in cells],
    )


def _hidden_row(told: Document) -> tuple[str, ...]:
    return safe_line(told["id"])[:SHORT_KEY], _by(told), safe_line(told["text"])


def _by(told: Document) -> str:
    return "(a guest)" if told.get("by_guest") else safe_line(told["alias"])


def _row(told: Document) -> tuple[str, ...]:
    return (
        safe_line(told["id"])[:SHORT_KEY],
        *(str(told["votes"][each]) for each in ("affirm", "dissent", "passed")),
        safe_line(told["vote"] or ""),
        _by(told),
        ("(divided) " if told["divided"] else "") + safe_line(told["text"]),
    )


@click.command("round")
@_WHICH
@click.option(
    "--limit",
    type=WholeNumber(1, 500),
    default=20,
    show_default=True,
    help="Maximum number of posts to vote on.",
)
@pass_session
def quick_round(session: Session, *, which: str | None, limit: int) -> None:
    """Vote on posts one by one.

    Those on which a vote is most informative come first. All members of the circle can
    see your votes. With --json, the posts are only listed.
    """
    client = session.client()
    chosen = chosen_circle(client, which)
    answer = client.get(circle_path(chosen, "round"), {"limit": limit})
    if session.as_json:
        print_json(answer)
        return
    if answer["notice"]:
        hint(paragraph(answer["notice"]))
    print_question(answer, err=True)
    done = 0
    for each in items(answer):
        text = each["text"] + (" (proposed by a guest)" if each.get("by_guest") else "")
        if not _ask(client, chosen, each["id"], text, each["body"], way_out="stop"):
            break
        done += 1
    click.echo(f"\n{many(done, 'vote')} cast, {answer['left'] - done} left.")
    hint("To read the result: fractality circle report")


@click.command("report")
@_WHICH
@click.option("--circle", metavar="CIRCLE", help="The same as the argument.")
@pass_session
def report(session: Session, *, which: str | None, circle: str | None = None) -> None:
    """Print a circle's report as Markdown.

    The report lists leanings, the result of each post, and topics.
    """
    client = session.client()
    chosen = chosen_circle(client, which or circle)
    answer = client.get(circle_path(chosen, "report"))
    if session.as_json:
        print_json(answer)
    else:
        has_guests = chosen.get("has_guests", False)
        click.echo(markdown_of(chosen["name"], answer, has_guests=has_guests), nl=False)


@click.command("records")
@_WHICH
@pass_session
def records(session: Session, *, which: str | None) -> None:
    """Export a circle's records for 'fractality verify'.

    The output lists the members, and reveals every post and vote to whoever gets it,
    including hidden posts.
    """
    client = session.client()
    answer = client.get(circle_path(chosen_circle(client, which), "records"))
    for line in record_lines(answer):
        click.echo(json.dumps(line))


def ask_about_label(client: Client, circle: Document, published: Document) -> None:
    """On a terminal, prompt for a vote on the label of the topic that a new post
    joined.
    """
    if not sys.stdin.isatty():
        return
    own = items(client.get(circle_path(circle, "contributions"), {"limit": _AT_ONCE}))
    id_ = published["contribution"]["id"]
    key = next((each["consensus"] for each in own if each["id"] == id_), None)
    node = None if key is None else client.get(circle_path(circle, f"consensus/{key}"))
    if node is not None and "label_id" in node and node["vote"] is None:
        click.echo(
            "\nOthers have published something similar. Do you agree with this?",
            err=True,
        )
        post = client.get(circle_path(circle, f"posts/{node['label_id']}"))
        body = post["text"] or post["excerpt"]
        _ask(client, circle, post["id"], post["title"], body, way_out="skip")


def vote_on_text(
    session: Session, circle: Document, id_: str, stance: str | None
) -> None:
    """Vote on a contribution, and print the result."""
    content = {"contribution": id_, "vote": stance}
    answer = session.client().call("POST", circle_path(circle, "votes"), content)
    if session.as_json:
        print_json(answer)
        return
    click.echo(f"{_DONE[stance]}: {safe_line(answer['text'])}")
    click.echo(f"Members: {votes_in_words(answer['votes'])}.")
    if answer["notice"]:
        hint(paragraph(answer["notice"]))


def _ask(
    client: Client, circle: Document, id_: str, title: str, body: str, *, way_out: str
) -> bool:
    """Ask for a vote on a post, and cast it; return whether the person gave one."""
    click.secho(f"\n{paragraph(title)}", bold=True, err=True)
    for line in safe_block(body).splitlines():
        click.echo(f"| {line}", err=True)
    letter = choose(f"[a]gree, [d]isagree, [p]ass, or Enter to {way_out}", _ANSWERS)
    if letter is not None:
        content = {"contribution": id_, "vote": _ANSWERS[letter]}
        client.call("POST", circle_path(circle, "votes"), content)
    return letter is not None
