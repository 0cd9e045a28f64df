"""Notes folders, shared folders, excerpts, programs and the feed of releases go on."""

import os
import shutil

import pytest

from daemon.formats.folder_marker import MARKER_FILE
from daemon.notes.folders.ledger.ledger_file import LEDGER_FOLDER
from daemon.notes.folders.note_paths import STATUS_NOTE
from tests.compat.fixtures import Recorded, like
from tests.compat.make_sharing import (
    AFTER_UNSHARING,
    DEVICES,
    EDITED_EXCERPT,
    FILES,
    IGNORED,
    changes,
    excerpts,
    fixed_place,
    posts,
    program_api,
    shared_conflicts,
    wait_quiet,
)
from tests.compat.make_vault import CIRCLE, conflicts
from tests.compat.programs import (
    RELEASE_0_8,
    TODAY,
    WITH_MODEL,
    ask,
    oldest_in_ci,
    released,
    releases_since,
)
from tests.compat.test_stored_vaults import connect
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import restore
from tests.support.daemons.households import attention, files_of, save, vault
from tests.support.daemons.spaces import in_space, wait_equal
from tests.support.replicas.remains import in_home


class Sharing(Recorded):
    """A fixture's folder with vaults, put back at the path where it was made."""

    def __init__(self, commit, place, name="sharing"):
        super().__init__(commit, name, place)
        self.release, self.space = commit, self.said["space"]

    def put_back(self, name):
        """Copy a device's home and vault; return the paths of both."""
        root = self.scratch / f"{name}-files" / "notes"
        shutil.copytree(self.folder / f"{name}-files", root)
        for path, (mode, time_ns) in self.said[name]["files"].items():
            (root / path).chmod(mode)
            os.utime(root / path, ns=(time_ns, time_ns))
        return self.copy(name), root

    def serve(self, ending, name, **variables):
        home, _ = self.put_back(name)
        return TODAY.serve(ending, home, **variables)


@pytest.fixture(params=oldest_in_ci(RELEASE_0_8))
def kept(request, ending):
    return Sharing(request.param, ending.enter_context(fixed_place()))


def on_disk(root):
    """Return the bytes, inode, mode and times of each file, and None for a folder."""

    def described(path):
        found = path.stat()
        times = found.st_mtime_ns, found.st_ctime_ns
        return path.read_bytes(), found.st_ino, found.st_mode, times

    paths = (each for each in root.rglob("*") if LEDGER_FOLDER not in each.parts)
    synced = (each for each in paths if each.name != STATUS_NOTE)
    return {each: described(each) if each.is_file() else None for each in synced}


def problems(daemon):
    """Return them, except that a device which is off has not been upgraded."""
    found = (e for e in attention(daemon) if e["level"] in ("problem", "question"))
    return [e for e in found if "an older version" not in e["cause"]]


def check_nothing_private_is_synced(space, *daemons):
    """Ignored texts are in no store, and those of unshared folders not in the space."""
    for each in daemons:
        assert not in_home(each.home, "zzqprivate")
        assert not in_home(each.home, "zzqprivate", "zzqpersonal", space=space)


@pytest.mark.parametrize(
    ("kept", "files"),
    [
        *((each, "copied") for each in releases_since(RELEASE_0_8)),
        pytest.param(RELEASE_0_8, "in place", marks=pytest.mark.variant),
    ],
    indirect=["kept"],
)
def test_an_upgrade_rewrites_and_shares_nothing(kept, files, ending):
    """No file is touched and no graph changes. Conflicts keep their authors.

    Copied files have new inodes, so each is compared with its baseline. For files in
    place, the release first stores those inodes, as it has before a real upgrade.
    """
    for name in DEVICES:  # one at a time, so that they do not sync
        home, root = kept.put_back(name)
        before, then = on_disk(root), kept.said[name]
        if files == "in place":
            wait_quiet(old := released(kept.release).serve(ending, home))
            assert old.stop() == 0

        daemon = TODAY.serve(ending, home)
        wait_quiet(daemon)

        shared = in_space(daemon, kept.space)
        kept.check(daemon.api, name)
        kept.check(shared, f"space-{name}")
        assert like(conflicts(daemon), then["conflicts"]) == then["conflicts"]
        found = shared_conflicts(daemon, kept.space)
        assert like(found, then["shared_conflicts"]) == then["shared_conflicts"]
        assert problems(daemon) == []
        assert daemon.stop() == 0
        assert on_disk(root) == before
        check_nothing_private_is_synced(kept.space, daemon)


