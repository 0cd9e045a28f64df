"""Commands by which a founder runs the round for guests, and exports votes."""

from pathlib import Path
from typing import Final

import click

from crdt.errors import ConflictError, NotFoundError
from daemon.cli.circles import SHORT_KEY, chosen_circle, circle_path, paragraph
from daemon.cli.commands.devices.pairing import print_qr_code
from daemon.cli.commands.transfer import print_saved, refuse_existing, save_answer
from daemon.cli.exits import Exit
from daemon.cli.guest_report import OPEN_LINK, guest_markdown_of
from daemon.cli.numbers import WholeNumber
from daemon.cli.output import Column, hint, print_fields, print_json, print_table
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import many, safe_line
from daemon.client import Document

_CIRCLE: Final = click.option(
    "--circle", "which", metavar="CIRCLE", help="The circle, if you are in several."
)
_FORCE: Final = click.option("--force", is_flag=True, help="Replace an existing file.")
_IDS: Final = click.argument("ids", metavar="ID...", nargs=-1)
_ALL: Final = click.option(
    "--all", "is_all", is_flag=True, help="All pending proposals."
)
_PROPOSALS: Final = "guests/proposals"
_MOST_CODES: Final = 20_000


@click.group(short_help="Let guests vote in a circle, at a link.")
def guests() -> None:
    """Let people without Fractality vote in a circle, in their browser.

    The circle must have been created with --open-at and --guests. Only its founders can
    use these commands.
    """


@guests.command("show")
@_CIRCLE
@click.option(
    "--qr", metavar="FILE", help="Also save the link's QR code as an SVG file."
)
@pass_session
def show(session: Session, *, which: str | None, qr: str | None) -> None:
    """Show the link for guests, and the state of the round."""
    client = session.client()
    answer = client.get(circle_path(chosen_circle(client, which), "guests"))
    if qr is not None:
        from daemon.sync.pairing.qr_code import svg

        refuse_existing(Path(qr), force=False)
        Path(qr).write_text(svg(answer["url"]), encoding="utf-8")
    _print_round(session, answer)


@guests.command("open")
@_CIRCLE
@click.option(
    "--access",
    type=click.Choice(["link", "codes"]),
    required=True,
    help="Whether the link is enough, or guests need a one-time code, too.",
)
@pass_session
def open_round(session: Session, *, which: str | None, access: str) -> None:
    """Open the round, or change who may vote in it.

    Everybody with the link can then read the circle's posts. While codes are required,
    the votes of guests without a code are not counted.
    """
    _change(session, which, {"is_open": True, "access": access})


@guests.command("close")
@_CIRCLE
@pass_session
def close_round(session: Session, *, which: str | None) -> None:
    """Close the round: guests can no longer cast, change or withdraw votes."""
    _change(session, which, {"is_open": False})


@guests.command("codes")
@click.argument("count", type=WholeNumber(1, _MOST_CODES))
@_CIRCLE
@pass_session
def codes(session: Session, count: int, *, which: str | None) -> None:
    """Make COUNT one-time codes, and print each with a link that contains it.

    They cannot be shown again.
    """
    client = session.client()
    path = circle_path(chosen_circle(client, which), "guests")
    answer = client.call("POST", f"{path}/codes", {"count": count})
    if session.as_json:
        print_json(answer)
        return
    for each in items(answer):
        click.echo(f"{safe_line(each['code'])}  {safe_line(each['url'])}")
    _print_pending(answer)
    if client.get(path)["access"] != "codes":
        hint("To require them: fractality guests open --access codes")


@guests.command("proposals")
@_CIRCLE
@pass_session
def proposals(session: Session, *, which: str | None) -> None:
    """List the posts that guests have proposed, which only founders see."""
    client = session.client()
    answer = client.get(circle_path(chosen_circle(client, which), _PROPOSALS))
    if session.as_json:
        print_json(answer)
    elif not answer["items"]:
        click.echo("No proposal is waiting.")
    else:
        print_table(
            (Column("id"), Column("text", wide=True)),
            [(x["id"][:SHORT_KEY], safe_line(x["text"])) for x in items(answer)],
        )
        hint("To put one to the vote: fractality guests accept ID")


@guests.command("accept")
@_IDS
@_ALL
@_CIRCLE
@pass_session
def accept(
    session: Session, ids: tuple[str, ...], *, is_all: bool, which: str | None
) -> None:
    """Put proposed posts to the vote of members and guests."""
    _settle(session, which, _chosen_ids(ids, is_all=is_all), is_accepted=True)


