"""Network addresses of devices: a host and a port where a device answers requests.

Rules of this file:

1. An `Address` is always valid and canonical: the same host and port are equal values.
2. An address proves nothing. The device that answers there proves its identity in
   signalling.
"""

import ipaddress
import re
from collections.abc import Iterable
from enum import IntEnum
from typing import Final, Self

import msgspec

from crdt.errors import InvalidError
from fractality_client.messages import Message

MAX_HOST_CHARACTERS: Final = 253
"""The longest name in the DNS."""
MAX_LABEL_CHARACTERS: Final = 63
MAX_PORT: Final = 65_535
MAX_ADDRESS_CHARACTERS: Final = MAX_HOST_CHARACTERS + len("[]:65535")
_LABEL: Final = re.compile(r"[a-z0-9_]([a-z0-9_-]*[a-z0-9_])?")
_PORT: Final = re.compile(r"[1-9][0-9]{0,4}")
_IPv4Like: Final = re.compile(r"[0-9.]+|0x[0-9a-f]*")

type IpAddress = ipaddress.IPv4Address | ipaddress.IPv6Address


class Reach(IntEnum):
    """The part of the network from which an address can be reached, nearest first."""

    MACHINE = 0
    """Only from the machine itself: loopback."""
    NEARBY = 1
    """From a private network: LAN, VPN, or that of a mobile carrier."""
    INTERNET = 2
    """From everywhere: a public IP address."""
    NAME = 3
    """Unknown: the host is a name, and only a DNS query would tell."""


class Address(msgspec.Struct, frozen=True, order=True):
    """A host and a port. Make it by `checked` or `parse_address`."""

    host: str
    """An IP address in its shortest form, or a name in lower case."""
    port: int

    @classmethod
    def checked(cls, host: str, port: int, field: str = "address") -> Self:
        """Return the address in its canonical form, or raise `InvalidError`."""
        if not 1 <= port <= MAX_PORT:
            raise InvalidError(
                field,
                Message(
                    "address.invalid_port",
                    "the port must be 1 to {limit}",
                    limit=MAX_PORT,
                ),
            )
        return cls(_checked_host(host, field), port)

    @property
    def ip(self) -> IpAddress | None:
        """The host as an IP address, None if it is a name."""
        try:
            return ipaddress.ip_address(self.host)
        except ValueError:
            return None

    @property
    def reach(self) -> Reach:
        """The part of the network from which the address can be reached."""
        ip = self.ip
        if ip is None:
            is_here = self.host.rpartition(".")[2] == "localhost"
            return Reach.MACHINE if is_here else Reach.NAME
        if ip.is_loopback:
            return Reach.MACHINE
        return Reach.INTERNET if ip.is_global else Reach.NEARBY

    @property
    def is_outer(self) -> bool:
        """Whether this may reach a home network from outside: a name, or public IPv4.

        Most machines have public IPv6 addresses, and their routers let nobody in.
        """
        return self.reach >= Reach.INTERNET and ":" not in self.host

    def __str__(self) -> str:
        """Return the text that `parse_address` reads."""
        host = f"[{self.host}]" if ":" in self.host else self.host
        return f"{host}:{self.port}"


def parse_address(text: str, field: str = "address") -> Address:
    """Return the address in `text`, which is `host:port` or `[IPv6]:port`.

    Raises `InvalidError` with a sentence for the person who typed it.
    """
    if len(text) > MAX_ADDRESS_CHARACTERS:
        raise InvalidError(
            field,
            Message(
                "value.too_long",
                "must be at most {limit} characters",
                limit=MAX_ADDRESS_CHARACTERS,
            ),
        )
    host, colon, port = text.rpartition(":")
    if not colon or not _PORT.fullmatch(port):
        raise InvalidError(
            field,
            Message("address.invalid", "must be HOST:PORT, as in 192.168.1.7:7411"),
        )
    if host.startswith("[") and host.endswith("]"):
        host = host[1:-1]
        if ":" not in host:
            raise InvalidError(
                field,
                Message(
                    "address.needless_brackets",
                    "only an IPv6 address is written in brackets",
                ),
            )
    elif ":" in host:
        raise InvalidError(
            field,
            Message(
                "address.brackets_missing",
                "an IPv6 address is written in brackets: [::1]:7411",
            ),
        )
    return Address.checked(host, int(port), field)


def dialling_order(
    addresses: Iterable[Address], succeeded: Iterable[Address] = ()
) -> tuple[Address, ...]:
    """Return `addresses` in the order in which to try them.

    Addresses in `succeeded` come first, in that order: they led to links before. The
    others follow by reach, so that a LAN is tried before the internet. Addresses of
    equal reach keep their order.
    """
    rank = {address: place for place, address in enumerate(succeeded)}
    unique = dict.fromkeys(addresses)
    return tuple(
        sorted(unique, key=lambda each: (rank.get(each, len(rank)), each.reach))
    )


def _checked_host(host: str, field: str) -> str:
    """Return a host in canonical form, or raise `InvalidError`."""
    if ":" in host:
        return _checked_ip(host, field)
    name = host.lower().removesuffix(".")
    if _IPv4Like.fullmatch(name.rpartition(".")[2]):
        # Systems read "1.2.3" and "0x7f000001" as IP addresses, too.
        return _checked_ip(name, field)
    labels = name.split(".")
    if len(name) > MAX_HOST_CHARACTERS or not all(
        len(label) <= MAX_LABEL_CHARACTERS and _LABEL.fullmatch(label)
        for label in labels
    ):
        raise InvalidError(
            field,
            Message(
                "address.invalid_host",
                "must name a host by letters, digits, dots, hyphens",
            ),
        )
    return name


def _checked_ip(host: str, field: str) -> str:
    try:
        ip = ipaddress.ip_address(host)
    except ValueError:
        raise InvalidError(
            field,
            Message("address.incomplete", "must be a complete IP address or a name"),
        ) from None
    if isinstance(ip, ipaddress.IPv6Address):
        if ip.ipv4_mapped is not None:
            ip = ip.ipv4_mapped
        elif ip.scope_id is not None:
            raise InvalidError(
                field,
                Message(
                    "address.has_interface",
                    "must not name an interface (the part behind %)",
                ),
            )
    if ip.is_unspecified or ip.is_multicast or ip == _BROADCAST:
        raise InvalidError(
            field, Message("address.not_one_host", "must be the address of one host")
        )
    return str(ip)


_BROADCAST: Final = ipaddress.IPv4Address("255.255.255.255")
