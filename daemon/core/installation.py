"""Knows how this program was installed, to give commands that fit this installation.

Rule: no command names the project without its address. A registry has no package of
ours, or a stranger's.
"""

import json
import sys
import sysconfig
from importlib.metadata import distribution
from pathlib import Path
from typing import Final
from urllib.parse import unquote, urlsplit

from fractality_client import platform

_TARGETS: Final = {"mcp": "assistants", "relay": "postgresql", "meaning": "meaning"}
"""The targets of make that install the extras."""


def program_path() -> Path:
    """Return where the command `fractality` is."""
    started = Path(sys.argv[0])
    name = f"fractality{sysconfig.get_config_var('EXE')}"
    if started.name in {"fractality", name} and started.with_name(name).is_file():
        return started.with_name(name).absolute()
    return Path(sysconfig.get_path("scripts"), name)


def install_command(extra: str = "") -> str:
    """Return the command that installs this program again, with an extra if named."""
    origin = json.loads(distribution("fractality").read_text("direct_url.json") or "{}")
    address = origin.get("url", "ADDRESS")
    if origin.get("dir_info", {}).get("editable"):
        folder = platform.quote(unquote(urlsplit(address).path))
        return f"make -C {folder} {_TARGETS.get(extra, 'install')}"
    if source := origin.get("vcs_info"):
        address = f"{source['vcs']}+{address}"
        if revision := source.get("requested_revision"):
            address += f"@{revision}"
    wanted = platform.quote(f"fractality{extra and f'[{extra}]'} @ {address}")
    if Path(sys.prefix, "uv-receipt.toml").exists():
        return f"uv tool install --reinstall {wanted}"
    if Path(sys.prefix, "pipx_metadata.json").exists():
        return f"pipx install --force --pip-args=--no-cache-dir {wanted}"
    again = "" if extra else " --force-reinstall --no-cache-dir"
    return f"{platform.quote(sys.executable)} -m pip install{again} {wanted}"
