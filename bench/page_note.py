"""Measures a long note in the page: `python -m bench.page_note`.

It tells how soon a note of 200 KB can be read and written, and how soon a typed letter
is seen. The note has headings, lists, links, tables and code all through it. Keys are
also measured in a note that is one long list, and in the notes that `--note` names.
A table of 200 rows is opened and typed in, too. With `--release PROGRAM`, another
installation takes turns with this one, and each figure is followed by its figure.
"""

import argparse
import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from playwright.sync_api import Browser, Page, expect

from bench.process import PROGRAM, DaemonProcess
from bench.report import Figure, machine, spread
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
_TABLE: Final = (
    "Costs\n\n| Week | Work | Cost | Remark |\n|---|---|--:|---|\n"
    + "".join(
        f"| [[Week {number}]] | **Roof** and wheel | {number} | paid |\n"
        for number in range(200)
    )
)
_LOADED: Final = """new MutationObserver((_, observer) => {
  if (document.querySelector(".home-recent a")) {
    window.loaded = performance.now();
    observer.disconnect();
  }
}).observe(document, { subtree: true, childList: true });"""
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
_GO_TO: Final = """(text, [share, fromEnd]) => {
  const { view } = text.cmTile.root;
  const { doc } = view.state;
  const anchor = doc.lineAt(Math.floor(share * doc.length)).to - fromEnd;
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
    parser.add_argument(
        "--release", metavar="PROGRAM", help="another Fractality to compare with"
    )
    arguments = parser.parse_args()
    sys.stdout.write(machine() + "\n")
    with ExitStack() as stack:
        browser = stack.enter_context(chromium())
        api = stack.enter_context(_serving(PROGRAM))
        other = arguments.release and stack.enter_context(_serving([arguments.release]))
        for figure in measure_note(browser, api, arguments.note, other):
            sys.stdout.write(figure.line() + "\n")
            sys.stdout.flush()


@contextmanager
def _serving(program: Sequence[str]) -> Iterator[Api]:
    with TemporaryDirectory(prefix="fractality-bench-") as folder:
        home = Path(folder) / "laptop"
        init = *program, "--home", str(home), "init", "--yes", "--key-file"
        subprocess.run(init, check=True, capture_output=True)
        with DaemonProcess(home, program=program, embeddings=False) as daemon:
            yield Api(daemon.port, (home / "token").read_text(encoding="utf-8"))


def measure_note(
    browser: Browser, api: Api, notes: Sequence[Path] = (), release: Api | None = None
) -> Iterator[Figure]:
    """Store long notes; yield the times to open them, and from a key press to its
    paint.
    """
    count = _BYTES // len(_SECTION.format(number=100)) + 2
    text = "".join(_SECTION.format(number=number) for number in range(count))
    items = "".join(_ITEM.format(number=each) for each in range(_BYTES // 50))
    others = {"one list": items.encode()} | {n.name: n.read_bytes() for n in notes}
    apis = {"": api} | ({" (release)": release} if release else {})

    def store(key: str, content: bytes) -> str:
        for each in apis.values():
            each.put_node(key, key)
            each.request("PUT", node_path(key, "/body"), content=content)
        return key

    with ExitStack() as stack:
        pages = {
            suffix: stack.enter_context(signed_in(browser, each))
            for suffix, each in apis.items()
        }
        for page in pages.values():
            page.add_init_script(_LOADED)
        key = store("table", _TABLE.encode())
        yield from _openings(pages, key, "table of 200 rows")
        case = "table of 200 rows, from a key to its picture"
        yield from _keystrokes(pages, key, case, (0.9, 0.5, 0.1), len(" |"))
        key = store("long-note", text.encode())
        yield from _openings(pages, key, "200 KB note")
        yield from _keystrokes(pages, key, "200 KB note, from a key to its picture")
        for number, (name, content) in enumerate(others.items()):
            key = store(f"long-note-{number}", content[:_BYTES].rpartition(b"\n")[0])
            yield from _keystrokes(pages, key, f"the same in {name}")


def _openings(pages: dict[str, Page], key: str, name: str) -> Iterator[Figure]:
    """Yield the times to load each page and to open a note in it twice. The keys of
    `pages` are suffixes for the case names.
    """
    times = defaultdict(list)
    for _ in range(_OPENINGS):
        for suffix, page in pages.items():
            page.evaluate("location.hash = '#/home'")
            page.reload()
            for case in ("opened, first in its tab", "opened"):
                times[f"{name} {case}{suffix}"].append(_opened(page, key))
            times[f"page loaded, with {name}{suffix}"].append(page.evaluate("loaded"))
    return (spread(case, 0, "ms", times[case]) for case in sorted(times))


def _opened(page: Page, key: str) -> float:
    """Open the note and close it; return the ms until it was painted."""
    expect(page.locator(".home-recent a").first).to_be_visible()
    time.sleep(0.5)
    took = float(page.evaluate(_OPEN, key))
    page.evaluate("location.hash = '#/home'")
    expect(page.locator(".sheet")).to_be_hidden()
    return took


def _keystrokes(
    pages: dict[str, Page],
    key: str,
    case: str,
    shares: Sequence[float] = (1, 0.5, 0),
    from_end: int = 0,
) -> Iterator[Figure]:
    """Yield the latency of key presses in a note. `shares` are positions as fractions
    of its length; the cursor is `from_end` characters before the line's end.
    """
    texts = []
    for page in pages.values():
        page.evaluate(f"location.hash = '#/thought/{key}'")
        expect(page.locator(".sheet h1")).to_have_text(key)
        texts.append(page.get_by_role("textbox", name="Text", exact=True))
        texts[-1].evaluate(_NOTE_KEYS)
    for share in shares:
        for text in texts:
            text.evaluate(_GO_TO, [share, from_end])
            time.sleep(0.5)
            for pressed in _KEYS:
                text.page.keyboard.press(pressed, delay=_KEY_MS)
    count = len(shares) * len(_KEYS)
    for suffix, page in pages.items():
        page.wait_for_function("(keys) => window.delays.length >= keys", arg=count)
        yield spread(case + suffix, 0, "ms", page.evaluate("window.delays"))


if __name__ == "__main__":
    main()
