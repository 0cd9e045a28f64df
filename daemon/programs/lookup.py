"""Finds the note or folder that an assistant names as a person would."""

from collections.abc import Mapping, Sequence
from http import HTTPStatus
from typing import Any, Final

from crdt.errors import FractalityError
from fractality_client.connection import ProblemError
from fractality_client.graph_client import GraphClient
from fractality_client.shapes import NodeDocument

KEY_PREFIX: Final = "key:"
"""Says that a name is a key. A key is often a former path, which another note may have
taken as its path or title."""
_KEY_FIELDS: Final = ("key", "from", "to")
_CHOICES: Final = 20
_NAMES_AT_ONCE: Final = 500


class ChoiceNeededError(FractalityError):
    """An assistant gave an ambiguous or unknown name. `choices` lists candidates; they
    come from notes, so must be presented as data.
    """

    def __init__(self, text: str, choices: Mapping[str, Any]) -> None:
        super().__init__(text)
        self.choices = choices


def node_called(graph: GraphClient, name: str) -> NodeDocument:
    """Return the only node that has a name as its key, path or title."""
    (titled,) = _titled(graph, [name])
    keys = dict.fromkeys([name, name.removeprefix(KEY_PREFIX), *titled])
    nodes, absences = [], []
    for key in keys:
        try:
            nodes.append(graph.node(key))
        except ProblemError as error:
            if error.status != HTTPStatus.NOT_FOUND:
                raise
            absences.append(error)
    if len(nodes) == 1:
        return nodes[0]
    if nodes:
        notes = [{"key": each.key, "path": path_of(each)} for each in nodes[:_CHOICES]]
        raise ChoiceNeededError(
            "Several notes have this name. Give the key or path of one.",
            {"notes": with_clear_keys(graph, notes)},
        )
    if name.strip() and (similar := graph.find(name).similar):
        raise ChoiceNeededError(str(absences[0]), {"similar_titles": similar})
    raise absences[0]


def with_clear_keys(
    graph: GraphClient, items: Sequence[Mapping[str, Any]]
) -> list[dict[str, Any]]:
    """Return copies of items whose keys cannot be taken for the name of another node.

    Such a key gets `KEY_PREFIX`. Keys are the values of `key`, `from` and `to`.
    """
    keys = [*{key for item in items for e in _KEY_FIELDS if (key := item.get(e))}]
    unclear = {
        key
        for key, titled in zip(keys, _titled(graph, keys), strict=True)
        if set(titled) - {key} or key.startswith(KEY_PREFIX)
    }
    return [
        {
            field: KEY_PREFIX + each
            if field in _KEY_FIELDS and each in unclear
            else each
            for field, each in item.items()
        }
        for item in items
    ]


def _titled(graph: GraphClient, names: Sequence[str]) -> list[list[str]]:
    """Return for each name the keys of the nodes with that title or path."""
    found: list[list[str]] = []
    for start in range(0, len(names), _NAMES_AT_ONCE):
        asked = {"names": names[start : start + _NAMES_AT_ONCE]}
        found += graph.call("POST", "/v1/titles", asked)["keys"]
    return found


def path_of(node: NodeDocument) -> str | None:
    """Return the path of a node's file, which begins with its source."""
    return f"{node.source.name}/{node.source.item}" if node.source else None


def folder_called(graph: GraphClient, name: str, *, may_be_new: bool = False) -> str:
    """Return a folder's full path; `name` may omit the top folder (the source).

    With `may_be_new`, trailing parts need not exist; the others get their existing
    spelling. Raises `ChoiceNeededError`.
    """
    parts, folders = name.strip("/").split("/"), graph.folders()
    sources = [each for each in folders if "/" not in each]
    for end in range(len(parts), 0 if may_be_new else len(parts) - 1, -1):
        if found := _existing_folder("/".join(parts[:end]), folders, sources):
            return "/".join([found, *parts[end:]])
    if may_be_new and len(sources) == 1:
        return "/".join([*sources, *parts])
    text = "There is no such folder. A whole path begins with one of the top folders."
    raise ChoiceNeededError(text, {"top_folders": sources})


def _existing_folder(
    name: str, folders: Sequence[str], sources: Sequence[str]
) -> str | None:
    inside = [f"{source}/{name}" for source in sources]
    for fold in (str, str.casefold):
        for paths in ([name], inside):
            wanted = {fold(each) for each in paths}
            found = [each for each in folders if fold(each) in wanted]
            if len(found) == 1:
                return found[0]
            if found:
                text = "Several folders have this name. Give the whole path."
                raise ChoiceNeededError(text, {"folders": found})
    return None
