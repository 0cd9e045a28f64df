"""A person finds notes by keys alone, and never makes a twin by mistake."""

import json

import pytest
from playwright.sync_api import Browser, Locator, Page, Route, expect

from tests.page.formatted import import_vault
from tests.support.daemons.browser import NARROW, barriers, keep_picture, signed_in
from tests.support.daemons.daemons import Api, node_path, wait_until
from tests.support.daemons.pdfs import pdf


@pytest.fixture(scope="module")
def orchard(api: Api) -> Api:
    """Fill the graph with more notes about apples than one page has."""
    api.put_node("harvest", "Apple harvest")
    api.put_node("tag:cider", "#cider", type="tag")
    for number in range(40):
        api.put_node(f"row-{number}", f"Row {number}")
        text = f"| Tree | Fruit |\n|---|---|\n| {number} | a **red** apple |"
        api.request("PUT", node_path(f"row-{number}", "/body"), content=text.encode())
    api.put_edge("row-7", "tag:cider", type="tagged")
    return api


def find(page: Page, words: str) -> Locator:
    """Type into the field, and return the region of the hits."""
    page.keyboard.press("/")
    expect(page.locator(".say textarea")).to_be_focused()
    page.keyboard.type(words)
    return page.locator(f".say [data-words={json.dumps(words, ensure_ascii=False)}]")


def count_of(api: Api, label: str) -> int:
    """Return how many thoughts have a label."""
    return sum(e["label"] == label for e in api.get("/v1/nodes", limit=500)["items"])


def test_arrows_choose_and_enter_opens(browser: Browser, orchard: Api) -> None:
    """The title comes first; a hit in a text opens at its words."""
    with signed_in(browser, orchard, color_scheme="dark") as page:
        hits = find(page, "apple").get_by_role("link")
        expect(hits.first).to_have_text("Apple harvest")
        expect(hits.first).to_have_attribute("aria-current", "true")
        expect(hits.nth(2)).to_contain_text("38 · a red apple")
        expect(hits.nth(2).locator("mark")).to_have_text("apple")
        for key in ("ArrowDown", "ArrowDown", "ArrowDown", "ArrowUp"):
            page.keyboard.press(key)
        expect(hits.nth(2)).to_have_attribute("aria-current", "true")
        keep_picture(page, "find-dark")
        assert barriers(page) == []

        page.keyboard.press("Enter")

        expect(page.locator(".sheet h1")).to_have_text("Row 38")
        assert page.evaluate("history.state") == ["thought", "row-38", ":3:apple"]


def test_enter_waits_for_the_hits(browser: Browser, orchard: Api) -> None:
    """Who is faster than the daemon opens the note all the same."""
    with signed_in(browser, orchard) as page:
        held: list[Route] = []
        page.keyboard.press("/")
        page.route("**/v1/search?*", held.append)
        with page.expect_request("**/v1/search?*"):
            page.locator(".say textarea").fill("Apple harvest")
        page.keyboard.press("Enter")
        wait_until(lambda: page.evaluate("1") and held)
        held[0].continue_()

        expect(page.locator(".sheet h1")).to_have_text("Apple harvest")
        assert count_of(orchard, "Apple harvest") == 1


def test_a_twin_is_made_only_knowingly(browser: Browser, orchard: Api) -> None:
    """The key for a new thought first shows that the name is taken."""
    with signed_in(browser, orchard) as page:
        find(page, "Row 3")
        page.keyboard.press("Control+Enter")
        second = page.get_by_role("button", name="Create another note")
        expect(second).to_have_attribute("aria-current", "true")
        assert count_of(orchard, "Row 3") == 1

        page.keyboard.press("Enter")

        expect(page.locator(".sheet h1")).to_have_text("Row 3")
        assert count_of(orchard, "Row 3") == 2
        expect(page.get_by_role("textbox", name="Text")).to_be_focused()


