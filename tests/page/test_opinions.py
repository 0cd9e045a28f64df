"""A circle on the page: all that was told, a round, facets, and the report.

One circle lives through these tests, in their order.
"""

import json
from pathlib import Path

import pytest
from playwright.sync_api import expect

from consensus.opinions.facets import LARGE_FROM
from consensus.rule.parameters import Preset
from consensus.verify import verify
from tests.page.mind_maps import outline_of, press, topic
from tests.support.daemons.browser import (
    EVENTS_WERE_LOST,
    NARROW,
    WIDE,
    barriers,
    keep_picture,
    open_address,
    signed_in,
    wait_until_idle,
)
from tests.support.daemons.circle import circle_of
from tests.support.daemons.daemons import wait_until
from tests.support.replicas.replicas import scratch_folder

GOLDEN = Path(__file__).parents[1] / "vectors" / "opinions.json"
HOSTILE = "<img src=x onerror=alert(1)> is no roof"
BUS = "The bus should stop here every hour"
MILL = "The old mill should become a place for all"


@pytest.fixture(scope="module")
def circle():
    """Two persons answer a question nearly alike, and tell two other thoughts."""
    with scratch_folder() as folder, circle_of(folder, "ada", "ben", "cleo") as found:
        asked = {"question": "What does the town need?", "description": ""}
        found.members[0].api.request("PUT", f"{found.route}/question", asked)
        for person, (mill, other) in enumerate(
            (("", BUS), (" of us", HOSTILE)), start=1
        ):
            found.publish(person, "mill", MILL + mill)
            found.publish(person, "other", other)
        wait_until(lambda: len(found.texts(0)) == 4)
        yield found


def go(page, circle, part):
    """Open a part of the circle."""
    open_address(
        page,
        f"http://127.0.0.1:{circle.members[0].api.port}/#/circles/{circle.id}/{part}",
    )


def test_an_author_is_asked_about_the_label(browser, circle):
    """Nothing is voted for them."""
    api = circle.members[0].api
    assert api.put_node("mill", MILL.replace("should", "should never")).status == 201
    with signed_in(browser, api) as page:
        go(page, circle, "told")
        page.get_by_role("button", name="should never").click()
        page.get_by_role("button", name="Publish post").click()
        question = page.get_by_role("dialog", name="Others posted something similar")
        expect(question.get_by_role("blockquote")).to_have_text(MILL)
        with page.expect_response("**/note-posts?key=mill"):
            page.evaluate(EVENTS_WERE_LOST)  # the app then reads everything again
        wait_until_idle(page)
        expect(question).to_be_visible()
        assert circle.get(0)["counts"]["votes"] == 0
        keep_picture(page, "opinions-ask")

        question.get_by_role("button", name="I disagree").click()

        expect(question).to_be_hidden()
        (node,) = circle.get(0, "consensus")["items"]
        assert (node["affirm"], node["dissent"], node["vote"]) == (0, 1, "dissent")


def test_all_that_was_told_can_be_found_and_voted_on(browser, circle):
    """The votes of others show at once; a second press takes a vote back."""
    with signed_in(browser, circle.members[0].api) as page:
        go(page, circle, "all")
        rows = page.get_by_role("main").get_by_role("listitem")
        expect(rows).to_have_count(5)
        expect(rows.filter(has_text=HOSTILE)).to_be_visible()
        page.get_by_role("searchbox", name="Search posts").fill("HOUR bus")
        expect(rows).to_have_count(1)

        rows.get_by_role("button", name="Pass").click()
        expect(rows).to_contain_text("0 for, 0 against, 1 passed.")
        (bus,) = circle.get(1, "contributions", q="bus")["items"]
        vote = {"contribution": bus["id"], "vote": "affirm"}
        circle.members[1].api.request("POST", f"{circle.route}/votes", vote)
        expect(rows).to_contain_text("1 for, 0 against, 1 passed.")
        rows.get_by_role("button", name="Pass", pressed=True).click()
        expect(rows).to_contain_text("1 for, 0 against, 0 passed.")


def test_a_round_shows_one_text_after_another(browser, circle):
    """A slip can be taken back."""
    with signed_in(browser, circle.members[0].api) as page:
        go(page, circle, "round")
        shown = page.get_by_role("blockquote")
        expect(shown).to_have_text(BUS)
        page.get_by_role("button", name="I disagree").click()
        expect(shown).not_to_have_text(BUS)
        page.get_by_role("button", name="Undo last vote").click()
        expect(shown).to_have_text(BUS)

        for left in (4, 3, 2, 1):
            expect(page.get_by_text(f"{left} left")).to_be_visible()
            page.get_by_role("button", name="I agree").click()

        expect(shown).to_have_text("There is nothing left to vote on.")
        assert circle.get(0, "round")["left"] == 0


