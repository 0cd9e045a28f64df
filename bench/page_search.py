"""Measures finding in the page with a large vault: `python -m bench.page_search`.

It types words of the notes letter by letter. For each key it takes the time until the
frame that shows the hits for what stands in the field then.
"""

import random
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from playwright.sync_api import Browser, Page, expect

from bench.notes import NOTES, notes
from bench.process import PROGRAM, DaemonProcess
from bench.report import Figure, machine, spread
from daemon.core.home.setup import initialise
from tests.support.daemons.browser import chromium, signed_in
from tests.support.daemons.daemons import Api

_SEED: Final = 1
_QUESTIONS: Final = 16
_PAUSE_SECONDS: Final = 0.12
"""The pause between the results and the next key press, to mimic a reading user."""
_AWAIT_HITS: Final = """(words) => {
  window.shown = new Promise((resolve) => {
    let pressed;
    addEventListener("keydown", (key) => (pressed = key.timeStamp), { once: true });
    const observer = new MutationObserver(() => {
      if (document.querySelector(".say [data-words]")?.dataset.words === words) {
        observer.disconnect();
        requestAnimationFrame(() => resolve(performance.now() - pressed));
      }
    });
    observer.observe(document, { subtree: true, childList: true, attributes: true });
  });
}"""


def main() -> None:
    """Measure and print the figures."""
    sys.stdout.write(machine() + "\n")
    with (
        TemporaryDirectory(prefix="fractality-bench-") as folder,
        chromium() as browser,
    ):
        for figure in measure_search(browser, Path(folder)):
            sys.stdout.write(figure.line() + "\n")


def measure_search(browser: Browser, folder: Path) -> Iterator[Figure]:
    """Yield the ms from a key to its hits; the vault and its home go into `folder`."""
    home, vault, texts = folder / "searching", folder / "vault", dict(notes(_SEED))
    for path, text in texts.items():
        (vault / path).parent.mkdir(parents=True, exist_ok=True)
        (vault / path).write_text(text, "utf-8")
    initialise(home, "bench", "key-file", None)
    with DaemonProcess(home) as daemon:
        command = (*PROGRAM, "--home", str(home), "import", str(vault))
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
        time.sleep(20)  # maintenance after the import must not be measured
        api = Api(daemon.port, (home / "token").read_text("utf-8"))
        with signed_in(browser, api) as page:
            page.keyboard.press("/")
            expect(page.locator(".say textarea")).to_be_focused()
            times = [ms for words in _questions(texts) for ms in _typed(page, words)]
    yield spread("key pressed, hits shown", NOTES, "ms", times)


def _questions(texts: dict[str, str]) -> Iterator[str]:
    """Yield queries of two words, alternately from a title and from a text."""
    rng = random.Random(_SEED)
    for at, path in enumerate(rng.sample(sorted(texts), _QUESTIONS)):
        line = texts[path].split("\n\n")[3] if at % 2 else path.partition("/")[2]
        yield " ".join(line.split()[:2])


def _typed(page: Page, words: str) -> Iterator[float]:
    page.locator(".say textarea").fill("")
    expect(page.locator(".say [data-words]")).to_be_hidden()
    for at, letter in enumerate(words, 1):
        if letter != " ":
            page.evaluate(_AWAIT_HITS, words[:at])
        page.keyboard.type(letter)
        if letter != " ":
            yield float(page.evaluate("window.shown"))
        time.sleep(_PAUSE_SECONDS)


if __name__ == "__main__":
    main()
