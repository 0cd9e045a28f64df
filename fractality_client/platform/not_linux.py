"""Fallbacks for the features that macOS and Windows lack; `linux` documents them."""

import os
from collections.abc import Callable, Collection
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    import socket

REUSES_INODES: Final[bool] = False
WATCHES_TREES: Final[bool] = True


def mount_watch() -> AbstractContextManager[Callable[[], bool]]:
    return nullcontext(lambda: False)


def mounts_among(root: str, folders: Collection[str]) -> set[str]:
    return {each for each in folders if os.path.ismount(os.path.join(root, each))}


def needs_polling(folder: Path) -> bool:
    return False


def share_heap() -> None:
    pass


def return_free_memory() -> None:
    pass


def address_news() -> socket.socket | None:
    return None


def interface_state(name: str) -> tuple[bool, bool]:
    return True, False


def keep_to_interface(hearing: socket.socket, name: str) -> None:
    pass


def routed_interfaces() -> list[str]:
    return []
