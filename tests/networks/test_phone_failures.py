"""What browsers on real phones are known to do, imitated or switched on in Chromium."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Playwright, expect, sync_playwright

from tests.networks.lab import Lab
from tests.networks.phones import APP, Phone, PhoneHome, phone_home
from tests.support.daemons.browser import keep_picture, open_address
from tests.support.daemons.daemons import wait_until

pytestmark = pytest.mark.quick_row

CLOSABLE_DATABASE = """{
    const [connections, open] = [[], IDBFactory.prototype.open];
    IDBFactory.prototype.open = function (...given) {
        if (window.isServerLost) {
            window.refusals += 1;
            throw new DOMException("Connection to the server lost", "UnknownError");
        }
        const request = open.apply(this, given);
        request.addEventListener("success", () => connections.push(request.result));
        return request;
    };
    window.closeDatabase = (isServerLost) => {
        Object.assign(window, { isServerLost, refusals: 0 });
        connections.splice(0).forEach((each) => each.close());
    };
}"""
NO_KEYS = """{
    const put = IDBObjectStore.prototype.put;
    IDBObjectStore.prototype.put = function (value, key) {
        if (value?.secret instanceof CryptoKey && window.refusesKeys) {
            throw new DOMException("The object can not be cloned.", "DataCloneError");
        }
        return put.call(this, value, key);
    };
}"""
PAIRED_AT_ONCE = """{
    const parse = JSON.parse;
    const paired = { state: "paired", secret: btoa("s".repeat(32)) };
    JSON.parse = (text) =>
        (text.includes('"asking"')
        ? { ...paired, protocol: parse(text).protocol } : parse(text));
}"""
LOCAL_NETWORK_CHECKS = "--enable-features=LocalNetworkAccessChecksWebRTC"
ANSWER_IS_PENDING = """{
    const add = RTCPeerConnection.prototype.addIceCandidate;
    RTCPeerConnection.prototype.addIceCandidate = function (candidate) {
        return top.allowed.then(() => add.call(this, candidate));
    };
    window.allowed = new Promise((resolve) => (window.allow = resolve));
    navigator.permissions.query = async () => ({ state: "prompt" });
}"""


@pytest.fixture(scope="module")
def playwright() -> Iterator[Playwright]:
    with sync_playwright() as running:
        yield running


@pytest.fixture
def home(lab: Lab, playwright: Playwright) -> Iterator[PhoneHome]:
    with phone_home(lab, playwright) as made:
        yield made


def phone_with(home: PhoneHome, script: str, *flags: str) -> Phone:
    phone = home.phone()
    phone.flags += flags
    page = phone.start(reduced_motion="reduce")
    page.add_init_script(script)
    open_address(page, f"{APP}#/say")
    return phone


def new_code(home: PhoneHome) -> str:
    made = home.desk.api.request("POST", "/v1/phones/invitation", {"app": APP}).document
    return f"{made['address']} {made['code']}"


def confirm(home: PhoneHome, check: str) -> None:
    assert home.desk.api.request("POST", "/v1/phones", {"check": check}).status == 204


def test_a_closed_database_is_opened_again(home: PhoneHome) -> None:
    """IOS closes it in the background. While it cannot be opened, the app says so."""
    phone = phone_with(home, CLOSABLE_DATABASE)
    phone.pair()

    phone.page.evaluate("closeDatabase(false)")
    phone.capture("After a while")
    wait_until(lambda: home.labels() == ["After a while"], 60)

    phone.page.evaluate("closeDatabase(true), dispatchEvent(new Event('offline'))")
    phone.type("Without a database")
    phone.page.locator("#say-new").click()
    expect(phone.page.get_by_text("The phone could not store this")).to_be_visible()
    expect(phone.page.locator(".phone-line")).to_contain_text("Offline.")

    phone.page.evaluate("closeDatabase(false)")
    phone.page.locator("#say-new").click()
    phone.wait_until_it_says("Connected directly.")
    wait_until(lambda: home.labels() == ["After a while", "Without a database"], 60)


def test_a_key_that_cannot_be_stored_is_reported(home: PhoneHome) -> None:
    """At first the computer is not even called, so its code stays good."""
    phone, code = phone_with(home, NO_KEYS), new_code(home)
    told = phone.page.get_by_role("alert")

    phone.page.evaluate("window.refusesKeys = true")
    phone.type_code(code)
    expect(told).to_contain_text("cannot store the phone's key")
    assert home.desk.api.get("/v1/phones/invitation")["state"] == "open"

    phone.page.evaluate("window.refusesKeys = false")
    phone.type_code(code)
    check = phone.check()
    phone.page.evaluate("window.refusesKeys = true")
    confirm(home, check)
    expect(told).to_contain_text("could not store the pairing")
    assert phone.stored("pairing") == []


def test_a_browser_without_webrtc_is_told_so(home: PhoneHome) -> None:
    """Neither the code nor a firewall is blamed."""
    phone = phone_with(home, "delete window.RTCPeerConnection")

    phone.type_code(new_code(home))

    expect(phone.page.get_by_role("alert")).to_contain_text("has no WebRTC")


def test_no_secret_is_taken_before_digits_were_shown(home: PhoneHome) -> None:
    """The first state that the phone reads is `paired`, with a secret."""
    phone = phone_with(home, PAIRED_AT_ONCE)

    phone.type_code(new_code(home))

    expect(phone.page.get_by_role("alert")).to_contain_text("has not confirmed")
    assert phone.stored("pairing") == []


def test_a_denied_local_network_is_named(home: PhoneHome) -> None:
    """Chromium's real check is on. With the permission, the same code pairs."""
    phone, code = phone_with(home, "", LOCAL_NETWORK_CHECKS), new_code(home)
    phone.page.context.grant_permissions([])  # and deny all others

    phone.type_code(code)
    expect(phone.page.get_by_role("alert")).to_contain_text("reach your local network")
    keep_picture(phone.page, "phone-denied")

    phone.page.context.grant_permissions(["local-network-access"])
    phone.type_code(code)
    confirm(home, phone.check())
    phone.wait_until_it_says("Connected directly.")


def test_pairing_waits_for_the_answer_to_the_prompt(home: PhoneHome) -> None:
    """Until then, the browser holds the computer's addresses back."""
    phone = phone_with(home, ANSWER_IS_PENDING)

    phone.type_code(new_code(home))
    expect(phone.page.get_by_role("alert")).to_contain_text("allow it")
    keep_picture(phone.page, "phone-prompt")
    phone.page.evaluate("allow()")

    confirm(home, phone.check())
    phone.wait_until_it_says("Connected directly.")
