"""Two devices of one person that keep the same notes in folders."""

from collections.abc import Iterator

import pytest

from tests.support.replicas.mirrored import Mirrored, with_folders


@pytest.fixture
def two() -> Iterator[tuple[Mirrored, Mirrored]]:
    """Run two devices of one person, each with an empty folder."""
    with with_folders(2) as (laptop, phone):
        yield laptop, phone
