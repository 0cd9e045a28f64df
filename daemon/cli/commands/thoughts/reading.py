"""Commands that show, list and search nodes, and walk along edges."""

import html
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime
from typing import Final, Literal

import click

from daemon.cli.commands.completion import NODE_KEY, several_keys
from daemon.cli.commands.thoughts.task_list import find_tasks, print_tasks
from daemon.cli.numbering import number_nodes, print_more_nodes, print_nodes
from daemon.cli.numbers import Number, WholeNumber
from daemon.cli.output import (
    Column,
    hint,
    pasteable,
    print_fields,
    print_json,
    print_table,
    to_json,
)
from daemon.cli.paging import hint_at_limit, pages_of
from daemon.cli.post_report import embedded, print_posts
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import (
    NODE_COLUMNS,
    items,
    label_of,
    node_of,
    node_row,
    value_text,
)
from daemon.cli.text import (
    ago,
    command_line,
    many,
    number,
    safe_block,
    safe_line,
)
from daemon.client import Client, Document, ProblemError, Query, node_path
from daemon.programs.kept_votes import votes_note

_PAGE: Final = 1000
_NOTES: Final = 20
_POSTS: Final = 5
_EDGES_SHOWN: Final = 20
_MODEL_SECONDS: Final = 30
"""How long `search --wait` waits for the model."""
_MARKS: Final = ("<mark>", "</mark>")
_SHOWN: Final = 200
"""The number of characters of a passage that are printed."""

type _Direction = Literal["out", "in", "both"]


@click.command(short_help="Show notes.")
@several_keys
@pass_session
def show(session: Session, keys: tuple[str, ...]) -> None:
    """Show each note KEY: its metadata, neighbours and body.

    With - as KEY, the keys are read from standard input, one per line.
    """
    client = session.client()
    for place, key in enumerate(keys):
        node = client.get(node_path(key))
        if session.as_json:
            print_json(node)
            continue
        if place:
            click.echo()
        _print_node(client, node)


def _print_node(client: Client, node: Document) -> None:
    now = datetime.now(UTC)
    click.secho(safe_block(node["label"]), bold=True)
    fields = [
        ("key", safe_line(node["key"])),
        ("type", f"{safe_line(node['type'])} in {safe_line(node['network'])}"),
        ("energy", number(node["energy"]["atp"])),
        ("created", ago(node["created_at"], now)),
        ("changed", f"{ago(node['updated_at'], now)}, version {node['version']}"),
    ]
    if "source" in node:
        source = node["source"]
        fields.append(("from", safe_line(f"{source['item']} in {source['name']}")))
    print_fields(fields)
    if node["metadata"]:
        click.echo("\nMetadata")
        values = node["metadata"].items()
        print_fields(((safe_line(n), value_text(v)) for n, v in values), indent=2)
        if note := votes_note(node["type"], node["metadata"]):
            click.echo(f"  Note: {note}")
    _print_edges(client, node["key"])
    if node["body"]:
        _print_body(client.send("GET", node_path(node["key"], "body")).decode())


def _print_edges(client: Client, key: str) -> None:
    """Print the edges from and to a node, with the labels of the other nodes."""
    near = client.get(
        node_path(key, "neighbours"), {"direction": "both", "limit": _PAGE}
    )
    labels = {node["key"]: label_of(node) for node in map(node_of, items(near))}
    lines, more = [], False
    for arrow, this, other in (("→", "from", "to"), ("←", "to", "from")):
        found = client.get("/v1/edges", {this: key, "limit": _EDGES_SHOWN})
        more = more or bool(isinstance(found, dict) and found.get("next"))
        lines += [
            (
                f"{arrow} {safe_line(edge['type'])}",
                safe_line(edge[other]),
                labels.get(edge[other], ""),
            )
            for edge in items(found)
        ]
    if lines:
        click.echo("\nNeighbours")
        columns = (Column("edge"), Column("key"), Column("label", wide=True))
        print_table(columns, [("  " + a, b, c) for a, b, c in lines], header=False)
    if more:
        click.echo(pasteable(f"  … and more: {command_line('neighbours', key)}"))


def _print_body(text: str) -> None:
    click.echo("\nBody")
    for line in safe_block(text.rstrip()).split("\n"):
        click.echo(f"  {line}".rstrip())


