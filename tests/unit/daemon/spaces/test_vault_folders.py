"""A folder that another computer has shared is added only without personal files."""

from contextlib import asynccontextmanager
from unittest.mock import AsyncMock, Mock

import pytest

from crdt.graph.folder_records import FolderRecord
from daemon.spaces import vault_folders
from daemon.spaces.vault_folders import VaultFolders


@pytest.mark.parametrize("is_moved_in", [False, True])
async def test_the_vault_is_halted_before_the_last_check(
    tmp_path, monkeypatch, is_moved_in
):
    """Its last round may move a private note to that path, which members would get."""

    @asynccontextmanager
    async def halted_around(_):
        if is_moved_in:
            (tmp_path / "family").mkdir()
            (tmp_path / "family" / "Diary.md").write_text("Private.\n")
        yield

    vault = Mock(path=str(tmp_path), source="notes", is_paused=False, is_missing=False)
    record = FolderRecord("id", "family", "notes", "family", has_new_thoughts=False)
    person = Mock(folders=[record])
    person.pending_unshares = list
    person.spaces.opened, person.state.of().paths = [], {}
    person.personal.owner.replica.installation = None
    person.personal.owner.run = AsyncMock(return_value={})
    person.personal.notes_folders = Mock(
        reports=lambda: [vault], halted_around=halted_around
    )
    space = Mock(devices=Mock(is_paused=False))
    space.notes_folders = Mock(reports=list, running=list, add=AsyncMock())
    monkeypatch.setattr(vault_folders, "is_admitted", bool)

    problems = await VaultFolders(person).step("id", space)

    assert [each.subject for each in problems] == [
        str(tmp_path / "family")
    ] * is_moved_in
    assert space.notes_folders.add.called is not is_moved_in
