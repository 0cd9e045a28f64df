"""A client of the daemon's local HTTP API, for programs on this machine.

FractalityError
├── DaemonAbsentError  no daemon serves this home
├── TokenError         the daemon does not accept the token in the home
├── ProblemError       the daemon answered with a problem document (RFC 9457)
└── AnswerError        the answer broke off, came late or is not what was promised

Rules of this file:

1. It speaks HTTP by the standard library, and imports nothing else but msgspec, so that
   a command starts in tens of milliseconds.
2. Every failure of the connection is raised as one of the errors above; errors of the
   caller's own files are raised unchanged.
3. The daemon may answer before it has read the whole body. So a thread sends the body:
   otherwise both sides could wait for each other's buffer for ever.
4. Of server-sent events (WHATWG HTML, 9.2.6) it reads `id`, `event` and `data`, and
   ignores other fields, as the standard asks.
"""

import contextlib
import http.client
import json
import os
import socket
import threading
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property
from pathlib import Path
from types import TracebackType
from typing import Any, Final, Self
from urllib.parse import quote, urlencode

import msgspec

from fractality_client import platform
from fractality_client.confidential import Confidential
from fractality_client.errors import FractalityError

_END_SECONDS: Final = 1.0
Document = dict[str, Any]
"""A JSON object as the API answers it."""
Query = Mapping[str, str | int | float | bool | None]
"""Query parameters; those that are None are left out."""

LOOPBACK: Final = "127.0.0.1"
ANSWER_SECONDS: Final = 60.0
_PROBLEM_BYTES: Final = 256 * 1024
_NO_RUN_FILE: Final = (
    FileNotFoundError,
    NotADirectoryError,
    LookupError,
    TypeError,
    ValueError,
)
"""The errors from reading a run.json that is absent, truncated or malformed."""


class Upload:
    """Sends one request body in chunked coding (RFC 9112, 7.1), in a thread.

    Leaving the context closes the connection. If the body was not complete, the daemon
    sees that it broke off.
    """

    def __init__(self, sock: socket.socket, chunks: Iterable[bytes]) -> None:
        self._sock = sock
        self._chunks = chunks
        self._failure: BaseException | None = None
        self._thread = threading.Thread(target=self._send, daemon=True)

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        with contextlib.suppress(OSError):
            self._sock.shutdown(socket.SHUT_RDWR)
        self._thread.join(_END_SECONDS)

    @contextlib.contextmanager
    def chunk_errors_first(self) -> Iterator[None]:
        """If iterating the body's chunks failed, raise that error instead of later
        ones.
        """
        try:
            yield
        finally:
            if self._failure is not None:
                raise self._failure

    def _send(self) -> None:
        try:
            for chunk in self._chunks:
                if chunk and not self._sent(b"%x\r\n%b\r\n" % (len(chunk), chunk)):
                    return
            self._sent(b"0\r\n\r\n")
        except BaseException as failure:  # noqa: BLE001  # raised again by `chunk_errors_first`
            self._failure = failure
            with contextlib.suppress(OSError):
                self._sock.shutdown(socket.SHUT_RDWR)

    def _sent(self, frame: bytes) -> bool:
        """Send `frame`; False if the daemon stopped reading (its answer says why)."""
        try:
            self._sock.sendall(frame)
        except OSError:
            return False
        return True


class DaemonAbsentError(FractalityError):
    """No daemon serves this home."""

    def __init__(self, home: Path) -> None:
        super().__init__(f"Fractality is not running for {home}.")
        self.home = home


class TokenError(FractalityError):
    """The daemon does not accept the token in the home, or there is none."""

    def __init__(self, home: Path) -> None:
        super().__init__(
            f"The daemon runs, but the token in {home / 'token'} is not the one that it"
            " has. The file was changed or removed since the daemon started. Nothing is"
            " lost: stop the daemon and start it again."
        )


class ProblemError(FractalityError):
    """The daemon answered with a problem document."""

    def __init__(self, document: Document) -> None:
        super().__init__(str(document.get("detail") or document.get("title")))
        self.document = document
        self.status = int(document.get("status", 500))

    @cached_property
    def code(self) -> str | None:
        """The problem's code, such as `node.not_found`; None if it has none."""
        code = self.document.get("code")
        return None if code is None else str(code)

    @cached_property
    def values(self) -> Document:
        """The values that were substituted into the message, by name."""
        return dict(self.document.get("values", {}))


class AnswerError(FractalityError):
    """The answer was cut short, came too late or is not valid."""


