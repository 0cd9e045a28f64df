"""Measures the app of a phone, in Chromium with a phone's screen and a slow processor.

    python -m bench.phone [--notes FOLDER] [--nodes N]

It needs root, for the lab of homes and routers. The browser runs, as on a phone; each
opening is a new page of the installed app, slowed four times. A folder of notes is
imported; without one there are `N` made notes. *Typing* ends when the first letter is
drawn, *linked* counts from the opening, too, and *arrived* from Enter.
"""

import argparse
import json
import sys
import time
from collections import defaultdict
from pathlib import Path
from statistics import median
from typing import Any, Final

from playwright.sync_api import Page, sync_playwright

from tests.networks.lab import open_lab
from tests.networks.phones import APP, Phone, PhoneHome, phone_home
from tests.support.daemons.daemons import wait_until

SLOWER: Final = 4
RUNS: Final = 21
_LOOK_SECONDS: Final = 0.01
_WATCH: Final = """
    window.seen = {};
    const note = (name) => (seen[name] ??= performance.now());
    const drawn = () =>
        new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    addEventListener("focusin", async ({ target }) => {
        if (target.matches(".say textarea") && !seen.field) {
            await drawn();
            target.select();
            document.execCommand("insertText", false, "A");
            await drawn();
            note("field");
        }
    });
    new MutationObserver(() => document.querySelector(".phone-line:empty")
        && note("link")).observe(document, { childList: true, subtree: true });
"""


def _open(phone: Phone) -> Page:
    before, phone.page = phone.page, phone.page.context.new_page()
    before.close()
    time.sleep(1)  # nobody opens it while it is still closing
    page: Page = phone.page
    slowing = page.context.new_cdp_session(page)
    slowing.send("Emulation.setCPUThrottlingRate", {"rate": SLOWER})
    page.add_init_script(_WATCH)
    page.goto(f"{APP}#/say", wait_until="commit")
    return page


def _seen(page: Page, name: str) -> float:
    """Return the milliseconds from the opening until something was there."""
    while (found := page.evaluate(f"window.seen?.{name}")) is None:
        time.sleep(25 * _LOOK_SECONDS)
    return float(found)


def _arrival(home: PhoneHome, page: Page, text: str) -> float:
    """Return the milliseconds from Enter until the desk has a thought."""
    page.keyboard.type(text[1:])  # the first letter is there
    began = time.perf_counter()
    page.keyboard.press("Enter")
    while (
        home.desk.api.get("/v1/nodes", order="created", limit=1)["items"][0]["label"]
        != text
    ):
        time.sleep(_LOOK_SECONDS)
    return (time.perf_counter() - began) * 1000


def _fill(home: PhoneHome, notes: Path | None, nodes: int) -> None:
    if notes is not None:
        home.desk.command("import", str(notes.absolute()))
        return
    commands: list[dict[str, Any]] = []
    for number in range(nodes):
        key, text = f"note-{number}", f"What the mill ground on day {number}.\n" * 50
        commands.append({"op": "put_node", "key": key, "label": f"Day {number}"})
        commands.append({"op": "put_body", "key": key, "text": text})
    home.desk.api.batch(commands)


def _measure(home: PhoneHome) -> dict[str, Any]:
    phone, times = home.paired_phone(), defaultdict[str, list[float]](list)
    began = time.perf_counter()
    wait_until(lambda: len(phone.stored("numbers")) > 0, 600)
    found: dict[str, Any] = {
        "first_keeping_s": round(time.perf_counter() - began, 1),
        "kept_notes": len(phone.stored("notes")),
    }
    for run in range(RUNS):
        page = _open(phone)
        times["typing_ms"].append(_seen(page, "field"))
        times["linked_ms"].append(_seen(page, "link"))
        times["arrived_ms"].append(_arrival(home, page, f"Ask the miller, {run}"))
    phone.fly()
    for _ in range(RUNS):
        times["typing_offline_ms"].append(_seen(_open(phone), "field"))
    for name, all_ms in times.items():
        found[name] = {"median": round(median(all_ms)), "most": round(max(all_ms))}
    return found


def main() -> None:
    """Print the figures as one line of JSON."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--notes", type=Path)
    parser.add_argument("--nodes", type=int, default=10_000)
    given = parser.parse_args()
    with (
        sync_playwright() as playwright,
        open_lab() as lab,
        phone_home(lab, playwright) as home,
    ):
        _fill(home, given.notes, given.nodes)
        sys.stdout.write(json.dumps(_measure(home)) + "\n")


if __name__ == "__main__":
    main()
