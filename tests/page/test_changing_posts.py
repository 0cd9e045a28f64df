"""Changing or withdrawing a post says what it costs, and leaves what was shown."""

import pytest
from playwright.sync_api import expect

from tests.page.test_posting import click, row
from tests.page.test_reading_posts import show
from tests.support.daemons.browser import barriers, keep_picture, signed_in
from tests.support.daemons.circle import circle_of
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.posting import post_notes
from tests.support.replicas.moved_vaults import save_files
from tests.system.test_replies import ADA, BEN, arrived, write

BAYES = r"$P(A|B)=\frac{P(B|A)P(A)}{P(B)}$"


@pytest.fixture
def circle(tmp_path):
    with circle_of(tmp_path, "ada", "ben", "cleo") as made:
        yield made


def members_have(circle):
    return {e["title"]: e["excerpt"] for e in circle.get(ADA, "posts")["items"]}


def reply_to(circle, words):
    route = f"{circle.route}/posts/{arrived(circle, ADA, words)['key']}/replies"
    circle.members[ADA].api.request("POST", route, {"text": "Are you sure?"})
    wait_until(lambda: words in str(circle.get(BEN, "replies")["items"]))


def check(page, name):
    assert barriers(page) == []
    keep_picture(page, f"changing-{name}")


def test_an_update_names_its_cost_and_the_voter_is_asked_again(browser, circle):
    """The round shows the text, before and after."""
    post_notes(circle, BEN, {"Our house": "We should sell."}, whole=True)
    arrived(circle, ADA, "sell")
    with (
        signed_in(browser, circle.members[ADA].api) as ada,
        signed_in(browser, circle.members[BEN].api) as ben,
    ):
        show(ada, f"circles/{circle.id}/round")
        expect(ada.get_by_text("We should sell.")).to_be_visible()
        ada.get_by_role("button", name="I agree").click()
        wait_until(lambda: circle.get(BEN, "report")["turnout"]["votes"] == 1)
        write(circle, "Our house", "We must never sell.")
        show(ben, f"circles/{circle.id}/told")
        click(ben, "Update…")
        expect(ben.get_by_role("dialog")).to_contain_text("Loses 1 vote")
        click(ben, "Update 1 post")
        question = ben.get_by_role("dialog", name="Change what you posted?")
        expect(question).to_contain_text("1 vote is for the former text")
        check(ben, "votes")
        click(question, "Update 1 post")

        expect(ada.get_by_text("We must never sell.")).to_be_visible()
        assert circle.get(ADA, "report")["turnout"]["votes"] == 0
        check(ada, "round")


def test_a_folder_is_posted_again_as_it_is_shown(browser, circle, tmp_path):
    """It is new since the screen was opened. Its titles replace its whole notes."""
    files = {"OS/Paging.md": "Pages have one size.", "OS/Segments.md": "They vary."}
    api = circle.members[BEN].api
    with signed_in(browser, api) as page:
        show(page, f"circles/{circle.id}/told")
        expect(page.get_by_text("Post a folder…")).to_be_visible()
        save_files(tmp_path / "Vault", files)
        api.request("POST", "/v1/notes-folders", {"path": str(tmp_path / "Vault")})
        wait_until(lambda: api.get("/v1/notes-folders")["items"][0]["in_step"])
        dialog = page.get_by_role("dialog").first
        click(page, "Post a folder…")
        page.get_by_role("option", name="Vault/OS").click()
        dialog.get_by_role("radio", name="Whole note").check()
        click(dialog, "Publish 2 posts")
        reply_to(circle, "Segments")

        click(page, "Post a folder…")
        page.get_by_role("option", name="Vault/OS").click()
        expect(dialog.get_by_role("radio", name="Whole note")).to_be_checked()
        dialog.get_by_role("radio", name="Title").check()
        dialog.get_by_role("checkbox", name="Segments").uncheck()
        expect(dialog).to_contain_text("Its text is withdrawn")
        expect(dialog).to_contain_text("Will be withdrawn")
        check(page, "folder")
        click(dialog, "Publish 1, withdraw 1")
        question = page.get_by_role("dialog", name="Change what you posted?")
        expect(question).to_contain_text("1 reply of other members")
        click(question, "Cancel")
        click(dialog, "Publish 1, withdraw 1")
        click(question, "Publish 1, withdraw 1")

        wait_until(lambda: members_have(circle) == {"Paging": ""})
        assert not circle.get(ADA, "posts")["items"][0]["whole"]


def test_withdrawing_asks_before_replies_go(browser, circle):
    """A post without replies goes at once."""
    post_notes(
        circle, BEN, {"Basalt": "It is dark.", "Chalk": "It is soft."}, whole=True
    )
    reply_to(circle, "Basalt")
    with signed_in(browser, circle.members[BEN].api) as page:
        show(page, f"circles/{circle.id}/told")
        click(row(page, "Chalk"), "Withdraw")
        wait_until(lambda: [*members_have(circle)] == ["Basalt"])

        click(row(page, "Basalt"), "Withdraw")
        expect(page.get_by_role("dialog")).to_contain_text("1 reply of other members")
        assert len(circle.get(BEN, "note-posts")["items"]) == 1
        click(page.get_by_role("dialog"), "Withdraw 1 post")
        wait_until(lambda: members_have(circle) == {})


def drag_over(page, element):
    box = element.bounding_box()
    middle = box["y"] + box["height"] / 2
    page.mouse.move(box["x"] + 1, middle)
    page.mouse.down()
    page.mouse.move(box["x"] + box["width"] - 1, middle, steps=4)
    page.mouse.up()


def test_a_quote_has_the_source_of_its_formulas(browser, circle):
    """Also if only one symbol of a formula is selected."""
    text = f"The rule {BAYES} is old.\n\nSo is this:\n\n$$\nx^2\n$$\n"
    post_notes(circle, BEN, {"Bayes": text}, whole=True)
    with signed_in(browser, circle.members[ADA].api) as page:
        show(page, f"post/{arrived(circle, ADA, 'Bayes')['key']}")
        expect(page.locator("math")).to_have_count(2)
        drag_over(page, page.get_by_text("The rule"))
        click(page, "Quote the selection")
        drag_over(page, page.locator("math mi", has_text="x"))
        click(page, "Quote the selection")
        expect(page.get_by_label("Your reply")).to_have_value(
            f"> The rule {BAYES} is old.\n\n> $$ x^2 $$\n\n"
        )
        click(page, "Reply")
        expect(page.locator(".reply math")).to_have_count(2)


def test_posts_of_one_title_are_told_apart(browser, circle):
    """In the report and on the map, by their authors and first words."""
    for number, words in enumerate(("Sell it.", "Keep it.", "Paint it.")):
        post_notes(circle, number, {"Our old house": words})
    question = {"question": "What shall we do?"}
    circle.members[ADA].api.request("PUT", f"{circle.route}/question", question)
    wait_until(lambda: len(circle.get(ADA, "consensus")["items"]) == 1)
    with signed_in(browser, circle.members[ADA].api) as page:
        show(page, f"circles/{circle.id}/report")
        expect(page.locator(".opinion-table")).to_contain_text("ben: Keep it.")
        check(page, "report")
        page.get_by_role("link", name="Mind map").click()
        expect(page.get_by_role("treeitem", name="cleo: Paint it.")).to_have_count(1)
        keep_picture(page, "changing-map")