@pytest.mark.parametrize(
    ("size", "scheme"),
    [pytest.param(WIDE, "dark", marks=pytest.mark.variant), (NARROW, "light")],
)
def test_the_report_fits_and_has_no_barriers(browser, circle, size, scheme):
    """As do the list and the round."""
    for member in circle.members[1:]:
        for each in member.api.get(f"{circle.route}/round")["items"]:
            vote = {"contribution": each["id"], "vote": "affirm"}
            member.api.request("POST", f"{circle.route}/votes", vote)
    with signed_in(browser, circle.members[0].api, size, color_scheme=scheme) as page:
        for part, seen in (
            ("all", "2 for, 1 against, 0 passed."),
            ("round", "See the results"),
            (
                "report",
                "3 members cast 15 votes.",
            ),
        ):
            go(page, circle, part)
            expect(page.get_by_role("main")).to_contain_text(seen)
            assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
            assert barriers(page) == []
            keep_picture(page, f"opinions-{part}-{scheme}")


def test_sides_and_facets_are_shown(browser, circle):
    """Three people have none, so the answers are those of the golden case."""
    lines = [json.dumps(e).encode() for e in json.loads(GOLDEN.read_text())["lines"]]
    report = verify(lines, Preset.STRICT, with_report=True, method=2)["report"]
    (node,) = circle.get(0, "consensus")["items"]
    detail = circle.get(0, f"consensus/{node['key']}")
    ids = [each["id"] for each in detail["members"]]
    facets = report["topics"][0]["facets"]
    detail["facets"] = [{**each, "vote": None, "members": ids} for each in facets]
    with signed_in(browser, circle.members[0].api) as page:
        page.route("**/report", lambda route: route.fulfill(json=report))
        page.route(f"**/consensus/{node['key']}", lambda x: x.fulfill(json=detail))
        for part, seen in (
            ("report", "What sets leaning B apart (10 people)"),
            (node["key"], "12 people posted about it. On this post:"),
        ):
            go(page, circle, part)
            expect(page.get_by_role("main")).to_contain_text(seen)
            assert barriers(page) == []
            page.get_by_text(seen).first.scroll_into_view_if_needed()
            keep_picture(page, f"opinions-large-{len(part)}")


def test_the_consensus_opens_as_a_mind_map(browser, circle):
    """Each text is below its topic or facet, with its own votes. Keys edit nothing."""
    (node,) = circle.get(0, "consensus")["items"]
    texts = circle.get(0, "contributions", mine="false")["items"]
    with signed_in(browser, circle.members[0].api, color_scheme="dark") as page:
        go(page, circle, "")
        expect(page.get_by_role("button", name="I agree")).to_be_visible()
        page.get_by_role("link", name="Mind map").click()
        expect(page.get_by_role("tree")).to_be_focused()
        press(page, "ArrowRight", "Delete", "x", "Tab")
        page.get_by_role("button", name="Outline").click()
        items = page.locator("[role=treeitem][aria-level='3']")
        expect(items).to_have_count(len(texts))
        for each in texts:
            votes = "{affirm} for, {dissent} against, {passed} passed. (Members)"
            author = "You" if each["mine"] else each["alias"]
            label = author if each["text"] == node["label"] else each["text"]
            item = items.and_(topic(page, label))
            expect(item).to_have_attribute(
                "aria-description", votes.format(**each["votes"])
            )
        assert f"  Posts without a topic\n    {BUS}" in outline_of(page).replace(
            f"    {HOSTILE}\n", ""
        )
        page.get_by_role("button", name="Outline").click()

        # Three people have no facets, so the answers are those of the golden case.
        detail = circle.get(0, f"consensus/{node['key']}")
        facet = json.loads(GOLDEN.read_text())["report"]["topics"][0]["facets"][0]
        member = detail["members"][0]
        detail["facets"] = [{**facet, "vote": None, "members": [member["id"]]}]
        large = {"items": [{**node, "member_count": LARGE_FROM}], "next": None}
        page.route("**/consensus?*", lambda route: route.fulfill(json=large))
        page.route(f"**/consensus/{node['key']}", lambda x: x.fulfill(json=detail))
        page.reload()
        expect(page.locator("[role=treeitem][aria-level='4']")).to_have_count(1)
        assert f"    {facet['label']['text']}\n      {member['text']}\n" in outline_of(
            page
        )
        assert barriers(page) == []
        keep_picture(page, "mind-map-consensus")
