"""Finds and makes the note of a day: in a vault, the file that Obsidian would open."""

import posixpath
import re
from collections.abc import Callable, Container, Sequence
from datetime import datetime
from functools import partial
from heapq import nlargest
from typing import Final

import msgspec

from crdt.graph.commands import Executable
from crdt.graph.origin import Origin, former_items, item_tag, origin_of, with_origin
from crdt.graph.pins import decode_pins
from crdt.graph.records import SHARED_STATE_KEY, Node
from crdt.graph.scope import EVERYTHING, NodeScope
from crdt.ids import NodeKey
from crdt.read_model.days import read_last_note, read_likely_template, read_note_of
from crdt.read_model.graph_view import GraphView, any_node, visible_node
from crdt.read_model.origins import read_files, read_source_nodes
from daemon.core.date_formats import ISO_DAY, date_locale, formatted
from daemon.formats.markdown.note_names import folded
from daemon.formats.markdown.notes import NOTE_TYPE, SUFFIX
from daemon.notes.free_keys import free_key
from daemon.notes.moving.file_names import inner_path, name_fault, without_suffix
from daemon.notes.moving.given_texts import GivenNote
from daemon.notes.moving.obsidian import DailySettings
from daemon.notes.moving.places import NewFilePlaces, known_sources
from daemon.notes.templates import TemplateValues

_SAMPLE: Final = 30
_YEAR: Final = re.compile(r"20\d\d")
_WITHOUT_FILE: Final = "daily"
"""Stands for the source in the key of a daily note that has no file."""


class DailyPlace(msgspec.Struct, frozen=True):
    """Where daily notes go by the person's choice, or by the settings of a vault."""

    source: str
    folder: str
    settings: DailySettings
    is_vault: bool


def daily_place(graph: GraphView) -> DailyPlace | None:
    """Return the source, folder and settings for daily notes: the person's choice, else
    a vault's, else None.
    """
    places, sources = NewFilePlaces(graph), known_sources(graph)
    chosen = [each for each in sources if each == places.chosen_source("daily")]
    vaults = {e: found for e in sources if (found := places.vault(e).daily_notes)}
    # A vault that has settings for daily notes comes before one with the defaults.
    for source in chosen or sorted(vaults, key=lambda e: vaults[e] == DailySettings()):
        settings = vaults.get(source, DailySettings())
        folder = places.folder("daily", source)
        return DailyPlace(source, folder, settings, is_vault=source in vaults)
    return None


def sample_names(
    graph: GraphView, place: DailyPlace, scope: NodeScope = EVERYTHING
) -> list[str]:
    """Return a sample of likely daily note names, as paths in their folder."""
    prefix = posixpath.join(place.source, place.folder, "")
    files = graph.read_store(partial(read_files, prefix=prefix))
    if scope != EVERYTHING:
        files = [e for e in files if (n := any_node(graph, e[1])) and scope.has(n)]
    depth = place.settings.format.count("/")
    names = (p[len(prefix) : -len(SUFFIX)] for p, _ in files if p.endswith(SUFFIX))
    fitting = (each for each in names if each.count("/") == depth)
    return nlargest(_SAMPLE, fitting, key=lambda e: (_YEAR.findall(e)[:1], e))


def daily_template(graph: GraphView, place: DailyPlace | None) -> Node | None:
    """Return the daily note template that the person chose, or else the vault's.

    Outside a vault, a note whose name suggests a daily template is used.
    """
    state, keys = any_node(graph, SHARED_STATE_KEY), graph.index.keys
    hashed = decode_pins(state.metadata).template if state else None
    for number in () if hashed is None else keys.numbers(hashed):
        if chosen := visible_node(graph, keys.key(number)):
            return chosen
    if not (place and place.is_vault):
        return graph.read_store(read_likely_template)
    if not place.settings.template:
        return None
    path = place.settings.template + SUFFIX
    found = _note_at(graph, place.source, path, anywhere=True)
    return found or _moved_from(graph, place.source, path)


