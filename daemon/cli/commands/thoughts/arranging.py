"""Commands that arrange nodes: their places, keys, duplicates and tags.

Each sends one batch, so that 'fractality undo' takes it back as one step.
"""

from functools import partial
from http import HTTPStatus
from typing import Final

import click

from crdt.errors import InvalidError
from daemon.cli.commands.completion import NODE_KEY, several_keys
from daemon.cli.numbering import print_nodes
from daemon.cli.output import hint, print_json
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import NODE_COLUMNS, items, node_of, node_row
from daemon.cli.steps import carry_out, check_present
from daemon.cli.text import many, safe_line
from daemon.client import Client, Document, ProblemError, Query, node_path

_PAGE: Final = 1000
_EDGES: Final = "/v1/edges"
TAGGED: Final = "tagged"
"""Type of the edges to tags, the same as an import of notes makes."""


@click.command(short_help="Move notes to another parent.")
@several_keys
@click.option("--parent", type=NODE_KEY, required=True, help="The new parent.")
@pass_session
def move(session: Session, *, keys: tuple[str, ...], parent: str) -> None:
    """Move each note KEY, with its descendants, to another parent.

    The notes become its last children. Other edges are kept. With - as KEY, the keys
    are read from standard input.
    """
    client = session.client()
    carry_out(client, [{"op": "move_nodes", "keys": keys, "parent": parent}])
    _print_result(session, parent, f"Moved {_named(keys)} below {safe_line(parent)}.")


@click.command(short_help="Change a note's key.")
@click.argument("key", type=NODE_KEY)
@click.argument("new_key")
@pass_session
def rename(session: Session, *, key: str, new_key: str) -> None:
    """Change the key of the note KEY to NEW_KEY.

    The note keeps its edges, body and energy. To change its title, use 'fractality edit
    KEY --label'.
    """
    client = session.client()
    carry_out(client, [{"op": "rename_node", "key": key, "to": new_key}])
    _print_result(
        session, new_key, f"Renamed {safe_line(key)} to {safe_line(new_key)}."
    )


@click.command(short_help="Merge duplicate notes.")
@several_keys
@click.option("--into", type=NODE_KEY, required=True, help="The note to keep.")
@pass_session
def merge(session: Session, *, keys: tuple[str, ...], into: str) -> None:
    """Merge each note KEY into another note, and move KEY to the trash.

    The target note gets the edges, and each body is appended to its own. Where both
    notes have a value, the target's is kept.
    """
    client = session.client()
    check_present(client, keys)
    carry_out(client, [{"op": "merge_node", "key": key, "into": into} for key in keys])
    _print_result(session, into, f"Merged {_named(keys)} into {safe_line(into)}.")


@click.command(short_help="Tag notes, or list the notes with a tag.")
@click.argument("name", metavar="TAG")
@partial(several_keys, are_required=False)
@click.option("--remove", is_flag=True, help="Remove the tag instead.")
@pass_session
def tag(session: Session, *, name: str, keys: tuple[str, ...], remove: bool) -> None:
    """Add TAG to each note KEY. Without KEY, list the notes that have the tag."""
    from daemon.formats.markdown.links import normal_tags

    plain = next(normal_tags([name]), None)
    if plain is None:
        raise InvalidError("tag", "must contain a character that is not a digit")
    client, node = session.client(), f"tag:{plain}"
    if not keys:
        _list_tagged(session, client, node)
        return
    check_present(client, keys)
    edges = [{"from": key, "to": node, "type": TAGGED} for key in keys]
    if remove:
        text = f"Removed #{plain} from {_named(keys)}."
        found = [each for edge in edges for each in items(client.get(_EDGES, edge))]
        commands = [{"op": "delete_edge", "id": each["id"]} for each in found]
    else:
        text = f"Tagged {_named(keys)} with #{plain}."
        commands = [*tag_nodes(plain), *({"op": "put_edge", **edge} for edge in edges)]
    carry_out(client, commands)
    _print_result(session, keys[0], safe_line(text))


def tag_nodes(tag: str) -> list[Document]:
    """Return the commands that add a tag and its parent tags.

    `boat/sail` is part of `boat`, so it is tagged with it.
    """
    commands: list[Document] = []
    above = ""
    for part in tag.split("/"):
        name = f"{above}/{part}" if above else part
        node = {"key": f"tag:{name}", "label": f"#{name}", "type": "tag"}
        commands.append({"op": "add_node", **node})
        if above:
            edge = {"from": node["key"], "to": f"tag:{above}", "type": TAGGED}
            commands.append({"op": "put_edge", **edge})
        above = name
    return commands


def _list_tagged(session: Session, client: Client, node: str) -> None:
    query: Query = {"direction": "in", "type": TAGGED, "limit": _PAGE}
    try:
        answer = client.get(node_path(node, "neighbours"), query)
    except ProblemError as error:
        if error.status != HTTPStatus.NOT_FOUND:
            raise
        answer = {"items": [], "next": None}
    if session.as_json:
        print_json(answer)
    elif found := items(answer):
        nodes = [node_of(each) for each in found]
        print_nodes(client, NODE_COLUMNS, nodes, map(node_row, nodes))
    else:
        hint("No note has this tag.")


def _named(keys: tuple[str, ...]) -> str:
    return safe_line(keys[0]) if len(keys) == 1 else many(len(keys), "note")


def _print_result(session: Session, key: str, text: str) -> None:
    """Print the message `text` or, with --json, the node `key`."""
    if session.as_json:
        print_json(session.client().get(node_path(key)))
        return
    click.echo(text)
