"""Folding, tables, typed properties and templates in the editor."""

import re
from pathlib import Path
from typing import Final

from playwright.sync_api import Browser, expect

from tests.page.test_writing import press
from tests.page.writing import body_of, choose_action, expect_body, open_note, put_note
from tests.support.daemons.browser import barriers, keep_picture, signed_in
from tests.support.daemons.daemons import Api, node_path, wait_until

SECTIONS: Final = """Intro.

## Roof

- tiles
\t- red ones
- nails

| item | cost |
|---|---|
| ladder | 5 |

## Walls

Bricks and mortar
"""


def test_headings_and_lists_fold(browser: Browser, api: Api) -> None:
    """Folding writes nothing; a match, or a key that would delete, unfolds."""
    put_note(api, "house", SECTIONS)
    with signed_in(browser, api) as page:
        text = open_note(page, api, "house")
        tiles = text.locator(".cm-line", has_text="tiles")
        tiles.get_by_role("button", name="Fold", exact=True).click()
        expect(text).not_to_contain_text("red ones")
        expect(text).to_contain_text("nails")
        keep_picture(page, "folded-item")
        assert barriers(page) == []

        choose_action(page, "Fold all headings and lists")
        expect(text).to_have_text("Intro.RoofWalls")
        keep_picture(page, "folded-all")
        page.evaluate("location.hash = '#/thought/house/%3Fmortar'")
        expect(text).to_have_text("Intro.RoofWallsBricks and mortar")
        choose_action(page, "Unfold all headings and lists")
        expect(text).to_contain_text("red ones")
        assert body_of(api, "house") == SECTIONS

        text.get_by_text("Bricks").click()
        press(page, "Control+.")
        expect(text).not_to_contain_text("Bricks")
        press(page, "Control+End ArrowLeft Backspace")
        expect(text).to_contain_text("Bricks and mortar")
        press(page, "s")
        expect_body(api, "house", SECTIONS.replace("mortar", "mortars"))


def test_a_table_by_keys_and_by_its_menu(browser: Browser, api: Api) -> None:
    """Enter cuts no row, and the menu works by finger and by keyboard."""
    table = "Costs.\n\n| item | cost |\n|---|--:|\n| tiles | 5 |\n"
    put_note(api, "costs", table)
    with signed_in(browser, api, (390, 844), has_touch=True) as page:
        text = open_note(page, api, "costs")
        expect(page.get_by_role("group", name="Properties")).to_be_hidden()
        text.get_by_text("tiles").click()
        press(page, "Enter a Tab 2 Alt+ArrowUp Alt+ArrowUp")
        table = table.replace("| tiles", "| a | 2 |\n| tiles")
        expect_body(api, "costs", table)

        text.get_by_role("button", name="Rows and columns").tap()
        expect(page.get_by_role("menuitem", name="Move row up")).to_be_disabled()
        keep_picture(page, "table-menu")
        page.get_by_role("menuitem", name="Move column left").tap()
        moved = "Costs.\n\n| cost | item |\n|--:|---|\n| 2 | a |\n| 5 | tiles |\n"
        expect_body(api, "costs", moved)
        press(page, "Shift+F10 End Enter")
        expect_body(api, "costs", "Costs.\n\n| item |\n|---|\n| a |\n| tiles |\n")
        press(page, "Control+z")
        expect_body(api, "costs", moved)
        press(page, "Enter Enter Enter x")
        expect_body(api, "costs", f"{moved}\nx\n")


BOOK: Final = """---
price: 1.50
read: 2026-03-01
due: 2026-03-01 10:00
by: "[[Author]]"
site: https://books.example/a
tags: [novel]
with:
  - "[[Author|her]]"
  - Doe, J.
rating:
---
Text.
"""
VAULT: Final = {
    ".obsidian/templates.json": '{"folder": "Forms", "dateFormat": "[in] YYYY"}',
    "Forms/Review.md": (
        "---\nprice: 9\ntags: [review]\nverdict:\n---\n{{title}} {{date}}"
    ),
    "Templates/Unused.md": "No.",
    "Author.md": "Writes.",
    "Book.md": BOOK,
}


