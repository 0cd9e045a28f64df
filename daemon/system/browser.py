"""Opens an address in the person's browser without showing it to others.

Other users of the machine can read the arguments of every command. So the browser is
given a file that only the person can read, and the file leads to the address.
"""

import html
import os
import time
from collections.abc import Mapping
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import Final

from crdt.errors import StoreError
from crdt.store.private_files import write_private
from fractality_client import platform
from fractality_client.platform.desktop_entries import HTTP, default_entry

_PAGE: Final = """\
<!doctype html>
<meta charset="utf-8">
<meta name="referrer" content="no-referrer">
<meta http-equiv="refresh" content="0; url={address}">
<title>Fractality</title>
"""
_FAILURE: Final = """\
<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<title>Fractality</title>
<main style="font: 1.1rem/1.5 system-ui;
  max-width: 36em; margin: 15vh auto; padding: 1em; overflow-wrap: anywhere">
<h1>Fractality could not start</h1>
<p>{cause}</p>
<p>Once that is resolved, open Fractality again.</p>
<details>
<summary>Restore a backup instead</summary>
<p>If your data is damaged, rename the folder <code>{home}</code> in your file manager,
and keep it. Then open Fractality, and choose <i>Restore a backup</i>.</p>
</details>
</main>
"""
_CODE_SECONDS: Final = 60


def open_address(
    address: str, file: Path, environment: Mapping[str, str] = os.environ
) -> bool:
    """Open `address` by way of `file`; return whether a browser was started.

    Without a graphical session none is started, and no file is written.
    """
    page = _PAGE.format(address=html.escape(address))
    return _show(page, _readable_place(file, environment), environment)


def open_address_once(address: str, file: Path) -> bool:
    """Do as `open_address`, but overwrite no file whose sign-in code is still valid.

    After a double click, two tabs would read the same code, which ends its session.
    """
    file = first = _readable_place(file, os.environ)
    numbers = count(2)
    while file.exists() and time.time() - file.stat().st_mtime < _CODE_SECONDS:
        file = first.with_stem(f"{first.stem}-{next(numbers)}")
    return open_address(address, file)


def show_failure(cause: str, home: Path) -> None:
    """Show in the browser why the daemon did not start, if there is a desktop."""
    import tempfile

    page = _FAILURE.format(cause=html.escape(cause), home=html.escape(str(home)))
    name = "failure.html"
    try:
        _show(page, _readable_place(home / name, os.environ), os.environ)
    except StoreError:  # the home is full or not writable
        with suppress(StoreError, OSError):
            _show(page, Path(tempfile.mkdtemp(), name), os.environ)


def _show(page: str, file: Path, environment: Mapping[str, str]) -> bool:
    opener = platform.file_opener(environment)
    if opener is None:
        return False
    write_private(file, page.encode(errors="replace"), is_flushed=False)
    return opener(file)


def _readable_place(file: Path, environment: Mapping[str, str]) -> Path:
    """Return `file`, or a place for a browser that is a snap: it reads no dotfiles."""
    snaps = Path(environment.get("HOME", "/"), "snap")
    with suppress(OSError):
        if snaps.is_dir():
            entry = default_entry(HTTP, environment)
            name, is_snap, _ = entry.partition("_")  # SNAP_APP.desktop
            if is_snap and (folder := snaps / name / "common").is_dir():
                return folder / file.name
    return file
