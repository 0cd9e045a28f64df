"""What people stored with 52c76a9 opens whole. Its own answers are the truth."""

import os
import shutil
import signal
import subprocess
import sys
from contextlib import closing
from itertools import count

import pytest

from crdt.store.database import connect, is_outdated
from daemon.core.home.home_exchange import install_joined_device
from daemon.core.home.migrations.upgrade import upgrade_home
from daemon.core.home.setup import open_key
from tests.compat.fixtures import FIXTURES, answered, answers, copied, graph, trash
from tests.compat.programs import TODAY, ask, read, write
from tests.support.daemons.daemons import (
    Daemon,
    NotServingError,
    environment,
    wait_until,
)
from tests.support.daemons.device_groups import peer_port, wait_in_step
from tests.support.daemons.disks import small_disk
from tests.support.daemons.forked_program import fork_program

FIRST = "52c76a9"
FIXTURE = FIXTURES / FIRST
WORDS = (FIXTURE / "words").read_text()
STORE = ("store.db", "store.db-wal", "store.check", "store.mark")


def stored(name):
    return graph((FIXTURE / f"{name}.jsonl").read_bytes())


def store_files(folder):
    """Return the bytes of a store; an empty log is as good as none."""
    found = {name: folder / name for name in STORE if (folder / name).exists()}
    return {name: p.read_bytes() for name, p in found.items() if p.stat().st_size}


def check_whole(daemon, name):
    said, now = answered(FIRST, name), answers(daemon.api)
    assert graph(daemon.api.export()) == stored(name)
    assert (now["person"], now["stream"]) == (said["person"], said["stream"])
    assert trash(daemon.home) == {each["key"]: each["label"] for each in said["trash"]}
    (found,) = daemon.api.get("/v1/search", q="grinds", mode="text")["items"]
    assert found["node"]["key"] == "mill"


@pytest.mark.parametrize(
    ("folder", "name"),
    [("laptop", "laptop"), ("phone", "phone"), ("halfway", "laptop")],
)
def test_a_home_opens_whole_and_its_old_store_stays(tmp_path, ending, folder, name):
    """Also that of a device that was killed, and one that 501b8976 took halfway."""
    home = copied(FIRST, folder, tmp_path / name)

    daemon = TODAY.serve(ending, home)

    check_whole(daemon, name)
    assert answers(daemon.api)["device"] == answered(FIRST, name)["device"]
    assert daemon.api.token == (FIXTURE / folder / "token").read_text()
    assert store_files(home / "before-upgrade" / "1") == store_files(FIXTURE / folder)
    assert daemon.api.put_node("new").status == 201
    assert daemon.stop() == 0
    assert "✗" not in TODAY.run(home, "doctor", check=False).stdout


def test_what_is_left_behind_is_said_before_and_after(tmp_path, ending):
    """The doctor says it and changes nothing; the status says it until it is done."""
    home = copied(FIRST, "laptop", tmp_path / "laptop")
    named = ("paired again: phone.", "joined again: The old mill.")

    before = TODAY.run(home, "doctor", check=False).stdout
    assert store_files(home) == store_files(FIXTURE / "laptop")
    daemon = TODAY.serve(ending, home)

    for said in (before, daemon.log, TODAY.run(home, "status").stdout):
        assert all(each in said for each in named), said
    for command in (["pair"], ["relay", "add", tmp_path], ["relay", "add", "a:1#b"]):
        assert "words --enrol" in TODAY.run(home, *command, check=False).stderr
    ask(daemon, "POST", "/v1/circles", {"name": "The old mill", "alias": "Ada"})
    steps = daemon.api.get("/v1/status")["after_upgrade"]
    (left,) = (each for each in steps if "empty_trash" not in each)
    assert "phone" in left


