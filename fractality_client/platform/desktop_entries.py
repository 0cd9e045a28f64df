"""Linux only: finds the command of the default browser in its desktop entry."""

import configparser
import os
import re
import shlex
import subprocess
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Final

HTTP: Final = "x-scheme-handler/http"
_FIELD_CODE: Final = re.compile(r"%[a-zA-Z]")
_FILE_CODE: Final = re.compile(r"%[fFuU]")


def default_entry(mime_type: str, environment: Mapping[str, str]) -> str:
    """Return the id of the desktop entry that opens a type; empty if there is none."""
    with suppress(OSError, subprocess.SubprocessError):
        query = ["xdg-mime", "query", "default", mime_type]
        found = subprocess.check_output(  # noqa: S603  # the system's own
            query, env=environment, stderr=subprocess.DEVNULL, timeout=5
        )
        return os.fsdecode(found).strip()
    return ""


def browser_command(environment: Mapping[str, str]) -> list[str] | None:
    """Return the browser's command with `%u` for an address; None if it is unknown, or
    if the browser opens HTML files anyway.
    """
    entry = default_entry(HTTP, environment)
    if not entry or entry == default_entry("text/html", environment):
        return None
    own = Path(environment.get("HOME", "/"), ".local/share")
    others = environment.get("XDG_DATA_DIRS") or "/usr/local/share:/usr/share"
    for folder in environment.get("XDG_DATA_HOME") or own, *others.split(":"):
        fields = configparser.ConfigParser(interpolation=None, strict=False)
        with suppress(configparser.Error, KeyError, ValueError):
            fields.read(Path(folder, "applications", entry), encoding="utf-8")
            return _command(fields["Desktop Entry"]["Exec"])
    return None


def _command(line: str) -> list[str]:
    words = [_FILE_CODE.sub("%u", each) for each in shlex.split(line)]
    kept = [each for each in words if each == "%u" or not _FIELD_CODE.fullmatch(each)]
    return kept if any("%u" in each for each in kept) else [*kept, "%u"]
