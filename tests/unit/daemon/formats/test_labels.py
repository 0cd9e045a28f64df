"""Labels that are made from free text."""

import tracemalloc

from crdt.ids import MAX_LABEL_BYTES
from daemon.formats.labels import label_of


def test_a_label_of_a_long_text_needs_no_list_of_its_words():
    """It is the beginning, in one line."""
    text = "xy\nz " * 400_000
    tracemalloc.start()
    label = label_of(text)
    _, most = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert label == text.replace("\n", " ")[:MAX_LABEL_BYTES]
    assert most < 2 * len(text)
