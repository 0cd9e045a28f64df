"""Encodes and checks the mDNS announcements of devices on the local network.

Specification: docs/protocol/discovery.md. Anybody on the network can send
announcements, so they are decoded within strict limits.
"""

import re
from collections.abc import Mapping
from typing import Final

import msgspec

from crdt.errors import InvalidError, MalformedError
from transport.addresses import Address, Reach
from transport.discovery.tokens import TOKEN_BYTES

SERVICE_TYPE: Final = "_fractality._tcp.local."
VERSION: Final = b"1"
MAX_TXT_ENTRIES: Final = 8
MAX_TXT_BYTES: Final = 256
MAX_ADDRESSES: Final = 8
"""Addresses of one announcement that are used: the first ones."""
MAX_NAMEPLATE: Final = 9_999
"""The limit for a pairing code's number. Codes use at most 99 today."""
LABEL_CHARACTERS: Final = 2 * TOKEN_BYTES
_LABEL: Final = re.compile(rf"[0-9a-f]{{{LABEL_CHARACTERS}}}")
_NAMEPLATE: Final = re.compile(rb"[1-9][0-9]{0,3}")


class RawAnnouncement(msgspec.Struct, frozen=True):
    """An announcement as it arrived, not checked yet."""

    label: str
    """The first part of its service name."""
    properties: Mapping[bytes, bytes | None]
    """Its TXT record."""
    port: int | None
    hosts: tuple[str, ...]
    """IP addresses as text."""
    is_link_local: bool = False
    """Whether this machine has only link-local addresses where it heard this."""


class AnnouncedDevice(msgspec.Struct, frozen=True):
    """A device that announces itself under its token."""

    token: bytes
    addresses: tuple[Address, ...]


class PairingOffer(msgspec.Struct, frozen=True):
    """A device that waits for pairing; its pairing code begins with `nameplate`."""

    nameplate: int
    addresses: tuple[Address, ...]


type Announcement = AnnouncedDevice | PairingOffer


def label_of(random_or_token: bytes) -> str:
    """Return the service name for a token or random bytes: 16 bytes in hexadecimal."""
    return random_or_token[:TOKEN_BYTES].hex()


def presence_properties() -> dict[bytes, bytes | None]:
    """Return the TXT record with which a device announces itself: the version only."""
    return {b"v": VERSION}


def pairing_properties(nameplate: int) -> dict[bytes, bytes | None]:
    """Return the TXT record of a pairing offer."""
    if not 1 <= nameplate <= MAX_NAMEPLATE:
        msg = f"a nameplate is 1 to {MAX_NAMEPLATE}, not {nameplate}"
        raise ValueError(msg)
    return {b"v": VERSION, b"pair": str(nameplate).encode()}


def decode_announcement(
    raw: RawAnnouncement, *, is_alone: bool = False
) -> Announcement:
    """Return the checked announcement, or raise `MalformedError`.

    Loopback addresses are accepted only if this machine has no other network
    (`is_alone`): anybody on a network could name them. Link-local ones are accepted
    only where this machine has no others either.
    """
    properties = raw.properties
    size = sum(len(name) + len(value or b"") for name, value in properties.items())
    if len(properties) > MAX_TXT_ENTRIES or size > MAX_TXT_BYTES:
        raise MalformedError("An announcement on the network is too large; ignored.")
    if properties.get(b"v") != VERSION:
        raise MalformedError("An announcement has another version; ignored.")
    if not _LABEL.fullmatch(raw.label):
        raise MalformedError("An announcement has an invalid name; ignored.")
    addresses = _addresses(raw, is_alone=is_alone)
    if not addresses:
        raise MalformedError("An announcement has no usable address; ignored.")
    if b"pair" not in properties:
        return AnnouncedDevice(bytes.fromhex(raw.label), addresses)
    nameplate = properties[b"pair"] or b""
    if not _NAMEPLATE.fullmatch(nameplate):
        raise MalformedError("A pairing offer has no valid number; ignored.")
    return PairingOffer(int(nameplate), addresses)


def _addresses(raw: RawAnnouncement, *, is_alone: bool) -> tuple[Address, ...]:
    """Return the usable addresses of an announcement, at most `MAX_ADDRESSES`."""
    usable: dict[Address, None] = {}
    for host in raw.hosts:
        if len(usable) == MAX_ADDRESSES:
            break
        try:
            address = Address.checked(host, raw.port or 0)
        except InvalidError:
            continue
        if address.ip is None or (address.ip.is_link_local and not raw.is_link_local):
            continue
        if is_alone or address.reach is not Reach.MACHINE:
            usable[address] = None
    return tuple(usable)
