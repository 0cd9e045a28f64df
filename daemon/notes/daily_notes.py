"""Makes the note of a day, in the folder for daily notes or beside the last one."""

import posixpath
import re
from collections.abc import Callable, Container
from datetime import date
from functools import partial
from heapq import nlargest
from typing import Final

import msgspec

from crdt.errors import RefusedError
from crdt.graph.commands import Executable, PutBody, PutNode, SetOrigin
from crdt.graph.origin import Origin, former_items, item_tag, origin_of, with_origin
from crdt.graph.pins import decode_pins
from crdt.graph.records import LAND_KEY, Metadata, Node
from crdt.graph.scope import EVERYTHING, NodeScope
from crdt.ids import NodeKey
from crdt.read_model.days import read_last_note, read_likely_template, read_note_of
from crdt.read_model.graph_view import GraphView, any_node, visible_node
from crdt.read_model.origins import read_files, read_source_nodes
from crdt.replica.replica import Replica
from daemon.core.date_formats import ISO_DAY, numeric_date
from daemon.formats.markdown.note_names import folded
from daemon.formats.markdown.notes import NOTE_TYPE, SUFFIX
from daemon.notes.free_keys import free_key
from daemon.notes.moving.file_names import inner_path, name_fault
from daemon.notes.moving.obsidian import VaultSettings
from daemon.notes.moving.places import NewFilePlaces, known_sources

_SAMPLE: Final = 30
_YEAR: Final = re.compile(r"20\d\d")


class DailyPlace(msgspec.Struct, frozen=True):
    """Where daily notes go by the person's choice, or by the settings of a vault."""

    source: str
    folder: str
    settings: VaultSettings


def daily_place(graph: GraphView) -> DailyPlace | None:
    """Return the place of daily notes, None if nobody has named one."""
    places, sources = NewFilePlaces(graph), known_sources(graph)
    chosen = [each for each in sources if each == places.chosen_source("daily")]
    with_settings = [each for each in sources if places.vault(each).daily is not None]
    for source in (*chosen, *with_settings):
        return DailyPlace(source, places.folder("daily", source), places.vault(source))
    return None


def sample_names(
    graph: GraphView, place: DailyPlace, scope: NodeScope = EVERYTHING
) -> list[str]:
    """Return some names that may be those of daily notes, as paths in their folder."""
    prefix = posixpath.join(place.source, place.folder, "")
    files = graph.read_store(partial(read_files, prefix=prefix))
    if scope != EVERYTHING:
        files = [e for e in files if (n := any_node(graph, e[1])) and scope.has(n)]
    depth = place.settings.daily_format.count("/")
    names = (p[len(prefix) : -len(SUFFIX)] for p, _ in files if p.endswith(SUFFIX))
    fitting = (each for each in names if each.count("/") == depth)
    return nlargest(_SAMPLE, fitting, key=lambda e: (_YEAR.findall(e)[:1], e))


def chosen_template(graph: GraphView) -> Node | None:
    """Return the template that the person has chosen."""
    land = any_node(graph, LAND_KEY)
    hashed = decode_pins(land.metadata).template if land else None
    keys = graph.index.keys
    numbers = () if hashed is None else keys.numbers(hashed)
    return next(filter(None, (visible_node(graph, keys.key(e)) for e in numbers)), None)


def default_template(graph: GraphView, place: DailyPlace | None) -> Node | None:
    """Return the template that the vault names, or else a note that is called so."""
    if place and place.settings.daily_template:
        path = place.settings.daily_template + SUFFIX
        found = _note_at(graph, place.source, path, anywhere=True)
        if found := found or _moved_from(graph, place.source, path):
            return found
    return graph.read_store(read_likely_template)


class WantedDay(msgspec.Struct, frozen=True):
    """A day, and what its note has if it is created now."""

    day: date
    text: str = ""
    metadata: Metadata = {}
    name: str | None = None
    """The day in the format of the vault. It is ignored if no file can have it."""


def find_or_create(
    replica: Replica,
    wanted: WantedDay,
    *,
    synced: Container[str],
    now_ms: int,
    request: bytes,
    scope: NodeScope = EVERYTHING,
    check_creation: Callable[[bool], None] = lambda _: None,
) -> tuple[NodeKey, bool]:
    """Return the key of a day's note, and whether it was created now.

    `synced` names the sources that have a notes folder on this device. `check_creation`
    may refuse a new note; it is told whether the note gets the name that the vault's
    format asks for.
    """
    day, place = wanted.day.isoformat(), daily_place(replica)
    form = place.settings.daily_format if place else ""
    asked = inner_path(wanted.name) or numeric_date(form or ISO_DAY, wanted.day)
    name = day if not asked or any(map(name_fault, asked.split("/"))) else asked
    origin = _origin(replica, day, name, synced)
    at_place = origin and _note_at(replica, origin.source, origin.item)
    found = at_place or replica.read_store(partial(read_note_of, day=day))
    if found and scope.has(found):
        return found.key, False
    check_creation(asked is not None)
    network = scope.usual_network
    if at_place or not scope.includes(NOTE_TYPE, network, with_origin({}, origin)):
        raise scope.refusal()
    # The key follows from the day, so devices that are apart make the same note.
    source, path = (
        (origin.source, origin.item[: -len(SUFFIX)]) if origin else ("daily", day)
    )
    key = free_key(source, path, partial(_is_free, replica))
    commands: list[Executable] = [
        PutNode(key, posixpath.basename(path), NOTE_TYPE, wanted.metadata, network),
        PutBody(key, wanted.text),
    ]
    if origin is not None:
        commands.append(SetOrigin(key=key, origin=origin))
    for outcome in replica.apply(commands, now_ms, request):
        if isinstance(outcome, RefusedError):
            raise outcome
    return key, True


def _origin(
    replica: Replica, day: str, name: str, synced: Container[str]
) -> Origin | None:
    """Return where the note of a day has its file, None if it gets none."""
    if place := daily_place(replica):
        return Origin(place.source, posixpath.join(place.folder, name + SUFFIX))
    last = replica.read_store(read_last_note)
    origin = None if last is None else origin_of(last)
    if origin is None or origin.source not in synced:
        return None
    folder = posixpath.dirname(origin.item)
    return Origin(origin.source, posixpath.join(folder, day + SUFFIX))


def _note_at(
    graph: GraphView, source: str, item: str, *, anywhere: bool = False
) -> Node | None:
    """Return the note with an item; with `anywhere`, also in any other folder."""
    files = graph.read_store(partial(read_files, prefix=f"{source}/"))
    whole, end = folded(f"{source}/{item}"), folded(f"/{item}")
    fitting = (
        (len(path), key)
        for path, key in files
        if folded(path) == whole or (anywhere and folded(path).endswith(end))
    )
    found = min(fitting, default=None)
    return None if found is None else visible_node(graph, found[1])


def _moved_from(graph: GraphView, source: str, item: str) -> Node | None:
    """Return the note that had an item before it was moved or renamed."""
    tag = item_tag(item)
    moved = graph.read_store(
        lambda store: [
            node
            for node in read_source_nodes(store, source)
            if tag in former_items(node.metadata)
        ]
    )
    return min(moved, key=lambda each: each.key, default=None)


def _is_free(replica: Replica, key: NodeKey) -> bool:
    """Whether nothing is lost by using a key; what is in the trash stays there."""
    node = any_node(replica, key)
    return node is None or (node.type == "placeholder" and not node.has_body)
