"""Finds inviting devices on the local network, and this device's own addresses."""

from collections.abc import AsyncGenerator, Sequence

from daemon.sync.connections.internet import Internet
from daemon.sync.connections.outer_address import OuterAddress
from daemon.sync.pairing.joining import JoinDeps
from transport.addresses import Address
from transport.discovery.causes import MulticastError
from transport.discovery.discovery import pairing_offers
from transport.discovery.local_addresses import local_addresses, local_networks


def own_addresses(port: int, outer: OuterAddress) -> Sequence[str]:
    """Return the addresses of this device's endpoint, the most promising first."""
    return [str(each) for each in outer.among(local_addresses(), port)]


def endpoints(port: int) -> list[str]:
    """Return one address of the endpoint in each network, the most promising first."""
    return [str(Address(str(each.addresses[0]), port)) for each in local_networks()]


def nearby_deps(internet: Internet) -> JoinDeps:
    """Return `JoinDeps` that find inviters by mDNS, and at ntfy servers if allowed."""
    return JoinDeps(finder=NearbyInviters(), internet=internet)


class NearbyInviters:
    """Finds inviters by mDNS."""

    async def find_inviters(self, nameplate: int) -> AsyncGenerator[Address]:
        """Yield addresses of inviters whose code has this number, as they appear.

        Ends at once if the network does not allow multicast.
        """
        try:
            async with pairing_offers(nameplate, local_networks()) as next_offer:
                while True:
                    for address in await next_offer():
                        yield address
        except MulticastError:
            return
