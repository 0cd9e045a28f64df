"""A reader points out a mistake, and its author corrects it."""

import pytest
from playwright.sync_api import expect

from tests.page.test_posting import click
from tests.page.test_reading_posts import INERT, LINKS, show
from tests.page.test_unsaved import HOLDS_BACK
from tests.support.daemons.browser import NARROW, barriers, keep_picture, signed_in
from tests.support.daemons.circle import circle_of
from tests.support.daemons.posting import post_notes
from tests.support.replicas.replicas import scratch_folder
from tests.system.test_replies import ADA, BEN, arrived, ask, write

BASALT = "Basalt forms when [[lava]] cools {}.\n\nIt is dark, see [[My marks]].\n"


@pytest.fixture(scope="module")
def circle():
    with scratch_folder() as folder, circle_of(folder, "ada", "ben") as made:
        yield made


def check(page, name):
    assert barriers(page) == []
    keep_picture(page, f"replies-{name}")


def correct(circle, ben):
    show(ben, f"circles/{circle.id}")
    news = ben.get_by_role("region", name="New replies")
    expect(news.locator("blockquote")).to_have_text("Basalt forms when … cools slowly.")
    check(ben, "news")
    write(circle, "Basalt", BASALT.format("quickly"))
    show(ben, "thought/Basalt")
    expect(ben.get_by_role("region", name="Replies in")).to_contain_text("gabbro")
    check(ben, "note")
    ben.get_by_role("button", name="changed").click()
    ben.get_by_role("button", name="Update").click()
    ben.get_by_role("checkbox", name="Send 2 names").check()
    ben.get_by_role("checkbox", name="My marks").uncheck()
    expect(ben.locator("ins")).to_have_text("Basalt forms when lava cools quickly.")
    check(ben, "update")
    ben.get_by_role("button", name="Update").click()


def test_a_quoted_mistake_is_corrected_also_in_the_saved_note(browser, circle):
    """The author finds the reply in the news and beside the note."""
    post_notes(circle, BEN, {"Basalt": BASALT.format("slowly")}, whole=True)
    place = f"post/{arrived(circle, ADA, 'Basalt')['key']}"
    with signed_in(browser, circle.members[ADA].api) as ada:
        show(ada, place)
        ada.get_by_text("cools slowly").click(click_count=3)
        click(ada, "Quote the selection")
        expect(ada.get_by_label("Your reply")).to_have_value(
            "> Basalt forms when … cools slowly.\n\n"
        )
        ada.keyboard.type("That would give **gabbro**.")
        assert ada.evaluate(HOLDS_BACK)
        click(ada, "Reply")
        expect(ada.locator(".reply strong")).to_have_text("gabbro")
        assert not ada.evaluate(HOLDS_BACK)
        click(ada, "Save as a note")
        expect(ada.locator(".cm-content")).to_contain_text("cools slowly")
        with signed_in(browser, circle.members[BEN].api) as ben:
            correct(circle, ben)
            arrived(circle, ADA, "quickly")

        click(ada, "Update the saved note")

        expect(ada.locator(".cm-content")).to_contain_text("lava cools quickly")
        expect(ada.locator(".cm-content")).not_to_contain_text("slowly")
        expect(ada.locator(".cm-content")).not_to_contain_text("<!--")
        expect(ada.get_by_text("Update the saved note")).to_have_count(0)
        keep_picture(ada, "replies-saved")
        show(ada, place)
        expect(ada.locator(".reply")).to_contain_text("before the post was updated")
        check(ada, "post")


def test_a_reply_is_inert_and_can_be_hidden_edited_and_withdrawn(browser, circle):
    """It has no link and loads nothing."""
    post_notes(circle, BEN, {"Chalk": "It is soft."}, whole=True)
    key = arrived(circle, ADA, "Chalk")["key"]
    for number, text in (BEN, "\n\n".join([*INERT, LINKS])), (ADA, "Teh cliffs"):
        ask(circle, number, "POST", f"posts/{key}/replies", {"text": text})
    with signed_in(browser, circle.members[ADA].api, NARROW) as page:
        show(page, f"post/{key}")
        replies = page.locator(".reply")
        expect(replies.first).to_contain_text("<b>bold</b>")
        expect(replies.locator("a, img, b")).to_have_count(0)
        click(page, "Hide")
        expect(replies.first).to_contain_text("hidden by an admin")
        click(page, "Edit")
        page.get_by_label("Edit your reply").fill("The cliffs")
        show(page, f"circles/{circle.id}")
        assert page.evaluate(HOLDS_BACK)
        show(page, f"post/{key}")
        expect(page.get_by_label("Edit your reply")).to_have_value("The cliffs")
        check(page, "narrow")
        click(replies.last, "Save")
        expect(replies.last).to_contain_text("edited")
        click(page, "Withdraw")
        click(page.get_by_role("dialog"), "Withdraw")
        expect(replies).to_have_count(1)


def test_the_only_admin_is_warned_before_leaving(browser, circle):
    """The invitation beside it can bring in another one."""
    with signed_in(browser, circle.members[ADA].api) as page:
        show(page, f"circles/{circle.id}/people")
        page.get_by_role("checkbox", name="As admin").check()
        check(page, "admin")
        click(page, "Leave this circle…")
        expect(page.get_by_role("dialog")).to_contain_text("You are the only admin")
