"""Servers are verified by the system's root certificates, even if Python has none."""

import asyncio
import ssl
import sys
from collections.abc import Iterator
from contextlib import nullcontext
from hashlib import sha256
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from urllib.error import URLError
from urllib.request import urlopen

import pytest

from consensus.embedding.model_download import download_model
from consensus.embedding.published_models import PublishedFile, PublishedModel
from daemon.access.phone_server.app_files import check_host
from fractality_client.platform.tls import client_context
from tests.support.links.known_devices import HIGHER, LOWER, ROSTER
from tests.support.relay.nginx import write_certificate
from transport.dialing.reasons import RelayFailure
from transport.links.ice_servers import IceServers, parse_turn_server
from transport.links.switchboard import DialError, Switchboard
from transport.relay.failures import RelayError
from transport.relay.websocket import WebSocket

CONTENT = b'{"name": "Fractality"}'


class Handler(BaseHTTPRequestHandler):
    """Answers every request with the same file."""

    def do_GET(self) -> None:
        self.send_response(200)
        self.send_header("Content-Length", str(len(CONTENT)))
        self.end_headers()
        self.wfile.write(CONTENT)

    def log_message(self, *_: object) -> None:
        pass


@pytest.fixture
def port(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[int]:
    """Serve HTTPS on loopback, and leave Python without root certificates."""
    for name in "SSL_CERT_FILE", "SSL_CERT_DIR":
        monkeypatch.setenv(name, str(tmp_path / "nothing"))
    monkeypatch.setenv("no_proxy", "*")
    write_certificate(tmp_path, "127.0.0.1")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "certificate.pem", tmp_path / "key.pem")
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever, args=(0.01,)).start()
        yield server.server_port
        server.shutdown()


async def relay_failure(port: int) -> RelayFailure:
    with pytest.raises(RelayError) as refused:
        await WebSocket.connect(f"wss://127.0.0.1:{port}/")
    return refused.value.failure


@pytest.mark.skipif(sys.platform != "linux", reason="sets the roots of Linux")
async def test_all_clients_trust_the_system(port, tmp_path, monkeypatch) -> None:
    """They are the model's download, the check of the phone app, and relays."""
    assert await relay_failure(port) is RelayFailure.CERTIFICATE
    roots = [str(tmp_path / "certificate.pem")]
    monkeypatch.setattr("truststore._openssl._CA_FILE_CANDIDATES", roots)

    assert await relay_failure(port) is RelayFailure.NO_RELAY
    check_host(f"https://127.0.0.1:{port}/")
    files = {"config.json": PublishedFile(len(CONTENT), sha256(CONTENT).hexdigest())}
    model = PublishedModel("small", "no language", "someone/small", "c0ffee", files)
    hub = {"HF_ENDPOINT": f"https://127.0.0.1:{port}"}
    folder = download_model(model, hub, lambda _: None, tmp_path / "models")
    assert (folder / "config.json").read_bytes() == CONTENT


@pytest.mark.skipif(sys.platform != "linux", reason="sets the roots of Linux")
@pytest.mark.usefixtures("port")
async def test_turns_trusts_the_system(tmp_path, monkeypatch) -> None:
    """The TURN server gets a request, although Python has no root certificates."""
    roots, requests = [str(tmp_path / "certificate.pem")], []
    monkeypatch.setattr("truststore._openssl._CA_FILE_CANDIDATES", roots)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(roots[0], tmp_path / "key.pem")

    async def serve(reader, writer) -> None:
        requests.append(await reader.read(2))
        writer.close()

    async with await asyncio.start_server(serve, "127.0.0.1", ssl=context) as server:
        address = f"127.0.0.1:{server.sockets[0].getsockname()[1]}"
        servers = IceServers(turn=parse_turn_server(f"turns://ada:secret@{address}"))
        async with Switchboard(LOWER, ROSTER.get, servers=servers) as switchboard:
            with pytest.raises(DialError):
                await switchboard.dial(HIGHER.device, lambda _: asyncio.sleep(0))

    assert requests == [b"\0\3"]  # Allocate


@pytest.mark.skipif(sys.platform != "linux", reason="sets the roots of Linux")
def test_a_python_with_its_own_roots_trusts_the_system(port, tmp_path, monkeypatch):
    """Those from conda bring a list, which lacks the root of a company."""
    paths = ssl.get_default_verify_paths()._replace(cafile=__file__)
    monkeypatch.setattr(ssl, "get_default_verify_paths", lambda: paths)
    roots = str(tmp_path / "certificate.pem")
    monkeypatch.setattr("fractality_client.platform.tls._LINUX_ROOTS", roots)

    with urlopen(f"https://127.0.0.1:{port}/", context=client_context()) as answer:
        assert answer.read() == CONTENT


@pytest.mark.usefixtures("port")
def test_a_named_root_need_not_pass_the_strict_check(tmp_path, monkeypatch) -> None:
    """Those of many companies' proxies do not. Everything else is still verified."""
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "certificate.pem"))

    context = client_context()

    assert ssl.VERIFY_X509_STRICT not in context.verify_flags
    assert (context.verify_mode, context.check_hostname) == (ssl.CERT_REQUIRED, True)


@pytest.mark.parametrize(
    ("is_named", "host", "is_trusted"),
    [
        (True, "127.0.0.1", True),
        (False, "127.0.0.1", False),
        (True, "localhost", False),
    ],
)
def test_a_certificate_can_be_named_by_a_variable(
    port, tmp_path, monkeypatch, *, is_named, host, is_trusted
) -> None:
    """An unknown one is refused, and so is one for another host."""
    if is_named:
        monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "certificate.pem"))
    with (
        nullcontext() if is_trusted else pytest.raises(URLError),
        urlopen(f"https://{host}:{port}/", context=client_context()) as answer,
    ):
        assert answer.read() == CONTENT
