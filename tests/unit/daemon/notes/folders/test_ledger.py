"""A folder goes on from its ledger after its store was lost, as after a pause."""

import os
import shutil
import subprocess
from contextlib import ExitStack
from dataclasses import dataclass, replace

import pytest

from crdt.graph.commands import DeleteNode, PutBody, RestoreNode
from crdt.replica.backup import open_backup
from crdt.replica.erasing.erasures import ScrubState
from crdt.replica.restore import create_store_from_backup
from crdt.store.erasures import ErasureKind
from crdt.store.sources.notes_folders import read_agreed
from daemon.notes.folders.ledger.frames import histories, last_entries
from daemon.notes.folders.ledger.ledger_file import LEDGER_FOLDER, LedgerFile
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import Mirrored, exchange, join
from tests.support.replicas.replicas import STORE_KEY, Device, identity

DOSE = "Shake it.\nGive {} ml.\nRest.\n".format
FILES = {"Dose.md": DOSE(2), "Idea.md": "An idea.\n", "Tea.md": "Green.\n"}


@dataclass
class Home:
    """A laptop with a ledger and a backup, and perhaps a desk that it syncs with."""

    laptop: Mirrored
    desk: Mirrored
    ending: ExitStack

    def back_up(self):
        self.laptop.cycle.save()
        device = self.laptop.device
        path, key = device.home.with_name("backup"), device.identity.backup_key()
        device.replica.start_backup(path, device.now_ms, key).result()

    def restore(self, **changes):
        """Return the laptop with the backup as its store; it is yet to sync."""
        lost = self.laptop.device
        heir = Device(lost.home.with_name("heir"), 2, lost.now_ms)
        heir.home.mkdir()
        with open_backup(
            lost.home.with_name("backup"), lost.identity.backup_key()
        ) as e:
            create_store_from_backup(e, heir.home, STORE_KEY, identity(2))
        self.ending.enter_context(heir.running())
        return replace(self.laptop, device=heir, is_joining=True, **changes)

    def resumed(self, **changes):
        """Return the restored laptop, once it has synced with the desk."""
        new = self.restore(**changes)
        give(self.desk.device, new.device)
        exchange(new, self.desk)
        return new


@pytest.fixture
def alone(two):
    laptop, desk = two
    laptop.ledger_mark = "abcd"
    laptop.begin()
    for path, text in FILES.items():
        laptop.write(path, text)
    laptop.settle()
    with ExitStack() as ending:
        yield Home(laptop, desk, ending)


@pytest.fixture
def home(alone):
    exchange(alone.laptop, alone.desk)
    alone.back_up()
    return alone


def frames_of(one):
    return one.ledger_file.read()[0]


def is_in_step(one):
    """Whether the ledger ends with the stored baseline."""
    stored = one.replica.read_store(lambda store: read_agreed(store, 1))
    return {*filter(None, last_entries(frames_of(one)).values())} == {*stored}


def test_changes_that_were_lost_with_the_store_are_read_again(home):
    """They follow changes that had synced since the backup, and undo one of them."""
    laptop, desk = home.laptop, home.desk
    desk.write("Dose.md", DOSE(3))
    desk.write("Idea.md", "A better idea.\n")
    exchange(laptop, desk)
    laptop.write("Dose.md", DOSE(2))
    (laptop.folder / "Idea.md").unlink()
    (laptop.folder / "Tea.md").rename(laptop.folder / "Mint.md")
    laptop.settle()
    desk.write("Tea.md", "Green.\nHot.\n")

    new = home.resumed()

    assert (
        new.read() == desk.read() == {"Dose.md": DOSE(2), "Mint.md": "Green.\nHot.\n"}
    )
    # The old text may as well come from an editor that had not reloaded it.
    assert [(e.node.key, e.kind) for e in new.conflicts()] == [("Dose", "stale_save")]


def test_an_edit_in_the_app_that_only_its_file_has_is_kept(home):
    """Another device's change came with it, so that the file was written once."""
    laptop, desk = home.laptop, home.desk
    laptop.do(PutBody("Dose", DOSE(5)))
    desk.write("Dose.md", f"Wash first.\n{DOSE(2)}")
    desk.settle()
    give(desk.device, laptop.device)
    laptop.settle()

    assert home.resumed().read()["Dose.md"] == f"Wash first.\n{DOSE(5)}"


def test_a_folder_waits_for_what_its_ledger_knows_others_to_have(home):
    """Else it would make a second note of a file that has synced."""
    laptop, desk = home.laptop, home.desk
    desk.write("New.md", "First.\n")
    exchange(laptop, desk)
    laptop.write("New.md", "Second.\n")
    exchange(laptop, desk)
    laptop.write("Tea.md", "Black.\n")
    laptop.settle()
    new = home.restore()
    vector = dict(new.replica.vector)

    for _ in range(3):
        new.look()
    assert new.cycle.is_behind
    assert (new.replica.vector, new.replica.seal_due_ms) == (vector, None)

    give(desk.device, new.device)
    exchange(new, desk)
    assert desk.read() == FILES | {"New.md": "Second.\n", "Tea.md": "Black.\n"}
    assert not new.conflicts()


