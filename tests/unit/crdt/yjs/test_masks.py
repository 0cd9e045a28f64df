"""Masked entries are read as docs/protocol/shard.md says."""

from crdt.yjs.masks import new_mask, stored_keys, unmasked

LOW, HIGH = "\x1e0000000000000f" + "ff" * 8, "\x1e00000000000010" + "00" * 8
STORED = {HIGH: "a\x1fm.x\x1e[2]", LOW: "a\x1fm.x\x1e[1]", "a\x1flabel": "[3]"}


def test_the_mask_of_the_higher_client_wins():
    """The other one is shadowed, whatever its random part is."""
    assert (new_mask(15, b"\xff" * 8), new_mask(16, bytes(8))) == (LOW, HIGH)
    assert unmasked(STORED) == {"a\x1fm.x": "[2]", "a\x1flabel": "[3]"}
    assert stored_keys(STORED)["a\x1fm.x"] == [LOW, HIGH]


def test_an_entry_without_a_mask_wins():
    """0.10.0 wrote such entries, and a personal space does."""
    stored = {"a\x1fm.x": "[0]"} | STORED
    assert unmasked(stored)["a\x1fm.x"] == "[0]"
    assert stored_keys(stored)["a\x1fm.x"] == [LOW, HIGH, "a\x1fm.x"]
