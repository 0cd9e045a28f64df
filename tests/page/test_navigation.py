"""Links, Back, the focus, undo and a second note behave as in a browser."""

import re

from playwright.sync_api import expect

from tests.page.mind_maps import topic
from tests.page.writing import body_of, choose_action, expect_body, open_note, put_note
from tests.support.daemons.browser import (
    EVENTS_WERE_LOST,
    NARROW,
    barriers,
    box_of,
    keep_picture,
    signed_in,
    wait_until_idle,
)
from tests.support.daemons.daemons import node_path, wait_until

LONG = "".join(f"Paragraph {n} of a long note.\n\n" for n in range(150))
LINKS = """\
Selected words.

See [[Harbour#Tides|tides]], [[Nowhere]] and [[#Below]].

| where |
|---|
| [[Harbour\\|in a cell]] |

<p><a href="Harbour">in HTML</a></p>

## Below
"""
# No timer can run between these edits. Returns the count of changed `href` attributes.
# The clock stands still: after 20 ms, CodeMirror's parser would put off the rest of the
# text, which is then drawn twice.
TYPE_AT_ONCE = """async (text, count) => {
  const { view } = text.cmTile.root;
  const [{ now }, begun] = [Date, Date.now()];
  Date.now = () => begun;
  let changes = 0;
  const observer = new MutationObserver((records) => (changes += records.length));
  observer.observe(text, { subtree: true, attributeFilter: ["href"] });
  for (let typed = 0; typed < count; typed++) {
    view.dispatch({ changes: { from: view.state.doc.length, insert: "x" } });
    for (let turn = 0; turn < 5; turn++) await Promise.resolve();
  }
  observer.disconnect();
  Date.now = now;
  return changes;
}"""


def title(within, name):
    """Return the title of a note."""
    return within.get_by_role("heading", level=1, name=name, exact=True)


def write(api, key, text):
    """Replace a text, as another program would."""
    api.request("PUT", node_path(key, "/body"), content=text.encode())


def find(page, words):
    """Open the best result of a search."""
    page.keyboard.press("Control+o")
    page.get_by_role("textbox", name="Search notes").fill(words)
    expect(page.locator(".say-hit").first).to_be_visible()
    page.keyboard.press("Enter")


def test_links_open_tabs_and_write_nothing(browser, api):
    """Their addresses have no words, and the new tab finds the place all the same."""
    put_note(api, "harbour", f"{LONG}## Tides\n")
    put_note(api, "trip", LINKS)
    with signed_in(browser, api) as page:
        text = open_note(page, api, "trip")
        expect(text.get_by_role("link", name="Below")).to_have_text("Below")
        for name in ("tides", "in a cell", "in HTML", "Nowhere"):
            expect(text.get_by_role("link", name=name)).to_have_attribute(
                "href", re.compile(r"^#/t/[0-9a-f]{16}(/~\w+~\d+)?$")
            )
        text.focus()
        page.keyboard.press("Shift+End")

        def in_new_tab(name, **how):
            with page.context.expect_page() as opened:
                text.get_by_role("link", name=name).click(**how)
            return opened.value

        with in_new_tab("tides", button="middle") as tab:
            expect(tab.locator("mark.found")).to_contain_text("Tides")
        with in_new_tab("in a cell", modifiers=["Control"]) as tab:
            expect(title(tab, "Harbour")).to_be_visible()
        with in_new_tab("Nowhere", button="middle") as tab:
            expect(tab.get_by_role("button", name="Create note")).to_be_visible()

        expect(title(page, "Trip")).to_be_visible()
        text.press("Control+End")
        page.keyboard.type("End")
        expect_body(api, "trip", f"{LINKS}End")


def test_typing_does_not_set_each_address_again(browser, api):
    """The editor removes the addresses when it draws. They return after a pause."""
    put_note(api, "index", "".join(f"- [[Page {n}]]\n" for n in range(10)) + "\nEnd")
    with signed_in(browser, api) as page:
        text = open_note(page, api, "index")
        text.press("Control+End")
        page.mouse.move(0, 0)
        expect(text.locator("a[href]")).to_have_count(10)
        wait_until_idle(page)

        assert text.evaluate(TYPE_AT_ONCE, 20) <= 10
        expect(text.locator("a[href]")).to_have_count(10)


def test_back_returns_to_the_place_and_the_caret(browser, api):
    """It passes the search, and the text has changed above and below meanwhile."""
    put_note(api, "diary", LONG)
    put_note(api, "lantern", "## Wick\nShort.")
    with signed_in(browser, api) as page:
        text = open_note(page, api, "diary", "%3FParagraph%2090")
        line = text.locator(".cm-line", has_text="Paragraph 93 ")
        line.click()
        page.keyboard.press("End")
        height = box_of(line)["y"]

        find(page, "lantern")
        expect(title(page, "Lantern")).to_be_visible()
        expect(text).to_be_focused()
        expect(text.locator(".cm-line").first).to_have_text("Wick")
        page.keyboard.type("Very ")
        expect_body(api, "lantern", "## Wick\nVery Short.")
        changed = "New.\n\n" * 20 + LONG + "More."
        write(api, "diary", changed)
        page.keyboard.press("Control+o")
        expect(page.get_by_role("textbox", name="Search notes")).to_be_focused()
        page.keyboard.press("Escape")
        page.go_back()

        expect(title(page, "Diary")).to_be_attached()
        expect(text).to_be_focused()
        wait_until(lambda: abs(box_of(line)["y"] - height) < 40)
        page.keyboard.type("!")
        expect_body(
            api, "diary", changed.replace(" 93 of a long note.", " 93 of a long note.!")
        )
        page.go_forward()
        expect(title(page, "Lantern")).to_be_visible()


