"""Measures replies in a large circle in the web app: `python -m bench.page_replies`.

The circle has 30 made-up members, 6,000 whole notes and 3,000 replies. Two real daemons
run on loopback. The goals: a post with 30 replies opens within 300 ms, and a new reply
shows within 5 s.
"""

import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack
from typing import Final

from playwright.sync_api import Page

from bench.report import Figure, machine, spread
from bench.whole_notes import filled_homes
from tests.compat.programs import TODAY, WITH_MODEL, ask
from tests.support.daemons.browser import chromium, signed_in, wait_until_idle
from tests.support.daemons.daemons import Daemon, wait_until
from tests.support.replicas.replicas import scratch_folder

MEMBERS, POSTS, REPLIES = 30, 6_000, 3_000
_ROUNDS: Final = 10
_CIRCLE: Final = "/v1/circles/bench"
_OPEN: Final = """async ({ post, post_title }) => {
  const isThere = () =>
    document.querySelector(".post-page")?.textContent.includes(post_title) &&
    document.querySelector(".reply .post-markdown")?.shadowRoot;
  const begun = performance.now();
  location.hash = `#/post/${post}`;
  do await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  while (!isThere());
  return performance.now() - begun;
}"""


def main() -> None:
    """Measure and print the figures."""
    sys.stdout.write(machine() + "\n")
    with scratch_folder() as folder, ExitStack() as stack:
        homes = filled_homes(folder, MEMBERS, POSTS, REPLIES)
        founder, reader = (TODAY.serve(stack, each, **WITH_MODEL) for each in homes)
        ticket = ask(founder, "POST", f"{_CIRCLE}/invites", {})["ticket"]
        ask(reader, "POST", "/v1/circles/join", {"ticket": ticket})
        wait_until(lambda: _is_at_rest(reader) and _is_at_rest(founder), 600)
        browser = stack.enter_context(chromium())
        page = stack.enter_context(signed_in(browser, reader.api))
        for figure in _measure(page, founder):
            sys.stdout.write(figure.line() + "\n")


def _is_at_rest(daemon: Daemon) -> bool:
    time.sleep(1)
    circle, replies = map(daemon.api.get, (_CIRCLE, f"{_CIRCLE}/replies"))
    is_checked = circle["checks"]["state"] != "checking"
    return bool(replies["total"] == REPLIES and circle["in_step"] and is_checked)


def _measure(page: Page, founder: Daemon) -> Iterator[Figure]:
    opened, shown = list[float](), list[float]()
    for each in founder.api.get(f"{_CIRCLE}/replies", limit=_ROUNDS + 1)["items"]:
        opened.append(page.evaluate(_OPEN, each))
        wait_until_idle(page)
        started = time.perf_counter()
        ask(
            founder,
            "POST",
            f"{_CIRCLE}/posts/{each['post']}/replies",
            {"text": "Quite so."},
        )
        page.get_by_text("Quite so.").wait_for()
        shown.append(time.perf_counter() - started)
    yield spread("first post opened", POSTS, "ms", opened[:1])
    yield spread("post opened", POSTS, "ms", opened[1:])
    yield spread("new reply shown", POSTS, "s", shown)


if __name__ == "__main__":
    main()
