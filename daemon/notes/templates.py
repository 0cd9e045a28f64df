"""Finds the notes that can be inserted into others as templates."""

from functools import partial
from typing import Final

import msgspec

from crdt.read_model.graph_view import GraphView
from crdt.read_model.origins import read_files
from daemon.formats.markdown.note_names import folded
from daemon.formats.markdown.notes import SUFFIX
from daemon.notes.moving.obsidian import VaultSettings
from daemon.notes.moving.places import NewFilePlaces, known_sources

USUAL_FOLDER: Final = "Templates"


class Templates(msgspec.Struct, frozen=True):
    """The templates of all vaults."""

    keys_by_name: list[tuple[str, str]]
    """A name is the path in the folder of templates, without `.md`."""
    settings: VaultSettings
    """Those of the first vault that says something about templates."""


def find_templates(graph: GraphView) -> Templates:
    """Return the notes in each vault's folder of templates, sorted by name."""
    places = NewFilePlaces(graph)
    vaults = {source: places.vault(source) for source in known_sources(graph)}
    found = [
        (name, str(key))
        for source, settings in vaults.items()
        for path, key in graph.read_store(partial(read_files, prefix=f"{source}/"))
        if (name := template_name(path.partition("/")[2], settings.templates))
    ]
    telling = (
        each
        for each in vaults.values()
        if each.templates or each.date_format or each.time_format
    )
    found.sort(key=lambda each: (folded(each[0]), each[1]))
    return Templates(found, next(telling, VaultSettings()))


def template_name(item: str, folder: str) -> str | None:
    """Return the name of a file as a template, None if it is none.

    Without `folder`, any folder named Templates has them.
    """
    parts = item.removesuffix(SUFFIX).split("/")
    above = [folded(each) for each in parts[:-1]]
    wanted = [folded(each) for each in (folder or USUAL_FOLDER).split("/")]
    for start in range(1 if folder else len(above)):
        if item.endswith(SUFFIX) and above[start : start + len(wanted)] == wanted:
            return "/".join(parts[start + len(wanted) :])
    return None
