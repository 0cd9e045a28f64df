"""Numbers the nodes of a list, so that the next command can name them by number.

The daemon keeps the numbers, for each terminal those of its last list.
"""

from collections.abc import Iterable, Sequence
from typing import Final

from daemon.cli.output import Column, print_table
from daemon.client import Client, Document, ProblemError
from daemon.core.shown_numbers import MAX_NUMBERED
from fractality_client import platform

_NUMBERS: Final = "/v1/numbers"
_NUMBER: Final = Column("#", right=True)
_POSSIBLE: Final = frozenset(map(str, range(1, MAX_NUMBERED + 1)))


def number_nodes(client: Client, nodes: Iterable[Document]) -> list[str]:
    """Register the order of a printed list with the daemon; return each node's number.

    Nodes beyond the first 300 have none: an empty text.
    """
    keys = [node["key"] for node in nodes]
    shown = {"terminal": platform.terminal_name(), "keys": keys[:MAX_NUMBERED]}
    client.call("PUT", _NUMBERS, shown)
    places = range(1, len(keys) + 1)
    return [str(place) if place <= MAX_NUMBERED else "" for place in places]


def print_nodes(
    client: Client,
    columns: Sequence[Column],
    nodes: Iterable[Document],
    rows: Iterable[Sequence[str]],
) -> None:
    """Print a table with a numbered row for each node."""
    numbers = number_nodes(client, nodes)
    numbered = [(place, *row) for place, row in zip(numbers, rows, strict=True)]
    print_table((_NUMBER, *columns), numbered)


def print_more_nodes(columns: Sequence[Column], rows: Iterable[Sequence[str]]) -> None:
    """Print further rows of a long table, without numbers and titles."""
    place = " " * len(str(MAX_NUMBERED))
    print_table((_NUMBER, *columns), [(place, *row) for row in rows], header=False)


def key_of_number(client: Client, text: str) -> str | None:
    """Return the key that the last list of this terminal shows by a number.

    Returns None if it has no such number, or if the text is no number.
    """
    if text not in _POSSIBLE:
        return None
    try:
        found = client.get(
            _NUMBERS, {"terminal": platform.terminal_name(), "number": text}
        )
    except ProblemError as error:
        if error.status == 404:
            return None
        raise
    return str(found["key"])
