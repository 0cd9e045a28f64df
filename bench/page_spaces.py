"""Measures entering a shared folder in the web app: `python -m bench.page_spaces`.

The goal is at most 1.2 times the time of opening a private note. With `--release
PROGRAM`, another installation takes turns with this one.
"""

import argparse
import sys
from collections import defaultdict
from collections.abc import Iterator
from contextlib import ExitStack
from typing import Final

from playwright.sync_api import Page

from bench.report import Figure, machine, spread
from tests.support.daemons.browser import chromium, signed_in, wait_until_idle
from tests.support.daemons.households import household, save, share, start, wait_calm

_ROUNDS: Final = 10
_READING_MS: Final = 400
_WALK: Final = {
    "Diary": "another private note opened",
    "Home/Roof": "shared folder entered",
    "Home/Gate": "another shared note opened",
    "Ideas": "shared folder left",
}
_OPEN: Final = """async (row, words) => {
  const isThere = () => document.querySelector(".thought-text > div:not([hidden])")
    ?.shadowRoot?.querySelector(".cm-content")?.textContent.includes(words);
  const begun = performance.now();
  row.click();
  do await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  while (!isThere());
  return performance.now() - begun;
}"""


def main() -> None:
    """Measure and print the figures."""
    parser = argparse.ArgumentParser(prog="python -m bench.page_spaces")
    parser.add_argument(
        "--release", metavar="PROGRAM", help="another Fractality to compare with"
    )
    release = parser.parse_args().release
    sys.stdout.write(machine() + "\n")
    with household() as house, chromium() as browser, ExitStack() as stack:
        pages = dict[str, Page]()
        for suffix in ("", " (release)") if release else ("",):
            daemon = house.first(f"ada{len(pages)}")
            daemon.stop()
            daemon.is_forked = False
            daemon.program = (release,) if suffix else daemon.program
            start(daemon)
            save(daemon, {f"{path}.md": f"About {path}.\n\n" * 20 for path in _WALK})
            house.keep_vaults(daemon)
            share(daemon, "Home")
            wait_calm(daemon)
            pages[suffix] = stack.enter_context(signed_in(browser, daemon.api))
        for figure in _measure(pages):
            sys.stdout.write(figure.line() + "\n")


def _measure(pages: dict[str, Page]) -> Iterator[Figure]:
    """Yield the times from a click in the tree until the note's text is painted."""
    times = defaultdict[str, list[float]](list)
    for page in pages.values():
        page.get_by_role("button", name="Home Shared").click()
    for path, case in [*_WALK.items()] * (_ROUNDS + 1):
        for suffix, page in pages.items():
            row = page.locator(".tree").get_by_role("link", name=path.split("/")[-1])
            times[case + suffix].append(row.evaluate(_OPEN, path))
            page.wait_for_timeout(_READING_MS)
            wait_until_idle(page)
    for case, measured in times.items():
        yield spread(case, 0, "ms", measured[1:])  # the first round loads scripts


if __name__ == "__main__":
    main()
