"""The entry of the menu runs the command, whatever the home is called."""

import re
from pathlib import Path

import pytest

from daemon.services.menu_entry import MENU_ENTRY, write_menu_entry


@pytest.mark.parametrize("name", ["home", "my home", 'a"b', "50%", "$HOME`id`", "a\\b"])
def test_the_entry_opens_the_home(tmp_path: Path, name: str) -> None:
    """Read by the rules of the format, the arguments are those that were meant."""
    write_menu_entry(tmp_path / "menu", Path("/opt/fractality"), Path("/x", name))

    entry = (tmp_path / "menu" / MENU_ENTRY).read_text()
    value = re.findall(r"^Exec=(.*)$", entry, re.MULTILINE)[0]
    # First the escapes of strings, then the codes with %, then the quoted arguments.
    value = value.replace("\\\\", "\\").replace("%%", "%")
    quoted = re.findall(r'"((?:\\.|[^"\\])*)"', value)
    read = [re.sub(r"\\(.)", r"\1", argument) for argument in quoted]
    assert read == ["/opt/fractality", "--home", f"/x/{name}", "open"]
