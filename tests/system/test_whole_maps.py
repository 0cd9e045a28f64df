"""A mind map of nodes is listed, deleted, restored, moved and converted as a whole."""

from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import devices, wait_in_step
from tests.support.daemons.mind_maps import edit, move, new_map, outline
from tests.support.daemons.spaces import in_space, new_space

FREEMIND = """<map><node ID="top" TEXT="Farm">
<node ID="goats" TEXT="1. Goats *2*" LINK="https://example.org/goats" TAGS="animals">
<icon BUILTIN="flag"/><arrowlink DESTINATION="hay" MIDDLE_LABEL="eat"/>
<richcontent TYPE="NOTE">They climb.</richcontent></node>
<node ID="barn" TEXT="Barn"><node ID="hay" TEXT="Hay"/></node></node></map>"""


def done(api, method, path, document=None, **more):
    answer = api.request(method, path, document, **more)
    assert answer.status < 300, answer
    return answer


def labels(api, key, query=""):
    found = api.get(f"/v1/nodes?order=updated&prefix={key('r')[:-1]}{query}")
    return "".join(sorted(each["label"] for each in found["items"]))


def furnished(api):
    """Return a map with a text, a cross link, and the attached note `n`."""
    key = new_map(api, "rb", "ra", "ac")
    api.put_node(key("n"), "n")
    added = {"key": key("d"), "label": "d", "parent": key("a"), "body": "Deep."}
    edits = [
        {"op": "add", **added},
        {"op": "attach", "key": key("n"), "parent": key("c")},
        {"op": "link", "key": key("b"), "to": key("d")},
    ]
    assert edit(api, key, *edits).status == 200
    return key


def test_a_map_is_deleted_and_restored_on_two_devices(tmp_path):
    """An attached note stays, and is in the map again afterwards."""
    with devices(tmp_path, "one", "two") as (one, two):
        key = furnished(one.api)
        assert labels(one.api, key, "&subtopics=false&limit=2") == "nr"
        done(one.api, "POST", "/v1/tree/delete", {"keys": [key("r"), key("c")]})
        wait_in_step(one, two)
        assert labels(one.api, key) == labels(two.api, key) == "n"

        done(two.api, "POST", node_path(key("d"), "/restore"))
        wait_in_step(one, two)
        assert outline(one.api, key) == outline(two.api, key) == "rb ra ac cn ad"


def test_other_children_stay(daemon):
    """These are plain nodes, and topics that another map has. DELETE takes one node."""
    api = daemon.api
    key, other = new_map(api, "ra", "rb", "bc"), new_map(api, "rx")
    api.put_node(key("p"), "p")
    api.put_edge(key("r"), key("p"))
    api.put_edge(other("x"), key("b"))
    done(api, "POST", "/v1/tree/delete", {"keys": [key("r")]})
    assert labels(api, key) == "bcp"
    done(api, "DELETE", node_path(other("r")))
    assert labels(api, other) == "x"


def test_a_map_moves_to_a_space(daemon):
    """An attached note does not cross."""
    api, space = daemon.api, new_space(daemon)
    key, there = furnished(api), in_space(daemon, space)
    moved = done(api, "POST", node_path(key("r"), "/move"), {"to": space}).document
    assert sorted(moved["topics"]) == [*map(key, "abcd")]
    assert (labels(api, key), outline(there, key)) == ("n", "rb ra ac ad")
    (link,) = there.get(f"/v1/mind-maps/{moved['key']}")["links"]
    assert there.request("GET", node_path(link["to"], "/body")).content == b"Deep."


def test_an_earlier_step_is_undone_and_later_ones_stay(daemon):
    """Only once, and only if that is asked for."""
    api = daemon.api
    key = new_map(api, "ra", "rb")
    step = edit(api, key, move(key, "b", "r", "a")).document["step"]
    edit(api, key, {"op": "rename", "key": key("b"), "label": "B"})
    wishes = [{"step": step, "selective": each} for each in (False, True, True)]
    assert [api.request("POST", "/v1/undo", e).status for e in wishes] == [
        409,
        200,
        404,
    ]
    assert outline(api, key) == "ra rB"


def test_a_map_becomes_a_note_in_one_step(daemon):
    """A dry run changes nothing."""
    api = daemon.api
    key = furnished(api)
    api.request("PATCH", node_path(key("n")), {"label": "Nut"})
    api.put_edge(key("n"), key("b"), type="needs")
    path = f"/v1/mind-maps/{key('r')}/convert"
    plan = done(api, "POST", path, {"dry_run": True}).document
    assert (plan["topics"], plan["notes"], plan["lost_links"]) == (4, 1, 1)
    assert done(api, "POST", path, {}).document == plan
    assert api.request("GET", node_path(key("r"), "/body")).content.decode() == (
        "- b → [[#^topic-1]]\n- a\n\t- c\n\t\t- [[Nut]]\n\t- d ^topic-1\n\t  Deep.\n"
    )
    assert labels(api, key) == "Nutr"
    done(api, "POST", "/v1/undo", {"step": api.get("/v1/undo")["step"]})
    assert outline(api, key) == "rb ra ac cNut ad"


def test_an_imported_map_becomes_a_note(tmp_path):
    """It gets a file, and a repeated import leaves it alone."""
    with devices(tmp_path, "one") as (one,):
        api, vault = one.api, tmp_path / "vault"
        vault.mkdir()
        done(
            api, "POST", "/v1/notes-folders", {"path": str(vault), "new_thoughts": True}
        )
        path = "/v1/import?format=freemind&file=farm.mm"
        done(api, "POST", path, content=FREEMIND.encode())
        recent = "/v1/nodes?order=updated&written=true&subtopics=false"
        (root,) = api.get(recent)["items"]
        made = done(api, "POST", f"/v1/mind-maps/{root['key']}/convert", {}).document
        assert (made["topics"], made["lost_properties"]) == (3, ["icons"])
        done(api, "POST", path, content=FREEMIND.encode())
        assert [each["key"] for each in api.get(recent)["items"]] == [made["key"]]
        wait_until((vault / "Farm.md").exists)
        assert (vault / "Farm.md").read_text() == (
            "- 1\\. Goats \\*2\\* <https://example.org/goats> #animals"
            " → [[#^topic-1|eat]]\n  They climb.\n- Barn\n\t- Hay ^topic-1\n"
        )
