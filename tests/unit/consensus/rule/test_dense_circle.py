"""The memory that the consensus of a hostile circle takes."""

import pytest


@pytest.mark.posix("getrusage")
def test_texts_that_are_alike_take_little_memory() -> None:
    """Memory does not grow with the number of pairs: here it would take 600 MB."""
    from bench.dense_circle import measure_dense_circle

    _, peak, before = measure_dense_circle(6_000, seed=1)

    assert peak.value - before.value < 250
