"""The paths and the version of this checkout, and the way to call build tools."""

import subprocess
import tomllib
from pathlib import Path
from typing import Final

SOURCES: Final = Path(__file__).parent
REPOSITORY: Final = SOURCES.parent
BUILD: Final = REPOSITORY / "build"
DIST: Final = REPOSITORY / "dist"
ICON: Final = REPOSITORY / "page/src/phone/icon.png"
_PYPROJECT: Final = tomllib.loads((REPOSITORY / "pyproject.toml").read_text("utf-8"))
VERSION: Final[str] = _PYPROJECT["project"]["version"]
DEBIAN_PREFIX: Final = Path("/usr/lib/fractality")


class BuildError(Exception):
    """The packages cannot be built; the message says why."""


def run(*command: str | Path, captures: bool = False) -> bytes:
    """Run a tool in the repository, and return captured output. Raises `BuildError`."""
    output = subprocess.PIPE if captures else None
    try:
        done = subprocess.run(command, cwd=REPOSITORY, stdout=output, check=True)
    except FileNotFoundError:
        raise BuildError(f"{command[0]} is needed, but not installed.") from None
    except subprocess.CalledProcessError as error:
        raise BuildError(f"{command[0]} exited with {error.returncode}.") from None
    return done.stdout or b""


def link_tree(source: Path, target: Path) -> None:
    """Copy a folder by hard links. Files of the copy must not be changed in place."""
    target.parent.mkdir(parents=True, exist_ok=True)
    run("cp", "--archive", "--link", source, target)
