"""A working day in the page. Its pictures are those of the guide."""

import pytest
from playwright.sync_api import Browser, expect

from tests.support.daemons.browser import barriers, keep_picture, signed_in
from tests.support.daemons.daemons import Api, node_path, wait_until
from tests.system.test_api_tree import imported, zipped

SIZE = (1100, 720)
ROOF = """\
---
due: 2027-03-01
---
Two roofers have looked at it. Both say that [[The beams|the beams]] can stay. #house

## Offers

| Roofer | Slate | Ready by |
|---|--:|---|
| From the valley | 41,000 | May |
| From the town | 38,500 | August |

## Next steps

- [x] Ask for two offers
- [ ] Apply for [[The grant]]

> [!warning] Before the first snow
> The north side must be closed.
"""
NOTES = {
    "Building/The roof.md": ROOF,
    "Building/The beams.md": "They are of oak, and carry [[The roof]] since 1820.",
    "Building/The wheel.md": "It turns again. The roof of its shed still leaks.",
    "Money/The grant.md": "The town pays a third of a new roof, if it is of slate.",
    "Money/Rent.md": "A bakery could rent the ground floor. #house",
    "Journal/2026-12-01.md": "Climbed on the roof. Eleven slates are missing.",
}


@pytest.fixture(scope="module")
def notes(api: Api) -> Api:
    assert imported(api, zipped(NOTES), file="The mill").lines[-1]["done"]
    return api


def test_a_day_by_keys(browser: Browser, notes: Api) -> None:
    """One finds a note, and ticks a task: one byte changes."""
    with signed_in(browser, notes, SIZE, color_scheme="dark") as page:
        page.keyboard.type("/roof")
        expect(page.get_by_text("Eleven slates")).to_be_visible()
        keep_picture(page, "finding")

        page.keyboard.press("Enter")
        page.emulate_media(color_scheme="light")
        page.set_viewport_size({"width": 1280, "height": 860})
        expect(page.get_by_role("cell", name="38,500")).to_be_visible()
        expect(
            page.get_by_role("region", name="Files").locator("[aria-current]")
        ).to_be_visible()
        expect(page.get_by_role("button", name="Next steps")).to_be_visible()
        page.mouse.move(0, 0)
        assert barriers(page) == []
        page.get_by_role("heading", level=1).first.focus()
        keep_picture(page, "note")

        before = notes.request("GET", node_path("Building/The roof", "/body")).content
        page.get_by_role("checkbox", checked=False).click()
        wait_until(
            lambda: (
                notes.request("GET", node_path("Building/The roof", "/body")).content
                == before.replace(b"[ ]", b"[x]")
            )
        )
