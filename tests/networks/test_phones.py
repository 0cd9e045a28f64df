"""The app of a phone in Chromium: at home, in flight mode, and behind other routers."""

import json
import re
import subprocess
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from io import BytesIO
from pathlib import Path
from random import Random

import pytest
import segno
from playwright.sync_api import Playwright, expect, sync_playwright

from tests.networks.lab import Lab
from tests.networks.phones import APP, PhoneHome, chromium_on, phone_home
from tests.page.mind_maps import expect_tree
from tests.page.writing import choose_action
from tests.support.daemons.browser import (
    FLAGS,
    barriers,
    keep_picture,
    open_address,
    open_view,
    signed_in,
)
from tests.support.daemons.daemons import PROGRAM, Api, node_path, wait_until
from tests.support.relay.running import Relay

pytestmark = pytest.mark.quick_row
LIST = "Flour\nSalt\nYeast\n\nThe oven is hot at 10:00.\n"


@pytest.fixture(scope="module")
def playwright() -> Iterator[Playwright]:
    with sync_playwright() as running:
        yield running


@pytest.fixture
def home(lab: Lab, playwright: Playwright) -> Iterator[PhoneHome]:
    with phone_home(lab, playwright) as made:
        yield made


def node_called(api: Api, label: str) -> dict:
    (found,) = [
        x for x in api.get("/v1/nodes", limit=1000)["items"] if x["label"] == label
    ]
    return found


def photo(size: int = 0) -> dict:
    """Return a picture, as a camera gives it; a PNG may have anything after its end."""
    drawn = BytesIO()
    segno.make("a photo").save(drawn, kind="png", scale=8, dark="#a8470a")
    content = drawn.getvalue() + Random(1).randbytes(size)
    return {"name": "image.png", "mimeType": "image/png", "buffer": content}


def photo_of(api: Api, label: str) -> bytes:
    key = node_called(api, label)["key"]
    (file,) = api.get(node_path(key, "/files"))["items"]
    return api.request("GET", f"/v1/files/{file['hash']}").content


def sql(relay: Relay, statement: str):
    """Ask the relay's database; Playwright has the event loop of this thread."""
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(relay.sql, statement).result()


def are_left(entries: list[dict]) -> bool:
    return len(entries) >= 3 and all(each.get("isLeft") for each in entries)


def has_text(key: str):
    return lambda notes: any(x["node"]["key"] == key and x.get("text") for x in notes)


