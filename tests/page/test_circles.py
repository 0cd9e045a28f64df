"""A circle of three on the page: what resonates, who agrees, what left, who is in it.

One circle lives through these tests, in their order.
"""

import re
from collections.abc import Iterator
from typing import Final

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.support.daemons.browser import (
    NARROW,
    WIDE,
    keep_picture,
    open_address,
    open_panel,
    open_view,
    signed_in,
)
from tests.support.daemons.circle import Circle, circle_of
from tests.support.daemons.daemons import serving, wait_until
from tests.support.relay.running import relays
from tests.support.replicas.replicas import scratch_folder

CIRCLES: Final = re.compile(r"^(Circles|Kreise)( \d+ (new|neu))?$")
LONG_ALIAS: Final = "Bartholomäus von und zu der alten Mühle am unteren Wehr"
HOSTILE: Final = "<img src=x onerror=alert(1)>"
SAID: Final = (
    ("Tear the old mill down", "Please tear the old mill down", "Tear the mill down"),
    ("A bakery in the old mill", "The old mill as a bakery", "A bakery in the mill"),
    ("Swim in the pond again", "We swim in the pond again", "Swim in the pond"),
    ("حديقة بجانب النهر القديم", "حديقة كبيرة بجانب النهر القديم", "حديقة بجانب النهر"),
    (f"{HOSTILE} is no roof", f"{HOSTILE} is a roof", f"{HOSTILE} is no good roof"),
)
"""What the three persons say; each line resonates."""
VOTES: Final = (
    ("affirm", "dissent", "dissent"),
    ("affirm", "affirm", None),
    ("affirm", "affirm", "affirm"),
    ("affirm", None, None),
    (None, None, None),
)
"""How they vote on each line."""


@pytest.fixture(scope="module")
def circle() -> Iterator[Circle]:
    """Three persons tell each other five thoughts, and vote on most of them."""
    with scratch_folder() as folder, circle_of(folder, "ada", "ben", "cleo") as found:
        for line, texts in enumerate(SAID):
            for person, text in enumerate(texts):
                found.publish(person, f"said-{line}", text)
        found.wait_for_one_result()
        for texts, votes in zip(SAID, VOTES, strict=True):
            for person, choice in enumerate(votes):
                if choice is not None:
                    vote(found, person, texts[0], choice)
        cast = sum(choice is not None for votes in VOTES for choice in votes)
        wait_until(lambda: found.get(0)["counts"]["votes"] == cast)
        yield found


def vote(circle: Circle, person: int, text: str, choice: str) -> None:
    """Let somebody vote on the consensus node in which a text is."""
    query = {"mine": "false", "limit": 1000}
    said = circle.get(person, "contributions", **query)["items"]
    key = next(each["consensus"] for each in said if each["text"] == text)
    path = f"{circle.route}/consensus/{key}/vote"
    answer = circle.members[person].api.request("POST", path, {"vote": choice})
    assert answer.status == 200, answer


@pytest.mark.parametrize(
    ("size", "scheme", "name"),
    [
        pytest.param(WIDE, "dark", "wide-dark", marks=pytest.mark.variant),
        (NARROW, "light", "narrow-light"),
        pytest.param(WIDE, "light", "wide-light", marks=pytest.mark.variant),
        pytest.param(NARROW, "dark", "narrow-dark", marks=pytest.mark.variant),
    ],
)
def test_everything_fits(
    browser: Browser, circle: Circle, size: tuple[int, int], scheme: str, name: str
) -> None:
    """In each window all three parts can be read without moving them sideways."""
    api = circle.members[0].api
    with signed_in(browser, api, size, color_scheme=scheme) as page:
        open_view(page, CIRCLES)
        news = page.get_by_role("heading", level=1)
        expect(news).to_have_text(
            "Five topics among three people. Opinion is divided on one of them."
        )
        for part, seen in (
            ("Topics", page.get_by_role("region", name="All topics")),
            ("Members (3)", page.get_by_text("Invited by you.").first),
            ("Your posts (5)", page.get_by_text("Part of a topic.").first),
        ):
            page.get_by_role("link", name=part, exact=True).click()
            expect(seen).to_be_visible()
            assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
            keep_picture(page, f"circle-{part.split()[-1].strip('()')}-{name}")


