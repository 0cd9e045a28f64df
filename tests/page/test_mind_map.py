"""Both kinds of mind map are built and arranged by keyboard, mouse and finger."""

import re
from itertools import pairwise
from pathlib import Path
from xml.etree import ElementTree

import pytest
from playwright.sync_api import expect

from tests.page.mind_maps import (
    choose,
    edit,
    expect_tree,
    lines_of,
    open_map,
    outline_of,
    paste,
    point_in,
    press,
    store,
    stored,
    topic,
)
from tests.page.writing import body_of, expect_body
from tests.support.daemons.browser import (
    NARROW,
    barriers,
    box_of,
    keep_picture,
    open_address,
    signed_in,
)
from tests.support.daemons.daemons import (
    Daemon,
    environment,
    make_home,
    node_path,
    wait_until,
)
from tests.support.daemons.stand_in_program import PROGRAM, VARIABLES
from tests.support.replicas.replicas import scratch_folder

MILL = """\
The old mill
  Building
    Roof
      Slate or tiles?
      Two offers
    Beams
      Oak, from 1820
    Wheel
      New bearings
  Money
    Our savings
    Grant for old walls
      Apply by March
    Rent
  People
    Roofers
    The town
    Neighbours
  Ground floor
    A bakery
      Brick oven
      Opening hours
    A workshop
  Garden
    Quince
    Footbridge
  This year
    Close the roof
    Clear the stream
    Summer party
"""
SMALL = "Plan\n  Roof\n    Slate\n    Beams\n  Money\n  Garden\n"
CLIPBOARD = ["clipboard-read", "clipboard-write"]
_SVG = "{http://www.w3.org/2000/svg}"


@pytest.fixture(params=["nodes", "note"])
def kind(request):
    return request.param


@pytest.fixture
def key(request):
    return re.sub(r"\W", "-", request.node.name)[-24:]


def test_thirty_topics_by_keyboard(browser, api):
    """Keys pressed without a pause build the tree; its picture is that of the docs."""
    store(api, "mill", "The old mill")
    with signed_in(browser, api, (1180, 640), color_scheme="dark") as page:
        open_address(page, f"http://127.0.0.1:{api.port}/#/thought/mill")
        expect(page.get_by_role("textbox", name="Text")).to_be_visible()
        scripts = page.evaluate("performance.getEntriesByType('resource')")
        assert not [each for each in scripts if "/mind_map" in each["name"]]
        press(page, "Control+p")
        page.keyboard.type("as mind map\n")
        expect(page.get_by_role("tree", name="Mind map: The old mill")).to_be_focused()

        for (before, _), (depth, label) in pairwise(lines_of(MILL)):
            for _ in range(before - depth):
                is_left = page.locator(
                    "[aria-selected=true] > [data-side=left]"
                ).count()
                press(page, "ArrowRight" if is_left else "ArrowLeft")
            press(page, "Tab" if depth > before else "Enter")
            page.keyboard.type(f"{label}\n")
        expect_tree(page, api, "mill", MILL)

        keys = {
            each["label"]: each["key"]
            for each in api.get("/v1/mind-maps/mill")["topics"]
        }
        api.put_edge(
            keys["Clear the stream"],
            keys["Footbridge"],
            type="related",
            metadata={"label": "from there"},
        )
        for label, energy in (("Roof", 20), ("Close the roof", 12), ("A bakery", 6)):
            api.request("POST", node_path(keys[label], "/pulse"), {"energy": energy})
        api.request(
            "PUT", node_path(keys["Two offers"], "/body"), content=b"Both in May."
        )
        expect(topic(page, "Two offers")).to_have_attribute(
            "aria-description", "has text"
        )
        expect(page.get_by_text("from there")).to_be_visible()
        lights = [
            float(topic(page, each).locator(".mind-map-light").get_attribute("r"))
            for each in ("Roof", "A bakery", "Quince")
        ]
        assert lights[0] > lights[1] > lights[2]

        page.reload()  # the address has no word of the map, yet finds it
        expect(page.get_by_role("tree")).to_be_focused()
        assert "mill" not in page.url
        press(page, "ArrowRight")
        keep_picture(page, "mind-map-nodes")
        assert barriers(page) == []
        page.emulate_media(color_scheme="light")
        page.get_by_role("button", name="Outline").press("Enter")
        expect(page.get_by_role("tree", name="Outline: The old mill")).to_be_focused()
        assert outline_of(page) == MILL
        assert barriers(page) == []


