"""One note is printed whole, and saved as Markdown or HTML."""

import os
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

import pytest
from markdown_it import MarkdownIt
from playwright.sync_api import Browser, Page, expect

from tests.page.test_files import is_drawn, picture
from tests.page.test_note_view import HEBREW
from tests.page.writing import choose_action, open_note, put_note
from tests.support.daemons.browser import barriers, close_note, keep_picture, signed_in
from tests.support.daemons.daemons import Api
from tests.system.test_api_tree import imported, zipped

COMMON: Final = """\
## A *heading* ##

Two **lines**\\
with `a  | b`, &copy; &#8212; \\*stars\\* and
a [link](https://a.example/?a=1&b=2 "title"), [another][ref] and <https://b.example>.

[ref]: https://c.example

Setext
------

3. three
4. four

   more of four
   - inner ~~gone~~

> quoted
> on two lines
> > deeper
>
> ```js
> let a = "<b>";
> ```

    indented code

| left | middle | right |
|:--|:-:|--:|
| a \\| b | | **c** |
| short |

***
"""
"""What markdown-it reads, too."""
HOSTILE: Final = """\
<script>alert(1)</script>

<img src=x onerror=alert(2)> </style></title><iframe src="https://a.example"></iframe>

Inline <b onclick="alert(3)">x</b> [run](javascript:alert(4)) <javascript:alert(5)>
![far](https://a.example/far.png) [q](https://a.example/"onclick="alert(6))
$\\href{javascript:alert(7)}{x}$ $\\text{</math><img src=x onerror=alert(8)>}$
"""
END: Final = """\
- [x] Ask ==two== roofers
- [ ] See [[Part|the part]] #house

> [!warning] Before the snow
> Close the $a^2$ north side.[^1]

$$
\\frac{a}{b}
$$

![[sunset.png|80]] ![[Part#Kept]] ![[Whole]] ![[nothing.png]]

[^1]: The very end.
"""
LONG: Final = "".join(f"Paragraph {number} of it.\n\n" for number in range(200))
WHOLE: Final = f"---\ndue: 2027-03-01\n---\n{LONG}{HEBREW}\n{HOSTILE}\n{END}"
BLOCKS: Final = """(root) => [...root.querySelectorAll("*")]
  .filter((each) => !each.matches("p, span, bdi, br, .title"))
  .map((each) => [
    each.localName.replace(/^s$/, "del"),
    each.getAttribute("href") ?? each.getAttribute("start"),
    each.innerText.split(/\\s+/).filter(Boolean),
  ])"""


@pytest.fixture(scope="module")
def notes(api: Api) -> Api:
    part = "## Kept\n\nOf oak. ![[sunset.png|40]]\n\n## Left out\n\nOf pine."
    files = {"Whole.md": WHOLE, "Part.md": part, "sunset.png": picture()}
    assert imported(api, zipped(files)).lines[-1]["done"]
    return api


def saved(page: Page, action: str, folder: Path) -> Path:
    with page.expect_download() as download:
        choose_action(page, action)
    file = folder / download.value.suggested_filename
    download.value.save_as(file)
    return file


@pytest.fixture
def reader(browser: Browser) -> Iterator[Page]:
    """Open a tab that knows nothing of the daemon, and may fetch nothing."""
    with browser.new_context(offline=True) as context:
        yield context.new_page()


def expect_whole(note) -> None:
    expect(note.get_by_role("heading", level=1)).to_have_text("Whole")
    expect(note.get_by_text(re.compile(r"^Paragraph \d+"))).to_have_count(200)
    expect(note.get_by_text("The very end.")).to_be_visible()
    expect(note.get_by_role("definition")).to_have_text("2027-03-01")
    expect(note.get_by_role("checkbox", name="Ask two roofers")).to_be_checked()
    expect(note.get_by_role("checkbox", name="See the part")).not_to_be_checked()
    expect(note.locator(".callout.careful math")).to_be_visible()
    expect(note.locator("math[display=block] mfrac")).to_be_visible()
    expect(note.locator("table")).to_have_css("direction", "rtl")
    expect(note.locator("blockquote").first).to_have_css("border-right-width", "2px")
    expect(note.locator(".embedded-note")).to_have_text("PartKeptOf oak.")
    expect(note.locator("img")).to_have_count(2)
    assert all(map(is_drawn, note.locator("img").all()))
    expect(note.get_by_text("<script>alert(1)</script>")).to_be_visible()
    expect(note.locator("script, iframe, [onclick], [onerror]")).to_have_count(0)
    expect(note.locator("[href]:not([href^='https://'])")).to_have_count(0)


