"""A small vault with HTML, maths, a diagram, an SVG, a PDF and a canvas."""

import json
from typing import Final
from urllib.parse import quote

from playwright.sync_api import Locator, Page, expect

from tests.support.daemons.browser import wait_until_idle
from tests.support.daemons.daemons import Api
from tests.support.daemons.pdfs import pdf
from tests.system.test_api_tree import imported, zipped

TEXT: Final = r"""H<sub>2</sub>O, <kbd>Ctrl</kbd>,
<span style="color: green">*moss*</span>
and ![[dot.svg]] in a List<T>.<br>Next line.

<details><summary>Tools</summary>
<p align="center">Saw &amp; <a href="Other">axe</a> <img src="dot.svg" width="20">
</details>

| Part | Steps |
|---|---|
| <code>beam</code> | <ol><li>dry</li><li>cut</li></ol> |

> [!question]- Capital?
> Lima

> [!tip]+ Area
> $$
> \pi r^2
> $$

- [/] Begun
- $$
  x^2
  $$

So $$a
= b$$ and $$
c
$$ with $\text{if $x>0$}$.

```mermaid
graph LR
Grain --> Flour["Fine<br>flour"]
```
"""
BOX: Final = {"y": 0, "width": 240, "height": 120}
CANVAS: Final = {
    "nodes": [
        {"id": "g", "type": "group", "label": "Yard", "color": "4"}
        | {"x": -20, "y": -20, "width": 280, "height": 160},
        {"id": "a", "type": "text", "text": "**Oak** for [[Other]]", "x": 0, **BOX},
        {"id": "b", "type": "file", "file": "Other.md", "x": 420, "color": "1", **BOX},
    ],
    "edges": [{"id": "e", "fromNode": "a", "toNode": "b", "label": "needs"}],
}


def svg(content: str = "") -> str:
    """Return a red dot."""
    return (
        '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 30 30">'
        f'<circle cx="15" cy="15" r="9" fill="red"/>{content}</svg>'
    )


def import_vault(api: Api, more: dict[str, str | bytes] | None = None) -> None:
    """Store the vault, and perhaps more files."""
    files = {
        "Formats.md": TEXT,
        "Embeds.md": "![[plan.canvas]]\n\n![[paper.pdf#page=7]]\n",
        "Other.md": "Another note.\n",
        "dot.svg": svg(),
        "paper.pdf": pdf(20),
        "plan.canvas": json.dumps(CANVAS),
    }
    assert imported(api, zipped(files | (more or {}))).lines[-1]["done"]


def show(page: Page, *place: str) -> Locator:
    """Go to a note by its key, in the space of the address; return its editor."""
    address = "/".join(quote(each, safe="") for each in place)
    address += "".join(page.url.partition("?space=")[1:])
    page.evaluate("(hash) => location.hash = hash", f"#/thought/{address}")
    wait_until_idle(page)
    return page.locator(".thought-text .cm-content").first


def expect_viewers(page: Page) -> None:
    """Open the notes of the vault, and find what needs a file or a library."""
    text = show(page, "Formats")
    expect(text.get_by_role("img", name="dot.svg").first).to_be_visible()
    expect(text.locator("summary")).to_have_text("Tools")
    expect(text.locator(".diagram").get_by_role("img", name="Grain")).to_be_visible()
    show(page, "Embeds")
    expect(text.locator(".canvas-card").last).to_contain_text("Another note.")
    expect(text.get_by_text("Sheet 7")).to_be_visible()
