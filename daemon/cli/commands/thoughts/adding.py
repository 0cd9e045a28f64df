"""The command that adds a thought, with its tags and links."""

import json
import re
import secrets
from collections.abc import Iterable
from typing import IO, Any, Final

import click

from crdt.ids import MAX_BODY_BYTES
from crdt.properties import front_matter
from daemon.cli.commands.completion import LOOKED_UP, NODE_KEY
from daemon.cli.commands.thoughts.arranging import TAGGED, tag_nodes
from daemon.cli.output import hint, print_json
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items, label_of, node_of
from daemon.cli.text import safe_line
from daemon.client import Client, Document, ProblemError, Query, node_path
from fractality_client.new_keys import END_BYTES, new_thought_key

_ALIKE: Final = 0.9
"""Lowest resonance at which two texts are shown as nearly the same."""
_SHARED_WORDS: Final = 0.6
"""The minimum share of words that a text and a passage share to be near-duplicates."""
_QUOTED_WORDS: Final = 8
_QUOTED_SHARE: Final = 0.9
"""The share of a text's words that a passage must contain for the text to count as
quoted from it. Applies from `_QUOTED_WORDS` words on.
"""
_COMPARED_HITS: Final = 10
_HINT_SECONDS: Final = "0.3"
"""The longest wait for the model; then the hint is left out."""
_QUERY_CHARACTERS: Final = 1000
_LINK: Final = "link"
"""The type of the edges that options create, the same as for links in a text."""


@click.command(short_help="Add a note.")
@click.argument("words", metavar="TEXT", nargs=-1)
@click.option("--file", type=click.File("rb"), help="Read the text from this file.")
@click.option("--key", help="Key of the new note.  [default: derived from the text]")
@click.option(
    "--parent", type=NODE_KEY, help="Add the new note as a child of this note."
)
@click.option(
    "--link",
    "links",
    multiple=True,
    help="Link the new note to this note. Can be repeated.",
)
@click.option("--tag", "tags", multiple=True, help="Add this tag. Can be repeated.")
@click.option("--type", "node_type", help="Type of the note.  [default: thought]")
@click.option("--network", help="Network of the note.  [default: default]")
@pass_session
def add(
    session: Session,
    /,
    *,
    words: tuple[str, ...],
    file: IO[bytes] | None,
    key: str | None,
    parent: str | None,
    links: tuple[str, ...],
    tags: tuple[str, ...],
    **named: str | None,
) -> None:
    """Add TEXT as a new note. To change an existing note, use 'fractality edit'.

    TEXT needs no quotes; - reads it from standard input. If it has several lines, the
    first becomes the label. #tag and [[note]] in the text create tags and links.
    """
    label, body = _texts(words, file)
    client = session.client()
    ending, is_shared = secrets.token_bytes(END_BYTES), bool(session.shared_id)
    key = key or new_thought_key(label, ending, is_shared=is_shared)
    _refuse_taken(client, key)
    named["type"] = named.pop("node_type")
    content = {"label": label} | {name: value for name, value in named.items() if value}
    edges = _edges(client, key, body or label, links, tags)
    if parent is not None:
        client.get(node_path(parent))  # raises a 404 before anything is written
        edges.insert(0, {"op": "move_nodes", "keys": [key], "parent": parent})
    if body:
        edges.insert(0, {"op": "put_body", "key": key, "text": body})
    if edges or "#" in label or "[" in label:
        node = _add_with(client, key, content, edges)
    else:
        node = client.call("PUT", node_path(key), content)
    if session.as_json:
        print_json(node)
        return
    place = f" under {safe_line(parent)}" if parent else ""
    click.echo(f"Added {safe_line(key)}{place}.")
    _hint_at_duplicate(client, key, label)


def _texts(words: tuple[str, ...], file: IO[bytes] | None) -> tuple[str, str]:
    """Return the label and the body of a new node; the body is empty if not needed."""
    if (file is None) == (not words):
        message = "Specify a text, - for standard input, or --file."
        raise click.UsageError(message)
    if file is None and words == ("-",):
        file = click.open_file("-", "rb")
    if file is None:
        text = " ".join(words)
    else:
        # One byte above the limit is enough for the daemon to refuse the text.
        text = file.read(MAX_BODY_BYTES + 1).decode(errors="replace")
    lines = text.strip().splitlines()
    if not lines:
        message = "The text is empty. Nothing was added."
        raise click.UsageError(message)
    first = next(iter(front_matter.split(text)[1].strip().splitlines()), lines[0])
    return first.lstrip("# ") or first, text if len(lines) > 1 else ""