@contextlib.contextmanager
def _connection_errors(home: Path) -> Iterator[None]:
    """Turn errors of a socket into errors of this module."""
    try:
        yield
    except ConnectionRefusedError as error:
        raise DaemonAbsentError(home) from error
    except TimeoutError as error:
        text = (
            "The daemon runs but did not answer in time; `fractality doctor` may help."
        )
        raise AnswerError(text) from error
    except (OSError, http.client.HTTPException, ValueError) as error:
        text = "The connection to the daemon broke off before its answer was complete."
        raise AnswerError(text) from error


class ApiAnswer:
    """An HTTP response whose body is still to be read."""

    def __init__(self, response: http.client.HTTPResponse, home: Path) -> None:
        self._response = response
        self._home = home
        self.size = response.length
        """Bytes of content; None if the length is not known before the end."""

    def header(self, name: str) -> str:
        """Return the value of a header, empty if the answer has none."""
        return self._response.getheader(name, "")

    def read(self, count: int) -> bytes:
        """Return up to `count` bytes, and empty bytes at the end.

        Raises `AnswerError` if the content is shorter than was announced.
        """
        with _connection_errors(self._home):
            content = self._response.read(count)
            if not content and self._response.length:
                raise http.client.IncompleteRead(content, self._response.length)
            return content

    def lines(self) -> Iterator[str]:
        """Yield the lines as they arrive, without their ends."""
        while True:
            with _connection_errors(self._home):
                line = self._response.readline()
            if not line:
                return
            yield line.decode(errors="replace").rstrip("\r\n")


class Client(Confidential, frozen=True):
    """Calls the daemon of one home."""

    home: Path
    port: int
    token: str
    answer_seconds: float = ANSWER_SECONDS
    space: str | None = None
    """The id of the space that every request is for; None for the personal one."""

    def get(self, path: str, query: Query | None = None) -> Any:
        """Return the decoded JSON of a GET."""
        return self.call("GET", path, query=query)

    def call(
        self,
        method: str,
        path: str,
        document: Document | None = None,
        *,
        query: Query | None = None,
    ) -> Any:
        """Send `document` as JSON and return the decoded answer, None if empty."""
        content = None if document is None else json.dumps(document).encode()
        answer = self.send(method, path, content, query=query)
        with _connection_errors(self.home):
            return json.loads(answer) if answer else None

    def send(
        self,
        method: str,
        path: str,
        content: bytes | None = None,
        *,
        content_type: str = "application/json",
        query: Query | None = None,
        read_tag: str = "",
    ) -> bytes:
        """Send `content` and return the whole response body.

        `read_tag` is the entity tag of the text that `content` is an edit of.
        """
        headers = {} if content is None else {"Content-Type": content_type}
        if read_tag:
            headers["If-Match"] = read_tag
        return self._exchange(method, path, content, headers, query)[0]

    def read_text(self, path: str) -> tuple[str, str]:
        """Return a text and its entity tag, which lets the daemon merge a
        later edit.
        """
        content, tag = self._exchange("GET", path, None, {}, None)
        return content.decode(), tag

    def _exchange(
        self,
        method: str,
        path: str,
        content: bytes | None,
        headers: dict[str, str],
        query: Query | None,
    ) -> tuple[bytes, str]:
        """Return the answer and its entity tag, empty if it has none."""
        with contextlib.closing(self._connect(self.answer_seconds)) as connection:
            target = self._target(path, query)
            with _connection_errors(self.home):
                connection.request(method, target, content, self._headers(headers))
                response = connection.getresponse()
            _raise_problem(response, self.home)
            with _connection_errors(self.home):
                return response.read(), response.headers.get("ETag", "")

    def batch(
        self, operations: Iterable[Document], *, links: str | None = None
    ) -> list[Document]:
        """Carry out `operations` in order; return the failures (`line`, `problem`).

        `links="existing"` derives edges from the written texts' links; `"all"` also
        creates placeholders.
        """
        lines = b"\n".join(json.dumps(each).encode() for each in operations)
        answer = self.send(
            "POST",
            "/v1/batch",
            lines,
            content_type="application/x-ndjson",
            query=None if links is None else {"links": links},
        )
        with _connection_errors(self.home):
            told = [json.loads(line) for line in answer.splitlines()]
        if not told or not told[-1].get("done"):
            raise AnswerError("The daemon stopped before it had done all of it.")
        return [each for each in told if "problem" in each]

    @contextlib.contextmanager
    def stream(
        self,
        path: str,
        query: Query | None = None,
        headers: Mapping[str, str] | None = None,
    ) -> Iterator[ApiAnswer]:
        """Open the answer of a GET that may go on without end."""
        with contextlib.closing(self._connect(None)) as connection:
            with _connection_errors(self.home):
                connection.request(
                    "GET",
                    self._target(path, query),
                    headers=self._headers(headers or {}),
                )
                response = connection.getresponse()
            with response:
                _raise_problem(response, self.home)
                yield ApiAnswer(response, self.home)

    @contextlib.contextmanager
    def upload(
        self,
        path: str,
        chunks: Iterable[bytes],
        *,
        content_type: str,
        query: Query,
        method: str = "POST",
    ) -> Iterator[ApiAnswer]:
        """Send `chunks`; the answer may begin before all of them are sent.

        An error of the iteration over `chunks` is raised when the context ends.
        """
        headers = {"Content-Type": content_type, "Transfer-Encoding": "chunked"}
        with contextlib.closing(self._connect(None)) as connection:
            with _connection_errors(self.home):
                connection.putrequest(method, self._target(path, query))
                for name, value in self._headers(headers).items():
                    connection.putheader(name, value)
                connection.endheaders()
            with Upload(connection.sock, chunks) as upload:
                with upload.chunk_errors_first(), _connection_errors(self.home):
                    response = connection.getresponse()
                with response, upload.chunk_errors_first():
                    _raise_problem(response, self.home)
                    yield ApiAnswer(response, self.home)

    def _connect(self, seconds: float | None) -> http.client.HTTPConnection:
        connection = http.client.HTTPConnection(
            LOOPBACK, self.port, timeout=self.answer_seconds
        )
        with _connection_errors(self.home):
            connection.connect()
        connection.sock.settimeout(seconds)
        return connection

    def _target(self, path: str, query: Query | None) -> str:
        space = {} if self.space is None else {"space": self.space}
        given = {
            name: str(value).lower() if isinstance(value, bool) else value
            for name, value in {**(query or {}), **space}.items()
            if value is not None
        }
        sign = "&" if "?" in path else "?"
        return f"{path}{sign}{urlencode(given)}" if given else path

    def _headers(self, headers: Mapping[str, str]) -> dict[str, str]:
        return {"Authorization": f"Bearer {self.token}", **headers}


