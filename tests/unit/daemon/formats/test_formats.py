"""What holds for every format of an export."""

from unittest.mock import Mock

import pytest

from daemon.formats.formats import FORMATS


@pytest.mark.parametrize("name", ["jsonl", "graphml", "markdown"])
def test_a_writer_reads_nothing_until_a_chunk_is_wanted(name):
    """It is made in the event loop; only its chunks are fetched in a thread."""
    graph = Mock(**{"nodes.return_value": (), "edges.return_value": ()})
    chunks = FORMATS[name].write(graph)
    assert graph.mock_calls == []
    assert b"".join(chunks)
    assert graph.nodes.called
