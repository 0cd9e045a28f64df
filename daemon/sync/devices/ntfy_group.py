"""Connects a space's roster and addresses with its rendezvous at ntfy servers."""

from collections.abc import Callable, Sequence

import msgspec

from crdt.ids import DeviceId
from daemon.sync.connections.outer_address import OuterAddress
from daemon.sync.devices.introduction import Introductions
from daemon.sync.devices.space_view import SpaceView
from transport.space_sync.frames import Addresses


class SpaceGroup(msgspec.Struct, frozen=True):
    """The `MeetingGroup` of a space."""

    view: SpaceView
    introductions: Introductions
    outer: OuterAddress
    receive_addresses: Callable[[DeviceId, Addresses], None]

    def introduction(self) -> bytes:
        return self.introductions.own_proof()

    async def take_introduction(self, device: DeviceId, shown: bytes, /) -> None:
        await self.introductions.take_proof(device, shown)

    async def answer_introduction(self, question: bytes, /) -> bytes | None:
        return await self.introductions.answer(question, "ntfy")

    def replaced_key(self, device: DeviceId, /) -> bytes | None:
        view = self.view
        member = view.member(device)
        is_replaced = view.is_shared and view.member_devices.is_replaced(device)
        return member.public_key if member and is_replaced else None

    def outer_addresses(self) -> Sequence[str]:
        return self.outer.announced()

    def learn_addresses(self, device: DeviceId, addresses: Sequence[str], /) -> None:
        told = tuple((device, each) for each in addresses)
        self.receive_addresses(device, Addresses(told))

    def others(self) -> frozenset[DeviceId]:
        return self.view.other_devices

    def expect(self, device: DeviceId, /) -> None:
        """Do nothing: a space wants a link to each of its devices."""
