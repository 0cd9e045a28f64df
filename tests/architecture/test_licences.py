"""Each dependency is declared, and is permissive or listed in the manual."""

import ast
import json
import re
import sys
from importlib import metadata

import pytest
from packaging.utils import canonicalize_name

from fractality.launcher import PACKAGES
from tests.support.runs.licences import (
    REPOSITORY,
    declared,
    dependencies,
    is_permissive,
    licence_of,
    listed,
    not_permissive,
)

EXTRAS = ("mcp", "relay")
"""tests/reference checks the extra `meaning`, which is too large for every run."""
PERMISSIVE_NATIVE_LIBRARIES = {
    "libSvtAv1Enc",
    "libXau",
    "libcrc32c",
    "libdav1d",
    "libdrm",
    "libharfbuzz",
    "libopus",
    "libscipy_openblas64_",
    "libsharpyuv",
    "libunibreak",
    "libvmaf",
    "libvpl",
    "libvpx",
    "libwebp",
    "libwebpmux",
    "libxcb",
}


@pytest.mark.parametrize(
    ("expression", "expected"),
    [
        ("(MIT OR Apache-2.0)", True),
        ("Apache-2.0 AND CNRI-Python", True),
        ("GPL-2.0-or-later", False),
        ("MPL-2.0 AND MIT", False),
        ("unknown", False),
        ("", False),
    ],
)
def test_only_known_licences_count_as_permissive(expression, expected):
    """A missing or unknown licence needs a decision."""
    assert is_permissive(expression) is expected


def test_python_packages_are_permissive_or_listed():
    """Indirect dependencies count, on every system."""
    licences = {name: licence_of(name) for name in dependencies(*EXTRAS)}

    assert not_permissive(licences) == listed("Python packages")


def test_no_package_is_under_the_gpl():
    """Listing it would not be enough: the program could not be under Apache 2.0."""
    packages = listed("Python packages") | listed("The web app")

    assert [each for each in packages.values() if re.search(r"\bA?GPL", each)] == []


def test_native_libraries_in_wheels_are_permissive_or_listed():
    """The metadata of a wheel often leaves them out."""
    names = dependencies(*EXTRAS)
    bundled = {
        re.split("[-.]", file.name)[0]
        for package in metadata.distributions()
        if canonicalize_name(package.name) in names
        for file in package.files
        if file.parts[0].endswith(".libs")
    }
    known = PERMISSIVE_NATIVE_LIBRARIES | listed("Native libraries in wheels").keys()

    assert bundled - known == set()


def test_packages_of_the_web_app_are_permissive_or_listed():
    """The lock file covers all that can be bundled."""
    lock = json.loads((REPOSITORY / "page" / "package-lock.json").read_text())
    licences = {
        path.rpartition("node_modules/")[2]: package.get("license", "unknown")
        for path, package in lock["packages"].items()
        if path
    }

    assert not_permissive(licences) == listed("The web app")


def imported_modules():
    for package in ("fractality", *PACKAGES):
        for file in (REPOSITORY / package).rglob("*.py"):
            for node in ast.walk(ast.parse(file.read_bytes())):
                if isinstance(node, ast.Import):
                    yield from (each.name for each in node.names)
                elif isinstance(node, ast.ImportFrom) and not node.level:
                    yield node.module


def test_every_imported_package_is_declared():
    """One that only comes with another package can vanish in an upgrade."""
    modules = {each.partition(".")[0] for each in imported_modules()}
    modules -= {*sys.stdlib_module_names, "_typeshed", "fractality", *PACKAGES}
    providers = metadata.packages_distributions()
    ours = {canonicalize_name(each.name) for each in declared(*EXTRAS, "meaning")}

    assert {
        module
        for module in modules
        if ours.isdisjoint(map(canonicalize_name, providers.get(module, [module])))
    } == set()
