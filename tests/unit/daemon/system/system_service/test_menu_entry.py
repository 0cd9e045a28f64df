"""The entry of the menu runs the command, whatever the home is called."""

import re
from pathlib import Path

import pytest

from daemon.system.system_service.menu_entry import menu_entry

pytestmark = pytest.mark.posix("paths and sockets of Linux")


@pytest.mark.parametrize("name", ["home", "my home", 'a"b', "50%", "$HOME`id`", "a\\b"])
def test_the_entry_opens_the_home(name: str) -> None:
    """Read by the rules of the format, the arguments are those that were meant."""
    entry = menu_entry(Path("/opt/fractality"), Path("/x", name))

    value = re.findall(r"^Exec=(.*)$", entry, re.MULTILINE)[0]
    # First the escapes of strings, then the codes with %, then the quoted arguments.
    value = value.replace("\\\\", "\\").replace("%%", "%")
    quoted = re.findall(r'"((?:\\.|[^"\\])*)"', value)
    read = [re.sub(r"\\(.)", r"\1", argument) for argument in quoted]
    assert read == ["/opt/fractality", "--home", f"/x/{name}", "open", "--start"]