@click.command("list", short_help="List notes.")
@click.option("--type", "node_type", help="Only notes of this type.")
@click.option("--network", help="Only notes of this network.")
@click.option("--prefix", help="Only notes whose keys begin with this text.")
@click.option("--trash", is_flag=True, help="Only notes in the trash.")
@click.option(
    "--recent",
    is_flag=True,
    help="Sort by last change, newest first, instead of by key.",
)
@click.option(
    "--limit",
    type=WholeNumber(1, _PAGE),
    default=50,
    show_default=True,
    help="Maximum number of results.",
)
@click.option(
    "--all", "everything", is_flag=True, help="List all notes, without a limit."
)
@click.option(
    "--keys", "only_keys", is_flag=True, help="Print only keys, one per line."
)
@pass_session
def list_nodes(
    session: Session,
    *,
    node_type: str | None,
    network: str | None,
    prefix: str | None,
    trash: bool,
    recent: bool,
    limit: int,
    everything: bool,
    only_keys: bool,
) -> None:
    """List notes, sorted by key or by their last change."""
    query = {
        "type": node_type,
        "network": network,
        "prefix": prefix,
        "trash": trash or None,
        "order": "updated" if recent else None,
        "limit": _PAGE if everything else limit,
    }
    client = session.client()
    pages = pages_of(client, "/v1/nodes", query)
    if session.as_json:
        _print_pages(pages) if everything else print_json(next(pages))
        return
    for count, page in enumerate(pages):
        if only_keys:
            _print_keys(page["items"])
        elif page["items"]:
            rows = [node_row(node) for node in page["items"]]
            if count == 0:
                print_nodes(client, NODE_COLUMNS, page["items"], rows)
            else:
                print_more_nodes(NODE_COLUMNS, rows)
            if moved := sum("moved_to" in node for node in page["items"]):
                hint(f"Not deleted, but moved to a shared space: {moved} of these.")
        elif count == 0:
            hint("No notes in the trash." if trash else _empty_result_message(client))
        if page["next"] and not everything:
            hint("There are more notes. To list all: --all")
            return


def _empty_result_message(client: Client, nothing: str = "No notes found.") -> str:
    """Return the message for an empty result: `nothing`, or a notice that the first
    sync is still pending.
    """
    (space,) = client.get("/v1/status")["spaces"]
    is_awaited = space["devices"] and not any(
        each["safe"] and each["digest_equal"] and not each["pending_in"]
        for each in space["devices"]
    )
    if space["nodes"] or not is_awaited:
        return nothing
    return (
        "No notes here yet: they have not synced from your other devices. To see the"
        " sync status: fractality devices"
    )


def _print_keys(nodes: Iterable[Document]) -> None:
    for node in nodes:
        click.echo(safe_line(node["key"]))


def _print_pages(pages: Iterator[Document]) -> None:
    """Print all pages as one JSON list, and hold only one page in memory."""
    separator = '{"items":['
    for page in pages:
        for item in page["items"]:
            click.echo(separator + to_json(item), nl=False)
            separator = ","
    click.echo(("" if separator == "," else separator) + '],"next":null}')


