"""Reads the token of a program from the home, where the daemon has put it."""

import re
from pathlib import Path
from typing import Final

from fractality_client import platform
from fractality_client.errors import InvalidError, KeyUnavailableError
from fractality_client.spaces import folder_of_space

_NAME: Final = re.compile(r"[a-z0-9][a-z0-9-]{0,31}")
_TOKEN: Final = re.compile(rb"[A-Za-z0-9_-]{43}")
_MAX_BYTES: Final = 4096


def read_program_token(home: Path, name: str, space: str | None = None) -> str:
    """Return the token of a program; `space` is the id of a shared space.

    Raises `KeyUnavailableError` if it is absent or damaged, or if others can read it,
    and `InvalidError` if no program can have this name.
    """
    if _NAME.fullmatch(name) is None:
        detail = "must have lower-case letters, digits and '-' only, at most 32"
        raise InvalidError("name", detail)
    folder = folder_of_space(home, space)
    path = folder / "programs" / name
    try:
        with path.open("rb") as file:
            # The rights of the open file, so that nobody can swap it after the check.
            is_private = platform.is_private(file.fileno())
            token = file.read(_MAX_BYTES).strip()
    except FileNotFoundError:
        option = "" if space is None else f" --space {space}"
        message = (
            f"There is no token for the program '{name}' in {folder}. Give it access in"
            f" the page, or by 'fractality programs add {name}{option}'. If 'fractality"
            f" programs list{option}' shows it already, take its access away first."
        )
        raise KeyUnavailableError(message) from None
    except OSError as error:
        raise KeyUnavailableError(f"{path} cannot be read: {error.strerror}.") from None
    if not is_private:
        remedy = platform.COMMANDS["close file"].format(platform.quote(str(path)))
        message = f"{path} can be read by others, so it is not used: run  {remedy}"
        raise KeyUnavailableError(message)
    if _TOKEN.fullmatch(token) is None:
        message = f"{path} is damaged: it does not contain a whole token."
        raise KeyUnavailableError(message)
    return token.decode()