@guests.command("decline")
@_IDS
@_ALL
@_CIRCLE
@pass_session
def decline(
    session: Session, ids: tuple[str, ...], *, is_all: bool, which: str | None
) -> None:
    """Delete proposed posts."""
    _settle(session, which, _chosen_ids(ids, is_all=is_all), is_accepted=False)


@guests.command("report")
@_CIRCLE
@click.option(
    "--public/--private",
    default=None,
    help="Instead of printing it, choose whether everybody with the link can read it.",
)
@pass_session
def report(session: Session, *, which: str | None, public: bool | None) -> None:
    """Print the report of members and guests as Markdown."""
    if public is not None:
        _change(session, which, {"is_report_public": public})
        return
    client = session.client()
    answer = client.get(circle_path(chosen_circle(client, which), "guests/report"))
    if session.as_json:
        print_json(answer)
    else:
        click.echo(guest_markdown_of(answer), nl=False)


@guests.command("records")
@click.argument("file")
@_CIRCLE
@_FORCE
@pass_session
def records(session: Session, file: str, *, which: str | None, force: bool) -> None:
    """Save the records and signed votes for 'fractality verify --report FILE'.

    FILE reveals the pseudonyms of members, the keys of guests, and each vote with its
    time. To publish votes, use 'fractality circle export'.
    """
    _save(session, which, "guests/records", Path(file), force=force)


@click.command("export", short_help="Export posts and votes as CSV files.")
@click.argument("file")
@_CIRCLE
@_FORCE
@pass_session
def export(session: Session, file: str, *, which: str | None, force: bool) -> None:
    """Save posts and votes as a zip file of CSV tables, in the format of Polis.

    The tables name no author, key, code or time of a vote. Hidden posts are left out.
    """
    _save(session, which, "export", Path(file), force=force)


def _change(session: Session, which: str | None, settings: Document) -> None:
    client = session.client()
    path = circle_path(chosen_circle(client, which), "guests")
    answer = client.call("PUT", path, settings)
    _print_round(session, answer)
    if answer["pending"]:
        click.get_current_context().exit(Exit.FAILED)


def _print_round(session: Session, answer: Document) -> None:
    if session.as_json:
        print_json(answer)
        return
    if answer["is_open"]:
        print_qr_code(answer["url"])
    needs_code, is_public = answer["access"] == "codes", answer["is_report_public"]
    made = f"one-time codes ({answer['codes']:,} made)"
    print_fields(
        [
            ("link", safe_line(answer["url"])),
            ("round", "open" if answer["is_open"] else "closed"),
            ("access", made if needs_code else "open link"),
            (
                "report",
                safe_line(answer["report_url"]) if is_public else "founders only",
            ),
        ]
    )
    if answer["is_open"] and not needs_code:
        hint(OPEN_LINK)
    _print_pending(answer)


def _print_pending(answer: Document) -> None:
    if answer["pending"]:
        said = f"Not in effect yet; the daemon keeps trying. {answer['pending']}"
        click.echo(paragraph(said), err=True)


def _chosen_ids(ids: tuple[str, ...], *, is_all: bool) -> tuple[str, ...] | None:
    if bool(ids) == is_all:
        message = "Give either some ids, or --all."
        raise click.UsageError(message)
    return ids or None


def _settle(
    session: Session,
    which: str | None,
    given: tuple[str, ...] | None,
    *,
    is_accepted: bool,
) -> None:
    client = session.client()
    path = circle_path(chosen_circle(client, which), _PROPOSALS)
    answer = client.get(path)
    waiting = [each["id"] for each in items(answer)]
    ids = waiting if given is None else [*{_only(waiting, each) for each in given}]
    if ids:
        answer = client.call("POST", path, {"ids": ids, "accept": is_accepted})
    if session.as_json:
        print_json(answer)
    else:
        done = "Accepted" if is_accepted else "Declined"
        click.echo(f"{done} {many(len(ids), 'text')}; {len(answer['items'])} waiting.")


def _only(waiting: list[str], start: str) -> str:
    found = [each for each in waiting if start and each.startswith(start.lower())]
    if not found:
        message = f"No proposal has the id {safe_line(start)}. Nothing was changed."
        raise NotFoundError(message)
    if len(found) > 1:
        message = f"{safe_line(start)} matches several proposals; give more digits."
        raise ConflictError(message)
    return found[0]


def _save(
    session: Session, which: str | None, part: str, target: Path, *, force: bool
) -> None:
    client = session.client()
    path = circle_path(chosen_circle(client, which), part)
    refuse_existing(target, force=force)
    with client.stream(path) as answer:
        written = save_answer(answer, target, "Exporting")
    if session.as_json:
        print_json({"path": str(target), "bytes": written})
    else:
        print_saved(session, target, written, "Exported to")
