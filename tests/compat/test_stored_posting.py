"""Whole notes, posted folders, withheld files and moved notes of releases go on."""

from contextlib import closing

import pytest

from crdt.store.database import connect as open_store
from crdt.store.sources.notes_folders import read_notes_folders, update_notes_folder
from crdt.store.store_files import DATABASE_NAME
from daemon.core.home.setup import open_key
from daemon.notes.folders.disk.marker_stamp import marker_stamp
from fractality_client.spaces import folder_of_space
from tests.compat.fixtures import like
from tests.compat.make_posting import (
    BIRDS,
    FILES,
    MOVES,
    RELATED,
    TABLET_EDIT,
    WITH_MULTILINGUAL,
    WITHHELD,
    join_circle,
    matches,
    offered,
    post_whole,
    preview,
    whole_posts,
    withheld,
)
from tests.compat.make_sharing import fixed_place, posts
from tests.compat.make_vault import CIRCLE
from tests.compat.programs import RELEASE_0_9, TODAY, ask, oldest_in_ci, releases_since
from tests.compat.test_stored_sharing import Sharing, on_disk
from tests.compat.test_stored_vaults import connect
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import restore
from tests.support.daemons.households import codes, files_of, run, wait_listed
from tests.support.daemons.spaces import in_space
from tests.support.replicas.remains import in_home

KEEPING_TRASH = {"FRACTALITY_EMPTY_TRASH": "false"}
"""The originals of moved notes are in the trash, however old the fixture gets."""


@pytest.fixture(params=oldest_in_ci(RELEASE_0_9))
def kept(request, ending):
    return Sharing(request.param, ending.enter_context(fixed_place()), "posting")


every_release = pytest.mark.parametrize(
    "kept", releases_since(RELEASE_0_9), indirect=True
)


def check_circle(daemon, then):
    """The posts have their texts, arrivals and marks, and give the same topics."""
    found, consensus = whole_posts(daemon), daemon.api.get(f"{CIRCLE}/consensus")
    assert found.keys() == then["whole_posts"].keys()
    assert like(found, then["whole_posts"]) == then["whole_posts"]
    assert like(posts(daemon), then["own_posts"]) == then["own_posts"]
    assert consensus["result_hash"] == then["consensus"]["result_hash"]


def store_marker_stamp(home, space, folder):
    """Make a shared folder count as the original, as it does in a real upgrade.

    The daemon accepts no copy with a file that the space lacks, such as a withheld one.
    """
    path = folder_of_space(home, space) / DATABASE_NAME
    with closing(open_store(path, open_key(home, None).key)) as store:
        (number,) = read_notes_folders(store)
        update_notes_folder(store, number, marker_stamp=marker_stamp(folder))


def unseen(daemon):
    return {title for title, each in whole_posts(daemon).items() if each["new"]}


@every_release
def test_moves_arrive_and_a_withheld_file_waits_for_its_answer(kept, ending):
    """The upgrade touches no file. An edit of a moved note is listed, not shared."""
    home, root = kept.put_back("desk")
    store_marker_stamp(home, kept.space, root / "family")
    before = on_disk(root)
    tablet = kept.serve(ending, "tablet", **KEEPING_TRASH)
    kept.check(tablet.api, "tablet")
    tablet.stop()  # a daemon may get the port that the other home remembers
    desk = TODAY.serve(ending, home, **KEEPING_TRASH)
    shared = in_space(desk, kept.space)
    assert wait_listed(desk, root / "family") == "notes_folder.was_ignored"
    run(desk, "sync")
    kept.check(desk.api, "desk")
    kept.check(shared, "space-desk")
    assert on_disk(root) == before
    expected = files_of(desk) | TABLET_EDIT
    assert all(expected[new] == FILES[old] for old, new in MOVES.items())

    tablet = TODAY.serve(ending, tablet.home, **KEEPING_TRASH)
    for api in (desk.api, shared):
        connect(api, tablet)

    wait_until(lambda: files_of(desk) == files_of(tablet) | WITHHELD == expected)
    wait_until(lambda: "attention.edited_while_moved" in codes(desk))
    assert withheld(desk, kept.space) == ["Lawyer.md"]
    assert not in_home(home, "zzqprivate", "zzqpersonal", space=kept.space)

    run(desk, "folder", "resume", "--sync-ignored", "--space", kept.space)

    wait_until(lambda: files_of(tablet) == expected)


@every_release
def test_a_member_keeps_whole_notes_and_seen_marks(kept, ending):
    """Their authors are not online, so they come from the member's own store."""
    ben = TODAY.serve(ending, kept.copy("ben"))
    kept.check(ben.api, "ben")
    check_circle(ben, kept.said["ben"])

    ask(ben, "POST", f"{CIRCLE}/posts/seen", {"ids": [whole_posts(ben)["Terns"]["id"]]})

    assert unseen(ben) == {"Storks", "Bread", "Chleb"}


def test_a_multilingual_circle_goes_on(kept, ending):
    """A new member gets the old posts and the offered note, but no declined one."""
    desk, then = kept.serve(ending, "desk", **WITH_MULTILINGUAL), kept.said["desk"]
    wait_until(lambda: matches(desk) == then["matches"])
    hit, *_ = desk.api.get("/v1/search", q="Brot", mode="vector")["items"]
    assert hit["node"]["key"] == "Bread"
    assert desk.api.get("/v1/status")["embeddings"]["model"] == then["model"]
    TODAY.init(kept.scratch / "dora")
    dora = TODAY.serve(ending, kept.scratch / "dora")

    post_whole(desk, offered(desk).values())
    join_circle(desk, dora)

    texts = {title: each["text"] for title, each in then["whole_posts"].items()}
    texts["Herons"] = "Herons wait for fish."
    wait_until(lambda: {t: e["text"] for t, e in whole_posts(dora).items()} == texts)
    assert offered(desk) == {}
    assert not in_home(dora.home, "zzqunposted", "zzqcomment")


@pytest.mark.parametrize(
    "source", ["home", pytest.param("backup", marks=pytest.mark.variant)]
)
def test_vectors_and_posted_folders_are_read_without_the_model(kept, source, ending):
    """So it is the multilingual vectors of the release that find related notes."""
    if source == "home":
        desk = kept.serve(ending, "desk")
    else:
        restore(kept.scratch / "new", kept.folder / "backup", kept.said["words"])
        desk = TODAY.serve(ending, kept.scratch / "new")

    related = desk.api.get(RELATED, threshold=0)["items"]

    assert [e["node"]["key"] for e in related] == [
        e["node"]["key"] for e in kept.said["related"]
    ]
    assert [*offered(desk)] == ["Herons"]
    rows = preview(desk, folder=BIRDS).values()
    assert {e["title"] for e in rows if not e["ticked"]} == {"Crows", "Gulls", "Swifts"}
    check_circle(desk, kept.said["desk"])
