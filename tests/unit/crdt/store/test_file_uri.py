"""SQLite opens files on a share of Windows, whose usual URI has a host."""

import os
from contextlib import closing
from pathlib import Path, PureWindowsPath

import apsw
import pytest

from crdt.store.database import connect, file_uri, write_copy


# Only this test has a pure path, since Linux cannot make a `WindowsPath`.
@pytest.mark.filterwarnings("ignore:pathlib.PurePath.as_uri:DeprecationWarning")
@pytest.mark.posix("two slashes at the start of a path mean one")
def test_sqlite_takes_the_uri_of_a_share(tmp_path: Path) -> None:
    """Host and share become the start of the path."""
    file = tmp_path / "my 100% #1.backup"
    uri = file_uri(PureWindowsPath(f"/{file}"))
    flags = apsw.SQLITE_OPEN_READWRITE | apsw.SQLITE_OPEN_CREATE | apsw.SQLITE_OPEN_URI
    with closing(apsw.Connection(uri, flags)) as connection:
        connection.execute("CREATE TABLE tea (kind)")
    assert file.stat().st_size


@pytest.mark.windows
def test_a_store_is_copied_to_a_share_and_opened_there(tmp_path: Path) -> None:
    """Wine has the share where its folder of drives has a link to it."""
    key = bytes(range(32))
    share = Path(rf"\\localhost\{tmp_path.drive[0]}$", *tmp_path.parts[1:])
    if "WINEPREFIX" in os.environ:
        share = Path(r"\\fractality-test\c", *tmp_path.parts[1:])
    with closing(connect(tmp_path / "store.db", key)) as store:
        store.execute("CREATE TABLE tea AS SELECT 'green'")
        write_copy(store, share / "my copy.db", key)
    with closing(connect(share / "my copy.db", key, is_read_only=True)) as copy:
        assert copy.execute("SELECT * FROM tea").get == "green"