def test_keys_arrange_fold_delete_and_undo(browser, api, kind, key):
    """Each key is one step, and undoing them all restores the tree."""
    store(api, key, SMALL, kind)
    with signed_in(browser, api, permissions=CLIPBOARD) as page:
        open_map(page, api, key)
        press(page, "ArrowRight", "ArrowUp", "ArrowUp", "Space")
        expect(topic(page, "Roof")).to_have_attribute("aria-expanded", "false")
        expect(topic(page, "Slate")).to_be_hidden()
        press(page, "ArrowRight")
        trees = [SMALL]
        for keys, tree in (
            (
                ["Control+ArrowDown"],
                "Plan\n  Money\n  Roof\n    Slate\n    Beams\n  Garden\n",
            ),
            (
                ["Control+ArrowRight"],
                "Plan\n  Money\n    Roof\n      Slate\n      Beams\n  Garden\n",
            ),
            (
                ["Control+x", "End", "Control+v"],
                "Plan\n  Money\n  Garden\n    Roof\n      Slate\n      Beams\n",
            ),
            (
                [*"Top", "Enter"],
                "Plan\n  Money\n  Garden\n    Top\n      Slate\n      Beams\n",
            ),
            (
                ["Tab", "x", "Escape", "Shift+Enter", "Enter", "Delete"],
                "Plan\n  Money\n  Garden\n",
            ),
            (["Shift+Enter", *"Wall", "Enter"], "Plan\n  Money\n  Wall\n  Garden\n"),
        ):
            press(page, *keys)
            expect_tree(page, api, key, tree)
            trees.append(tree)

        for tree in reversed(trees[:-1]):
            press(page, "Control+z")
            expect_tree(page, api, key, tree)
        press(page, "Control+y", "Control+y")
        expect_tree(page, api, key, trees[2])

        press(page, "Control+Enter")
        page.keyboard.type("Of sl")  # before the editor is there
        expect(page.get_by_role("textbox", name="Text", exact=True)).to_be_focused()
        page.keyboard.type("ate.")
        if kind == "nodes":
            wait_until(lambda: body_of(api, f"{key}-Roof") == "Of slate.")
        else:
            roof = "  - Roof\n    Of slate.\n    - Slate\n    - Beams\n"
            expect_body(api, key, f"- Money\n{roof}- Garden\n")
        assert barriers(page) == []
        keep_picture(page, f"mind-map-text-{kind}")
        press(page, "Escape", "Escape")
        expect(page.get_by_role("tree")).to_be_focused()
        press(page, "Shift+Tab")
        expect(page.get_by_role("tree")).not_to_be_focused()


def drag(page, label, onto, share):
    page.mouse.move(*point_in(page, label))
    page.mouse.down()
    page.mouse.move(*point_in(page, onto, share), steps=4)
    keep_picture(page, f"mind-map-drag-{label}")
    page.mouse.up()


def test_thirty_topics_by_mouse(browser, api, kind, key):
    """Buttons add topics, and a drag reorders or moves a branch, in both forms."""
    store(api, key, "The old mill", kind)
    with signed_in(browser, api, (1500, 900)) as page:
        open_map(page, api, key)
        path = ["The old mill"]
        for depth, label in lines_of(MILL)[1:]:
            page.mouse.click(*point_in(page, path[depth - 1]))
            page.get_by_role("button", name="Add child").click()
            page.keyboard.insert_text(label)
            page.mouse.click(40, 160)  # a click elsewhere saves
            path[depth:] = [label]
        expect_tree(page, api, key, MILL)

        drag(page, "Rent", "Our savings", 0.1)
        tree = MILL.replace("    Rent\n", "").replace(
            "    Our s", "    Rent\n    Our s"
        )
        expect_tree(page, api, key, tree)
        drag(page, "Wheel", "Footbridge", 0.5)
        wheel = "    Wheel\n      New bearings\n"
        below = "    Footbridge\n      Wheel\n        New bearings\n"
        tree = tree.replace(wheel, "").replace("    Footbridge\n", below)
        expect_tree(page, api, key, tree)
        drag(page, "Garden", "Wheel", 0.5)
        expect(page.locator(".mind-map-dragged")).to_be_hidden()
        page.mouse.dblclick(*point_in(page, "Quince"))
        page.keyboard.type("Pear\n")
        tree = tree.replace("Quince", "Pear")
        expect_tree(page, api, key, tree)

        page.get_by_role("button", name="Outline").click()
        drag(page, "Beams", "Slate or tiles?", 0.9)
        beams = "    Beams\n      Oak, from 1820\n"
        moved = "tiles?\n      Beams\n        Oak, from 1820\n"
        tree = tree.replace(beams, "").replace("tiles?\n", moved)
        expect_tree(page, api, key, tree)
        page.mouse.click(*point_in(page, "Two offers"), button="right")
        page.get_by_role("menuitem", name="Delete").click()
        expect_tree(page, api, key, tree.replace("      Two offers\n", ""))
        page.get_by_role("status").get_by_role("button", name="Undo").click()
        expect_tree(page, api, key, tree)