def default_home(environment: Mapping[str, str] = os.environ) -> Path:
    """Return the home that is used if none is named."""
    return platform.default_home(environment)


def connect(
    home: Path,
    answer_seconds: float = ANSWER_SECONDS,
    *,
    token: str | None = None,
    space: str | None = None,
) -> Client:
    """Return a client of the daemon that serves `home`.

    `token` is that of a program; without one, the home's own is used. `space` is the
    id of a shared space; without one, requests are for the personal space.

    Raises `DaemonAbsentError` unless `run.json` names a living process: after a
    crash its port may belong to somebody else, who must not be given the token. Raises
    `TokenError` if there is no token that can be sent.
    """
    try:
        running = json.loads((home / "run.json").read_bytes())
        port, process = int(running["port"]), int(running["pid"])
        _check_alive(process)
    except _NO_RUN_FILE as error:
        raise DaemonAbsentError(home) from error
    try:
        sent = token or (home / "token").read_text("ascii").strip()
    except (FileNotFoundError, UnicodeError) as error:
        raise TokenError(home) from error
    if not (sent.isascii() and sent.isprintable()):
        raise TokenError(home)
    return Client(home, port, sent, answer_seconds, space)


def _check_alive(process: int) -> None:
    """Raise `FileNotFoundError` unless `process` lives and is this user's."""
    if not platform.is_alive(process):
        raise FileNotFoundError(process)


def node_path(key: str, part: str = "") -> str:
    """Return the path of a node, or of a `part` of it such as `body`."""
    route = f"/v1/nodes/{quote(key, safe='')}"
    return f"{route}/{part}" if part else route


def _raise_problem(response: http.client.HTTPResponse, home: Path) -> None:
    """Raise `TokenError` or `ProblemError` unless `response` is a success."""
    if 200 <= response.status < 300:
        return
    if response.status == http.HTTPStatus.UNAUTHORIZED:
        raise TokenError(home)
    with _connection_errors(home):
        content = response.read(_PROBLEM_BYTES)
    try:
        document = json.loads(content)
        document["status"]
    except ValueError, TypeError, KeyError:
        document = {"title": response.reason, "status": response.status}
    raise ProblemError(document)


class ServerSentEvent(msgspec.Struct, frozen=True):
    """One event from the daemon."""

    id: str
    """Its number; empty for events that have none, such as `lost`."""
    type: str
    data: str
    """A JSON object."""


def parse_events(lines: Iterable[str]) -> Iterator[ServerSentEvent]:
    """Yield the events in `lines`, each as soon as its blank line has arrived."""
    fields: dict[str, str] = {}
    for line in lines:
        if not line:
            if "data" in fields:
                kind = fields.get("event", "message")
                yield ServerSentEvent(fields.get("id", ""), kind, fields["data"])
            fields = {}
            continue
        name, _, value = line.partition(":")
        value = value.removeprefix(" ")
        if name == "data" and "data" in fields:
            value = f"{fields['data']}\n{value}"
        fields[name] = value
