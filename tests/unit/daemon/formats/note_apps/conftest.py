"""A replica for each test."""

import pytest

from tests.support.replicas.read_sources import readings


@pytest.fixture
def graph():
    with readings() as opened:
        yield opened
