"""Adds the page to the applications menu of the desktop.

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
Comment=Your thoughts, on your own devices
Exec={command}
Categories=Office;
"""
_TO_QUOTE: Final = re.compile(r'(["`$\\])')


def write_menu_entry(folder: Path, program: Path, home: Path) -> None:
    """Write the entry that opens the page of `home` in the browser."""
    folder.mkdir(parents=True, exist_ok=True)
    command = [str(program), "--home", str(home), "open"]
    text = _ENTRY.format(command=" ".join(map(_quoted, command)))
    (folder / MENU_ENTRY).write_text(text)


def remove_menu_entry(folder: Path) -> None:
    """Remove the entry, if there is one."""
    (folder / MENU_ENTRY).unlink(missing_ok=True)


def _quoted(argument: str) -> str:
    """Return an argument in quotes, with the two rounds of escapes of the format."""
    quoted = _TO_QUOTE.sub(r"\\\1", argument).replace("\\", "\\\\")
    return f'"{quoted}"'.replace("%", "%%")
