"""A note shows its conflicts until the person has settled them."""

import segno
from playwright.sync_api import expect

from tests.compat.programs import TODAY
from tests.support.daemons.browser import NARROW, barriers, keep_picture, signed_in
from tests.support.daemons.daemons import serving, wait_until
from tests.support.daemons.device_groups import devices, wait_in_step
from tests.system.test_conflicts import contradict


def test_a_banner_offers_either_side(browser, tmp_path):
    """One conflict after the other. Typing in its place settles one, too."""
    note = "It costs {0}0 <b>euros</b>.\n\nBring a hat.\n\nWe meet in room {0}".format
    with serving(tmp_path / "home") as daemon, signed_in(browser, daemon.api) as page:
        contradict(daemon.api, "party", *map(note, (50, 45, 60)))
        page.get_by_role("region", name="Conflicts").get_by_role("link").click()
        banner = page.locator(".conflict")
        expect(banner).to_contain_text("2 conflicts")
        expect(banner).to_contain_text("It costs 600 <b>euros</b>.")
        expect(banner.locator("mark")).to_have_text(["450", "600"])
        assert barriers(page) == []
        keep_picture(page, "conflict")

        banner.get_by_role("button", name="Keep the second").dblclick()  # counts once
        expect(banner).to_contain_text("room 45")
        text = page.locator(".cm-content")
        expect(text).to_contain_text("600")
        expect(text).not_to_contain_text("450")
        text.focus()
        page.keyboard.press("Control+End")
        page.keyboard.type("?")
        expect(banner).to_have_count(0)


def test_a_long_conflict_shows_the_words_that_differ(browser, tmp_path):
    """Each version is scrolled to its first mark."""
    note = ("We talked, " + "and talked, " * 60 + "and chose {} for the roof.").format
    with (
        serving(tmp_path / "home") as daemon,
        signed_in(browser, daemon.api, NARROW, color_scheme="dark") as page,
    ):
        contradict(daemon.api, "roof", *map(note, ("straw", "slate", "tiles")))
        page.get_by_role("region", name="Conflicts").get_by_role("link").click()
        marks = page.locator(".conflict mark")
        expect(marks).to_have_text(["slate", "tiles"])
        expect(marks.first).to_be_in_viewport()
        assert barriers(page) == []
        keep_picture(page, "conflict-long")


def test_a_banner_names_the_authors_and_settles_all(browser, tmp_path):
    """One undo takes all answers back."""
    note = "It costs {0}0 euros.\n\nBring a hat.\n\nWe meet in room {0}.\n".format
    with serving(tmp_path / "home") as daemon, signed_in(browser, daemon.api) as page:
        contradict(daemon.api, "party", *map(note, (50, 45, 60)))
        author = {"name": "Ada, laptop", "time": "2026-03-02T12:00:00.000Z"}

        def with_authors(route):
            listed = daemon.api.get("/v1/conflicts")
            for each in listed["items"]:
                each["first_author"] |= author
                each["second_author"] |= {"name": "Bob, tablet"}
            route.fulfill(json=listed)

        page.route("**/v1/conflicts?key=*", with_authors)
        page.get_by_role("region", name="Conflicts").get_by_role("link").click()
        banner = page.locator(".conflict")
        expect(banner.locator("figcaption")).to_contain_text(["Ada, laptop", "Bob"])
        expect(banner.locator("figcaption").first).to_contain_text("March")
        keep_picture(page, "conflict-authors")
        page.set_viewport_size({"width": NARROW[0], "height": NARROW[1]})
        keep_picture(page, "conflict-authors-narrow")

        banner.get_by_role("button", name="Second version for all").click()
        expect(banner).to_have_count(0)
        assert (
            daemon.api.request("GET", "/v1/nodes/party/body").content
            == note(60).encode()
        )
        page.get_by_role("button", name="Undo").click()
        expect(banner).to_contain_text("2 conflicts")


def test_a_conflict_copy_can_replace_its_original(browser, tmp_path):
    """The status and the first screen name it until then."""
    drawing = '```json\n{{"shapes": [{}]}}\n```\n'.format
    with serving(tmp_path / "home") as daemon, signed_in(browser, daemon.api) as page:
        contradict(daemon.api, "plan", *map(drawing, ("1", "1, 2", "1, 3")))
        (other,) = daemon.api.get("/v1/status")["other_versions"]
        assert other in TODAY.run(daemon.home, "status").stdout
        page.set_viewport_size({"width": NARROW[0], "height": NARROW[1]})
        page.get_by_role("region", name="Conflicts").get_by_role("link").click()
        expect(page.get_by_text("[1, 3]")).to_be_visible()
        keep_picture(page, "conflict-copy-narrow")

        page.get_by_role("button", name="Keep the copy").click()
        expect(page.locator(".conflict, .conflicts-card")).to_have_count(0)
        expect(page.get_by_text("[1, 3]")).to_be_visible()
        assert daemon.api.get("/v1/status")["other_versions"] == []


def test_a_conflict_of_pictures_shows_both_with_their_devices(browser, tmp_path):
    """Each device has replaced the picture while they were apart."""

    def draw(name, colour):
        segno.make(colour).save(tmp_path / name / "map.png", scale=6, dark=colour)

    def replace(api, name, colour):
        before = api.get("/v1/nodes/map.png")["metadata"]
        draw(name, colour)
        wait_until(lambda: api.get("/v1/nodes/map.png")["metadata"] != before)

    with devices(tmp_path, "laptop", "tablet") as both:
        for each, name in zip(both, "ab", strict=True):
            (tmp_path / name).mkdir()
            draw(name, "black")
            added = {"path": str(tmp_path / name), "source": "vault"}
            assert each.api.request("POST", "/v1/notes-folders", added).status < 300
            wait_until(lambda: both[1].api.get("/v1/nodes", type="file")["items"])
        wait_in_step(*both)
        both[0].api.request("POST", "/v1/sync", {"paused": True})
        replace(both[0].api, "a", "red")
        replace(both[1].api, "b", "blue")
        both[0].api.request("POST", "/v1/sync", {"paused": False})
        with signed_in(browser, both[0].api) as page:
            page.get_by_role("region", name="Conflicts").get_by_role("link").click()
            sides = page.locator(".conflict figure")
            for name in ("laptop", "tablet"):
                picture = sides.filter(has_text=name).get_by_role("img")
                expect(picture).to_have_js_property("naturalWidth", 114)
            keep_picture(page, "conflict-pictures")