def test_a_new_map_is_named_panned_and_zoomed(browser, api):
    """Keys for the palette edit no map, and keys still work after a pan."""
    store(api, "other", SMALL)
    with signed_in(browser, api) as page:
        open_map(page, api, "other")
        press(page, "Control+p")
        page.keyboard.type("new mind\n")
        expect(page.get_by_role("tree", name="Central topic")).to_be_focused()
        assert stored(api, "other") == SMALL
        page.keyboard.type("Orchard\n")
        expect(page).to_have_title("Orchard · Fractality")

        x, y = point_in(page, "Orchard")
        page.mouse.move(340, 160)
        page.mouse.down()
        page.mouse.move(390, 190, steps=3)
        page.mouse.up()
        assert point_in(page, "Orchard") == (x + 50, y + 30)
        width = box_of(topic(page, "Orchard"))["width"]
        press(page, "Control+=")
        assert box_of(topic(page, "Orchard"))["width"] > 1.2 * width


def test_a_finger_does_the_same(browser, api, kind, key):
    """A swipe pans, a long press drags, and buttons do the rest."""
    store(api, key, SMALL, kind)
    with signed_in(browser, api, NARROW, has_touch=True, is_mobile=True) as page:
        open_map(page, api, key)
        session = page.context.new_cdp_session(page)

        def touch(kind, *points):
            fingers = [{"x": x, "y": y} for x, y in points]
            session.send(
                "Input.dispatchTouchEvent",
                {"type": f"touch{kind}", "touchPoints": fingers},
            )

        def drag_finger(label, onto, share):
            touch("Start", point_in(page, label))
            expect(page.locator(".mind-map-dragged")).to_be_visible()
            touch("Move", point_in(page, onto, share))
            expect(page.locator(".mind-map-drop")).to_be_visible()
            touch("End")

        drag_finger("Garden", "Roof", 0.1)
        expect_tree(
            page,
            api,
            key,
            "Plan\n  Garden\n  Roof\n    Slate\n    Beams\n  Money\n",
        )
        page.touchscreen.tap(*point_in(page, "Money"))
        page.get_by_role("button", name="Add child").tap()
        page.keyboard.type("Rent")
        keep_picture(page, "mind-map-narrow")
        press(page, "Enter")
        choose(page, "topic", "Outdent")
        tree = "Plan\n  Garden\n  Roof\n    Slate\n    Beams\n  Money\n  Rent\n"
        expect_tree(page, api, key, tree)
        assert barriers(page) == []

        width = box_of(topic(page, "Rent"))["width"]
        touch("Start", (100, 200), (300, 200))
        touch("Move", (150, 200), (250, 200))
        touch("End")
        wait_until(lambda: box_of(topic(page, "Rent"))["width"] < 0.6 * width)

        page.emulate_media(color_scheme="dark")
        page.get_by_role("button", name="Outline").tap()
        drag_finger("Rent", "Slate", 0.5)
        tree = "Plan\n  Garden\n  Roof\n    Slate\n      Rent\n    Beams\n  Money\n"
        expect_tree(page, api, key, tree)
        page.get_by_role("button", name="Text", exact=True).tap()
        expect(page.get_by_role("textbox", name="Text")).to_be_visible()
        assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
        assert barriers(page) == []
        keep_picture(page, "mind-map-outline-narrow")


def exported(page, name):
    with page.expect_download() as download:
        choose(page, "map", f"Export as {name}")
    return Path(download.value.path()).read_bytes()


