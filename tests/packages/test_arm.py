"""The archive for ARM, under qemu-user, syncs with a device on x86."""

import shutil
from contextlib import ExitStack

from tests.compat.programs import TODAY, Program, ask
from tests.packages.computers import run
from tests.support.daemons.daemons import wait_until

CPU = """\
processor\t: 0
Features\t: fp asimd
CPU implementer\t: 0x41
CPU part\t: 0xd08

"""
"""A Cortex-A72, as in a Raspberry Pi 4. onnxruntime reads this file."""


def emulated(archive, folder):
    """Unpack the archive into `folder`, and return its program."""
    shutil.copytree("/usr/aarch64-linux-gnu/lib", folder / "root/lib", symlinks=True)
    (folder / "root/proc").mkdir()
    (folder / "root/proc/cpuinfo").write_text(CPU)
    run("tar", "-xf", archive, "--strip-components=1", cwd=folder)
    qemu = shutil.which("qemu-aarch64-static"), "-cpu", "cortex-a72"
    python = "-L", str(folder / "root"), str(folder / "python")
    return Program((*qemu, *python, "-m", "fractality"))


def test_a_folder_syncs_both_ways(packages, tmp_path):
    """Pairing, WebRTC, the database and the watcher work on ARM."""
    arm = emulated(packages.arm_archive, tmp_path / "arm")
    here, there = tmp_path / "here", tmp_path / "there"
    with ExitStack() as ending:
        TODAY.init(tmp_path / "laptop")
        laptop = TODAY.serve(ending, tmp_path / "laptop")
        arm.join(laptop, tmp_path / "pi")
        pi = arm.serve(ending, tmp_path / "pi")
        for daemon, folder in (laptop, here), (pi, there):
            folder.mkdir()
            ask(
                daemon,
                "POST",
                "/v1/notes-folders",
                {"path": str(folder), "source": "notes"},
            )

        (here / "Tea.md").write_text("Green.\n")
        wait_until((there / "Tea.md").exists)
        (there / "Tea.md").write_text("Green.\nBlack.\n")

        wait_until(lambda: (here / "Tea.md").read_text() == "Green.\nBlack.\n")
