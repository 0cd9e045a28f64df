"""The commands that post, list, update and withdraw many notes at once."""

import textwrap
from collections.abc import Callable, Sequence
from functools import partial
from typing import Final

import click

from crdt.errors import ConflictError, InvalidError, NotFoundError
from crdt.unicode_forms import normalized
from daemon.cli.asking import confirm
from daemon.cli.circles import (
    CIRCLE_OPTION,
    SHORT_ID,
    chosen_circle,
    circle_path,
    paragraph,
    with_replies,
)
from daemon.cli.commands.completion import UNAMBIGUOUS_KEY, WHOLE_KEY
from daemon.cli.exits import Exit
from daemon.cli.output import Column, hint, print_json, print_table
from daemon.cli.session import Session, pass_session
from daemon.cli.text import many, safe_block, safe_line
from daemon.client import Client, Document

_REASONS: Final = {
    "too_long": "cannot be posted: longer than 280 bytes",
    "not_one_line": "cannot be posted: empty, or with a character that is not allowed",
    "template": "a template",
    "saved_topic": "saved from a circle: other people's words",
    "empty": "an empty note",
    "says_nothing": "names no subject",
    "single_word": "a single word",
    "repeated": "you use this heading more than once",
    "names_note": "names a note that is not posted",
    "declined": "you unticked or withdrew it before; --tick posts it",
}
_LOSES_WHOLE: Final = "its whole note is removed; --whole keeps it"
_COLUMNS: Final = (
    Column("id", spare=True),
    Column("state"),
    Column("excerpt", spare=True),
    Column("note", wide=True, spare=True),
    Column("title", wide=True),
)


def _choosing_notes[Command: Callable[..., None]](command: Command) -> Command:
    """Add the options that posting and withdrawing share."""
    options = (
        click.option(
            "--folder",
            "folders",
            multiple=True,
            metavar="PATH",
            help="The notes in a folder. PATH begins with its source: Vault/Biology.",
        ),
        click.option("--tag", metavar="TAG", help="The notes with a tag."),
        CIRCLE_OPTION,
        click.option("--dry-run", is_flag=True, help="Only show the preview."),
        click.option("--yes", is_flag=True, help="Do not ask for confirmation."),
    )
    for option in reversed(options):
        command = option(command)
    return command


@click.command("post-notes", short_help="Post many notes, or update their posts.")
@click.argument("keys", metavar="[KEY...]", type=UNAMBIGUOUS_KEY, nargs=-1)
@click.option("--headings", is_flag=True, help="Post the headings of the notes.")
@click.option(
    "--excerpts", is_flag=True, help="Also send each post's excerpt, parent and links."
)
@click.option(
    "--whole", is_flag=True, help="Like --excerpts, and also send each whole note."
)
@click.option("--excerpt", metavar="TEXT", help="Your own excerpt, for a single post.")
@click.option(
    "--changed", is_flag=True, help="Only update posts whose notes have changed."
)
@click.option(
    "--new", is_flag=True, help="Like --changed, with the new notes of posted folders."
)
@click.option("--tick", multiple=True, metavar="TITLE", help="Post this title, too.")
@click.option(
    "--untick",
    multiple=True,
    metavar="TITLE",
    help="Leave this title out. Without --changed, withdraw its post.",
)
@click.option(
    "--link-names",
    is_flag=True,
    help="Send the names in links to unposted notes as plain words.",
)
@click.option(
    "--hide-name",
    multiple=True,
    metavar="NAME",
    help="With --link-names: leave this name out, from now on.",
)
@_choosing_notes
@pass_session
def post_notes(
    session: Session,
    *,
    keys: tuple[str, ...],
    headings: bool,
    excerpts: bool,
    excerpt: str | None,
    whole: bool,
    changed: bool,
    new: bool,
    tick: tuple[str, ...],
    untick: tuple[str, ...],
    link_names: bool,
    hide_name: tuple[str, ...],
    folders: tuple[str, ...],
    tag: str | None,
    circle: str | None,
    dry_run: bool,
    yes: bool,
) -> None:
    """Post the titles of the notes KEY, of a folder or of a tag to a circle.

    A preview shows every text that will be sent. Titles such as "Chapter 2" start
    unticked. With --changed, a post that has an excerpt gets the new one, unless you
    have edited it.
    """
    changed = changed or new
    if not (keys or folders or tag or changed):
        message = "Give a KEY, --folder, --tag or --changed."
        raise click.UsageError(message)
    client = session.client()
    chosen = chosen_circle(client, circle)
    path = circle_path(chosen, "note-posts")
    ask = partial(client.call, "POST", f"{path}/preview")
    notes = {"keys": keys, "folders": folders, "tag": tag}
    choice = {"send": True, "names": dict.fromkeys(hide_name, False)}
    options = {
        "link_names": choice if link_names else None,
        "headings": headings,
        "changed": changed,
        "whole": whole,
        "with_new": new,
        "withdraw_unticked": not changed,
    }
    _refuse_shared(client, folders)
    preview = _ticked(ask, notes | options, tick, untick)
    choice["names"] = _listed_names(preview, hide_name)
    rows = _sent_rows(preview, excerpt, with_whole=whole or changed)
    with_excerpts = excerpts or whole or changed or excerpt is not None
    unticked = [e for e in preview["items"] if e["title"] in untick]
    withdrawn = [each for each in unticked if each["posted_id"] and not changed]
    if not (session.as_json and (yes or dry_run)):
        _print_preview(preview, withdrawn, with_excerpts=with_excerpts, err=not dry_run)
        _warn_of_guests(chosen, rows, with_excerpts=with_excerpts)
    if dry_run:
        if session.as_json:
            print_json(preview)
        return
    answer = {"added": 0, "updated": 0, "unchanged": 0, "notice": preview["notice"]}
    if rows or withdrawn:
        _check_quota(rows, preview["room"])
        _confirm_posting(chosen, len(rows), len(withdrawn), yes=yes)
    if rows or untick:
        left = [each for each in preview["items"] if not each["ticked"]]
        sent = {
            "items": [*map(_item, rows)],
            "with_excerpts": with_excerpts,
            "with_whole_notes": whole or changed,
            "folders": () if headings or changed else folders,
            "declined": [e["key"] for e in left if new and e["state"] == "new"],
            "unticked": [*map(_named, unticked)],
            "replace_texts": True,
            "link_names": choice if link_names and with_excerpts else None,
        }
        answer = client.call("POST", path, sent)
    if withdrawn:
        ids = [each["posted_id"] for each in withdrawn]
        client.call("POST", f"{path}/withdraw", {"ids": ids})
    if session.as_json:
        print_json(answer)
    else:
        click.echo(
            f"Added {many(answer['added'], 'post')} and updated {answer['updated']};"
            f" {answer['unchanged']} already there."
            + (f" Withdrew {len(withdrawn)}." if withdrawn else "")
        )


