"""Erasing in the page: it says what goes, and then what remains."""

from io import BytesIO

import segno
from playwright.sync_api import expect

from tests.page.writing import choose_action
from tests.support.daemons.browser import (
    barriers,
    keep_picture,
    signed_in,
    wait_until_idle,
)
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import devices, wait_in_step

IS_CACHED = """(path) => fetch(path, {cache: "only-if-cached", mode: "same-origin"})
    .then((response) => response.ok, () => false)"""


def write(api, key, text):
    api.put_node(key, key.title())
    api.request("PUT", node_path(key, "/body"), content=text.encode())


def show(page, place):
    page.evaluate("(place) => { location.hash = place; }", place)
    wait_until_idle(page)


def press(within, name):
    within.get_by_role("button", name=name, exact=True).click()


def trash(api):
    return [each["key"] for each in api.get("/v1/nodes", trash="true")["items"]]


def test_a_thought_is_erased_only_after_a_yes(browser, api):
    """The dialog outlives the sheet, and speaks German, too."""
    write(api, "bank", "The PIN is 4711.")
    with signed_in(browser, api, locale="de-DE") as page:
        show(page, "#/thought/bank")
        dialog = page.locator("dialog")
        choose_action(page, "Endgültig löschen…")
        expect(dialog.get_by_role("listitem")).to_have_text(["Bank"])
        press(dialog, "Abbrechen")
        assert api.request("GET", node_path("bank")).status == 200

        choose_action(page, "Endgültig löschen…")
        press(dialog, "Endgültig löschen")

        expect(dialog).to_contain_text("ändere es trotzdem")
        keep_picture(page, "erased")
        assert barriers(page) == []
        assert api.request("GET", node_path("bank")).status == 404
        assert "bank" not in trash(api)
        expect(page.get_by_text("4711")).to_have_count(0)


def test_an_open_editor_cannot_undo_into_an_erased_version(browser, api):
    """The present text stays."""
    write(api, "door", "Code 4711")
    with signed_in(browser, api) as page:
        show(page, "#/thought/door")
        text = page.locator(".cm-content")
        text.click()
        page.keyboard.press("End")
        for _ in "4711":
            page.keyboard.press("Backspace")
        wait_until(
            lambda: api.request("GET", "/v1/nodes/door/body").content == b"Code "
        )
        former = text.element_handle()

        choose_action(page, "Erase earlier versions…")
        press(page.locator("dialog"), "Erase")
        press(page.locator("dialog"), "Close")

        page.wait_for_function("(former) => !former.isConnected", arg=former)
        text.click()
        page.keyboard.press("Control+z")
        expect(text).to_have_text("Code")


def test_one_entry_of_the_trash_is_erased_and_then_all(browser, api):
    """The list follows."""
    for key in ("one", "two", "three"):
        write(api, key, key)
        api.request("DELETE", node_path(key))
    with signed_in(browser, api) as page:
        show(page, "#/alive/trash")
        dialog = page.locator("dialog")
        page.get_by_role("checkbox", name="Two").click()
        press(page, "Erase…")
        press(dialog, "Erase")
        press(dialog, "Close")
        expect(page.locator(".alive li")).to_have_count(2)
        assert sorted(trash(api)) == ["one", "three"]

        press(page, "Empty the trash…")
        expect(dialog.get_by_role("listitem")).to_have_count(2)
        keep_picture(page, "emptying-the-trash")
        assert barriers(page) == []
        press(dialog, "Erase")
        press(dialog, "Close")

        expect(page.get_by_text("The trash is empty.")).to_be_visible()


def test_what_another_device_erased_is_brought_back_or_erased_now(browser, tmp_path):
    """A card on the land offers both."""
    with (
        devices(tmp_path, "laptop", "desk") as (laptop, desk),
        signed_in(browser, desk.api) as page,
    ):
        card = page.get_by_role("region", name="Pending erasures")
        for key in ("kept", "gone"):
            write(laptop.api, key, f"The text of {key}")
        wait_in_step(laptop, desk)

        laptop.api.request("POST", "/v1/erasures", {"keys": ["kept"]})
        expect(card).to_contain_text("kept erased on")
        expect(page.get_by_text("Kept", exact=True)).to_have_count(0)
        keep_picture(page, "pending-erasures")
        assert barriers(page) == []
        press(card, "Restore")
        expect(card).to_have_count(0)
        body = desk.api.request("GET", node_path("kept", "/body"))
        assert body.content == b"The text of kept"

        laptop.api.request("POST", "/v1/erasures", {"keys": ["gone"]})
        press(card, "Erase now")
        press(page.locator("dialog"), "Erase")
        expect(card).to_have_count(0)
        wait_until(lambda: desk.api.get("/v1/erasures")["count"] == 0)


def test_an_open_embed_follows_its_note_and_its_picture(browser, api):
    """It shows each edit, and only the name of what is erased, also on paper."""

    def attach(text):
        picture = BytesIO()
        segno.make(text).save(picture, kind="png", scale=1, border=0)
        path = node_path("travel", "/files?name=scan.png")
        png = {"Content-Type": "image/png"}
        return api.request("POST", path, content=picture.getvalue(), headers=png)

    write(api, "bank", "The PIN is 4711.")
    write(api, "travel", "Pack\n\n![[bank]]\n\n![[scan.png]]\n")
    scan = attach("a scan").document["key"]
    with signed_in(browser, api) as page:
        show(page, "#/thought/travel")
        text = page.locator(".cm-content").first
        expect(text).to_contain_text("4711")
        expect(text.get_by_role("img", name="scan.png")).to_be_visible()

        write(api, "bank", "The PIN is 0815.")
        expect(text).to_contain_text("0815")
        api.request("POST", "/v1/erasures", {"keys": ["bank", scan]})

        expect(text.get_by_role("link")).to_have_text(["bank", "scan.png"])
        page.evaluate("dispatchEvent(new Event('beforeprint'))")
        expect(page.locator(".printed").get_by_text("Pack")).to_have_count(1)
        expect(page.get_by_text("The PIN")).to_have_count(0)
        expect(page.locator("img[alt='scan.png']")).to_have_count(0)


def test_a_picture_is_not_kept_in_the_cache_of_the_browser(browser, api):
    """No erasure would reach it there."""
    picture = BytesIO()
    segno.make("a scan").save(picture, kind="png")
    write(api, "passport", "")
    path = node_path("passport", "/files?name=scan.png")
    png = {"Content-Type": "image/png"}
    api.request("POST", path, content=picture.getvalue(), headers=png)
    (file,) = api.get(node_path("passport", "/files"))["items"]
    with signed_in(browser, api) as page:
        show(page, "#/thought/passport")
        expect(page.get_by_role("img", name="scan.png")).to_be_visible()

        assert not page.evaluate(IS_CACHED, f"/v1/files/{file['hash']}")
