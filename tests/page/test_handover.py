"""A founder hands a circle over by clicks and leaves, and the new admin carries on."""

from contextlib import ExitStack

from playwright.sync_api import expect

from consensus.opinions.stances import Stance
from tests.compat.programs import TODAY, WITH_MODEL, ask
from tests.page.guest_rounds import (
    QUESTION,
    TEXTS,
    FoundedRound,
    as_guest,
    opened_round,
    relay_and_founder,
    tap,
)
from tests.page.test_posting import click
from tests.page.test_reading_posts import show
from tests.support.daemons.browser import barriers, keep_picture, signed_in
from tests.support.daemons.circle import circle_of
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.posting import post_notes
from tests.support.replicas.replicas import scratch_folder

ADA, BEN, CLEO = range(3)


def leave(page, warning):
    click(page, "Leave this circle…")
    expect(page.get_by_role("dialog")).to_contain_text(warning)
    keep_picture(page, "handover-leave")
    click(page.get_by_role("dialog"), "Leave")
    expect(page.get_by_role("dialog")).to_be_hidden()


def test_a_private_circle_stays_as_it_was_handed_over(browser):
    """The hidden post stays hidden through an update, until the new admin shows it."""
    with scratch_folder() as folder, circle_of(folder, "ada", "ben", "cleo") as circle:
        ada, ben, cleo = circle.members
        post_notes(circle, ADA, {"Agenda": "First the roof."})
        post_notes(circle, BEN, {"Rant": "All fools."})
        wait_until(lambda: "Rant" in circle.texts(ADA))
        (rant,) = circle.get(BEN, "note-posts")["items"]
        hiding = {"contribution": rant["id"], "hidden": True}
        ask(ada, "POST", f"{circle.route}/hidden", hiding)
        ask(ada, "PUT", f"{circle.route}/question", {"question": QUESTION})

        with signed_in(browser, ada.api) as page, signed_in(browser, cleo.api) as heir:
            show(page, f"circles/{circle.id}/people")
            click(page.get_by_role("listitem").filter(has_text="cleo"), "Make admin")
            assert barriers(page) == []
            click(page.get_by_role("dialog"), "Make admin")
            show(heir, f"circles/{circle.id}/people")
            founder = heir.get_by_role("listitem").filter(has_text="Created the circle")
            expect(founder.get_by_role("button", name="Remove")).to_be_visible()
            keep_picture(heir, "handover-people")
            expect(page.get_by_role("link", name="Your posts")).to_contain_text("1")
            leave(page, "decisions stay in force")
            expect(page.get_by_role("link", name="Your posts")).not_to_contain_text("1")
            expect(heir.get_by_role("main")).to_contain_text("Has left.")
            expect(heir.get_by_role("heading", level=1)).to_have_text(QUESTION)

        wait_until(lambda: circle.get(BEN)["counts"]["members"] == 2)
        ben.api.put_node("Rant", "Objection")
        with signed_in(browser, ben.api) as page:
            show(page, f"circles/{circle.id}/told")
            expect(page.get_by_role("main")).to_contain_text("All fools.")
            keep_picture(page, "handover-hidden")
            page.get_by_role("button", name="Update").first.click()
            page.get_by_role("dialog").get_by_role("button", name="Update").click()
            expect(page.get_by_role("dialog")).to_be_hidden()
        (post,) = circle.get(BEN, "note-posts")["items"]
        assert (post["title"], post["hidden"]) == ("Objection", True)
        wait_until(
            lambda: circle.get(BEN)["fingerprint"] == circle.get(CLEO)["fingerprint"]
        )
        assert circle.texts(CLEO) == set()

        showing = {"contribution": post["id"], "hidden": False}
        ask(cleo, "POST", f"{circle.route}/hidden", showing)
        wait_until(
            lambda: (
                [e["excerpt"] for e in circle.get(CLEO, "posts")["items"]]
                == ["All fools."]
            )
        )


def test_a_round_goes_on_without_its_founder(browser):
    """The only member inherits it, with its link, statements and guests' votes."""
    with (
        relay_and_founder() as (relay, ada),
        scratch_folder() as folder,
        ExitStack() as ending,
    ):
        founded = opened_round(relay, ada)
        TODAY.init(folder / "ben")
        ben = TODAY.serve(ending, folder / "ben", **WITH_MODEL)
        ticket = founded.ask("POST", "invites", {})["ticket"]
        joining = {"ticket": ticket, "alias": "Ben", "accepts_guests": True}
        ask(ben, "POST", "/v1/circles/join", joining)
        texts, guest = founded.at.texts(), founded.at.guest()
        for each in texts.values():
            assert founded.at.vote(guest, each, Stance.AFFIRM) == "ok"

        with signed_in(browser, ada.api) as page:
            show(page, f"circles/{founded.id}/people")
            leave(page, "so Ben becomes admin")
        route = f"/v1/circles/{founded.id}"
        wait_until(lambda: ben.api.get(route)["counts"]["members"] == 1)
        inherited = FoundedRound(ben, founded.id, founded.at)
        assert len(inherited.stances()) == len(TEXTS)

        assert founded.at.texts() == texts
        with as_guest(browser, founded.at.url) as phone:
            expect(phone.get_by_role("heading", level=1)).to_have_text(QUESTION)
            tap(phone, "I disagree")
            wait_until(lambda: len(inherited.stances()) == len(TEXTS) + 1)
        with signed_in(browser, ben.api) as page:
            show(page, f"circles/{founded.id}/guests")
            expect(page.get_by_role("main")).to_contain_text("The round is open.")
            show(page, f"circles/{founded.id}/report")
            expect(page.get_by_role("main")).to_contain_text("2 guests")
            keep_picture(page, "handover-report")
        listed = ben.api.get(f"{route}/contributions", mine="false")["items"]
        assert {each["text"] for each in listed} == {*TEXTS}
        assert inherited.ask("GET", "guests/report")["turnout"]["texts"] == len(TEXTS)
