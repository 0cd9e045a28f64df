"""A public name means one thing, so that whoever searches for it finds that thing."""

import ast
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Final

REPOSITORY: Final = Path(__file__).parents[2]
SYNC_ROOMS: Final = {"transport.space_sync", "transport.circle_sync"}
"""Both have the same parts on purpose, and call them by the same names."""
NAMED_BY_THE_API: Final = "daemon.api"
"""Its classes are named for the readers of the OpenAPI document."""


def types_of(path: Path) -> Iterator[str]:
    """Yield the names of the public classes and type aliases that a file defines."""
    for node in ast.parse(path.read_bytes()).body:
        match node:
            case ast.ClassDef(name=name):
                pass
            case ast.TypeAlias(name=ast.Name(id=name)):
                pass
            case _:
                continue
        if not name.startswith("_"):
            yield name


def test_a_public_type_has_a_name_of_its_own() -> None:
    """No two rooms give one name to two classes or type aliases."""
    places = defaultdict[str, list[str]](list)
    for package in ("consensus", "crdt", "daemon", "relay", "transport"):
        for path in (REPOSITORY / package).rglob("*.py"):
            room = ".".join(path.relative_to(REPOSITORY).parent.parts)
            if not room.startswith(NAMED_BY_THE_API):
                for name in types_of(path):
                    places[name].append(room)

    shared = {
        name: rooms
        for name, rooms in places.items()
        if len(rooms) > 1 and (set(rooms) != SYNC_ROOMS or len(rooms) > 2)
    }
    assert shared == {}
