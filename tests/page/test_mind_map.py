"""Mind maps are built and arranged by keyboard, mouse and finger."""

from itertools import pairwise
from pathlib import Path
from xml.etree import ElementTree

from playwright.sync_api import expect

from tests.page.mind_maps import (
    choose,
    expect_tree,
    open_map,
    outline_of,
    paste,
    point_in,
    press,
    stored,
    topic,
)
from tests.support.daemons.browser import NARROW, barriers, keep_picture, signed_in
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


def lines_of(tree):
    return [
        ((len(line) - len(line.lstrip())) // 2, line.strip())
        for line in tree.splitlines()
    ]


def store(api, key, tree):
    """Store an indented list as a map; the keys are `KEY-LABEL`."""
    (_, title), *lines = lines_of(tree)
    assert api.put_node(key, title).status == 201
    path, edits = [key], []
    for depth, label in lines:
        after = path[depth] if depth < len(path) else None
        path[depth:] = [f"{key}-{label}"]
        place = {"parent": path[depth - 1], "after": after}
        edits.append({"op": "add", "key": path[depth], "label": label, **place})
    edit(api, key, *edits)


def edit(api, key, *edits):
    answer = api.request("POST", f"/v1/mind-maps/{key}/edits", {"edits": edits})
    assert answer.status == 200, answer


def test_thirty_topics_by_keyboard(browser, api):
    """Keys pressed without a pause build the tree; its picture is that of the docs."""
    api.put_node("mill", "The old mill")
    with signed_in(browser, api, (1180, 640), color_scheme="dark") as page:
        page.goto(f"http://127.0.0.1:{api.port}/#/thought/mill")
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
        keep_picture(page, "mind-map")
        assert barriers(page) == []
        page.emulate_media(color_scheme="light")
        page.get_by_role("button", name="Outline").press("Enter")
        expect(page.get_by_role("tree", name="Outline: The old mill")).to_be_focused()
        assert outline_of(page) == MILL
        assert barriers(page) == []


def test_keys_arrange_fold_delete_and_undo(browser, api):
    """Each key is one step, and undoing them all restores the tree."""
    store(api, "keys", SMALL)
    with signed_in(browser, api, permissions=CLIPBOARD) as page:
        open_map(page, api, "keys")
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
            expect_tree(page, api, "keys", tree)
            trees.append(tree)

        for tree in reversed(trees[:-1]):
            press(page, "Control+z")
            expect_tree(page, api, "keys", tree)
        press(page, "Control+y", "Control+y")
        expect_tree(page, api, "keys", trees[2])

        press(page, "Control+Enter")
        page.keyboard.type("Of sl")  # before the editor is there
        expect(page.get_by_role("textbox", name="Text", exact=True)).to_be_focused()
        page.keyboard.type("ate.")
        body = node_path("keys-Roof", "/body")
        wait_until(lambda: api.request("GET", body).content == b"Of slate.")
        assert barriers(page) == []
        keep_picture(page, "mind-map-text")
        press(page, "Escape", "Escape", "Control+z")
        expect(page.get_by_role("status")).to_contain_text("?")  # the text came later
        expect(page.get_by_role("tree")).to_be_focused()
        press(page, "Shift+Tab")
        expect(page.get_by_role("tree")).not_to_be_focused()


def drag(page, label, onto, share):
    page.mouse.move(*point_in(page, label))
    page.mouse.down()
    page.mouse.move(*point_in(page, onto, share), steps=4)
    keep_picture(page, f"mind-map-drag-{label}")
    page.mouse.up()


def test_thirty_topics_by_mouse(browser, api):
    """Buttons add topics, and a drag reorders or moves a branch, in both forms."""
    api.put_node("mouse", "The old mill")
    with signed_in(browser, api, (1500, 900)) as page:
        open_map(page, api, "mouse")
        path = ["The old mill"]
        for depth, label in lines_of(MILL)[1:]:
            page.mouse.click(*point_in(page, path[depth - 1]))
            page.get_by_role("button", name="Add child").click()
            page.keyboard.insert_text(label)
            page.mouse.click(40, 160)  # a click elsewhere saves
            path[depth:] = [label]
        expect_tree(page, api, "mouse", MILL)

        drag(page, "Rent", "Our savings", 0.1)
        tree = MILL.replace("    Rent\n", "").replace(
            "    Our s", "    Rent\n    Our s"
        )
        expect_tree(page, api, "mouse", tree)
        drag(page, "Wheel", "Footbridge", 0.5)
        wheel = "    Wheel\n      New bearings\n"
        below = "    Footbridge\n      Wheel\n        New bearings\n"
        tree = tree.replace(wheel, "").replace("    Footbridge\n", below)
        expect_tree(page, api, "mouse", tree)
        drag(page, "Garden", "Wheel", 0.5)
        expect(page.locator(".mind-map-dragged")).to_be_hidden()
        page.mouse.dblclick(*point_in(page, "Quince"))
        page.keyboard.type("Pear\n")
        tree = tree.replace("Quince", "Pear")
        expect_tree(page, api, "mouse", tree)

        page.get_by_role("button", name="Outline").click()
        drag(page, "Beams", "Slate or tiles?", 0.9)
        beams = "    Beams\n      Oak, from 1820\n"
        moved = "tiles?\n      Beams\n        Oak, from 1820\n"
        tree = tree.replace(beams, "").replace("tiles?\n", moved)
        expect_tree(page, api, "mouse", tree)
        page.mouse.click(*point_in(page, "Two offers"), button="right")
        page.get_by_role("menuitem", name="Delete").click()
        expect_tree(page, api, "mouse", tree.replace("      Two offers\n", ""))
        page.get_by_role("status").get_by_role("button", name="Undo").click()
        expect_tree(page, api, "mouse", tree)


def test_a_new_map_is_named_panned_and_zoomed(browser, api):
    """Keys for the palette edit no map, and keys still work after a pan."""
    store(api, "other", SMALL)
    with signed_in(browser, api) as page:
        open_map(page, api, "other")
        held = []
        page.route("**/palette-*.js", lambda route: held.append(route))  # noqa: PLW0108
        press(page, "Control+p")
        page.keyboard.type("new mind\n")
        wait_until(lambda: page.title() and held)
        held[0].continue_()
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
        width = topic(page, "Orchard").bounding_box()["width"]
        press(page, "Control+=")
        assert topic(page, "Orchard").bounding_box()["width"] > 1.2 * width


def test_a_finger_does_the_same(browser, api):
    """A swipe pans, a long press drags, and buttons do the rest."""
    store(api, "finger", SMALL)
    with signed_in(browser, api, NARROW, has_touch=True, is_mobile=True) as page:
        open_map(page, api, "finger")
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
            "finger",
            "Plan\n  Garden\n  Roof\n    Slate\n    Beams\n  Money\n",
        )
        page.touchscreen.tap(*point_in(page, "Money"))
        page.get_by_role("button", name="Add child").tap()
        page.keyboard.type("Rent")
        keep_picture(page, "mind-map-narrow")
        press(page, "Enter")
        choose(page, "topic", "Outdent")
        tree = "Plan\n  Garden\n  Roof\n    Slate\n    Beams\n  Money\n  Rent\n"
        expect_tree(page, api, "finger", tree)
        assert barriers(page) == []

        width = topic(page, "Rent").bounding_box()["width"]
        touch("Start", (100, 200), (300, 200))
        touch("Move", (150, 200), (250, 200))
        touch("End")
        wait_until(lambda: topic(page, "Rent").bounding_box()["width"] < 0.6 * width)

        page.emulate_media(color_scheme="dark")
        page.get_by_role("button", name="Outline").tap()
        drag_finger("Rent", "Slate", 0.5)
        tree = "Plan\n  Garden\n  Roof\n    Slate\n      Rent\n    Beams\n  Money\n"
        expect_tree(page, api, "finger", tree)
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
    api.put_node("paste", "Plan")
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


