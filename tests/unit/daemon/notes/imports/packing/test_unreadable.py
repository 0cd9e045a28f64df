"""An import names a file that is listed and cannot be read: it is not deleted."""

import builtins
import errno
import os
from pathlib import Path

import pytest

from daemon.notes.foreign_files import PLACEHOLDER
from daemon.notes.imports.packing.folder import find_notes


@pytest.mark.parametrize(
    ("number", "functions", "reason"),
    [
        (errno.EDEADLK, [(builtins, "open")], PLACEHOLDER),
        (errno.ENOENT, [(builtins, "open"), (os, "lstat")], "failed"),
        (errno.EACCES, [(builtins, "open"), (os, "lstat")], "failed"),
    ],
    ids=["dataless", "too long", "not searchable"],
)
def test_a_listed_file_costs_only_itself(tmp_path: Path, number, functions, reason):
    """The other files are sent."""
    for name in "tea.md", "milk.md":
        (tmp_path / name).write_text(f"All about {name}")

    def failing(real):
        def call(path, *arguments, **options):
            if str(path).endswith("tea.md"):
                raise OSError(number, "failed")
            return real(path, *arguments, **options)

        return call

    with pytest.MonkeyPatch.context() as patch:
        for module, name in functions:
            patch.setattr(module, name, failing(getattr(module, name)))
        notes = find_notes(tmp_path)
        archive = b"".join(notes.stream())

    assert notes.unreadable == {"tea.md": reason}
    assert b"All about milk.md" in archive