def test_properties_and_templates(browser: Browser, api: Api, tmp_path: Path) -> None:
    """Each value keeps its kind and its style, and a template overwrites none."""
    for name, content in VAULT.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_bytes(content.encode())
    api.request("POST", "/v1/notes-folders", {"path": str(tmp_path)})
    wanted = [{"key": "Forms/Review", "name": "Review"}]
    wait_until(lambda: api.get("/v1/templates")["items"] == wanted)
    for key in ("Book", "Author"):
        wait_until(lambda key=key: api.request("GET", node_path(key)).status == 200)

    def expect_file(pattern: str) -> None:
        read = (tmp_path / "Book.md").read_text
        try:
            wait_until(lambda: re.sub(r"in \d{4}", "in YEAR", read()) == pattern)
        finally:
            assert re.sub(r"in \d{4}", "in YEAR", read()) == pattern

    with signed_in(browser, api) as page:
        open_note(page, api, "Book", "!")
        page.get_by_role("button", name="Properties (8)").click()
        author = page.get_by_role("link", name="her", exact=True)
        expect(author).to_have_attribute("href", re.compile(r"^#/t/\w+$"))
        keep_picture(page, "typed-properties")
        assert barriers(page) == []
        book = BOOK
        for name, typed, old, new in (
            ("price", "2.50", "1.50", "2.50"),
            ("read", "2027-04-02", "read: 2026-03-01", "read: 2027-04-02"),
            ("due", "2026-03-01T11:30", "10:00", "11:30"),
            ("tags", "old", "[novel]", "[novel, old]"),
            ("with 2", "Roe, R.", "Doe, J.", "Roe, R."),
        ):
            page.get_by_label(name, exact=True).fill(typed)
            page.keyboard.press("Enter")
            book = book.replace(old, new)
        expect_file(book)

        choose_action(page, "Insert template")
        page.get_by_role("option", name="Review").click()
        book = book.replace("old]", "old, review]")
        book = book.replace("rating:\n", "rating:\nverdict:\n")
        expect_file(f"{book}Book in YEAR")

        author.click()
        expect(page.get_by_role("heading", level=1)).to_have_text("Author")
        choose_action(page, "Add a property")
        expect(page.get_by_role("textbox", name="Name")).to_be_focused()


def test_a_pasted_note_gets_its_properties(browser, api, tmp_path):
    """Front matter at the top of an empty note is no prose, and keeps its lines."""
    text, file = (
        "---\ndate:  2031-03-16\nmood:\n---\n# Call\nOk\n",
        tmp_path / "Blank.md",
    )
    file.touch()
    api.request("POST", "/v1/notes-folders", {"path": str(tmp_path), "source": "more"})
    wait_until(lambda: api.request("GET", node_path("Blank")).status == 200)

    with signed_in(browser, api) as page:
        open_note(page, api, "Blank", "!")
        expect(page.get_by_role("textbox", name="Text", exact=True)).to_be_focused()
        page.keyboard.insert_text(text)

        expect(page.get_by_role("button", name="Properties (2)")).to_be_visible()
        wait_until(lambda: file.read_text() == text)


CALLOUTS: Final = """Top.

> [!example] Two ways
> Words.
> ```js
> let a = 1;
> ```
> | a | b |
> |---|---|
> | 1 | 2 |
>
> > [!warning]+ Inner
> > Careful.
> > - one
> >   - two
> > ```
> > code
> > ```

> [!tip]
> No title.

> A quote
> > in a quote
"""


def test_the_frames_of_callouts(browser: Browser, api: Api) -> None:
    """A title stands alone, code keeps the frame's colour, an inner one is indented."""
    put_note(api, "frames", CALLOUTS)
    with signed_in(browser, api) as page:
        lines = open_note(page, api, "frames").locator(".cm-line")
        expect(lines.filter(has_text="Two ways")).to_have_text("Two ways")
        words = lines.filter(has_text="Words.")
        colour = words.evaluate("line => getComputedStyle(line).backgroundColor")
        expect(lines.filter(has_text="let a")).to_have_css("background-color", colour)
        expect(words).to_have_css("padding-left", "16px")
        expect(lines.filter(has_text="Careful.")).to_have_css("padding-left", "32px")
        keep_picture(page, "callouts")
