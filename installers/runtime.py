"""Builds a relocatable Python with the pinned dependencies, and caches it in build/."""

import hashlib
import shutil
import sys
from collections.abc import Sequence
from importlib.metadata import distributions
from pathlib import Path
from typing import Final

import msgspec
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from installers import licences
from installers.project import (
    BUILD,
    DEBIAN_PREFIX,
    REPOSITORY,
    SOURCES,
    BuildError,
    run,
)

PYTHON: Final = "python3.14"
UV: Final = (sys.executable, "-m", "uv", "--quiet")
_CONSTRAINTS: Final = ("constraints.txt", "installers/windows/constraints.txt")
_NOT_STRIPPED: Final = {"google_crc32c", "numpy", "numpy.libs", "zeroconf"}
"""strip can damage libraries that auditwheel patched. zeroconf is under the LGPL."""


class Target(msgspec.Struct, frozen=True):
    """A system for which packages are built."""

    name: str
    conda_platform: str
    wheel_platform: str
    stdlib: str
    machine: str = "x86_64"
    debian_architecture: str = "amd64"

    @property
    def runtime(self) -> Path:
        return BUILD / f"runtime-{self.name}"

    @property
    def site_packages(self) -> str:
        return f"{self.stdlib}/site-packages"


LINUX: Final = Target("linux", "linux-64", "x86_64-manylinux_2_28", f"lib/{PYTHON}")
LINUX_ARM: Final = Target(
    "linux-arm",
    "linux-aarch64",
    "aarch64-manylinux_2_28",
    LINUX.stdlib,
    "aarch64",
    "arm64",
)
WINDOWS: Final = Target("windows", "win-64", "x86_64-pc-windows-msvc", "Lib")
TARGETS: Final = LINUX, LINUX_ARM, WINDOWS
_INTERPRETER: Final = LINUX.runtime / "bin" / PYTHON
"""The Python that compiles bytecode, for all systems: only its minor
version matters.
"""


def build_runtimes(targets: Sequence[Target]) -> None:
    """Build the runtime of each system, unless its inputs are unchanged."""
    for target in targets:
        stamp, digest = target.runtime.with_suffix(".sha256"), _input_digest(target)
        if not stamp.exists() or stamp.read_text("ascii") != digest:
            stamp.unlink(missing_ok=True)
            _build(target)
            stamp.write_text(digest, "ascii")


def install_wheels(target: Target, folder: Path, *arguments: str | Path) -> None:
    """Install wheels into a folder, without their scripts, which contain
    build paths.
    """
    run(
        *(*UV, "pip", "install", "--only-binary=:all:", "--link-mode=copy"),
        f"--python={_INTERPRETER}",
        f"--python-platform={target.wheel_platform}",
        f"--target={folder}",
        *arguments,
    )
    remove(folder, "bin", ".lock", "*/direct_url.json", "*/uv_cache.json")


def compile_bytecode(folder: Path) -> None:
    """Compile modules so that their bytecode is valid at any path and file time."""
    run(
        # Tracebacks keep their lines, and lose the marks below them. That saves 3 MB.
        *("env", "--ignore-environment", "PYTHONNODEBUGRANGES=1", _INTERPRETER),
        *("-s", "-P", "-B", "-m", "compileall", "-q", "-f", "--workers=0"),
        *("--invalidation-mode=unchecked-hash", "-s", folder, folder),
    )


def remove(folder: Path, *patterns: str) -> None:
    """Delete the files and folders that match glob patterns."""
    for pattern in patterns:
        for path in list(folder.glob(pattern)):
            if path.is_dir() and not path.is_symlink():
                shutil.rmtree(path)
            else:
                path.unlink(missing_ok=True)


def _input_digest(target: Target) -> str:
    own = ("runtime.py", "licences.py", "excludes.txt", "unused.txt")
    files = [
        *(SOURCES / name for name in own),
        *(REPOSITORY / name for name in (*_CONSTRAINTS, "pyproject.toml")),
        SOURCES / target.name / "python.txt",
    ]
    return hashlib.sha256(b"".join(map(Path.read_bytes, files))).hexdigest()


def _build(target: Target) -> None:
    prefix = target.runtime
    site_packages = prefix / target.site_packages
    remove(BUILD, prefix.name)
    run(
        *("micromamba", "create", "--yes", "--quiet", "--always-copy"),
        f"--prefix={prefix}",
        f"--platform={target.conda_platform}",
        f"--file={_write_conda_urls(target)}",
        # OpenSSL reads its settings below this path, so only root may write there.
        f"--relocate-prefix={DEBIAN_PREFIX}",
    )
    install_wheels(
        target,
        site_packages,
        *("--requirement=pyproject.toml", "--extra=mcp"),
        "--excludes=installers/excludes.txt",
        *(f"--constraint={each}" for each in _CONSTRAINTS),
    )
    _check_pins(site_packages)
    licences.collect(prefix, site_packages)
    if target == WINDOWS:
        _gather_dlls(prefix, site_packages)
    else:
        _trim_linux(target, site_packages)
    for pattern in _lines(SOURCES / "unused.txt"):
        remove(prefix, pattern.format(stdlib=target.stdlib, site=target.site_packages))
    compile_bytecode(prefix / target.stdlib)
    # Licence texts and time zones come in several copies.
    run("hardlink", "--quiet", "--ignore-time", prefix)


def _write_conda_urls(target: Target) -> Path:
    """Write the URLs of the pinned packages at micromamba's configured server."""
    query = "config", "list", "channel_alias", "--json"
    settings = msgspec.json.decode(run("micromamba", *query, captures=True))
    server = settings["channel_alias"].rstrip("/")
    pins = _lines(SOURCES / target.name / "python.txt")
    file = target.runtime.with_suffix(".txt")
    file.write_text(
        "@EXPLICIT\n" + "".join(f"{server}/{pin}\n" for pin in pins), "utf-8"
    )
    return file


def _lines(file: Path) -> list[str]:
    lines = file.read_text("utf-8").splitlines()
    return [line for line in lines if line and not line.startswith("#")]


def _check_pins(site_packages: Path) -> None:
    pinned = {
        canonicalize_name(Requirement(line).name)
        for file in _CONSTRAINTS
        for line in _lines(REPOSITORY / file)
    }
    for package in distributions(path=[str(site_packages)]):
        if canonicalize_name(package.name) not in pinned:
            raise BuildError(f"Pin {package.name} in {' or '.join(_CONSTRAINTS)}.")


def _trim_linux(target: Target, site_packages: Path) -> None:
    """Remove other programs than Python, debug symbols and needless execute bits."""
    prefix = target.runtime
    python = prefix / "bin" / PYTHON
    for program in (prefix / "bin").iterdir():
        if program != python:
            program.unlink()
    modules = [
        each
        for each in site_packages.parent.rglob("*.so")
        if _NOT_STRIPPED.isdisjoint(each.relative_to(prefix).parts)
    ]
    run(f"{target.machine}-linux-gnu-strip", "--strip-unneeded", python, *modules)
    run("chmod", "--recursive", "a-x,a+X", prefix / "lib", prefix / "licences")


def _gather_dlls(prefix: Path, site_packages: Path) -> None:
    """Put libraries beside python.exe, where Windows finds them without PATH."""
    for folder in (prefix / "Library/bin", site_packages / "pywin32_system32"):
        for library in folder.glob("*.dll"):
            shutil.copy(library, prefix)
