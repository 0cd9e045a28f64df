"""The daemon imports heavy libraries only once somebody needs them."""

import subprocess
import sys
from pathlib import Path
from typing import Final

from tests.support.daemons.daemons import PROGRAM, Daemon, make_home

NOT_YET: Final = {
    "aioice", "aiortc", "av", "OpenSSL",  # links to other devices
    "spake2", "segno", "zeroconf",  # pairing, and devices nearby
    "yaml", "tomllib",  # files
    "numpy.random",  # regions of meaning
    "torch",  # embeddings, which have a process of their own
}  # fmt: skip


def test_a_device_alone_loads_no_library_for_peers_or_files(tmp_path: Path) -> None:
    """A start, a write and a read import nothing that only peers or files need."""
    home = tmp_path / "home"
    make_home(home)
    program = (sys.executable, "-X", "importtime", str(PROGRAM))
    daemon = Daemon(home, program=program, is_forked=False)
    daemon.start("--no-discovery")
    daemon.api.put_node("mill")
    assert daemon.api.get("/v1/nodes/mill")["label"] == "mill"
    assert daemon.stop() == 0

    lines = (line for line in daemon.log.splitlines() if line.startswith("import time"))
    loaded = {line.rpartition("|")[2].strip() for line in lines}

    assert "aiohttp.web" in loaded
    assert loaded & NOT_YET == set()


def test_commands_that_only_open_the_store_load_neither_yjs_nor_numpy(tmp_path):
    """Who makes a device or examines one does not wait for them."""
    program = sys.executable, "-X", "importtime", PROGRAM, "--home", tmp_path / "home"
    for command in (["init", "--key-file", "--yes"], ["doctor"]):
        told = subprocess.run(
            [*program, *command],
            capture_output=True,
            text=True,
            check=False,
            env={"HOME": str(tmp_path)},
        )

        loaded = {line.rpartition("|")[2].strip() for line in told.stderr.splitlines()}
        assert "apsw" in loaded
        assert loaded & {"numpy", "pycrdt"} == set()
