"""The text comes first; its menu, outline and buttons work by key, mouse and finger."""

from typing import Final

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.page.writing import expect_body, open_note, put_note
from tests.support.daemons.browser import (
    NARROW,
    WIDE,
    barriers,
    box_of,
    keep_picture,
    open_panel,
    signed_in,
)
from tests.support.daemons.daemons import Api, wait_until

TOUCH: Final = {"is_mobile": True, "has_touch": True}
FILLER: Final = "The beams must dry for a whole winter before we can saw them.\n\n"
DIARY: Final = "First line.\n\n" + "".join(
    f"## Week {week}\n\n{FILLER * 40}### The *roof* in [[Mill|week {week}]]\n\n{FILLER}"
    for week in range(60)
)
"""Longer than the editor parses ahead."""
HEBREW: Final = """\
Start.

> ציטוט
>
> then English

> [!tip]
> עצה

- [x] משימה
- 12

| שם | ערך |
|---|---|
| א | 1 |

```
שם = 1
```

סוף.
"""
KEYBOARD: Final = """(height) => {
  Object.defineProperty(visualViewport, "height", { value: innerHeight - height });
  visualViewport.dispatchEvent(new Event("resize"));
}"""


@pytest.fixture(scope="module")
def notes(api: Api) -> Api:
    metadata = {f"field {number}": "value" for number in range(6)}
    put_note(api, "diary", DIARY, metadata=metadata)
    put_note(api, "short", "The first line.", metadata=metadata)
    put_note(api, "other", "This names [[short]].")
    api.put_edge("other", "short", type="link")
    return api


def tops_of(elements: Locator) -> list[float]:
    """Find and measure in one step: between two, the editor can replace an element."""
    return elements.evaluate_all("all => all.map((e) => e.getBoundingClientRect().top)")


def top_of(element: Locator) -> float:
    element.wait_for()
    return tops_of(element)[0]


def expect_on_top(page: Page, text: Locator, words: str) -> None:
    heading = text.locator(".heading").get_by_text(words, exact=True)
    expect(heading).to_be_in_viewport()
    assert top_of(heading) < page.viewport_size["height"] / 2


@pytest.mark.parametrize(
    ("size", "options"),
    [
        pytest.param(WIDE, {"color_scheme": "dark"}, marks=pytest.mark.variant),
        (NARROW, {"color_scheme": "light", **TOUCH}),
    ],
)
def test_the_text_comes_first(browser: Browser, notes: Api, size, options) -> None:
    """It begins in the upper third. What is folded stays so, and the menu has keys."""
    with signed_in(browser, notes, size, **options) as page:
        text = open_note(page, notes, "short")
        assert top_of(text) < size[1] / 3
        keep_picture(page, f"note-first-{size[0]}")

        page.get_by_role("button", name="Properties (6)").click()
        expect(open_panel(page, "Backlinks")).to_contain_text("This names")
        page.get_by_role("button", name="Side panel").click()
        page.reload()
        expect(page.get_by_role("textbox", name="field 5")).to_have_value("value")
        expect(page.get_by_role("tabpanel")).to_be_hidden()

        button = page.get_by_role("button", name="Actions")
        button.press("Enter")
        items = page.get_by_role("menu").locator("button")
        for key, item in (
            ("ArrowUp", items.last),
            ("ArrowDown", items.first),
            ("End", items.last),
            ("Home", items.first),
            ("d", page.get_by_role("menuitem", name="Delete")),
        ):
            page.keyboard.press(key)
            expect(item).to_be_focused()
        expect(page.get_by_role("menu")).to_be_in_viewport(ratio=1)
        assert barriers(page) == []
        keep_picture(page, f"note-menu-{size[0]}")
        page.keyboard.press("Escape")
        expect(button).to_be_focused()
        button.click()
        page.locator(".sheet-foot").click(position={"x": 9, "y": 9})
        expect(page.get_by_role("menu")).to_be_hidden()


