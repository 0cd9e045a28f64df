"""The code knows one release: only the readers of old data know that others existed."""

import re
import subprocess
from pathlib import Path

import pytest

from daemon.core.version import VERSION

REPOSITORY = Path(__file__).parents[2]
SOURCES = (
    *("consensus", "crdt", "daemon", "fractality", "fractality_client"),
    *("relay", "transport", "page/src"),
)
MINORS = "|".join(map(str, range(1, int(VERSION.split(".")[1]) + 1)))
RELEASE = re.compile(
    rf"(?<![\d.])0\.(?:{MINORS})\.\d+(?![.\d]\d)"
    r"|\b(?:daemons?|devices?|relays?|release|version) (?:of |before )?0\.[1-9]"
    r"|[\"']0\.[1-9]\d?\.[\"']",
    re.IGNORECASE,
)


def test_no_source_file_outside_migrations_names_a_release():
    """Code that needs to know a release serves an old program, or is a migration."""
    listed = subprocess.check_output(["git", "ls-files", *SOURCES], cwd=REPOSITORY)
    files = [
        path
        for path in map(Path, listed.decode().splitlines())
        if path.suffix in {".py", ".ts", ".tsx"} and "migrations" not in path.parts
    ]

    found = [
        f"{path}:{number}"
        for path in files
        for number, line in enumerate((REPOSITORY / path).read_bytes().splitlines(), 1)
        if RELEASE.search(line.decode())
    ]

    assert len(files) > 1000
    assert found == []


@pytest.mark.parametrize(
    ("line", "is_release"),
    [
        ("# Up to 0.10.0, it was optional.", True),
        ("// A daemon of 0.9 has no such event.", True),
        ('version.startswith("0.6.")', True),
        ("such as 10.0.0.5:7375, or 0.0.0.0", False),
        ("THRESHOLD = 0.5", False),
    ],
)
def test_releases_are_told_from_numbers_and_addresses(line, is_release):
    """The scan finds each way in which a release has been named."""
    assert bool(RELEASE.search(line)) == is_release