def test_a_person_at_a_terminal_can_say_no(tmp_path):
    """Then nothing is changed."""
    home = copied(FIRST, "laptop", tmp_path / "laptop")
    ours, theirs = os.openpty()
    os.write(ours, b"n\n")

    done = subprocess.run(
        [*TODAY.command, "--home", home, "run", "--port", "0"],
        stdin=theirs,
        env=environment(),
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
    )

    os.close(ours), os.close(theirs)
    assert "paired again: phone" in done.stderr.partition("Upgrade now?")[0]
    assert done.returncode == 4
    assert store_files(home) == store_files(FIXTURE / "laptop")


def test_only_the_own_words_let_it_sync(tmp_path, ending):
    """They are needed once."""
    home = copied(FIRST, "laptop", tmp_path / "laptop")
    daemon = TODAY.serve(ending, home)
    others = (FIXTURES / "501b8976" / "words").read_text()

    refused = TODAY.run(home, "words", "--enrol", typed=others, check=False)
    TODAY.run(home, "words", "--enrol", typed=WORDS)
    daemon.restart()

    assert "another person's" in refused.stderr
    assert daemon.api.request("PUT", "/v1/enrolment", {"words": WORDS}).status == 409
    assert ask(daemon, "POST", "/v1/pairing", {})["code"]


def without_times(lines):
    """To merge texts is a change of their nodes today, and was none then."""
    return [{**each, "updated_at": None, "version": None} for each in lines]


@pytest.mark.parametrize("names", [("laptop", "phone"), ("phone", "laptop")])
def test_two_upgraded_devices_merge_as_the_release_did(tmp_path, ending, names):
    """All that each had not sent is there once, whichever invites the other."""
    first, second = (copied(FIRST, name, tmp_path / name) for name in names)
    inviter = TODAY.serve(ending, first)
    TODAY.run(first, "words", "--enrol", typed=WORDS)

    TODAY.join(inviter, second, "--again")
    joined = TODAY.serve(ending, second)

    merged = without_times(stored("merged"))
    wait_until(lambda: without_times(graph(inviter.api.export())) == merged, 30)
    wait_in_step(inviter, joined)
    assert trash(first).keys() == trash(second).keys() == {"flood", "sack-7", "bakery"}
    assert "paired again" not in TODAY.run(first, "status").stdout


def test_what_was_written_after_the_upgrade_merges_too(tmp_path, ending):
    """A third device that knew all that the second did brings nothing twice."""
    homes = [copied(FIRST, "laptop", tmp_path / "laptop")]
    homes += [copied(FIRST, "phone", tmp_path / name) for name in ("phone", "tablet")]
    laptop, phone, tablet = (TODAY.serve(ending, home) for home in homes)
    write(laptop, "mill", read(laptop, "mill").replace("oak", "larch"))
    write(phone, "mill", read(phone, "mill").replace(" 🌾", ""))
    write(tablet, "heron", read(tablet, "heron") + "It is grey.\n")
    TODAY.run(laptop.home, "words", "--enrol", typed=WORDS)

    for each, text in ((phone, "It stands"), (tablet, "It is grey")):
        code = ask(laptop, "POST", "/v1/pairing", {})["code"]
        at = f"127.0.0.1:{peer_port(laptop)}"
        TODAY.run(each.home, "join", code, "--at", at, "--again")
        wait_until(lambda text=text: text in (read(laptop, "heron") or ""), 30)
    wait_in_step(laptop, phone, tablet)

    assert read(laptop, "heron") == "It stands at the weir.\nIt is grey.\n"
    assert read(laptop, "mill") == (
        "# The mill\n\nIt grinds rye and spelt.\nThe wheel is of larch.\n"
        "An owl lives here.\n"
    )


def test_a_backup_is_restored_whole(tmp_path, ending):
    """The same 24 words open it, and the new device can invite others."""
    home = tmp_path / "desk"
    TODAY.run(home, "restore", FIXTURE / "backup", "--key-file", typed=WORDS)

    daemon = TODAY.serve(ending, home)

    check_whole(daemon, "laptop")
    TODAY.run(home, "sync", "--resume")
    TODAY.join(daemon, tmp_path / "new")
    new = TODAY.serve(ending, tmp_path / "new")
    wait_in_step(daemon, new)
    assert graph(new.api.export()) == stored("laptop")


