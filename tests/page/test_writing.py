"""Keys, pasting and properties do in a text what people know from other editors."""

import re
from pathlib import Path
from typing import Final

from playwright.sync_api import Browser, Page, expect

from tests.page.test_files import is_drawn, picture
from tests.page.writing import body_of, expect_body, open_note, put_note
from tests.support.daemons.browser import barriers, keep_picture, signed_in
from tests.support.daemons.daemons import Api, wait_until

GIVE: Final = """(text, { kind, html, plain, bytes }) => {
  const given = new DataTransfer();
  if (bytes) {
    const type = "image/png";
    given.items.add(new File([new Uint8Array(bytes)], "image.png", { type }));
  } else {
    given.setData("text/html", html);
    given.setData("text/plain", plain);
  }
  const { left: clientX, top } = text.getBoundingClientRect();
  const all = { bubbles: true, cancelable: true, composed: true };
  text.dispatchEvent(kind === "drop"
    ? new DragEvent(kind, { ...all, dataTransfer: given, clientX, clientY: top + 5 })
    : new ClipboardEvent("paste", { ...all, clipboardData: given }));
}"""


def press(page: Page, keys: str) -> None:
    """Press some keys, one after the other."""
    for key in keys.split():
        page.keyboard.press(key)


def write(page: Page, text: str) -> None:
    """Type a text; a tab in it is the key."""
    for letter in text:
        page.keyboard.press("Tab" if letter == "\t" else letter)


def test_the_usual_keys(browser: Browser, api: Api) -> None:
    """Bold, italic, a link, a list with Tab, and a way out of it."""
    put_note(api, "keys", "")
    with signed_in(browser, api) as page:
        page.evaluate("location.hash = '#/thought/keys/!'")
        page.wait_for_function("history.state?.[2] === '!'")
        page.keyboard.type("Red")  # the editor is not there yet
        text = page.get_by_role("textbox", name="Text")
        expect(text).to_be_focused()
        press(page, "Control+b Control+b Space Control+i")
        page.keyboard.type("tiles")
        press(page, "Control+i Space Control+k a End Enter")
        write(page, "1. oak\nold\t\nfir")
        press(page, "Shift+Tab Control+Enter")

        written = "**Red** *tiles* [a]()\n1. oak\n   1. old\n2. [ ] fir"
        expect_body(api, "keys", written)
        press(page, "Escape Tab")
        expect(text.get_by_role("checkbox", name="fir")).to_be_focused()
        press(page, "Space")
        expect_body(api, "keys", written.replace("[ ]", "[x]"))
        text.get_by_role("checkbox").click()
        expect_body(api, "keys", written)


def test_tab_indents_a_list_that_is_not_parsed_yet(browser: Browser, api: Api) -> None:
    """The key comes in the same task as a long paste, so the parser has had no turn."""
    prose = "A *long* story.\n\n" * 1000
    put_note(api, "pasted", prose)
    with signed_in(browser, api) as page:
        page.evaluate("location.hash = '#/thought/pasted/!'")
        text = page.get_by_role("textbox", name="Text")
        expect(text).to_be_focused()
        press(page, "Control+End")
        text.evaluate(
            """(editor, pasted) => {
                const clipboardData = new DataTransfer();
                clipboardData.setData("text/plain", pasted);
                editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
                editor.dispatchEvent(new KeyboardEvent("keydown", { key: "Tab" }));
            }""",
            prose + "- oak\n- old",
        )
        expect_body(api, "pasted", 2 * prose + "- oak\n  - old")


def test_a_table_is_written_in(browser: Browser, api: Api) -> None:
    """A click or an arrow leads into it, and Tab from cell to cell."""
    table = "| a | b |\n|---|---|\n| oak | 1 |"
    put_note(api, "table", f"Wood\n\n{table}\n\nEnd")
    with signed_in(browser, api) as page:
        text = open_note(page, api, "table")
        text.get_by_role("cell", name="oak").click()
        write(page, "s\t2\tfir\t3")

        table = table.replace("oak | 1 |", "oaks | 2 |\n| fir | 3 |")
        expect_body(api, "table", f"Wood\n\n{table}\n\nEnd")
        press(page, "Control+End")
        expect(text.get_by_role("table")).to_be_visible()
        press(page, "ArrowUp ArrowUp")
        expect(text.locator(".has-caret")).to_have_text("fir")


def test_find_and_replace(browser: Browser, api: Api) -> None:
    """It finds what is far below the window, and one undo takes all back."""
    written = "oak\n\n" + "Water runs.\n\n" * 500 + "the last oak"
    put_note(api, "find", written)
    with signed_in(browser, api) as page:
        text = open_note(page, api, "find")
        press(page, "Control+f")
        page.keyboard.type("oak\n\n")
        expect(text.get_by_text("the last")).to_be_in_viewport()
        assert barriers(page) == []
        keep_picture(page, "find-light")
        press(page, "Control+h")
        page.keyboard.type("fir")
        page.get_by_role("button", name="Replace all").click()

        expect_body(api, "find", written.replace("oak", "fir"))
        press(page, "Escape Control+z")
        expect_body(api, "find", written)


