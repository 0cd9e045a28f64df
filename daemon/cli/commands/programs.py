"""Commands that let programs use the graph, and show what they did."""

import os
from contextlib import suppress
from importlib.metadata import version
from typing import Final

import click

from crdt.errors import InvalidError, NotFoundError, StoreError
from daemon.cli.commands.devices.devices import moment
from daemon.cli.commands.token_requests import approve, decline, list_requests
from daemon.cli.output import Column, hint, pasteable, print_json, print_table
from daemon.cli.paging import hint_at_limit
from daemon.cli.program_access import ACCESS_COLUMNS, access_cells, folder_names, rights
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import safe_line
from daemon.client import Client, DaemonAbsentError, Document
from fractality_client.spaces import folder_of_space

_COLUMNS: Final = (Column("name"), *ACCESS_COLUMNS, Column("last used"))
_USE_COLUMNS: Final = (Column("when"), Column("request"), Column("nodes", wide=True))
_NOT_INSTALLED: Final = (
    "The packages for assistants are not installed; nothing was changed. Install them:"
)
_NONE: Final = "No program has a token. To create one: fractality programs add NAME"


@click.group("programs", short_help="Manage access tokens for other programs.")
def programs() -> None:
    """Give other programs restricted access to your graph, and review their requests.

    Each program has its own token, which you can revoke.
    """


programs.add_command(list_requests)
programs.add_command(approve)
programs.add_command(decline)


@programs.command("add", short_help="Create a token for a program.")
@click.argument("name")
@click.option(
    "--write/--read",
    "can_write",
    help="Allow writing as well as reading.  [default: read only]",
)
@click.option(
    "--type", "types", multiple=True, help="Only nodes of this type. Can be repeated."
)
@click.option(
    "--network",
    "networks",
    multiple=True,
    help="Only nodes of this network. Can be repeated.",
)
@click.option(
    "--folder",
    "folders",
    multiple=True,
    metavar="FOLDER",
    help="Only notes and files in this folder: a name such as notes/Inbox, or a path"
    " inside a notes folder. Can be repeated.",
)
@click.option(
    "--replace",
    "can_replace",
    is_flag=True,
    help="Also allow edits that replace text. Includes --write.",
)
@click.option(
    "--matches",
    "sees_matches",
    is_flag=True,
    help="Allow reading the posts of circles that match its notes.",
)
@pass_session
def add(
    session: Session,
    *,
    name: str,
    can_write: bool,
    types: tuple[str, ...],
    networks: tuple[str, ...],
    folders: tuple[str, ...],
    can_replace: bool,
    sees_matches: bool,
) -> None:
    """Give the program NAME access to your graph, or to a part of it.

    Its token is written to a file in the home that only you can read.
    """
    from daemon.core.home.home import keep_program_token

    content = {
        "name": name,
        "write": can_write,
        "types": types,
        "networks": networks,
        "folders": folder_names(folders),
        "replace": can_replace,
        "matches": sees_matches,
    }
    answer = session.client().call("POST", "/v1/programs", content)
    folder = folder_of_space(session.home, session.shared_id)
    path = keep_program_token(folder, name, answer["token"])
    if session.as_json:
        print_json({**answer["program"], "token_file": str(path)})
        return
    click.echo(f"{name} may now {rights(answer['program'])}. Its token is in {path}")
    _warn(answer["program"])
    hint(f"For an MCP assistant: fractality mcp {name}")


@programs.command("list", short_help="List the programs that have a token.")
@pass_session
def list_programs(session: Session) -> None:
    """List the programs that have a token, and their permissions."""
    answer = session.client().get("/v1/programs")
    if session.as_json:
        print_json(answer)
        return
    if not items(answer):
        click.echo(pasteable(_NONE))
        return
    print_table(_COLUMNS, [_row(each) for each in items(answer)])
    for each in items(answer):
        _warn(each)


@programs.command("remove", short_help="Revoke a program's token.")
@click.argument("name")
@pass_session
def remove(session: Session, *, name: str) -> None:
    """Revoke the token of the program NAME. What it wrote is kept."""
    from daemon.core.home.home import forget_program_token

    client = session.client()
    client.call("DELETE", f"/v1/programs/{_find(client, name)['id']}")
    forget_program_token(folder_of_space(session.home, session.shared_id), name)
    if not session.as_json:
        click.echo(f"Revoked the token of {safe_line(name)}.")


@programs.command("uses", short_help="Show a program's latest requests.")
@click.argument("name")
@click.option(
    "--limit",
    type=click.IntRange(1, 1000),
    default=50,
    show_default=True,
    help="Maximum number of results.",
)
@pass_session
def uses(session: Session, *, name: str, limit: int) -> None:
    """Show the latest requests of the program NAME, and the nodes they accessed."""
    client = session.client()
    path = f"/v1/programs/{_find(client, name)['id']}/uses"
    answer = client.get(path, {"limit": limit})
    if session.as_json:
        print_json(answer)
        return
    if not items(answer):
        click.echo(f"{safe_line(name)} has made no requests yet.")
        return
    print_table(_USE_COLUMNS, [_use_row(each) for each in items(answer)])
    hint_at_limit(answer, limit)


@click.command("mcp", short_help="Serve your graph to an AI assistant over MCP.")
@click.argument("name", required=False)
@pass_session
def mcp(session: Session, *, name: str | None) -> None:
    """Serve your graph to an AI assistant over the Model Context Protocol.

    The assistant starts this command itself: see 'fractality manual assistants'. NAME
    is a program created with 'fractality programs add' or in the web app. Without NAME,
    the token is read from FRACTALITY_TOKEN. A program of a shared space needs --space.
    """
    from daemon.core.installation import install_command
    from fractality_client.graph_client import TOKEN_VARIABLE, GraphClient
    from fractality_client.tokens import read_program_token

    try:
        from daemon.programs.mcp_server import make_server
    except ModuleNotFoundError as error:
        if error.name in {"mcp", "mcp_types", "pydantic"}:
            raise StoreError(f"{_NOT_INSTALLED} {install_command('mcp')}") from None
        raise

    def token() -> str:
        """Read the program's token anew at each call: it may be revoked and granted
        again.
        """
        if name is not None:
            return read_program_token(session.home, name, session.shared_id)
        if given := os.environ.get(TOKEN_VARIABLE):
            return given
        # Never the home's own token: an assistant would then have all rights.
        raise InvalidError(
            "name", "specify a program that has a token; 'programs add' creates one"
        )

    with suppress(DaemonAbsentError):  # only the daemon can resolve a space's name
        token()  # fail before serving if there is no token
    server = make_server(
        lambda: GraphClient.of_home(session.home, token(), space=session.shared_id),
        version("fractality"),
    )
    server.run("stdio")


def _find(client: Client, name: str) -> Document:
    found: list[Document] = items(client.get("/v1/programs"))
    for each in found:
        if each["name"] == name:
            return each
    message = f"There is no program {name!r}. 'fractality programs list' shows them."
    raise NotFoundError(message)


def _warn(program: Document) -> None:
    for warning in program.get("warnings", ()):
        click.echo(safe_line(f"{program['name']}: {warning}"))


def _row(program: Document) -> tuple[str, ...]:
    return (
        safe_line(program["name"]),
        *access_cells(program),
        moment(program["used_at"]),
    )


def _use_row(use: Document) -> tuple[str, ...]:
    nodes = ", ".join(use["keys"]) + (f" and {use['more']} more" if use["more"] else "")
    request = safe_line(use["request"]) + (" (refused)" if use["refused"] else "")
    return moment(use["time"]), request, safe_line(nodes)
