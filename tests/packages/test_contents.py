"""The packages are small, complete, self-contained, and free of code under the GPL."""

import json
import re
from importlib.metadata import distributions
from pathlib import Path

import pytest

from installers.project import DIST, REPOSITORY, SOURCES, VERSION
from installers.runtime import LINUX, WINDOWS
from tests.packages.computers import megabytes, run

GLIBC = {"ld-linux-x86-64", "libc", "libdl", "libm", "libpthread", "librt", "libutil"}
UNDER_THE_GPL = re.compile(r"av(\.libs)?|ld|(lib)?(readline|gdbm|x26[45]|avcodec)\b.*")


def test_the_checksums_match(packages):
    """`sha256sum` accepts all five packages."""
    assert run("sha256sum", "--check", "SHA256SUMS", cwd=DIST).count(": OK") == 5


def test_the_packages_are_small(packages, unpacked):
    """A download has at most 90 MB, and the program takes at most 300 MB."""
    assert megabytes(unpacked) <= 300
    assert max(each.stat().st_size for each in packages) <= 90e6


def test_lintian_finds_no_error(packages):
    """The menu entry is valid, too."""
    run("lintian", "--fail-on=error", packages.deb)
    assert run("desktop-file-validate", SOURCES / "debian/fractality-app.desktop") == ""


def test_the_archive_needs_only_the_documented_libraries(unpacked):
    """These are glibc 2.28 and GCC's runtime."""
    binaries = [unpacked / "python", *unpacked.rglob("*.so"), *unpacked.rglob("*.so.*")]
    headers = run("objdump", "--private-headers", *binaries)
    needed = set(re.findall(r"NEEDED +(\S+)", headers)) - {e.name for e in binaries}

    names = {each.partition(".")[0] for each in needed}
    assert names - GLIBC == {"libgcc_s", "libstdc++"}
    assert max(map(int, re.findall(r"GLIBC_2\.(\d+)", headers))) <= 28


@pytest.mark.parametrize("target", [LINUX, WINDOWS], ids=lambda each: each.name)
def test_each_component_has_its_licence_and_none_is_the_gpl(packages, target):
    """A component without a text of its own is named in the notices."""
    wheels = distributions(path=[str(target.runtime / target.site_packages)])
    pins = (SOURCES / target.name / "python.txt").read_text()
    names = {each.name for each in wheels} | set(re.findall(r"-64/(\w+)-", pins))
    texts = (target.runtime / "licences").iterdir()
    noticed = re.findall(r"(?m)^(\S+):", (SOURCES / "notices.txt").read_text())
    files = {
        e.name for e in target.runtime.rglob("*") if e.suffix not in {".py", ".pyc"}
    }

    assert {"mcp", "openssl", "python"} <= names
    assert names - {each.name.rpartition("-")[0] for each in texts} <= set(noticed)
    assert list(filter(UNDER_THE_GPL.fullmatch, files)) == []


def test_no_file_names_the_checkout(unpacked):
    """On a user's computer, somebody else could own that path."""
    run("grep", "-rlF", f"{REPOSITORY}/", unpacked, WINDOWS.runtime, status=1)


def test_the_bytecode_is_valid_after_unpacking(unpacked):
    """No module is compiled at the first start."""
    log = run(unpacked / "python", "-v", "-c", "import daemon.app, mcp", env={})
    loaded = re.findall(r"# code object from .*\.(pyc?)\W?\n", log)

    assert set(loaded) == {"pyc"}


def test_the_trimmed_libraries_serve_the_program(unpacked):
    """Every module of the daemon can be imported, and typos are found natively."""
    script = """if True:
        import daemon, importlib, inspect, pkgutil
        from rapidfuzz.distance import OSA
        for each in pkgutil.walk_packages(daemon.__path__, "daemon."):
            try:
                importlib.import_module(each.name)
            except ImportError as error:
                print(error.name)
        print(inspect.isfunction(OSA.distance))
    """

    *missing, is_python = run(unpacked / "python", "-c", script).split()

    assert not [e for e in missing if e.startswith(("apsw", "numpy", "rapidfuzz"))]
    assert is_python == "False"


def test_the_users_python_settings_are_ignored(unpacked, tmp_path):
    """That also holds for a child that is started as `sys.executable`."""
    user_site = tmp_path / ".local" / LINUX.site_packages
    user_site.mkdir(parents=True)
    for name in ("json", "fractality", "usercustomize"):
        for folder in (tmp_path, user_site):
            (folder / f"{name}.py").write_text("raise SystemExit('a foreign module')")
    variables = dict.fromkeys(("HOME", "PYTHONHOME", "PYTHONPATH"), tmp_path)
    options = {"cwd": tmp_path, "env": variables}
    child = "import json, sys; print(json.dumps([sys.prefix, *sys.path]))"
    parent = (
        f"import subprocess, sys; subprocess.run([sys.executable, '-c', {child!r}])"
    )
    (tmp_path / "link").symlink_to(unpacked / "bin/fractality")

    prefix, *paths = json.loads(run(unpacked / "python", "-c", parent, **options))

    assert Path(prefix) == unpacked
    assert all(Path(each).is_relative_to(unpacked) for each in paths)
    assert VERSION in run("./link", "--version", **options)
    assert "recovery phrase" in run("./link", "manual", "backups", "--print", **options)