def _edges(
    client: Client, key: str, text: str, links: Iterable[str], tags: Iterable[str]
) -> list[Document]:
    """Return the batch commands for a new node's edges to `links` and `tags`.

    The daemon derives the edges of `text`. Unresolved names in either get a hint here.
    """
    from daemon.formats.markdown.links import normal_tags

    commands: list[Document] = []
    for tag in dict.fromkeys(normal_tags(tags)):
        edge = {"from": key, "to": f"tag:{tag}", "type": TAGGED}
        commands += (*tag_nodes(tag), {"op": "put_edge", **edge})
    targets: dict[str, None] = {}
    unknown = _unknown_names(client, text)
    for name in links:
        target = _named(client, name) or _shortened(client, name)
        if target is None:
            unknown.append(name)
        else:
            targets[target] = None
    commands += (
        {"op": "put_edge", "from": key, "to": target, "type": _LINK}
        for target in targets
    )
    for name in unknown:
        hint(f"{safe_line(name)} matches no note, or several: no link was created.")
    return commands


def _unknown_names(client: Client, text: str) -> list[str]:
    """Return the link targets in a text that match no node, or several."""
    if "[[" not in text:
        return []
    content = text.encode(errors="replace")
    answer = client.send("POST", "/v1/named", content, content_type="text/plain")
    return list(json.loads(answer)["unknown"])


def _named(client: Client, name: str) -> str | None:
    """Return the key of the node with this key or label, None if there is none."""
    hits = items(
        client.get(
            "/v1/search", {"q": name, "mode": "text", "all_words": "true", "limit": 20}
        )
    )
    nodes = [node_of(hit) for hit in hits]
    for field in ("key", "label"):
        for node in nodes:
            if node[field].casefold() == name.casefold():
                return str(node["key"])
    return None


def _shortened(client: Client, beginning: str) -> str | None:
    """Return the only key with this prefix; None if there is none or several."""
    query: Query = {"prefix": beginning, "limit": LOOKED_UP}
    keys = [str(node["key"]) for node in items(client.get("/v1/nodes", query))]
    return keys[0] if len(keys) == 1 else None


def _hint_at_duplicate(client: Client, key: str, text: str) -> None:
    """Print a hint about a near-duplicate of a new node, if the model responds
    in time.
    """
    try:
        query: dict[str, str | int] = {
            "q": text[:_QUERY_CHARACTERS],
            "mode": "vector",
            "limit": _COMPARED_HITS,
            "wait": _HINT_SECONDS,
        }
        hits = items(client.get("/v1/search", query))
    except ProblemError:
        return
    for hit in hits:
        node = node_of(hit)
        if node["key"] != key and _is_alike(hit, text):
            hint(f"A similar note exists: {safe_line(node['key'])}  {label_of(node)}")
            return


def _is_alike(hit: Document, text: str) -> bool:
    """Whether a hit of a search by meaning says nearly the same as the text."""
    is_close = bool(hit["resonance"] >= _ALIKE)
    if (passage := hit.get("passage")) is None:
        return is_close
    # A static vector is close to any short text that names its subject.
    own, other = (
        set(re.findall(r"\w+", e.casefold())) for e in (text, passage["text"])
    )
    shared = len(own & other)
    is_quoted = len(own) >= _QUOTED_WORDS and shared >= _QUOTED_SHARE * len(own)
    return is_quoted or (is_close and shared >= _SHARED_WORDS * len(own | other))


def _refuse_taken(client: Client, key: str) -> None:
    """Raise a conflict if the node `key` exists, because a PUT would replace it."""
    try:
        client.get(node_path(key))
    except ProblemError as error:
        if error.status == 404:
            return
        raise
    detail = (
        f"The note {key} already exists and was not changed. To change it: fractality"
        " edit. To add a new note, choose another --key."
    )
    raise ProblemError({"title": "Conflict", "status": 409, "detail": detail})


def _add_with(
    client: Client, key: str, content: Document, commands: list[Document]
) -> Any:
    """Add a node and run its related `commands` in one batch; return the node."""
    node = {"op": "put_node", "key": key, **content}
    failures = client.batch([node, *commands], links="existing")
    if failures:
        if len(failures) <= len(commands):  # without the node, all of them fail
            hint(f"{safe_line(key)} was added, but could not be linked:")
        raise ProblemError(failures[0]["problem"])
    return client.get(node_path(key))
