"""Measures the list of unseen changes in a shared folder: `python -m bench.unseen`."""

import sys
import time
from collections.abc import Iterator
from typing import Final

from bench.report import Figure, machine, spread
from tests.support.daemons.browser import chromium, signed_in, wait_until_idle
from tests.support.daemons.daemons import Api, wait_until
from tests.support.daemons.households import (
    household,
    join_with_folder,
    save,
    share,
    wait_calm,
)
from tests.support.daemons.spaces import in_space

_NOTES: Final = 6_500
_CHANGED: Final = (200, 2_000)
_ROUNDS: Final = 9
_OPEN: Final = """async (link) => {
  const begun = performance.now();
  link.click();
  do await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  while (!document.querySelector(".changes-row"));
  return performance.now() - begun;
}"""


def _notes(count: int, word: str) -> dict[str, str]:
    return {
        f"lab/{n % 50}/note {n}.md": f"The {word} of {n}.\n"
        + "".join(f"\nParagraph {at} of note {n} has some words.\n" for at in range(40))
        for n in range(count)
    }


def _list_ms(api: Api) -> float:
    begun = time.perf_counter()
    api.request("GET", "/v1/unseen")
    return 1000 * (time.perf_counter() - begun)


def _measure() -> Iterator[Figure]:
    with household() as house, chromium() as browser:
        ada, bob = house.first("ada"), house.first("bob")
        save(ada, _notes(_NOTES, "start"))
        house.keep_vaults(ada, bob)
        space = share(ada, "lab")
        join_with_folder(ada, space, bob, "lab")
        wait_calm(ada, bob)
        for count in _CHANGED:
            save(bob, _notes(count, f"edit {count}"))
            wait_until(
                lambda n=count: (
                    len(in_space(ada, space).get("/v1/unseen")["items"]) == n
                )
            )
            wait_calm(ada, bob)
            api = in_space(ada.restart(), space)
            yield spread("API, first after a start", count, "ms", [_list_ms(api)])
            wait_calm(ada, bob)
            yield spread("API", count, "ms", [_list_ms(api) for _ in range(_ROUNDS)])
            with signed_in(browser, ada.api) as page:
                times = []
                for _ in range(_ROUNDS):
                    page.get_by_role("link", name="Trash").click()
                    wait_until_idle(page)
                    times.append(page.get_by_title("Changes").evaluate(_OPEN))
                yield spread("web app", count, "ms", times)


def main() -> None:
    """Measure and print the figures."""
    sys.stdout.write(machine() + "\n")
    for figure in _measure():
        sys.stdout.write(figure.line() + "\n")


if __name__ == "__main__":
    main()