def test_a_pasted_list_is_a_branch_and_stays_text_in_exports(browser, api):
    """Markup in a label is drawn and exported as text; folded topics are exported."""
    store(api, "paste", "Plan")
    labels = ["<script>alert(1)</script>", 'a & b ]]> "c"', "שלום עולם!", "屋根の修理"]
    tree = "Plan\n  {}\n    {}\n      {}\n    {}\n".format(*labels)
    with signed_in(browser, api, permissions=CLIPBOARD) as page:
        open_map(page, api, "paste")
        paste(page, "- {}\r\n\t- {}\r\n\t\t- {}\r\n\r\n\t- {}".format(*labels))
        expect_tree(page, api, "paste", tree)
        keep_picture(page, "mind-map-scripts")
        paste(page, "line\n" * 10_001)
        expect(page.get_by_text("at most 10,000 lines")).to_be_visible()
        press(page, "Home", "Tab")
        paste(page, "Garden\n  Quince")
        press(page, "Enter")
        expect_tree(page, api, "paste", f"{tree}  Garden\n    Quince\n")
        press(page, "Control+z")
        expect_tree(page, api, "paste", tree)

        api.put_node("bell", "ring\x07")
        api.put_edge("paste", "bell")
        expect(page.get_by_role("treeitem")).to_have_count(6)
        choose(page, "map", "Fold all")
        expect(page.get_by_role("treeitem")).to_have_count(3)
        svg = ElementTree.fromstring(exported(page, "SVG"))
        assert [each.text for each in svg.iter(f"{_SVG}text")] == [
            "Plan",
            *labels,
            "ring",
        ]
        tags = {each.tag.removeprefix(_SVG) for each in svg.iter()}
        assert tags <= {"svg", "title", "style", "rect", "g", "path", "circle", "text"}
        for name in ("OPML", "Markdown"):
            query = {"format": name.lower()}
            answer = api.request("GET", "/v1/mind-maps/paste/export", query=query)
            assert exported(page, name) == answer.content


def test_edits_from_elsewhere_appear_and_lose_nothing_typed(browser, api, kind, key):
    """A topic whose parent is deleted while it is typed goes below the root."""

    def elsewhere(change, tree):
        edit(api, key, change) if kind == "nodes" else store(api, key, tree, kind)

    store(api, key, SMALL, kind)
    with signed_in(browser, api) as page:
        open_map(page, api, key)
        move = {"op": "move", "key": f"{key}-Garden", "from": key, "parent": key}
        tree = "Plan\n  Garden\n  Roof\n    Slate\n    Beams\n  Money\n"
        page.mouse.click(*point_in(page, "Slate"))
        elsewhere({**move, "after": None}, tree)
        expect_tree(page, api, key, tree)
        expect(topic(page, "Slate")).to_have_attribute("aria-selected", "true")

        press(page, "Tab", *"From Wa")
        deletion = {"op": "delete", "key": f"{key}-Roof", "from": key}
        elsewhere(deletion, "Plan\n  Garden\n  Money\n")
        expect(topic(page, "Roof")).to_be_hidden()
        press(page, *"les", "Enter")
        expect_tree(page, api, key, "Plan\n  Garden\n  Money\n  From Wales\n")

        press(page, "Tab", *"Half")
        page.go_back()
        wait_until(lambda: stored(api, key).endswith("Wales\n    Half\n"))


def test_related_notes_and_a_daemon_that_is_away(browser, kind):
    """One key attaches a note, which outlives its branch. Edits wait for the daemon."""
    with scratch_folder() as folder:
        make_home(folder / "home")
        variables = environment(**VARIABLES)
        daemon = Daemon(folder / "home", variables=variables, program=PROGRAM).start()
        api = daemon.api
        try:
            store(api, "plan", "Plan", kind)
            api.put_node("windows", "Who pays for the new windows?")
            api.put_node("door", "Who pays for the new door?")
            api.put_node("trout", "The trout are late")
            with signed_in(browser, api, color_scheme="dark") as page:
                open_map(page, api, "plan")
                page.keyboard.type("\nWho pays for the new roof?\n")
                offered = page.get_by_role(
                    "region", name="Attach a related note"
                ).get_by_role("button")
                expect(offered).to_have_count(2)
                first = offered.first.locator("[dir]").inner_text()
                keep_picture(page, "mind-map-related")
                assert barriers(page) == []
                press(page, "Alt+1")
                expect_tree(
                    page,
                    api,
                    "plan",
                    f"Plan\n  Who pays for the new roof?\n    {first}\n",
                )
                expect(offered).to_have_count(1)
                press(page, "Delete")
                expect_tree(page, api, "plan", "Plan\n")
                assert api.get("/v1/nodes/windows")
                assert api.get("/v1/nodes/door")

                daemon.stop()
                press(page, "Enter", *"Roof", "Tab", *"Slate", "Enter")
                expect(page.get_by_role("alert")).to_be_visible()
                api = daemon.start("--port", str(api.port)).api
                expect_tree(page, api, "plan", "Plan\n  Roof\n    Slate\n")
                expect(page.get_by_role("alert")).to_be_hidden()
        finally:
            daemon.kill()


