"""What searches need is loaded after a start."""

from crdt.errors import StoreError
from daemon.embeddings import search_warmup


async def test_steps_are_repeated_and_a_fault_ends_only_its_own(monkeypatch, caplog):
    """The search that needs the failed part reports the fault itself."""
    monkeypatch.setattr(search_warmup, "_DELAY_SECONDS", 0)
    parts = [1, 2, 3]

    async def failing():
        raise StoreError("damaged")

    async def loading():
        parts.pop()
        return bool(parts)

    await search_warmup.warm_up(failing, loading)

    assert parts == []
    assert "could not prepare the search" in caplog.text