class DailyNote:
    """The note of one day, which may not exist yet."""

    def __init__(
        self,
        graph: GraphView,
        time: datetime,
        languages: Sequence[str],
        name: str | None = None,
    ) -> None:
        """`name` overrides the formatted date, if it is a valid file name."""
        self._graph, self._day = graph, time.date().isoformat()
        self._place = place = daily_place(graph)
        settings = place.settings if place else DailySettings()
        # Without a format, the day's own name rules out locales with other digits.
        form = settings.format or ISO_DAY
        names = sample_names(graph, place) if place and settings.format else [self._day]
        locale = date_locale(languages, form, names)
        name = without_suffix(inner_path(name or formatted(form, time, locale)) or "")
        self.name = self._day if any(map(name_fault, name.split("/"))) else name
        if place and NewFilePlaces(graph).is_shared(
            place.source, posixpath.join(place.folder, self.name + SUFFIX)
        ):
            self.name = self._day
        if settings.is_periodic:
            self._values = TemplateValues(
                self.name, time, locale, form, is_periodic=True
            )
        else:
            self._values = TemplateValues(posixpath.basename(self.name), time, locale)

    def find(self) -> Node | None:
        if (place := self._place) is None:
            return self._graph.read_store(partial(read_note_of, day=self._day))
        item = posixpath.join(place.folder, self.name + SUFFIX)
        if found := _note_at(self._graph, place.source, item):
            return found
        # It may have been made before there was a vault.
        key = free_key(_WITHOUT_FILE, self._day, lambda _: True)
        node = visible_node(self._graph, key)
        return node if node and origin_of(node) is None else None

    def filled_template(self, text_of: Callable[[Node], str]) -> str:
        """Return the filled template; `text_of` returns the whole text of a note."""
        template = daily_template(self._graph, self._place)
        return self._values.filled(text_of(template) if template else "")

    def creating(
        self, given: GivenNote, synced: Container[str], scope: NodeScope
    ) -> tuple[NodeKey, Sequence[Executable]]:
        """Return the note's key and the commands that create it, unless `scope` refuses
        them.

        `synced` names the sources that have a notes folder on this device.
        """
        origin, network = self.origin(synced), scope.usual_network
        is_taken = origin and _note_at(self._graph, origin.source, origin.item)
        if is_taken or not scope.includes(NOTE_TYPE, network, with_origin({}, origin)):
            raise scope.refusal()
        at = origin or Origin(_WITHOUT_FILE, self._day + SUFFIX)
        # The key follows from the day, so devices that are apart make the same note.
        is_free = partial(_is_free, self._graph)
        key = free_key(at.source, at.item[: -len(SUFFIX)], is_free)
        commands = given.creating(self._graph, key, f"{at.source}/{at.item}", network)
        return key, commands if origin else commands[:-1]

    def origin(self, synced: Container[str]) -> Origin | None:
        """Return the source and path for the daily note's file, None for no file.
        Without a configured folder, it goes beside the last note if that is `synced`.
        """
        if place := self._place:
            return Origin(
                place.source, posixpath.join(place.folder, self.name + SUFFIX)
            )
        last = self._graph.read_store(read_last_note)
        origin = None if last is None else origin_of(last)
        if origin is None or origin.source not in synced:
            return None
        folder = posixpath.dirname(origin.item)
        return Origin(origin.source, posixpath.join(folder, self._day + SUFFIX))


def _note_at(
    graph: GraphView, source: str, item: str, *, anywhere: bool = False
) -> Node | None:
    """Return the note at the path `item`; with `anywhere`, also one of that name in any
    folder.
    """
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
    """Return the note that was moved or renamed away from the path `item`."""
    tag = item_tag(item)
    moved = graph.read_store(
        lambda store: [
            node
            for node in read_source_nodes(store, source)
            if tag in former_items(node.metadata)
        ]
    )
    return min(moved, key=lambda each: each.key, default=None)


def _is_free(graph: GraphView, key: NodeKey) -> bool:
    """Whether a key can be used without overwriting any content, even in the trash."""
    node = any_node(graph, key)
    return node is None or (node.type == "placeholder" and not node.has_body)
