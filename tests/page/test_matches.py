"""What a circle gives back in the web app: matches, topics, the map and saved notes.

One circle lives through these tests, in their order.
"""

from pathlib import Path
from xml.etree import ElementTree

import pytest
from playwright.sync_api import expect

from tests.page.mind_maps import choose, outline_of, press, topic
from tests.support.daemons.browser import (
    NARROW,
    barriers,
    box_of,
    keep_picture,
    open_address,
    signed_in,
    wait_until_idle,
)
from tests.support.daemons.circle import circle_of
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.replicas.replicas import scratch_folder

HOSTILE = "<img src=x onerror=alert(1)> [[Kernel]] #tag"
SWAP = "Paging swap area"
TEXTS = {
    "Kernel": "The kernel shares one machine among programs",
    "Paging": "Pages of memory are mapped to frames by a table",
    "Threads": f"Threads share an address space {HOSTILE}",
    SWAP: f"{'Unused data waits on a disk. ' * 30}That is slow",
}
LOCKS = "A lock lets one thread at a time into a section"
OTHERS_WROTE = "Others wrote about this, too"


@pytest.fixture(scope="module")
def circle():
    """Three persons post four notes each. Ada has two of these, and posts one."""
    aliases = ("ada", "ben", "cleo", "dan")
    with scratch_folder() as folder, circle_of(folder, *aliases) as made:
        for person in (1, 2, 3):
            post(made, person, {k: f"{v} {aliases[person]}" for k, v in TEXTS.items()})
        write(made, 0, "Paging", TEXTS["Paging"])
        post(made, 0, {"Kernel": TEXTS["Kernel"]})
        made.wait_for_one_result()
        wait_until(lambda: count_excerpts(made) == 13)
        yield made


def write(circle, person, title, text):
    api = circle.members[person].api
    assert api.put_node(title, title).status == 201
    api.request("PUT", node_path(title, "/body"), content=text.encode())


def post(circle, person, texts):
    """Post new notes. Paging and Threads are below Kernel, and are linked."""
    items = []
    for title, text in texts.items():
        write(circle, person, title, text)
        items.append({"key": title, "title": title, "excerpt": text, "links": []})
        if title in ("Paging", "Threads"):
            items[-1]["parent"] = {"key": "Kernel"}
        if title == "Threads":
            items[-1]["links"] = [{"key": "Paging"}]
    body = {"items": items, "with_excerpts": True}
    path = f"{circle.route}/note-posts"
    answer = circle.members[person].api.request("POST", path, body)
    assert answer.status == 200, answer


def count_excerpts(circle):
    topics = circle.get(0, "topics")["items"]
    return sum(bool(each["excerpt"]) for one in topics for each in one["posts"])


def lines_of(outline):
    """Siblings of one size have no fixed order."""
    return sorted(outline.splitlines())


def go(page, circle, place):
    open_address(page, f"http://127.0.0.1:{circle.members[0].api.port}/#/{place}")


def test_a_circle_opens_on_what_it_has_for_me(browser, circle):
    """Gaps and unposted notes have excerpts; a topic's votes are folded."""
    with signed_in(browser, circle.members[0].api, NARROW) as page:
        go(page, circle, "circles")
        gaps = page.get_by_role("region", name="Topics you have no note on")
        unposted = page.get_by_role("region", name="Your unposted notes that match")
        expect(unposted.get_by_role("heading", level=3)).to_have_text(["Paging"])
        expect(unposted.get_by_role("listitem")).to_have_count(3)
        expect(gaps.get_by_text(f"{HOSTILE} cleo")).to_be_visible()
        expect(gaps).not_to_contain_text("The kernel")
        assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
        assert barriers(page) == []
        keep_picture(page, "circle-for-you-narrow")
        unposted.get_by_role("button", name="Post…").click()
        expect(page.get_by_role("dialog")).to_contain_text("Paging")
        press(page, "Escape")

        page.get_by_role("link", name="Topics", exact=True).click()
        topics = page.get_by_role("region", name="All topics")
        expect(topics.get_by_role("article").first).to_contain_text("Kernel4 people")
        topics.get_by_role("link", name=SWAP).click()
        expect(page.get_by_role("heading", name=SWAP, level=2)).to_be_focused()
        text = page.locator(".post-text").first
        cut = box_of(text)["height"]
        page.get_by_role("button", name="Read more").first.click()
        expect(page.get_by_role("button", name="Show less")).to_be_focused()
        assert box_of(text)["height"] > cut
        votes = page.get_by_role("button", name="Votes", expanded=False)
        votes.click()
        expect(page.get_by_role("button", name="I agree")).to_be_visible()