def test_a_thought_says_who_says_nearly_the_same(
    browser: Browser, circle: Circle
) -> None:
    """Its sheet leads to what resonates, and agreement is apart from resonance."""
    api = circle.members[0].api
    with signed_in(browser, api, color_scheme="dark") as page:
        open_address(page, f"http://127.0.0.1:{api.port}/#/thought/said-0")

        echo = open_panel(page, "Related").get_by_role(
            "region", name="Similar posts in The old mill"
        )
        expect(echo).to_contain_text("3 people posted something similar")
        expect(echo).to_contain_text("1 agrees, 2 disagree.")
        keep_picture(page, "thought-echo-dark")
        echo.get_by_role("link").click()

        expect(page.get_by_role("heading", name="mill down").first).to_be_visible()


def test_time_tells_what_moves_among_people(browser: Browser, circle: Circle) -> None:
    """What more people say than a week ago is told beside one's own thoughts."""
    api = circle.members[0].api
    with signed_in(browser, api, color_scheme="light") as page:
        open_address(page, f"http://127.0.0.1:{api.port}/#/time")

        moved = page.get_by_role("region", name="In your circles")
        expect(moved.get_by_role("link")).to_have_count(len(SAID))
        expect(moved).to_contain_text("New this week: 3 people posted about it")
        keep_picture(page, "time-circles-light")
        moved.get_by_role("link", name="Swim in the").click()

        expect(page.get_by_role("heading", name="Swim in the")).to_be_visible()


def test_the_land_shows_what_others_say_too(browser: Browser, circle: Circle) -> None:
    """By a ring around each thought that resonates; also in German."""
    with signed_in(browser, circle.members[0].api, locale="de-DE") as page:
        open_view(page, "Graph")
        expect(page.locator(".land-echoes circle")).to_have_count(len(SAID))
        keep_picture(page, "land-echoes")
        open_view(page, CIRCLES)
        news = page.get_by_role("heading", level=1)
        expect(news).to_contain_text("Bei einem davon seid ihr geteilter Meinung.")
        keep_picture(page, "circle-german")


def test_a_vote_is_seen_by_all(browser: Browser, circle: Circle) -> None:
    """Also one of somebody else, at once; and it can be taken back."""
    with signed_in(browser, circle.members[0].api) as page:
        open_view(page, CIRCLES)
        page.get_by_role("link", name="Topics", exact=True).click()
        topics = page.get_by_role("region", name="All topics")
        topics.get_by_role("heading", name="Swim in the").get_by_role("link").click()
        texts = page.locator(".topic-page")
        expect(
            texts.get_by_role("link", name="We swim in the pond again")
        ).to_be_visible()
        expect(texts).to_contain_text("3 agree.")

        texts.get_by_role("button", name="I disagree").click()
        expect(texts).to_contain_text("2 agree, 1 disagrees.")
        vote(circle, 1, "Swim in the pond again", "dissent")
        expect(texts).to_contain_text("1 agrees, 2 disagree.")
        texts.get_by_role("button", name="Withdraw").click()
        expect(texts).to_contain_text("1 agrees, 1 disagrees, 1 has not voted.")


def test_what_left_can_be_taken_back(browser: Browser, circle: Circle) -> None:
    """Exactly the shown text leaves, after the question, and can be withdrawn."""
    api, text = circle.members[0].api, "Plant a lime tree at the gate"
    assert api.put_node("lime", text).status == 201
    with signed_in(browser, api) as page:
        open_view(page, CIRCLES)
        page.get_by_role("link", name="See what you posted").click()
        page.get_by_role("button", name=text).click()
        question = page.get_by_role("dialog", name="Post to The old mill?")
        expect(question.get_by_role("blockquote")).to_have_text(text)
        assert text not in circle.texts(0)
        question.get_by_role("button", name="Publish post").click()
        told = (
            page.get_by_role("listitem").filter(has_text="Posted").filter(has_text=text)
        )
        expect(told).to_be_visible()
        wait_until(lambda: text in circle.texts(1))

        told.get_by_role("button", name="Withdraw").click()

        expect(told).to_be_hidden()
        wait_until(lambda: text not in circle.texts(1))


