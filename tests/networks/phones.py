"""A phone in the lab: Chromium on a machine of its own, and a host for its app.

The host and the relay's nginx speak real TLS. The phone trusts their key, and no other.
"""

import base64
import hashlib
import json
import os
import re
import shlex
import signal
import ssl
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any, Final

from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from playwright.sync_api import Error, Locator, Page, Playwright, expect

from tests.networks.lab import PUBLIC, RELAY_PORT, Lab
from tests.networks.machines import Device, Machine
from tests.networks.routers import Router
from tests.support.daemons.browser import (
    FLAGS,
    NARROW,
    chromium_program,
    note_fault,
    open_address,
    wait_until_idle,
)
from tests.support.daemons.daemons import FAULT_IN_LOG, node_path, wait_until
from tests.support.relay.nginx import nginx, write_certificate
from tests.support.relay.recipe import recipe_file
from tests.support.relay.running import Relay
from tests.support.runs.requirements import require

APP: Final = f"https://{PUBLIC}/notes/"
ANDROID: Final = (
    "Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko)"
    " Chrome/156.0.0.0 Mobile Safari/537.36"
)

_STANDS_STILL: Final = """([store, method]) => {
    const begin = IDBDatabase.prototype.transaction;
    const act = IDBObjectStore.prototype[method];
    IDBDatabase.prototype.transaction = function (...given) {
        const made = begin.apply(this, given);
        made.addEventListener("complete", () => made.isLast && alert());
        return made;
    };
    IDBObjectStore.prototype[method] = function (...given) {
        this.transaction.isLast ||= this.name === store;
        return act.apply(this, given);
    };
}"""


class _Quiet(SimpleHTTPRequestHandler):
    def log_message(self, *_: Any) -> None:
        pass


class _Host(ThreadingHTTPServer):
    def server_bind(self) -> None:
        self.socket.bind(self.server_address)  # without asking for its own name

    def handle_error(self, *_: Any) -> None:
        pass  # a browser was killed


def chromium_on(machine: Machine, folder: Path) -> Path:
    """Return a program that runs Chromium on a machine, and notes its process."""
    program, noted = folder / f"chromium-{machine.name}", folder / f"{machine.name}.pid"
    entering = shlex.join(("nsenter", f"--net={machine.path}", chromium_program()))
    program.write_text(f'#!/bin/sh\necho $$ > {noted}\nexec {entering} "$@"\n')
    program.chmod(0o755)
    return program


