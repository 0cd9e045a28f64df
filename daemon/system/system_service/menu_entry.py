"""Desktop entries for Linux, and the icon of the menu entry on each system.

Specification: freedesktop.org, Desktop Entry Specification 1.5, "The Exec key".
"""

import re
import struct
from pathlib import Path
from typing import Final

MENU_ENTRY: Final = "fractality.desktop"
_ENTRY: Final = """\
[Desktop Entry]
Type=Application
Name=Fractality
Comment=Your notes, on your own devices
Exec={command}
TryExec={program}
Icon={icon}
Categories=Office;
"""
_ICON: Final = Path(__file__).parents[2] / "page" / "site" / "phone" / "icon.png"
"""It has 512 by 512 pixels, and is absent until the web app is built."""
_TO_QUOTE: Final = re.compile(r'(["`$\\])')


def menu_entry(program: Path, home: Path) -> str:
    """Return the entry that opens the page of `home` in the browser."""
    return desktop_entry(program, home, "open", "--start")


def desktop_entry(program: Path, home: Path, *words: str) -> str:
    """Return an entry that runs a command; it is ignored once `program` is gone."""
    return _ENTRY.format(
        command=exec_line(str(program), "--home", str(home), *words),
        program=str(program).replace("\\", "\\\\"),
        icon=str(_ICON).replace("\\", "\\\\"),
    )


def exec_line(*arguments: str) -> str:
    """Quote arguments for the `Exec` key of a desktop entry."""
    return " ".join(map(_quoted, arguments))


def set_icon(file: Path, *, is_there: bool) -> None:
    """Write or remove the icon as an .icns or .ico file. Both formats wrap a PNG."""
    file.unlink(missing_ok=True)
    if not (is_there and _ICON.exists()):
        return
    png = _ICON.read_bytes()
    if file.suffix == ".icns":
        header = struct.pack(">4sI4sI", b"icns", len(png) + 16, b"ic09", len(png) + 8)
    else:
        header = struct.pack("<3H4x2H2I", 0, 1, 1, 1, 32, len(png), 22)
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(header + png)


def _quoted(argument: str) -> str:
    """Return an argument in quotes, with the two rounds of escapes of the format."""
    quoted = _TO_QUOTE.sub(r"\\\1", argument).replace("\\", "\\\\")
    return f'"{quoted}"'.replace("%", "%%")
