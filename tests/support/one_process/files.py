"""Real files, whose paths, times, inode numbers and order are the same in each run.

A written file gets the simulated time at which its status is next read. That time is
stored in the file, so any later write shows, however coarse the system's clock is.
The file system must not reuse inode numbers, as tmpfs does not.
"""

import os
import time
from contextlib import suppress
from dataclasses import dataclass
from itertools import count
from pathlib import Path

from tests.support.one_process.scheduler import scheduler

ROOT = Path("/proc/self/cwd")
"""The working directory. Its real name would change the order in sets of paths."""
_LINKS = {str(ROOT), str(ROOT.parent)}
_REAL_SINCE_NS = time.time_ns() - 10**9
_stat, _utime, _scandir, _listdir = os.stat, os.utime, os.scandir, os.listdir
_DEVICE = _stat(ROOT).st_dev
_numbers, _ticks = count(1), count()


@dataclass
class _Inode:
    number: int
    changed_ns: int


_inodes = {}
"""By the real inode number."""


def stat(path, *, dir_fd=None, follow_symlinks=True):
    """In place of `os.stat` and `os.fstat`."""
    follows = follow_symlinks or os.fspath(path) in _LINKS
    real = _stat(path, dir_fd=dir_fd, follow_symlinks=follows)
    if real.st_dev != _DEVICE:
        return real
    inode, modified_ns = _inode_of(real), real.st_mtime_ns
    if modified_ns > _REAL_SINCE_NS:
        modified_ns = inode.changed_ns = _now_ns()
        _utime(path, ns=(modified_ns,) * 2, dir_fd=dir_fd, follow_symlinks=follows)
    times = modified_ns, modified_ns, inode.changed_ns
    seconds = [each / 1e9 for each in times]
    first = real.st_mode, inode.number, *real[2:7]
    last = real.st_blksize, real.st_blocks, real.st_rdev
    return os.stat_result((*first, *map(int, seconds), *seconds, *times, *last))


def lstat(path, *, dir_fd=None):
    return stat(path, dir_fd=dir_fd, follow_symlinks=False)


def changing_status(function):
    """Wrap a function such as `os.rename`, which sets the ctime of its paths."""

    def call(*arguments, **named):
        result = function(*arguments, **named)
        for each in arguments:
            if isinstance(each, str | Path):
                with suppress(OSError):
                    _inode_of(_stat(each)).changed_ns = _now_ns()
        return result

    return call


def _inode_of(real):
    if real.st_ino not in _inodes:
        _inodes[real.st_ino] = _Inode(next(_numbers), _now_ns())
    return _inodes[real.st_ino]


def _now_ns():
    """No simulated time passes between two writes, but their stamps must differ."""
    return scheduler.wall_ns() + next(_ticks) % 1000


def listdir(path="."):
    return sorted(_listdir(path))


class Listing:
    """In place of `os.scandir`, sorted by name."""

    def __init__(self, path="."):
        folder = path if isinstance(path, int) else None
        entries = sorted(_scandir(path), key=lambda each: each.name)
        self._entries = iter([_Entry(each, folder) for each in entries])

    def __iter__(self):
        return self._entries

    def __next__(self):
        return next(self._entries)

    def __enter__(self):
        return self

    def close(self, *_):
        pass

    __exit__ = close


class _Entry:
    def __init__(self, real, folder):
        self._real, self._folder = real, folder
        self.name, self.path, self.is_dir = real.name, real.path, real.is_dir

    def __getattr__(self, name):
        return getattr(self._real, name)

    def __fspath__(self):
        return self.path

    def stat(self, **named):
        return stat(self.path, dir_fd=self._folder, **named)


class Snapshot:
    """The files below a folder, for forks of this process to begin with.

    A hard link keeps the real inode of each open file. Reading the files also drops
    this process's locks on them, which would block the forks.
    """

    def __init__(self, folder):
        self._folder, self._links = folder, folder.with_name("snapshot")
        self._links.mkdir()
        self._entries, self._open, opened = [], set(), {*_open_inodes()}
        for path in (folder, *sorted(folder.rglob("*"))):
            found, content = stat(path), path.read_bytes() if path.is_file() else None
            if _stat(path).st_ino in opened:
                self._open.add(path)
                os.link(path, self._links / str(found.st_ino))
            self._entries.append((path, found, content))

    def restore(self):
        """Call this in a fork. What an earlier fork left must not affect counters."""
        _remove(self._folder)
        for path, found, content in self._entries:
            if path in self._open:
                os.link(self._links / str(found.st_ino), path)
            if content is None:
                path.mkdir()
            else:
                path.write_bytes(content)
            path.chmod(found.st_mode)
        for path, found, _ in self._entries:
            _utime(path, ns=(found.st_mtime_ns,) * 2)
            _inodes[_stat(path).st_ino] = _Inode(found.st_ino, found.st_ctime_ns)


def _open_inodes():
    for each in _listdir("/proc/self/fd"):
        with suppress(OSError):  # that of the listing is closed by now
            if (found := _stat(int(each))).st_dev == _DEVICE:
                yield found.st_ino


def _remove(folder):
    for each in [*_scandir(folder)]:
        (_remove if each.is_dir(follow_symlinks=False) else os.unlink)(each.path)
    os.rmdir(folder)