def test_an_edited_note_of_an_export_gets_its_new_links(tmp_path, ending):
    """A note that only has more edges gives them, and a damaged one is named."""
    notes = shutil.copytree(FIXTURE / "markdown", tmp_path / "notes")
    with (notes / "barn.md").open("a") as note:
        note.write("Beside [[weir]].\n")
    edge = "{to: roof, type: has, weight: 2.0, created_at: '2026-01-02T03:04:06.000Z'}"
    more = f"---\nfractality:\n  more_edges_of: barn\n  edges: [{edge}]\n---\n"
    (notes / "barn~edges-2.md").write_text(more)
    (notes / "torn.md").write_text("---\nfractality:\n  key: torn\n---\n")
    TODAY.init(tmp_path / "home")
    daemon = TODAY.serve(ending, tmp_path / "home")

    done = TODAY.run(daemon.home, "import", notes, check=False)

    edges = daemon.api.get("/v1/edges", **{"from": "barn"})["items"]
    assert {(e["type"], e["to"]) for e in edges} == {("link", "weir"), ("has", "roof")}
    assert "torn.md" in done.stdout + done.stderr


@pytest.mark.parametrize("commit", [FIRST, "migrated"])
def test_a_kill_at_any_step_of_an_upgrade_loses_nothing(tmp_path, ending, commit):
    """The old store is whole in one place or the other, and the next start goes on."""
    for step in count(1):
        home = old_home(commit, tmp_path / str(step))
        before = store_files(home)
        with (tmp_path / "log").open("w") as log:
            dying = (sys.executable, "-m", "tests.compat.dying", str(step), str(home))
            process = fork_program(dying, environment(), log)
            process.communicate()
        if process.returncode == 0:
            break
        assert process.returncode == -signal.SIGKILL

        install_joined_device(home)
        upgrade_home(home, open_key(home, None).key, lambda *_: None)
        assert store_files(home / "before-upgrade" / "1") == before
        assert "flood" in trash(home)
        assert not is_outdated(home, open_key(home, None).key)
    assert step > 10
    assert TODAY.serve(ending, home).api.space()["nodes"] > 0


def old_home(commit, home):
    """Return a home of the first release, or one that only lacks migrations."""
    if commit == FIRST:
        return copied(FIRST, "phone", home)
    return copied("../store-0.1", "home", home)


def test_a_full_disk_leaves_the_old_store(tmp_path):
    """However little room is missing; with enough of it the same start works."""
    with small_disk(tmp_path / "disk", "8m") as disk:
        home = disk.root / "laptop"
        copied(FIRST, "laptop", disk.seen(home))
        daemon, filler = Daemon(home, disk=disk), disk.seen(disk.root / "filler")
        for room in (50_000, 150_000, 300_000):
            filler.write_bytes(b"")
            filler.write_bytes(bytes(shutil.disk_usage(filler).free - room))
            with pytest.raises(NotServingError, match="no room on the disk to upgrade"):
                daemon.start()
            assert store_files(disk.seen(home)) == store_files(FIXTURE / "laptop")
        filler.unlink()
        try:
            assert graph(daemon.start().api.export()) == stored("laptop")
        finally:
            daemon.kill()


def test_an_upgrade_that_differs_is_not_used(tmp_path):
    """Here the rows of the old store say something else than its documents."""
    home = copied(FIRST, "laptop", tmp_path / "laptop")
    with closing(connect(home / "store.db", open_key(home, None).key)) as store:
        store.execute("UPDATE node SET label = 'Another' WHERE key = 'weir'")
    before = store_files(home)

    done = TODAY.run(home, "run", "--port", "0", check=False)

    assert "differs from the old one" in done.stderr
    assert store_files(home) == before