def _sent_rows(
    preview: Document, excerpt: str | None, *, with_whole: bool
) -> list[Document]:
    """Return the ticked rows, and change their texts in the preview to those sent."""
    rows = [each for each in preview["items"] if each["ticked"]]
    for row in () if with_whole else rows:
        row["whole"], row["whole_changed"] = None, row["posted_whole"]
    if excerpt is not None:
        if len(rows) != 1:
            raise InvalidError("excerpt", f"it is for one post, not for {len(rows)}")
        rows[0]["excerpt"] = excerpt
    return rows


def _warn_of_guests(
    circle: Document, rows: Sequence[Document], *, with_excerpts: bool
) -> None:
    reworded = (_is_reworded(each, with_excerpt=with_excerpts) for each in rows)
    if circle["has_guests"] and any(reworded):
        hint("A post whose words change also loses its guests' votes.")


def _confirm_posting(circle: Document, sent: int, withdrawn: int, *, yes: bool) -> None:
    question = f"Send {many(sent, 'post')} to {safe_line(circle['name'])}"
    question += f", and withdraw {withdrawn}?" if withdrawn else "?"
    _confirm(question, "Nothing was posted. Nothing left this device.", yes=yes)


def _refuse_shared(client: Client, folders: Sequence[str]) -> None:
    """Refuse shared folders: several members posting one note would look like
    agreement.
    """
    for shared in client.get("/v1/spaces")["folders"] if folders else ():
        for folder in folders:
            if f"{normalized('NFC', folder).strip('/')}/".startswith(
                f"{shared['path']}/"
            ):
                message = (
                    f"The folder {safe_line(shared['path'])} is shared, and only your"
                    " private notes can be posted. Nothing was posted."
                )
                raise ConflictError(message)


def _ticked(
    ask: Callable[[Document], Document],
    notes: Document,
    tick: Sequence[str],
    untick: Sequence[str],
) -> Document:
    """Fetch the preview of posts with the titles `tick` selected and `untick`
    deselected; its excerpts depend on the selection.
    """
    preview = ask(notes)
    if not (preview["items"] or notes["changed"]):
        message = (
            f"There are no such {'headings' if notes['headings'] else 'notes'}. The"
            " path of a folder begins with its source, as in Vault/Biology."
        )
        raise NotFoundError(message)
    if not (tick or untick):
        return preview

    def titled(titles: Sequence[str]) -> list[Document]:
        rows = [each for each in preview["items"] if each["title"] in titles]
        if missing := {*titles} - {each["title"] for each in rows}:
            message = f"The preview has no title '{safe_line(min(missing))}'."
            raise NotFoundError(message)
        return [*map(_named, rows)]

    return ask({**notes, "ticked": titled(tick), "unticked": titled(untick)})


