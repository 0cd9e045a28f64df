"""Daemons as simulated processes, and the patches that the product needs for that.

Each patch replaces something that comes from the system, or caches a pure function.
Import this after `standard_library.install`.
"""

import asyncio
import hashlib
import inspect
import os
import signal
import sys
import time
from contextlib import contextmanager, nullcontext, suppress
from datetime import datetime
from functools import cache, partial
from itertools import count

import apsw
import ifaddr
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from crdt.keys import crypto
from crdt.yjs import document
from daemon import app
from daemon.core.home.home import RunRecord
from daemon.core.memory import MemoryWatch
from daemon.notes.folders.disk import ignore_file
from daemon.system.backups import backups
from fractality_client import platform
from tests.support.daemons import later, ports
from tests.support.daemons.daemons import STOP_SECONDS, Api, Daemon
from tests.support.daemons.forked_program import import_everything
from tests.support.one_process import files, webrtc
from tests.support.one_process.scheduler import WaitQueue, scheduler
from tests.support.one_process.sockets import Socket
from tests.support.one_process.standard_library import hash_by_first_use
from tests.support.one_process.threads import Thread
from transport.links import switchboard

_PACKAGES = ("crdt", "daemon", "transport")
_PAUSES = (0.01, 0.05, 0.5)
_daemons = {}
"""By process id."""


class SimulatedDaemon(Daemon):
    """Runs `daemon.app.run` in a thread of a simulated process."""

    def start(self, *flags):
        peer_port = int(flags[flags.index("--peer-port") + 1])
        self.process = scheduler.new_process(self.home.name)
        self._status, self._port, self._starting = None, None, WaitQueue()
        _daemons[self.pid] = self
        self._main = Thread(self._run, [{"port": 0, "peer_port": peer_port}])
        self._main.start(self.process)
        assert self._starting.wait_for(lambda: self._port, 60), "it does not serve"
        self.api = Api(self._port, (self.home / "token").read_text())
        return self

    @contextmanager
    def standing_still(self):
        """No other thread runs during a block, so this only chooses its moment."""
        time.sleep(scheduler.dice.choice(_PAUSES) * scheduler.dice.random())
        yield

    def set_disk_full(self, *, is_full):
        self.process.is_disk_full = is_full

    def _run(self, flags):
        self._status = app.run(self.home, flags)

    def _end(self, number):
        process, self.process = self.process, None
        if number == signal.SIGTERM:
            self._request_stop()
            self._main.join(STOP_SECONDS)
        process.kill()
        return self._status


def install():
    import_everything(_PACKAGES)
    modules = [e for name, e in sys.modules.items() if name.startswith(_PACKAGES)]
    for module in modules:
        for each in filter(inspect.isclass, vars(module).values()):
            if each.__module__ == module.__name__ and each.__hash__ is object.__hash__:
                hash_by_first_use(each)
    _patch(
        app,
        _print=_announce,
        _wall_ms=_wall_ms,
        loop_watched=nullcontext,
        missing_page=_nothing,
        RunRecord=lambda _, *rest: RunRecord(scheduler.process.pid, *rest),
    )
    _patch(
        platform,
        address_news=_silent_socket,
        ask_to_stop=lambda pid: _daemons[pid]._request_stop(),
        gateways=list,
        is_alive=lambda pid: not scheduler.processes[pid].is_dead,
        is_on_battery=bool,
        is_reserved=_nothing,
        lock=_nothing,
        mount_watch=lambda: nullcontext(bool),
        mounts_among=lambda *_: set(),
        rename_at_once=files.changing_status(platform.rename_at_once),
        routed_interfaces=list,
        stop_requests=_stop_requests,
        write_back=_nothing,
    )
    _patch(ifaddr, get_adapters=list)
    _patch(switchboard, load_webrtc=partial(switchboard._WebRtc, webrtc.Connection, 0))
    _patch(crypto, _hpke=_SeededHpke)
    _patch(document, _decode_map=_sorted_map)
    _patch(backups, datetime=_SimulatedDatetime)
    _patch(MemoryWatch, __init__=_nothing, release=_nothing)
    _patch(ignore_file, _outer_folders=_simulated_outer_folders)
    _patch(ports, _turns=count())
    apsw.connection_hooks.append(_close_at_kill)
    _cache_cryptography(modules)


def _patch(target, **replacements):
    for name, each in replacements.items():
        assert hasattr(target, name), f"{target} no longer has {name}"
        setattr(target, name, each)


def _nothing(*_, **__):
    pass


def _running_daemon():
    return _daemons[scheduler.process.pid]


def _announce(line):
    _running_daemon()._port = int(line.rpartition(":")[2])
    _running_daemon()._starting.notify()


def _wall_ms():
    days = int(_running_daemon().variables.get(later.DAYS, 0))
    return time.time_ns() // 1_000_000 + days * 86_400_000


def _stop_requests(stop):
    loop = asyncio.get_running_loop()
    _running_daemon()._request_stop = partial(loop.call_soon_threadsafe, stop)
    return nullcontext()


def _simulated_outer_folders(root, all_outer=ignore_file._outer_folders):
    """Look for no ignore files above a vault, which is three folders below `ROOT`."""
    return all_outer(root)[: -len(files.ROOT.parts) - 2]


def _sorted_map(text, decode=document._decode_map):
    """Sort a map of pycrdt. It is in the order of Rust's randomly seeded hashes."""
    return dict(sorted(decode(text).items()))


def _silent_socket():
    silent = Socket()
    silent.settimeout(0)
    return silent


def _close_at_kill(connection):
    def close():
        with suppress(apsw.ConnectionClosedError):
            connection.config(apsw.SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1)
            connection.close(force=True)

    scheduler.process.closers[connection] = close


def _cache_cryptography(modules):
    """Four daemons verify the same signatures, and derive the same keys."""
    crypto.SigningKey.sign = cache(crypto.SigningKey.sign)
    for name in (
        "SigningKey",
        "verify_signature",
        "derive",
        "open_repeatable",
        "hpke_public_key",
    ):
        real = getattr(crypto, name)
        cached = cache(real)
        for each in modules:
            if vars(each).get(name) is real:
                setattr(each, name, cached)


class _SeededHpke:
    """In place of HPKE, whose library draws a key by itself. This hides nothing, but a
    message has the same size, and opens only with the right key and purpose.
    """

    def encrypt(self, plain, key, info):
        salt = os.urandom(32)
        return salt + self._cipher(salt, key).encrypt(bytes(12), plain, info)

    def decrypt(self, sealed, key, info):
        cipher = self._cipher(sealed[:32], key.public_key())
        return cipher.decrypt(bytes(12), sealed[32:], info)

    def _cipher(self, salt, key):
        return AESGCM(hashlib.sha256(salt + key.public_bytes_raw()).digest())


class _SimulatedDatetime(datetime):
    @classmethod
    def now(cls, tz=None):
        return datetime.fromtimestamp(time.time(), tz)
