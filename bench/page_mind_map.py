"""Measures a large mind map in Chromium: `python -m bench.page_mind_map`."""

import math
import random
import sys
import time
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path
from statistics import fmean
from tempfile import TemporaryDirectory
from typing import Final

from playwright.sync_api import Browser, Page, expect

from bench.process import DaemonProcess
from bench.report import Figure, machine, spread
from daemon.core.home.setup import initialise
from tests.support.daemons.browser import chromium, signed_in
from tests.support.daemons.daemons import Api

TOPICS: Final = 2000
_ROOT: Final = "large-map"
_OPENINGS: Final = 10
_CHILDREN: Final = 30
_PANNING_SECONDS: Final = 6.0
_WORDS: Final = (
    "roof beam slate wheel stream bakery oven grant town rent garden quince bridge "
    "flood winter offer scaffold neighbour summer repair window cellar flour stone"
)
_TIME_UNTIL: Final = """async ([selector, hash]) => {
  const begun = await new Promise((resolve) => {
    if (hash === null) {
      addEventListener("keydown", (event) => resolve(event.timeStamp), { once: true });
    } else {
      resolve(performance.now());
      location.hash = hash;
    }
  });
  const frame = () => new Promise(requestAnimationFrame);
  do {
    await frame();
    if (performance.now() - begun > 60000) throw new Error(`No ${selector}`);
  } while (!document.querySelector(selector));
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - begun;
}"""
"""A script that times from a navigation or the next key press until after the first
frame that shows `selector`.
"""
_NOTE_FRAMES: Final = """() => {
  const times = (window.times = []);
  const note = (now) => {
    times.push(now);
    window.times === times && requestAnimationFrame(note);
  };
  requestAnimationFrame(note);
}"""


def main() -> None:
    """Measure and print the figures."""
    sys.stdout.write(machine() + "\n")
    with (
        TemporaryDirectory(prefix="fractality-bench-") as folder,
        chromium() as browser,
    ):
        for figure in measure_mind_map(browser, Path(folder)):
            sys.stdout.write(figure.line() + "\n")
            sys.stdout.flush()


def measure_mind_map(browser: Browser, folder: Path) -> Iterator[Figure]:
    """Yield the figures of a map. It opens folded, and is then unfolded whole."""
    home = folder / "mind-map"
    initialise(home, "laptop", "key-file", None)
    with DaemonProcess(home) as daemon:
        api = Api(daemon.port, (home / "token").read_text())
        yield from _measured(browser, api)
        yield from _measured_note(browser, api)


def _measured(browser: Browser, api: Api) -> Iterator[Figure]:
    _store(api)
    with signed_in(browser, api) as page:
        openings = [_open(page) for _ in range(_OPENINGS)]
        yield spread("mind map opened", TOPICS, "ms", openings)
        unfolding = _after_key(
            page, "Alt+End", "[role=tree]:not(:has([aria-expanded=false]))"
        )
        yield Figure("mind map unfolded", TOPICS, "ms", unfolding)
        yield Figure("mind map while it is panned", TOPICS, "frames/s", _pan(page))
        yield spread("new child shown", TOPICS, "ms", list(_add_children(page, [])))
        page.keyboard.press("Control+0")
        name = "mind map while it is panned, all in the window"
        yield Figure(name, TOPICS, "frames/s", _pan(page))


def _measured_note(browser: Browser, api: Api) -> Iterator[Figure]:
    """Yield the figures of the mind map when it is stored as a list in one note."""
    converted = api.request("POST", f"/v1/mind-maps/{_ROOT}/convert", {})
    if converted.status != 200:
        raise RuntimeError(converted)
    with signed_in(browser, api) as page:
        openings = [_open(page) for _ in range(_OPENINGS)]
        yield spread("note opened as a mind map", TOPICS, "ms", openings)
        page.keyboard.press("Alt+End")
        saves: list[float] = []
        shown = list(_add_children(page, saves))
        yield spread("new child shown in a note's map", TOPICS, "ms", shown)
        yield spread("new child written to its note", TOPICS, "ms", saves)


def _store(api: Api) -> None:
    """Store a tree in which a topic has four children on average, with short labels."""
    dice, words = random.Random(1), _WORDS.split()
    keys, edits = [_ROOT], []
    for number in range(1, TOPICS):
        parent = keys[dice.randint(number // 6, number // 4)]
        label = " ".join(dice.choices(words, k=dice.randint(1, 8)))
        keys.append(f"topic-{number}")
        place = {"parent": parent, "after": None}
        edits.append({"op": "add", "key": keys[-1], "label": label, **place})
    api.put_node(_ROOT, "A large map")
    answer = api.request("POST", f"/v1/mind-maps/{_ROOT}/edits", {"edits": edits})
    if answer.status != 200:
        raise RuntimeError(answer)


def _open(page: Page) -> float:
    """Open the map in a page that has not loaded its code."""
    page.goto(page.url.partition("#")[0] + "#/home")
    page.reload()
    expect(page.locator(".home-recent a").first).to_be_visible()
    time.sleep(2)
    given = ["[role=treeitem]", f"#/mind-map/{_ROOT}"]
    return float(page.evaluate(_TIME_UNTIL, given))


def _after_key(page: Page, key: str, selector: str) -> float:
    page.evaluate(
        f"given => {{ window.took = ({_TIME_UNTIL})(given) }}", [selector, None]
    )
    page.keyboard.press(key)
    return float(page.evaluate("window.took"))


def _add_children(page: Page, saves: list[float]) -> Iterator[float]:
    for number in range(_CHILDREN):
        yield _after_key(page, "Tab", ".mind-map-field")
        page.keyboard.type(f"Child {number}")
        saves.append(_after_key(page, "Enter", ".mind-map-tree:focus"))
        page.keyboard.press("ArrowDown")
        time.sleep(0.5)


def _pan(page: Page) -> float:
    """Move the mouse in circles with a button down; return the frames per second."""
    page.mouse.move(900, 400)
    page.mouse.down(button="middle")  # the left one would drag a topic
    page.evaluate(_NOTE_FRAMES)
    begun = time.perf_counter()
    while (passed := time.perf_counter() - begun) < _PANNING_SECONDS:
        turn = 3 * passed
        page.mouse.move(640 + 260 * math.cos(turn), 400 + 380 * math.sin(turn))
    times = page.evaluate(
        "() => { const { times } = window; window.times = null; return times }"
    )
    page.mouse.up(button="middle")
    return float(1000 / fmean(after - before for before, after in pairwise(times)))


if __name__ == "__main__":
    main()
