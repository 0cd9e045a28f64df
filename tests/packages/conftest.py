"""The packages in dist/, and the computers on which they are installed."""

import os
import subprocess

import pytest

from installers.project import DIST
from tests.packages.computers import Packages, run


@pytest.fixture(scope="session")
def packages():
    """The result of `make packages`."""
    if not os.environ.get("OWN_NAMESPACES"):
        pytest.fail("Run these tests with: make test-packages")
    names = (DIST / "SHA256SUMS").read_text().split()[1::2]
    return Packages(*(DIST / name for name in names))


@pytest.fixture(scope="session")
def unpacked(tmp_path_factory):
    """The archive's folder, with an awkward name and with new file times."""
    folder = tmp_path_factory.mktemp("archive") / "Zoë's programs"
    folder.mkdir()
    names = (DIST / "SHA256SUMS").read_text().split()
    (archive,) = (DIST / each for each in names if "linux-x86_64.tar" in each)
    run("tar", "-xf", archive, "--touch", "--strip-components=1", cwd=folder)
    return folder


@pytest.fixture(scope="session")
def screen(tmp_path_factory):
    """Run Xvfb as DISPLAY, and return the file that has its pixels."""
    folder = tmp_path_factory.mktemp("screen")
    # Only the abstract socket, which belongs to our network namespace.
    options = "-displayfd 1 -nolisten unix -screen 0 1280x900x24 -fbdir"
    command = ["Xvfb", *options.split(), folder]
    with (
        subprocess.Popen(command, stdout=subprocess.PIPE) as server,
        pytest.MonkeyPatch.context() as patch,
    ):
        patch.setenv("DISPLAY", f":{int(server.stdout.readline())}")
        yield folder / "Xvfb_screen0"
        server.terminate()
