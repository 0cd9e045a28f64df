"""Routes for attachments: their content by hash, and the attachments of a note."""

import os
import re
from http import HTTPStatus
from typing import Final

import msgspec
from aiohttp import hdrs, web

from crdt.errors import InvalidError, NotFoundError
from crdt.graph.commands import AddNode, PutEdge
from crdt.graph.limits import check_label
from crdt.graph.origin import origin_of
from crdt.graph.records import Node
from crdt.store.programs import Program
from daemon.api import shapes
from daemon.api.conditions import begin_stream, etag_header
from daemon.api.cursors import decode_number, encode_cursor
from daemon.api.graph.batch import REQUEST_BYTES
from daemon.api.graph.vaults import attachment_folder
from daemon.api.paging import page_of
from daemon.api.problems import ProblemError
from daemon.api.routing import Call, ScopedCall, json_response, route
from daemon.api.service import Service
from daemon.attachments.described import (
    UNKNOWN_TYPE,
    DescribedFile,
    describe,
    described_file,
    file_metadata,
    hash_of,
    safe_type,
)
from daemon.attachments.granted_files import GrantedFiles
from daemon.formats.markdown.attachments import ATTACHED, FILE_TYPE
from fractality_client.messages import Message
from fractality_client.new_keys import END_BYTES, new_key
from transport.file_sync.fetching import WantedFile
from transport.file_sync.frames import MAX_FILE_BYTES, FileHash

_SHOWN: Final = re.compile(
    r"image/(png|jpeg|gif|webp|avif|bmp)|(audio|video)/.*|application/pdf|text/plain"
)
"""Media types that a browser shows without running anything in them."""
_SAFE_HEADERS: Final = {
    "Content-Security-Policy": "sandbox; default-src 'none'; style-src 'unsafe-inline'",
    "X-Content-Type-Options": "nosniff",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Referrer-Policy": "no-referrer",
    hdrs.ACCEPT_RANGES: "bytes",
    hdrs.CACHE_CONTROL: "private, max-age=31536000, immutable",
}


class FileDocument(msgspec.Struct, frozen=True):
    """An attachment, and where it is."""

    hash: str
    name: str
    """The label of the first node that describes it."""
    type: str
    size: int
    received: int
    """How many bytes are on this device."""
    devices: list[str]
    """Names of the other devices that hold it."""
    pending: bool
    """Whether a device that stores all attachments still lacks this one."""
    nodes: list[str]
    """Keys of the nodes that describe it."""


class FileList(msgspec.Struct, frozen=True):
    """A page of the attachments."""

    items: list[FileDocument]
    next: str | None


class FileTextPage(msgspec.Struct, frozen=True):
    """The text of one page, or of a file without pages."""

    page: int | None
    """From 1; null unless the file is a PDF."""
    text: str
    """The extracted text. Lines that begin with `¦` are comments, form entries, or
    alternative spellings of hyphenated words.
    """


class FileTextDocument(msgspec.Struct, frozen=True):
    """The text that this device has extracted from an attachment."""

    pages: list[FileTextPage]
    problem: str | None
    """Why there is no text, or only a part."""


class AttachedQuery(shapes.Request, frozen=True):
    """A page of a note's attachments."""

    limit: shapes.Limit = shapes.DEFAULT_LIMIT
    cursor: str | None = None


class AttachQuery(shapes.Request, frozen=True):
    """The name of a new file."""

    name: str


class FilesQuery(shapes.Request, frozen=True):
    """The page of a list of files."""

    limit: shapes.Limit = shapes.DEFAULT_LIMIT
    cursor: str | None = None


@route("GET /v1/files", "List the attachments, and where they are", {200: FileList})
async def list_files(call: Call, query: FilesQuery) -> web.Response:
    """Return the attachments, in the order of their hashes."""
    await call.service.files.follow_up()
    references = call.service.files.references
    found = sorted(filter(references.nodes, references))
    page, after = page_of(found, bytes.hex, query.limit, query.cursor)
    documents = [_document(call.service, file) for file in page]
    return json_response(FileList([each for each in documents if each], after))


