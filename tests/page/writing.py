"""What tests of the editor share."""

import re
from pathlib import PurePosixPath

from playwright.sync_api import Locator, Page, expect

from tests.support.daemons.browser import open_address
from tests.support.daemons.daemons import Api, node_path, wait_until

SUBMENUS = {
    "View": "Open as mind map|Open local graph|Show in graph|History|(Unf|F)old all",
    "Add": "Add a property|Attach a file|Insert table",
    "Export": "Print|Save as",
    "Circles": "Post |Search a collective map",
    "Erase": "Erase",
    "Endgültig löschen": "Endgültig löschen",
}
"""For each submenu of a note's menu, a pattern for the beginnings of its entries."""


def put_note(api: Api, key: str, text: str, **fields: object) -> None:
    """Store a thought with a text; its label is its key with a capital."""
    api.put_node(key, key.capitalize(), **fields)
    api.request("PUT", node_path(key, "/body"), content=text.encode())


def open_note(page: Page, api: Api, key: str, at: str = "") -> Locator:
    """Open a thought, perhaps at a percent-encoded place, and return its editor."""
    open_address(page, f"http://127.0.0.1:{api.port}/#/thought/{key}{at and '/'}{at}")
    node = api.get(node_path(key))
    file = PurePosixPath(node.get("source", {}).get("item", ""))
    name = file.stem if file.suffix == ".md" else node["label"]
    expect(page.get_by_role("heading", level=1)).to_have_text(name)
    text = page.get_by_role("textbox", name="Text", exact=True)
    expect(text).to_be_visible()
    return text


def choose_action(page: Page, name: str) -> None:
    """Choose an entry of the open note's menu."""
    page.locator(".sheet-bar [aria-haspopup=menu]").click()
    submenus = [each for each, entries in SUBMENUS.items() if re.match(entries, name)]
    for each in (*submenus, name):
        page.get_by_role("menu").get_by_label(each, exact=True).click()


def body_of(api: Api, key: str) -> str:
    """Return the stored text of a thought."""
    return str(api.request("GET", node_path(key, "/body")).content, "utf-8")


def expect_body(api: Api, key: str, text: str) -> None:
    """Wait until a thought has exactly this text."""
    try:
        wait_until(lambda: body_of(api, key) == text)
    finally:
        assert body_of(api, key) == text, repr(body_of(api, key))
