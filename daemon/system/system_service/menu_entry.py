"""The entry for the page in the applications menu of a Linux desktop.

Specification: freedesktop.org, Desktop Entry Specification 1.5, "The Exec key".
"""

import re
from pathlib import Path
from typing import Final

MENU_ENTRY: Final = "fractality.desktop"
_ENTRY: Final = """\
[Desktop Entry]
Type=Application
Name=Fractality
Comment=Your notes, on your own devices
Exec={command}
Categories=Office;
"""
_TO_QUOTE: Final = re.compile(r'(["`$\\])')


def menu_entry(program: Path, home: Path) -> str:
    """Return the entry that opens the page of `home` in the browser."""
    command = [str(program), "--home", str(home), "open"]
    return _ENTRY.format(command=" ".join(map(_quoted, command)))


def _quoted(argument: str) -> str:
    """Return an argument in quotes, with the two rounds of escapes of the format."""
    quoted = _TO_QUOTE.sub(r"\\\1", argument).replace("\\", "\\\\")
    return f'"{quoted}"'.replace("%", "%%")
