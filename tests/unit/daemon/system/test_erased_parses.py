"""Erasing empties the caches of parsed Markdown."""

from unittest.mock import AsyncMock

from crdt.graph.commands import PutNode
from crdt.store.erasures import ErasureKind
from daemon.core.writer.owner import Owner
from daemon.formats.markdown import links
from daemon.system.erasing import Erasing
from tests.support.replicas.replicas import START_MS, Device

TEXT = "# Bank\n\n[[zzqsecret]]\n"


async def test_an_erasure_and_its_scrub_each_drop_parsed_texts(tmp_path):
    """A cached result is the same object each time."""
    commits = []
    with Device(tmp_path / "home").running(clean=False) as replica:
        owner = Owner(lambda: replica, lambda: START_MS, lambda: 0, commits.append)
        erasing = Erasing(
            tmp_path, owner, lambda: START_MS, AsyncMock(), empties_trash=False
        )
        async with owner:
            await owner.write(PutNode("Bank", "Bank"))
            await erasing.erase(["Bank"], ErasureKind.NODE)
            cached = links.find(TEXT)
            assert links.find(TEXT) is cached
            async with erasing:
                await erasing.scrub()
            assert links.find(TEXT) is not cached

    cached = links.find(TEXT)
    for each in commits:
        erasing.committed(each)
    assert links.find(TEXT) is not cached
