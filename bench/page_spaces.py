"""Measures entering a shared folder in the web app: `python -m bench.page_spaces`.

The goal is the time of opening another note, plus at most 50 ms.
"""

import sys
from collections import defaultdict
from collections.abc import Iterator
from typing import Final

from playwright.sync_api import Page

from bench.report import Figure, machine, spread
from tests.support.daemons.browser import chromium, signed_in, wait_until_idle
from tests.support.daemons.households import household, save, share, wait_calm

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
    sys.stdout.write(machine() + "\n")
    with household() as house, chromium() as browser:
        ada = house.first("ada")
        save(ada, {f"{path}.md": f"About {path}.\n\n" * 20 for path in _WALK})
        house.keep_vaults(ada)
        share(ada, "Home")
        wait_calm(ada)
        with signed_in(browser, ada.api) as page:
            for figure in _measure(page):
                sys.stdout.write(figure.line() + "\n")


def _measure(page: Page) -> Iterator[Figure]:
    """Yield the times from a click in the tree until the note's text is painted."""
    tree, times = page.locator(".tree"), defaultdict[str, list[float]](list)
    tree.get_by_role("button", name="Home Shared").click()
    for path in [*_WALK] * (_ROUNDS + 1):
        row = tree.get_by_role("link", name=path.rpartition("/")[2])
        times[path].append(row.evaluate(_OPEN, path))
        page.wait_for_timeout(_READING_MS)
        wait_until_idle(page)
    for path, case in _WALK.items():
        yield spread(case, 0, "ms", times[path][1:])  # the first round loads scripts


if __name__ == "__main__":
    main()
