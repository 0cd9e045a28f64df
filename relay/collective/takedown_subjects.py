"""Builds takedowns from the texts and ids that an operator sees on the map.

Each function raises `InvalidError` for a malformed id, and `NotFoundError` for a
subject that is not on the map.
"""

import re
from typing import Final

from consensus.collective.voices import MAP_PRESETS
from consensus.records.published_text import shown_text
from crdt.errors import InvalidError, NotFoundError
from relay.collective import reading
from relay.collective.directory import CellDirectory
from relay.collective.takedown_filter import (
    RemovedMeaning,
    Takedown,
    TakedownKind,
    plain,
)
from relay.collective.takedown_search import (
    cells_showing,
    circles_of_sponsor,
    circles_with_public_ids,
    voices_with_text,
)
from relay.database.connecting import PostgresConnection

_NODE: Final = re.compile(r"(?:.*/)?([0-9a-f]{32})(?:/inputs|/)?(?:[?#].*)?")
_CIRCLE: Final = re.compile(r"[0-9a-f]{64}")
_ESCAPE: Final = re.compile(r"\\u(20[26][0-9a-f])")
_SPARED: Final = 32


def node_id_in(given: str) -> bytes:
    """Parse a node id, given directly or as the URL of the node's page."""
    found = _NODE.fullmatch(given.strip().lower())
    if found is None:
        detail = "give the address of its page, or the 32 digits at the end of that"
        raise InvalidError("node", detail)
    return bytes.fromhex(found[1])


def public_id_in(given: str) -> bytes:
    """Parse the public id of a circle."""
    if not _CIRCLE.fullmatch(given.strip().lower()):
        detail = "give the 64 digits of its id, as on the page of one of its nodes"
        raise InvalidError("circle", detail)
    return bytes.fromhex(given)


async def about_text(connection: PostgresConnection, given: str) -> Takedown:
    """Build the takedown of a text, given as the map shows it."""
    shown = plain(given)
    stored = _ESCAPE.sub(lambda found: chr(int(found[1], 16)), shown)
    texts = tuple(sorted({shown, stored}))
    if not shown.isascii() and any(0xD800 <= ord(each) <= 0xDFFF for each in shown):
        raise InvalidError("text", "it is not valid UTF-8")
    voices = [each for one in texts for each in await voices_with_text(connection, one)]
    if not voices and not await cells_showing(connection, texts):
        raise NotFoundError(
            "No circle has exactly this text on the map. Nothing was changed: copy the"
            " whole text from the page of its node."
        )
    name = shown_text(shown)
    return Takedown(TakedownKind.TEXT, name.encode(), name, texts=texts)


async def about_node(connection: PostgresConnection, node_id: bytes) -> Takedown:
    """Build the takedown of a collective node and of all voices that would join it."""
    found = (await reading.read_by_ids(connection, [node_id])).get(node_id)
    if found is None:
        raise NotFoundError(
            "The map has no node with this id. Nothing was changed: its id may have"
            " changed, so look for the node on /map again."
        )
    node = found.node
    query = reading.NearQuery(node.model, node.vector, _SPARED)
    near = await reading.read_nearest(connection, CellDirectory(), query)
    # A node that is closer than this is the same idea, found by another cell.
    same = MAP_PRESETS[node.model].value.merge
    spared = tuple(other.node.vector for other, sim in near if sim < same)
    return Takedown(
        TakedownKind.NODE,
        node_id,
        shown_text(node.label),
        texts=tuple(sorted({node.label, *(each.label for each in node.holders)})),
        meaning=RemovedMeaning(node.model, node.vector, spared),
    )


async def about_circle(connection: PostgresConnection, public_id: bytes) -> Takedown:
    """Build the takedown of a whole circle."""
    found = await circles_with_public_ids(connection, [public_id])
    if not found:
        raise NotFoundError(
            "No circle on the map has this id. Nothing was changed: use the id that"
            " the map shows, which is not the one that its members know."
        )
    (name,) = found.values()
    return Takedown(TakedownKind.CIRCLE, public_id, shown_text(name), circles=1)


async def about_code(
    connection: PostgresConnection, name: str, sponsor: bytes, *, takes_circles: bool
) -> Takedown:
    """Build the revocation of a map code, which need not have been used yet."""
    circles = await circles_of_sponsor(connection, sponsor) if takes_circles else ()
    return Takedown(
        TakedownKind.CODE,
        sponsor,
        name,
        takes_circles=takes_circles,
        circles=len(circles),
    )
