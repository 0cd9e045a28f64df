"""The home of the machine's service, when root works in it.

The service has an account of its own, and systemd gives it the key of the store.
Specification: systemd-creds(1), and `LoadCredentialEncrypted=` in systemd.exec(5).
"""

import os
from pathlib import Path
from typing import Final

from crdt.errors import KeyUnavailableError
from fractality_client import platform

SYSTEM_HOME: Final = Path("/var/lib/fractality")
_CREDENTIAL: Final = Path("/etc/credstore.encrypted/fractality-store-key")
_RUNNING_SYSTEMD: Final = Path("/run/systemd/system")


def give_back(home: Path) -> None:
    """If run as root in the system service's home, chown its files to the service."""
    if home == SYSTEM_HOME and platform.user_id() == 0 and home.exists():
        platform.give_to_owner(home.resolve())


def read_credential(home: Path) -> bytes | None:
    """Return the key of the machine's home; None for other homes and other accounts.

    Raises `KeyUnavailableError` if systemd cannot decrypt it.
    """
    if home != SYSTEM_HOME or not os.access(_CREDENTIAL, os.R_OK):
        return None
    return _credentials("decrypt", str(_CREDENTIAL), "-")


def provide_credential(home: Path, new_key: bytes) -> bool:
    """Make `new_key` the credential unless there is one; False if `home` can have none.

    Raises `KeyUnavailableError` if systemd cannot encrypt it.
    """
    import shutil

    from crdt.store.private_files import write_private

    if home != SYSTEM_HOME or not os.access("/etc", os.W_OK):
        return False
    # In a container, /etc may be gone while the home stays.
    if not _RUNNING_SYSTEMD.is_dir() or shutil.which("systemd-creds") is None:
        return False
    if not _CREDENTIAL.exists():
        encrypted = _credentials("encrypt", "-", "-", given=new_key)
        _CREDENTIAL.parent.mkdir(mode=0o700, exist_ok=True)
        platform.flush_path(_CREDENTIAL.parent.parent)
        write_private(_CREDENTIAL, encrypted)
    return True


def _credentials(*arguments: str, given: bytes = b"") -> bytes:
    import subprocess  # each command loads this file, and few need that

    command = ["systemd-creds", f"--name={_CREDENTIAL.name}", *arguments]
    ended = subprocess.run(command, input=given, capture_output=True, check=False)  # noqa: S603  # our own words
    if ended.returncode != 0:
        raise KeyUnavailableError(
            f"systemd cannot {arguments[0]} {_CREDENTIAL}:"
            f" {ended.stderr.decode(errors='replace').strip()} A new home can do"
            " without it: add --key-file."
        )
    return ended.stdout
