"""Puts the runtime, the program and its launchers into one folder for each system.

A `._pth` file beside the interpreter fixes `sys.path`. So every process that is started
as `sys.executable` ignores PYTHONPATH, PYTHONHOME, the user's site-packages and the
current folder. The folder of that file becomes `sys.prefix`.
"""

import io
import shutil
import zipfile
from collections.abc import Sequence
from importlib.resources import files
from pathlib import Path
from typing import Final

from daemon.access.phone_server.app_files import ADDRESS_FILE
from daemon.system.system_service.menu_entry import set_icon
from installers import runtime
from installers.project import REPOSITORY, SOURCES, BuildError, link_tree, run
from installers.runtime import LINUX, PYTHON, TARGETS, WINDOWS, Target

_WEB_APP_LICENCES: Final = REPOSITORY / "daemon/page/site/files/licences.txt"


def stage(
    work: Path, phone_app: str | None = None, targets: Sequence[Target] = TARGETS
) -> dict[Target, Path]:
    """Create the program's folder for each system in `work`."""
    if not _WEB_APP_LICENCES.exists():
        raise BuildError("The web app is not built. Run: make page")
    runtime.build_runtimes(targets)
    program = _build_program(work)
    staged = {each: _combine(each, program, work) for each in targets}
    for each in staged.values() if phone_app else ():
        (each / ADDRESS_FILE).write_text(f"{phone_app}\n", "utf-8")
    for target, prefix in staged.items():
        if target == WINDOWS:
            _add_windows_launchers(prefix)
        else:
            _add_linux_launchers(prefix)
            run("chmod", "--recursive", "u+w,go-w,a+rX", prefix)
    return staged


def _build_program(work: Path) -> Path:
    run(
        # The wheel gets the web app that `make page` has built.
        *("env", "WITHOUT_PAGE=1", *runtime.UV, "build", "--wheel"),
        *("--build-constraints=constraints.txt", f"--out-dir={work}"),
    )
    program = work / "program"
    runtime.install_wheels(LINUX, program, "--no-deps", *work.glob("*.whl"))
    runtime.compile_bytecode(program)
    # The web app and the phone app have large files in common.
    run("hardlink", "--quiet", "--ignore-time", program / "daemon/page")
    return program


def _combine(target: Target, program: Path, work: Path) -> Path:
    prefix = work / target.name
    link_tree(target.runtime, prefix)
    for each in program.iterdir():
        parent = prefix if each.name == "share" else prefix / target.site_packages
        link_tree(each, parent / each.name)
    (prefix / "packaged").touch()  # tells the program how it was installed
    shutil.copy(SOURCES / "notices.txt", prefix / "licences/README.txt")
    shutil.copy(REPOSITORY / "LICENSE", prefix / "licences/Apache-2.0.txt")
    shutil.copy(_WEB_APP_LICENCES, prefix / "licences/web-app.txt")
    return prefix


def _add_linux_launchers(prefix: Path) -> None:
    (prefix / "python").symlink_to(f"bin/{PYTHON}")
    paths = LINUX.stdlib, f"{LINUX.stdlib}/lib-dynload", LINUX.site_packages
    (prefix / "python._pth").write_text("\n".join(paths), "utf-8")
    shutil.copy(SOURCES / "linux/fractality", prefix / "bin")
    shutil.copy(SOURCES / "linux/start-fractality", prefix)


def _add_windows_launchers(prefix: Path) -> None:
    site = WINDOWS.site_packages
    paths = WINDOWS.stdlib, "DLLs", site, f"{site}/win32", f"{site}/win32/lib"
    for name in ("python", "pythonw"):
        text = "\n".join(paths).replace("/", "\\")
        (prefix / f"{name}._pth").write_text(text, "utf-8")
    shutil.copy(SOURCES / "windows/user_path.py", prefix)
    set_icon(prefix / "fractality.ico", is_there=True)

    # The command, as pip makes it: a launcher, a line that names Python, and a zip.
    distlib = files("pip._vendor.distlib")
    with zipfile.ZipFile(script := io.BytesIO(), "w") as archive:
        archive.write(REPOSITORY / "fractality/__main__.py", "__main__.py")
    (prefix / "Scripts").mkdir()
    with (prefix / "Scripts/fractality.exe").open("wb") as command:
        command.write((distlib / "t64.exe").read_bytes())
        command.write(b"#!<launcher_dir>\\..\\python.exe\n")
        command.write(script.getvalue())
    shutil.copy(str(distlib / "LICENSE.txt"), prefix / "licences/distlib.txt")
    shutil.copy("/usr/share/doc/nsis/copyright", prefix / "licences/NSIS.txt")
