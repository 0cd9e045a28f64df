"""A mapped port, and the causes for which a device has no outer address."""

from collections.abc import Mapping
from ipaddress import IPv4Address, IPv4Network
from typing import Final, Literal

import msgspec

from crdt.errors import FractalityError
from fractality_client.messages import Message, MessageEnum
from transport.addresses import IpAddress

_CARRIERS: Final = (IPv4Network("100.64.0.0/10"), IPv4Network("192.0.0.0/29"))
"""The addresses behind the NAT of a provider: RFC 6598, and DS-Lite (RFC 7335)."""


class MappedPort(msgspec.Struct, frozen=True):
    """A port mapping that a router has granted."""

    protocol: Literal["PCP", "NAT-PMP", "UPnP"]
    ip: IPv4Address
    port: int
    seconds: int
    """The lifetime of the mapping."""


class OuterCause(MessageEnum):
    """The reason why the requested outer address is unavailable."""

    ELSEWHERE = Message(
        "port_mapping.other_network",
        "this is not the network in which the outer address was set up",
    )
    NO_ROUTER = Message("port_mapping.no_router", "this device finds no router")
    UNKNOWN_ROUTER = Message(
        "port_mapping.unknown_router",
        "the system does not tell the router's MAC address, by which this device"
        " recognises its network",
    )
    SILENT = Message(
        "port_mapping.no_answer",
        "the router answers neither PCP, nor NAT-PMP, nor UPnP",
    )
    REFUSED = Message("port_mapping.refused", "the router refuses to map the port")
    OFFLINE = Message("port_mapping.router_offline", "the router has no public address")
    PRIVATE = Message(
        "port_mapping.private_address", "the outer address is a private one"
    )
    CARRIER = Message(
        "port_mapping.carrier_nat", "the router is behind the NAT of its provider"
    )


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
    OuterCause.ELSEWHERE: Message(
        "port_mapping.other_network.fix",
        "It applies again when the device is back. If this network is your own, set it"
        " up here: 'fractality peers --map-port on'.",
    ),
    OuterCause.NO_ROUTER: Message(
        "port_mapping.no_router.fix", "Connect this device to your home network."
    ),
    OuterCause.UNKNOWN_ROUTER: Message(
        "port_mapping.unknown_router.fix",
        "If you use a VPN, disconnect it. Recent versions of macOS may hide that"
        " address: then forward the port by hand, and name it: 'fractality peers"
        " --outer HOST:PORT'.",
    ),
    OuterCause.SILENT: Message(
        "port_mapping.no_answer.fix",
        "Allow UPnP or PCP in the router. Or forward the port by hand, and name it:"
        " 'fractality peers --outer HOST:PORT'.",
    ),
    OuterCause.REFUSED: Message(
        "port_mapping.refused.fix",
        "Allow this device to open ports in the router. If the router is behind the"
        " NAT of its provider, use a relay: 'fractality relay add'.",
    ),
    OuterCause.OFFLINE: Message(
        "port_mapping.router_offline.fix",
        "If the router is online, it is behind another router or the NAT of its"
        " provider. Then use a relay: 'fractality relay add'.",
    ),
    OuterCause.PRIVATE: Message(
        "port_mapping.private_address.fix",
        "If there are two routers, forward the port in both, and name the public"
        " address: 'fractality peers --outer HOST:PORT'.",
    ),
    OuterCause.CARRIER: Message(
        "port_mapping.carrier_nat.fix",
        "No port leads here from the internet. Use a relay: 'fractality relay add'.",
    ),
}
"""Advice for the user on each cause."""
