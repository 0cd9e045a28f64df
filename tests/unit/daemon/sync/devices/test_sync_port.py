"""What a session hands to the replica."""

from tests.support.links.devices import station
from tests.support.replicas.exchanging import checkpoint_of, give, running
from tests.unit.transport.space_sync.test_interrupted_checkpoints import write
from transport.space_sync.actions import KeepCheckpointParts


async def test_an_envelope_that_waits_is_merged_when_a_checkpoint_ends(tmp_path):
    """Until then the session knows what it waits for. Nothing is sent again."""
    with running(2) as (desktop, tablet):
        write(desktop, "tea", "Boil the water.\n")
        give(desktop, tablet)
        write(tablet, "tea", "Boil fresh water.\n")
        parts, edit = checkpoint_of(desktop), tablet.envelopes()[0].encoded
    giver, author = desktop.identity.device, tablet.identity.device
    async with station(tmp_path, 2) as laptop:
        port = laptop.port_of(giver, laptop.sessions)
        assert (await port.keep([edit])).holdings.awaited == {author: (giver, 1)}

        whole = KeepCheckpointParts(bytes(16), 0, len(parts), parts)
        holdings = await port.keep_checkpoint_parts(whole)

        assert (holdings.vector, holdings.awaited) == ({giver: 1, author: 1}, {})
