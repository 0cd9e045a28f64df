"""Lists the spaces of a home, and finds one by its name or id."""

import re
from collections.abc import Sequence
from pathlib import Path
from typing import Final
from unicodedata import normalize

import msgspec

from fractality_client.connection import ANSWER_SECONDS, connect
from fractality_client.errors import RefusedError

_ID: Final = re.compile(r"[a-z2-7]{26}")


class ListedSpace(msgspec.Struct, frozen=True):
    """A space of which this device has a copy."""

    id: str
    name: str
    personal: bool = False
    role: str | None = None
    """In a shared space: `admin`, `writer`, `reader` or `removed`."""
    closed: str | None = None
    """Why the daemon could not open it."""


class UnknownSpaceError(RefusedError):
    """No space has this name or id."""


class AmbiguousSpaceError(RefusedError):
    """Several spaces have this name."""


def spaces_of_home(home: Path, seconds: float = ANSWER_SECONDS) -> list[ListedSpace]:
    """Ask the daemon for all spaces, with the home's own token."""
    found = connect(home, seconds).get("/v1/spaces")["items"]
    return msgspec.convert(found, list[ListedSpace])


def chosen_space(spaces: Sequence[ListedSpace], text: str) -> ListedSpace:
    """Return the space with this id or name.

    Other people choose names, so an id comes first, and equal names are an error.
    """
    found = [each for each in spaces if each.id == text]
    name = normalize("NFC", text)
    found = found or [each for each in spaces if normalize("NFC", each.name) == name]
    if not found:
        message = f"There is no space {text!r}. 'fractality space list' shows them."
        raise UnknownSpaceError(message)
    if len(found) > 1:
        ids = ", ".join(each.id for each in found)
        message = f"Several spaces are named {text!r}. Use an id instead: {ids}."
        raise AmbiguousSpaceError(message)
    return found[0]


def shared_space_id(
    home: Path, text: str | None, seconds: float = ANSWER_SECONDS
) -> str | None:
    """Return the id of the space with this name or id, None for the personal one.

    The id of a shared space needs no daemon. Raises the errors of `chosen_space` and
    of `connect`.
    """
    if text is None or (_ID.fullmatch(text) and folder_of_space(home, text).is_dir()):
        return text
    found = chosen_space(spaces_of_home(home, seconds), text)
    return None if found.personal else found.id


def folder_of_space(home: Path, space: str | None) -> Path:
    """Return the folder of a shared space by its id; for None, the home itself."""
    return home if space is None else home / "spaces" / space
