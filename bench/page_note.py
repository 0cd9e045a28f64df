"""Measures a long note in the page: `python -m bench.page_note`.

It tells how soon a note of 200 KB can be read and written, and how soon a typed letter
is seen. The note has headings, lists, links, tables and code all through it. Keys are
also measured in a note that is one long list, and in the notes that `--note` names.
"""

import argparse
import sys
import time
from collections.abc import Iterator, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from playwright.sync_api import Browser, Page, expect

from bench.process import DaemonProcess
from bench.report import Figure, machine, spread
from daemon.core.home.setup import initialise
from tests.support.daemons.browser import chromium, signed_in
from tests.support.daemons.daemons import Api, node_path

_BYTES: Final = 200_000
_OPENINGS: Final = 10
_KEYS: Final = (
    *"The beams must dry for a whole wintr",
    "Backspace",
    *"er.",
    "Enter",
    *"Then we can saw them. ",
)
_KEY_MS: Final = 80
_ITEM: Final = "- [[week-{number}|Week {number}]]: what the roofers *said* and did\n"
_SECTION: Final = """\
## Week {number}

Two roofers have looked at it, and **both** say that the beams can stay. Our savings \
pay for one half, see [[Week {number}]] and [the grant](https://town.example/{number}).

- [x] Ask Anna for the *scaffold*
- [ ] Order {number} tiles
  - red ones, `size 3`

| Work | Cost |
|---|--:|
| Roof | {number} |
| Wheel | 900 |

> Water finds its way.

```python
power = 9.81 * {number}
```

"""
_OPEN: Final = """async (key) => {
  const painted = () => new Promise((resolve) =>
    requestAnimationFrame(() => setTimeout(resolve)));
  const isThere = () => document.querySelector(".thought-text > div:not([hidden])")
    ?.shadowRoot?.querySelector(".cm-content table");
  const begun = performance.now();
  location.hash = `#/thought/${key}`;
  do await painted(); while (!isThere());
  return performance.now() - begun;
}"""
_GO_TO: Final = """(text, share) => {
  const { view } = text.cmTile.root;
  const { doc } = view.state;
  const anchor = doc.lineAt(Math.floor(share * doc.length)).to;
  view.focus();
  view.dispatch({ selection: { anchor }, scrollIntoView: true });
}"""
_NOTE_KEYS: Final = """(text) => {
  let pressed = [];
  window.delays = [];
  // Keys that only move the cursor change no text, so they are not measured.
  text.addEventListener("keydown", ({ key, ctrlKey, timeStamp }) => {
    if (!ctrlKey && /^(?:.|Enter|Backspace)$/.test(key)) pressed.push(timeStamp);
  }, true);
  new MutationObserver(() => {
    const drawn = pressed;
    pressed = [];
    requestAnimationFrame(() => setTimeout(() =>
      window.delays.push(...drawn.map((begun) => performance.now() - begun))));
  }).observe(text, { subtree: true, childList: true, characterData: true });
}"""


def main() -> None:
    """Measure and print the figures."""
    parser = argparse.ArgumentParser(prog="python -m bench.page_note")
    parser.add_argument(
        "--note", type=Path, action="append", default=[], help="cut to 200 KB"
    )
    notes = parser.parse_args().note
    sys.stdout.write(machine() + "\n")
    with (
        TemporaryDirectory(prefix="fractality-bench-") as folder,
        chromium() as browser,
    ):
        home = Path(folder) / "laptop"
        initialise(home, "laptop", "key-file", None)
        with DaemonProcess(home) as daemon:
            api = Api(daemon.port, (home / "token").read_text(encoding="utf-8"))
            for figure in measure_note(browser, api, notes):
                sys.stdout.write(figure.line() + "\n")


def measure_note(
    browser: Browser, api: Api, notes: Sequence[Path] = ()
) -> Iterator[Figure]:
    """Store a long note; yield the times to open it and from a key to its picture."""
    count = _BYTES // len(_SECTION.format(number=100)) + 2
    text = "".join(_SECTION.format(number=number) for number in range(count))
    api.put_node("long-note", "The diary of the roof")
    api.request("PUT", node_path("long-note", "/body"), content=text.encode())
    with signed_in(browser, api) as page:
        first, again = [], []
        for _ in range(_OPENINGS):
            page.reload()
            first.append(_opened(page))
            again.append(_opened(page))
        yield spread("200 KB note opened, first in its tab", 0, "ms", first)
        yield spread("200 KB note opened", 0, "ms", again)
        page.evaluate(_OPEN, "long-note")
        yield spread("200 KB note, from a key to its picture", 0, "ms", _typed(page))
        items = "".join(_ITEM.format(number=each) for each in range(_BYTES // 50))
        others = {"one list": items.encode()} | {n.name: n.read_bytes() for n in notes}
        for number, (name, content) in enumerate(others.items()):
            key = f"long-note-{number}"
            api.put_node(key, name)
            whole_lines = content[:_BYTES].rpartition(b"\n")[0]
            api.request("PUT", node_path(key, "/body"), content=whole_lines)
            page.evaluate(f"location.hash = '#/thought/{key}'")
            expect(page.locator(".sheet h1")).to_have_text(name)
            yield spread(f"the same in {name}", 0, "ms", _typed(page))


def _opened(page: Page) -> float:
    """Open the note and close it; return the ms until it was painted."""
    expect(page.locator(".home-recent a").first).to_be_visible()
    time.sleep(0.5)
    took = float(page.evaluate(_OPEN, "long-note"))
    page.evaluate("location.hash = '#/home'")
    expect(page.locator(".sheet")).to_be_hidden()
    return took


def _typed(page: Page) -> list[float]:
    """Type at the end, middle and start; return the ms from each key to its frame."""
    text = page.get_by_role("textbox", name="Text", exact=True)
    text.evaluate(_NOTE_KEYS)
    for share in (1, 0.5, 0):
        text.evaluate(_GO_TO, share)
        time.sleep(0.5)
        for key in _KEYS:
            page.keyboard.press(key, delay=_KEY_MS)
    page.wait_for_function("(keys) => window.delays.length >= keys", arg=3 * len(_KEYS))
    return [float(each) for each in page.evaluate("window.delays")]


if __name__ == "__main__":
    main()