def test_pasted_web_text_keeps_its_links(browser: Browser, api: Api) -> None:
    """Nothing in it runs or is fetched; more than a text can hold is refused."""
    put_note(api, "web", "Read: ")
    html = (
        '<p style="color:red">A <a href="https://town.example/a">grant</a> for '
        '<b>walls</b><img src="x" onerror="alert(1)"><script>alert(1)</script></p>'
    )
    with signed_in(browser, api) as page:
        text = open_note(page, api, "web", "!")
        text.evaluate(GIVE, {"html": html, "plain": "A grant for walls"})
        written = "Read: A [grant](https://town.example/a) for **walls**"
        expect_body(api, "web", written)

        text.evaluate(GIVE, {"html": "", "plain": "Too much. " * 420_000})
        expect(page.get_by_text("a note can hold at most 4 MiB")).to_be_visible()
        page.keyboard.type("!")
        expect_body(api, "web", f"{written}!")


def edit_properties(page: Page) -> None:
    """Change three properties, remove two and add one."""
    page.get_by_role("button", name="Properties (6)").click()
    page.get_by_role("textbox", name="status").fill("ordered")
    page.get_by_role("button", name="Remove wall from tags").click()
    page.get_by_role("textbox", name="tags", exact=True).fill("slate")
    page.get_by_role("checkbox", name="done").click()
    page.get_by_role("button", name="Remove old").click()
    page.get_by_role("button", name="Remove next").click()
    expect(page.get_by_text("Removed “next”.")).to_be_visible()
    page.get_by_role("button", name="Add a property").click()
    write(page, "count\t400\n")
    expect(page.get_by_role("spinbutton", name="count")).to_have_value("400")


def test_a_note_of_a_folder(browser: Browser, api: Api, tmp_path: Path) -> None:
    """Pictures and properties reach its file, and no other line changes."""
    front = "---\r\n# mine\r\nstatus:   open\r\nprice: 3.10\r\ndone: false\r\n"
    front += 'old: x\r\ntags: [roof, wall]\r\nnext: "[[tiles 2]]"\r\n---\r\n'
    (tmp_path / "tiles 2.md").write_bytes(b"More")
    file = tmp_path / "tiles.md"
    file.write_bytes(f"{front}Before\r\nafter".encode())
    added = api.request("POST", "/v1/notes-folders", {"path": str(tmp_path)})
    assert added.status < 300, added
    wait_until(lambda: api.request("GET", "/v1/nodes/tiles").status == 200)
    with signed_in(browser, api) as page:
        text = open_note(page, api, "tiles", "!")
        edit_properties(page)
        text.press("Home")
        text.evaluate(GIVE, {"bytes": list(picture())})
        assert is_drawn(text.get_by_role("img", name="Pasted image"))
        text.evaluate(GIVE, {"bytes": list(picture()), "kind": "drop"})
        expect(text.get_by_role("img", name="Pasted image")).to_have_count(2)
        keep_picture(page, "properties-light")

        wait_until(lambda: body_of(api, "tiles").count("![[") == 2)
        dropped, pasted = re.findall(r"!\[\[(.*?)\]\]", body_of(api, "tiles"))
        assert dropped != pasted
        front = "---\n# mine\nstatus:   ordered\nprice: 3.10\ndone: true\n"
        front += "tags: [roof, slate]\ncount: 400\n---\n"
        whole = f"{front}![[{dropped}]]\nBefore\n![[{pasted}]]\nafter"
        content = whole.replace("\n", "\r\n").encode()
        try:
            wait_until(lambda: file.read_bytes() == content)
        finally:
            assert file.read_bytes() == content, file.read_bytes()
        wait_until(lambda: len([*tmp_path.glob("Pasted*.png")]) == 2)
        assert {(tmp_path / n).read_bytes() for n in (dropped, pasted)} == {picture()}
        page.reload()
        expect(text.get_by_role("img", name="Pasted image")).to_have_count(2)


BLOCKS: Final = (
    "# Blocks\n\nTop\n\n| a | b |\n|---|---|\n| 1 | 2 |\n\n**Bold** [[x|y]]\n\n"
    "$$\na\n$$\n\n\n$$\nb\n$$\nClose\n\n---\n\n- [ ] task\n\n| a |\n|---|\n\nLast"
)
RESET: Final = """(text, [insert, anchor]) => {
  const { view } = text.cmTile.root;
  const changes = { from: 0, to: view.state.doc.length, insert };
  view.dispatch({ changes, selection: { anchor } });
}"""


def test_an_insertion_changes_no_other_character(browser: Browser, api: Api) -> None:
    """Lines are dictated or composed at each line end, among all block widgets."""
    put_note(api, "blocks", BLOCKS)
    with signed_in(browser, api) as page:
        text = open_note(page, api, "blocks", "!")
        devtools = page.context.new_cdp_session(page)
        composition = {"text": "k", "selectionStart": 1, "selectionEnd": 1}
        for end in re.finditer(r"(?m)$", BLOCKS):
            at = end.start()
            for is_composed, inserted in ((False, "\nnew"), (True, "a\nb")):
                text.evaluate(RESET, [BLOCKS, at])
                if is_composed:
                    devtools.send("Input.imeSetComposition", composition)
                page.keyboard.insert_text(inserted)

                expect_body(api, "blocks", BLOCKS[:at] + inserted + BLOCKS[at:])
