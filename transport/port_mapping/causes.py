"""A mapped port, and the causes for which a device has no outer address."""

from collections.abc import Mapping
from enum import StrEnum
from ipaddress import IPv4Address, IPv4Network
from typing import Final, Literal

import msgspec

from crdt.errors import FractalityError
from transport.addresses import IpAddress

_CARRIERS: Final = (IPv4Network("100.64.0.0/10"), IPv4Network("192.0.0.0/29"))
"""The addresses behind the NAT of a provider: RFC 6598, and DS-Lite (RFC 7335)."""


class MappedPort(msgspec.Struct, frozen=True):
    """What a router has granted."""

    protocol: Literal["PCP", "NAT-PMP", "UPnP"]
    ip: IPv4Address
    port: int
    seconds: int
    """For how long."""


class OuterCause(StrEnum):
    """The reason why the outer address that the person wants is not there."""

    ELSEWHERE = "this is not the network in which the outer address was set up"
    NO_ROUTER = "this device finds no router"
    SILENT = "the router answers neither PCP, nor NAT-PMP, nor UPnP"
    REFUSED = "the router refuses to map the port"
    OFFLINE = "the router has no public address"
    PRIVATE = "the outer address is a private one"
    CARRIER = "the router is behind the NAT of its provider"


class MappingError(FractalityError):
    """No port is mapped."""

    def __init__(self, cause: OuterCause) -> None:
        super().__init__(f"No port is mapped: {cause}.")
        self.cause = cause


def why_not_public(ip: IpAddress) -> OuterCause | None:
    """Return why nobody on the internet can reach an address; None if they can."""
    if ip.is_unspecified or ip.is_multicast:
        return OuterCause.OFFLINE
    if any(ip in each for each in _CARRIERS):
        return OuterCause.CARRIER
    return None if ip.is_global else OuterCause.PRIVATE


OUTER_FIXES: Final[Mapping[OuterCause, str]] = {
    OuterCause.ELSEWHERE: (
        "It holds again when the device is back. If this network is your own, set it"
        " up here: 'fractality peers --map-port on'."
    ),
    OuterCause.NO_ROUTER: "Connect this device to your home network.",
    OuterCause.SILENT: (
        "Allow UPnP or PCP in the router. Or forward the port by hand, and name it:"
        " 'fractality peers --outer HOST:PORT'."
    ),
    OuterCause.REFUSED: (
        "Allow this device to open ports in the router. If the router is behind the NAT"
        " of its provider, use a relay: 'fractality relay add'."
    ),
    OuterCause.OFFLINE: (
        "If the router is online, it is behind another router or the NAT of its"
        " provider. Then use a relay: 'fractality relay add'."
    ),
    OuterCause.PRIVATE: (
        "If there are two routers, forward the port in both, and name the public"
        " address: 'fractality peers --outer HOST:PORT'."
    ),
    OuterCause.CARRIER: (
        "No port leads here from the internet. Use a relay: 'fractality relay add'."
    ),
}
"""What a person can do about a cause."""