@click.command(short_help="Search notes by words and by meaning.")
@click.argument("query", nargs=-1, required=True)
@click.option(
    "--limit",
    type=WholeNumber(1, _PAGE),
    help="Maximum number of results.  [default: 20 notes, or all tasks]",
)
@click.option("--type", "node_type", help="Only notes of this type.")
@click.option("--network", help="Only notes of this network.")
@click.option("--tag", help="Only notes with this tag, or with a tag nested under it.")
@click.option("--folder", help="Only notes from this folder, such as work/2026.")
@click.option(
    "--since", help="Only notes last changed since this date, such as 2026-03-01."
)
@click.option("--until", help="Only notes last changed before this date.")
@click.option(
    "--mode",
    type=click.Choice(["hybrid", "text", "vector"]),
    help="Search by words (text), by meaning (vector) or both.  [default: hybrid]",
)
@click.option(
    "--syntax",
    type=click.Choice(["words", "operators"]),
    help="With operators, QUERY may have Obsidian's search operators, such as"
    ' "a phrase", -word, OR, tag:, task-todo: and [property:value]. Quote it for the'
    " shell.  [default: words]",
)
@click.option(
    "--wait",
    is_flag=True,
    help="If the model is still loading, wait for it instead of using words alone.",
)
@click.option(
    "--keys", "only_keys", is_flag=True, help="Print only keys, one per line."
)
@click.option(
    "--tasks",
    "wants_tasks",
    is_flag=True,
    help="List tasks, also with --json and --keys. Implies --syntax operators.",
)
@pass_session
def search(
    session: Session,
    /,
    *,
    query: tuple[str, ...],
    limit: int | None,
    node_type: str | None,
    network: str | None,
    mode: str | None,
    wait: bool,
    only_keys: bool,
    wants_tasks: bool = False,
    **filters: str | None,
) -> None:
    """List the notes that best match QUERY.

    With --syntax operators, a search with task:, task-todo: or task-done: lists every
    matching task, by date. --keys and --json still list notes, unless you add --tasks.
    """
    asked: dict[str, str | int | None] = {
        "q": " ".join(query),
        "type": node_type,
        "network": network,
        **filters,
    }
    client, syntax = session.client(), asked.pop("syntax", None)
    # Scripts rely on the notes that --json and --keys print.
    if wants_tasks or (syntax == "operators" and not (session.as_json or only_keys)):
        tasks = find_tasks(client, asked, limit)
        if tasks["is_task_search"]:
            print_tasks(client, tasks, as_json=session.as_json, only_keys=only_keys)
            return
        if wants_tasks:
            message = "With --tasks, QUERY needs task:, task-todo: or task-done:."
            raise click.UsageError(safe_line(tasks["remark"] or message))
    limit = limit or _NOTES
    waiting = _MODEL_SECONDS if wait else None
    asked |= {"limit": limit, "mode": mode, "syntax": syntax, "wait": waiting}
    answer = client.get("/v1/search", asked)
    if session.as_json:
        print_json(answer)
        return
    hits = items(answer)
    if only_keys:
        _print_keys(map(node_of, hits))
    elif hits:
        _print_hits(client, hits, is_worded=mode != "vector")
    else:
        hint(_empty_result_message(client, "Nothing found."))
    hint_at_limit(answer, limit)
    if cause := answer.get("cause"):
        hint(f"Only full-text search was used. {safe_line(cause)}")
    coded = answer.get("messages", {}).get("remark", {})
    if coded.get("code") == "search.operators_are_off":  # it names the API's option
        hint(
            "The query was searched as plain words. To apply its operators, add"
            " --syntax operators."
        )
    elif remark := answer.get("remark"):
        hint(safe_line(remark))
    is_narrowed = node_type or network or any(filters.values())
    if not (only_keys or is_narrowed or session.shared_id):
        _print_found_posts(client, " ".join(query))


def _print_found_posts(client: Client, words: str) -> None:
    try:
        found = items(client.get("/v1/search/posts", {"q": words, "limit": _POSTS}))
    except ProblemError:  # a program's token may not search posts
        return
    if found:
        click.secho("\nPosts in your circles", bold=True)
        print_posts(found, names_circle=True)


def _print_hits(client: Client, hits: list[Document], *, is_worded: bool) -> None:
    """Print numbered hits; with `is_worded`, add a hint if none has a query word."""
    numbers = number_nodes(client, map(node_of, hits))
    if is_worded and all(
        e["found_by"] == "meaning" and not e.get("highlight") for e in hits
    ):
        hint("No note has these words.")
    for place, hit in zip(numbers, hits, strict=True):
        highlight = hit.get("highlight") or ""
        if page := (hit.get("location") or {}).get("page"):
            highlight = f"page {page}: {highlight}"
        _print_hit(f"{place:>{len(numbers[-1])}}  ", node_of(hit), highlight)
        if not highlight and (passage := hit.get("passage")):
            click.echo(f"    {_beginning(passage['text'])}")


def _print_hit(place: str, node: Document, highlight: str) -> None:
    """Print a node with the match marked, in its label or on a line below it."""
    opening, closing = _MARKS
    bare = highlight.replace(opening, "").replace(closing, "")
    in_label = _plain(bare) == safe_line(node["label"])
    label = _marked(highlight) if in_label else label_of(node)
    click.echo(f"{place}{click.style(safe_line(node['key']), bold=True)}  {label}")
    if highlight and not in_label:
        click.echo(f"    {_marked(highlight)}".rstrip())


def _beginning(text: str) -> str:
    """Return how a passage begins, on one line."""
    line = " ".join(text.split())
    return safe_line(line[:_SHOWN] + "…" if len(line) > _SHOWN else line)


def _marked(highlight: str) -> str:
    """Return a highlight (HTML) with its marks turned into terminal colours."""
    opening, closing = _MARKS
    before, *marked = highlight.split(opening)
    text = _plain(before)
    for part in marked:
        match, _, rest = part.partition(closing)
        text += click.style(_plain(match), fg="yellow", bold=True) + _plain(rest)
    return text


def _plain(escaped: str) -> str:
    """Return escaped HTML as text that is safe to print.

    Unescaping comes first, because it may bring unsafe characters back.
    """
    return safe_line(html.unescape(escaped))


