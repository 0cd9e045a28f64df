"""What a device leaves at a relay for others, whatever these do with it."""

import asyncio
from collections.abc import AsyncIterator, Collection, Iterable, Sequence
from typing import Any, Final, cast

import msgspec
import pytest

from crdt.circle_records.box_keys import BoxKeys, SealedItem
from crdt.graph.commands import PutNode
from crdt.ids import DeviceId
from daemon.attachments import relay_visit
from daemon.attachments.in_threads import AttachmentsInThreads
from daemon.attachments.relay_visit import RelayedDeps, RelayKnowledge, RelayVisit
from daemon.formats.markdown.attachments import FILE_TYPE
from daemon.sync.store_and_forward.box_client import BoxClient, BoxView
from tests.support.replicas.replicas import SPACE_KEYS
from tests.unit.daemon.attachments.test_attachments import CONTENT, Home, running
from transport.file_sync.frames import FileHash, FilesHeld
from transport.file_sync.piece_tree import piece_count
from transport.file_sync.relayed import LeftKind

PHONE: Final = DeviceId(b"p" * 16)
RELAY: Final = DeviceId(b"r" * 16)
PIECES: Final = piece_count(len(CONTENT))
MANY: Final = 30


class TidiedBox:
    """A box from which another device removes all pieces, as nobody lacks them."""

    def __init__(self, wake: asyncio.Event) -> None:
        """Begin empty; count the pieces that come."""
        self.wake = wake
        self.names: set[bytes] = set()
        self.came = 0

    async def list(self, view: BoxView) -> set[bytes]:
        """Tell what is there."""
        view.names = set(self.names)
        return view.names

    async def fetch(self, names: Iterable[bytes]) -> AsyncIterator[Sequence[Any]]:
        """Give nothing."""
        for _ in names:
            yield ()

    async def store(self, view: BoxView, items: Sequence[SealedItem]) -> None:
        """Take items, and let go of a file as soon as it is whole."""
        for item in items:
            view.names.add(item.name)
            if len(item.sealed) < 100_000:
                self.names.add(item.name)
            else:
                self.came += 1
                if self.came % PIECES == 0:
                    self.wake.set()

    async def remove(self, view: BoxView, names: Collection[bytes]) -> None:
        """Remove items from the view."""
        view.names.difference_update(names)


class CountingKeys(BoxKeys, frozen=True):
    """Keys of a box that know for how many pieces a name was worked out."""

    named: list[bytes] = msgspec.field(default_factory=list)

    def name(self, kind: int, identity: bytes, *, is_lasting: bool) -> bytes:
        if kind == LeftKind.PIECE:
            self.named.append(identity)
        return super().name(kind, identity, is_lasting=is_lasting)


async def attached(home: Home, *contents: bytes) -> None:
    """Attach files that a phone lacks, as far as this device knows."""
    files = AttachmentsInThreads(home.attachments)
    await home.attachments.find(FileHash(bytes(32)))
    for number, content in enumerate(contents):
        described = await asyncio.to_thread(files.add, [content], "image/png")
        await home.owner.write(PutNode(f"{number}", "a", FILE_TYPE, described))
    await home.attachments.follow_up()
    told = FilesHeld((), is_first=True, keeps_all=True)
    home.attachments.exchange.copies.told_held(PHONE, told)


async def visited(home: Home, visits: int) -> tuple[TidiedBox, CountingKeys]:
    """Let a device visit a relay, each time until nothing is left to do."""

    async def wait_quiet(peer: DeviceId) -> None: ...

    epoch = SPACE_KEYS.epochs[-1]
    deps = RelayedDeps(
        space=SPACE_KEYS.space,
        device=DeviceId(b"l" * 16),
        relays=lambda: (RELAY,),
        enter=cast("Any", None),
        epochs=lambda: (epoch,),
        others=lambda: (PHONE,),
        linked=tuple,
        wait_quiet=wait_quiet,
        wall_ms=lambda: home.now_ms,
    )
    wake = asyncio.Event()
    box, keys = TidiedBox(wake), CountingKeys.of_attachments(SPACE_KEYS.space, epoch)
    needs = RelayKnowledge(home.attachments, deps)
    for _ in range(visits):
        client = cast("BoxClient", box)
        async with asyncio.timeout(20):
            await RelayVisit(RELAY, needs, keys, client, wake).run()
    return box, keys


@pytest.fixture(autouse=True)
def quick(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let a device leave a relay as soon as it has nothing to do."""
    monkeypatch.setattr(relay_visit, "LINGER_SECONDS", 0)
    monkeypatch.setattr(relay_visit, "LOOK_SECONDS", 0.01)


async def test_a_file_that_another_device_removes_is_not_left_again_and_again() -> None:
    """That device may know better who has it."""
    async with running() as home:
        await attached(home, CONTENT)
        box, _ = await visited(home, visits=2)

    assert box.came == PIECES


async def test_many_files_are_left_without_much_work() -> None:
    """The names of the pieces of a file are worked out once, not for each other one."""
    async with running() as home:
        await attached(home, *(bytes([number]) for number in range(MANY)))
        box, keys = await visited(home, visits=1)

    assert len(box.names) == MANY + len(("held", "lacked"))
    assert MANY <= len(keys.named) <= 2 * MANY
