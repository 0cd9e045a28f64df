"""Guests vote on a phone's screen, at a real relay."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from consensus.opinions.stances import Stance
from daemon.api.page import SITE
from tests.page.guest_rounds import (
    QUESTION,
    TEXTS,
    as_guest,
    follow,
    opened_round,
    relay_and_founder,
    tap,
)
from tests.support.daemons.browser import barriers, keep_picture
from tests.support.daemons.daemons import wait_until

LOADED = "performance.getEntriesByType('resource').map((each) => each.name)"
MOST_SCRIPT_BYTES = 60_000
"""Up to the first vote, not compressed."""
HOSTILE = "<img src=x onerror=alert(1)> **is** no bench"
FIRST_VOTE = {
    "en-GB": ("I agree", "1 vote saved."),
    "de-DE": ("Ich stimme zu", "1 Stimme gespeichert."),
}
NO_STORAGE = """Object.defineProperty(window, "localStorage", {
    get() { throw new DOMException("denied", "SecurityError"); } })"""


@pytest.fixture(scope="module")
def town():
    with relay_and_founder() as found:
        yield found


@pytest.fixture(scope="module")
def square(town):
    """A round for the tests that do not count votes."""
    return opened_round(*town)


def says(page, text):
    expect(page.get_by_role("main")).to_contain_text(text)


def look(page, name):
    assert barriers(page) == []
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
    keep_picture(page, f"guest-{name}")


@pytest.mark.parametrize(("locale", "scheme"), [("en-GB", "light"), ("de-DE", "dark")])
def test_a_first_vote_needs_few_scripts(browser, square, locale, scheme):
    """In the browser's language, with no other texts and without the report."""
    agree, saved = FIRST_VOTE[locale]
    with as_guest(browser, square.at.url, locale=locale, color_scheme=scheme) as page:
        expect(page.get_by_role("heading", level=1)).to_have_text(QUESTION)
        tap(page, agree)
        says(page, saved)
        names = [Path(each).name for each in page.evaluate(LOADED)]
        look(page, "round" if locale == "en-GB" else "round-de")

    scripts = [SITE / "guest/files" / name for name in names if name.endswith(".js")]
    assert sum(each.stat().st_size for each in scripts) <= MOST_SCRIPT_BYTES
    tables = [name[:8] for name in names if name[2:3] == "-" and name.endswith(".js")]
    assert tables == [f"{locale[:2]}-guest"]


def test_two_tabs_are_one_guest(browser, town):
    """Each sees the other's votes, and one withdraws them all."""
    round_ = opened_round(*town)
    with as_guest(browser, round_.at.url) as page:
        other = page.context.new_page()
        other.goto(round_.at.url)
        tap(page, "I agree")
        says(other, "1 vote saved.")
        tap(other, "I disagree")
        says(page, "2 votes saved.")
        shown = page.get_by_role("blockquote").inner_text()
        tap(page, "Pass")
        says(page, "You have voted on every post.")
        look(page, "all-voted")
        tap(page, "Undo last vote")
        expect(page.get_by_role("blockquote")).to_have_text(shown)
        says(page, "2 votes saved.")
        assert round_.stances() == ["affirm", "dissent"]
        assert round_.ask("GET", "guests/report")["turnout"]["guests"] == 1

        other.reload()
        follow(other, "Your votes (2)")
        tap(other, "Withdraw all votes…")
        look(other, "votes")
        tap(other, "Withdraw all")
        says(other, "Your votes are withdrawn.")
        assert round_.stances() == []


def test_votes_wait_while_the_relay_is_down(browser, town):
    """They are not called saved, outlast their tab, and arrive once."""
    relay, _ = town
    round_ = opened_round(*town)
    with as_guest(browser, round_.at.url) as page:
        expect(page.get_by_role("blockquote")).to_be_visible()
        relay.stop()
        try:
            tap(page, "I agree")
            tap(page, "I disagree")
            says(page, "2 votes are waiting to be sent. The relay cannot be reached.")
            expect(page.get_by_role("main")).not_to_contain_text("saved")
            look(page, "offline")
            page.goto("about:blank")
        finally:
            relay.start("--open-circles")
        page.goto(round_.at.url)
        says(page, "2 votes saved.")
    assert round_.stances() == ["affirm", "dissent"]