def test_without_a_comparison_the_circle_says_why(browser, circle):
    """It shows all topics instead."""
    answer = {"items": [], "total": 0, "next": None}
    with signed_in(browser, circle.members[0].api) as page:
        for route in ("**/topics?gaps=*", "**/matches?*"):
            page.route(route, lambda each: each.fulfill(json=answer))
        for cause, said in (
            ("No model.", "cannot be compared with the posts. No model."),
            (None, "7 texts are left"),
        ):
            answer |= {"cause": cause, "pending": 7}
            go(page, circle, f"circles/{circle.id}/people")
            page.get_by_role("link", name="For you").click()
            expect(page.get_by_role("main")).to_contain_text(said)
            expect(page.get_by_role("article")).to_have_count(len(TEXTS))


def test_a_new_post_appears_beside_the_note_that_i_write(browser, circle):
    """The text and the caret stay; the circle and search have the match, too."""
    write(circle, 0, "Locks", LOCKS)
    with signed_in(browser, circle.members[0].api) as page:
        go(page, circle, "thought/Locks")
        text, matches = page.locator(".cm-content"), page.get_by_label(OTHERS_WROTE)
        text.click()
        press(page, "Control+End")
        page.keyboard.type(" of")
        before = box_of(text)
        expect(matches).to_have_count(0)

        post(circle, 1, {"Locks": f"{LOCKS} of code, says ben"})

        expect(matches).to_contain_text(f"benThe old mill{LOCKS} of code, says ben")
        assert box_of(text) == before
        page.keyboard.type(" mine")
        expect(text).to_have_text(f"{LOCKS} of mine")
        assert barriers(page) == []
        keep_picture(page, "note-matches")
        page.set_viewport_size({"width": NARROW[0], "height": NARROW[1]})
        expect(
            page.locator(".sheet-content").get_by_label(OTHERS_WROTE)
        ).to_be_visible()

        go(page, circle, "circles")
        page.get_by_role("button", name="Post all of them…").click()
        expect(page.get_by_role("button", name="Publish 2 posts")).to_be_visible()
        press(page, "Escape")

        go(page, circle, "say")
        page.get_by_role("textbox", name="Search notes").fill("says ben")
        found = page.get_by_role("region", name="Posts in your circles")
        expect(found.get_by_role("listitem").first).to_contain_text(f"Locks{LOCKS}")


def test_a_person_in_no_circle_loads_and_asks_nothing(browser, mill):
    """Neither for a note nor for a search."""
    with signed_in(browser, mill) as page:
        asked = []
        page.on("request", lambda request: asked.append(request.url))
        open_address(page, f"http://127.0.0.1:{mill.port}/#/thought/roof")
        open_address(page, f"http://127.0.0.1:{mill.port}/#/say")
        page.get_by_role("textbox", name="Search notes").fill("roof")
        expect(page.locator(".say-hit").first).to_be_visible()
        wait_until_idle(page)

        assert any("/v1/search" in each for each in asked)
        assert [each for each in asked if "matches" in each or "posts" in each] == []


