"""Build the .debs, the archives and the Windows installer, with checksums, in dist/."""

import argparse
import hashlib
import os
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from tempfile import TemporaryDirectory

from crdt.errors import InvalidError
from daemon.access.phone_server.app_files import app_address
from installers import formats, staging
from installers.project import BUILD, DIST, BuildError
from installers.runtime import LINUX, LINUX_ARM, WINDOWS


def build(options: formats.PackOptions, phone_app: str | None = None) -> list[Path]:
    """Build the five packages, and return their paths."""
    BUILD.mkdir(exist_ok=True)
    options.output.mkdir(exist_ok=True)
    with TemporaryDirectory(dir=BUILD) as work, ThreadPoolExecutor() as pool:
        staged = staging.stage(Path(work), phone_app)
        jobs = [
            pool.submit(formats.deb, staged[LINUX], LINUX, options),
            pool.submit(formats.archive, staged[LINUX], LINUX, options),
            pool.submit(formats.windows_installer, staged[WINDOWS], options),
            pool.submit(formats.deb, staged[LINUX_ARM], LINUX_ARM, options),
            pool.submit(formats.archive, staged[LINUX_ARM], LINUX_ARM, options),
        ]
        return [job.result() for job in jobs]


def build_archive(options: formats.PackOptions, phone_app: str | None) -> list[Path]:
    """Build only the archive for x86-64 Linux, and return its path."""
    BUILD.mkdir(exist_ok=True)
    options.output.mkdir(exist_ok=True)
    with TemporaryDirectory(dir=BUILD) as work:
        staged = staging.stage(Path(work), phone_app, [LINUX])
        return [formats.archive(staged[LINUX], LINUX, options)]


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m installers", description=__doc__)
    parser.add_argument("--fast", action="store_true", help="do not compress")
    parser.add_argument(
        "--archive", action="store_true", help="build only the archive for x86-64 Linux"
    )
    parser.add_argument(
        "--revision", type=int, default=1, help="number of the build of this version"
    )
    parser.add_argument(
        "--phone-app", metavar="URL", help="the HTTPS address that serves the phone app"
    )
    arguments = parser.parse_args()
    os.umask(0o022)
    try:
        app = app_address(arguments.phone_app) if arguments.phone_app else None
        options = formats.PackOptions(DIST, arguments.revision, arguments.fast)
        files = (build_archive if arguments.archive else build)(options, app)
    except (BuildError, InvalidError) as error:
        sys.exit(f"Error: {error}")
    with (DIST / "SHA256SUMS").open("w", encoding="utf-8") as checksums:
        for file in files:
            digest = hashlib.sha256(file.read_bytes()).hexdigest()
            checksums.write(f"{digest}  {file.name}\n")
            print(f"{file.stat().st_size / 1e6:6.1f} MB  {file}")


if __name__ == "__main__":
    main()