def test_the_outline_follows_the_text(browser: Browser, notes: Api) -> None:
    """It has all headings, jumps to one, and stays beside a wide note."""
    with signed_in(browser, notes, color_scheme="light") as page:
        text = open_note(page, notes, "diary")
        outline = page.get_by_role("navigation", name="Outline")
        entries = outline.get_by_role("button")
        expect(entries).to_have_count(120)
        page.keyboard.press("Alt+w")
        expect(outline).to_be_hidden()
        expect(text).to_be_visible()

        page.keyboard.press("Alt+w")
        page.reload()
        entries.get_by_text("Week 57", exact=True).click()
        expect_on_top(page, text, "Week 57")
        expect(outline.locator("[aria-current]")).to_have_text("Week 57")
        expect(entries.nth(1)).to_have_text("The roof in week 0")
        assert barriers(page) == []
        keep_picture(page, "outline-beside")

        text.press("Control+End")
        page.keyboard.type("## Winter")
        expect(entries.last).to_have_text("Winter")


def test_a_link_offers_headings(browser: Browser, notes: Api) -> None:
    """Those of another note, or its own; and no tags."""
    put_note(notes, "links", "## Own part\n\n")
    with signed_in(browser, notes, color_scheme="dark") as page:
        text = open_note(page, notes, "links", "!")
        options = page.get_by_role("option").locator(".cm-completionLabel")
        page.keyboard.type("[[diary#roof 59")
        expect(options).to_have_text(["The roof in Mill week 59"])
        keep_picture(page, "headings-offered")
        options.click()
        page.keyboard.type(" [[#o")
        expect(options).to_have_text(["Own part"])
        options.click()
        links = "[[diary#The roof in Mill week 59]] [[#Own part]]"
        expect_body(notes, "links", f"## Own part\n\n{links}")

        text.get_by_role("link", name="diary").click()
        expect_on_top(page, text, "week 59")


def test_a_phone_has_buttons_and_an_outline(browser: Browser, notes: Api) -> None:
    """The buttons stand above the keyboard, take no focus, and cover no caret."""
    put_note(notes, "shop", FILLER * 6)
    with signed_in(browser, notes, NARROW, color_scheme="dark", **TOUCH) as page:
        text = open_note(page, notes, "diary")
        bar = page.get_by_role("toolbar")
        page.get_by_role("button", name="Side panel").tap()
        entry = page.get_by_role("button", name="Week 3", exact=True)
        expect(entry).to_be_visible()
        assert barriers(page) == []
        keep_picture(page, "outline-narrow")
        entry.tap()
        expect_on_top(page, text, "Week 3")
        expect(page.get_by_role("navigation", name="Outline")).to_be_hidden()
        expect(bar).to_be_hidden()

        text = open_note(page, notes, "shop", "!")
        expect(bar).to_be_visible()
        page.evaluate(KEYBOARD, 340)
        box = box_of(bar)
        assert box["y"] + box["height"] == NARROW[1] - 340
        for name, typed in (("List", "Nails\n"), ("Indent", ""), ("Task", "Read ")):
            bar.get_by_role("button", name=name, exact=True).tap()
            expect(text).to_be_focused()
            page.keyboard.type(typed)
        bar.get_by_role("button", name="Link").tap()
        page.keyboard.type("Diar")
        expect(page.get_by_role("option").last).to_have_text("Create note: Diar")
        expect(page.get_by_role("option").first).to_have_text("Diary")
        options = page.get_by_role("option")
        wait_until(lambda: 0 < max(tops_of(options), default=0) < box["y"])
        keep_picture(page, "touch-bar")
        page.get_by_role("option").first.tap()

        written = "- Nails\n  - [ ] Read [[diary|Diary]]"
        expect_body(notes, "shop", FILLER * 6 + written)
        assert top_of(text.locator(".cm-line").last) < box["y"] - 20
        assert barriers(page) == []


def test_each_block_has_its_side(browser: Browser, notes: Api) -> None:
    """Bars, margins and columns follow the script of the block. Code does not."""
    put_note(notes, "hebrew", HEBREW)
    with signed_in(browser, notes, color_scheme="light") as page:
        text = open_note(page, notes, "hebrew")
        for selector, count, direction in (
            (".quote", 3, "rtl"),
            (".callout", 2, "rtl"),
            (".entry", 2, "rtl"),
            ("table", 1, "rtl"),
            (".code", 3, "ltr"),
        ):
            expect(text.locator(selector)).to_have_count(count)
            for line in text.locator(selector).all():
                expect(line).to_have_css("direction", direction)
        keep_picture(page, "right-to-left")
