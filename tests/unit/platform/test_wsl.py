"""Linux under WSL, with the answers of that system patched in."""

import os
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="needs Linux")
MOUNTS = r"""/dev/sdc / ext4 rw,relatime 0 0
C:\134 /mnt/c 9p rw,noatime,aname=drvfs;path=C:\;uid=1000 0 0
D: /mnt/my\040stick drvfs rw,noatime 0 0
/dev/sdd /mnt/c/linux ext4 rw 0 0
"""
WSL = "6.6.87.2-microsoft-standard-WSL2"


@pytest.mark.parametrize(
    ("release", "folder", "is_polled"),
    [
        (WSL, "/home/me/notes", False),
        (WSL, "/mnt/c/Users/me/notes", True),
        (WSL, "/mnt/my stick/notes", True),
        (WSL, "/mnt/c/linux/notes", False),
        (WSL, "/mnt/cd/notes", False),
        ("6.1.0-28-amd64", "/mnt/c/notes", False),
    ],
)
def test_only_drives_of_windows_are_polled(
    monkeypatch, tmp_path, release, folder, is_polled
) -> None:
    """On the other disks, inotify works."""
    from fractality_client.platform import linux

    (tmp_path / "mounts").write_text(MOUNTS)
    monkeypatch.setattr(linux, "_MOUNTS", tmp_path / "mounts")
    monkeypatch.setattr(os, "uname", lambda: SimpleNamespace(release=release))
    assert linux.needs_polling(Path(folder)) is is_polled
