"""What was released is never changed: migrations, fixtures and golden interfaces."""

import hashlib
import subprocess

import pytest

from tests.compat.fixtures import FIXTURES
from tests.compat.programs import (
    LAST_RELEASE,
    RELEASE_0_5,
    RELEASE_0_10,
    RELEASES,
    REPOSITORY,
)

MIGRATIONS = dict(
    line.split()[::-1]
    for line in (FIXTURES / LAST_RELEASE / "migrations.sha256").read_text().splitlines()
)
"""The hash of each migration of the last release, by its path."""


def git(*arguments):
    command = ["git", "-C", REPOSITORY, *arguments]
    return subprocess.run(command, capture_output=True, check=True).stdout


@pytest.mark.parametrize("path", MIGRATIONS)
def test_a_released_migration_is_unchanged(path):
    """People's stores have run it. To change the schema, add another one."""
    content = (REPOSITORY / path).read_bytes()

    assert hashlib.sha256(content).hexdigest() == MIGRATIONS[path]
    assert content == git("show", f"{LAST_RELEASE}:{path}")


def test_a_new_migration_comes_after_all_released_ones():
    """A store that is past its number would never get it."""
    released = [REPOSITORY / path for path in MIGRATIONS]
    for folder in {path.parent for path in released}:
        last = max(path.name[:4] for path in released if path.parent == folder)
        new = set(folder.glob("*.sql")) - set(released)
        assert all(path.name[:4] > last for path in new)


def test_no_commit_has_changed_a_fixture():
    """Files are added there, and that is all. So no hash can be adjusted to fit.

    Only the interfaces before 0.10.0 were deleted: they are no stored data.
    """
    unpromised = [*RELEASES][: [*RELEASES].index(RELEASE_0_10)]
    dropped = (
        f":(exclude){FIXTURES / each}/interfaces" for each in ("52c76a9", *unpromised)
    )
    frozen = "--", FIXTURES, FIXTURES.with_name("store-0.1"), *dropped
    changes = "--name-only", "--no-renames", "--diff-filter=MD"

    assert git("log", "--format=", *changes, f"{RELEASE_0_5}..", *frozen) == b""
    assert git("diff", *changes, "HEAD", *frozen) == b""