class Phone:
    """The app, as a person uses it. Its browser keeps its storage between starts."""

    page: Page

    def __init__(self, home: PhoneHome, name: str) -> None:
        self.machine = home.lab.machine(name, home.lab.home)
        self.faults: list[str] = []
        self.flags: list[str] = []
        self.app = APP
        self._home, self._folder = home, home.lab.folder
        self._browser = ExitStack()

    def start(self, **options: Any) -> Page:
        """Start the browser, with an empty page."""
        width, height = NARROW
        context = self._home.playwright.chromium.launch_persistent_context(
            self._folder / f"{self.machine.name}-profile",
            executable_path=chromium_on(self.machine, self._folder),
            args=[*FLAGS, *self.flags, self._home.trusting],
            viewport={"width": width, "height": height},
            **{"is_mobile": True, "has_touch": True, "user_agent": ANDROID, **options},
        )
        self._browser.callback(context.close)
        self.page = context.pages[0]
        self.page.on("pageerror", lambda error: self.faults.append(repr(error)))
        self.page.on("console", lambda said: note_fault(said, self.faults))
        return self.page

    def open(self, **options: Any) -> Page:
        """Start the browser, and open the app as its icon does."""
        open_address(self.start(reduced_motion="reduce", **options), f"{self.app}#/say")
        return self.page

    def close(self) -> None:
        with suppress(Error):
            self._browser.close()

    def kill(self) -> None:
        """End all processes of the browser at once, as a phone does."""
        group = int((self._folder / f"{self.machine.name}.pid").read_text())
        # Playwright crashes if it saves a trace while it cleans up after a browser.
        with self.page.context.expect_event("close"):
            os.killpg(group, signal.SIGKILL)
        self.close()

    @contextmanager
    def killed_after(self, store: str, method: str) -> Iterator[None]:
        """Kill the browser when it has ended the next transaction that does this."""
        self.page.evaluate(_STANDS_STILL, [store, method])
        self.page.on("dialog", lambda _: None)  # so that it stays open
        with self.page.expect_event("dialog", timeout=60_000):
            yield
        self.kill()

    def fly(self) -> None:
        """Turn flight mode on."""
        self.machine.ip("address flush dev eth0", "link set eth0 down")

    def go_to(self, router: Router) -> None:
        self.machine.ip("link set eth0 up")
        self._home.lab.move(self, router)

    def type_code(self, typed: str) -> None:
        self.page.get_by_label("Address and code").fill(typed)
        self.page.get_by_role("button", name="Pair", exact=True).click()

    def pair(self) -> None:
        """Type a new code of the desk, and confirm there; the app is installed then."""
        api = self._home.desk.api
        made = api.request("POST", "/v1/phones/invitation", {"app": self.app}).document
        self.type_code(f"{made['address']} {made['code']}")
        answer = api.request("POST", "/v1/phones", {"check": self.check()})
        assert answer.status == 204, answer
        self.page.evaluate("navigator.serviceWorker.ready.then(() => undefined)")
        self.wait_until_it_says("Connected directly.")

    def check(self) -> str:
        """Return the digits that the phone shows while it waits to be confirmed."""
        expect(self.page.get_by_text("Confirm on your computer")).to_be_visible()
        return self.page.get_by_role("heading").inner_text().replace(" ", "")

    def tab(self, name: str) -> None:
        self.page.locator("nav.tabs").get_by_role("link", name=name).click()

    def wait_until_it_says(self, text: str) -> None:
        self.tab("Settings")
        expect(self.page.get_by_role("main")).to_contain_text(text)

    def type(self, text: str) -> None:
        self.tab("Search")
        self.page.get_by_role("textbox", name="Search notes").fill(text)

    def capture(self, text: str) -> None:
        self.type(text)
        self.page.locator("#say-new").click()
        expect(self.page.get_by_role("textbox", name="Search notes")).to_be_empty()

    def take_photo(self, text: str, picture: Any) -> None:
        self.type(text)
        self.page.get_by_label("Take a photo").set_input_files(picture)
        expect(self.page.get_by_role("textbox", name="Search notes")).to_be_empty()

    def open_kept(self) -> None:
        """Open what was just kept, by the notice."""
        self.page.get_by_role("button", name="Open", exact=True).click()
        wait_until_idle(self.page)

    def read(self, words: str) -> Locator:
        """Open the first hit of a search; return its text."""
        self.type(words)
        self.page.locator(".say-hit").first.click()
        wait_until_idle(self.page)
        return self.page.locator(".cm-content").first

    def stored(self, store: str) -> list[Any]:
        """Return what is in a store of its database."""
        found = self.page.evaluate(
            """(name) => new Promise((done) => {
                indexedDB.open("fractality").onsuccess = ({ target: { result } }) => {
                    const asked = result.transaction(name).objectStore(name).getAll();
                    asked.onsuccess = () => done(JSON.stringify(asked.result));
                    result.close();
                };
            })""",
            store,
        )
        return json.loads(found)

    def wait_stored(self, store: str, holds: Any) -> None:
        wait_until(lambda: holds(self.stored(store)), 60)