def test_each_folder_goes_on_syncing_in_its_own_space(kept, ending):
    """Ignored files stay here, and the tablet unshares the folder that it had missed.

    An edit of a file that is no longer ignored is based on its old baseline.
    """
    desk, tablet, ben = daemons = [kept.serve(ending, name) for name in DEVICES]
    shared = [in_space(each, kept.space) for each in daemons]
    assert (vault(tablet) / "trips" / MARKER_FILE).exists()
    edits = {"family/Roof.md": "It is mended.\n", "club/Minutes.md": "zzqpersonal\n"}
    save(desk, edits)

    connect(desk.api, tablet)
    for other in (tablet, ben):
        connect(shared[0], other)

    def has_all():
        return files_of(tablet).items() >= (edits | AFTER_UNSHARING).items()

    wait_until(has_all)
    wait_until(lambda: files_of(ben).get("family/Roof.md") == edits["family/Roof.md"])
    wait_quiet(*daemons)
    wait_equal(*shared)
    for each in daemons:
        markers = vault(each).rglob(MARKER_FILE)
        assert [marker.parent.name for marker in markers] == ["family"]
        assert problems(each) == []
    ignored = {name: FILES[name] for name in ("old.md", "family/Budget.md")}
    synced = {n: text for n, text in files_of(desk).items() if n not in IGNORED}
    assert files_of(tablet) == synced | ignored
    assert files_of(ben, "family") == files_of(tablet, "family")
    check_nothing_private_is_synced(kept.space, *daemons)

    save(desk, {".fractalityignore": "/family/gifts/\n"})

    wait_until(lambda: files_of(tablet)["old.md"] == files_of(desk)["old.md"])
    assert files_of(tablet)["old.md"].startswith("zzqprivate")
    assert len(conflicts(desk)) == len(kept.said["desk"]["conflicts"])


def test_a_program_keeps_its_folder_and_positions_in_the_feed_continue(kept, ending):
    """A position yields the changes that the release listed, and then the new ones."""
    desk = kept.serve(ending, "desk")
    wait_quiet(desk)
    apis, access = {"home": desk.api, "program": program_api(desk)}, kept.said["access"]
    clipper = apis["program"]
    assert like(clipper.get("/v1/access"), access) == access
    (weir,) = (each["key"] for each in clipper.get("/v1/nodes")["items"])
    for name, (earlier, listed, last) in kept.said["feed"].items():
        assert changes(apis[name], earlier)[0] == listed
        assert changes(apis[name], last)[0] == {}

    body = node_path("mill", "/body")
    assert clipper.request("GET", body).status == 404
    ask(desk, "PUT", body, content=b"It stands still.\n")
    written = clipper.request("PUT", node_path(weir, "/body"), content=b"Of steel.\n")

    assert written.status < 300
    wait_until(lambda: files_of(desk)["Clips/Weir.md"] == "Of steel.\n")
    for name, keys in (("home", ("mill", weir)), ("program", (weir,))):
        found, _ = changes(apis[name], kept.said["feed"][name][-1])
        assert found == dict.fromkeys(keys, "changed")


def test_a_member_finds_the_stored_excerpts(kept, ending):
    """Their author is not online, so they come from the member's own store."""
    assert excerpts(kept.serve(ending, "ben")) == kept.said["excerpts"]


@pytest.mark.parametrize("source", ["home", "backup"])
def test_posts_keep_their_excerpts_and_links(kept, source, ending):
    """The preview offers an edited excerpt again, not the text of its note."""
    if source == "home":
        desk = kept.serve(ending, "desk")
    else:
        restore(kept.scratch / "new", kept.folder / "backup", kept.said["words"])
        desk = TODAY.serve(ending, kept.scratch / "new")

    rows = ask(desk, "POST", f"{CIRCLE}/note-posts/preview", {"folder": "notes/Music"})

    assert like(posts(desk), kept.said["posts"]) == kept.said["posts"]
    assert [e["excerpt"] for e in rows["items"] if e["edited"]] == [EDITED_EXCERPT]


def test_the_vectors_of_passages_are_searched(kept, ending):
    """The migration queues nothing, and passages are found right after the start.

    Only the model queues the notes, to replace the release's vectors by its own kind.
    """
    desk = kept.serve(ending, "desk")
    assert desk.api.get("/v1/status")["embeddings"]["queued"] == 0
    desk.stop()
    desk = TODAY.serve(ending, desk.home, **WITH_MODEL)

    hit, *_ = desk.api.get("/v1/search", q="zebra", mode="vector")["items"]

    assert hit["node"]["key"] == "mill"
    assert "zebra" in hit["passage"]["text"]
