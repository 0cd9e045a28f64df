"""Released programs at work with today's, each in both roles."""

import shutil
from contextlib import ExitStack

import pytest

from daemon.core.version import VERSION
from tests.compat.fixtures import FIXTURES, copied, graph
from tests.compat.programs import (
    LAST_RELEASE,
    RELEASES,
    TODAY,
    WITH_MODEL,
    as_cases,
    ask,
    read,
    released,
    write,
)
from tests.support.daemons.circle import Circle
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import (
    are_in_step,
    standing,
    start,
    wait_in_step,
)
from tests.support.replicas.replicas import scratch_folder

TEXT = "It grinds rye.\n\nThe wheel is of oak.\n\nNobody lives there.\n"


@pytest.fixture(params=as_cases(RELEASES, in_ci={LAST_RELEASE}))
def commit(request):
    """Give each release that syncs with today's program."""
    return request.param


@pytest.fixture(params=["release first", "today first"])
def programs(request, commit):
    """Give a release and today's program, in one order or the other."""
    both = released(commit), TODAY
    return both if request.param == "release first" else both[::-1]


one_order_in_ci = pytest.mark.parametrize(
    "programs",
    ["release first", pytest.param("today first", marks=pytest.mark.variant)],
    indirect=True,
)
"""For tests in which both devices do much the same, whichever has invited the other."""


def paired(programs, folder, ending):
    """Return two devices that are in step: the first one has invited the second."""
    programs[0].init(folder / "laptop")
    laptop = programs[0].serve(ending, folder / "laptop")
    laptop.api.put_node("mill")
    write(laptop, "mill", TEXT)
    programs[1].join(laptop, folder / "phone")
    phone = programs[1].serve(ending, folder / "phone")
    wait_in_step(laptop, phone)
    return laptop, phone


def change(daemon, old, new):
    """Change the common text, and write a thought with a link, energy and a file."""
    text = daemon.api.request("GET", "/v1/nodes/mill/body")
    changed = text.content.replace(old.encode(), new.encode())
    base = {"If-Match": text.headers["etag"]}  # the other's change may come meanwhile
    ask(daemon, "PUT", "/v1/nodes/mill/body", content=changed, headers=base)
    daemon.api.put_node(new, metadata={"by": daemon.home.name})
    daemon.api.put_edge("mill", new, weight=2)
    ask(daemon, "POST", "/v1/nodes/mill/pulse", {"energy": 2})
    ask(
        daemon,
        "POST",
        f"/v1/nodes/{new}/files",
        query={"name": new},
        content=new.encode(),
    )


def has_both_changes(daemon):
    merged = TEXT.replace("rye", "spelt").replace("Nobody", "Ada")
    return read(daemon, "mill") == merged and daemon.api.space()["nodes"] == 5


def test_they_pair_and_merge_what_both_wrote_apart(programs, commit, tmp_path, ending):
    """Also attachments, and what only today's program lets a person write."""
    laptop, phone = devices = paired(programs, tmp_path, ending)
    today, release = devices if programs[0] == TODAY else devices[::-1]
    assert phone.stop() == 0
    change(laptop, "rye", "spelt")
    assert laptop.stop() == 0
    change(start(phone), "Nobody", "Ada")

    start(laptop)
    assert today.api.put_edge("mill", "mill").status == 201

    wait_until(lambda: all(map(has_both_changes, devices)) and are_in_step(devices))
    assert graph(laptop.api.export()) == graph(phone.api.export())
    for daemon, name in ((laptop, "Ada"), (phone, "spelt")):
        (file,) = daemon.api.get(f"/v1/nodes/{name}/files")["items"]
        assert ask(daemon, "GET", f"/v1/files/{file['hash']}") == name.encode()
    assert standing(today, release)["version"] == RELEASES[commit]
    assert standing(today, today)["version"] == VERSION