def _listed_names(preview: Document, hidden: Sequence[str]) -> dict[str, bool]:
    """Return the ticks of the names in links. A mistyped name to hide is an error."""
    ticks = {each["name"]: each["ticked"] for each in preview["link_names"]}
    if missing := {*map(str.casefold, hidden)} - {*map(str.casefold, ticks)}:
        message = f"No link in the preview has the name '{safe_line(min(missing))}'."
        raise NotFoundError(message)
    return ticks


def _print_names(preview: Document, *, err: bool) -> None:
    is_on = preview["sends_link_names"]
    fate = "sent as plain words" if is_on else "hidden; --link-names sends them"
    click.echo(f"\nNames of unposted notes in links, {fate}:", err=err)
    for each in preview["link_names"]:
        tick, remark = (
            "x" if is_on and each["ticked"] else " ",
            "  (new)" * (is_on and each["new"]),
        )
        click.echo(f"  [{tick}] {safe_line(each['name'])}{remark}", err=err)


def _check_quota(rows: Sequence[Document], room: int) -> None:
    """Refuse more new posts than the quota allows, before asking for confirmation."""
    from consensus.rule.parameters import QUOTA

    if (added := sum(each["state"] == "new" for each in rows)) > room:
        message = (
            f"Only {QUOTA} posts of a person take part in topics. You have room for"
            f" {room} more in this circle, and chose {added}. Nothing was posted."
        )
        raise ConflictError(message)


def _print_preview(
    preview: Document, withdrawn: Sequence[Document], *, with_excerpts: bool, err: bool
) -> None:
    for row in preview["items"]:
        click.echo("\n".join(_row_lines(row, with_excerpt=with_excerpts)), err=err)
        if row in withdrawn:
            click.echo(f"    is withdrawn{with_replies(row['replies'])}", err=err)
        elif row["posted_id"] and not row["ticked"]:
            click.echo("    members keep what you posted before", err=err)
    if with_excerpts and preview["link_names"]:
        _print_names(preview, err=err)
    if any(each["ticked"] for each in preview["items"]):
        more = preview["excerpt_notice"] if with_excerpts else "Only titles are sent."
        notice = paragraph(f"{preview['notice']} {more}")
        click.echo(f"\n{notice}\n", err=err)


def _row_lines(row: Document, *, with_excerpt: bool) -> list[str]:
    has_excerpt = with_excerpt and row["excerpt"] is not None
    remark = _REASONS[row["reason"]] if row["reason"] else _state(row)
    remark = "" if remark == "new" else f"  ({remark})"
    head = f"[{'x' if row['ticked'] else ' '}] {safe_line(row['title'])}{remark}"
    details = []
    if row["ticked"] and "title" in row["changes"]:
        details.append(f"replaces: {safe_line(row['posted_title'])}")
    if row["ticked"] and row["posted_excerpt"] is not None and not has_excerpt:
        details.append("its excerpt is removed; --excerpts keeps one")
        if row["posted_whole"]:
            details.append(_LOSES_WHOLE)
    if row["ticked"] and row["votes"] and _is_reworded(row, with_excerpt=with_excerpt):
        details.append(f"loses {many(row['votes'], 'vote')}; voters are asked again")
    if row["ticked"] and has_excerpt:
        details += [f"| {each}" for each in safe_block(row["excerpt"]).splitlines()]
        if row["excerpt"] != row["default_excerpt"]:
            details.append("edited by you")
        details += _whole_lines(row)
        for change in row["difference"]:
            details += [f"- {safe_line(each)}" for each in change["removed"]]
            details += [f"+ {safe_line(each)}" for each in change["added"]]
        if row["parent"]:
            details.append(f"parent: {safe_line(row['parent']['title'])}")
        details += [f"link: {safe_line(each['title'])}" for each in row["links"]]
    return [head, *(textwrap.indent(each, "    ") for each in details)]


def _is_reworded(row: Document, *, with_excerpt: bool) -> bool:
    """Whether sending a row changes the words of a post, which ends its votes."""
    excerpt = row["excerpt"] if with_excerpt else None
    return row["posted_id"] is not None and (
        row["title"] != row["posted_title"]
        or (excerpt or "") != (row["posted_excerpt"] or "")
        or row["whole_changed"]
    )


def _whole_lines(row: Document) -> list[str]:
    if row["whole"] is not None:
        lines = safe_block(row["whole"]).splitlines()
        return ["whole note:", *(f"| {each}" for each in lines)]
    if row["whole_too_long"]:
        return ["longer than 16 kB: members get only the excerpt"]
    return [_LOSES_WHOLE] * bool(row["posted_whole"])