def test_undo_belongs_to_the_note(browser, api):
    """It spans both views and a visit elsewhere, and leaves what others wrote."""
    put_note(api, "plan", "- Money\n- Place\n")
    put_note(api, "aside", "Nothing.")
    with signed_in(browser, api) as page:
        text = open_note(page, api, "plan")
        text.press("Control+Home")
        page.keyboard.press("End")
        page.keyboard.insert_text(" now")
        expect_body(api, "plan", "- Money now\n- Place\n")
        page.get_by_role("button", name="Mind map view").click()
        topic(page, "Place").click()
        page.keyboard.press("Delete")
        expect_body(api, "plan", "- Money now\n")
        page.get_by_role("button", name="Text view").click()
        expect(text).to_be_visible()
        open_note(page, api, "aside")
        write(api, "plan", "- Theirs\n- Money now\n")

        open_note(page, api, "plan")
        page.keyboard.press("Control+z")
        expect_body(api, "plan", "- Theirs\n- Money now\n- Place\n")
        page.get_by_role("button", name="Mind map view").click()
        expect(page.get_by_role("tree")).to_be_focused()
        page.keyboard.press("Control+z")
        expect_body(api, "plan", "- Theirs\n- Money\n- Place\n")
        page.keyboard.press("Control+Shift+z")
        expect_body(api, "plan", "- Theirs\n- Money now\n- Place\n")


def test_an_erasure_ends_the_undo_of_a_closed_note(browser, api):
    """The present text stays."""
    put_note(api, "safe", "Code 4")
    put_note(api, "hall", "Nothing.")
    with signed_in(browser, api) as page:
        open_note(page, api, "safe").press("Control+End")
        page.keyboard.press("Backspace")
        expect_body(api, "safe", "Code ")
        text = open_note(page, api, "hall")
        erasure = {"keys": ["safe"], "versions": True}
        assert api.request("POST", "/v1/erasures", erasure).status == 200
        api.put_node("hall", "Porch")  # its event follows that of the erasure
        page.evaluate(EVENTS_WERE_LOST)
        expect(title(page, "Porch")).to_be_visible()

        open_note(page, api, "safe")
        text.press("Control+z")
        page.keyboard.press("Control+End")
        page.keyboard.type("x")
        expect_body(api, "safe", "Code x")


def test_a_second_note_opens_to_the_right(browser, api):
    """Both take typing, each follows its own links, and a reload keeps them."""
    put_note(api, "left", "Start.\n\nSee [[Middle]].\n")
    put_note(api, "middle", "Start.\n\nOn to [[Right]].\n")
    put_note(api, "right", "Last.")
    with signed_in(browser, api) as page:
        main = page.locator("main > :not(.second-pane) .sheet")
        second = page.locator(".second-pane")
        open_note(page, api, "left").get_by_role("link", name="Middle").click(
            modifiers=["Control", "Alt"]
        )
        second.get_by_role("link", name="Right").click()
        expect(title(second, "Right")).to_be_visible()
        for pane in (main, second):
            pane.get_by_role("textbox", name="Text").press("Control+End")
            page.keyboard.type("!")
        expect_body(api, "left", "Start.\n\nSee [[Middle]].\n!")
        expect_body(api, "right", "Last.!")
        keep_picture(page, "two-notes")
        # Both notes have the same sections.
        assert [e for e in barriers(page) if not e.startswith("landmark-unique")] == []

        page.reload()
        expect(title(main, "Left")).to_be_visible()
        expect(title(second, "Right")).to_be_visible()
        page.go_back()
        expect(title(second, "Middle")).to_be_visible()
        second.get_by_role("button", name="Close the right pane").click()
        expect(second).to_have_count(0)
        choose_action(page, "Open to the right")
        second.get_by_role("textbox", name="Text").press("Control+End")
        page.keyboard.type("?")
        expect(main.get_by_role("textbox", name="Text")).to_contain_text("!?")

        page.set_viewport_size(dict(zip(("width", "height"), NARROW, strict=True)))
        expect(second).to_have_count(0)
        wait_until_idle(page)
        page.locator(".sheet-bar [aria-haspopup=menu]").click()
        expect(page.get_by_role("menu")).to_contain_text("Rename")
        expect(page.get_by_role("menu")).not_to_contain_text("Open to the right")
        assert body_of(api, "middle") == "Start.\n\nOn to [[Right]].\n"


def test_a_found_note_raises_no_keyboard_on_a_touch_screen(browser, api):
    """Its title has the focus."""
    put_note(api, "compass", "North.")
    with signed_in(browser, api, NARROW, has_touch=True, is_mobile=True) as page:
        find(page, "compass")
        expect(page.get_by_role("textbox", name="Text")).to_be_visible()
        expect(title(page, "Compass")).to_be_focused()
