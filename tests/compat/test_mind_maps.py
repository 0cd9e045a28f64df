"""A device of an earlier release takes part in a mind map."""

from tests.compat.programs import RELEASE_0_6, TODAY, ask, released
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import wait_in_step
from tests.support.daemons.mind_maps import edit, move, new_map, outline

WITHOUT_MAPS = "a8584339"


def child_edges(daemon):
    edges = daemon.api.get("/v1/edges", type="child")["items"]
    return sorted(edge["from"][-1] + edge["to"][-1] for edge in edges)


def test_its_moves_merge_with_those_of_a_map(tmp_path, ending):
    """Both end with one tree; the link that it made on purpose stays."""
    release = released(WITHOUT_MAPS)
    release.init(tmp_path / "old")
    old = release.serve(ending, tmp_path / "old")
    TODAY.join(old, tmp_path / "new")
    new = TODAY.serve(ending, tmp_path / "new")
    key = new_map(new.api, "ra", "rb", "rc", "rd", "de", "rf")
    wait_in_step(old, new)
    assert old.stop() == 0
    moves = move(key, "a", "r", "b"), move(key, "c", "r", "a"), move(key, "f", "r", "b")
    edit(new.api, key, *moves, {"op": "delete", "key": key("d"), "from": key("r")})
    assert new.stop() == 0
    old = release.serve(ending, old.home)
    release.run(old.home, "move", key("b"), "--parent", key("a"))
    release.run(old.home, "move", key("c"), "--parent", key("e"))
    release.run(old.home, "link", key("a"), key("f"), "--type", "child")

    new = TODAY.serve(ending, new.home)

    expected = ["af", "ba", "bf", "de", "ec", "rb", "rd"]
    wait_until(lambda: child_edges(old) == expected)
    wait_in_step(old, new)
    assert child_edges(old) == child_edges(new) == expected
    assert outline(new.api, key) == "rb bf ba rd de ec"


def test_0_6_0_leaves_a_deleted_map_in_the_trash(tmp_path, ending):
    """The attached note in it is still there, which is no reason to restore it."""
    release = released(RELEASE_0_6)
    release.init(tmp_path / "old")
    old = release.serve(ending, tmp_path / "old")
    TODAY.join(old, tmp_path / "new")
    new = TODAY.serve(ending, tmp_path / "new")
    key = new_map(old.api, "ra", "ab")
    old.api.put_node(key("n"), "n")
    edit(old.api, key, {"op": "attach", "key": key("n"), "parent": key("b")})
    wait_in_step(old, new)

    ask(new, "POST", "/v1/tree/delete", {"keys": [key("r")]})
    wait_in_step(old, new)
    assert [each["label"] for each in old.api.get("/v1/nodes")["items"]] == ["n"]
    ask(new, "POST", f"/v1/nodes/{key('r')}/restore")
    wait_in_step(old, new)
    assert outline(old.api, key) == "ra ab bn"
