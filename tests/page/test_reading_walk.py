"""Reading never writes: a seeded walk through a vault, with the mouse alone.

WALK_VAULT names another vault, of which a copy is walked. WALK_STEPS sets the length.
"""

import os
import random
import shutil
from collections import Counter
from urllib.parse import quote

import pytest
from playwright.sync_api import expect

from daemon.notes.folders.ledger.ledger_file import LEDGER_FOLDER
from daemon.notes.folders.note_paths import STATUS_NOTE
from tests.support.daemons.browser import open_address, signed_in, wait_until_idle
from tests.support.daemons.daemons import node_path
from tests.support.daemons.households import household, save, vault, wait_calm

STEPS = int(os.environ.get("WALK_STEPS", "40"))
BODY = """\
# {name}

Some **bold** words, a #tag, [[Roof#Price]], [[Gate|the gate]] and [[Nothing]].[^1]

## Price

- [ ] ask [[Cellar]]
\t- twice, see [[#Price]]

| what | where |
|---|---|
| tiles | [[Roof]] |

> [!note]- Folded
> With [[Gate]] and $x^2$.

![[Cellar#Price]]

<p>In <a href="Roof">HTML</a></p>

[^1]: A footnote.
"""
FILES = {
    "Roof.md": '---\nby: "[[Gate]]"\nrating:\n---\n' + BODY.format(name="Roof"),
    "Yard/Gate.md": BODY.format(name="Gate").replace("\n", "\r\n"),
    "Yard/Cellar.md": "## Price\n\nLike [[Roof]], with no line end",
}
TARGETS = {
    "link": ".sheet :is([data-target], a[href^='#/t/']):not([data-web])",
    "text": ".sheet :is(.cm-line, td, h1)",
    "fold": ".sheet-content :is(.fold-arrow, summary, [aria-expanded])",
    "row": ".tree-row > :is(a, button)",
    "tab": ".panel [role=tab]",
}
MODIFIERS = ((), (), (), ("Control",), ("Shift",), ("Alt",), ("Control", "Alt"))
POINTS = """(elements, share) => elements.flatMap((element) => {
  const box = element.getClientRects()[0];
  const [x, y] = box ? [box.x + box.width * share, box.y + box.height / 2] : [-1, -1];
  const hit = element.getRootNode().elementFromPoint(x, y);
  const control = hit?.closest("input, select, button, [data-web]");
  const isFree = element.contains(hit) && (!control || control === element);
  const isText = hit?.isContentEditable && !hit.closest("[data-target]");
  return isFree ? [{ x, y, isText: Boolean(isText) }] : [];
})"""
"""Where the elements can be hit, without checkboxes, other controls and the web."""


class Walk:
    """Takes random steps in the web app, and counts their kinds."""

    def __init__(self, page, addresses, seed):
        self.page, self.addresses = page, addresses
        self.random = random.Random(seed)
        self.taken = Counter()

    def step(self):
        """Take one step, and close the dialogs, menus and tabs that it has opened."""
        page = self.page
        steps = [self.click] * 7 + [self.hover, self.scroll, self.travel]
        has_note = page.locator(".sheet .cm-content").count() > 0
        (self.random.choice(steps) if has_note else self.open)()
        wait_until_idle(page)
        for tab in page.context.pages[1:]:
            tab.close()
        if page.locator("dialog[open], [role=menu]").count() > 0:
            page.keyboard.press("Escape")

    def open(self):
        """Open any note."""
        open_address(self.page, self.random.choice(self.addresses))
        self.taken["open"] += 1

    def point(self, kind):
        """Return a place on an element of a kind, or None."""
        points = self.page.locator(TARGETS[kind]).evaluate_all(
            POINTS, self.random.uniform(0.05, 0.95)
        )
        return self.random.choice(points) if points else None

    def click(self):
        """Click with any button and modifiers. Several clicks select text."""
        kind = self.random.choice(("link", "link", "text", *TARGETS))
        point = self.point(kind)
        if point is None:
            return
        button = self.random.choice(("left", "left", "middle", "right"))
        if button == "middle" and point["isText"]:
            button = "left"  # on Linux, that is how one pastes
        modifiers = self.random.choice(MODIFIERS)
        if kind == "text" and button == "left" and self.random.random() < 0.5:
            self.select(point)
            return
        for key in modifiers:
            self.page.keyboard.down(key)
        self.page.mouse.click(point["x"], point["y"], button=button)
        for key in modifiers:
            self.page.keyboard.up(key)
        self.taken[f"{button} {kind}"] += 1

    def select(self, point):
        """Select a word by a second click, which gives Linux something to paste."""
        self.page.mouse.move(point["x"], point["y"])
        self.page.mouse.down(click_count=2)
        self.page.mouse.up(click_count=2)
        self.taken["select"] += 1

    def hover(self):
        """Rest on a link for as long as its preview takes."""
        if point := self.point("link"):
            self.page.mouse.move(point["x"], point["y"], steps=2)
            self.page.wait_for_timeout(700)  # nothing is asserted of it
            self.taken["hover"] += 1

    def scroll(self):
        """Turn the wheel over the text."""
        if point := self.point("text"):
            self.page.mouse.move(point["x"], point["y"])
            self.page.mouse.wheel(0, self.random.randint(-400, 900))
            self.taken["scroll"] += 1

    def travel(self):
        """Go to another note, perhaps back again, and perhaps forward."""
        self.open()
        for way in (self.page.go_back, self.page.go_forward)[
            : self.random.randrange(3)
        ]:
            way()
            wait_until_idle(self.page)
            self.taken["history"] += 1


def contents(daemon):
    """Return the bytes of each file, and the title and text of each note."""
    files = {
        str(path): path.read_bytes()
        for path in vault(daemon).rglob("*")
        if path.is_file()
        and path.parent.name != LEDGER_FOLDER
        and path.name != STATUS_NOTE
    }
    notes, query = {}, "/v1/nodes?limit=500"
    found = daemon.api.get(query)
    while True:
        for node in found["items"]:
            if node["body"]:
                body = daemon.api.request("GET", node_path(node["key"], "/body"))
                notes[node["key"]] = node["label"], node["metadata"], body.content
        if found["next"] is None:
            return files, notes
        found = daemon.api.get(f"{query}&cursor={quote(found['next'])}")


@pytest.mark.parametrize("seed", [1])
def test_a_walk_without_typing_changes_nothing(browser, seed):
    """Neither a byte of a file nor a stored text."""
    with household() as house:
        ada = house.first("ada")
        if other := os.environ.get("WALK_VAULT"):
            shutil.copytree(other, vault(ada), dirs_exist_ok=True)
        else:
            save(ada, FILES)
        house.keep_vaults(ada)
        wait_calm(ada)
        before = contents(ada)
        start = f"http://127.0.0.1:{ada.api.port}/#/thought/"
        addresses = [start + quote(key, safe="") for key in sorted(before[1])]
        with signed_in(browser, ada.api) as page:
            walk = Walk(page, addresses, seed)
            for _ in range(STEPS):
                walk.step()
            expect(page.locator(".unsaved")).to_have_count(0)
        wait_calm(ada)
        assert walk.taken.total() > STEPS / 4, walk.taken
        assert contents(ada) == before
