"""What a device believes of another one that it knows only through a relay."""

from contextlib import AsyncExitStack
from dataclasses import dataclass

import pytest
from msgspec.structs import replace

from crdt.envelopes.confirmation import (
    Confirmation,
    digest_tag,
    read_confirmation,
    seal_confirmation,
)
from crdt.keys.space_keys import epoch_key
from daemon.sync.devices.status import SpaceState
from tests.support.links.devices import Watched, watched
from tests.support.links.relay_double import RelayDouble
from tests.support.links.relay_visits import RELAY_KEYS, relay_server
from tests.support.replicas.replicas import (
    SPACE_KEYS,
    START_MS,
    identity,
    scratch_folder,
)
from tests.support.waiting import until
from tests.unit.daemon.sync.devices.test_relays import RELAY, SPACE, seen, write
from transport.protocol import PROTOCOL
from transport.space_sync.frames import Condition, Confirmed, KeepsConfirmations

PHONE = identity(1).device
MILL = (None, 1)
"""The envelope with the first thought."""
EPOCH = SPACE_KEYS.present_epoch


@dataclass
class Scene:
    """A device, and a relay that says whatever the test wants. The phone is off."""

    here: Watched
    relay: RelayDouble

    @property
    def phone(self):
        return self.here.overview.report(PHONE)

    @property
    def left(self):
        heard = self.relay.spaces[SPACE].heard
        return [each for each in heard if isinstance(each, Confirmed)]

    def truth(self, time_ms=START_MS - 5000):
        """Return what the phone would confirm if it were in step."""
        holding = self.here.mesh.view.holding
        tag = digest_tag(EPOCH, holding.digest)
        roster = holding.roster.fingerprint
        return Confirmation(
            time_ms, dict(holding.vector), roster, EPOCH.id, tag, protocol=PROTOCOL
        )

    async def show(self, *frames):
        """Let the relay send frames, and return when the device has handled them."""
        (exchange,) = self.relay.spaces[SPACE].exchanges.values()
        for each in frames:
            exchange.tell(Confirmed(each) if isinstance(each, bytes) else each)
        # The session sees this one at once, after the others.
        record = self.here.mesh.view.record(RELAY)
        for each in (Condition.DISK_FULL, Condition.READY):
            exchange.condition_changed(each)
            await until(lambda each=each: record.condition is each)

    async def write(self, key):
        await write(self.here, key)
        await until(lambda: seen(self.here).is_safe)


def sealed(confirmation, signer=None, epoch=EPOCH, space=SPACE):
    signer = signer or identity(1).signing_key()
    return seal_confirmation(confirmation, space, epoch, signer, bytes(32))


@pytest.fixture
async def scene():
    """Run a device whose relay has everything."""
    with scratch_folder() as folder:
        async with AsyncExitStack() as stack:
            relay = RelayDouble()
            served = relay_server(relay, relay.converse)
            address = await stack.enter_async_context(served)
            here = await stack.enter_async_context(watched(folder, 0))
            await here.overview.add_relay(f"{address}#sesame")
            made = Scene(here, relay)
            await made.write("mill")
            yield made


async def test_only_what_the_device_signed_counts(scene):
    """The relay's own key, another space or epoch, and a changed bit prove nothing."""
    true = sealed(scene.truth())
    relay, phone = RELAY_KEYS.signing_key(), identity(1).signing_key()
    lies = [
        sealed(scene.truth(), signer=relay),
        sealed(scene.truth(), signer=relay).replace(relay.public_key, phone.public_key),
        sealed(scene.truth(), epoch=epoch_key(bytes(32))),
        sealed(scene.truth(), space=bytes(16)),
        sealed(scene.truth(), signer=identity(0).signing_key()),
        true[:-1],
        b"x",
        *(
            true[:at] + bytes([true[at] ^ 1]) + true[at + 1 :]
            for at in range(0, len(true), 7)
        ),
    ]

    await scene.show(KeepsConfirmations(), *lies)
    assert (scene.phone.is_safe, scene.phone.is_digest_equal) == (False, False)
    assert scene.here.overview.at_relays([MILL]) == [1]
    assert scene.here.overview.safe_on([MILL]) == [(2, True)]

    await scene.show(true)
    assert (scene.phone.is_safe, scene.phone.is_digest_equal) == (True, True)
    assert (scene.phone.cause, scene.phone.through) == (None, seen(scene.here).name)
    assert scene.here.overview.safe_on([MILL])[0][0] == 3


