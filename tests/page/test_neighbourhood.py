"""A note is shown among its links and backlinks, each with its name."""

from playwright.sync_api import expect

from tests.page.mind_maps import outline_of, point_in, press, topic
from tests.support.daemons.browser import (
    NARROW,
    barriers,
    keep_picture,
    open_address,
    signed_in,
)
from tests.system.test_api_tree import imported, zipped

NOTES = {
    "Roof.md": "On [[Beams]], of [[Slate]], by [[Roofers]]. #house",
    "Beams.md": "Of [[Oak]]. They carry the [[Roof]].",
    "Oak.md": "From the [[Forest]].",
    "Forest.md": "Three steps away.",
    "Slate.md": "Grey.",
    "Grant.md": "It pays for the [[Roof]].",
    "Town.md": "It gives the [[Grant]].",
    "Rent.md": "Only the tag is the same. #house",
}


def test_one_and_two_steps(browser, api):
    """Exactly the neighbours are shown: backlinks on the left, links on the right."""
    assert imported(api, zipped(NOTES)).lines[-1]["done"]
    with signed_in(browser, api) as page:
        open_address(page, f"http://127.0.0.1:{api.port}/#/thought/Roof")
        page.get_by_role("button", name="Actions").click()
        page.get_by_role("menuitem", name="View").click()
        page.get_by_role("menuitem", name="Open local graph").click()
        expect(page.get_by_role("tree", name="Local graph: Roof")).to_be_focused()
        assert (
            outline_of(page) == "Roof\n  #house\n  Beams\n  Grant\n  Roofers\n  Slate\n"
        )
        assert (
            point_in(page, "Grant") < point_in(page, "Roof") < point_in(page, "Slate")
        )
        for label, description in (
            ("Beams", "link and backlink"),
            ("Grant", "backlink"),
            ("Roofers", "link, not created yet"),
        ):
            expect(topic(page, label)).to_have_attribute(
                "aria-description", description
            )

        page.get_by_role("button", name="Two steps").click()
        expect(topic(page, "Oak")).to_be_visible()
        two = (
            "Roof\n  #house\n  Beams\n    Oak\n  Grant\n    Town\n  Roofers\n  Slate\n"
        )
        assert outline_of(page) == two
        assert barriers(page) == []
        keep_picture(page, "neighbourhood")

        api.put_edge("Slate", "Rent", type="related")
        expect(topic(page, "Rent")).to_be_visible()
        page.mouse.click(*point_in(page, "Oak"))
        press(page, "Delete", "Shift+Enter")
        expect(topic(page, "Forest")).to_be_visible()
        page.set_viewport_size({"width": NARROW[0], "height": NARROW[1]})
        page.emulate_media(color_scheme="dark")
        assert barriers(page) == []
        keep_picture(page, "neighbourhood-narrow")
        press(page, "Enter")
        expect(page.locator(".sheet h1")).to_have_text("Oak")
