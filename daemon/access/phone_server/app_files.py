"""Exports the phone app's files, and checks the web host that serves them."""

import io
import shutil
import sys
import zipfile
from contextlib import suppress
from pathlib import Path
from typing import Final
from urllib.parse import urlsplit

import daemon
from crdt.errors import ConflictError, InvalidError
from fractality_client.messages import Message

SITE: Final = Path(daemon.__file__).with_name("page") / "site"
_APP: Final = SITE / "phone"
ADDRESS_FILE: Final = "phone-app.txt"
_MANIFEST: Final = "manifest.json"
_ASK_SECONDS: Final = 10
_MANIFEST_BYTES: Final = 4096


def app_files() -> dict[str, Path]:
    """Return the phone app's files by path on a host, or raise `ConflictError`."""
    if not (_APP / _MANIFEST).is_file():
        message = Message(
            "phone.app_not_built",
            "This installation has no app for phones: the web app was not built.",
        )
        raise ConflictError(message)
    files = (each for each in _APP.rglob("*") if each.is_file())
    return {each.relative_to(_APP).as_posix(): each for each in files}


def write_app(folder: Path) -> None:
    """Copy the phone app into a folder that is new, empty, or has an earlier copy."""
    files, manifest = app_files(), folder / _MANIFEST
    is_ours = manifest.is_file() and _is_ours(manifest.read_bytes())
    if not is_ours and any(not each.name.startswith(".") for each in folder.glob("*")):
        raise InvalidError(
            "folder",
            Message(
                "phone.folder_not_empty",
                "it has other files; name a new or an empty one",
            ),
        )
    (folder / "files").mkdir(parents=True, exist_ok=True)
    for name, path in files.items():
        shutil.copyfile(path, folder / name)


def zipped_app() -> bytes:
    """Return the phone app as a ZIP file, or raise `ConflictError`."""
    with zipfile.ZipFile(zipped := io.BytesIO(), "w", zipfile.ZIP_DEFLATED) as archive:
        for name, path in sorted(app_files().items()):
            archive.writestr(name, path.read_bytes())
    return zipped.getvalue()


def packaged_address() -> str | None:
    """Return the app's address that the builder of this package has named, if any."""
    with suppress(OSError, ValueError, InvalidError):
        return app_address(Path(sys.prefix, ADDRESS_FILE).read_text("utf-8"))
    return None


def app_address(text: str, field: str = "app") -> str:
    """Return the address of a host with a slash at its end, or raise `InvalidError`."""
    address = text.strip().removesuffix("index.html").rstrip("/") + "/"
    try:
        parts = urlsplit(address)
        is_host = parts.scheme == "https" and parts.hostname and parts.port != 0
    except ValueError:
        is_host = False
    if not is_host or not all(
        "!" <= each <= "~" and each not in "?#@" for each in address
    ):
        raise InvalidError(
            field,
            Message(
                "phone.invalid_app_address",
                "must be an address like https://notes.example.org/",
            ),
        )
    return address


def check_host(address: str) -> None:
    """Raise `ConflictError` unless `address` serves the phone app. This blocks."""
    from http.client import HTTPException
    from urllib.request import urlopen

    from fractality_client.platform.tls import client_context

    try:
        with urlopen(  # noqa: S310  # it is https
            address + _MANIFEST, timeout=_ASK_SECONDS, context=client_context()
        ) as answer:
            is_there = _is_ours(answer.read(_MANIFEST_BYTES))
    except OSError, HTTPException, ValueError:
        is_there = False
    if not is_there:
        message = Message(
            "phone.app_not_found",
            "The app is not at this address, or this device does not trust its"
            " certificate. Nothing was changed. Put the app's files there first.",
        )
        raise ConflictError(message)


def _is_ours(manifest: bytes) -> bool:
    return b'"name": "Fractality"' in manifest
