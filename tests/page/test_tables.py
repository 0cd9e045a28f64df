"""A table stays a table while it is edited."""

import pytest
from playwright.sync_api import expect

from tests.page.test_writing import press
from tests.page.writing import choose_action, expect_body, open_note, put_note
from tests.support.daemons.browser import (
    NARROW,
    barriers,
    box_of,
    keep_picture,
    signed_in,
    wait_until_idle,
)

LONG = "The beams must dry for a whole winter before we can saw them. " * 3
WOOD = f"""Wood

| kind   | remark | cost |
| ------ | :----: | ---: |
| oak    | {LONG}| 12 |
|fir||3|
| **elm** | [[Saw\\|the saw]] |      |

End"""
PARSER_OUT_OF_TIME = "() => { let now = Date.now(); Date.now = () => (now += 25); }"


def test_cells_keep_their_places_and_one_row_changes(browser, api):
    """Bars, padding and the rule stay hidden, and other rows keep their bytes."""
    put_note(api, "wood", WOOD)
    with signed_in(browser, api) as page:
        text = open_note(page, api, "wood")
        cells = text.get_by_role("cell")
        before = [box_of(cell) for cell in cells.all()]
        cells.nth(4).click()
        expect(text.locator(".has-caret")).to_be_visible()
        keep_picture(page, "table-edited")
        for cell, box in zip(cells.all(), before, strict=True):
            assert box_of(cell) == pytest.approx(box, abs=3)
        expect(text).not_to_contain_text("|")
        assert barriers(page) == []

        page.keyboard.type("a | b\\")
        expect_body(api, "wood", WOOD.replace("fir||", r"fir|a \| b\ |"))
        expect(cells).to_have_count(9)


def test_arrows_and_clicks_go_by_cells(browser, api):
    """They skip the rule, keep the column, and follow the lines of a wrapped cell."""
    put_note(api, "walk", WOOD)
    with signed_in(browser, api) as page:
        text = open_note(page, api, "walk")
        text.get_by_text("Wood").click()
        for keys, words in (
            ("ArrowDown ArrowDown", "kind"),
            ("ArrowRight", "remark"),
            ("ArrowDown ArrowDown", LONG),
            ("End ArrowRight", "12"),
            ("ArrowDown", "3"),
            ("Home ArrowLeft ArrowLeft", "fir"),
            ("ArrowUp Home ArrowLeft", "cost"),
        ):
            press(page, keys)
            expect(text.locator(".has-caret")).to_have_text(words)
        text.get_by_role("cell", name="12").dblclick()
        press(page, "7")
        text.get_by_role("cell").last.click()
        press(page, "8 ArrowDown ArrowDown End !")
        edited = WOOD.replace("12", "7").replace("|      |", "| 8     |")
        expect_body(api, "walk", f"{edited}!")


def test_deleting_stops_at_the_edges_of_a_cell(browser, api):
    """Also in a callout with CR LF and without outer bars, after taps."""
    note = "> [!note]\r\n>\r\n> a | b | c\r\n> --|--|--\r\n> {}\r\n".format
    put_note(api, "edges", note("oak | fir | elm"))
    with signed_in(browser, api, NARROW, has_touch=True) as page:
        text = open_note(page, api, "edges")
        text.get_by_role("cell", name="elm").tap()
        text.get_by_role("cell", name="fir").tap()
        press(page, "Delete Delete Control+Backspace Control+Backspace Backspace x")
        expect_body(api, "edges", note("oak | x | elm"))
        keep_picture(page, "table-in-callout")
        press(page, "Shift+Tab Backspace y Tab Tab Backspace z")
        expect_body(api, "edges", note("|y | x | z|"))


def test_a_table_is_inserted_or_typed(browser, api):
    """The caret begins in the first cell; bars that are typed in a new row are bars."""
    put_note(api, "new", "Wood")
    with signed_in(browser, api) as page:
        open_note(page, api, "new").click()
        choose_action(page, "Insert table")
        expect(page.locator(".has-caret")).to_be_visible()
        press(page, "a Tab b Tab c Control+End")
        page.keyboard.type("| d | e |")
        table = "| a | b |\n| --- | --- |\n| c |  |\n| d | e |"
        expect_body(api, "new", f"Wood\n\n{table}")


def test_a_long_table_stays_under_the_pointer(browser, api):
    """The clicked row keeps its place, also when another program changes a row."""
    note = "Top\n\n| a | b |\n|---|---|\n"
    note += "".join(f"| row {number} | x |\n" for number in range(200))
    put_note(api, "long", note)
    with signed_in(browser, api) as page:
        cell = open_note(page, api, "long").get_by_role("cell", name="row 150")
        cell.scroll_into_view_if_needed()
        top = box_of(cell)["y"]
        cell.click()
        note = note.replace("row 149", "changed")
        put_note(api, "long", note)
        expect(page.get_by_role("cell", name="changed")).to_be_visible()
        wait_until_idle(page)
        assert box_of(cell)["y"] == pytest.approx(top, abs=5)
        press(page, "!")
        expect_body(api, "long", note.replace("row 150", "row 150!"))


def test_an_input_method_writes_in_every_empty_cell(browser, api):
    """No line end is lost at the edges of the table or beside its hidden rule."""
    note = "Top\n\n| {0} | {0} |\n|-|-|\n|{0}|{0}|\n| {0} | {0} |\n\nEnd".format
    put_note(api, "composed", note(""))
    with signed_in(browser, api) as page:
        open_note(page, api, "composed").get_by_role("cell").first.click()
        session = page.context.new_cdp_session(page)
        page.evaluate(PARSER_OUT_OF_TIME)
        for _ in range(6):
            for text in ("k", "き"):
                composition = {"text": text, "selectionStart": 1, "selectionEnd": 1}
                session.send("Input.imeSetComposition", composition)
            page.keyboard.insert_text("木")
            page.keyboard.type(" a")
            press(page, "ArrowRight")
        expect_body(api, "composed", note("木 a"))