@one_order_in_ci
def test_they_come_to_the_merge_of_git(programs, tmp_path, ending):
    """Today's device writes it, and the released one takes it as any other change."""
    laptop, phone = devices = paired(programs, tmp_path, ending)
    board = "## Open\n- [ ] paint\n- [ ] sweep\n\n## Doing\n- [ ] fence\n- [ ] gate\n"
    moved = board.replace("- [ ] sweep\n", "") + "- [ ] sweep\n"
    write(laptop, "mill", board)
    wait_until(lambda: read(phone, "mill") == board and are_in_step(devices))
    assert phone.stop() == 0
    write(laptop, "mill", moved)
    assert laptop.stop() == 0
    write(start(phone), "mill", board.replace("[ ] sweep", "[x] sweep"))

    start(laptop)

    merged = moved.replace("[ ] sweep", "[x] sweep")
    wait_until(lambda: all(read(each, "mill") == merged for each in devices))
    wait_in_step(laptop, phone)
    write(phone, "mill", merged + "- [ ] wood\n")
    wait_until(lambda: read(laptop, "mill") == merged + "- [ ] wood\n")


def in_turns(laptop, phone, has_given):
    """Let two devices write and get each other's changes, but never run together."""
    assert phone.stop() == 0
    change(laptop, "rye", "spelt")
    wait_until(lambda: has_given(laptop))
    assert laptop.stop() == 0
    change(start(phone), "Nobody", "Ada")
    wait_until(lambda: has_both_changes(phone) and has_given(phone))
    exported = graph(phone.api.export())
    assert phone.stop() == 0
    start(laptop)
    wait_until(lambda: graph(laptop.api.export()) == exported)


@one_order_in_ci
def test_they_share_a_folder(programs, tmp_path, ending):
    """Each reads what the other has left there."""
    devices = paired(programs, tmp_path, ending)
    (tmp_path / "drop").mkdir()
    for each in devices:
        ask(each, "POST", "/v1/folders", {"path": str(tmp_path / "drop")})

    def has_given(daemon):
        ask(daemon, "POST", "/v1/sync", {})
        return daemon.api.get("/v1/folders")["items"][0]["complete"]

    in_turns(*devices, has_given)


def test_they_use_a_relay_of_either(programs, commit):
    """The relay is of the program that did not add it."""
    with scratch_folder() as folder, ExitStack() as ending:
        relay = programs[1].relay(ending, folder / "relay")
        laptop, phone = paired(programs, folder, ending)
        ask(laptop, "POST", "/v1/relays", {"address": relay.invitation})
        wait_until(lambda: phone.api.get("/v1/relays")["items"])

        in_turns(
            laptop, phone, lambda each: each.api.get("/v1/relays")["items"][0]["safe"]
        )

        if programs[0] == TODAY and RELEASES[commit] in {None, "0.2.0"}:
            wait_until(lambda: "too old to tell" in standing(laptop, phone)["cause"])
            assert not standing(laptop, phone)["digest_equal"]


def test_they_compute_the_same_consensus_in_a_circle(programs, tmp_path, ending):
    """Each accepts the other's ticket, thoughts with their vectors, and votes.

    A release keeps votes on single texts, too, and counts only that on the label.
    """
    members = []
    for alias, program in zip(("ada", "ben", "cleo"), (*programs, TODAY), strict=True):
        program.init(tmp_path / alias)
        members.append(program.serve(ending, tmp_path / alias, **WITH_MODEL))
    founded = ask(members[0], "POST", "/v1/circles", {"name": "Mill", "alias": "ada"})
    circle = Circle(founded["id"], members)
    ticket = ask(members[0], "POST", f"{circle.route}/invites", {"uses": 2})["ticket"]
    for each in members[1:]:
        ask(
            each,
            "POST",
            "/v1/circles/join",
            {"ticket": ticket, "alias": each.home.name},
        )

    for number, word in enumerate(("should", "could", "must")):
        circle.publish(number, "mill", f"The old mill {word} become a place for all")

    def nodes(number):
        return circle.get(number, "consensus")["items"]

    wait_until(lambda: all(map(nodes, range(3))))
    for each in members[:2]:
        vote = f"{circle.route}/consensus/{nodes(0)[0]['key']}/vote"
        ask(each, "POST", vote, {"vote": "affirm"})
    wait_until(lambda: all(nodes(n)[0]["affirm"] == 2 for n in range(3)))
    circle.wait_for_one_result()

    label = circle.get(2, f"consensus/{nodes(2)[0]['key']}")["label_id"]
    told = circle.get(2, "contributions", mine="false")["items"]
    others = iter(("pass", "affirm"))
    for each in told:
        stance = "dissent" if each["id"] == label else next(others)
        vote = {"contribution": each["id"], "vote": stance}
        ask(members[2], "POST", f"{circle.route}/votes", vote)
    wait_until(lambda: all(circle.get(n)["counts"]["votes"] == 5 for n in range(3)))
    assert {(nodes(n)[0]["affirm"], nodes(n)[0]["dissent"]) for n in range(3)} == {
        (2, 1)
    }


