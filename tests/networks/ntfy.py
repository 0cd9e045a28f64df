"""A real ntfy server with HTTPS, and a real coturn, on the lab's public host."""

import json
import sys
from pathlib import Path
from typing import Final

from tests.networks.lab import PUBLIC, Lab
from tests.networks.machines import Device
from tests.networks.routers import Router
from tests.support.daemons.daemons import wait_until
from tests.support.relay.nginx import write_certificate
from tests.support.runs.requirements import require, unavailable

PROGRAM: Final = Path(sys.prefix) / "ntfy/bin/ntfy"
URL: Final = f"https://{PUBLIC}"
STUN: Final = f"{PUBLIC}:3478"
TURN: Final = f"turn://ada:secret@{PUBLIC}:3478"


class PublicServers:
    """The servers, and devices whose settings name them instead of the defaults."""

    def __init__(self, lab: Lab, *flags: str) -> None:
        """`flags` are for `ntfy serve`."""
        if not PROGRAM.exists():
            unavailable("needs ntfy, which `make networks` installs")
        require("turnserver")
        self.lab, self._flags = lab, flags
        self.log = lab.folder / "ntfy.log"
        write_certificate(lab.folder, PUBLIC)
        self.certificate = lab.folder / "certificate.pem"
        lab.public.spawn(
            *("turnserver", "-n", "--no-cli", "--no-tls", "--no-dtls"),
            *(f"--listening-ip={PUBLIC}", "--realm=lab", "--log-file=stdout"),
            *("--lt-cred-mech", "--user=ada:secret", f"--userdb={lab.folder}/users"),
            f"--pidfile={lab.folder}/turn.pid",
            log=lab.folder / "turn.log",
        )
        self.start()

    def start(self) -> None:
        """Start ntfy. At this level it logs each request with its headers and body."""
        folder = self.lab.folder
        self._ntfy = self.lab.public.spawn(
            *(str(PROGRAM), "--log-level=trace", "--log-format=json", "serve"),
            *("--listen-http=127.0.0.1:80", f"--listen-https={PUBLIC}:443"),
            *(f"--cert-file={self.certificate}", f"--key-file={folder}/key.pem"),
            *self._flags,
            log=self.log,
        )
        wait_until(lambda: ":443" in self.lab.public.run("ss", "-Htln"), 20)

    def stop(self) -> None:
        self._ntfy.kill()
        self._ntfy.wait()

    def device(self, name: str, router: Router, **variables: str) -> Device:
        """Return a device without a home."""
        return self.lab.device(name, router, **self._variables(), **variables)

    def person(self, name: str, router: Router, *, is_on: bool = True) -> Device:
        """Return the running first device of a new person."""
        device = self.lab.person(name, router, **self._variables())
        if is_on:
            device.command("internet", "on", "--ntfy", URL)
        return device

    def published(self) -> list[dict]:
        """Return the log entries of the messages that ntfy has accepted."""
        return [e for e in self._entries() if e["message"] == "Received message"]

    def refusals(self) -> list[int]:
        """Return the error codes of the requests that ntfy has refused."""
        return [each["error_code"] for each in self._entries() if "http_status" in each]

    def _entries(self) -> list[dict]:
        lines = self.log.read_text().splitlines()
        return [json.loads(e) for e in lines if e.startswith("{") and e.endswith("}")]

    def _variables(self) -> dict[str, str]:
        return {"SSL_CERT_FILE": str(self.certificate), "FRACTALITY_STUN_SERVER": STUN}


def sent_by(device: Device) -> int:
    """Return how many messages a device has sent today."""
    return device.api.get("/v1/internet")["ntfy_servers"][0]["sent_today"]


def wait_listening(*devices: Device) -> None:
    for each in devices:
        wait_until(
            lambda api=each.api: api.get("/v1/internet")["ntfy_servers"][0]["connected"]
        )


def pair_over_internet(desk: Device, laptop: Device) -> None:
    """Join with the invitation as a chat delivers it, and start the new device."""
    text = desk.api.request("POST", "/v1/pairing", {}).document["invitation"]
    pasted = f"Here you are:\n> {text[:70]}\n> {text[70:]}\nsee you"
    laptop.command(
        "join", pasted, "--internet", "--name", laptop.home.name, "--key-file"
    )
    laptop.start()
