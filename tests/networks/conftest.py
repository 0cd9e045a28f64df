"""Gives tests a lab. A run that does not name this folder has only the quick rows."""

import os
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from tests.networks.browsers import forward
from tests.networks.lab import Lab, open_lab
from tests.support.daemons.browser import chromium, one_time_address, open_address
from tests.support.daemons.namespaces import new_namespace
from tests.support.runs.requirements import require, unavailable


def pytest_collection_modifyitems(
    items: list[pytest.Item], config: pytest.Config
) -> None:
    if config.args_source is pytest.Config.ArgsSource.ARGS:
        return
    here = Path(__file__).parent
    long = {
        each
        for each in items
        if each.path.parent == here and not each.get_closest_marker("quick_row")
    }
    config.hook.pytest_deselected(items=list(long))
    items[:] = [each for each in items if each not in long]


@pytest.fixture
def nats() -> str:
    """The kinds of NAT at home and away; a test may have them as a parameter."""
    return "cone:cone"


@pytest.fixture
def lab(nats: str) -> Iterator[Lab]:
    try:
        os.close(new_namespace())
    except PermissionError:
        unavailable("needs root, to make network namespaces")
    require("ip", "nft", "conntrack", "miniupnpd")
    with open_lab(*nats.split(":")) as built:
        yield built


@pytest.fixture
def open_app():
    with chromium() as browser, ExitStack() as cleanup:

        def opened(device):
            forward(cleanup, device)
            page = cleanup.enter_context(browser.new_context()).new_page()
            open_address(page, one_time_address(device.api))
            return page

        yield opened