def test_somebody_comes_and_goes(browser: Browser, circle: Circle) -> None:
    """By a ticket; and each step that is final says first what it means."""
    with (
        scratch_folder() as folder,
        serving(folder / "home") as newcomer,
        signed_in(browser, circle.members[0].api) as page,
        signed_in(browser, newcomer.api, NARROW, color_scheme="light") as other,
    ):
        open_view(page, CIRCLES)
        page.get_by_role("link", name="Members (3)").click()
        page.get_by_role("button", name="Create invitation").click()
        ticket = page.get_by_role("textbox", name="Invitation").input_value()

        open_view(other, CIRCLES)
        news = other.get_by_role("heading", level=1)
        expect(news).to_contain_text("No circles yet.")
        keep_picture(other, "circle-none-narrow-light")
        other.get_by_role("textbox", name="Invitation").fill(ticket)
        other.get_by_role("textbox", name="Your name in the circle").first.fill(
            LONG_ALIAS
        )
        other.get_by_role("button", name="Join").click()
        expect(
            other.get_by_text("This device does not verify")
        ).to_be_visible()  # it has no model
        expect(other.get_by_role("link", name="Members (4)")).to_be_visible()
        expect(news).to_contain_text("topics among four people.")
        keep_picture(other, "circle-joined-narrow-light")

        member = page.get_by_role("listitem").filter(has_text=LONG_ALIAS)
        decide(page, member.get_by_role("button", name="Verify"), "Verify")
        expect(member).to_contain_text("Verified by a founder.")
        keep_picture(page, "circle-long-alias")
        decide(page, member.get_by_role("button", name="Remove"), "Remove")
        expect(member).to_contain_text("Was removed.")
        expect(news).to_contain_text("You were removed from this circle.")


def decide(page: Page, button: Locator, name: str, means: str = "") -> None:
    """Press a button, read what it means, and agree."""
    button.click()
    question = page.get_by_role("dialog")
    expect(question.get_by_role("paragraph")).to_have_count(2)
    expect(question).to_contain_text(means)
    question.get_by_role("button", name=name).click()
    expect(question).to_be_hidden()


def test_an_open_circle_says_who_reads_it(browser: Browser) -> None:
    """Before anybody joins it, and always in it."""
    with (
        relays(1, "--open-circles") as (relay,),
        scratch_folder() as folder,
        serving(folder / "ada") as ada,
        serving(folder / "ben") as ben,
        signed_in(browser, ada.api) as page,
        signed_in(browser, ben.api) as other,
    ):
        page.get_by_role("link", name="Circles").click()
        page.get_by_role("textbox", name="Circle name").fill("Town hall")
        page.get_by_role("radio", name="Another language, or several").check()
        page.get_by_text("Make it public, or admit guests…").click()
        page.get_by_role("textbox", name="Relay address").fill(relay.invitation)
        page.get_by_role("button", name="Create public circle").click()
        expect(page.get_by_text(f"The relay {relay.name} reads all")).to_be_visible()
        (made,) = ada.api.get("/v1/circles")["items"]
        assert (made["mode"], made["preset"]) == ("open", "granite")
        ticket = ada.api.request("POST", f"/v1/circles/{made['id']}/invites", {})

        open_view(other, CIRCLES)
        field = other.get_by_role("textbox", name="Invitation")
        field.fill(ticket.document["ticket"])
        other.get_by_role("button", name="Join").click()
        question = other.get_by_role("dialog", name="A relay reads this circle")
        expect(question).to_contain_text("reads all posts, votes and pseudonyms")
        assert ben.api.get("/v1/circles")["items"] == []
        question.get_by_role("button", name="Accept and join").click()
        expect(other.get_by_text(f"The relay {relay.name} reads all")).to_be_visible()
        news = other.get_by_role("heading", level=1)
        expect(news).to_contain_text("No posts yet.")
        keep_picture(other, "circle-open")

        other.get_by_role("link", name="Members (2)").click()
        leave = other.get_by_role("button", name="Leave this circle…")
        decide(other, leave, "Leave", "All your posts and votes disappear")
        expect(news).to_contain_text("You have left this circle.")
