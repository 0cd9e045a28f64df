"""Runs a daemon as a process, and sends HTTP requests to it."""

import http.client
import json
import os
import select
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from types import TracebackType
from typing import Any, Final, Self

PROGRAM: Final = (str(Path(sys.executable).with_name("fractality")),)
_START_SECONDS: Final = 60.0


class _Connection(http.client.HTTPConnection):
    """Connects again after the daemon has closed it for being idle."""

    def putrequest(self, *arguments: Any, **options: Any) -> None:
        if self.sock is not None and select.select([self.sock], [], [], 0)[0]:
            self.close()
        super().putrequest(*arguments, **options)


def processor_seconds(process: int) -> float:
    """Return the processor time that a process has used so far."""
    fields = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2]
    return sum(map(int, fields.split()[11:13])) / os.sysconf("SC_CLK_TCK")


def resident_megabytes(process: int) -> int:
    """Return a process's resident memory, including mapped files."""
    status = Path(f"/proc/{process}/status").read_text()
    return int(status.partition("VmRSS:")[2].split()[0]) // 1024


class DaemonProcess:
    """A daemon that runs inside a `with` block."""

    def __init__(
        self,
        home: Path,
        *,
        embeddings: bool = True,
        program: Sequence[str] = PROGRAM,
        variables: Mapping[str, str] | None = None,
    ) -> None:
        """Without embeddings, no model uses the processor."""
        self.home = home
        self._embeddings = embeddings
        self.program = program
        self._variables = variables or {}
        self.peer_port = 0
        """Port for other devices; it stays the same after a restart."""

    def __enter__(self) -> Self:
        """Start the daemon and wait until all its routes answer."""
        (self.home / "run.json").unlink(missing_ok=True)
        started = time.perf_counter()
        self._process = subprocess.Popen(
            (
                *self.program,
                "run",
                "--port",
                "0",
                "--peer-port",
                str(self.peer_port),
                "--no-discovery",
            ),
            env={
                **os.environ,
                "FRACTALITY_HOME": str(self.home),
                "FRACTALITY_EMBEDDINGS": str(self._embeddings).lower(),
                **self._variables,
            },
            stdout=subprocess.DEVNULL,
        )
        self._wait_until_serving(started + _START_SECONDS)
        self.start_seconds = time.perf_counter() - started
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """Stop the daemon, and measure how long that takes."""
        self.connection.close()
        started = time.perf_counter()
        self._process.send_signal(signal.SIGTERM)
        self._process.wait()
        self.stop_seconds = time.perf_counter() - started

    def restart(self, program: Sequence[str]) -> None:
        """Stop the daemon, and start its home with another program."""
        self.__exit__(None, None, None)
        self.program = program
        self.__enter__()

    def kill(self) -> None:
        """Kill the daemon, as a power cut would."""
        self.connection.close()
        self._process.kill()
        self._process.wait()

    @property
    def pid(self) -> int:
        return self._process.pid

    def processor_seconds(self) -> float:
        """Return the processor time that the daemon has used so far."""
        return processor_seconds(self._process.pid)

    def written_bytes(self) -> int:
        """Return how many bytes the daemon has sent to the disk so far."""
        counts = Path(f"/proc/{self._process.pid}/io").read_text()
        return int(counts.partition("\nwrite_bytes:")[2].split()[0])

    def ask(self, method: str, path: str, body: object = None) -> Any:
        """Send one request and return the decoded answer."""
        encoded = None if body is None else json.dumps(body).encode()
        content = self._request(method, path, encoded)
        return json.loads(content) if content else None

    def fetch(self, path: str) -> bytes:
        """Return the whole answer to a GET."""
        self.connection.request("GET", path, headers=self._headers)
        return self.connection.getresponse().read()

    def reader(self) -> Callable[[str], float]:
        """Return a function that reads a path, on a connection of its own.

        It returns how many milliseconds that took, whether anything is there or not.
        """
        connection = http.client.HTTPConnection("127.0.0.1", self.port)

        def read(path: str) -> float:
            started = time.perf_counter()
            connection.request("GET", path, headers=self._headers)
            connection.getresponse().read()
            return (time.perf_counter() - started) * 1000

        return read

    def follow(self, path: str) -> Iterator[str]:
        """Yield the lines of an answer that does not end."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port)
        connection.request("GET", path, headers=self._headers)
        with connection.getresponse() as answer:
            for line in answer:
                yield line.decode().rstrip()

    def stream(
        self, path: str, chunks: Iterable[bytes], *, method: str = "POST"
    ) -> Any:
        """Send a stream and return the last line of the answer."""
        self.connection.request(
            method, path, chunks, self._headers, encode_chunked=True
        )
        return json.loads(self.connection.getresponse().read().splitlines()[-1])

    def send_lines(self, path: str, lines: bytes) -> Any:
        """Send a short body in one piece; return the last line of the answer."""
        answer = self._request("POST", path, lines)
        return json.loads(answer.splitlines()[-1])

    def put_text(self, path: str, text: str) -> None:
        """Send a text, such as the body of a node."""
        self._request("PUT", path, text.encode(), "text/plain; charset=utf-8")

    def metric(self, name: str) -> float:
        """Return a figure of `/metrics`."""
        self.connection.request("GET", "/metrics", headers=self._headers)
        for line in self.connection.getresponse().read().decode().splitlines():
            if line.startswith(f"fractality_{name} "):
                return float(line.split()[1])
        message = f"there is no metric {name}"
        raise LookupError(message)

    def _request(
        self,
        method: str,
        path: str,
        body: bytes | None,
        media_type: str = "application/json",
    ) -> bytes:
        """Return the body of the answer, or raise `RuntimeError`."""
        headers = self._headers | {"Content-Type": media_type}
        self.connection.request(method, path, body, headers)
        answer = self.connection.getresponse()
        content = answer.read()
        if answer.status >= 400 and answer.status != 503:
            message = f"{method} {path.split('?')[0]}: {answer.status}"
            raise RuntimeError(message)
        return content

    def _wait_until_serving(self, deadline: float) -> None:
        while time.perf_counter() < deadline:
            try:
                record = json.loads((self.home / "run.json").read_text())
                token = (self.home / "token").read_text()
            except OSError, ValueError:
                time.sleep(0.005)
                continue
            self._headers = {
                "Authorization": f"Bearer {token}",
                "Content-Type": "application/json",
            }
            self.port, self.peer_port = record["port"], record["peer_port"]
            self.connection = _Connection("127.0.0.1", self.port)
            self.ask("GET", "/healthz")
            return
        message = "the daemon did not start"
        raise TimeoutError(message)
