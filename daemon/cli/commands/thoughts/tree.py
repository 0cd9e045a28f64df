"""The command that shows a node's descendants, or exports them."""

import codecs
import sys
from collections.abc import Iterator
from typing import Final
from urllib.parse import quote

import click

from crdt.graph.records import DEFAULT_EDGE_TYPE
from crdt.graph.sibling_order import SiblingRank, sibling_rank
from daemon.cli.commands.completion import NODE_KEY
from daemon.cli.numbers import WholeNumber
from daemon.cli.output import print_json
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items, label_of
from daemon.cli.text import safe_block, safe_line
from daemon.client import Client, Document, Query, node_path
from daemon.formats.timestamps import parse_time

_PAGE: Final = 1000
_CHUNK_BYTES: Final = 64 * 1024


@click.command(short_help="Show a node's descendants as a tree.")
@click.argument("key", type=NODE_KEY)
@click.option(
    "--type",
    "edge_type",
    default=DEFAULT_EDGE_TYPE,
    show_default=True,
    help="Type of the edges to follow.",
)
@click.option(
    "--depth",
    type=WholeNumber(1, 20),
    default=3,
    show_default=True,
    help="Maximum number of levels.",
)
@click.option(
    "--format",
    "file_format",
    type=click.Choice(["opml", "markdown"]),
    help="Export the whole mind map, with its texts, to standard output.",
)
@pass_session
def tree(
    session: Session, *, key: str, edge_type: str, depth: int, file_format: str | None
) -> None:
    """Show the descendants of KEY as a tree, following edges of one type.

    Children are in the order of the mind map. A node with several parents is expanded
    only once.
    """
    if file_format is not None:
        _check_export(session)
        _export(session.client(), key, file_format)
        return
    client = session.client()
    shown: set[str] = set()

    def show_below(node: Document, level: int) -> Document:
        below: list[Document] = []
        is_new = node["key"] not in shown
        shown.add(node["key"])
        if not session.as_json:
            rest = "" if is_new else "  …"
            key = click.style(safe_line(node["key"]), dim=True)
            click.echo(f"{'  ' * level}{label_of(node)}  {key}{rest}")
        if is_new and level < depth:
            edges = [*_edges_from(client, node["key"], edge_type)]
            if edge_type == DEFAULT_EDGE_TYPE:
                edges.sort(key=_rank)
            below = [
                show_below(client.get(node_path(edge["to"])), level + 1)
                for edge in edges
            ]
        return {"node": node, "below": below}

    found = show_below(client.get(node_path(key)), 0)
    if session.as_json:
        print_json(found)


def _edges_from(client: Client, key: str, edge_type: str) -> Iterator[Document]:
    cursor = None
    while True:
        query: Query = {
            "from": key,
            "type": edge_type,
            "limit": _PAGE,
            "cursor": cursor,
        }
        page = client.get("/v1/edges", query)
        yield from items(page)
        if (cursor := page["next"]) is None:
            return


def _rank(edge: Document) -> SiblingRank:
    created_ms = parse_time(edge["created_at"], "created_at")
    return sibling_rank(edge["metadata"], created_ms, edge["to"])


def _check_export(session: Session) -> None:
    source = click.get_current_context().get_parameter_source
    is_given = (
        source(name) is not click.core.ParameterSource.DEFAULT
        for name in ("edge_type", "depth")
    )
    if session.as_json or any(is_given):
        message = "--format cannot be combined with --type, --depth or --json."
        raise click.UsageError(message)


def _export(client: Client, key: str, file_format: str) -> None:
    path = f"/v1/mind-maps/{quote(key, safe='')}/export"
    with client.stream(path, {"format": file_format}) as answer:
        chunks = iter(lambda: answer.read(_CHUNK_BYTES), b"")
        if sys.stdout.isatty():
            for text in codecs.iterdecode(chunks, "utf-8"):
                click.echo(safe_block(text), nl=False)
        else:
            for chunk in chunks:
                click.echo(chunk, nl=False)
