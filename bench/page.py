"""Measures the web app in Chromium: `python -m bench.page`.

The figures are the delay until another device shows an edit, the load time with many
nodes, the smoothness of the graph view, and those of `page_search`, `page_note`,
`page_mind_map` and `page_guest`. The graph view's nodes are generated in the browser
and never stored, so a million take a minute.
"""

import argparse
import math
import sys
import time
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path
from statistics import fmean
from tempfile import TemporaryDirectory
from typing import Final

from playwright.sync_api import Browser, Page, Route, expect

from bench.devices import in_step, pair, wait_until
from bench.generator import batch_lines
from bench.page_guest import measure_guest
from bench.page_mind_map import measure_mind_map
from bench.page_note import measure_note
from bench.page_search import measure_search
from bench.process import DaemonProcess
from bench.report import Figure, machine, spread
from daemon.core.home.setup import initialise
from tests.support.daemons.browser import chromium, open_view, signed_in
from tests.support.daemons.daemons import Api

_EDITS: Final = 100
_STORED: Final = 100_000
"""The number of nodes in the store while the web app is opened."""
_OPENINGS: Final = 10
_MOVING_SECONDS: Final = 8.0
_NOTE_INPUT: Final = """() => {
  addEventListener("beforeinput", () => {
    window.written = performance.timeOrigin + performance.now();
  });
}"""
_AWAIT_TEXT: Final = """(text) => {
  const editor = document.querySelector(".thought-text > div").shadowRoot;
  const content = editor.querySelector(".cm-content");
  window.seen = new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (content.textContent.includes(text)) {
        observer.disconnect();
        requestAnimationFrame(() =>
          resolve(performance.timeOrigin + performance.now()),
        );
      }
    });
    observer.observe(content, { subtree: true, childList: true, characterData: true });
  });
}"""
_NOTE_BEGIN: Final = """
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (message, ...others) {
    if (message[1]?.kind === "load") {
      window.given ??= performance.now();
    }
    return post.call(this, message, ...others);
  };
  const { prototype } = ImageBitmapRenderingContext;
  const show = prototype.transferFromImageBitmap;
  prototype.transferFromImageBitmap = function (picture) {
    window.shown ??= performance.now();
    return show.call(this, picture);
  };
  new MutationObserver(() => {
    if (document.querySelector(".home-recent a")) {
      window.listed ??= performance.now();
    }
  }).observe(document, { subtree: true, childList: true });
"""
"""A script that records when the graph view got its nodes, and when it and the list of
recent notes were first shown.
"""
_MAKE_UP: Final = """
  const count = COUNT;
  const last = 65535; // the largest coordinate and the brightest light
  let seed = 1;
  const dice = () => (seed = (seed * 48271) % 2147483647) / 2147483647;
  const hill = () => [0.15 + 0.7 * dice(), 0.15 + 0.7 * dice(), 0.02 + 0.05 * dice()];
  const hills = Array.from({ length: 60 }, hill);
  const bytes = new ArrayBuffer(8 + 12 * count);
  new Uint32Array(bytes, 0, 2).set([count, 1]);
  const numbers = new Uint32Array(bytes, 8, count);
  const column = (start) => new Uint16Array(bytes, 8 + start * count, count);
  const [x, y, light] = [4, 6, 8].map(column);
  const within = (share) => last * Math.min(Math.max(share, 0), 1);
  for (let at = 0; at < count; at++) {
    const [across, down, width] = hills[Math.floor(hills.length * dice())];
    const far = width * Math.sqrt(-2 * Math.log(dice()));
    const turn = 2 * Math.PI * dice();
    numbers[at] = at;
    x[at] = within(across + far * Math.cos(turn));
    y[at] = within(down + far * Math.sin(turn));
    const energy = dice() < 0.02 ? -8 * Math.log(dice()) : 0;
    light[at] = (last * energy) / (energy + 5);
  }
  const ask = window.fetch;
  window.fetch = (address, ...others) =>
    address === "/v1/land"
      ? Promise.resolve(new Response(bytes, { headers: { ETag: '"made-up"' } }))
      : ask(address, ...others);
"""
"""A script that answers `GET /v1/land` with generated clusters of nodes."""
_NOTE_FRAMES: Final = """() => {
  window.times = [];
  const note = (now) => {
    window.times.push(now);
    requestAnimationFrame(note);
  };
  requestAnimationFrame(note);
}"""


def main() -> None:
    """Measure and print the figures."""
    parser = argparse.ArgumentParser(prog="python -m bench.page")
    parser.add_argument("--sizes", default="100000,1000000")
    sizes = [int(each) for each in parser.parse_args().sizes.split(",") if each]
    sys.stdout.write(machine() + "\n")
    for figure in measure_page(sizes):
        sys.stdout.write(figure.line() + "\n")
        sys.stdout.flush()


def measure_page(sizes: list[int], stored: int = _STORED) -> Iterator[Figure]:
    """Yield the figures of the web app, with a panned graph view of each size."""
    with (
        TemporaryDirectory(prefix="fractality-bench-") as folder,
        chromium() as browser,
    ):
        yield from _measured(Path(folder), browser, sizes, stored)
        yield from measure_search(browser, Path(folder))
        yield from measure_mind_map(browser, Path(folder))
    yield from measure_guest()


