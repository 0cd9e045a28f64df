"""One walk through the web app, in each of the three browser engines."""

import json
import os
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Any

import pytest

from tests.page.mind_maps import stored
from tests.page.writing import expect_body, put_note
from tests.support.daemons.browser import IS_IDLE, one_time_address
from tests.support.daemons.daemons import Api, node_path, serving, wait_until
from tests.support.daemons.engines import ENGINES, ENTER, Engine, running_engine
from tests.support.daemons.first_runs import beginning
from tests.support.daemons.namespaces import inside, new_namespace
from tests.support.runs.requirements import require, unavailable

EDITOR = (
    "document.querySelector('.thought-text div')?.shadowRoot"
    "?.querySelector('.cm-content')"
)
FIELD = "document.querySelector('.say textarea')"
WATCH = """void (window.seen = [], ["compositionstart", "error", "unhandledrejection"]
    .forEach((type) => addEventListener(type, (event) =>
        event.isTrusted && seen.push(event.message ?? event.reason?.message ?? type))))
"""
COMPOSED = ["compositionstart"]
IS_STILL = """document.getAnimations()
    .every((each) => each.effect.getTiming().iterations === Infinity)"""


@pytest.fixture
def only_loopback() -> Iterator[None]:
    """Keep the test, and all that it starts, from any other network."""
    with ExitStack() as cleanup:
        try:
            namespace = new_namespace()
        except PermissionError:
            unavailable("needs root, to make a network namespace")
        cleanup.callback(os.close, namespace)
        cleanup.enter_context(inside(namespace))
        subprocess.run([require("ip"), "link", "set", "lo", "up"], check=True)
        yield


def until(engine: Engine, expression: str) -> Any:
    """Return the value of an expression once it is true."""
    found = None

    def is_true() -> bool:
        nonlocal found
        found = engine.value(expression)  # only once: it may not stay true
        return bool(found)

    with suppress(AssertionError):
        wait_until(is_true, 60)
    assert found, (expression, engine.value("document.body.innerText"))
    return found


def showing(selector: str, text: str) -> str:
    return (
        f"[...document.querySelectorAll({json.dumps(selector)})]"
        f".find((each) => each.innerText.includes({json.dumps(text)}))"
    )


def click(engine: Engine, element: str) -> None:
    """Click the middle of an element, once it stands still."""
    middle = f"""((box) => box?.width && [box.x + box.width / 2, box.y + box.height / 2]
        .map(Math.round))({element}?.getBoundingClientRect())"""
    until(engine, f"!!{element}")
    engine.value(f"{element}.scrollIntoView({{block: 'nearest'}})")
    until(engine, IS_STILL)
    engine.click_at(*until(engine, middle))


def load_anew(engine: Engine, address: str) -> None:
    """Load the app with none of its modules in memory, as in a new tab."""
    engine.open("about:blank")
    engine.open(address)
    engine.value(WATCH)
    until(engine, IS_IDLE)


def first_run(engine: Engine, api: Api) -> None:
    engine.open(one_time_address(api))
    click(engine, showing("button", "Start empty"))
    click(engine, showing("button", "Save your recovery phrase"))
    listed = "[...document.querySelectorAll('dialog li')].map((each) => each.innerText)"
    words = until(engine, f"{listed}.length === 24 && {listed}")
    click(engine, showing("button", "I have written them down"))
    labels = "[...document.querySelectorAll('label')].map((each) => each.innerText)"
    asked = f"{labels}.filter((each) => /^Word \\d/.test(each))"
    for label in until(engine, f"{asked}.length === 3 && {asked}"):
        click(engine, f"{showing('label', label)}?.control")
        engine.type(words[int(label.split()[1]) - 1])
    click(engine, showing("button", "Confirm"))
    until(engine, "!document.querySelector('dialog')")
    assert api.get("/v1/recovery-phrase")["confirmed"]


