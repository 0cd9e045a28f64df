"""A paste gives the Markdown of an import, and stays where it was put."""

from collections.abc import Iterator
from contextlib import contextmanager

from playwright.sync_api import Browser, Page, Route, expect

from tests.page.test_writing import GIVE, press
from tests.page.writing import expect_body, open_note, put_note
from tests.support import clipboards
from tests.support.daemons.browser import (
    barriers,
    keep_picture,
    signed_in,
    wait_until_idle,
)
from tests.support.daemons.daemons import Api

CONVERTER = "**/v1/html-to-markdown*"
POWER, PLAIN, MARKDOWN = "10<sup>3</sup> <b>l</b>", "103 l", "10<sup>3</sup> **l**"
AS_PLAIN = "Pasted as plain text"


def paste(page: Page, plain: str, html: str = "") -> None:
    text = page.get_by_role("textbox", name="Text", exact=True)
    text.evaluate(GIVE, {"html": html, "plain": plain})


@contextmanager
def held_conversions(page: Page, count: int = 1) -> Iterator[None]:
    """Hold the requests back until the block ends."""
    held: list[Route] = []
    page.route(CONVERTER, lambda route: held.append(route))  # noqa: PLW0108  # no builtin
    yield
    while len(held) < count:
        page.evaluate("0")
    for each in held:
        each.continue_()
    wait_until_idle(page)
    page.unroute(CONVERTER)


def test_real_clipboards(browser: Browser, api: Api) -> None:
    """Powers and formulas stay, losses are named, and coloured code stays plain."""
    put_note(api, "clips", "")
    with signed_in(browser, api) as page:
        open_note(page, api, "clips", "!")
        for html, written in clipboards.AS_MARKDOWN.items():
            press(page, "Control+a")
            paste(page, "plain", html)
            expect_body(api, "clips", written)
        notice = page.locator(".notice")
        expect(notice).to_contain_text("Pictures that were left out: 1.")
        expect(notice).to_contain_text("color (1)")
        assert barriers(page) == []
        keep_picture(page, "paste-notice")

        press(page, "Control+a")
        paste(page, "# Roof\n\n- a_b * 2", clipboards.CODE_EDITOR)
        wait_until_idle(page)
        expect_body(api, "clips", "# Roof\n\n- a_b * 2")


def test_typing_during_the_conversion(browser: Browser, api: Api) -> None:
    """Each paste keeps its place and is one step of undo; the caret stays, too."""
    put_note(api, "typing", "A\r\nTank: ")
    with signed_in(browser, api) as page:
        open_note(page, api, "typing", "!")
        with held_conversions(page, 2):
            paste(page, PLAIN, POWER)
            paste(page, "b\nc", "<p><i>b</i></p><p>c</p>")
            press(page, "Control+Home x")
        press(page, "y")
        both = f"A\r\nTank: {MARKDOWN}*b*\r\n\r\nc"
        expect_body(api, "typing", f"xy{both}")

        press(page, "Control+z")
        if page.get_by_role("textbox", name="Text").inner_text().startswith("x"):
            press(page, "Control+z")  # a pause parted the two letters
        expect_body(api, "typing", both)
        for left in (f"A\r\nTank: {MARKDOWN}", "A\r\nTank: "):
            press(page, "Control+z")
            expect_body(api, "typing", left)
        press(page, "Control+y")
        expect_body(api, "typing", f"A\r\nTank: {MARKDOWN}")


def test_a_paste_that_is_undone_edited_or_left(browser: Browser, api: Api) -> None:
    """Late Markdown overwrites nothing, and the person learns what stayed plain."""
    put_note(api, "late", "Old")
    put_note(api, "next", "Next")
    with signed_in(browser, api) as page:
        open_note(page, api, "late", "!")
        with held_conversions(page):
            press(page, "Control+a")
            paste(page, PLAIN, POWER)
            press(page, "Control+z")
        expect(page.get_by_text(AS_PLAIN)).to_have_count(0)
        expect_body(api, "late", "Old")

        with held_conversions(page):
            paste(page, PLAIN, POWER)
            press(page, "ArrowLeft m")
        expect(page.get_by_text(AS_PLAIN)).to_be_visible()
        expect_body(api, "late", "103 ml")

        page.reload()
        open_note(page, api, "late", "!")
        with held_conversions(page):
            press(page, "Control+a")
            paste(page, PLAIN, POWER)
            page.evaluate("location.hash = '#/thought/next'")
            expect(page.get_by_role("heading", level=1)).to_have_text("Next")
        expect(page.get_by_text(AS_PLAIN)).to_be_visible()
        expect_body(api, "late", PLAIN)
        expect_body(api, "next", "Next")


def test_plain_text_stays_if_the_conversion_fails(browser: Browser, api: Api) -> None:
    """HTML that is too large or too complex; a large picture alone is no reason."""
    put_note(api, "fails", "")
    with signed_in(browser, api) as page:
        open_note(page, api, "fails", "!")
        paste(page, "a", "<b>" + "ä" * 2_100_000)
        expect(page.get_by_text("larger than 4 MiB")).to_be_visible()
        paste(page, "b", "<i>" + "<br>" * 250_000)
        expect(page.get_by_text(f"{AS_PLAIN}, without")).to_be_visible()
        paste(page, "c", f'<b>c</b><img src="data:image/png;base64,{"A" * 5_000_000}">')
        expect_body(api, "fails", "ab**c**")

        page.route(CONVERTER, lambda route: route.abort())
        paste(page, "d", "<b>d</b>")
        expect(page.get_by_text(f"{AS_PLAIN}, without")).to_be_visible()
        expect_body(api, "fails", "ab**c**d")


def test_a_paste_stays_in_its_cell(browser: Browser, api: Api) -> None:
    """Plain or converted; after the last bar, pasted rows are rows."""
    head = "Wood\n\n| a | b |\n|---|---|\n"
    put_note(api, "cells", f"{head}| oak | 1 |")
    with signed_in(browser, api) as page:
        open_note(page, api, "cells").get_by_role("cell", name="oak").click()
        paste(page, " or|and\r\nfir\n")
        first = r"oak or\|and<br>fir"
        expect_body(api, "cells", f"{head}| {first} | 1 |")

        press(page, "Tab")
        html = '<h2>x|y</h2><math alttext="|x|"></math><table><tr><td>2<td>3</table>'
        paste(page, "x|y\n2\t3", html)
        second = r"x\|y<br>$\vert{}x\vert{}$<br>2 3"
        expect_body(api, "cells", f"{head}| {first} | {second} |")

        press(page, "Control+End")
        paste(page, "\n| elm | 4 |")
        expect_body(api, "cells", f"{head}| {first} | {second} |\n| elm | 4 |")
