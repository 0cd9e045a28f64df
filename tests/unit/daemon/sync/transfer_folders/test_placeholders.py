"""A file of a shared folder that is only in the cloud is named, and is not lost."""

import asyncio
import errno
from pathlib import Path

import pytest

from crdt.keys.crypto import person_keys
from daemon.sync.recovery.places import source_at
from daemon.sync.recovery.source import NothingFoundError
from daemon.sync.transfer_folders.report import explain_folder
from tests.support.replicas.replicas import identity
from tests.support.simulation.folder_swarm import FolderSwarm
from tests.support.simulation.model_replica import ModelReplica

FORMS = ["{}.nextcloud", ".{}.icloud"]


def two_devices() -> FolderSwarm:
    replicas = [ModelReplica(identity(number).device) for number in range(2)]
    for each in replicas:
        replicas[0].state("add", each.me)
    replicas[1].statements.update(replicas[0].statements)
    swarm = FolderSwarm(0, replicas)
    swarm.settle(3)
    return swarm


def evict(content: dict[str, bytes], form: str) -> dict[str, bytes]:
    """Replace all files by placeholders; return the files."""
    files = dict(content)
    content.clear()
    content.update({form.format(name): b" " for name in files})
    return files


@pytest.mark.parametrize("form", FORMS)
def test_evicted_files_are_not_written_again(form: str) -> None:
    """Neither by their writer, nor because another device reports them as missing."""
    swarm = two_devices()
    swarm.machines[0].replica.write(b"tea")
    swarm.settle(10)
    before = [each.files.written_bytes for each in swarm.machines]
    for each in swarm.machines:
        evict(each.files.content, form)
    swarm.settle(15)

    assert [each.files.written_bytes for each in swarm.machines] == before
    standing = swarm.machines[1].step()
    assert explain_folder(standing, is_silent=False, is_paused=False) == (None, None)


@pytest.mark.parametrize("form", FORMS)
def test_a_needed_placeholder_is_named(form: str) -> None:
    """Its changes arrive when it is downloaded."""
    swarm = two_devices()
    writer, reader = swarm.machines
    writer.replica.write(b"tea")
    writer.step(is_urgent=True)
    swarm.carry()
    files = evict(reader.files.content, form)

    cause, fix = explain_folder(reader.step(), is_silent=False, is_paused=False)
    assert any(name in cause for name in reader.files.content)
    assert "keep all its files on this device" in fix

    reader.files.content = files
    assert reader.step().not_downloaded == ()
    assert reader.replica.vector == writer.replica.vector


@pytest.mark.parametrize("form", [*FORMS, "dataless"])
def test_recovery_says_that_files_are_only_in_the_cloud(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, form: str
) -> None:
    """It does not blame the recovery phrase or the disk."""
    content = two_devices().machines[0].files.content
    folder, real_open = tmp_path / "shared", Path.open
    folder.mkdir()
    if form != "dataless":
        evict(content, form)
    for name, each in content.items():
        (folder / name).write_bytes(each)

    def open_(path: Path, *arguments, **options):
        if form == "dataless" and path.name in content:
            raise OSError(errno.EDEADLK, "Resource deadlock avoided")
        return real_open(path, *arguments, **options)

    monkeypatch.setattr(Path, "open", open_)
    source = source_at(str(folder), tmp_path / "home")
    with pytest.raises(NothingFoundError, match="only in the cloud, such as"):
        asyncio.run(source(person_keys(b"\x01" * 32), identity(2)))
