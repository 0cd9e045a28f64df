"""Imports aiortc and aioice without their unused audio, video and mDNS parts.

These would take 19 MB and more than half of the import time. aiortc's `__init__`
imports them all, so stub modules replace them during the import.
"""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from importlib import import_module
from importlib.metadata import version
from importlib.util import find_spec
from types import ModuleType
from typing import Final

_KNOWN: Final = {"aiortc": "1.19.0", "aioice": "0.17.3"}


def has_known_versions() -> bool:
    """Whether the installed libraries have the versions that this package supports."""
    return all(version(name) == number for name, number in _KNOWN.items())


@contextmanager
def lean_libraries() -> Iterator[None]:
    """Let imports in this context load only the parts of the libraries that they name.

    Later imports elsewhere get the whole libraries, as if this had not been.
    """
    if _KNOWN.keys() & sys.modules.keys() or not has_known_versions():
        yield
        return
    stubs = _stubs()
    sys.modules.update(stubs)
    try:
        import_module("aiortc.rtcdatachannel")  # first: it is in an import cycle
        yield
    finally:
        for name in stubs:
            del sys.modules[name]


def _stubs() -> dict[str, ModuleType]:
    """Return the stub modules by name."""
    package = ModuleType("aiortc")
    package.__spec__ = spec = find_spec("aiortc")
    package.__path__ = list((spec and spec.submodule_search_locations) or ())
    sound, names = ModuleType("av"), ModuleType("aioice.mdns")
    vars(sound)["AudioFrame"] = object  # only annotations name them
    vars(names)["MDnsProtocol"] = object
    # The candidates of our descriptions have addresses, never names.
    vars(names)["is_mdns_hostname"] = lambda _host: False
    return {each.__name__: each for each in (package, sound, names)}
