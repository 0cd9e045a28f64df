"""The datagrams of PCP (RFC 6887) and NAT-PMP (RFC 6886) that map a port.

A reader returns None for what is no answer to its question, and raises `MappingError`
for a refusal.
"""

import struct
from ipaddress import IPv4Address, IPv6Address
from typing import Final, Literal

import msgspec

from transport.port_mapping.causes import MappedPort, MappingError, OuterCause

NONCE_BYTES: Final = 12
PMP_ADDRESS_REQUEST: Final = bytes(2)
_PCP_REQUEST: Final = struct.Struct("!BBxxI16s12sBxxxHH16s")
_PCP_ANSWER: Final = struct.Struct("!BBxBII12x12sBxxxHH16s")
_PMP_REQUEST: Final = struct.Struct("!BBxxHHI")
_PMP_ANSWER: Final = struct.Struct("!BBHIHHI")
_PMP_ADDRESS: Final = struct.Struct("!BBHI4s")
_PCP, _PCP_MAP, _PCP_NO_NETWORK = 2, 1, 7
_PMP, _PMP_NO_NETWORK = 0, 3
_ANSWER: Final = 0x80
_OTHER_VERSION: Final = 1
_PCP_PROTOCOLS: Final = {"TCP": 6, "UDP": 17}
_PMP_MAPS: Final = {"TCP": 2, "UDP": 1}


class PortRequest(msgspec.Struct, frozen=True):
    """A request for a port mapping."""

    client: IPv4Address
    port: int
    outer_port: int
    """The preferred port; the router may assign another."""
    seconds: int
    """0 removes the mapping."""
    nonce: bytes
    """The secret that is required to change a PCP mapping."""
    protocol: Literal["TCP", "UDP"] = "TCP"


def pcp_request(asked: PortRequest) -> bytes:
    """Encode a PCP MAP request."""
    return _PCP_REQUEST.pack(
        _PCP,
        _PCP_MAP,
        asked.seconds,
        _as_ipv6(asked.client),
        asked.nonce,
        _PCP_PROTOCOLS[asked.protocol],
        asked.port,
        asked.outer_port if asked.seconds else 0,
        _as_ipv6(IPv4Address(0)),
    )


def read_pcp(asked: PortRequest, answer: bytes) -> MappedPort | None:
    """Return the mapping in the answer to `pcp_request`."""
    if len(answer) >= 4 and answer[1] & _ANSWER and answer[3] == _OTHER_VERSION:
        raise MappingError(OuterCause.SILENT)  # the same bytes in both protocols
    if len(answer) < _PCP_ANSWER.size:
        return None
    version, kind, result, seconds, _, *echo, port, ip = _PCP_ANSWER.unpack_from(answer)
    is_ours = echo == [asked.nonce, _PCP_PROTOCOLS[asked.protocol], asked.port]
    if (version, kind) != (_PCP, _ANSWER | _PCP_MAP) or not is_ours:
        return None
    _check(result, _PCP_NO_NETWORK)
    return MappedPort(
        "PCP", IPv6Address(ip).ipv4_mapped or IPv4Address(0), port, seconds
    )


def pmp_request(asked: PortRequest) -> bytes:
    """Encode a NAT-PMP mapping request."""
    outer_port = asked.outer_port if asked.seconds else 0
    kind = _PMP_MAPS[asked.protocol]
    return _PMP_REQUEST.pack(_PMP, kind, asked.port, outer_port, asked.seconds)


def read_pmp_address(answer: bytes) -> IPv4Address | None:
    """Return the outer address in the answer to `PMP_ADDRESS_REQUEST`."""
    if len(answer) < _PMP_ADDRESS.size:
        return None
    version, kind, result, _, ip = _PMP_ADDRESS.unpack_from(answer)
    if (version, kind) != (_PMP, _ANSWER):
        return None
    _check(result, _PMP_NO_NETWORK)
    return IPv4Address(ip)


def read_pmp(asked: PortRequest, ip: IPv4Address, answer: bytes) -> MappedPort | None:
    """Return the mapping in the answer to `pmp_request`; `ip` is the outer address."""
    if len(answer) < _PMP_ANSWER.size:
        return None
    version, kind, result, _, inner, port, seconds = _PMP_ANSWER.unpack_from(answer)
    if (version, kind, inner) != (
        _PMP,
        _ANSWER | _PMP_MAPS[asked.protocol],
        asked.port,
    ):
        return None
    _check(result, _PMP_NO_NETWORK)
    return MappedPort("NAT-PMP", ip, port, seconds)


def _check(result: int, no_network: int) -> None:
    if result:
        is_offline = result == no_network
        raise MappingError(OuterCause.OFFLINE if is_offline else OuterCause.REFUSED)


def _as_ipv6(ip: IPv4Address) -> bytes:
    return bytes(10) + b"\xff\xff" + ip.packed
