"""Devices on one machine, each in a network of its own, and silence between them.

Each network has one address, and all are on one switch. Whoever uses this must be in a
network of its own already (`tests.support.links.own_network`), so that all of it goes
with the process.

To silence a direction, the sender is told a wrong hardware address: its packets leave
without an error, and nobody takes them.
"""

import ctypes
import os
import subprocess
from collections.abc import Iterator, Set
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache
from http.client import HTTPConnection
from typing import Final

import msgspec

from tests.support.daemons.daemons import Api

type Direction = tuple[int, int]
"""The numbers of the networks that send and receive."""
_NEW_NETWORK: Final = 0x40000000
"""`CLONE_NEWNET` of Linux."""
_ANSWER_SECONDS: Final = 120.0
_NOBODY: Final = "02:00:00:00:00:00"


class Network(msgspec.Struct, frozen=True):
    """The network of one device."""

    number: int
    descriptor: int
    """An open file; while it is open, the network exists."""

    @property
    def address(self) -> str:
        """The IP address by which other devices reach this one."""
        return f"10.77.0.{self.number + 1}"

    @contextmanager
    def entered(self) -> Iterator[None]:
        """Let what this thread opens or starts in the block be in this network."""
        before = _present_network()
        try:
            _enter(self.descriptor)
            yield
        finally:
            _enter(before)
            os.close(before)


class Lan:
    """Networks on one switch."""

    def __init__(self, count: int) -> None:
        """Make so many networks."""
        _run("ip", "link", "add", "switch", "type", "bridge")
        _run("ip", "link", "set", "switch", "up")
        self.networks: Final = [_new_network(number) for number in range(count)]
        self._silent: Set[Direction] = frozenset()

    def silence(self, directions: Set[Direction]) -> None:
        """Let exactly these directions be silent from now on."""
        for sender, receiver in directions - self._silent:
            self._tell(sender, receiver, "replace", "lladdr", _NOBODY)
        for sender, receiver in self._silent - directions:
            self._tell(sender, receiver, "del")
        self._silent = frozenset(directions)

    def _tell(self, sender: int, receiver: int, verb: str, *what: str) -> None:
        address = self.networks[receiver].address
        with self.networks[sender].entered():
            _run("ip", "neighbour", verb, address, *what, "dev", "eth0")


@dataclass(frozen=True, slots=True)
class DistantApi(Api):
    """Speaks to a daemon in another network."""

    network: Network

    def connect(self) -> HTTPConnection:
        """Return a connection that is made in that network."""
        return _DistantConnection(self.network, self.port)


class _DistantConnection(HTTPConnection):
    def __init__(self, network: Network, port: int) -> None:
        super().__init__("127.0.0.1", port, timeout=_ANSWER_SECONDS)
        self._network = network

    def connect(self) -> None:
        with self._network.entered():
            super().connect()


def _new_network(number: int) -> Network:
    home = _present_network()
    _check(_system().unshare(_NEW_NETWORK))
    network = Network(number, _present_network())
    _run("ip", "link", "set", "lo", "up")
    _enter(home)
    os.close(home)
    plug, there = f"plug{number}", f"/proc/{os.getpid()}/fd/{network.descriptor}"
    peer = ("peer", "name", "eth0", "netns", there)
    _run("ip", "link", "add", plug, "type", "veth", *peer)
    _run("ip", "link", "set", plug, "master", "switch", "up")
    with network.entered():
        # Without an address of IPv6 there is one way only, which can be silenced.
        _run("ip", "link", "set", "eth0", "addrgenmode", "none", "up")
        _run("ip", "address", "add", f"{network.address}/24", "dev", "eth0")
    return network


def _present_network() -> int:
    """Return an open file that stands for the network of this thread."""
    return os.open("/proc/thread-self/ns/net", os.O_RDONLY)


def _enter(network: int) -> None:
    _check(_system().setns(network, _NEW_NETWORK))


@cache
def _system() -> ctypes.CDLL:
    return ctypes.CDLL(None, use_errno=True)


def _check(status: int) -> None:
    if status:
        number = ctypes.get_errno()
        raise OSError(number, os.strerror(number))


def _run(*command: str) -> None:
    subprocess.run(command, check=True)
