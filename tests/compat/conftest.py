"""What the tests of compatibility share."""

from contextlib import ExitStack

import pytest


@pytest.fixture
def ending():
    """Give a test what ends its daemons and relays."""
    with ExitStack() as stack:
        yield stack