def test_a_device_of_the_first_release_is_named_as_too_old(tmp_path, ending):
    """Whichever invites, the person is told where to update. Nobody fell silent."""
    first = released("52c76a9")
    first.init(tmp_path / "laptop")
    TODAY.init(tmp_path / "desk")
    old, new = (
        first.serve(ending, tmp_path / "laptop"),
        TODAY.serve(ending, tmp_path / "desk"),
    )

    joins_old = TODAY.join(old, tmp_path / "tablet", check=False)
    joins_new = first.join(new, tmp_path / "phone", check=False)

    assert "update Fractality on laptop" in joins_old.stderr
    assert "update Fractality on phone" in new.api.get("/v1/pairing")["detail"]
    assert "another version" in old.api.get("/v1/pairing")["detail"]
    assert "version" in joins_new.stderr


def test_the_first_release_opens_its_store_again_after_an_upgrade(tmp_path, ending):
    """The way back that docs/reference/compatibility.md describes works."""
    home = copied("52c76a9", "phone", tmp_path / "phone")
    assert TODAY.serve(ending, home).stop() == 0

    for path in home.glob("store.db*"):
        path.unlink()
    shutil.copytree(home / "before-upgrade" / "1", home, dirs_exist_ok=True)

    exported = released("52c76a9").serve(ending, home).api.export()
    assert graph(exported) == graph((FIXTURES / "52c76a9" / "phone.jsonl").read_bytes())


def test_devices_of_today_say_their_version(tmp_path, ending):
    """So a later one can name a device that is too old for it."""
    laptop, phone = paired((TODAY, TODAY), tmp_path, ending)

    assert standing(laptop, phone)["version"] == VERSION


@one_order_in_ci
def test_they_rename_one_thought_apart(programs, tmp_path, ending):
    """It is one thought afterwards, with the edits of both."""
    devices = paired(programs, tmp_path, ending)
    edits = ("rye", "spelt"), ("Nobody", "Ada")
    ask(devices[0], "POST", "/v1/sync", {"paused": True})
    for daemon, (old, new) in zip(devices, edits, strict=True):
        daemon.api.batch([{"op": "rename_node", "key": "mill", "to": new}])
        write(daemon, new, TEXT.replace(old, new))
    ask(devices[0], "POST", "/v1/sync", {"paused": False})

    wait_until(lambda: are_in_step(devices) and devices[0].api.space()["nodes"] == 1)
    (node,) = devices[0].api.get("/v1/nodes")["items"]
    assert read(devices[1], node["key"]) == TEXT.replace(*edits[0]).replace(*edits[1])


@one_order_in_ci
def test_they_rename_one_thought_in_turn(programs, tmp_path, ending):
    """It stays one thought, also if one repeats what the other has taken back."""
    first, second = devices = paired(programs, tmp_path, ending)
    keys = "mill", "weir", "mill", "weir", "mill"
    for daemon, key, to in zip(
        (first, first, second, first), keys, keys[1:], strict=False
    ):
        daemon.api.batch([{"op": "rename_node", "key": key, "to": to}])
        wait_in_step(*devices)
        assert [node["key"] for node in first.api.get("/v1/nodes")["items"]] == [to]
