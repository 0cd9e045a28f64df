"""Packs a staged folder with dpkg-deb, tar or NSIS. Temporary files go beside it."""

import gzip
import hashlib
import math
import shutil
from collections.abc import Iterator
from email.utils import formatdate
from pathlib import Path, PureWindowsPath
from typing import Final

import msgspec

from installers.project import (
    DEBIAN_PREFIX,
    ICON,
    REPOSITORY,
    SOURCES,
    VERSION,
    run,
)
from installers.runtime import Target

_XZ_LEVEL: Final = 3
_DEBIAN: Final = SOURCES / "debian"
_MAINTAINER: Final = "Fractality maintainers <maintainers@fractality.example>"


class PackOptions(msgspec.Struct, frozen=True):
    """The settings that all formats share."""

    output: Path
    revision: int
    is_uncompressed: bool

    @property
    def version(self) -> str:
        return f"{VERSION}-{self.revision}"


def archive(staged: Path, target: Target, options: PackOptions) -> Path:
    name = f"fractality-{options.version}"
    suffix = "tar" if options.is_uncompressed else "tar.xz"
    file = options.output / f"{name}-linux-{target.machine}.{suffix}"
    folder = staged.with_name(f"archive-{target.name}")
    _copy_for_tar(staged, folder / name)
    run(
        *("env", f"XZ_OPT=-{_XZ_LEVEL}", "tar", "--create", "--auto-compress"),
        *("--sort=name", "--owner=0", "--group=0", "--numeric-owner"),
        *(f"--file={file}", f"--directory={folder}", name),
    )
    return file


def deb(staged: Path, target: Target, options: PackOptions) -> Path:
    architecture = target.debian_architecture
    root = staged.with_name(f"deb-{architecture}")
    prefix = root / DEBIAN_PREFIX.relative_to("/")
    _copy_for_tar(staged, prefix)
    shutil.copy(_DEBIAN / "daemons.py", prefix)
    (prefix / "ssl").mkdir()
    (prefix / "ssl/cert.pem").symlink_to("/etc/ssl/certs/ca-certificates.crt")
    (root / "usr/bin").mkdir()
    (root / "usr/bin/fractality").symlink_to("../lib/fractality/bin/fractality")
    _add_shared_files(root / "usr/share", options)
    _add_control_files(root, architecture, options)
    file = options.output / f"fractality_{options.version}_{architecture}.deb"
    compression = ["-Znone"] if options.is_uncompressed else ["-Zxz", f"-z{_XZ_LEVEL}"]
    run("dpkg-deb", "--root-owner-group", *compression, "--build", root, file)
    return file


def _add_shared_files(share: Path, options: PackOptions) -> None:
    copies = {
        "applications/fractality-app.desktop": _DEBIAN / "fractality-app.desktop",
        "icons/hicolor/512x512/apps/fractality.png": ICON,
        "doc/fractality/copyright": _DEBIAN / "copyright",
        "doc/fractality/changelog.gz": REPOSITORY / "CHANGELOG.md",
        "lintian/overrides/fractality": _DEBIAN / "lintian-overrides",
    }
    contents = {name: source.read_bytes() for name, source in copies.items()}
    contents["doc/fractality/changelog.Debian.gz"] = (
        f"fractality ({options.version}) stable; urgency=medium\n\n"
        f"  * See changelog.gz.\n\n -- {_MAINTAINER}  {formatdate(localtime=True)}\n"
    ).encode()
    for name, content in contents.items():
        file = share / name
        file.parent.mkdir(parents=True, exist_ok=True)
        is_gzip = file.suffix == ".gz"
        file.write_bytes(gzip.compress(content, mtime=0) if is_gzip else content)


def _add_control_files(root: Path, architecture: str, options: PackOptions) -> None:
    files, folder = _files(root), root / "DEBIAN"
    folder.mkdir()
    template = (_DEBIAN / "control").read_text("utf-8")
    control = template.format(
        version=options.version,
        architecture=architecture,
        maintainer=_MAINTAINER,
        size=_kibibytes(files),
    )
    (folder / "control").write_text(control, "utf-8")
    with (folder / "md5sums").open("w", encoding="utf-8") as checksums:
        for file in files:
            digest = hashlib.md5(file.read_bytes(), usedforsecurity=False).hexdigest()
            checksums.write(f"{digest}  {file.relative_to(root)}\n")
    for script in ("postinst", "prerm"):
        shutil.copyfile(_DEBIAN / script, folder / script)
        (folder / script).chmod(0o755)


def windows_installer(staged: Path, options: PackOptions) -> Path:
    file = options.output / f"fractality-{options.version}-windows-x64-setup.exe"
    deletions = staged.with_name("deletions.nsh")
    deletions.write_text("".join(_deletions(staged)), "utf-8")
    run(
        *("makensis", "-V2", "-WX", "-INPUTCHARSET", "UTF8"),
        "-XSetCompress off"
        if options.is_uncompressed
        else "-XSetCompressor /SOLID lzma",
        f"-DVERSION={options.version}",
        f"-DSTAGED={staged}",
        f"-DKIBIBYTES={_kibibytes(_files(staged))}",
        f"-DDELETIONS={deletions}",
        f"-DOUTPUT={file}",
        SOURCES / "windows/installer.nsi",
    )
    return file


def _deletions(staged: Path) -> Iterator[str]:
    """Yield NSIS commands that delete each installed file, and each emptied folder."""
    for path in sorted(staged.rglob("*"), reverse=True):
        name = str(PureWindowsPath(path.relative_to(staged))).replace("$", "$$")
        command = "RMDir" if path.is_dir() else "Delete"
        yield f'{command} "$INSTDIR\\{name}"\n'


def _copy_for_tar(source: Path, target: Path) -> None:
    """Make a real copy: tar fails if a file gets another hard link while it is read."""
    target.parent.mkdir(parents=True, exist_ok=True)
    run("cp", "--archive", source, target)


def _files(folder: Path) -> list[Path]:
    paths = sorted(folder.rglob("*"))
    return [each for each in paths if each.is_file() and not each.is_symlink()]


def _kibibytes(files: list[Path]) -> int:
    return sum(math.ceil(file.stat().st_size / 1024) for file in files)
