"""Real reverse proxies on loopback, with the recipes of docs/reference/always-on.md."""

import re
import socket
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from tests.support.daemons.daemons import wait_until
from tests.support.relay.nginx import serving_nginx, write_certificate
from tests.support.runs.requirements import require

NAME: Final = "notes.example.org"
_PAGE: Final = Path(__file__).parents[3] / "docs" / "reference" / "always-on.md"
_CADDY_OPTIONS: Final = """{{
    admin off
    auto_https off
    skip_install_trust
    ocsp_stapling off
    default_bind 127.0.0.1
    https_port {port}
    servers {{
        protocols h1 h2
    }}
}}
"""


def recipe(language: str, containing: str = "") -> str:
    """Return a code block of the page."""
    blocks = re.findall(
        rf"```{language}\n(.*?)```", _PAGE.read_text("utf-8"), re.DOTALL
    )
    (block,) = (each for each in blocks if containing in each)
    return block


def _changed(text: str, changes: Mapping[str, str]) -> str:
    for old, new in changes.items():
        assert old in text, old
        text = text.replace(old, new)
    return text


@contextmanager
def nginx(folder: Path, api_port: int, mistakes: Mapping[str, str]) -> Iterator[int]:
    """Run nginx with the recipe, of which `mistakes` replaces parts; yield its port."""
    write_certificate(folder)
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port = listener.getsockname()[1]
        local = {
            "listen 443": f"listen 127.0.0.1:{port}",
            ":7373": f":{api_port}",
            f"/etc/letsencrypt/live/{NAME}/fullchain.pem": f"{folder}/certificate.pem",
            f"/etc/letsencrypt/live/{NAME}/privkey.pem": f"{folder}/key.pem",
        }
        server = _changed(_changed(recipe("nginx"), mistakes), local)
        with serving_nginx(folder, server, listener):
            yield port


@contextmanager
def caddy(folder: Path, api_port: int, mistakes: Mapping[str, str]) -> Iterator[int]:
    """Do the same with Caddy. It gets a certificate, so that it asks nobody for one."""
    program = require("caddy")
    write_certificate(folder)
    with socket.socket() as reserved:  # Caddy can bind the port, but nobody is given it
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reserved.bind(("127.0.0.1", 0))
        port = reserved.getsockname()[1]
        tls = f"tls {folder}/certificate.pem {folder}/key.pem"
        local = {":7373": f":{api_port}", " {\n": f" {{\n    {tls}\n"}
        site = _changed(_changed(recipe("caddyfile"), mistakes), local)
        file = folder / "Caddyfile"
        file.write_text(_CADDY_OPTIONS.format(port=port) + site, "utf-8")
        places = ("HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME")
        with subprocess.Popen(
            [program, "run", "--config", file], env=dict.fromkeys(places, str(folder))
        ) as running:
            try:
                wait_until(lambda: running.poll() is not None or _is_listening(port))
                assert running.poll() is None
                yield port
            finally:
                running.kill()


def _is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0