def _document(service: Service, file: FileHash) -> FileDocument | None:
    """Return the API form of an attachment; None if its node was just deleted."""
    described = service.files.references.described(file)
    nodes = service.files.references.nodes(file)
    if described is None or not nodes:
        return None
    try:
        name = service.reader.node(nodes[0]).label
    except NotFoundError:
        return None
    copies, view = service.files.copies(file), service.peering.mesh.view
    members = map(view.member, copies.holders)
    return FileDocument(
        hash=described.hash,
        name=name,
        type=described.type,
        size=described.size,
        received=copies.received,
        devices=sorted(view.name(each) for each in members if each is not None),
        pending=copies.is_pending,
        nodes=[*nodes],
    )


@route(
    "PUT /v1/files",
    "Store a file, for a node to describe",
    {201: DescribedFile},
    stream="application/octet-stream",
    programs="write",
    is_idempotent=True,
)
async def put_file(call: ScopedCall) -> web.Response:
    """Store a file; return its description for the metadata of a `file` node."""
    request = call.request
    added = await _add(call)
    described = describe(added, request.headers.get(hdrs.CONTENT_TYPE, UNKNOWN_TYPE))
    return json_response(described, HTTPStatus.CREATED)


async def _add(call: ScopedCall) -> WantedFile:
    """Store the request's body as a file; refuse at once if its declared size is too
    large.
    """
    call.service.owner.check_writable()
    if (call.request.content_length or 0) > MAX_FILE_BYTES:
        raise InvalidError(
            "file",
            Message(
                "file.too_large",
                "must be at most {limit} GiB",
                limit=MAX_FILE_BYTES >> 30,
            ),
        )
    return await call.service.files.add(call.request.content.iter_chunked(1024 * 1024))


@route(
    "GET /v1/nodes/{key}/files",
    "List the files that are attached to a note",
    {200: shapes.AttachedList},
    programs="read",
)
async def list_attached(call: ScopedCall, query: AttachedQuery) -> web.Response:
    """Return the files that are attached to a thought."""
    key, after = call.path["key"], decode_number(query.cursor)
    found = await call.service.read(
        lambda reader: reader.attached(
            key, ATTACHED, limit=query.limit + 1, after=after
        )
    )
    page = found[: query.limit]
    following = encode_cursor(str(page[-1][0])) if len(found) > len(page) else None
    files = [_attached(node) for _, node in page]
    documents = [each for each in files if each]
    return json_response(shapes.AttachedList(documents, following))


@route(
    "GET /v1/nodes/{key}/file-text",
    "Read the text of a PDF or another attachment",
    {200: FileTextDocument},
    programs="read",
)
async def get_file_text(call: ScopedCall) -> web.Response:
    """Return the text that the search has extracted from the file of a node."""
    found = await call.service.read(lambda reader: reader.file_text(call.path["key"]))
    if found is None:
        problem = Message(
            "file.no_text",
            "No text was extracted: this is no PDF, canvas or text file, or this device"
            " has not read it yet.",
        )
        return json_response(FileTextDocument([], problem))
    pages = [FileTextPage(page, text) for page, text in found.pages.items() if text]
    return json_response(FileTextDocument(pages, found.problem))


@route(
    "POST /v1/nodes/{key}/files",
    "Store a file, and attach it to a note",
    {200: shapes.AttachedFile, 201: shapes.AttachedFile},
    stream="application/octet-stream",
    programs="write",
)
async def post_attached(call: ScopedCall, query: AttachQuery) -> web.Response:
    """Store a file and attach it to a note; the status is 200 if already attached."""
    thought, name = call.service.reader.node(call.path["key"]), query.name
    if not name.strip():
        raise InvalidError(
            "name", Message("value.blank", "must not consist only of whitespace")
        )
    check_label(name)
    request = call.request
    added = await _add(call)
    kind = request.headers.get(hdrs.CONTENT_TYPE, UNKNOWN_TYPE)
    key = key_of_file(call, name, added.hash)
    metadata = file_metadata(added, kind)
    node = AddNode(key, name, FILE_TYPE, metadata, thought.network)
    edge = PutEdge(thought.key, key, ATTACHED)
    files, step = call.service.files, os.urandom(REQUEST_BYTES)
    if (origin := origin_of(thought)) is None or isinstance(files, GrantedFiles):
        is_new = await files.attach(node, edge, step)
    else:
        from daemon.notes.folders.graph.attached_files import placing_new_file

        folder = attachment_folder(call, origin)
        is_new = await files.attach(
            node,
            edge,
            step,
            lambda each: placing_new_file(each, key, name, thought.key, folder),
        )
    call.shown.add(key)
    described = describe(added, kind)
    document = shapes.AttachedFile(
        key, name, described.hash, described.size, described.type
    )
    return json_response(document, HTTPStatus.CREATED if is_new else HTTPStatus.OK)


