"""Steps that a person takes in the browser, and in the windows of the installer."""

import os
import subprocess
from pathlib import Path

from playwright.sync_api import expect

from tests.packages.computers import run
from tests.support.daemons.daemons import wait_until


def press(page, name):
    page.get_by_role("button", name=name, exact=True).click()


def save_recovery_phrase(page):
    """Confirm the phrase, and return it."""
    page.get_by_role("button", name="Save your recovery phrase").click()
    items = page.get_by_role("dialog").get_by_role("listitem")
    expect(items).to_have_count(24)
    words = items.all_inner_texts()
    press(page, "I have written them down")
    expect(page.get_by_label("Word ")).to_have_count(3)
    for field in page.get_by_label("Word ").all():
        label = field.evaluate("field => field.labels[0].innerText")
        field.fill(words[int(label.split()[1]) - 1])
    press(page, "Confirm")
    expect(page.get_by_role("dialog")).to_have_count(0)
    return " ".join(words)


def click_through(screen, title):
    """Choose the default button on each page of a wizard, until its window closes.

    If the variable PICTURES names a folder, it gets a screenshot before each key.
    """
    search = "xdotool", "search", "--onlyvisible", "--name"
    run(*search, "--sync", title, timeout=120)

    def press_enter_unless_closed():
        if folder := os.environ.get("PICTURES"):
            checksum = run("cksum", screen).split()[0]
            run("cp", screen, Path(folder, f"{title} {checksum}.xwd"))
        keys = [*search, title, "windowfocus", "key", "--window", "0", "Return"]
        subprocess.run([*keys, "sleep", "1"], capture_output=True, check=False)
        return subprocess.run(
            [*search, title], capture_output=True, check=False
        ).returncode

    wait_until(press_enter_unless_closed, 600)
