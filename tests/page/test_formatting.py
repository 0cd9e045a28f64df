"""Notes look as in Obsidian: HTML, callouts, maths, diagrams, PDFs and canvases."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from bench.raw_markup import raw_markup, shown_of
from tests.page.formatted import BOX, TEXT, expect_viewers, import_vault, show
from tests.page.test_markdown import LOADED
from tests.page.test_printing import saved
from tests.page.writing import body_of, expect_body, put_note
from tests.support.daemons.browser import (
    barriers,
    box_of,
    keep_picture,
    open_address,
    signed_in,
)
from tests.support.daemons.daemons import Api, node_path, serving
from tests.support.daemons.spaces import in_space, new_space

BROKEN = "![[bad.pdf]] ![[bad.canvas]] ![[bad.svg]]\n\n```mermaid\ngraph LR\nA -->\n```"
ON_BOARD = {
    "Paper [2024].md": "Brackets.",
    "Board/C# 50%25 (a).md": "Signs.",
    "Top.md": "At the top.",
}


@pytest.fixture(scope="module")
def notes(api: Api) -> Api:
    bad = dict.fromkeys(("bad.pdf", "bad.canvas", "bad.svg"), "Something else")
    cards = [
        {"id": path, "type": "file", "file": path, "x": 300 * at, **BOX}
        for at, path in enumerate(ON_BOARD)
    ]
    board = {"Board/Top.md": "Beside.", "Board/b.canvas": json.dumps({"nodes": cards})}
    import_vault(api, {"Broken.md": BROKEN, **bad, **ON_BOARD, **board})
    put_note(api, "windows", TEXT.replace("\n", "\r\n"))
    return api


@pytest.fixture
def page(browser: Browser, notes: Api) -> Iterator[Page]:
    with signed_in(browser, notes, (1280, 1400)) as opened:
        yield opened


def expect_formats(note: Locator) -> None:
    expect(note.locator("sub")).to_have_text("2")
    expect(note.locator("em")).to_have_css("color", "rgb(0, 128, 0)")
    expect(note).to_contain_text("in a List<T>.")
    expect(note.locator("td [data-block=li]")).to_have_text(["dry", "cut"])
    expect(note.locator(".html-block p")).to_have_text("Saw & axe")
    expect(note.locator("img[alt='dot.svg']")).to_have_count(2)
    expect(note.get_by_role("checkbox", name="Begun")).to_be_checked()
    expect(note.locator(".callout math")).to_be_visible()
    expect(note.locator("math:not(math math)")).to_have_count(5)
    expect(note.locator(".diagram").get_by_role("img", name="Grain")).to_be_visible()
    expect(note).not_to_contain_text("$")


def test_editor_paper_and_html_file_agree(page: Page, tmp_path: Path) -> None:
    """Only paper has the folded parts open."""
    expect_formats(show(page, "Formats"))
    keep_picture(page, "formats")
    assert barriers(page) == []
    formats = saved(page, "Save as HTML", tmp_path)
    page.evaluate("dispatchEvent(new Event('beforeprint'))")
    page.emulate_media(media="print")
    expect_formats(page.locator(".printed article"))
    expect(page.locator(".printed").get_by_text("Lima")).to_be_visible()
    page.emulate_media(media="screen")
    expect(show(page, "Embeds").get_by_text("Sheet 7")).to_be_visible()
    keep_picture(page, "formats-files")
    assert barriers(page) == []
    files = saved(page, "Save as HTML", tmp_path)

    page.goto(formats.as_uri())
    expect_formats(page.locator("article"))
    expect(page.get_by_text("Lima")).to_be_hidden()
    keep_picture(page, "formats-saved")
    page.goto(files.as_uri())
    expect(page.locator(".canvas-card")).to_contain_text(["Oak", "Another note."])
    expect(page.get_by_role("img", name="paper.pdf#page=7")).to_be_visible()
    keep_picture(page, "formats-files-saved")


def test_a_canvas_finds_files_by_their_paths(page: Page, notes: Api) -> None:
    """Also with signs that end a link, and beside a file with the same name."""
    show(page, "Board/b.canvas")

    expect(page.locator(".canvas-card")).to_contain_text([*ON_BOARD.values()])


def test_folding_and_reading_change_nothing(page: Page, notes: Api) -> None:
    """A callout opens by mouse, by keys, for a search, and for the caret."""
    text = show(page, "Formats")
    answer = text.get_by_text("Lima")
    text.get_by_role("button", name="question", expanded=False).click()
    expect(answer).to_be_visible()
    page.keyboard.press("Enter")
    expect(answer).to_be_hidden()
    show(page, "Formats", "?Lima")
    answer.click()
    text.get_by_role("button", name="question", expanded=True).click()
    expect(answer).to_be_hidden()
    text.get_by_text("Tools").click()
    expect(text.get_by_role("link", name="axe")).to_be_visible()
    text.locator(".diagram img").click()
    expect(text).to_contain_text("graph LR")
    assert body_of(notes, "Formats") == TEXT


def test_writing_between_widgets_keeps_their_source(page: Page, notes: Api) -> None:
    """After an insertion of several lines, the editor reads its elements back."""
    put_note(notes, "written", TEXT)
    show(page, "written", "!")
    page.keyboard.insert_text("one\ntwo")
    page.locator(".cm-line", has_text="So").click(position={"x": 1, "y": 10})
    page.keyboard.insert_text("three\nfour ")
    expect_body(notes, "written", TEXT.replace("So $", "three\nfour So $") + "one\ntwo")


def test_a_diagram_follows_the_theme(page: Page) -> None:
    """The app's own choice counts before that of the system."""
    image = show(page, "Formats").locator(".diagram img")
    expect(image).to_be_visible()
    light = image.get_attribute("src")
    page.emulate_media(color_scheme="dark")
    expect(image).not_to_have_attribute("src", light)
    dark = image.get_attribute("src")
    keep_picture(page, "formats-dark")
    page.evaluate("document.documentElement.style.colorScheme = 'light'")
    expect(image).not_to_have_attribute("src", dark)