def test_the_map_has_the_members_structure(browser, circle):
    """It says who holds a topic, and puts none below a merely similar one."""
    with signed_in(browser, circle.members[0].api, color_scheme="dark") as page:
        go(page, circle, "consensus")
        assert lines_of(outline_of(page)) == lines_of(
            f"The old mill\n  Kernel\n    Paging\n    Threads\n  {SWAP}\n"
        )
        for label, description in {
            "Kernel": "You, ben, cleo, dan",
            "Paging": "You (unposted), ben, cleo, dan, Linked with Threads",
            SWAP: "ben, cleo, dan",
        }.items():
            expect(topic(page, label)).to_have_attribute(
                "aria-description", description
            )
        topic(page, "Threads").click()
        panel = page.get_by_role("complementary", name="Selected topic")
        expect(panel).to_contain_text("3 people put this below “Kernel”.")
        expect(panel).to_contain_text(f"{HOSTILE} dan")
        assert barriers(page) == []
        keep_picture(page, "circle-map")
        panel.get_by_role("button", name="Paging linked by 3 people").click()
        expect(panel).to_contain_text(f"{TEXTS['Paging']} ben")

        with page.expect_download() as download:
            choose(page, "map", "Export as SVG")
        svg = ElementTree.fromstring(Path(download.value.path()).read_bytes())
        assert "Linked by members" in svg.itertext()
        # One is in the map, and one in its legend.
        assert sum("is-mutual" in each.get("class", "") for each in svg.iter()) == 2
        page.get_by_role("button", name="Outline").click()
        expect(page.get_by_role("tree")).to_contain_text("Linked with Threads")


def test_similar_topics_stand_side_by_side(browser, circle):
    """Their branch is no topic, and a topic shows each of its titles."""
    answer = circle.get(0, "map")
    kernel, swap = (each for each in answer["topics"] if each["parent"] is None)
    swap["titles"] = [SWAP, "Swapping"]
    answer["groups"] = [{"label": "Both", "topics": [kernel["key"], swap["key"]]}]
    with signed_in(browser, circle.members[0].api) as page:
        page.route("**/map", lambda each: each.fulfill(json=answer))
        go(page, circle, "consensus")
        assert lines_of(outline_of(page)) == lines_of(
            "The old mill\n  Both\n    Kernel\n      Paging\n      Threads\n"
            f"    {SWAP} · Swapping\n"
        )
        topic(page, "Both").click()
        panel = page.get_by_role("complementary", name="Selected topic")
        expect(panel).to_contain_text("Similar topics")
        expect(panel.locator(".post")).to_have_count(0)


def test_saved_notes_are_offered_later_posts(browser, circle):
    """In the circle and on the note. Its list of posts is shown to no reader."""
    with signed_in(browser, circle.members[0].api) as page:
        go(page, circle, f"circles/{circle.id}/topics")
        entry = page.get_by_role("article").filter(has_text="Threads")
        entry.get_by_role("button", name="Save as a note").click()
        text = page.locator(".cm-content")
        expect(text).to_contain_text("<\u2060img src=x onerror=alert(1)>")
        expect(text).not_to_contain_text("Fractality offers")
        page.get_by_role("button", name="Actions").click()
        page.get_by_role("menuitem", name="Export").click()
        with page.expect_download() as download:
            page.get_by_role("menuitem", name="Save as HTML").click()
        html = Path(download.value.path()).read_text("utf-8")
        assert "address space" in html
        assert "Fractality offers" not in html

        go(page, circle, "consensus")
        page.get_by_role("button", name="Save the map as a note").click()
        expect(text).to_contain_text(TEXTS["Kernel"])
        post(circle, 2, {"threads": "Each has a stack of its own"})
        page.get_by_role("button", name="Add 1 later post").click()
        expect(page.get_by_role("region", name="New in The old mill")).to_be_hidden()
        page.get_by_role("button", name="Mind map view").click()
        expect(page.get_by_role("treeitem")).to_have_count(1 + len(TEXTS))

        go(page, circle, f"circles/{circle.id}/topics")
        entry.get_by_role("button", name="Add 1 later post").click()
        expect(entry.get_by_role("button", name="later post")).to_be_hidden()
        entry.get_by_role("link", name="Open the saved note").click()
        expect(text).to_contain_text("Each has a stack of its own")
