"""Reads lists that come in pages. Rule: no list stops without saying so."""

from collections.abc import Iterator, Mapping
from typing import Any

from daemon.cli.output import hint
from daemon.cli.shapes import items
from daemon.client import Document
from fractality_client.connection import Client


def pages_of(client: Client, path: str, query: Mapping[str, Any]) -> Iterator[Document]:
    """Yield a list page by page; each page is fetched only when it is needed."""
    cursor: str | None = None
    while True:
        page: Document = client.get(path, {**query, "cursor": cursor})
        yield page
        if (cursor := page.get("next")) is None:
            return


def whole_list(client: Client, path: str, query: Mapping[str, Any]) -> Document:
    """Fetch all pages of a list, and return them as one page."""
    pages = [*pages_of(client, path, query)]
    return pages[-1] | {"items": [each for page in pages for each in items(page)]}


def hint_at_limit(answer: Document, limit: int) -> None:
    """Print a hint if --limit truncated a list."""
    if len(items(answer)) >= limit:
        hint(f"These are the first {limit:,}. There may be more: raise --limit.")