def test_pdfs_and_canvases_have_their_own_page(
    page: Page, notes: Api, tmp_path: Path
) -> None:
    """A link leads to a page of a PDF. No library is loaded before it is needed."""
    put_note(notes, "cites", "See [[paper.pdf#page=12|the paper]].")
    link = show(page, "cites").get_by_role("link", name="the paper")
    expect(link).to_be_visible()
    assert not re.search(r"pdf_|html_parser", " ".join(page.evaluate(LOADED)))
    assert len(page.frames) == 1
    link.click()
    viewer = page.locator(".file-viewer")
    expect(viewer.get_by_text("Sheet 12")).to_be_in_viewport()
    assert viewer.locator("canvas").count() < 8
    viewer.get_by_role("spinbutton").fill("3")
    page.keyboard.press("Enter")
    expect(viewer.get_by_text("Sheet 3")).to_be_in_viewport()
    width = box_of(viewer.locator(".pdf-pages"))["width"]
    viewer.get_by_role("button", name="Zoom in").click()
    assert box_of(viewer.locator(".pdf-pages"))["width"] > 1.3 * width

    show(page, *notes.get("/v1/named", name="plan.canvas")["keys"])
    expect(viewer.locator(".canvas-card")).to_contain_text(["Oak", "Another note."])
    expect(viewer.get_by_text("needs")).to_be_in_viewport()
    assert "Another note." in saved(page, "Save as HTML", tmp_path).read_text("utf-8")
    viewer.get_by_role("link", name="Other").first.click()
    expect(page.locator(".thought-text .cm-content")).to_have_text("Another note.")


def test_damaged_files_say_so_and_are_counted(page: Page) -> None:
    """The count of raw markup finds them, and nothing in a note from Windows."""
    found = "\n".join(raw_markup(shown_of(page, "Broken"), {"bad.svg"}))
    for said in ("not a PDF", "not valid JSON Canvas", "at line 2", "embed bad.svg"):
        assert said in found
    assert [*raw_markup(shown_of(page, "windows"), {"dot.svg"})] == []


def test_links_to_missing_notes_look_different(page: Page, notes: Api) -> None:
    """In lines and in tables, as notes come and go."""
    put_note(notes, "names", "[[Other]] [[barn#Roof]]\n\n| a |\n|-|\n| [it](barn) |")
    links = show(page, "names").get_by_role("link")

    def expect_lines(*styles: str) -> None:
        for number, style in reversed([*enumerate(styles)]):
            expect(links.nth(number)).to_have_css("text-decoration-style", style)

    expect_lines("solid", "dashed", "dashed")
    put_note(notes, "barn", "Hay.")
    expect_lines("solid", "solid", "solid")
    notes.request("DELETE", node_path("barn"))
    expect_lines("solid", "dashed", "dashed")


def test_a_mark_wraps_the_selection(page: Page, notes: Api) -> None:
    """A letter still replaces it."""
    put_note(notes, "wrapped", "Dry oak")
    expect(show(page, "wrapped", "!")).to_be_focused()
    page.keyboard.press("Control+Shift+ArrowLeft")
    page.keyboard.type("**[[")
    expect_body(notes, "wrapped", "Dry **[[oak]]**")
    page.keyboard.type("fir")
    expect_body(notes, "wrapped", "Dry **[[fir]]**")


def test_a_shared_space_shows_its_own_files(browser: Browser, tmp_path: Path) -> None:
    """The personal space has none of them."""
    with serving(tmp_path / "home") as daemon, signed_in(browser, daemon.api) as page:
        space = new_space(daemon)
        import_vault(in_space(daemon, space))
        open_address(page, f"http://127.0.0.1:{daemon.api.port}/?space={space}")
        expect_viewers(page)
