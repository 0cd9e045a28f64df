"""Chooses and unpacks files to import, for clients without the program's code."""

import asyncio
import io
import zipfile
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Annotated, Final

import msgspec
from aiohttp import web

from crdt.errors import InvalidError, RefusedError
from daemon.api import shapes
from daemon.api.routing import Call, json_response, route
from daemon.formats.chunks import gathered
from daemon.formats.ignore_rules import flattened, rules_in
from daemon.notes.imports.packing.folder import Notes, has_markdown, is_ignored, is_sent
from fractality_client.messages import Message

GZIP: Final = "application/gzip"
ZIP: Final = "application/zip"
_MAX_ZIP_BYTES: Final = 256 * 1024 * 1024
"""A ZIP file is buffered in memory: its index is at its end, and a temporary file would
be unencrypted.
"""
_CHUNK_BYTES: Final = 256 * 1024
_TOO_LARGE: Final = Message(
    "import.zip_too_large",
    "A ZIP file may have 256 MB at most. Unpack it, and import the folder.",
)


class FolderPaths(shapes.Request, frozen=True, omit_defaults=True):
    """Paths of files in a folder, separated by `/`."""

    paths: Annotated[list[str], msgspec.Meta(max_length=1_000)]
    ignore_file: bytes = b""
    """If subfolders have patterns: the `.fractalityignore` to upload, which has all."""


class PathsToChoose(FolderPaths, frozen=True):
    """Paths of files in a folder, with its `.fractalityignore`."""

    ignore_file: bytes = b""
    """The content of `.fractalityignore`, in Base64."""
    inner_ignore_files: dict[str, bytes] = msgspec.field(default_factory=dict)
    """Those of its subfolders, by the subfolder's path."""


@route(
    "POST /v1/import/paths",
    "Choose the files of a folder that an import takes",
    {200: FolderPaths},
)
async def post_paths(_: Call, body: PathsToChoose) -> web.Response:
    """Filter paths to import: drop hidden and ignored files, and other
    tools' copies.
    """

    def choose() -> FolderPaths:
        rules = rules_in({**body.inner_ignore_files, "": body.ignore_file})
        may_be_keep = not has_markdown(map(Path, body.paths))
        sent = (e for e in body.paths if is_sent(Path(e), may_be_keep=may_be_keep))
        paths = [each for each in sent if not is_ignored(Path(each), rules)]
        whole = flattened(rules).encode(errors="replace")
        return FolderPaths(paths, whole if any(rules.inner_patterns()) else b"")

    return json_response(await asyncio.to_thread(choose))


async def read_zip(request: web.Request, query: shapes.ImportQuery) -> Notes:
    """Return the notes in the ZIP file of a request.

    Raises `InvalidError` or `RefusedError`.
    """
    from daemon.formats.code_pages import checked
    from daemon.notes.imports.packing.zipped_notes import zipped_notes  # slow to load

    encoding = query.encoding and checked(query.encoding)
    if (request.content_length or 0) > _MAX_ZIP_BYTES:
        raise RefusedError(_TOO_LARGE)
    content = io.BytesIO()
    async for chunk in request.content.iter_any():
        if content.tell() + len(chunk) > _MAX_ZIP_BYTES:
            raise RefusedError(_TOO_LARGE)
        content.write(chunk)
    try:
        name = Path(query.file or "The file")
        return await asyncio.to_thread(zipped_notes, name, encoding, content)
    except zipfile.BadZipFile:
        raise InvalidError(
            "archive", Message("import.not_zip", "it is not a ZIP file, or is damaged")
        ) from None


async def tar_chunks(notes: Notes) -> AsyncIterator[bytes]:
    """Yield notes as a tar archive, which a thread packs."""
    stream = gathered(notes.stream(), _CHUNK_BYTES)
    while (chunk := await asyncio.to_thread(next, stream, None)) is not None:
        yield chunk
