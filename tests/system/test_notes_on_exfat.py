"""The tests of notes folders once more, on a real disk with exFAT.

It takes `Tea.md` and `tea.md` for one name, as macOS and Windows do. It also refuses
names, notes times only to the second, and cannot swap two files.
"""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.replicas.replicas import ON_STICK
from tests.support.runs.requirements import require, unavailable

ROOT = Path(__file__).parents[2]
NOTES = "tests/unit/daemon/notes/folders"
LEFT_OUT = ("editing_swarm", "merged_notes", "real_programs")
"""They take long, and are about texts."""
# The loop device goes with the last process that has the namespace.
MOUNTED = """
set -e
truncate --size 256M "$1/image"
mkfs.exfat "$1/image" > /dev/null
device=$(losetup --find --show "$1/image")
mount.exfat-fuse "$device" "$1/stick" > /dev/null 2>&1 || failed=1
losetup --detach "$device"
[ -z "$failed" ]
trap "umount '$1/stick'" EXIT
touch "$1/stick/Tea" && rm "$1/stick/tea"
shift
"$@"
"""


@pytest.mark.before_release
@pytest.mark.timeout(1800)  # it runs hundreds of tests, in about eight minutes
@pytest.mark.posix("a loop device")
def test_notes_folders_work_on_a_disk_without_case(tmp_path: Path) -> None:
    """All pass there that need neither modes nor symbolic links."""
    if not os.access("/dev/loop-control", os.W_OK):
        unavailable("needs root, to mount a disk image")
    require("mkfs.exfat", "mount.exfat-fuse")
    (tmp_path / "stick").mkdir()
    tests = ("-m", "pytest", "-q", "-p", "no:cacheprovider", "--most-seeds=2", NOTES)
    tests += tuple(f"--ignore={NOTES}/test_{name}.py" for name in LEFT_OUT)
    ran = subprocess.run(
        [
            "unshare",
            "--mount",
            "sh",
            "-c",
            MOUNTED,
            "-",
            tmp_path,
            sys.executable,
            *tests,
        ],
        cwd=ROOT,
        env={
            **os.environ,
            "PATH": f"{os.environ['PATH']}:/usr/sbin",
            ON_STICK: str(tmp_path / "stick"),
        },
        capture_output=True,
        text=True,
        check=False,
    )

    assert ran.returncode == 0, ran.stdout[-4000:] + ran.stderr
    assert int(re.search(r"(\d+) passed", ran.stdout)[1]) > 150
