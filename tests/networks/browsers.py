"""The web app of a device in the lab, in this machine's Chromium."""

import select
import socket
import threading
from contextlib import ExitStack, suppress

from playwright.sync_api import expect

from tests.networks.machines import MachineApi
from tests.networks.ntfy import URL
from tests.support.daemons.browser import barriers, keep_picture


def forward(cleanup: ExitStack, device) -> None:
    """Let the browser reach a device's web app, at the same port of this machine."""
    listening = cleanup.enter_context(
        socket.create_server(("127.0.0.1", device.api.port))
    )
    cleanup.callback(listening.shutdown, socket.SHUT_RDWR)

    def serve(outer) -> None:
        with outer, suppress(OSError):
            with device.machine.inside():
                inner = socket.create_connection(outer.getsockname())
            with inner:
                while True:
                    source = select.select([outer, inner], [], [])[0][0]
                    if not (data := source.recv(65536)):
                        return
                    (inner if source is outer else outer).sendall(data)

    def accept() -> None:
        with suppress(OSError):
            while outer := listening.accept()[0]:
                threading.Thread(target=serve, args=[outer], daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()


def press(page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).last.click()


def switch_on(page) -> None:
    """Agree to the servers, which the page names."""
    expect(page.locator(".internet-switch")).to_contain_text(URL)
    with page.expect_response(lambda each: each.request.method == "PATCH"):
        page.get_by_label("Connect over the internet").check()


def anywhere(page) -> str:
    """Turn the switch on beside an invitation; return the new invitation."""
    expect(page.get_by_text("It works only in the network")).to_be_visible()
    keep_picture(page, "internet-nearby")
    switch_on(page)
    expect(page.get_by_text("It works from any network")).to_be_visible()
    assert barriers(page) == []
    return page.get_by_role("textbox", name="Invitation").input_value()


def welcome_screen(device):
    device.process = device.spawn("--browser")
    line = next(each for each in device.process.stdout if "http://" in each)
    port, token = int(line.rpartition(":")[2]), (device.home / "token").read_text()
    device.api = MachineApi(port, token, device.machine)
    return device
