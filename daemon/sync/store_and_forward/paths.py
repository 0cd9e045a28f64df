"""Distinguishes folder paths from network addresses in a person's input.

Rule: this file imports nothing heavy, for the command line begins with it.
"""

import os
from pathlib import Path


def as_folder(place: str) -> Path | None:
    """Return the absolute path if `place` is a folder, None if it is an address.

    An address is a URL or `host:port`; everything else with a slash is a folder.
    """
    if "://" in place:
        return None
    path = Path(place).expanduser()
    has_slash = "/" in place or os.sep in place
    is_path = place.startswith(("~", ".")) or has_slash or path.is_dir()
    return path.absolute() if is_path else None
