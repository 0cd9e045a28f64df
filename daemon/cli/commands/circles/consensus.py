"""Commands that publish thoughts to a circle, and show and vote on its consensus nodes.

Rule: resonance is shown as closeness of meaning and as nothing else. The opinions of
members are shown beside it, as affirm and dissent.
"""

import re
import sys
from http import HTTPStatus
from typing import Any, Final
from urllib.parse import quote

import click

from daemon.cli.asking import confirm
from daemon.cli.circle_report import votes_in_words
from daemon.cli.circles import (
    CIRCLE_OPTION,
    SHORT_KEY,
    chosen_circle,
    circle_path,
    paragraph,
    print_question,
    with_replies,
)
from daemon.cli.commands.circles.opinions import ask_about_label, vote_on_text
from daemon.cli.commands.completion import NODE_KEY, UNAMBIGUOUS_KEY, WHOLE_KEY
from daemon.cli.exits import Exit
from daemon.cli.output import Column, hint, print_fields, print_json, print_table
from daemon.cli.paging import whole_list
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items, label_of
from daemon.cli.text import command_line, many, number, safe_line
from daemon.client import Document, ProblemError

CONSENSUS_COLUMNS: Final = (
    Column("key"),
    Column("similarity", right=True),
    Column("people", right=True, spare=True),
    Column("for", right=True),
    Column("against", right=True),
    Column("status", spare=True),
    Column("label", wide=True),
)
_ID: Final = re.compile(r"[0-9a-fA-F]{8,64}")
_WHAT_IT_IS: Final = (
    "A topic groups posts with similar meaning. Only the votes show who agrees."
)


@click.command(short_help="Post a note to a circle.")
@click.argument("key", type=UNAMBIGUOUS_KEY)
@CIRCLE_OPTION
@click.option(
    "--bytes",
    "with_bytes",
    is_flag=True,
    help="Also show the exact bytes that are sent, in hexadecimal.",
)
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def publish(
    session: Session, *, key: str, circle: str | None, with_bytes: bool, yes: bool
) -> None:
    """Publish the text of the note KEY to a circle.

    Before anything is sent, this command shows exactly what members will receive, and
    asks you to confirm.
    """
    client = session.client()
    chosen = chosen_circle(client, circle)
    named = quote(key, safe="")
    preview = client.get(circle_path(chosen, f"preview/{named}"))
    if not session.as_json or not yes:
        _print_preview(chosen, preview, with_bytes=with_bytes)
    if not yes and not confirm("Publish it?"):
        click.echo("Nothing was published. Nothing left this device.", err=True)
        click.get_current_context().exit(Exit.FAILED)
    answer = client.call("PUT", circle_path(chosen, f"contributions/{named}"))
    if session.as_json:
        print_json(answer)
        return
    click.echo(f"Published {safe_line(key)} to {safe_line(chosen['name'])}.")
    hint(f"To withdraw it: {command_line('withdraw', key)}")
    if not yes:
        ask_about_label(client, chosen, answer)


def _print_preview(circle: Document, preview: Document, *, with_bytes: bool) -> None:
    """Show what will be sent: on stderr, because stdout is for the answer."""
    from consensus.rule.parameters import Preset

    print_question(preview, err=True)
    click.echo(
        f"This is all that {many(circle['counts']['members'], 'member')} of"
        f" {safe_line(circle['name'])} will receive:\n",
        err=True,
    )
    dimension = Preset[circle["preset"].upper()].value.dimension
    lines = [
        ("text", safe_line(preview["text"])),
        ("from", safe_line(circle["alias"])),
        ("week of", safe_line(preview["week_of"])[:10]),
        ("with", f"its embedding, {dimension} numbers"),
        ("size", f"{preview['size']} bytes and a signature"),
    ]
    if with_bytes:
        lines.append(("bytes", safe_line(preview["record"])))
    for name, value in lines:
        click.echo(f"  {name:<8} {value}", err=True)
    click.echo(f"\n{paragraph(preview['notice'])}\n", err=True)
    if preview["already"]:
        click.echo("This text is already published there.\n", err=True)