def camera(folder: Path, link: str) -> list[str]:
    """Return the flags for a camera that looks at the QR code of a link."""
    rows = list(segno.make_qr(link, error="m").matrix_iter(scale=8, border=8))
    size = len(rows)
    light = bytes(40 if dark else 220 for row in rows for dark in row)
    head = f"YUV4MPEG2 W{size} H{size} F10:1 Ip A1:1 C420jpeg\nFRAME\n"
    film = folder / "camera.y4m"
    film.write_bytes(head.encode() + light + b"\x80" * (size * size // 2))
    fakes = (f"--use-fake-{each}-for-media-stream" for each in ("device", "ui"))
    return [*fakes, f"--use-file-for-fake-video-capture={film}"]


def test_a_phone_is_scanned_confirmed_and_ended_in_the_page(home: PhoneHome) -> None:
    """Without a host there is no code. The ended phone erases its notes."""
    desk, phone = home.desk, home.phone()
    home.write("bread", "Bread", LIST)
    program = chromium_on(desk.machine, home.lab.folder)
    with (
        home.playwright.chromium.launch(executable_path=program, args=FLAGS) as browser,
        signed_in(browser, desk.api) as page,
    ):
        open_address(page, f"http://127.0.0.1:{desk.api.port}/#/devices")
        page.get_by_role("button", name="Add a phone").click()
        dialog = page.get_by_role("dialog")
        expect(dialog).to_contain_text("could read and change them")
        keep_picture(page, "phone-host")
        dialog.get_by_label("Address of the app").fill(f"{APP}elsewhere")
        dialog.get_by_role("button", name="Use it").click()
        expect(dialog).to_contain_text("The app is not at this address")
        expect(dialog.get_by_role("img")).to_have_count(0)

        dialog.get_by_label("Address of the app").fill(APP)
        with page.expect_response(lambda each: each.status == 201) as made:
            dialog.get_by_role("button", name="Use it").click()
        expect(dialog.get_by_role("img")).to_be_visible()
        keep_picture(page, "phone-code")
        assert barriers(page) == []
        phone.flags = camera(home.lab.folder, made.value.json()["link"])
        scan = phone.open().get_by_role("button", name="Scan the code")
        expect(scan).to_be_visible()
        keep_picture(phone.page, "phone-pairing")
        assert barriers(phone.page) == []
        scan.click()

        check = phone.check()
        expect(dialog).to_contain_text(f"{check[:3]} {check[3:]}")
        keep_picture(page, "phone-asks")
        dialog.get_by_role("button", name="Yes, pair it").click()
        expect(phone.read("yeast")).to_contain_text("The oven is hot")
        keep_picture(phone.page, "phone-note")
        assert phone.page.evaluate(EXPORTABLE) == [False, False]

        listed = page.get_by_role("listitem", name="Phone: Chrome on Android")
        listed.get_by_role("button", name="Sign out").click()
        expect(phone.page.get_by_text("This phone was signed out")).to_be_visible()
    phone.wait_stored("notes", lambda notes: notes == [])
    phone.wait_stored("answers", lambda answers: answers == [])
    assert phone.stored("pairing") == []


LATE_CODES = """() => {
    const [send, waiting] = [fetch, []];
    window.codes = 0;
    window.fetch = async (address, request) => {
        const isNew = address.endsWith("/invitation") && request.method === "POST";
        window.codes += isNew;
        const answer = await send(address, request);
        if (isNew) {
            for (const _ of [1, 2, 3]) await new Promise((go) => waiting.push(go));
        } else if (address.endsWith("/invitation")) {
            waiting.splice(0).forEach((go) => go());
        }
        return answer;
    };
}"""
"""Lets polls tell of the new host before its code arrives."""


@pytest.mark.parametrize("nats", ["sym:sym"])
def test_the_app_is_found_at_a_relay_behind_caddy(home: PhoneHome) -> None:
    """It is used only after a yes. The QR code opens it; the relay then carries it."""
    desk, phone = home.desk, home.phone()
    app = f"{home.relay_behind_caddy()}/app/"
    for answer in ("", "\n", "n\n"):
        declined = desk.attempt("phone", "add", typed=answer)
        assert (declined.status != 0, app in declined.text) == (True, True)
    program = chromium_on(desk.machine, home.lab.folder)
    with (
        home.playwright.chromium.launch(executable_path=program, args=FLAGS) as browser,
        signed_in(browser, desk.api) as page,
    ):
        open_address(page, f"http://127.0.0.1:{desk.api.port}/#/devices")
        page.get_by_role("button", name="Add a phone").click()
        dialog = page.get_by_role("dialog")
        expect(dialog).to_contain_text(app)
        keep_picture(page, "phone-at-relay")
        assert barriers(page) == []
        assert desk.api.get("/v1/phones/invitation")["app"] is None

        page.evaluate(LATE_CODES)
        with page.expect_response(lambda each: each.status == 201) as made:
            dialog.get_by_role("button", name="Yes, I trust it").click()
        expect(dialog.get_by_role("img")).to_be_visible()
        assert page.evaluate("codes") == 1
        keep_picture(page, "phone-code-of-relay")
        phone.start().goto(made.value.json()["link"])
        pair = phone.page.get_by_role("button", name="Pair with")
        expect(pair).to_be_visible()
        expect(phone.page.get_by_role("status")).to_contain_text("First install")
        keep_picture(phone.page, "phone-opened-by-code")
        assert phone.page.url.startswith(app)
        pair.click()
        expect(dialog).to_contain_text(phone.check()[:3])
        dialog.get_by_role("button", name="Yes, pair it").click()
        phone.wait_stored("pairing", lambda known: known and known[0]["relays"])

    phone.go_to(home.lab.away)
    phone.capture("From the train")
    wait_until(lambda: home.labels() == ["From the train"], 60)
    phone.wait_until_it_says("Connected through your relay.")


EXPORTABLE = """() => new Promise((done) => {
    indexedDB.open("fractality").onsuccess = ({ target: { result } }) => {
        const asked = result.transaction("pairing").objectStore("pairing").get(0);
        asked.onsuccess = () => Promise.all(
            [["pkcs8", asked.result.own.privateKey], ["raw", asked.result.secret]].map(
                (each) => crypto.subtle.exportKey(...each).then(() => true, () => false)
            )
        ).then(done);
    };
})"""


def test_a_code_is_typed_and_confirmed_on_the_command_line(home: PhoneHome) -> None:
    """It is typed in capitals, with spaces. A second phone cannot use it."""
    desk, phone, other = home.desk, home.phone(), home.phone("other")
    assert "fractality phone files" in desk.attempt("phone", "add").text
    command = [PROGRAM, "--home", desk.home, "phone", "add", "--app", APP]
    pipes = {
        "stdin": subprocess.PIPE,
        "stdout": subprocess.PIPE,
        "stderr": subprocess.STDOUT,
    }
    with desk.machine.inside():
        adding = subprocess.Popen(command, env=desk.variables, text=True, **pipes)
    with adding:
        try:
            typed = next(line for line in adding.stdout if ":7374" in line)
            phone.open()
            phone.type_code(typed.upper().replace("-", " "))
            check = phone.check()
            other.open()
            other.type_code(typed)
            expect(other.page.get_by_role("alert")).to_contain_text(
                "No computer answered"
            )
            adding.stdin.write("y\n")
            adding.stdin.close()
            said = adding.stdout.read()
        except BaseException:
            adding.kill()
            raise

    assert f"Chrome on Android wants to pair. Does your phone show {check}?" in said
    assert adding.returncode == 0
    phone.wait_until_it_says("Connected directly.")
    assert desk.command("sessions").count("Chrome on Android (phone)") == 1


def test_what_is_caught_in_flight_mode_arrives_once(home: PhoneHome) -> None:
    """The browser is killed, and the daemon. A thought keeps its time and its tag."""
    desk, phone, picture = home.desk, home.paired_phone(), photo(3_000_000)
    phone.close()
    phone.fly()
    page, began = phone.open(), time.time()
    phone.capture("Ask the miller about #rye")
    keep_picture(page, "phone-say")
    phone.open_kept()
    expect(page.locator(".sheet")).to_contain_text("Only on this phone.")
    page.locator(".cm-content").click()
    page.keyboard.type("He is in on Mondays.")
    phone.take_photo("The wheel\n- of #oak\n- 1742", picture)
    phone.open_kept()
    expect(page.locator(".cm-line")).to_contain_text(["of #oak", "1742"])
    expect(page.get_by_role("img", name="Pasted image")).to_have_js_property(
        "naturalWidth", 152
    )
    expect(page.locator(".phone-line")).to_contain_text(
        "Offline. 2 only on this phone."
    )
    keep_picture(page, "phone-photo")
    assert barriers(page) == []
    phone.wait_until_it_says("Waiting for your computer")
    keep_picture(page, "phone-outbox")
    assert barriers(page) == []
    caught = time.time()
    phone.kill()

    phone.go_to(home.lab.home)
    phone.open()
    wait_until(home.labels, 60)
    desk.kill()
    phone.kill()
    desk.start()
    phone.open()
    phone.wait_until_it_says("Everything you wrote here is synced to your computer.")

    assert home.labels() == ["Ask the miller about #rye", "The wheel"]
    first = node_called(desk.api, "Ask the miller about #rye")
    assert began <= datetime.fromisoformat(first["created_at"]).timestamp() <= caught
    assert home.text(first["key"]) == "He is in on Mondays."
    assert [
        x["to"] for x in desk.api.get("/v1/edges", **{"from": first["key"]})["items"]
    ] == ["tag:rye"]
    second = node_called(desk.api, "The wheel")["key"]
    assert re.fullmatch(
        r"- of #oak\n- 1742\n\n!\[\[Pasted image \d+\.png]]\n", home.text(second)
    )
    wait_until(lambda: "tag:oak" in str(desk.api.get("/v1/edges", **{"from": second})))
    assert photo_of(desk.api, "The wheel") == picture["buffer"]


def test_a_note_is_found_offline_and_edited_on_both_sides(home: PhoneHome) -> None:
    """The desk moves a line that the phone edits, and both change one word."""
    desk = home.desk
    home.write("bread", "Bread", LIST)
    home.write("cafe", "Sunday", "We met at the Café <b>Müller</b>.")
    phone = home.paired_phone()
    phone.wait_stored(
        "notes", lambda notes: has_text("bread")(notes) and has_text("cafe")(notes)
    )
    phone.close()
    phone.fly()
    home.write("bread", "Bread", "Yeast\nFlour\nSalt\n\nThe oven is hot at 11:00.\n")

    page = phone.open()
    expect(page.locator(".phone-line")).to_contain_text("Offline. Notes as of")
    phone.type("muller cafe")
    expect(page.locator(".say-hit")).to_have_text(
        ["SundayWe met at the Café <b>Müller</b>."]
    )
    expect(page.locator(".say-hit mark")).to_have_text(["Café", "Müller"])
    keep_picture(page, "phone-finding")
    text = phone.read("yeast")
    text.get_by_text("Yeast").click()
    page.keyboard.press("End")
    page.keyboard.type(", fresh")
    text.get_by_text("The oven").click()
    page.keyboard.press("End")
    for _ in "10:00.":
        page.keyboard.press("Backspace")
    page.keyboard.type("12:00.")
    for bullets in (1, 0):
        page.get_by_role("toolbar").get_by_role("button", name="List").tap()
        expect(text.locator(".entry")).to_have_count(bullets)
    keep_picture(page, "phone-writing")
    page.get_by_role("button", name="Rename").click()
    page.keyboard.type("Rye bread\n")
    phone.wait_stored("outbox", lambda entries: entries[-1]["kind"] == "label")
    phone.kill()

    phone.go_to(home.lab.home)
    phone.open()
    phone.wait_until_it_says("is synced to your computer")
    both = "The oven is hot at 11:00.\n\nThe oven is hot at 12:00.\n"
    assert home.text("bread") == f"Yeast, fresh\nFlour\nSalt\n\n{both}"
    assert desk.api.get(node_path("bread"))["label"] == "Rye bread"


def test_what_it_says_is_true_whenever_it_was_closed(home: PhoneHome) -> None:
    """It is killed when it has stored its first note, and when it has been ended."""
    api, phone = home.desk.api, home.phone()
    home.write("bread", "Bread", LIST)
    phone.open().evaluate("navigator.serviceWorker.ready.then(() => undefined)")
    made = api.request("POST", "/v1/phones/invitation", {"app": APP}).document
    phone.type_code(f"{made['address']} {made['code']}")
    with phone.killed_after("notes", "put"):
        api.request("POST", "/v1/phones", {"check": phone.check()})
    phone.fly()

    expect(phone.open().locator(".phone-line")).to_contain_text("Offline. Notes as of")
    expect(phone.read("yeast")).to_contain_text("The oven is hot")

    (listed,) = api.get("/v1/sessions")["items"]
    home.desk.command("sessions", "end", listed["id"])
    with phone.killed_after("pairing", "clear"):
        phone.go_to(home.lab.home)

    expect(phone.open().get_by_label("Address and code")).to_be_visible()
    assert phone.stored("notes") == phone.stored("answers") == []


def test_an_open_note_follows_the_desk_and_gets_its_links(home: PhoneHome) -> None:
    """Both write in it while they are linked."""
    desk, phone = home.desk, home.paired_phone()
    home.write("cafe", "Sunday", "")
    home.write("bread", "Bread", LIST)
    text = phone.read("yeast")
    expect(text).to_contain_text("10:00")
    home.write("bread", "Bread", LIST + "From the desk.\n")
    expect(text).to_contain_text("From the desk.")
    text.get_by_text("Salt").click()
    phone.page.keyboard.press("End")
    phone.page.keyboard.type(" for [[Sunday]]")
    for action in ("Save as Markdown", "Save as HTML"):
        with phone.page.expect_download() as download:
            choose_action(phone.page, action)
        assert b"Salt for " in download.value.path().read_bytes()
    wait_until(lambda: desk.api.get("/v1/edges", **{"from": "bread"})["items"], 60)
    assert (
        home.text("bread")
        == LIST.replace("Salt", "Salt for [[Sunday]]") + "From the desk.\n"
    )


def test_a_mind_map_is_edited_on_both_sides(home: PhoneHome) -> None:
    """A topic from the phone reaches the desk, and one from the desk the phone."""
    api, phone = home.desk.api, home.paired_phone()
    home.write("bread", "Bread", LIST)
    phone.read("yeast")
    page = phone.page
    page.get_by_role("button", name="Actions").click()
    page.get_by_role("menuitem", name="View").click()
    page.get_by_role("menuitem", name="Open as mind map").click()
    page.get_by_role("button", name="Add child").click()
    page.keyboard.type("Rye\n")
    expect_tree(page, api, "bread", "Bread\n  Rye\n")
    text = api.request("GET", "/v1/nodes/bread/body").content
    api.request("PUT", "/v1/nodes/bread/body", content=text.rstrip() + b"\n- Spelt\n")
    expect_tree(page, api, "bread", "Bread\n  Rye\n  Spelt\n")


def test_a_phone_that_was_set_back_loses_nothing(home: PhoneHome) -> None:
    """Its next entry has a number that the daemon has taken already."""
    phone = home.paired_phone()
    phone.capture("Before")
    phone.wait_until_it_says("is synced to your computer")
    phone.fly()
    phone.page.evaluate(
        """() => new Promise((done) => {
            indexedDB.open("fractality").onsuccess = ({ target: { result } }) => {
                const writing = result.transaction("numbers", "readwrite");
                writing.objectStore("numbers").put(0, "entries");
                writing.oncomplete = () => done();
            };
        })"""
    )
    phone.close()
    phone.open()
    phone.capture("After")
    assert [each["number"] for each in phone.stored("outbox")] == [1]

    phone.go_to(home.lab.home)
    phone.wait_until_it_says("is synced to your computer")

    assert home.labels() == ["Before", "After"]


def test_a_share_is_kept_once_the_person_has_seen_it(home: PhoneHome) -> None:
    """It comes as the system sends it, in flight mode, and outlives a kill."""
    phone, picture = home.paired_phone(), photo()
    manifest = phone.page.context.new_cdp_session(phone.page).send(
        "Page.getAppManifest"
    )
    assert manifest["errors"] == []
    target = json.loads(manifest["data"])["share_target"]
    phone.fly()
    phone.page.goto("about:blank")
    phone.page.set_content(
        f"""<form action="{APP}{target["action"]}" method="{target["method"]}"
            enctype="{target["enctype"]}">
        <input name="title" value="Water wheels"><input type="file" name="files">
        <input name="url" value="https://example.org/w">
        <input name="text" value="https://example.org/w"><button>Share</button>"""
    )
    phone.page.locator("[type=file]").set_input_files(picture)
    phone.page.get_by_role("button", name="Share").click()
    expect(phone.page.get_by_role("dialog")).to_contain_text("Water wheels")
    keep_picture(phone.page, "phone-shared")
    phone.kill()

    phone.open().get_by_role("dialog").get_by_role("button", name="Save").click()
    phone.open_kept()
    expect(phone.page.locator(".sheet")).to_contain_text("Only on this phone.")
    phone.go_to(home.lab.home)
    phone.wait_until_it_says("is synced to your computer")

    assert home.labels() == ["Water wheels"]
    key = node_called(home.desk.api, "Water wheels")["key"]
    assert home.text(key).startswith("https://example.org/w\n\n![[Pasted image ")
    assert photo_of(home.desk.api, home.labels()[0]) == picture["buffer"]
    assert phone.stored("shares") == []


def test_it_keeps_no_more_than_the_person_has_set(home: PhoneHome) -> None:
    """The pinned note stays, although it is the oldest. One that lacks says so."""
    api = home.desk.api
    for number in range(8):
        home.write(f"note-{number}", f"Note {number}", f"word{number} " * 15_000)
    api.request("PUT", "/v1/pins/note-0")
    phone = home.paired_phone()
    phone.wait_stored("notes", lambda notes: sum("text" in x for x in notes) == 8)

    open_view(phone.page, "Graph")
    phone.wait_stored("answers", lambda kept: "/v1/land/names" in str(kept))
    phone.tab("Settings")
    phone.page.get_by_role("button", name="1 MB").click()

    phone.wait_stored("notes", lambda notes: len(notes) == 4)
    kept = {x["node"]["key"] for x in phone.stored("notes")}
    assert "note-0" in kept
    phone.fly()
    phone.close()
    phone.open()
    open_view(phone.page, "Graph")
    expect(phone.page.get_by_role("group", name="Graph")).to_contain_text("Note")
    lacking = next(f"note-{x}" for x in range(8) if f"note-{x}" not in kept)
    phone.page.goto(f"{APP}#/thought/{lacking}")
    expect(phone.page.locator(".sheet")).to_contain_text("not available offline")


@pytest.mark.parametrize("nats", ["cone:sym"])
@pytest.mark.parametrize("protocol", ["pcp", "nat-pmp", "upnp"])
def test_away_it_uses_the_mapped_port(home: PhoneHome, protocol) -> None:
    """It is behind a symmetric NAT, and there is no relay."""
    home.lab.home.map_ports(protocol)
    home.desk.command("peers", "--map-port", "on")
    assert home.lab.home.mapped("udp") == {}
    phone, outer = home.paired_phone(), f"{home.lab.home.outer}:7374"
    phone.wait_stored("pairing", lambda known: outer in known[0]["addresses"])

    phone.go_to(home.lab.away)
    phone.capture("From the train")

    wait_until(lambda: home.labels() == ["From the train"], 60)
    phone.wait_until_it_says("Connected directly.")
    assert home.desk.stop() == 0
    assert home.lab.home.mapped("udp") == {}


@pytest.mark.parametrize("nats", ["sym:sym"])
def test_away_it_uses_the_relay_also_while_the_daemon_is_off(home: PhoneHome) -> None:
    """The relay serves the app, and has no words. At last the phone is ended."""
    desk, phone, picture = home.desk, home.phone(), photo(300_000)
    relay, address = home.relay("--phone-app")
    phone.app = f"{address}/app/"
    phone.start(reduced_motion="reduce").goto(f"{address}/app")
    phone.pair()
    phone.wait_stored("pairing", lambda known: known[0]["relays"])
    phone.go_to(home.lab.away)
    home.write("bread", "Bread", LIST)
    phone.wait_until_it_says("Connected through your relay.")
    expect(phone.read("yeast")).to_contain_text("The oven is hot")

    desk.stop()
    phone.capture("While the desk sleeps")
    phone.take_photo("The wheel", picture)
    phone.wait_stored("outbox", are_left)
    phone.wait_until_it_says("2 changes are only on this phone.")
    phone.kill()
    assert (
        sql(
            relay,
            "SELECT count(*) FROM box_item WHERE position('sleeps' IN sealed) = 0",
        )
        == 8
    )
    desk.start()
    wait_until(lambda: sql(relay, "SELECT count(*) FROM box_item") == 0, 60)
    assert photo_of(desk.api, "The wheel") == picture["buffer"]
    phone.open()
    phone.wait_until_it_says("is synced to your computer")
    assert home.labels() == ["Bread", "While the desk sleeps", "The wheel"]

    phone.fly()
    phone.capture("After the end")
    (listed,) = desk.api.get("/v1/sessions")["items"]
    desk.command("sessions", "end", listed["id"])
    phone.go_to(home.lab.home)
    expect(phone.page.get_by_role("main")).to_contain_text("This phone was signed out")
    expect(phone.page.get_by_role("main")).to_contain_text(
        "1 change is only on this phone"
    )
    assert "After the end" not in home.labels()

    phone.pair()
    phone.wait_until_it_says("is synced to your computer")
    assert home.labels()[3:] == ["After the end"]


@pytest.mark.parametrize("nats", ["sym:sym"])
def test_a_relay_that_tampers_changes_and_loses_nothing(home: PhoneHome) -> None:
    """It changes, repeats and drops messages; it changes and withholds the outbox."""
    desk, (relay, _), phone = home.desk, home.relay(), home.paired_phone()
    phone.wait_stored("pairing", lambda known: known[0]["relays"])
    phone.close()
    phone.go_to(home.lab.away)
    desk.stop()
    phone.open()
    for text in ("First", "Second", "Third"):
        phone.capture(text)
    phone.wait_stored("outbox", are_left)
    phone.close()
    sql(
        relay,
        "UPDATE box_item SET sealed = set_byte(sealed, 90, get_byte(sealed, 90) # 1)"
        " WHERE get_byte(name, 7) = 2",
    )
    desk.start()
    wait_until(lambda: "a relay returned a damaged entry" in desk.log, 60)
    assert home.labels() == ["First"]

    ways = {
        "changed": lambda message: [message[:-1] + bytes([message[-1] ^ 1])],
        "repeated": lambda message: [message, message],
        "dropped": lambda _: [],
    }
    plan = [(way, is_up) for way in ways.values() for is_up in (True, False)]
    seen, ended = [], []

    def pass_on(socket) -> None:
        server, (way, is_up) = (
            socket.connect_to_server(),
            plan.pop() if plan else (None, None),
        )

        def carrier(to, *, is_tampered):
            count = iter(range(10**6))

            def carry(message) -> None:
                seen.append(message)
                for each in (
                    way(message) if next(count) == 3 and is_tampered else [message]
                ):
                    to.send(each)

            return carry

        socket.on_message(carrier(server, is_tampered=is_up is True))
        server.on_message(carrier(socket, is_tampered=is_up is False))
        socket.on_close(lambda *_: (ended.append(way), server.close()))
        server.on_close(lambda *_: (ended.append(way), socket.close()))

    phone.start().route_web_socket("**/v1/pass", pass_on)
    phone.page.goto(APP)
    wait_until(lambda: phone.page.evaluate("1") and not plan and len(ended) >= 6, 120)
    phone.wait_until_it_says("is synced to your computer")

    assert home.labels() == ["First", "Second", "Third"]
    assert not any(b"Second" in each or b"/v1/" in each for each in seen)
    # Playwright runs the sockets of `pass_on` in the page, and sends on closed ones.
    late = "WebSocket is already in CLOSING or CLOSED state."
    phone.faults[:] = [each for each in phone.faults if each != late]


def test_what_was_erased_leaves_a_phone_that_was_off(home: PhoneHome) -> None:
    """The note goes, and so do the answers that were kept before."""
    api = home.desk.api
    home.write("bank", "Bank", "The PIN is 4711.")
    home.write("bread", "Bread", LIST)
    phone = home.paired_phone()
    phone.wait_stored("notes", has_text("bank"))
    phone.read("4711")
    phone.wait_stored("answers", lambda kept: "/v1/nodes/bank/" in str(kept))
    phone.tab("Search")
    phone.close()

    assert api.request("POST", "/v1/erasures", {"keys": ["bank"]}).status == 200
    phone.open()

    phone.wait_stored("notes", lambda notes: "4711" not in str(notes))
    assert "/v1/nodes/bank/" not in str(phone.stored("answers"))
    assert has_text("bread")(phone.stored("notes"))