def key_of_file(call: ScopedCall, name: str, file: FileHash) -> str:
    """Return the node key for an attachment. The same content and name give the same
    key, except for programs, which get a random one.
    """
    # Later members of a shared space would read the words of a key.
    words = "file" if call.service.is_shared else name
    key = new_key(words, file[:END_BYTES])
    if not isinstance(call.holder, Program):  # a program may not see every node
        try:
            node = call.service.reader.node(key)
        except NotFoundError:
            return key
        described = described_file(node)
        # A key has only the start of a name.
        if described and described.hash == file.hex() and node.label == name:
            return key
    return new_key(words, os.urandom(END_BYTES))


def _attached(node: Node) -> shapes.AttachedFile | None:
    """Return the attachment that a node describes, or None."""
    file = described_file(node)
    if file is None:
        return None
    return shapes.AttachedFile(node.key, node.label, file.hash, file.size, file.type)


@route(
    "GET /v1/files/{hash}",
    "Read a file, or a range of it",
    {200: "*/*", 206: "*/*"},
    takes_ticket=True,
    programs="read",
    phones=True,
)
async def get_file(call: ScopedCall) -> web.StreamResponse:
    """Return the bytes of a file, or a range of them."""
    files, hash_ = call.service.files, hash_of(call.path["hash"])
    described = await files.find(hash_)
    if described is None:
        message = Message("file.not_found", "No note has a file with this hash.")
        raise NotFoundError(message)
    wanted = described.wanted
    assert wanted is not None  # noqa: S101  # `described` finds only such files
    start, end, is_part = _range(call.request, described.size)
    kind = safe_type(described.type)  # anybody can write the metadata of a node
    is_shown = _SHOWN.fullmatch(kind) is not None
    response = web.StreamResponse(
        status=HTTPStatus.PARTIAL_CONTENT if is_part else HTTPStatus.OK,
        headers={
            **_SAFE_HEADERS,
            **etag_header(described.hash),
            hdrs.CONTENT_TYPE: kind if is_shown else UNKNOWN_TYPE,
            hdrs.CONTENT_DISPOSITION: "inline" if is_shown else "attachment",
        },
    )
    if is_part:
        response.headers[hdrs.CONTENT_RANGE] = (
            f"bytes {start}-{end - 1}/{described.size}"
        )
    response.content_length = end - start
    parts = files.read(wanted, start, end)
    # Read before sending the headers, so that an error can still become the response.
    part = await anext(parts, b"")
    await begin_stream(call.request, response)
    while part:
        await response.write(part)
        part = await anext(parts, b"")
    await response.write_eof()
    return response


def _range(request: web.Request, size: int) -> tuple[int, int, bool]:
    """Return (start, end, whether it is a part) of the bytes that are asked for."""
    try:
        asked = request.http_range
    except ValueError:
        return 0, size, False  # as RFC 9110 says of ranges that a server does not know
    if asked.start is None:
        return 0, size, False
    start, end, _ = asked.indices(size)
    if start >= end:
        raise ProblemError(
            HTTPStatus.REQUESTED_RANGE_NOT_SATISFIABLE,
            Message(
                "file.range_outside",
                "The file has {size} bytes; the range is outside of it.",
                size=size,
            ),
            headers={hdrs.CONTENT_RANGE: f"bytes */{size}"},
        )
    return start, end, True