def test_a_lost_answer_is_asked_for_again(browser, town):
    """A wireless network's sign-in page in its place is no receipt."""
    round_ = opened_round(*town)

    def sign_in_page(route):
        route.fetch()
        route.fulfill(content_type="text/html", body="<h1>Welcome to the hall</h1>")

    with as_guest(browser, round_.at.url) as page:
        page.route("**/votes", sign_in_page)
        tap(page, "I agree")
        says(page, "1 vote is waiting to be sent.")
        page.unroute_all(behavior="wait")
        says(page, "1 vote saved.")
    assert round_.stances() == ["affirm"]


def test_a_code_admits_one_browser(browser, town):
    """From the address, which then loses it, or typed in any way."""
    round_ = opened_round(*town, access="codes")
    first, second = round_.ask("POST", "guests/codes", {"count": 2})["items"]
    with as_guest(browser, first["url"]) as preview:  # it does not use the code up
        expect(preview.get_by_role("textbox")).to_have_value(first["code"])
    with as_guest(browser, first["url"]) as page:
        tap(page, "Continue")
        tap(page, "I agree")
        says(page, "1 vote saved.")
        assert page.url == round_.at.url
        page.goto(second["url"])
        says(page, "This browser already has a code")

    with as_guest(browser, first["url"]) as page:
        tap(page, "Continue")
        says(page, "This code was already used")
        look(page, "code")
        for typed, answer in (
            ("AAAA-AAAA-AAAA-AAAA", "This code does not belong to this round."),
            (second["code"].lower().replace("-", " "), "3 left"),
        ):
            page.get_by_role("textbox", name="Your code").fill(typed)
            tap(page, "Continue")
            says(page, answer)
        tap(page, "Pass")
        says(page, "1 vote saved.")
    assert round_.stances() == ["affirm", "pass"]


def test_a_vote_by_link_is_withdrawn_without_a_code(browser, town):
    """After the founder has changed to codes, only new votes wait for one."""
    round_ = opened_round(*town)
    with as_guest(browser, round_.at.url) as page:
        tap(page, "I agree")
        says(page, "1 vote saved.")
        round_.set(access="codes")
        tap(page, "Pass")
        says(page, "1 vote is waiting to be sent. This round needs a code.")
        expect(page.get_by_role("textbox", name="Your code")).to_be_visible()
        follow(page, "Your votes")
        page.get_by_role("button", name="Withdraw", exact=True).last.tap()
        expect(page.get_by_role("listitem")).to_have_count(1)
    assert round_.stances() == []


def test_each_of_many_texts_comes_once(browser, town):
    """The relay lists 50 at first, and a guest who comes back has voted on those."""
    round_ = opened_round(*town, texts=())
    for number in range(60):
        assert round_.at.propose(round_.at.guest(), f"Text {number}") == "ok"
    ids = [each["id"] for each in round_.ask("GET", "guests/proposals")["items"]]
    round_.ask("POST", "guests/proposals", {"ids": ids, "accept": True})
    wait_until(lambda: len(round_.at.texts()) == 60)
    with as_guest(browser, round_.at.url) as page:
        for left in range(60, 0, -1):
            if left == 5:
                page.reload()
            expect(page.get_by_text(f"{left} left", exact=True)).to_be_visible()
            tap(page, "I agree")
        says(page, "You have voted on every post.")
        says(page, "60 votes saved.")
    assert round_.stances() == ["affirm"] * 60


def test_a_closed_round_refuses_a_vote(browser, town):
    """The page says so, and sends it if the round is opened again."""
    round_ = opened_round(*town)
    with as_guest(browser, round_.at.url) as page:
        tap(page, "I agree")
        says(page, "1 vote saved.")
        round_.set(is_open=False)
        tap(page, "I disagree")
        says(page, "1 vote was refused. The round is closed.")
        look(page, "closed")
        follow(page, "Your votes")
        says(page, "I disagree · Refused.")
        expect(page.get_by_role("button", name="Withdraw")).to_have_count(0)
        assert round_.stances() == ["affirm"]

        round_.set(is_open=True)
        tap(page, "Try again")
        says(page, "2 votes saved.")