@click.command(short_help="Withdraw a post from a circle.")
@click.argument("key", type=WHOLE_KEY)
@CIRCLE_OPTION
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def withdraw(session: Session, *, key: str, circle: str | None, yes: bool) -> None:
    """Withdraw the text of the note KEY from a circle.

    This also works after the note has been deleted. On a terminal, it asks first if
    other members' replies would go with the post.
    """
    client = session.client()
    chosen = chosen_circle(client, circle)
    if not yes and sys.stdin.isatty():
        trial = {"keys": [key], "dry_run": True}
        found = client.call("POST", circle_path(chosen, "note-posts/withdraw"), trial)
        question = f"Withdraw {safe_line(key)}{with_replies(found['replies'])}?"
        if found["replies"] and not confirm(question):
            click.echo("Nothing was withdrawn.", err=True)
            click.get_current_context().exit(Exit.FAILED)
    path = circle_path(chosen, f"contributions/{quote(key, safe='')}")
    answer = client.call("DELETE", path)
    if session.as_json:
        print_json(answer)
        return
    click.echo(f"Withdrew {safe_line(key)} from {safe_line(chosen['name'])}.")
    hint(paragraph(answer["notice"]))


@click.command(short_help="Show a circle's topics: groups of similar posts.")
@click.argument("key", required=False)
@CIRCLE_OPTION
@click.option(
    "--history", "part", flag_value="history", help="Show how KEY changed over time."
)
@click.option(
    "--tree", "part", flag_value="tree", help="Show your own notes around KEY."
)
@click.option(
    "--search",
    metavar="WORDS",
    help="List only topics that contain all these words.",
)
@pass_session
def consensus(
    session: Session,
    *,
    key: str | None,
    circle: str | None,
    part: str | None,
    search: str | None,
) -> None:
    """List the topics of a circle, or show the one with this KEY.

    A topic is a cluster of similar posts from at least three people. A unique prefix of
    KEY is enough.
    """
    if part is not None and key is None:
        message = (
            f"--{part} needs the KEY of a topic. 'fractality consensus' lists them."
        )
        raise click.UsageError(message)
    client = session.client()
    chosen = chosen_circle(client, circle)
    path = "consensus" if key is None else f"consensus/{quote(key, safe='')}"
    if part is not None:
        path = f"{path}/{part}"
    if key is None:
        answer = whole_list(client, circle_path(chosen, path), {"q": search})
    else:
        answer = client.get(circle_path(chosen, path))
    if session.as_json:
        print_json(answer)
    elif key is None:
        _print_list(answer)
    elif part == "history":
        _print_history(answer)
    elif part == "tree":
        _print_tree(answer)
    else:
        _print_one(answer)


def _print_list(answer: Any) -> None:
    if not items(answer):
        click.echo("No topics yet. One needs similar posts from three people.")
        return
    print_table(CONSENSUS_COLUMNS, [_row(each) for each in items(answer)])
    hint(_WHAT_IT_IS)


def _row(node: Document) -> tuple[str, ...]:
    return (
        safe_line(node["key"])[:SHORT_KEY],
        f"{node['resonance_score']:.2f}",
        str(node["contributor_count"]),
        str(node["affirm"]),
        str(node["dissent"]),
        safe_line(node["status"]),
        label_of(node) + (" (yours too)" if node["mine"] else ""),
    )


def _print_one(node: Document) -> None:
    click.secho(label_of(node), bold=True)
    said = f"{node['affirm']} for, {node['dissent']} against (members)"
    if node["vote"]:
        said += f" (you: {safe_line(node['vote'])})"
    people = many(node["contributor_count"], "contributor")
    fields = [
        ("key", safe_line(node["key"])),
        ("similarity", f"{node['resonance_score']:.2f}, {safe_line(node['status'])}"),
        ("holds", f"{many(node['member_count'], 'post')} from {people}"),
        ("votes", said),
    ]
    if node["keywords"]:
        fields.append(("keywords", safe_line(", ".join(node["keywords"]))))
    if node["linked"]:
        fields.append(("your notes", safe_line(", ".join(node["linked"]))))
    print_fields(fields, indent=2)
    for facet in node.get("facets", ()):
        _print_facet(facet)
    click.echo()
    for member in node["members"]:
        who = safe_line(member["alias"]) + (" (you)" if member["mine"] else "")
        click.echo(f"  {safe_line(member['text'])}  {click.style(who, dim=True)}")
    hint(_WHAT_IT_IS)


