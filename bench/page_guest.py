"""Measures a guest's first vote: `python -m bench.page_guest`.

Each visit is that of a new browser with a phone's screen, whose processor is slowed
four times. It taps as soon as a text is painted. The relay is on the same machine.
"""

import asyncio
import sys
from collections.abc import Iterator
from typing import Final

from bench.guest_round import running_round
from bench.report import Figure, machine, spread
from tests.support.daemons.browser import NARROW, chromium

_VISITS: Final = 10
_TEXTS: Final = 100
_SLOWED: Final = 4
_VISIT: Final = """window.visit = (async () => {
  const painted = async (find) => {
    do await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    while (!find());
    return performance.now();
  };
  const button = () => document.querySelector(".opinion-round button");
  const state = () => document.querySelector(".guest-state").textContent;
  const shown = await painted(button);
  button().click();
  const saved = await painted(() => state() === "1 vote saved.");
  const bytes = performance.getEntriesByType("resource")
    .filter(({ name }) => name.endsWith(".js"))
    .reduce((sum, each) => sum + each.decodedBodySize, 0);
  return [shown, saved, bytes];
})()"""
"""Times are in ms since the link was opened."""


def main() -> None:
    """Measure and print the figures."""
    sys.stdout.write(machine() + "\n")
    for figure in measure_guest():
        sys.stdout.write(figure.line() + "\n")


def measure_guest() -> Iterator[Figure]:
    """Yield the times to the first text and to its acknowledged vote, and the size."""
    shown, saved, sizes = zip(*asyncio.run(_visits()), strict=True)
    yield spread("guest's link opened, first text there", 0, "ms", shown)
    yield spread("guest's link opened, first vote saved", 0, "ms", saved)
    yield Figure("JavaScript up to a guest's first vote", 0, "kB", max(sizes) / 1000)


async def _visits() -> list[list[float]]:
    async with running_round() as round_:
        await round_.add_texts(
            f"What somebody proposes, in about sixty letters: {number}"
            for number in range(_TEXTS)
        )
        url = round_.ask("GET", "")["url"]
        # Playwright needs a thread without an event loop.
        return [await asyncio.to_thread(_visit, url) for _ in range(_VISITS)]


def _visit(url: str) -> list[float]:
    width, height = NARROW
    with chromium() as browser:
        page = browser.new_page(
            viewport={"width": width, "height": height},
            device_scale_factor=3,
            is_mobile=True,
            has_touch=True,
            locale="en-GB",
        )
        page.add_init_script(_VISIT)
        session = page.context.new_cdp_session(page)
        session.send("Emulation.setCPUThrottlingRate", {"rate": _SLOWED})
        page.goto(url)
        page.get_by_text("1 vote saved.").wait_for()
        return [float(each) for each in page.evaluate("window.visit")]


if __name__ == "__main__":
    main()