def test_a_vote_on_a_hidden_text_is_not_called_saved(browser, town):
    """The founder hid it while the guest read it."""
    round_ = opened_round(*town, texts=TEXTS[:2])
    with as_guest(browser, round_.at.url) as page:
        shown = round_.at.texts()[page.get_by_role("blockquote").inner_text()]
        round_.ask("POST", "hidden", {"contribution": shown.hex(), "hidden": True})
        wait_until(lambda: len(round_.at.texts()) == 1)
        tap(page, "I agree")
        follow(page, "Your votes")
        says(page, "This post was removed, so the vote does not count.")
        expect(page.get_by_role("main")).not_to_contain_text("saved")


def test_a_proposal_stays_text(browser, town):
    """It is counted and made one line; others get it once it is accepted."""
    round_ = opened_round(*town, texts=())
    with as_guest(browser, round_.at.url) as page:
        says(page, "There is nothing to vote on yet.")
        look(page, "empty")
        follow(page, "Propose a post")
        field = page.get_by_role("textbox", name="Your post")
        field.fill("ä" * 141)
        says(page, "141 of 140 characters")
        expect(page.get_by_role("button", name="Send proposal")).to_be_disabled()
        field.fill(HOSTILE.replace(" ", "\n\u202e", 1))
        tap(page, "Send proposal")
        says(page, "A founder must accept it before others see it.")
        look(page, "propose")

        (proposal,) = round_.ask("GET", "guests/proposals")["items"]
        decision = {"ids": [proposal["id"]], "accept": True}
        round_.ask("POST", "guests/proposals", decision)
        wait_until(round_.at.texts)
        page.goto(round_.at.url)
        expect(page.get_by_role("blockquote")).to_have_text(HOSTILE)


def test_it_works_without_storage(browser, square):
    """And says what that means."""
    with as_guest(browser, square.at.url, NO_STORAGE) as page:
        says(page, "This browser blocks storage for this page.")
        tap(page, "I agree")
        says(page, "1 vote saved.")
        look(page, "no-storage")


def test_what_is_not_there_is_said(browser, square):
    """An unknown link, and a report that is not public."""
    with as_guest(browser, square.at.url[:-22] + "A" * 22) as page:
        says(page, "There is no round at this link.")
        look(page, "unknown")
        page.goto(f"{square.at.url}#report")
        says(page, "The report of this round is not public.")
        expect(page.get_by_role("link", name="Report")).to_have_count(0)


def test_a_double_tap_is_one_vote(browser, square):
    """The second tap would fall on a text that nobody has read."""
    twice = "async it => { it.click(); await new Promise(setTimeout); it.click(); }"
    with as_guest(browser, square.at.url) as page:
        page.get_by_role("button", name="I agree").evaluate(twice)
        says(page, "1 vote saved.")
        says(page, "2 left")


def test_code_and_votes_are_sent_again_after_a_restore(browser, town):
    """The browser still has them."""
    relay, round_ = town[0], opened_round(*town, access="codes")
    (code,) = round_.ask("POST", "guests/codes", {"count": 1})["items"]
    backup = str(relay.folder.with_name("backup"))
    assert relay.run("backup", backup).returncode == 0
    with as_guest(browser, code["url"]) as page:
        for name in ("Continue", "I agree", "Pass"):
            tap(page, name)
        says(page, "2 votes saved.")
        page.goto("about:blank")
        relay.stop()
        assert relay.run("restore", backup, "--replace").returncode == 0
        relay.start("--open-circles")
        assert round_.stances() == []
        page.goto(round_.at.url)
        wait_until(lambda: round_.stances() == ["affirm", "pass"])


def test_a_guest_sees_their_group_and_saves_the_report_without_it(browser, town):
    """A saved report is handed to others."""
    round_ = opened_round(*town, texts=[HOSTILE, *(f"Plan {n}" for n in range(6))])
    ids = round_.at.texts().values()
    for stance in [Stance.AFFIRM] * 20 + [Stance.DISSENT] * 10:
        guest = round_.at.guest()
        round_.at.ask("/votes", {"votes": [guest.vote(each, stance) for each in ids]})
    round_.set(is_report_public=True)
    with as_guest(browser, round_.at.url) as page:
        for _ in ids:
            tap(page, "I disagree")
        says(page, "7 votes saved.")
        follow(page, "Report")
        says(page, "Your votes are closest to leaning B.")
        look(page, "groups")
        with page.expect_download() as saved:
            tap(page, "Save as HTML")
        html = saved.value.path().read_text()
    assert ("B: 11" in html, "&lt;img" in html) == (True, True)
    assert [
        each for each in ("closest", ">You<", "<img", "<script") if each in html
    ] == []