def _extent(post: Document) -> str:
    if post["excerpt"] is None:
        return "no"
    return "whole" if post["whole"] else "edited" if post["edited"] else "yes"


def _state(row: Document) -> str:
    return f"changed: {', '.join(row['changes'])}" if row["changes"] else row["state"]


def _named(row: Document) -> Document:
    return {"key": row["key"], "heading": row["heading"]}


def _item(row: Document) -> Document:
    return {
        **{
            name: row[name]
            for name in ("key", "heading", "title", "excerpt", "digest", "whole")
        },
        "parent": row["parent"] and _named(row["parent"]),
        "links": [*map(_named, row["links"])],
    }


def _confirm(question: str, refused: str, *, yes: bool) -> None:
    if not yes and not confirm(question):
        click.echo(refused, err=True)
        click.get_current_context().exit(Exit.FAILED)


@click.command("my-posts", short_help="List your posts, and which have changed.")
@CIRCLE_OPTION
@pass_session
def my_posts(session: Session, *, circle: str | None) -> None:
    """List your posts in a circle, and whether their notes have changed since.

    A post is 'gone' if this device does not have its note or heading.
    """
    client = session.client()
    listed = client.get(circle_path(chosen_circle(client, circle), "note-posts"))
    if session.as_json:
        print_json(listed)
        return
    rows = [
        (
            each["id"][:SHORT_ID],
            _state(each),
            _extent(each),
            safe_line(each["key"] or ""),
            safe_line(each["title"]),
        )
        for each in listed["items"]
    ]
    if not rows:
        hint("You have no posts in this circle.")
        return
    print_table(_COLUMNS, rows)
    if any(each["changes"] for each in listed["items"]):
        hint("To update them: fractality circle post-notes --changed")
    if listed["new_notes"]:
        count = many(listed["new_notes"], "new note")
        hint(f"Posted folders have {count}: fractality circle post-notes --new")


@click.command("withdraw-notes", short_help="Withdraw several posts.")
@click.argument("keys", metavar="[KEY...]", type=WHOLE_KEY, nargs=-1)
@click.option(
    "--id", "ids", multiple=True, metavar="ID", help="One post, as 'my-posts' lists it."
)
@click.option("--gone", is_flag=True, help="The posts whose note or heading is gone.")
@click.option("--all", "is_all", is_flag=True, help="All your posts in the circle.")
@_choosing_notes
@pass_session
def withdraw_notes(
    session: Session,
    *,
    keys: tuple[str, ...],
    ids: tuple[str, ...],
    gone: bool,
    is_all: bool,
    folders: tuple[str, ...],
    tag: str | None,
    circle: str | None,
    dry_run: bool,
    yes: bool,
) -> None:
    """Withdraw the posts of the notes KEY, of a folder or of a tag.

    The posts of their headings, and all their excerpts, are withdrawn with them.
    """
    if not (keys or folders or tag or ids or gone or is_all):
        message = "Give a KEY, --folder, --tag, --id, --gone or --all."
        raise click.UsageError(message)
    client = session.client()
    path = circle_path(chosen_circle(client, circle), "note-posts")
    posts = client.get(path)["items"] if ids or gone or is_all else []
    whole = [e["id"] for e in posts if is_all or (gone and e["state"] == "gone")]
    whole += [_whole_id(posts, each) for each in ids]
    wanted = {"keys": keys, "folders": folders, "tag": tag, "ids": whole}
    withdraw = partial(client.call, "POST", f"{path}/withdraw")
    found = withdraw(wanted | {"dry_run": True}) if any(wanted.values()) else None
    if found is None or not found["ids"]:
        message = "You have no such posts in this circle."
        raise NotFoundError(message)
    if not (session.as_json and (yes or dry_run)):
        for title in found["titles"]:
            click.echo(safe_line(title), err=not dry_run)
    count = many(len(found["ids"]), "post")
    if not dry_run:
        question = f"Withdraw {count}{with_replies(found['replies'])}?"
        _confirm(question, "Nothing was withdrawn.", yes=yes)
        found = withdraw({"ids": found["ids"]})
    if session.as_json:
        print_json(found)
    elif not dry_run:
        click.echo(f"Withdrew {count}. Members who have read them may keep a copy.")


def _whole_id(posts: Sequence[Document], start: str) -> str:
    found = [str(e["id"]) for e in posts if e["id"].startswith(start.lower())]
    if len(start) < SHORT_ID or len(found) != 1:
        message = f"You have no post with the id '{safe_line(start)}' in this circle."
        raise NotFoundError(message)
    return found[0]