def test_the_browser_prints_the_whole_note(browser: Browser, notes: Api) -> None:
    """Without the page around it, in light colours, with what was never in view."""
    with signed_in(browser, notes, color_scheme="dark") as page:
        open_note(page, notes, "Whole")
        note = page.locator(".printed")
        page.wait_for_function("""() => {
          dispatchEvent(new Event("beforeprint"));
          const { shadowRoot } = document.querySelector(".printed");
          return shadowRoot.querySelectorAll("img").length === 2;
        }""")
        expect(note).to_be_hidden()

        pdf = page.pdf()
        if folder := os.environ.get("PICTURES"):
            (Path(folder) / "printed.pdf").write_bytes(pdf)
        assert len(re.findall(rb"/Type\s*/Page\b", pdf)) > 5
        assert b"/Subtype /Image" in pdf
        page.emulate_media(media="print")
        expect_whole(note)
        expect(page.locator("body > :visible")).to_have_count(1)
        expect(note.locator("article")).to_have_css("color", "rgb(26, 23, 19)")

        page.emulate_media(media="screen")
        page.evaluate("window.print = () => { window.printed = true; }; undefined")
        page.keyboard.press("Control+p")
        page.get_by_role("option", name="Print").click()
        page.wait_for_function("() => window.printed")
        close_note(page)
        expect(note).to_have_count(0)


def test_a_saved_note_stands_alone(
    browser: Browser, notes: Api, reader: Page, tmp_path: Path
) -> None:
    """Markdown has the bytes of the file. HTML has all, and fetches nothing."""
    with signed_in(browser, notes) as page:
        open_note(page, notes, "Whole", "!")
        page.keyboard.type("Typed.")
        markdown = saved(page, "Save as Markdown", tmp_path)
        html = saved(page, "Save as HTML", tmp_path)

    assert (markdown.name, html.name) == ("Whole.md", "Whole.html")
    assert markdown.read_bytes() == f"{WHOLE}Typed.".encode()
    requests = []
    reader.on("request", lambda request: requests.append(request.url))
    reader.goto(html.as_uri())
    expect_whole(reader)
    assert requests == [html.as_uri()]
    reader.get_by_text("Typed.").scroll_into_view_if_needed()
    keep_picture(reader, "saved-html")
    # The file cannot know the language of the note.
    assert barriers(reader) == ["html-has-lang: ['html']"]


def test_no_comment_is_printed_or_saved(browser, notes, tmp_path):
    """Nor one of an embedded note, nor what a comment embeds."""
    put_note(notes, "terms", "By May. %%secret%%\n\n<!-- secret -->\n\nIn cash.")
    put_note(
        notes, "offer", "We ask 900. %%![[Part]]%%\n\n%%\nsecret\n%%\n\n![[terms]]"
    )
    with signed_in(browser, notes) as page:
        open_note(page, notes, "offer")
        html = saved(page, "Save as HTML", tmp_path).read_text("utf-8")
        page.evaluate("dispatchEvent(new Event('beforeprint'))")
        printed = page.locator(".printed article").text_content()

    for text in (html, printed):
        assert "We ask 900." in text
        assert "secret" not in text
        assert "Of oak" not in text
    assert "In cash." in html


def test_html_has_the_blocks_and_words_of_markdown_it(
    browser: Browser, notes: Api, reader: Page, tmp_path: Path
) -> None:
    """The same elements in the same order, each with the same words and address."""
    put_note(notes, "common", COMMON)
    with signed_in(browser, notes) as page:
        open_note(page, notes, "common")
        reader.goto(saved(page, "Save as HTML", tmp_path).as_uri())
    ours = reader.locator("article").evaluate(BLOCKS)

    oracle = MarkdownIt("commonmark").enable(["table", "strikethrough"])
    reader.goto("about:blank")
    reader.set_content(oracle.render(COMMON))

    assert ours == reader.locator("body").evaluate(BLOCKS)
