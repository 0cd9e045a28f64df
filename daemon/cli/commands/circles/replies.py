"""Commands that read a circle's posts, and reply to them."""

import textwrap
from typing import Final

import click

from crdt.errors import NotFoundError
from daemon.cli.circles import CIRCLE_OPTION, SHORT_ID, chosen_circle, circle_path
from daemon.cli.numbers import WholeNumber
from daemon.cli.output import Column, hint, print_json, print_table
from daemon.cli.session import Session, pass_session
from daemon.cli.text import safe_block, safe_line
from daemon.client import Client, Document

_COLUMNS: Final = (
    Column("post"),
    Column("member"),
    Column("state", spare=True),
    Column("replies", spare=True),
    Column("title", wide=True),
)
_REMARKS: Final = {
    "new": "new",
    "edited": "edited",
    "hidden": "hidden",
    "before_update": "written before the post was updated",
}
_LIMIT: Final = click.option(
    "--limit",
    type=WholeNumber(1, 1000),
    default=20,
    show_default=True,
    help="Maximum number of results.",
)


@click.command(short_help="List posts, or read one with its replies.")
@click.argument("post", required=False)
@click.option("--new", is_flag=True, help="List only new and updated posts.")
@click.option("--search", metavar="WORDS", help="List only posts with these words.")
@_LIMIT
@CIRCLE_OPTION
@pass_session
def read(
    session: Session,
    *,
    post: str | None,
    new: bool,
    search: str | None,
    limit: int,
    circle: str | None,
) -> None:
    """List the latest posts, or show POST with its replies and mark them as seen."""
    client = session.client()
    path = circle_path(chosen_circle(client, circle))
    if post is None:
        query = {"new": new or None, "q": search, "limit": limit}
        _print_posts(client.get(f"{path}/posts", query), as_json=session.as_json)
        return
    found = client.get(f"{path}/posts/{_whole_key(client, path, 'posts', post)}")
    answers = _all(client, f"{path}/replies", {"post": found["key"]})
    if session.as_json:
        print_json({"post": found, "replies": answers})
    else:
        _print_post(found)
        for each in answers:
            _print_reply(each)
    unseen = [each["id"] for each in (found, *answers) if each["new"]]
    client.call("POST", f"{path}/posts/seen", {"ids": unseen[:1000]})


@click.command(short_help="List the latest replies.")
@click.option(
    "--new", is_flag=True, help="Only unseen ones, to posts you wrote or replied to."
)
@_LIMIT
@CIRCLE_OPTION
@pass_session
def replies(session: Session, *, new: bool, limit: int, circle: str | None) -> None:
    """List the latest replies in a circle, with the posts that they answer."""
    client = session.client()
    path = circle_path(chosen_circle(client, circle), "replies")
    answer = client.get(path, {"new": new, "limit": limit})
    if session.as_json:
        print_json(answer)
        return
    for each in answer["items"]:
        click.secho(
            f"{each['post'][:SHORT_ID]}  {safe_line(each['post_title'])}", bold=True
        )
        _print_reply(each)
    hint(
        "To read a post: fractality circle read POST"
        if answer["items"]
        else "No replies."
    )


@click.command(short_help="Reply to a post.")
@click.argument("post")
@click.argument("text")
@click.option("--quote", metavar="PASSAGE", help="Begin with this passage as a quote.")
@CIRCLE_OPTION
@pass_session
def reply(
    session: Session, *, post: str, text: str, quote: str | None, circle: str | None
) -> None:
    """Answer POST, as 'fractality circle read' lists it, in up to 2,000 bytes.

    TEXT is Markdown. All members can read it; no relay and no guest can.
    """
    client = session.client()
    path = circle_path(chosen_circle(client, circle))
    if quote:
        text = f"{textwrap.indent(quote.strip(), '> ', bool)}\n\n{text}"
    key = _whole_key(client, path, "posts", post)
    answer = client.call("POST", f"{path}/posts/{key}/replies", {"text": text})
    if session.as_json:
        print_json(answer)
    else:
        click.echo(f"Sent the reply {answer['key'][:SHORT_ID]}.")


@click.command("change-reply", short_help="Edit, withdraw or hide a reply.")
@click.argument("key", metavar="REPLY")
@click.option("--text", metavar="TEXT", help="Replace the text of your reply.")
@click.option("--withdraw", is_flag=True, help="Withdraw your reply.")
@click.option(
    "--hide/--unhide", default=None, help="As an admin: hide it, or undo that."
)
@CIRCLE_OPTION
@pass_session
def change_reply(
    session: Session,
    *,
    key: str,
    text: str | None,
    withdraw: bool,
    hide: bool | None,
    circle: str | None,
) -> None:
    """Change REPLY, as 'fractality circle replies' lists it."""
    if (text is not None) + withdraw + (hide is not None) != 1:
        message = "Give one of --text, --withdraw, --hide and --unhide."
        raise click.UsageError(message)
    client = session.client()
    path = circle_path(chosen_circle(client, circle))
    path = f"{path}/replies/{_whole_key(client, path, 'replies', key)}"
    if withdraw:
        client.call("DELETE", path)
        hint("Withdrew the reply. Members who have read it may keep a copy.")
        return
    if text is None:
        answer = client.call("PUT", f"{path}/hidden", {"hidden": hide})
    else:
        answer = client.call("PUT", path, {"text": text})
    (print_json if session.as_json else _print_reply)(answer)


def _all(client: Client, path: str, query: Document) -> list[Document]:
    found, cursor = list[Document](), None
    while True:
        page = client.get(path, {**query, "limit": 1000, "cursor": cursor})
        found += page["items"]
        if (cursor := page["next"]) is None:
            return found


def _whole_key(client: Client, circle: str, kind: str, start: str) -> str:
    """Return the key of the one post or reply whose key or id begins with `start`."""
    found = [
        str(each["key"])
        for each in _all(client, f"{circle}/{kind}", {})
        if any(each[name].startswith(start.lower()) for name in ("key", "id"))
    ]
    if len(start) < SHORT_ID or len(found) != 1:
        message = f"None of the {kind} in this circle has the id '{safe_line(start)}'."
        raise NotFoundError(message)
    return found[0]


def _author(text: Document) -> str:
    return "you" if text["mine"] else safe_line(text["alias"])


def _print_posts(listed: Document, *, as_json: bool) -> None:
    rows = [
        (
            each["key"][:SHORT_ID],
            _author(each),
            ", ".join(name for name in ("new", "updated") if each[name]),
            str(each["replies"] or ""),
            safe_line(each["title"]),
        )
        for each in listed["items"]
    ]
    if as_json:
        print_json(listed)
    elif rows:
        print_table(_COLUMNS, rows)
    else:
        hint("No posts.")


def _print_post(post: Document) -> None:
    from consensus.records.whole_note import without_post_links

    title = click.style(safe_line(post["title"]), bold=True)
    click.echo(f"{title}  {_author(post)}{', updated' * post['updated']}")
    _print_text(without_post_links(post["text"] or post["excerpt"]), "| ")


def _print_reply(reply: Document) -> None:
    remarks = (remark for name, remark in _REMARKS.items() if reply[name])
    about = ", ".join([_author(reply), reply["written"][:10], *remarks])
    click.echo(f"  {reply['key'][:SHORT_ID]}  {about}")
    _print_text(reply["text"], "  | ")


def _print_text(text: str, margin: str) -> None:
    """Print a member's text behind a margin, so that it cannot pose as another's."""
    click.echo(textwrap.indent(safe_block(text), margin, bool) + "\n")
