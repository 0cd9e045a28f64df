"""Commands that show the history of nodes, restore versions and undo changes."""

import click

from daemon.cli.asking import confirm
from daemon.cli.attention_report import print_of_other_spaces
from daemon.cli.commands.completion import NODE_KEY
from daemon.cli.exits import Exit
from daemon.cli.output import hint, print_json
from daemon.cli.paging import whole_list
from daemon.cli.session import Session, pass_session
from daemon.cli.text import command_line, many, safe_line
from daemon.client import Client, Document, ProblemError, node_path

_EFFECTS = {"remove": "removes", "restore": "restores", "change": "reverts"}


@click.command(short_help="Show or restore earlier versions of a note.")
@click.argument("key", type=NODE_KEY)
@click.option(
    "--show",
    "shown",
    metavar="N",
    type=int,
    help="Show the note as it was before change N.",
)
@click.option(
    "--restore",
    "restored",
    metavar="N",
    type=int,
    help="Restore the note to its state before change N.",
)
@pass_session
def history(
    session: Session, *, key: str, shown: int | None, restored: int | None
) -> None:
    """List the changes to the note KEY, newest first: number, time, device, fields.

    In a shared space, the member's name is shown in place of the device.
    """
    client = session.client()
    if restored is not None:
        path = node_path(key, f"history/{restored}/restore")
        answer = client.call("POST", path)
        line = f"Restored {safe_line(key)} to its state before change {restored}."
    elif shown is not None:
        answer = client.get(node_path(key, f"history/{shown}"))
        line = _version(answer)
    else:
        answer = whole_list(client, node_path(key, "history"), {"limit": 1000})
        line = "\n".join(_changes(client, answer["items"]))
    if session.as_json:
        print_json(answer)
        return
    click.echo(line)
    if shown is None and restored is None:
        _hint_at_version(key, answer["items"])


def _hint_at_version(key: str, items: list[Document]) -> None:
    """Say how to see the node before its last change, if it has changed."""
    if items and items[0]["changed"] != ["created"]:
        command = command_line("history", key, options=f"--show {items[0]['id']}")
        hint(f"To see it as it was before: {command}")


def _changes(client: Client, items: list[Document]) -> list[str]:
    devices = client.get("/v1/devices")["items"]
    names = {device["id"]: device["name"] for device in devices}
    names |= {"local": "here", None: "unknown device"}
    lines: list[str] = []
    for item in items:
        device = names.get(item["device"], "another device")
        who = safe_line(item.get("member") or device)
        lost = "  (overwrote your concurrent edit)"
        when = item["time"][:16].replace("T", " ")
        what = ", ".join(item["changed"])
        if item.get("gone"):
            what += "  (the file before it is not kept)"
        lines.append(
            f"{item['id']:>6}  {when}  {who}: {what}{lost if item['lost'] else ''}"
        )
        words = item["text"] or {}
        lines += (
            f"        {sign} {safe_line(words[name])}"
            for sign, name in (("-", "removed"), ("+", "added"))
            if words.get(name)
        )
    return lines


def _version(version: Document) -> str:
    lines = [safe_line(version["label"])]
    lines += (
        f"{safe_line(name)}: {safe_line(str(value))}"
        for name, value in version["metadata"].items()
    )
    lines += (f"→ {safe_line(edge['to'])}" for edge in version["edges"])
    if version["body"]:
        lines += ("", *map(safe_line, version["body"].splitlines()))
    return "\n".join(lines)


@click.command(short_help="Confirm or reject another device's mass deletion.")
@click.argument("device", required=False)
@click.option("--keep", "answer", flag_value="keep", help="Restore the notes.")
@click.option("--delete", "answer", flag_value="delete", help="Delete them here, too.")
@pass_session
def deletions(session: Session, *, device: str | None, answer: str | None) -> None:
    """List devices that deleted more than a quarter of the graph within a minute.

    Such a deletion is not applied on this device until you decide: specify DEVICE, and
    --keep or --delete.
    """
    client = session.client()
    items = client.get("/v1/deletions")["items"]
    if device is None or answer is None:
        _list_deletions(session, items)
        if not session.as_json:
            print_of_other_spaces(session, "deletion")
        return
    named = [item for item in items if device in (item["name"], item["device"])]
    if len(named) != 1:
        raise click.UsageError("That device has no pending mass deletion.")
    path = f"/v1/deletions/{named[0]['device']}"
    client.call("POST", path, {"keep": answer == "keep"})
    if not session.as_json:
        what = "are restored" if answer == "keep" else "will be deleted here, too"
        click.echo(f"The notes {what}. It can take a minute.")


def _list_deletions(session: Session, items: list[Document]) -> None:
    if session.as_json:
        print_json({"items": items})
        return
    for item in items:
        name, nodes = item["name"], f"{item['nodes']:,} of {item['all_nodes']:,} notes"
        act = f"moved {nodes} out" if item["are_moved"] else f"deleted {nodes}"
        click.echo(f"{safe_line(name)} {act}.")
        command = command_line("deletions", name, options="--keep")
        hint(f"To keep them: {command} (or --delete)")
    if not items:
        click.echo("No mass deletion is pending.")


@click.command(short_help="Undo the last step.")
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def undo(session: Session, *, yes: bool) -> None:
    """Undo the last step on this device, such as an edit, an import or a deletion.

    The command first shows what it will do. Later changes are kept.
    """
    client = session.client()
    try:
        plan = client.get("/v1/undo")
    except ProblemError as error:
        if error.status == 404 and not session.as_json:
            click.echo("There is nothing to undo.")
            return
        raise
    if not session.as_json or not yes:
        click.echo(_plan(plan), err=session.as_json)
    if not yes:
        _confirm_undo()
    answer = client.call("POST", "/v1/undo", {"step": plan["step"]})
    if session.as_json:
        print_json(answer)
        return
    click.echo("Undone.")


def _confirm_undo() -> None:
    if not confirm("Undo this?"):
        click.echo("Nothing was changed.", err=True)
        click.get_current_context().exit(Exit.FAILED)


def _plan(plan: Document) -> str:
    when = plan["time"][:16].replace("T", " ")
    count = many(plan["nodes"], "note")
    lines = [f"The last step is from {when}. Undoing it affects {count}:"]
    lines += (
        f"  {_EFFECTS[node['effect']]} {safe_line(node['key'])}"
        f"  {safe_line(node['label'])}"
        for node in plan["first"]
    )
    if plan["nodes"] > len(plan["first"]):
        lines.append(f"  … and {plan['nodes'] - len(plan['first']):,} more")
    if plan["edges"]:
        lines.append(f"  removes {many(plan['edges'], 'edge')} that the step created")
    for name in plan.get("copies_in", ()):
        space = f"shared space {safe_line(name)}" if name else "other space"
        lines.append(
            f"The copy in the {space} stays, for all its members. Erase it there."
        )
    return "\n".join(lines)