def test_several_topics_are_moved_copied_and_deleted(browser, api, kind, key):
    """A copy has their texts, and a save of another note does not get in undo's way."""
    store(api, key, SMALL, kind)
    with signed_in(browser, api, permissions=CLIPBOARD) as page:
        open_map(page, api, key)
        page.mouse.click(*point_in(page, "Slate"))
        press(page, "Control+Enter")
        expect(page.get_by_role("textbox", name="Text", exact=True)).to_be_focused()
        page.keyboard.insert_text("From Wales.")
        expect(topic(page, "Slate")).to_have_attribute("aria-description", "has text")
        press(page, "Escape", "Escape", "Shift+ArrowDown", "Control+ArrowLeft")
        flat = "Plan\n  Roof\n  Slate\n  Beams\n  Money\n  Garden\n"
        expect_tree(page, api, key, flat)

        press(page, "Control+c", "End", "Control+v")
        pasted = f"{flat}    Slate\n    Beams\n"
        expect_tree(page, api, key, pasted)
        expect(page.locator("[aria-description='has text']")).to_have_count(2)
        copied = "- Slate\n  > From Wales.\n- Beams\n"
        wait_until(lambda: page.evaluate("navigator.clipboard.readText()") == copied)

        topic(page, "Roof").click()
        topic(page, "Garden").click(modifiers=["Control"])
        press(page, "Delete")
        expect_tree(page, api, key, "Plan\n  Slate\n  Beams\n  Money\n")
        api.put_node(f"beside-{key}", "Saved meanwhile")
        for tree in (pasted, flat, SMALL):
            press(page, "Control+z")
            expect_tree(page, api, key, tree)
        assert api.get(f"/v1/nodes/beside-{key}")


def test_cross_links_colours_and_folds_last(browser, api, kind, key):
    """The map reopens as one. It is exported as a PNG, and deleted whole."""
    store(api, key, SMALL, kind)
    with signed_in(browser, api) as page:
        open_map(page, api, key)
        topic(page, "Money").click()
        press(page, "Alt+l")
        topic(page, "Garden").click()
        page.keyboard.type("Meadow\n")
        expect_tree(page, api, key, SMALL.replace("Garden", "Meadow"))
        topic(page, "Roof").click()
        press(page, "Space")

        open_address(page, f"http://127.0.0.1:{api.port}/#/home")
        page.reload()
        recent = page.locator(".home-recent")
        expect(recent).to_contain_text("Plan")
        expect(recent).not_to_contain_text("Meadow")
        recent.get_by_text("Plan").first.click()
        expect(topic(page, "Roof")).to_have_attribute("aria-expanded", "false")
        expect(page.locator(".mind-map-link")).to_have_count(1)
        assert "Roof" not in page.evaluate("JSON.stringify(localStorage)")
        colours = "lines => lines.map((line) => getComputedStyle(line).stroke)"
        assert len({*page.locator(".mind-map-branches").evaluate_all(colours)}) == 3
        assert exported(page, "PNG").startswith(b"\x89PNG")

        topic(page, "Money").click()
        press(page, "Control+Enter")
        expect(page.get_by_role("textbox", name="Text", exact=True)).to_be_focused()
        links = page.get_by_role("region", name="Cross links")
        assert box_of(links.get_by_text("Meadow"))["height"] < 30
        keep_picture(page, f"mind-map-links-{kind}")
        assert barriers(page) == []
        links.get_by_role("button", name="Remove").click()
        expect(page.locator(".mind-map-link")).to_have_count(0)
        wait_until(lambda: not api.get(f"/v1/mind-maps/{key}")["links"])
        wait_until(lambda: "→" not in body_of(api, key))

        choose(page, "map", "Delete the map")
        wait_until(lambda: not api.get(f"/v1/nodes?prefix={key}")["items"])
        page.get_by_role("status").get_by_role("button", name="Undo").click()
        expect(topic(page, "Meadow")).to_be_visible()