def test_all_hits_are_seen_and_filtered(browser: Browser, orchard: Api) -> None:
    """More is asked for before the first page is there. Back leads to the same hits."""
    with signed_in(browser, orchard, NARROW, color_scheme="light") as page:
        found = find(page, "red apple")
        held: list[Route] = []
        page.route("**/v1/search?*limit=30&syntax=operators", held.append)
        found.get_by_role("button", name="Show all results").click()
        found.get_by_role("button", name="Show more results").click()
        wait_until(lambda: page.evaluate("1") and held)
        held[0].continue_()
        expect(found.get_by_role("link")).to_have_count(41)
        page.get_by_label("Changed").select_option("in the last week")
        page.get_by_label("Tag").fill("cider")
        expect(found.get_by_role("link")).to_have_count(1)
        keep_picture(page, "find-all-light")
        assert barriers(page) == []

        found.get_by_role("link", name="Row 7").click()
        expect(page.locator(".sheet h1")).to_have_text("Row 7")
        page.go_back()

        expect(page.get_by_label("Tag")).to_have_value("cider")
        expect(found.get_by_role("link")).to_have_count(1)
        assert "apple" not in page.url


def test_words_wait_while_the_daemon_is_away(browser: Browser, orchard: Api) -> None:
    """The page says that they are not saved, and has them also after Escape."""
    with signed_in(browser, orchard) as page:
        expect(find(page, "Row")).to_be_visible()
        page.route("**/v1/**", lambda route: route.abort())
        page.keyboard.type(" boats leak")
        page.keyboard.press("Enter")
        expect(page.locator(".say").get_by_role("alert")).to_contain_text("not saved")
        page.keyboard.press("Escape")
        expect(page.locator(".say")).to_be_hidden()
        page.unroute("**/v1/**")

        page.keyboard.press("/")
        expect(page.locator(".say textarea")).to_have_value("Row boats leak")
        page.keyboard.press("Control+Enter")

        expect(page.locator(".sheet h1")).to_have_text("Row boats leak")
        wait_until(lambda: count_of(orchard, "Row boats leak") == 1)


def test_a_search_is_repeated_when_the_model_has_started(
    browser: Browser, orchard: Api
) -> None:
    """Hits by meaning appear although the first search used words alone."""
    node = orchard.get(node_path("harvest"))
    hit = {"node": node, "found_by": "meaning", "score": 1, "resonance": 1}
    answers = [{"items": [], "cause": "Too late."}, {"items": [hit], "cause": None}]
    near = {"own": [], "others": [], "place": None, "cause": None}
    with signed_in(browser, orchard) as page:
        page.route("**/v1/near", lambda route: route.fulfill(json=near))
        page.route("**/v1/search?*", lambda route: route.fulfill(json=answers.pop(0)))
        page.keyboard.press("/")
        page.locator(".say textarea").fill("picking time")

        expect(page.locator(".say").get_by_text("Apple harvest")).to_be_visible()


def test_a_hit_opens_at_its_line_or_page(browser: Browser, orchard: Api) -> None:
    """The list is that of the API, with operators and typos."""
    text = "A medlar.\n\n" + "Nothing here.\n\n" * 200 + "Prune the medlar in March."
    import_vault(orchard, {"Trees.md": text, "bill.pdf": pdf(9, word="Medlar")})
    wait_until(lambda: len(orchard.get("/v1/search", q="medlar")["items"]) == 2)
    with signed_in(browser, orchard) as page:
        ranked = orchard.get("/v1/search", q="medlar apple", limit=8)["items"]
        names = find(page, "medlar apple").locator(".said")
        expect(names).to_have_text([each["node"]["label"] for each in ranked])
        expect(page.locator(".say-hit").first).to_have_attribute("aria-current", "true")
        keep_picture(page, "find-partial")

        page.locator(".say textarea").fill("medlar marhc -file:bill")
        page.keyboard.press("Enter")
        expect(page.locator(".cm-line", has_text="Prune the")).to_be_in_viewport()

    with signed_in(browser, orchard) as page:
        expect(find(page, '"medlar 7"').get_by_role("link")).to_contain_text("Page 7")
        page.keyboard.press("Enter")
        expect(page.get_by_role("spinbutton")).to_have_value("7")


def test_an_operator_that_is_not_applied_is_named(browser: Browser, api: Api) -> None:
    """The remark goes when the query is corrected."""
    with signed_in(browser, api) as page:
        find(page, "tag:/cid/")
        remark = page.locator(".say").get_by_role("status").filter(has_text="inside")
        expect(remark).to_contain_text("/cid/ is not supported inside tag:")
        keep_picture(page, "find-remark")

        page.locator(".say textarea").fill("tag:cider")
        expect(remark).to_have_count(0)
