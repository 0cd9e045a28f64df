"""What the releases stored opens whole, and so do the exports of all releases."""

import re
from contextlib import ExitStack

import pytest

from tests.compat.fixtures import FIXTURES, answered, answers, copied, graph, trash
from tests.compat.programs import (
    LAST_RELEASE,
    RELEASES,
    REPOSITORY,
    SECOND_RELEASE,
    TODAY,
    WITH_MODEL,
    as_cases,
    ask,
)
from tests.support.daemons.daemons import Api, wait_until
from tests.support.daemons.device_groups import peer_port
from tests.support.relay.backups import (
    released_commands,
    run_in_shell,
    running_database,
)
from tests.support.replicas.replicas import scratch_folder

NOT_KEPT = {
    "laptop.jsonl": (),
    "markdown": ("accumulators", "version"),
    "export.graphml": ("accumulators", "version", "body"),
}
"""What each format left out in the first release."""


@pytest.fixture(params=as_cases(RELEASES, in_ci={SECOND_RELEASE, LAST_RELEASE}))
def commit(request):
    """Give each release since the first one."""
    return request.param


def words(commit):
    return (FIXTURES / commit / "words").read_text()


def stored(name, commit):
    return graph((FIXTURES / commit / f"{name}.jsonl").read_bytes())


def check_whole(daemon, name, commit):
    said, now = answered(commit, name), answers(daemon.api)
    assert graph(daemon.api.export()) == stored(name, commit)
    for part in ("person", "stream", "circles"):
        assert now[part] == said[part]
    assert set(now["devices"]) >= set(said["devices"])
    assert trash(daemon.home) == {each["key"]: each["label"] for each in said["trash"]}
    changed = daemon.api.get("/v1/changes", limit=1000)["items"]
    listed = daemon.api.get("/v1/nodes", limit=1000)["items"]
    assert sorted(e["key"] for e in changed) == sorted(e["key"] for e in listed)


def test_stored_vectors_are_searched(commit, tmp_path, ending):
    """Without the model first: so it is the vectors of the release that answer."""
    home = copied(commit, "laptop", tmp_path / "laptop")
    laptop = TODAY.serve(ending, home)
    near = laptop.api.get("/v1/nodes/mill/resonant", threshold=0)["items"]
    assert len(near) > 2
    assert 1 >= near[0]["resonance"] > near[-1]["resonance"]
    laptop.stop()

    laptop = TODAY.serve(ending, home, **WITH_MODEL)
    label = laptop.api.get("/v1/nodes/weir")["label"]
    hit, *_ = laptop.api.get("/v1/search", q=label, mode="vector")["items"]
    assert (hit["node"]["key"], hit["resonance"] > 0.5) == ("weir", True)


@pytest.mark.parametrize("commit", RELEASES)
def test_homes_open_whole_and_go_on_syncing(commit, tmp_path, ending):
    """With attachment, program and circle; also the one that was killed."""
    # One at a time: a daemon may get the port that the other home remembers.
    phone = TODAY.serve(ending, copied(commit, "phone", tmp_path / "phone"))
    check_whole(phone, "phone", commit)
    phone.stop()
    laptop = TODAY.serve(ending, copied(commit, "laptop", tmp_path / "laptop"))
    check_whole(laptop, "laptop", commit)
    (file,) = (each for each in stored("laptop", commit) if each.get("type") == "file")
    content = ask(laptop, "GET", f"/v1/files/{file['metadata']['file']['hash']}")
    helper = Api(laptop.api.port, (laptop.home / "programs" / "helper").read_text())
    told = laptop.api.get("/v1/circles/The%20old%20mill/contributions", mine="false")

    assert content == b"A drawing of the wheel.\n"
    assert [each["key"] for each in helper.get("/v1/nodes")["items"]] == ["mill"]
    assert not any(helper.get("/v1/access")[e] for e in ("replace", "matches"))
    assert {each["alias"] for each in told["items"]} == {"Ada", "Ben"}
    assert len(laptop.api.get("/v1/notes-folders")["items"]) == 1
    phone = TODAY.serve(ending, phone.home)
    ask(laptop, "POST", "/v1/peers", {"address": f"127.0.0.1:{peer_port(phone)}"})
    for each in (laptop, phone):
        wait_until(lambda each=each: has_merged(each, commit), 60)


def has_merged(daemon, commit):
    """Whether a daemon has what the release made of the two homes.

    The second release kept no bases, and merged by letters. Today both texts stay.
    """
    found, wanted = graph(daemon.api.export()), stored("merged", commit)
    if commit != SECOND_RELEASE:
        return found == wanted

    def parts(lines):
        ends = ((e, e.get("key", e.get("to")).partition(" (other")[0]) for e in lines)
        mills = [each for each, key in ends if key == "mill"]
        texts = sorted(each["body"] for each in mills if "key" in each)
        return [each for each in lines if each not in mills], texts

    texts = [parts(stored(name, commit))[1][0] for name in ("laptop", "phone")]
    return parts(found) == (parts(wanted)[0], sorted(texts))


