"""TCP in memory, and a selector for it. Nothing reaches a real network."""

import errno
import io
import selectors
import socket
from collections import deque
from itertools import count

from tests.support.one_process.scheduler import WaitQueue, scheduler

_HOST = "127.0.0.1"
_PREEMPTION = 0.05
"""How often a busy event loop lets other threads run between two of its turns."""
_numbers = count(30_000)
"""A socket's number is its descriptor, and its port unless it binds another."""
_open, _listening = {}, {}


class Socket:
    """In place of `socket.socket`."""

    def __init__(
        self, family=socket.AF_INET, kind=socket.SOCK_STREAM, proto=0, **named
    ):
        if family != socket.AF_INET:
            raise OSError(errno.EAFNOSUPPORT, "only IPv4 is simulated")
        self.family, self.type, self.proto = family, named.get("type", kind), proto
        self.selector = self._peer = self._timeout = None
        self._number = self._port = next(_numbers)
        self._received, self._readers = deque(), WaitQueue()
        self._is_at_end = self._is_closing = False
        self._files = 0
        self._process = named.get("process", scheduler.process)
        self._process.closers[self] = self.close
        _open[self._number] = self

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def fileno(self):
        return self._number if self._number in _open else -1

    def getsockopt(self, *_):
        return 0

    def setsockopt(self, *_):
        pass

    def setblocking(self, flag):
        self._timeout = None if flag else 0

    def settimeout(self, seconds):
        self._timeout = seconds

    def gettimeout(self):
        return self._timeout

    def getsockname(self):
        return _HOST, self._port

    def getpeername(self):
        return self._peer.getsockname()

    def bind(self, address):
        if address[1] in _listening:
            raise OSError(errno.EADDRINUSE, "Address already in use")
        self._port = address[1] or self._number

    def listen(self, *_):
        _listening[self._port] = self

    def accept(self):
        accepted = self._take()
        return accepted, accepted.getpeername()

    def connect(self, address):
        if (server := _listening.get(address[1])) is None:
            raise ConnectionRefusedError(errno.ECONNREFUSED, "Connection refused")
        self._peer = Socket(process=server._process)
        self._peer._peer, self._peer._port = self, server._port
        server._received.append(self._peer)
        server._notify()

    def is_readable(self):
        return bool(self._received) or self._is_at_end

    def recv(self, size):
        if len(data := self._take()) > size:
            self._received.appendleft(data[size:])
        return data[:size]

    def recv_into(self, buffer):
        data = self.recv(len(buffer))
        buffer[: len(data)] = data
        return len(data)

    def send(self, data):
        if self._peer.fileno() < 0:
            raise BrokenPipeError(errno.EPIPE, "Broken pipe")
        if data:
            self._peer._received.append(bytes(data))
            self._peer._notify()
        return len(data)

    sendall = send

    def sendmsg(self, buffers):
        return self.send(b"".join(buffers))

    def makefile(self, mode):
        self._files += 1
        return io.BufferedReader(socket.SocketIO(self, mode))

    def shutdown(self, _how):
        if self._peer is not None:
            self._peer._is_at_end = True
            self._peer._notify()

    def close(self):
        """Close the socket, once the files from `makefile` are closed too."""
        self._is_closing = True
        if self._files or _open.pop(self._number, None) is None:
            return
        self.shutdown(socket.SHUT_RDWR)
        del self._process.closers[self]
        if _listening.get(self._port) is self:
            del _listening[self._port]
            for each in self._received:
                each.close()

    def _decref_socketios(self):
        self._files -= 1
        if self._is_closing:
            self.close()

    def _take(self):
        if not self._readers.wait_for(self.is_readable, self._timeout):
            raise TimeoutError if self._timeout else BlockingIOError
        return self._received.popleft() if self._received else b""

    def _notify(self):
        self._readers.notify()
        if self.selector is not None:
            self.selector.candidates[self._number] = self
            self.selector.interrupt()


class Selector(selectors._BaseSelectorImpl):
    """In place of `selectors.DefaultSelector`. A socket is always writable."""

    def __init__(self):
        super().__init__()
        self.candidates = {}
        """The sockets that may be ready, by descriptor."""
        self._is_interrupted, self._sleepers = False, WaitQueue()

    def register(self, fileobj, events, data=None):
        key = super().register(fileobj, events, data)
        self.candidates[key.fd] = _open[key.fd]
        _open[key.fd].selector = self
        return key

    def interrupt(self):
        if not self._is_interrupted:
            self._is_interrupted = True
            self._sleepers.notify()

    def select(self, timeout=None):
        if timeout != 0 and not self._ready():
            self._is_interrupted = False
            self._sleepers.wait_for(lambda: self._is_interrupted, timeout)
        elif scheduler.dice.random() < _PREEMPTION:
            scheduler.preempt()
        return self._ready()

    def _ready(self):
        ready = []
        for number, each in [*self.candidates.items()]:
            key = self._fd_to_key.get(number)
            events = selectors.EVENT_WRITE | selectors.EVENT_READ * each.is_readable()
            if key is not None and key.events & events:
                ready.append((key, key.events & events))
            else:
                del self.candidates[number]
        return ready


def getaddrinfo(host, port, *_, **__):
    return [(socket.AF_INET, socket.SOCK_STREAM, 0, "", (host, port))]