@click.command(short_help="List related notes.")
@click.argument("key", type=NODE_KEY)
@click.option(
    "--threshold",
    type=Number(0, 1),
    help="Minimum cosine similarity: 0 is unrelated, 1 is identical. By default 0.2,"
    " and 0.5 with --circle.",
)
@click.option(
    "--limit",
    type=WholeNumber(1, _PAGE),
    default=20,
    show_default=True,
    help="Maximum number of results.",
)
@click.option(
    "--circle",
    metavar="CIRCLE",
    help="List the matching posts of this circle's members instead.",
)
@pass_session
def resonant(
    session: Session,
    *,
    key: str,
    threshold: float | None,
    limit: int,
    circle: str | None = None,
) -> None:
    """List the notes that are close in meaning to the note KEY, the closest first."""
    client = session.client()
    query: Query = {"threshold": threshold, "limit": limit, "circle": circle}
    answer = embedded(lambda: client.get(node_path(key, "resonant"), query))
    if session.as_json:
        print_json(answer)
        return
    if circle is not None:
        posts = [each["post"] for each in answer.get("posts", ())]
        print_posts(posts, is_whole=True)
        if not posts:
            hint(f"No post matches {safe_line(key)}.")
        return
    found = items(answer)
    if not found:
        hint(
            f"No note is that close in meaning to {safe_line(key)}."
            " A lower --threshold shows more."
        )
        return
    columns = (Column("similarity", right=True), *NODE_COLUMNS)
    rows = [(f"{each['resonance']:.2f}", *node_row(node_of(each))) for each in found]
    print_nodes(client, columns, map(node_of, found), rows)
    hint_at_limit(answer, limit)


@click.command(short_help="List a node's neighbours.")
@click.argument("key", type=NODE_KEY)
@click.option(
    "--depth",
    type=WholeNumber(1),
    default=1,
    show_default=True,
    help="Maximum number of steps from KEY.",
)
@click.option(
    "--direction",
    type=click.Choice(["out", "in", "both"]),
    default="both",
    show_default=True,
    help="Follow edges from KEY, to KEY, or both.",
)
@click.option("--type", "edge_type", help="Follow only edges of this type.")
@click.option("--network", help="Only notes of this network.")
@click.option(
    "--order",
    type=click.Choice(["distance", "energy"]),
    default="distance",
    show_default=True,
    help="Sort by the number of steps, or by energy.",
)
@click.option(
    "--limit",
    type=WholeNumber(1, _PAGE),
    default=50,
    show_default=True,
    help="Maximum number of results.",
)
@pass_session
def neighbours(
    session: Session,
    *,
    key: str,
    depth: int,
    direction: _Direction,
    edge_type: str | None,
    network: str | None,
    order: str,
    limit: int,
) -> None:
    """List the nodes that are linked to KEY, directly or in several steps."""
    query = {
        "depth": depth,
        "direction": direction,
        "type": edge_type,
        "network": network,
        "order": order,
        "limit": limit,
    }
    client = session.client()
    answer = client.get(node_path(key, "neighbours"), query)
    if session.as_json:
        print_json(answer)
        return
    found = items(answer)
    if not found:
        hint(f"No linked nodes found for {safe_line(key)}.")
        return
    columns = (Column("steps", right=True), *NODE_COLUMNS)
    rows = [(str(each["distance"]), *node_row(node_of(each))) for each in found]
    print_nodes(client, columns, map(node_of, found), rows)
    hint_at_limit(answer, limit)


@click.command(short_help="Find the cheapest path between two nodes.")
@click.argument("start", metavar="A", type=NODE_KEY)
@click.argument("goal", metavar="B", type=NODE_KEY)
@click.option("--max-cost", type=Number(min=0), help="Ignore paths that cost more.")
@click.option("--network", help="Only notes of this network.")
@pass_session
def path(
    session: Session,
    *,
    start: str,
    goal: str,
    max_cost: float | None,
    network: str | None,
) -> None:
    """Find the cheapest path from node A to node B.

    A step costs less if it leads to a node with more energy.
    """
    query = {"from": start, "to": goal, "max_cost": max_cost, "network": network}
    answer = session.client().get("/v1/path", query)
    if session.as_json:
        print_json(answer)
        return
    for step, node in enumerate(answer["nodes"]):
        click.echo(f"{step:>3}  {safe_line(node['key'])}  {label_of(node)}".rstrip())
    steps = many(len(answer["nodes"]) - 1, "step")
    click.echo(f"{steps}, cost {number(answer['cost'])}")
