"""The page is there soon, also the first time."""

import gzip
from pathlib import Path
from typing import Final

import pytest
from playwright.sync_api import Browser, expect

from daemon.api.page import SITE
from tests.support.daemons.browser import signed_in
from tests.support.daemons.daemons import Api

MOST: Final = 80_000
"""Bytes of all scripts together, compressed."""
LOADED: Final = "performance.getEntriesByType('resource').map((each) => each.name)"


@pytest.mark.parametrize("language", ["en-GB", "de-DE"])
def test_few_scripts_are_needed_before_a_text(
    browser: Browser, mill: Api, language: str
) -> None:
    """The sidebar and the recent notes fit into 80 kB, in each language."""
    with signed_in(browser, mill, locale=language) as page:
        expect(page.locator(".home-recent a").first).to_be_visible()
        expect(page.locator(".tree-row").first).to_be_visible()
        names = {Path(name).name for name in page.evaluate(LOADED)}

    scripts = [SITE / "files" / name for name in names if name.endswith(".js")]
    assert any("main" in script.name for script in scripts)
    assert sum(len(gzip.compress(each.read_bytes())) for each in scripts) <= MOST