async def test_a_device_is_synced_only_once_it_confirms_with_this_protocol(scene):
    """The relay refuses an older device, so its changes cannot arrive."""
    await scene.show(KeepsConfirmations(), sealed(replace(scene.truth(), protocol=1)))
    assert (scene.phone.is_safe, scene.phone.is_synced) == (True, False)
    assert f"Update Fractality on {scene.phone.name}." in scene.phone.fix
    assert scene.here.overview.state() is not SpaceState.SYNCED

    await scene.show(sealed(scene.truth(START_MS)))
    assert (scene.phone.is_synced, scene.phone.cause) == (True, None)


async def test_an_old_confirmation_says_nothing_of_today(scene):
    """Shown again, it covers no later change, and keeps the time of its signature."""
    old = sealed(scene.truth())
    await scene.show(KeepsConfirmations(), old)
    await scene.write("weir")

    await scene.show(old)

    assert (scene.phone.is_safe, scene.phone.through) == (False, None)
    assert scene.phone.last_ack_ms == START_MS - 5000
    assert "has all changes for it" in scene.phone.cause


async def test_changes_that_the_relay_withholds_are_missed(scene):
    """Once the device has confirmed them, an older confirmation does not hide them."""
    old = scene.truth()
    new = replace(old, held={**old.held, PHONE: 2}, time_ms=old.time_ms - 1)

    await scene.show(KeepsConfirmations(), sealed(old), sealed(new), sealed(old))

    assert (scene.phone.pending_in, scene.phone.through) == (2, None)
    assert "has not delivered yet" in scene.phone.cause


async def test_another_graph_is_an_alarm(scene):
    """But not while the device has other statements, which may explain it."""
    other = replace(scene.truth(), digest=bytes(32))

    await scene.show(sealed(replace(other, roster=bytes(32), time_ms=0)))
    assert not scene.phone.is_digest_equal
    assert scene.here.overview.state() is not SpaceState.STALLED

    await scene.show(sealed(other))
    assert "show different graphs" in scene.phone.cause


async def test_a_home_that_was_set_back_is_not_called_safe(scene):
    """The other device holds other envelopes under the numbers that come next."""
    me = identity(0).device
    true = scene.truth()

    await scene.show(sealed(replace(true, held={me: true.held[me] + 5})))
    await scene.write("weir")

    assert not scene.phone.is_safe
    assert "this home was copied" in scene.phone.cause


async def test_a_removed_device_confirms_nothing(scene):
    """Its old key and its signature are still valid."""
    await scene.here.overview.revoke(PHONE)
    await scene.write("weir")

    await scene.show(sealed(scene.truth()))

    assert not scene.phone.is_safe


async def test_a_confirmation_is_left_once_and_after_those_of_the_relay(
    scene,
):
    """Neither one that comes nor time makes a device leave another one."""
    confirmations = scene.here.mesh.confirmations
    await scene.show(sealed(replace(scene.truth(), held={})))
    confirmations.hurry()
    await scene.show()
    assert scene.left == []

    await scene.show(KeepsConfirmations())
    await until(lambda: scene.left)
    assert not confirmations.is_left_at(RELAY)
    await scene.show(*scene.left, sealed(scene.truth()), KeepsConfirmations())
    assert confirmations.is_left_at(RELAY)

    (left,) = scene.left
    assert scene.here.mesh.view.holding.digest not in left.content
    assert scene.truth().digest not in left.content

    # Frames keep their order, so a needless one would come before that of a change.
    is_due = confirmations._visits.is_due  # noqa: SLF001  # an idle pass shows nowhere else
    await until(lambda: not is_due.is_set())
    await scene.write("weir")
    await until(lambda: len(scene.left) > 1)
    following = read_confirmation(scene.left[1].content).opened(SPACE, EPOCH)
    assert following.held == scene.truth().held
