"""What the tests that read all source files share."""

import gc
from collections.abc import Iterator

import pytest


@pytest.fixture(scope="module", autouse=True)
def _trees_uncollected() -> Iterator[None]:
    """Keep the collector off syntax trees: it would take longer than to parse them."""
    gc.disable()
    yield
    gc.enable()
