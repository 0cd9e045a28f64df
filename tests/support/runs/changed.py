"""Reads the paths of changed files, and prints the test files for `make changed`."""

import re
import sys
import tomllib
from collections.abc import Iterable, Iterator
from pathlib import Path

REPOSITORY = Path(__file__).parents[3]
TESTS = REPOSITORY / "tests"
TABLE = tomllib.loads((TESTS / "changed.toml").read_text())
_PROJECT = tomllib.loads((REPOSITORY / "pyproject.toml").read_text())
_IN_CI = tuple(f"{e}/" for e in _PROJECT["tool"]["pytest"]["ini_options"]["testpaths"])


def select(changed: Iterable[str]) -> list[str]:
    """Return the test files for some changed paths; always those of the architecture.

    Folders that CI does not run are left out: they have targets of their own.
    """
    paths = [REPOSITORY / each for each in changed]
    found = [
        *(each for each in paths if each.match("test_*.py") and each.exists()),
        *_listed_tests(paths),
        *(test for each in paths for test in _nearby_tests(each)),
        *_importing_tests(paths),
        *_tests_in(TESTS / "architecture"),
    ]
    names = dict.fromkeys(each.relative_to(REPOSITORY).as_posix() for each in found)
    return [each for each in names if each.startswith(_IN_CI)]


def _listed_tests(paths: list[Path]) -> Iterator[Path]:
    touched = {each for path in paths for each in (path, *path.parents)}
    for sources, folders in TABLE.items():
        if any(touched.intersection(REPOSITORY.glob(e)) for e in sources.split()):
            for folder, patterns in folders.items():
                for pattern in patterns.split():
                    yield from sorted((TESTS / folder).glob(f"test_{pattern}.py"))


def _nearby_tests(path: Path) -> list[Path]:
    """Return the tests below a conftest.py, or the unit tests of a source's folder."""
    if path.name == "conftest.py":
        return _tests_in(path.parent)
    for folder in path.relative_to(REPOSITORY).parents[:-1]:
        if tests := _tests_in(TESTS / "unit" / folder):
            return tests
    return []


def _importing_tests(paths: list[Path]) -> Iterator[Path]:
    """Yield the test files that import one of the changed modules themselves."""
    modules = {
        ".".join(each.relative_to(REPOSITORY).with_suffix("").parts)
        for each in paths
        if each.suffix == ".py"
    }
    for test in _tests_in(TESTS) if modules else ():
        text = test.read_text(encoding="utf-8")
        for package, names in re.findall(r"from (\S+) import (\([^)]*|.*)", text):
            members = (f"{package}.{each}" for each in re.findall(r"\w+", names))
            if not modules.isdisjoint([package, *members]):
                yield test


def _tests_in(folder: Path) -> list[Path]:
    return sorted(folder.rglob("test_*.py"))


if __name__ == "__main__":
    sys.stdout.write(" ".join(select(filter(None, sys.stdin.read().splitlines()))))