@pytest.mark.parametrize("has_met", [False, True])
def test_a_folder_waits_for_a_change_that_its_author_had_not_acknowledged(
    alone, has_met
):
    """An acknowledgement can come after the file is written, and adds no frame."""
    laptop, desk = alone.laptop, alone.desk
    if has_met:
        exchange(laptop, desk)
    alone.back_up()
    desk.write("New.md", "First.\n")
    desk.settle()
    give(desk.device, laptop.device)
    if has_met:
        laptop.begin()
    laptop.settle()

    new = alone.restore()
    new.look()

    assert new.cycle.is_behind


def test_going_on_without_the_others_loses_nothing(home):
    """The files have changes of a device that is gone, and the backup has none."""
    laptop, desk = home.laptop, home.desk
    desk.write("Dose.md", DOSE(3))
    desk.write("New.md", "First.\n")
    exchange(laptop, desk)
    new = home.restore()
    new.look()

    new.cycle.stop_waiting()
    new.settle()

    assert new.read() == FILES | {"Dose.md": DOSE(3), "New.md": "First.\n"}
    assert new.texts()["Dose"] == DOSE(3)
    assert not new.conflicts()


def test_without_another_device_a_restore_brings_files_back(alone):
    """Edits and renames count."""
    laptop = alone.laptop
    alone.back_up()
    (laptop.folder / "Idea.md").unlink()
    (laptop.folder / "Tea.md").rename(laptop.folder / "Mint.md")
    laptop.write("Dose.md", DOSE(3))
    laptop.write("Keep.md", "Kept.\n")
    laptop.settle()
    laptop.cycle.save()

    new = alone.restore()
    new.settle()

    kept = {"Mint.md": FILES["Tea.md"], "Keep.md": "Kept.\n"}
    assert new.read() == kept | {"Dose.md": DOSE(3), "Idea.md": FILES["Idea.md"]}
    assert not new.conflicts()


@pytest.mark.parametrize("is_saved", [False, True])
def test_a_copy_merges_its_edits_and_deletes_nothing(home, is_saved):
    """Also a file whose writing the ledger has only as planned."""
    laptop, desk = home.laptop, home.desk
    desk.write("Idea.md", "A better idea.\n")
    desk.write("Dose.md", DOSE(3))
    exchange(laptop, desk)
    if is_saved:
        laptop.cycle.save()
    copy = shutil.copytree(laptop.folder, laptop.folder.with_name("copy"))
    (copy / "Idea.md").unlink()
    (copy / "Dose.md").write_text(DOSE(4))

    new = home.resumed(folder=copy)

    assert desk.read() == FILES | {"Dose.md": DOSE(4), "Idea.md": "A better idea.\n"}
    assert not new.conflicts()


def test_a_copy_gets_an_attachment_whose_first_write_is_only_planned(home):
    """Its record has no digest yet."""
    laptop, desk = home.laptop, home.desk
    desk.write("Map.png", "A map.")
    exchange(laptop, desk)
    copy = shutil.copytree(laptop.folder, laptop.folder.with_name("copy"))
    (copy / "Map.png").unlink()

    home.resumed(folder=copy)

    assert (copy / "Map.png").read_text() == "A map."


def test_a_file_that_is_older_than_its_record_reverts_nothing(home):
    """It has come from a backup of the files, without the ledger."""
    laptop, desk = home.laptop, home.desk
    laptop.write("Dose.md", DOSE(3))
    exchange(laptop, desk)
    laptop.cycle.save()
    laptop.write("Dose.md", DOSE(2))
    os.utime(laptop.folder / "Dose.md", (1, 1))

    assert home.resumed().read()["Dose.md"] == desk.read()["Dose.md"] == DOSE(3)


@pytest.mark.parametrize("fate", ["deleted", "foreign", "damaged"])
def test_a_folder_without_its_ledger_is_an_outdated_copy(home, fate):
    """A ledger that another sync tool has brought has another folder's mark."""
    laptop, desk = home.laptop, home.desk
    desk.write("Dose.md", DOSE(3))
    desk.settle()
    (laptop.folder / "Idea.md").unlink()
    ledger = laptop.folder / LEDGER_FOLDER / ".abcd"
    if fate == "damaged":
        ledger.write_bytes(ledger.read_bytes()[::-1])
    elif fate == "foreign":
        ledger.rename(ledger.with_name(".ef01"))
    else:
        ledger.unlink()

    new = home.resumed()

    assert new.read() == desk.read() == FILES | {"Dose.md": DOSE(3)}
    assert is_in_step(new)


