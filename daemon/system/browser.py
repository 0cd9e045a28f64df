"""Opens an address in the person's browser without showing it to others.

Other users of the machine can read the arguments of every command. So the browser is
given a file that only the person can read, and the file leads to the address.
"""

import html
import os
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from crdt.store.private_files import write_private
from fractality_client import platform

_PAGE: Final = """\
<!doctype html>
<meta charset="utf-8">
<meta name="referrer" content="no-referrer">
<meta http-equiv="refresh" content="0; url={address}">
<title>Fractality</title>
"""


def open_address(
    address: str, file: Path, environment: Mapping[str, str] = os.environ
) -> bool:
    """Open `address` by way of `file`; return whether a browser was started.

    Without a graphical session none is started, and no file is written.
    """
    opener = platform.file_opener(environment)
    if opener is None:
        return False
    write_private(file, _PAGE.format(address=html.escape(address)).encode())
    return opener(file)