def test_a_backup_is_restored_whole(commit, tmp_path, ending):
    """The words that were given out then make another device of it now."""
    home = tmp_path / "desk"
    TODAY.run(
        home, "restore", FIXTURES / commit / "backup", "--key-file", typed=words(commit)
    )

    check_whole(TODAY.serve(ending, home), "laptop", commit)


def test_a_shared_folder_gives_all_back(commit, tmp_path, ending):
    """With nothing but the 24 words."""
    drop, home = copied(commit, "drop", tmp_path / "drop"), tmp_path / "desk"
    TODAY.run(home, "recover", drop, "--key-file", typed=words(commit))

    desk = TODAY.serve(ending, home)

    wait_until(lambda: graph(desk.api.export()) == stored("synced", commit), 60)


def backed_up_as_then(relay, commit, tmp_path):
    """Give a relay the database of a release; back it up by that release's manual."""
    kept, backup = copied(commit, "relay", tmp_path / "kept"), tmp_path / "backup"
    backup.mkdir()
    dump = (kept / "database.sql").read_text()
    # Older versions of PostgreSQL do not know these lines.
    dump = re.sub(r"(?m)^(\\(un)?restrict|SET transaction_timeout) .*", "", dump)
    (kept / "restore.sql").write_text(f"DROP SCHEMA relay, open_circles CASCADE;{dump}")
    load = f"psql -q -1 -v ON_ERROR_STOP=1 -o /dev/null -f {kept}/restore.sql\n"
    load += released_commands(kept).restore_keys
    then = released_commands(backup)
    relay.stop()
    with running_database(relay.folder):
        dumps = then.back_up + then.back_up_open_circles
        run_in_shell(relay.folder, then.connect + load + dumps)
    return backup


def test_the_database_of_a_relay_gives_all_back(commit, tmp_path):
    """The graph to who has the 24 words, and an open circle to everybody."""
    with scratch_folder() as folder, ExitStack() as ending:
        relay = TODAY.relay(ending, folder / "relay", "--open-circles")
        backup = backed_up_as_then(relay, commit, tmp_path)
        relay.start("--open-circles")  # it migrates, so its tables are newer
        relay.stop()
        restored = relay.run("restore", str(backup), "--replace")
        assert restored.returncode == 0, restored.stderr
        relay.start("--open-circles")

        TODAY.run(
            tmp_path / "desk", "recover", relay.name, "--key-file", typed=words(commit)
        )
        desk = TODAY.serve(ending, tmp_path / "desk")
        TODAY.run(desk.home, "relay", "add", relay.invitation)  # its port is another

        wait_until(lambda: graph(desk.api.export()) == stored("synced", commit), 60)
        circle = relay.sql("SELECT circle_id FROM open_circles.contribution").hex()
        question = {"query": f'{{ circle(id: "{circle}") {{ name }} }}'}
        json = {"Content-Type": "application/json"}
        answer = Api(relay.port, "").request(
            "POST", "/v1/graphql", question, headers=json
        )
        assert answer.document == {"data": {"circle": {"name": "The old mill"}}}


@pytest.mark.parametrize("name", NOT_KEPT)
@pytest.mark.parametrize(
    "commit", as_cases(["52c76a9", *RELEASES], in_ci={"52c76a9", LAST_RELEASE})
)
def test_an_export_comes_back_with_all_that_its_format_keeps(
    tmp_path, ending, commit, name
):
    """Nothing is left out, nothing is added, and nothing is changed."""
    TODAY.init(tmp_path / "home")
    daemon = TODAY.serve(ending, tmp_path / "home")

    TODAY.run(daemon.home, "import", FIXTURES / commit / name)

    def kept(lines):
        return [{n: v for n, v in e.items() if n not in NOT_KEPT[name]} for e in lines]

    assert kept(graph(daemon.api.export())) == kept(stored("laptop", commit))


def test_the_store_of_a_shared_space_is_upgraded_too(commit, tmp_path, ending):
    """A personal store stands in for one, so that older schemas are covered."""
    home, space = copied(commit, "laptop", tmp_path / "laptop"), "s" * 26
    folder = copied(commit, "laptop", home / "spaces" / space)

    listed = TODAY.serve(ending, home).api.get("/v1/spaces")["items"]

    assert [each["closed"] for each in listed] == [None, None]
    assert listed[1]["nodes"] > 0
    released = (FIXTURES / commit / "migrations.sha256").read_text()
    newest = max((REPOSITORY / "crdt/store/migrations").glob("*.sql"))
    assert (folder / "before-upgrade").is_dir() == (newest.name not in released)