def test_a_deletion_that_was_undone_is_not_repeated(home):
    """The file is missing because sync removed it."""
    laptop, desk = home.laptop, home.desk
    desk.do(DeleteNode("Idea"))
    exchange(laptop, desk)
    desk.do(RestoreNode("Idea"))

    assert home.resumed().read() == FILES


@pytest.mark.parametrize("is_sent", [False, True])
def test_a_kill_between_a_commit_and_its_frame_loses_nothing(home, is_sent):
    """The store is lost before a start could append that frame."""
    laptop, path = home.laptop, home.laptop.folder / LEDGER_FOLDER / ".abcd"
    before = path.read_bytes()
    laptop.write("Dose.md", DOSE(3))
    laptop.write("New.md", "First.\n")
    (laptop.folder / "Tea.md").rename(laptop.folder / "Mint.md")
    exchange(laptop, home.desk) if is_sent else laptop.settle()
    path.write_bytes(before)

    new = home.resumed()

    changed = {"Dose.md": DOSE(3), "New.md": "First.\n", "Mint.md": FILES["Tea.md"]}
    assert new.read() == home.desk.read() == changed | {"Idea.md": FILES["Idea.md"]}
    assert not new.conflicts()


def test_a_lagging_or_torn_ledger_is_repaired_at_the_next_start(home):
    """So is that of an upgraded home, which has none."""
    laptop, path = home.laptop, home.laptop.folder / LEDGER_FOLDER / ".abcd"
    before = path.read_bytes()
    laptop.write("Dose.md", DOSE(3))
    laptop.settle()
    for content in (before, path.read_bytes()[:-3], b""):
        path.write_bytes(content)
        assert not is_in_step(laptop)
        laptop.begin()
        laptop.settle()
        assert is_in_step(laptop)
        assert laptop.ledger_file.read()[1]


def test_a_ledger_that_cannot_be_written_is_deleted_and_stops_nothing(
    home, monkeypatch
):
    """It is written anew a minute later."""
    laptop = home.laptop
    with monkeypatch.context() as patch:
        patch.setattr(LedgerFile, "append", lambda *_: os.stat("/no/such/file"))
        laptop.write("Dose.md", DOSE(3))
        exchange(laptop, home.desk)
    assert home.desk.read()["Dose.md"] == DOSE(3)
    assert not frames_of(laptop)

    laptop.device.now_ms += 60_000
    laptop.cycle.save()

    assert is_in_step(laptop)


def test_a_ledger_shows_no_name_and_stays_out_of_git_and_sync(home):
    """One save adds a few hundred bytes."""
    laptop, path = home.laptop, home.laptop.folder / LEDGER_FOLDER / ".abcd"
    size = path.stat().st_size
    laptop.write("Dose.md", DOSE(3))
    exchange(laptop, home.desk)
    laptop.cycle.save()

    assert 0 < path.stat().st_size - size < 1_000
    assert b"Dose" not in path.read_bytes()
    assert not LedgerFile(path, b"another person's secret").read()[0]
    assert not (home.desk.folder / LEDGER_FOLDER).exists()
    git = "git", "-C", laptop.folder
    subprocess.run([*git, "init", "--quiet"], check=True)
    listed = subprocess.check_output([*git, "status", "--short"], text=True)
    assert listed.split()[1::2] == [*FILES]


def test_an_erasure_leaves_no_path_or_digest(home):
    """The erased note's key stays, as in the store."""
    laptop = home.laptop
    (laptop.folder / "Idea.md").rename(laptop.folder / "Divorce.md")
    laptop.settle()
    laptop.replica.erasures.erase(["Idea"], ErasureKind.NODE, laptop.device.now_ms)
    while laptop.replica.erasures.step(laptop.device.now_ms) is ScrubState.WORKING:
        pass
    laptop.settle()
    laptop.cycle.save()

    assert [each.entry for _, each in histories(frames_of(laptop))["Idea"]] == [None]


def test_superseded_records_go_after_a_week(home):
    """Of a note that is saved all the time, only the last ones stay meanwhile."""
    laptop = home.laptop
    (laptop.folder / "Idea.md").unlink()
    for number in range(120):
        laptop.write("Dose.md", DOSE(number))
        laptop.settle()
    counts = []
    for days in (2, 8):
        laptop.pass_days(days)
        laptop.cycle.save()
        counts.append({e: len(at) for e, at in histories(frames_of(laptop)).items()})

    assert counts[0]["Dose"] == 100
    assert counts[1] == {"Dose": 1, "Tea": 1}
    assert is_in_step(laptop)


def test_a_folder_that_is_added_again_takes_a_new_file_as_new(home):
    """An outdated copy would lose a file that equals a deleted note."""
    laptop = home.laptop
    (laptop.folder / "Idea.md").unlink()
    exchange(laptop, home.desk)
    laptop.cycle.save()
    laptop.write("Idea.md", FILES["Idea.md"])

    join(laptop)
    exchange(laptop, home.desk)

    assert home.desk.read() == FILES
