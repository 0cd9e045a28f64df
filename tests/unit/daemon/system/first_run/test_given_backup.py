"""The file that a person names as a backup is found, or the person learns of it."""

from pathlib import Path

import pytest

from crdt.errors import InvalidError
from daemon.system.first_run.given_backup import GivenBackup


def test_a_named_file_is_found(tmp_path: Path) -> None:
    """Its path is enough."""
    (tmp_path / "backup").write_bytes(b"x")

    assert GivenBackup(tmp_path).find(f"{tmp_path}/backup") == tmp_path / "backup"


@pytest.mark.parametrize("named", [None, "", "/", "/none", "~nobody-here/x", "x" * 300])
def test_what_is_no_file_is_told(tmp_path: Path, named: str | None) -> None:
    """No path is an internal error."""
    with pytest.raises(InvalidError, match="no such file"):
        GivenBackup(tmp_path).find(named)
