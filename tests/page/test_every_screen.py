"""Each screen can be read without a thought and with 100,000, whatever their names."""

import time
from collections.abc import Iterator, Mapping
from typing import Final

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.page.crowd import crowded_home
from tests.support.daemons.browser import (
    WIDE,
    barriers,
    keep_picture,
    open_address,
    open_panel,
    signed_in,
)
from tests.support.daemons.daemons import Api, node_path, serving
from tests.support.replicas.replicas import scratch_folder

HOSTILE: Final = "<img src=x onerror=alert(1)>"
LABELS: Final = {
    "code": HOSTILE,
    "long": "The roof of the mill, and all that was ever said about it. " * 69,
    "one-word": "Donaudampfschifffahrtsgesellschaftskapitän" * 95,
    "roof-arabic": "من يدفع ثمن السقف الجديد؟",
    "garden-arabic": "حديقة بجانب النهر القديم",
    "scaffold-arabic": "اسأل آنا عن السقالة في الربيع قبل أن تبدأ الأمطار",
    "emoji": "👩‍👩‍👧‍👦 at the 🏡",
    "roof": "Who pays for the new roof?",
    "bakery": "A bakery could rent the ground floor",
    "father": "Father tells the flood backwards",
    "rye": "More water for the rye dough",
    "train": "Take the slow train to the sea",
}
"""Twelve labels, some as long as they may be."""
TITLE: Final = "h1:visible"
SCREENS: Final = {
    "home": TITLE,
    "graph": ".land-name, .land-empty",
    "say": ".say textarea",
    "thought/code": TITLE,
    "thought/long": TITLE,
    "thought/one-word": TITLE,
    "thought/roof-arabic": TITLE,
    "mind-map/long": TITLE,
    "neighbourhood/code": TITLE,
    "alive/now": TITLE,
    "alive/time": TITLE,
    "alive/trash": TITLE,
    "devices": TITLE,
    "circles": TITLE,
    "time": TITLE,
    "settings/folders": ".part",
    "settings/sharing": ".spaces",
    "settings/backup": ".part",
    "settings/import": ".part",
    "settings/appearance": ".part",
    "settings/away": ".part",
    "settings/advanced": ".part",
}
"""The address of each screen, and what one reads there first."""
ROW: Final = ".alive-row"
LINK: Final = ".thought-link"
TOPIC: Final = "[role=treeitem]"
CROWDED: Final = {
    "home": ".home-recent a",
    "graph": ".land-name",
    "say": ".say textarea",
    "thought/hub": LINK,
    "thought/tag:subject-0": LINK,
    "mind-map/ring-0": TOPIC,
    "neighbourhood/hub": TOPIC,
    "alive/now": ROW,
    "alive/time": ROW,
    "alive/trash": ROW,
    "devices": TITLE,
    "circles": TITLE,
    "time": ".ridges li",
}
"""The same with 100,000 thoughts, some of which have hundreds or thousands of links."""
MOST_ELEMENTS: Final = 5_000
"""A screen that showed all thoughts, or all links of a hub, would have many more."""
WINDOWS: Final = {
    "narrow-dark": ((360, 740), "dark", 1),
    "wide-light": (WIDE, "light", 1),
    "enlarged-dark": ((WIDE[0] // 2, WIDE[1] // 2), "dark", 2),
}
"""The last one is a wide window at 200 %."""


def windows(usual: str) -> list[object]:
    """Return all windows as parameters; all but one are variants."""
    return [
        each if each == usual else pytest.param(each, marks=pytest.mark.variant)
        for each in WINDOWS
    ]


@pytest.fixture(scope="module")
def odd() -> Iterator[Api]:
    """Run a daemon with twelve thoughts, many of which have odd names."""
    with scratch_folder() as folder, serving(folder / "home") as daemon:
        for rank, (key, label) in enumerate(LABELS.items()):
            network = HOSTILE if key == "roof-arabic" else "default"
            assert daemon.api.put_node(key, label, network=network).status == 201
            energy = {"energy": 30 / (rank + 1)}
            daemon.api.request("POST", node_path(key, "/pulse"), energy)
            if rank > 0:
                assert daemon.api.put_edge(key, "code", type=HOSTILE).status == 201
        text = f"# {HOSTILE}\n\n{HOSTILE} [x](javascript:alert(1)) ![[{HOSTILE}]]"
        daemon.api.request("PUT", node_path("code", "/body"), content=text.encode())
        yield daemon.api


@pytest.fixture(scope="module")
def crowd() -> Iterator[Api]:
    """Run a daemon with 100,000 thoughts."""
    with scratch_folder() as folder:
        crowded_home(folder / "home", time.time_ns() // 1_000_000)
        with serving(folder / "home") as daemon:
            yield daemon.api


@pytest.mark.parametrize("window", windows("narrow-dark"))
def test_odd_names_are_only_text(browser: Browser, odd: Api, window: str) -> None:
    """None of them runs anything, or makes a screen wider than its window."""
    look(browser, odd, window, "odd")


@pytest.mark.parametrize("window", windows("wide-light"))
def test_nothing_is_empty_without_a_word(
    browser: Browser, api: Api, window: str
) -> None:
    """Without a thought, each screen fits as well, and says something."""
    look(browser, api, window, "empty")


@pytest.mark.parametrize(
    "window", [pytest.param("narrow-dark", marks=pytest.mark.variant), "wide-light"]
)
def test_100_000_thoughts_are_no_burden(
    browser: Browser, crowd: Api, window: str
) -> None:
    """Each screen shows the first of them, and more only if somebody wants them."""
    look(browser, crowd, window, "crowd", CROWDED)


def look(
    browser: Browser,
    api: Api,
    window: str,
    name: str,
    screens: Mapping[str, str] = SCREENS,
) -> None:
    """Open each screen, keep its picture, and see that it fits and is no burden."""
    size, colours, ratio = WINDOWS[window]
    with signed_in(
        browser, api, size, color_scheme=colours, device_scale_factor=ratio
    ) as page:
        page.on("dialog", lambda dialog: pytest.fail(dialog.message))
        for screen, first in screens.items():
            open_address(page, f"http://127.0.0.1:{api.port}/#/{screen}")
            if first == LINK:
                open_panel(page, "Related")
            expect(page.locator(first).first).to_be_visible()
            assert is_within(page), screen
            keep_picture(page, f"{name}-{screen.replace('/', '-')}-{window}")
            assert page.locator("*").count() < MOST_ELEMENTS, screen
            if name == "odd":
                assert barriers(page) == [], screen


def is_within(page: Page) -> bool:
    """Whether nobody has to move the page sideways."""
    width = "document.documentElement.scrollWidth <= innerWidth"
    return bool(page.evaluate(width))