def use_the_sidebar(engine: Engine, api: Api) -> None:
    """Make a note, delete it in the tree, restore it, and choose a theme."""
    load_anew(engine, f"http://127.0.0.1:{api.port}/#/home")
    click(engine, showing(".sidebar-item", "New"))
    click(engine, showing("[role=menuitem]", "New note"))
    until(engine, "document.activeElement.matches('dialog input')")
    engine.type(f"gutter{ENTER}")
    until(engine, f"{EDITOR}?.matches(':focus')")
    engine.type("zinc")
    wait_until(lambda: api.get("/v1/search", q="zinc")["items"], 60)
    click(engine, f"{showing('.tree-row', 'gutter')}?.nextElementSibling")
    click(engine, showing("[role=menuitem]", "Delete"))
    until(engine, "!!document.querySelector('.home-recent')")
    click(engine, showing(".sidebar-item", "Trash"))
    click(engine, showing(".alive-row a", "gutter"))
    preview = "document.querySelector('.trash-preview')?.shadowRoot"
    until(engine, f"{preview}?.textContent.includes('zinc')")
    click(engine, showing("button", "Restore"))
    until(engine, f"{EDITOR}?.textContent === 'zinc'")
    click(engine, showing(".sidebar-item", "Settings"))
    click(engine, showing(".parts a", "Appearance"))
    click(engine, f"{showing('label', 'Dark')}?.control")
    until(engine, "getComputedStyle(document.body).colorScheme === 'dark'")
    assert engine.value("seen") == []


def draw_a_map(engine: Engine, api: Api) -> None:
    """Add topics by keys and by an input method, and rename one that was clicked."""
    load_anew(engine, f"http://127.0.0.1:{api.port}/#/mind-map/roof")
    until(engine, "document.activeElement.role === 'tree'")
    engine.type(f"{ENTER}slate{ENTER}{ENTER}")
    engine.compose("かわら", "瓦")
    engine.type(ENTER)
    click(engine, "document.querySelector('[role=treeitem][aria-level=\"2\"]')")
    engine.type(f"tin{ENTER}")
    wanted = "The roof\n  tin\n  瓦\n"
    with suppress(AssertionError):
        wait_until(lambda: stored(api, "roof") == wanted, 60)
    assert stored(api, "roof") == wanted
    assert engine.value("seen") == COMPOSED


@pytest.mark.usefixtures("only_loopback")
@pytest.mark.parametrize("name", ENGINES)
def test_a_new_person_writes_and_finds_a_note(name: str, tmp_path: Path) -> None:
    """First run; a note as the first of a tab; typing and IME; search; a map."""
    (tmp_path / "profile").mkdir()
    with (
        beginning(tmp_path / "home") as daemon,
        running_engine(name, tmp_path / "profile") as engine,
    ):
        api, site = daemon.api, f"http://127.0.0.1:{daemon.api.port}/"
        body = node_path("roof", "/body")
        first_run(engine, api)
        api.put_node("roof", "The roof")
        api.request("PUT", body, content=b"Needs")

        load_anew(engine, f"{site}#/thought/roof")
        until(engine, f"{EDITOR}?.textContent === 'Needs'")
        load_anew(engine, site)  # it opens the last note
        until(engine, f"{EDITOR}?.textContent === 'Needs'")

        click(engine, EDITOR)
        engine.type(" slate ")
        engine.compose("かわら", "瓦")
        engine.type(f"{ENTER}soon")
        written = "Needs slate 瓦\nsoon".encode()
        with suppress(AssertionError):
            wait_until(lambda: api.request("GET", body).content == written, 60)
        assert api.request("GET", body).content == written
        assert engine.value("seen") == COMPOSED

        load_anew(engine, f"{site}#/say")
        click(engine, FIELD)
        engine.type("slate ")
        engine.compose("かわら", "瓦")
        until(engine, f"{FIELD}?.value === 'slate 瓦'")
        click(engine, showing(".say-hit", "The roof"))
        until(engine, f"{EDITOR}?.textContent.includes('slate')")
        assert engine.value("seen") == COMPOSED
        assert [each["key"] for each in api.get("/v1/nodes")["items"]] == ["roof"]

        draw_a_map(engine, api)
        use_the_sidebar(engine, api)


@pytest.mark.usefixtures("only_loopback")
@pytest.mark.parametrize("name", ENGINES)
def test_typing_stays_in_the_cells_of_a_table(name: str, tmp_path: Path) -> None:
    """Each engine puts letters beside hidden bars, also in empty cells."""
    (tmp_path / "profile").mkdir()
    note = "Top\n\n| a | b |\n|-|-|\n| oak{0} |{0}|\n| {0} | {0} |\n\nEnd".format
    with (
        serving(tmp_path / "home") as daemon,
        running_engine(name, tmp_path / "profile") as engine,
    ):
        put_note(daemon.api, "wood", note(""))
        engine.open(one_time_address(daemon.api))
        click(engine, showing(".home-recent a", "Wood"))
        for index in range(4):
            click(engine, f"{EDITOR}?.querySelectorAll('td, [role=cell]')[{index}]")
            engine.type("s x")
        expect_body(daemon.api, "wood", note("s x"))
