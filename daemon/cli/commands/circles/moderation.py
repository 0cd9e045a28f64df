"""Commands by which a founder sets the question of a circle, and hides texts."""

from typing import Final

import click

from daemon.cli.circles import (
    CIRCLE_OPTION,
    SHORT_KEY,
    chosen_circle,
    circle_path,
    print_question,
)
from daemon.cli.output import hint, print_json
from daemon.cli.session import Session, pass_session
from daemon.cli.text import safe_line

DESCRIPTION_OPTION: Final = click.option(
    "--description",
    metavar="TEXT",
    help="Background to the question: up to 4,000 Latin characters of plain text.",
)


@click.command("question", short_help="Show or set a circle's question.")
@click.argument("text", metavar="[QUESTION]", required=False)
@DESCRIPTION_OPTION
@CIRCLE_OPTION
@pass_session
def question(
    session: Session, *, text: str | None, description: str | None, circle: str | None
) -> None:
    """Show a circle's question and description, or set them if you are a founder.

    Both are shown wherever members publish or vote, and in the report. An empty text
    removes one.
    """
    client = session.client()
    answer = chosen_circle(client, circle)
    if text is not None or description is not None:
        content = {"question": text, "description": description}
        answer = client.call("PUT", circle_path(answer, "question"), content)
    if session.as_json:
        print_json(answer)
    elif answer.get("question") or answer.get("description"):
        print_question(answer)
    else:
        click.echo(f"{safe_line(answer['name'])} has no question.")


@click.command("hide", short_help="Hide a post from a circle.")
@click.argument("id_", metavar="ID")
@CIRCLE_OPTION
@pass_session
def hide(session: Session, *, id_: str, circle: str | None) -> None:
    """Hide the post with this ID from 'fractality circle contributions'.

    Only a founder can. The post leaves the topics, lists, rounds and the report, which
    says how many are hidden. Its author stays a member, and sees that it is hidden. It
    is not deleted.
    """
    _set_hidden(session, circle, id_, is_hidden=True)


@click.command("unhide", short_help="Show a hidden post again.")
@click.argument("id_", metavar="ID")
@CIRCLE_OPTION
@pass_session
def unhide(session: Session, *, id_: str, circle: str | None) -> None:
    """Show the hidden post with this ID again, with its votes.

    'fractality circle contributions --hidden' lists the hidden posts.
    """
    _set_hidden(session, circle, id_, is_hidden=False)


def _set_hidden(
    session: Session, circle: str | None, id_: str, *, is_hidden: bool
) -> None:
    client = session.client()
    path = circle_path(chosen_circle(client, circle), "hidden")
    answer = client.call("POST", path, {"contribution": id_, "hidden": is_hidden})
    if session.as_json:
        print_json(answer)
        return
    click.echo(
        f"{'Hidden' if is_hidden else 'Shown again'}: {safe_line(answer['text'])}"
    )
    if is_hidden:
        hint(f"To undo: fractality circle unhide {safe_line(answer['id'])[:SHORT_KEY]}")