def test_edits_from_elsewhere_appear_and_lose_nothing_typed(browser, api):
    """A topic whose parent is deleted while it is typed goes below the root."""
    store(api, "live", SMALL)
    with signed_in(browser, api) as page:
        open_map(page, api, "live")
        move = {"op": "move", "key": "live-Garden", "from": "live", "parent": "live"}
        edit(api, "live", {**move, "after": None})
        expect_tree(
            page, api, "live", "Plan\n  Garden\n  Roof\n    Slate\n    Beams\n  Money\n"
        )

        page.mouse.click(*point_in(page, "Slate"))
        press(page, "Tab", *"From Wa")
        edit(api, "live", {"op": "delete", "key": "live-Roof", "from": "live"})
        expect(topic(page, "Roof")).to_be_hidden()
        press(page, *"les", "Enter")
        expect_tree(page, api, "live", "Plan\n  Garden\n  Money\n  From Wales\n")

        press(page, "Tab", *"Half")
        page.go_back()
        wait_until(lambda: stored(api, "live").endswith("Wales\n    Half\n"))


def test_related_notes_and_a_daemon_that_is_away(browser):
    """One key attaches a note, which outlives its branch. Edits wait for the daemon."""
    with scratch_folder() as folder:
        make_home(folder / "home")
        variables = environment(**VARIABLES)
        daemon = Daemon(folder / "home", variables=variables, program=PROGRAM).start()
        api = daemon.api
        try:
            api.put_node("plan", "Plan")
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