class PhoneHome:
    """A person's desk at home, and the app on a static host."""

    def __init__(
        self, lab: Lab, playwright: Playwright | None, cleanup: ExitStack
    ) -> None:
        self.lab, self.playwright, self._cleanup = lab, playwright, cleanup
        write_certificate(lab.folder, PUBLIC)
        self.certificate = lab.folder / "certificate.pem"
        key = x509.load_pem_x509_certificate(self.certificate.read_bytes()).public_key()
        public = key.public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
        trusted = base64.b64encode(hashlib.sha256(public).digest()).decode()
        self.trusting = f"--ignore-certificate-errors-spki-list={trusted}"
        self.phones: list[Phone] = []
        self.desk: Device = lab.person(
            "desk", lab.home, SSL_CERT_FILE=str(self.certificate)
        )
        self.desk.command("phone", "files", str(lab.folder / "host" / "notes"))
        self._serve(lab.folder / "host")

    def _serve(self, folder: Path) -> None:
        context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        context.load_cert_chain(self.certificate, self.lab.folder / "key.pem")
        _Host.request_queue_size = 128
        with self.lab.public.inside():
            host = _Host((PUBLIC, 443), partial(_Quiet, directory=str(folder)))
        host.socket = context.wrap_socket(
            host.socket, server_side=True, do_handshake_on_connect=False
        )
        threading.Thread(target=host.serve_forever, args=(0.05,), daemon=True).start()
        self._cleanup.callback(host.server_close)
        self._cleanup.callback(host.shutdown)

    def phone(self, name: str = "phone") -> Phone:
        """Return a new phone at home, whose browser does not run yet."""
        self.phones.append(Phone(self, name))
        self._cleanup.callback(self.phones[-1].close)
        return self.phones[-1]

    def paired_phone(self, **options: Any) -> Phone:
        phone = self.phone()
        phone.open(**options)
        phone.pair()
        return phone

    def relay(self, *flags: str) -> tuple[Relay, str]:
        """Return a relay behind the nginx of the manual, which the desk has added."""
        relay = self.lab.relay("--host", "127.0.0.1", "--behind-proxy", *flags)
        with self.lab.public.inside():
            port = self._cleanup.enter_context(
                nginx(self.lab.folder, RELAY_PORT, host=PUBLIC)
            )
        address = f"https://{PUBLIC}:{port}"
        self.desk.command(
            "relay", "add", relay.invitation.replace("https://HOST", address)
        )
        return relay, address

    def relay_behind_caddy(self) -> str:
        """Add the relay of the manual's recipe; return its address.

        Caddy gets the lab's certificate. tests/systemd has it get one by ACME.
        """
        settings = recipe_file("/etc/default/fractality-relay")
        names = re.findall(r"FRACTALITY_RELAY_(\w+)=true", settings)
        flags = (f"--{name.lower().replace('_', '-')}" for name in names)
        relay = self.lab.relay("--host", "127.0.0.1", *flags)
        folder, address = self.lab.folder, f"https://{PUBLIC}:8443"
        site = recipe_file("/etc/caddy/Caddyfile").replace(
            "$NAME {", f"{address} {{\ntls {self.certificate} {folder}/key.pem"
        )
        options = "{\nadmin off\nauto_https off\nskip_install_trust\n}\n"
        (folder / "Caddyfile").write_text(options + site)
        caddy = (require("caddy"), "run", "--config", f"{folder}/Caddyfile")
        self.lab.public.spawn("env", f"HOME={folder}", *caddy, log=folder / "caddy.log")
        wait_until(lambda: ":8443" in self.lab.public.run("ss", "-Htln"), 60)
        self.desk.command(
            "relay", "add", relay.invitation.replace("https://HOST", address)
        )
        return address

    def write(self, key: str, label: str, text: str) -> None:
        """Write a note on the desk."""
        self.desk.api.put_node(key, label)
        path = node_path(key, "/body")
        assert self.desk.api.request("PUT", path, content=text.encode()).status == 204

    def text(self, key: str) -> str:
        return self.desk.api.request("GET", node_path(key, "/body")).content.decode()

    def labels(self) -> list[str]:
        """Return those of the desk's thoughts, the oldest first."""
        found = self.desk.api.get(
            "/v1/nodes", order="created", type="thought", limit=1000
        )
        return [each["label"] for each in reversed(found["items"])]


@contextmanager
def phone_home(lab: Lab, playwright: Playwright | None) -> Iterator[PhoneHome]:
    """Yield a home for phones; fail if an app reports an error, or the desk a fault."""
    with ExitStack() as cleanup:
        home = PhoneHome(lab, playwright, cleanup)
        yield home
        faults = [fault for each in home.phones for fault in each.faults]
        assert not faults, faults
        assert not re.search(FAULT_IN_LOG, home.desk.log), home.desk.log
