"""The steps in the web app, on personal notes."""

from functools import partial
from typing import Final

from playwright.sync_api import Locator

from bench.sweep.browser import NOTE_TEXT, SweptApp
from bench.sweep.scene import SweepScene
from bench.sweep.timing import BrowserWait, SweepStep, write_step
from bench.sweep.vaults import QUERY_NOTE

_SEARCH_FIELD: Final = ".say textarea"
_TYPED_LETTERS: Final = 4
"""The first letters of a word have the most hits."""


def steps(scene: SweepScene) -> list[SweepStep]:
    app, folder = SweptApp(scene), scene.vault.largest_folder
    short, long, linked = scene.short_key(), scene.long_key(), scene.linked_key()
    queries, home = scene.device.key(QUERY_NOTE), app.go_home

    def screen(name: str, *place: str, shows: str = "body", job: int = 1) -> SweepStep:
        go = partial(app.go, *place, shows=shows)
        return SweepStep(f"web: {name}", go, home, job)

    def panel(name: str, key: str, tab: str) -> SweepStep:
        before = partial(app.open_outline, key)
        return SweepStep(f"web: {name}", partial(app.click_tab, tab), before, times=1)

    open_switcher = partial(app.press, "Control+o", _SEARCH_FIELD)
    open_palette = partial(app.press, "Control+p", ".palette")
    show_recent = partial(app.go, "home", shows=".home-recent a")
    sections = "folders", "devices", "sharing", "backup"
    return [
        SweepStep("web: load the app", app.reload, app.open, times=1, is_needed=True),
        screen("open a short note", "thought", short, shows=NOTE_TEXT),
        screen("open the long note", "thought", long, shows=NOTE_TEXT),
        screen("open the most linked", "thought", linked, shows=NOTE_TEXT),
        screen("open a note with query blocks", "thought", queries, shows=NOTE_TEXT),
        screen("mind map of the long note", "mind-map", long),
        screen("local graph of the most linked", "neighbourhood", linked),
        SweepStep("web: recent notes", show_recent, partial(app.go, "trash")),
        screen("all notes by date", "alive", "time"),
        screen("timeline", "time"),
        screen("the largest tag", "tag", scene.largest_tag()),
        screen("trash", "trash"),
        *(screen(f"settings, {each}", "settings", each) for each in sections),
        screen("graph view", "graph", shows=".land-name", job=10),
        SweepStep("web: quick switcher", open_switcher, home),
        SweepStep(
            "web: quick switcher, slowest key",
            partial(_slowest_key, app, scene.vault.word[:_TYPED_LETTERS]),
            partial(_open_switcher, app, ""),
            times=1,
        ),
        SweepStep(
            "web: task search",
            partial(app.press, "/", ".found-task"),
            partial(_open_switcher, app, "task-todo:/@Ben"),
        ),
        SweepStep("web: command palette", open_palette, home),
        panel("backlinks of the most linked", linked, "Backlinks"),
        panel("related", short, "Related"),
        SweepStep(
            "web: tree, unfold the largest folder",
            lambda: app.click(_tree_row(app, folder.rpartition("/")[2])),
            partial(_unfold_parents, app, folder),
            times=1,
        ),
        screen("open a short note, tree unfolded", "thought", short, shows=NOTE_TEXT),
        write_step("web: today", partial(app.click_button, "Today"), home, times=1),
    ]


def _open_switcher(app: SweptApp, typed: str) -> None:
    app.go_home()
    app.press("Control+o", _SEARCH_FIELD)
    app.page.locator(_SEARCH_FIELD).fill(typed)


def _slowest_key(app: SweptApp, word: str) -> BrowserWait:
    """Type a word, and return the longest wait for a key's hits."""
    return max(
        app.press(letter, f'.say [data-words="{word[:at]}"]')
        for at, letter in enumerate(word, 1)
    )


def _tree_row(app: SweptApp, name: str) -> Locator:
    return app.page.locator("nav.tree").get_by_text(name, exact=True).first


def _unfold_parents(app: SweptApp, folder: str) -> None:
    app.go_home()
    for name in folder.split("/")[:-1]:
        row = _tree_row(app, name)
        if row.evaluate("(e) => e.closest('[aria-expanded]').ariaExpanded") == "false":
            app.click(row)