def _measured(
    folder: Path, browser: Browser, sizes: list[int], stored: int
) -> Iterator[Figure]:
    initialise(folder / "laptop", "laptop", "key-file", None)
    with DaemonProcess(folder / "laptop") as laptop:
        for size in sizes:
            yield from _moving_land(browser, laptop, size)
        pair(laptop, folder / "phone")
        with DaemonProcess(folder / "phone") as phone:
            laptop.ask("PUT", "/v1/nodes/roof", {"label": "Who pays for the roof?"})
            wait_until(lambda: in_step((laptop, phone)))
            times = list(_edits(browser, laptop, phone))
            yield spread("letter typed, seen on another device's page", 0, "ms", times)
        yield from measure_note(browser, _api(laptop))
        laptop.stream("/v1/batch", batch_lines(stored, 1))
        time.sleep(20)  # maintenance after the import must not be measured
        yield from _opened(browser, laptop, stored)


def _opened(browser: Browser, daemon: DaemonProcess, stored: int) -> Iterator[Figure]:
    """Load the web app repeatedly; yield the times until the list of notes and the
    graph view appear.
    """
    listed, shown = [], []
    with signed_in(browser, _api(daemon)) as page:
        page.add_init_script(_NOTE_BEGIN)
        for _ in range(_OPENINGS):
            page.reload()
            expect(page.locator(".home-recent a").first).to_be_visible()
            expect(page.locator(".tree-row").first).to_be_visible()
            listed.append(float(page.evaluate("window.listed")))
        open_view(page, "Graph")
        for _ in range(_OPENINGS):
            page.reload()
            expect(page.locator(".land-name").first).to_be_visible()
            shown.append(float(page.evaluate("window.shown")))
    yield spread("page opened, list there", stored, "ms", listed)
    yield spread("page opened, land there", stored, "ms", shown)


def _edits(
    browser: Browser, laptop: DaemonProcess, phone: DaemonProcess
) -> Iterator[float]:
    """Type into a note; yield the ms until the other device's browser shows
    each edit.
    """
    with (
        signed_in(browser, _api(laptop)) as here,
        signed_in(browser, _api(phone)) as there,
    ):
        for page, daemon in ((here, laptop), (there, phone)):
            page.goto(f"http://127.0.0.1:{daemon.port}/#/thought/roof")
            expect(page.get_by_role("textbox", name="Text")).to_be_visible()
        here.get_by_role("textbox", name="Text").click()
        here.evaluate(_NOTE_INPUT)
        for number in range(_EDITS):
            there.evaluate(_AWAIT_TEXT, f"e{number}.")
            here.keyboard.insert_text(f"e{number}.")
            seen = there.evaluate("window.seen")
            yield seen - here.evaluate("window.written")
            time.sleep(0.1)


def _moving_land(
    browser: Browser, daemon: DaemonProcess, count: int
) -> Iterator[Figure]:
    """Measure panning a graph view of `count` generated nodes with the mouse."""
    with signed_in(browser, _api(daemon)) as page:
        open_view(page, "Graph")
        page.route("**/v1/nodes/read", _name_all)
        page.add_init_script(_NOTE_BEGIN)
        page.add_init_script(_MAKE_UP.replace("COUNT", str(count)))
        page.reload()
        expect(page.locator(".land-name").nth(9)).to_be_visible()
        first = page.evaluate("window.shown - window.given")
        yield Figure("first picture of the land", count, "s", first / 1000)
        gaps = _moved(page)
        yield Figure("land while it is moved", count, "frames/s", 1000 / fmean(gaps))
        yield spread("from one frame to the next", count, "ms", gaps)


def _moved(page: Page) -> list[float]:
    """Pan the graph view in circles; return the ms between its frames."""
    page.mouse.move(900, 400)
    page.mouse.down()
    page.evaluate(_NOTE_FRAMES)
    begun = time.perf_counter()
    while (passed := time.perf_counter() - begun) < _MOVING_SECONDS:
        x, y = 750 + 150 * math.cos(3 * passed), 400 + 150 * math.sin(3 * passed)
        page.mouse.move(x, y)
    times = page.evaluate("window.times")
    page.mouse.up()
    return [after - before for before, after in pairwise(times)]


def _name_all(route: Route) -> None:
    """Answer `POST /v1/nodes/read` with a label for each number."""
    document = route.request.post_data_json or {}
    fields = {"type": "thought", "network": "default", "atp": 1, "has_echo": False}
    items = [
        {
            "number": number,
            "key": f"made-up-{number}",
            "label": f"What was thought at {number}",
            "place": None,
            **fields,
        }
        for number in document.get("numbers", ())
    ]
    route.fulfill(json={"items": items, "next": None})


def _api(daemon: DaemonProcess) -> Api:
    return Api(daemon.port, (daemon.home / "token").read_text())


if __name__ == "__main__":
    main()
