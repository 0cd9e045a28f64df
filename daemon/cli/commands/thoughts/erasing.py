"""Commands that erase permanently."""

import time

import click

from daemon.cli.asking import confirm
from daemon.cli.attention_report import print_of_other_spaces
from daemon.cli.circles import with_replies
from daemon.cli.commands.completion import UNAMBIGUOUS_KEY
from daemon.cli.exits import Exit
from daemon.cli.output import hint, print_json
from daemon.cli.session import Session, pass_session
from daemon.cli.text import many, safe_line
from daemon.client import Document

_WAITS = {
    "edit": "it was edited in the meantime, so it was restored: erase it again?",
    "answer": "waiting for your confirmation",
}


@click.command(short_help="Permanently erase a note, its history or the trash.")
@click.argument("keys", metavar="[KEY]...", nargs=-1, type=UNAMBIGUOUS_KEY)
@click.option("--versions", is_flag=True, help="Erase only the earlier versions.")
@click.option("--trash", is_flag=True, help="Erase all deleted notes.")
@click.option("--only", is_flag=True, help="Keep attachments and other versions.")
@click.option(
    "--withdraw/--keep-posts",
    default=None,
    help="Withdraw their posts in circles. That is the default without --versions.",
)
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def erase(
    session: Session,
    *,
    keys: tuple[str, ...],
    versions: bool,
    trash: bool,
    only: bool,
    withdraw: bool | None,
    yes: bool,
) -> None:
    """Erase notes and their history on all devices. This cannot be undone here.

    With --versions, a note keeps its current state and loses its history. Other devices
    hide the content immediately, and erase their copies after 7 days.
    """
    if not keys and (versions or not trash):
        raise click.UsageError("Specify a note or --trash.")
    if withdraw is None:
        withdraw = not versions
    client = session.client()
    asked = {"keys": keys, "versions": versions, "trash": trash, "related": not only}
    if not yes:
        plan = client.call("POST", "/v1/erasures", {**asked, "dry_run": True})
        click.echo(_plan(plan, versions=versions), err=True)
        _print_posts(plan.get("posts", []), withdraw=withdraw)
        if plan["count"] and not confirm("Erase this permanently?"):
            click.echo("Nothing was erased.", err=True)
            click.get_current_context().exit(Exit.FAILED)
    answer = state = client.call("POST", "/v1/erasures", asked)
    posts = answer.get("posts", [])
    for each in posts if withdraw else ():
        path = f"/v1/circles/{each['circle']}/note-posts/withdraw"
        client.call("POST", path, {"ids": each["ids"]})
    while not state["is_scrubbed"]:
        time.sleep(1)
        state = client.get("/v1/erasures")
    answer = {**answer, "is_scrubbed": True, "remains": state["remains"]}
    if session.as_json:
        print_json(answer)
        return
    what = "the earlier versions of " if versions else ""
    count = len(keys) if versions else answer["count"]
    click.echo(f"Erased {what}{many(count, 'note')} on this device.")
    _print_posts(posts, withdraw=withdraw)
    _print_remains(answer)


def _print_posts(circles: list[Document], *, withdraw: bool) -> None:
    for each in circles:
        name, titles = (
            safe_line(each["circle_name"]),
            safe_line(", ".join(each["titles"])),
        )
        state = "Withdrawn with it from" if withdraw else "Stays posted in"
        replies = with_replies(each["replies"] if withdraw else 0)
        click.echo(f"{state} {name}: {titles}{replies}", err=True)
    if circles and not withdraw:
        hint("To withdraw: fractality circle withdraw-notes")


def _plan(plan: Document, *, versions: bool) -> str:
    lines = [f"This affects {many(plan['count'], 'note')}:"]
    for node in plan["items"]:
        named = "earlier versions" if versions else "with its history"
        reason = named if node["reason"] == "named" else node["reason"]
        lines.append(
            f"  {safe_line(node['key'])}  {safe_line(node['label'])} ({reason})"
        )
    if plan["count"] > len(plan["items"]):
        lines.append(f"  … and {plan['count'] - len(plan['items']):,} more")
    return "\n".join(lines)


def _print_remains(answer: Document) -> None:
    if answer["remains"]:
        click.echo("What remains:")
    for remnant in answer["remains"]:
        click.echo(f"  {safe_line(remnant['text'])}")


@click.command(short_help="Review erasures made by other devices.")
@click.argument("keys", metavar="[KEY]...", nargs=-1)
@click.option("--keep", "answer", flag_value="keep", help="Restore the content.")
@click.option("--now", "answer", flag_value="now", help="Erase it on this device now.")
@pass_session
def erasures(session: Session, *, keys: tuple[str, ...], answer: str | None) -> None:
    """List content that other devices erased and this one still has a copy of.

    Also lists where erased content remains. --keep and --now apply to the given keys,
    or to all.
    """
    client = session.client()
    if answer is not None:
        content = {"keep": answer == "keep", "keys": keys or None}
        client.call("POST", "/v1/erasures/pending", content)
    state = client.get("/v1/erasures")
    if session.as_json:
        print_json(state)
        return
    for item in state["pending"]:
        what = "earlier versions of " if item["kind"] == "versions" else ""
        who = safe_line(item["device"] or "another device")
        end = (
            _WAITS.get(item["waits_for"])
            or f"will be erased here on {item['due'][:10]}"
        )
        click.echo(f"{who} erased {what}{safe_line(item['key'])}: {end}")
    if state["count"] > len(state["pending"]):
        click.echo(f"… and {state['count'] - len(state['pending']):,} more")
    if state["count"]:
        hint("To restore it: fractality erasures --keep [KEY] (or --now)")
    else:
        click.echo("No erasure is pending here.")
    print_of_other_spaces(session, "erasure")
    _print_remains(state)
