"""A real nginx with the configuration of the manual, and a certificate for it."""

import re
import signal
import socket
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from ipaddress import IPv4Address
from pathlib import Path
from typing import Final

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    NoEncryption,
    PrivateFormat,
)

from tests.support.runs.requirements import require

_PAGE: Final = Path(__file__).parents[3] / "docs" / "reference" / "relay.md"
_WHOLE: Final = """
daemon off;
pid {folder}/pid;
error_log {folder}/error.log;
events {{}}
http {{
    client_body_temp_path {folder}/body;
    proxy_temp_path {folder}/proxy;
    fastcgi_temp_path {folder}/fastcgi;
    uwsgi_temp_path {folder}/uwsgi;
    scgi_temp_path {folder}/scgi;
    {server}
}}
"""


@contextmanager
def nginx(
    folder: Path, *relay_ports: int, plain_host: str = "", host: str = "127.0.0.1"
) -> Iterator[int]:
    """Run nginx before the processes of a relay; yield its port on `host`.

    With `plain_host` it listens there instead, without TLS.
    `certificate.pem` in the folder is the authority that a client has to trust.
    """
    if not (folder / "certificate.pem").exists():
        write_certificate(folder, host)
    with socket.create_server((plain_host or host, 0)) as listener:
        port = listener.getsockname()[1]
        server = documented_server(folder, port, relay_ports[0])
        if len(relay_ports) > 1:
            server = with_upstream(server, relay_ports)
        if plain_host:
            server = server.replace(f"127.0.0.1:{port} ssl", f"{plain_host}:{port}")
        server = server.replace(f"127.0.0.1:{port} ssl", f"{host}:{port} ssl")
        with serving_nginx(folder, server, listener):
            yield port


@contextmanager
def serving_nginx(folder: Path, server: str, listener: socket.socket) -> Iterator[None]:
    """Run nginx with one `server` block. It takes the socket, which is closed here."""
    program, configuration = require("nginx"), folder / "nginx.conf"
    configuration.write_text(_WHOLE.format(folder=folder, server=server))
    with listener:
        running = subprocess.Popen(
            [program, "-e", folder / "error.log", "-c", configuration],
            pass_fds=[listener.fileno()],
            # It takes over the socket, as from the nginx before an upgrade.
            env={"NGINX": f"{listener.fileno()};"},
        )
    try:
        yield
    finally:
        running.send_signal(signal.SIGTERM)
        running.wait()


def documented_server(folder: Path, port: int, relay_port: int) -> str:
    """Return the page's configuration with the ports and certificate of a test."""
    (server,) = re.findall(r"```nginx\n(.*?)```", _PAGE.read_text(), re.DOTALL)
    changes = {
        "    listen [::]:443 ssl;\n": "",
        "listen 443 ssl": f"listen 127.0.0.1:{port} ssl",
        "127.0.0.1:7375": f"127.0.0.1:{relay_port}",
        "/etc/letsencrypt/live/relay.example.org/fullchain.pem": (
            f"{folder}/certificate.pem"
        ),
        "/etc/letsencrypt/live/relay.example.org/privkey.pem": f"{folder}/key.pem",
    }
    for documented, changed in changes.items():
        assert documented in server
        server = server.replace(documented, changed)
    return str(server)


def with_upstream(server: str, ports: Sequence[int]) -> str:
    """Return a configuration for two processes, as the manual has it."""
    page = _PAGE.with_name("relay-processes.md").read_text(encoding="utf-8")
    (upstream,) = re.findall(r"```nginx\n(.*?)```", page, re.DOTALL)
    for number, port in zip((5, 6), ports, strict=True):
        upstream = upstream.replace(f"10.0.0.{number}:7375", f"127.0.0.1:{port}")
    passing = " ".join(re.findall(r"`(proxy_.*?;)`", page))
    return str(upstream) + re.sub(r"proxy_pass .*;", passing, server)


def write_certificate(folder: Path, host: str = "127.0.0.1") -> None:
    """Write a certificate for a host that is its own authority, and its key."""
    key = ec.generate_private_key(ec.SECP256R1())  # browsers take no Ed25519
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "a relay's test")])
    now = datetime.now(UTC)
    address = x509.IPAddress(IPv4Address(host))
    certificate = (
        x509.CertificateBuilder(
            issuer_name=name,
            subject_name=name,
            public_key=key.public_key(),
            serial_number=x509.random_serial_number(),
            not_valid_before=now - timedelta(days=1),
            not_valid_after=now + timedelta(days=1),
        )
        .add_extension(x509.SubjectAlternativeName([address]), critical=False)
        .add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=True)
        .sign(key, SHA256())
    )
    private = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    (folder / "key.pem").write_bytes(private)
    (folder / "certificate.pem").write_bytes(certificate.public_bytes(Encoding.PEM))