def _print_facet(facet: Document) -> None:
    label = facet["label"]
    click.secho(f"\n  {safe_line(label['text'])}", bold=True)
    click.echo(
        f"  {safe_line(label['id'])[:SHORT_KEY]}  a subtopic with {facet['people']}"
        " people;"
        f" {votes_in_words(label['votes'])}{'; divided' if label['divided'] else ''}"
    )


def _print_history(answer: Document) -> None:
    if not answer["points"]:
        click.echo("This device has no history of it yet.")
        return
    columns = (
        Column("since"),
        Column("similarity", right=True),
        Column("people", right=True),
        Column("posts", right=True),
    )
    rows = [
        (
            safe_line(point["time"])[:16].replace("T", " "),
            f"{point['resonance_score']:.2f}",
            str(point["contributor_count"]),
            str(point["member_count"]),
        )
        for point in answer["points"]
    ]
    print_table(columns, rows)


def _print_tree(answer: Document) -> None:
    click.secho(label_of(answer), bold=True)
    if not answer["items"]:
        click.echo(
            "None of your notes is linked to it. To link one: fractality integrate"
        )
    for each in answer["items"]:
        indent = "  " * (each["depth"] + 1)
        node = each["node"]
        named = f"{indent}{safe_line(node['key'])}  {label_of(node)}"
        click.echo(f"{named}  {number(each['resonance'])}")


@click.command(short_help="Vote on a topic or a post.")
@click.argument("key")
@click.argument("choice", type=click.Choice(["affirm", "dissent", "pass", "withdraw"]))
@CIRCLE_OPTION
@pass_session
def vote(session: Session, *, key: str, choice: str, circle: str | None) -> None:
    """Vote on KEY: agree (affirm), disagree (dissent), pass, or withdraw your vote.

    KEY is the key of a topic, or an id from 'fractality circle read' or 'fractality
    circle contributions'. All members of the circle can see your vote.
    """
    client = session.client()
    chosen = chosen_circle(client, circle)
    path = circle_path(chosen, f"consensus/{quote(key, safe='')}/vote")
    if not session.as_json:
        print_question(chosen, err=True)
    said = None if choice == "withdraw" else choice
    try:
        answer = None if said == "pass" else client.call("POST", path, {"vote": said})
    except ProblemError as problem:
        if problem.status != HTTPStatus.NOT_FOUND or not _ID.fullmatch(key):
            raise
        answer = None
    if answer is None:
        vote_on_text(session, chosen, key, said)
        return
    if session.as_json:
        print_json(answer)
        return
    done = {
        "affirm": "You agree with",
        "dissent": "You disagree with",
        "withdraw": "You withdrew your vote on",
    }[choice]
    click.echo(f"{done}: {label_of(answer)}")
    click.echo(f"Members: {answer['affirm']} for, {answer['dissent']} against.")


@click.command(short_help="Keep a topic as a node that follows it.")
@click.argument("consensus_key", metavar="CONSENSUS_KEY")
@click.argument("node", type=NODE_KEY, required=False)
@CIRCLE_OPTION
@pass_session
def integrate(
    session: Session, *, consensus_key: str, node: str | None, circle: str | None
) -> None:
    """Keep a topic as a node without text, and link it to your note NODE.

    Its figures follow the topic. Without NODE, it is linked to your own notes in that
    cluster. For a note with the members' excerpts, use 'fractality circle save'.
    """
    client = session.client()
    chosen = chosen_circle(client, circle)
    path = circle_path(chosen, f"consensus/{quote(consensus_key, safe='')}/integrate")
    answer = client.call("POST", path, {"node": node})
    if session.as_json:
        print_json(answer)
        return
    kept = safe_line(answer["node"]["key"])
    linked = safe_line(", ".join(answer["linked"])) or "no note yet"
    click.echo(f"Kept as {kept}, linked to {linked}.")
