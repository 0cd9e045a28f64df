"""Posts are read as they were written, and new ones are counted.

One circle lives through these tests, in their order.
"""

import pytest
from playwright.sync_api import expect

from tests.page.test_arranging import rows_of
from tests.page.test_matches import go, write
from tests.page.test_posting import click, row
from tests.page.writing import choose_action
from tests.support.daemons.browser import (
    NARROW,
    barriers,
    box_of,
    keep_picture,
    open_address,
    signed_in,
)
from tests.support.daemons.circle import circle_of
from tests.support.daemons.daemons import wait_until
from tests.support.replicas.moved_vaults import save_files
from tests.support.replicas.replicas import scratch_folder

PAGING = """Pages have $2^{12}$ bytes, unlike [[Segments]]. %%a private remark%%

## Never

- share a table

```c
int frame = page >> 12;
```

| level | bits |
|---|---|
| top | 9 |
"""
FILES = {
    "OS/Paging.md": PAGING,
    "OS/Segments.md": "Segments have many sizes, see [[Missing]] and ![[plan.png]].\n",
    "OS/Page faults.md": "",
    "OS/File systems.md": "Files have names and blocks.\n\n" * 600,
    "OS/plan.png": "no picture",
}
INERT = (
    '<b>bold</b> <a href="#/trash">tag</a> <img src="/icon.png">',
    "[[Kernel]] ![[Kernel]] #kernel https://example.invalid",
    '<div><img src="/icon.png"></div>',
)
LINKS = "[web](https://example.invalid) [app](#/trash) ![image](/i.png) [no](post:ab)"


@pytest.fixture(scope="module")
def circle():
    """Ada reads. Ben has a vault beside his home."""
    with scratch_folder() as folder, circle_of(folder, "ada", "ben") as made:
        save_files(folder / "Vault", FILES)
        api = made.members[1].api
        api.request("POST", "/v1/notes-folders", {"path": str(folder / "Vault")})
        wait_until(lambda: api.get("/v1/notes-folders")["items"][0]["in_step"])
        made.publish(0, "own", "A post by ada")
        yield made


def posted(circle):
    """Return Ben's titles, and whether each has a whole note."""
    return {e["title"]: e["whole"] for e in circle.get(1, "note-posts")["items"]}


def show(page, place):
    open_address(page, f"{page.url.partition('#')[0]}#/{place}")


def expect_paging(shown):
    expect(shown.locator(".note h2")).to_have_text("Never")
    expect(shown.locator(".note li")).to_have_text("share a table")
    expect(shown.locator("math msup")).to_have_count(1)
    expect(shown.locator("pre")).to_have_text("int frame = page >> 12;")
    expect(shown.locator("td")).to_have_text(["top", "9"])
    expect(shown).not_to_contain_text("private remark")


def test_whole_notes_are_posted_by_a_choice_of_their_own(browser, circle):
    """The preview renders them, and says which note is empty or too long."""
    with signed_in(browser, circle.members[1].api) as page:
        rows_of(page)("OS").click(button="right")
        page.get_by_role("menuitem", name="Post to a circle…").click()
        page.get_by_role("radio", name="Beginning").check()
        expect(row(page, "Paging")).to_contain_text("share a table")
        expect(row(page, "Paging")).not_to_contain_text("int frame")
        page.get_by_role("radio", name="Whole note").check()
        expect_paging(row(page, "Paging"))
        expect(row(page, "Page faults")).to_contain_text("An empty note")
        expect(row(page, "File systems")).to_contain_text("Longer than 16 kB")
        assert barriers(page) == []
        keep_picture(page, "posting-whole-notes")
        click(page, "Publish 3 posts")
        expect(page.get_by_role("dialog")).to_have_count(0)

        assert posted(circle) == {
            "Paging": True,
            "Segments": True,
            "File systems": False,
        }
        write(circle, 1, "Kernel", "It shares one machine")
        show(page, f"circles/{circle.id}/told")
        proposed = page.locator(".thought-choice li")
        expect(proposed.filter(has_text="Kernel")).to_be_visible()
        assert sorted(proposed.all_text_contents()) == ["Kernel", "Page faults"]


def test_new_posts_are_counted_until_they_are_seen(browser, circle):
    """A post has an address that a new tab opens, and links to its author's posts."""
    with signed_in(browser, circle.members[0].api) as page:
        count = page.get_by_role("banner").locator(".new-badge")
        expect(count).to_have_text("3")
        keep_picture(page, "badge")
        views = page.locator(".sidebar-foot")
        label = box_of(views.get_by_text("Recent notes"))
        icon = box_of(views.get_by_role("link", name="Trash").locator("svg"))
        assert icon["x"] - label["x"] - label["width"] >= 16
        go(page, circle, "circles")
        new = page.get_by_role("region", name="New posts")
        new.get_by_role("link", name="Paging").click()
        article = page.get_by_role("article")
        expect_paging(article)
        expect(count).to_have_text("2")
        assert barriers(page) == []
        keep_picture(page, "post")
        address = page.url
        article.get_by_role("link", name="Segments").click()
        expect(article).to_contain_text("Segments have many sizes")
        expect(count).to_have_text("1")
        go(page, circle, "circles")
        click(new, "Mark all as seen")
        expect(count).to_have_count(0)
        expect(new).to_have_count(0)

        tab = page.context.new_page()
        open_address(tab, address)
        click(tab, "Save as a note")
        expect(tab.locator(".cm-content")).to_contain_text("int frame")
        go(tab, circle, f"post/{'0' * len(address.rpartition('/')[2])}")
        expect(tab.get_by_role("main")).to_contain_text("This post is not here.")


def test_all_posts_are_listed_by_arrival_and_by_member(browser, circle):
    """HTML, tags and links have no effect. Vote and Report come with the first vote."""
    with signed_in(browser, circle.members[0].api, NARROW) as page:
        go(page, circle, f"circles/{circle.id}/all")
        posts = page.locator(".post")
        text = "\n\n".join([*INERT, LINKS, "one line\nanother", f"${'x+' * 90}x$"])
        items = [{"key": "Kernel", "title": "Kernel", "excerpt": text}]
        body = {"items": items, "with_excerpts": True}
        circle.members[1].api.request("POST", f"{circle.route}/note-posts", body)
        for each in (*INERT, "web app image no"):
            expect(posts.first).to_contain_text(each)
        expect(posts.first.locator(".note").locator("a, b, img")).to_have_count(0)
        expect(posts.first.locator("br")).to_have_count(1)
        paging = posts.filter(has_text="Never")
        click(paging, "Read the whole note")
        expect_paging(paging)
        assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
        assert barriers(page) == []
        keep_picture(page, "all-posts-narrow")
        page.get_by_role("searchbox").fill("many sizes")
        expect(page.locator(".post-title")).to_have_text(["Segments"])
        page.get_by_role("searchbox").fill("")
        page.get_by_role("combobox", name="Member").select_option(label="You (1)")
        expect(page.locator(".post-title")).to_have_text(["A post by ada"])

        tabs = page.locator(".parts")
        expect(tabs).not_to_contain_text("Vote")
        expect(tabs).not_to_contain_text("Report")
        page.get_by_role("link", name="Vote on posts").click()
        page.get_by_role("button", name="I agree").first.click()
        expect(tabs).to_contain_text("VoteReport")


def test_a_posted_folder_offers_its_new_notes(browser, circle):
    """They wait for the person, and one that is left out is not offered again."""
    new = {"OS/Threads.md": "They share memory.\n", "OS/My grades.md": "Not so good.\n"}
    with signed_in(browser, circle.members[1].api) as page:
        show(page, f"circles/{circle.id}/told")
        main, dialog = page.get_by_role("main"), page.get_by_role("dialog")
        save_files(circle.members[1].home.parent / "Vault", new)
        expect(main).to_contain_text("Folders that you posted have 2 new notes.")
        assert "Threads" not in posted(circle)
        click(main, "Update…")
        expect(row(page, "Threads")).to_contain_text("New noteWhole noteThey share")
        row(page, "My grades").locator("input").uncheck()
        click(dialog, "Publish")

        expect(main).not_to_contain_text("new note")
        assert posted(circle)["Threads"]
        assert "My grades" not in posted(circle)


def test_delete_and_erase_offer_to_withdraw(browser, circle):
    """From a note, the trash, a list and a folder; the post stays if one says so."""
    with signed_in(browser, circle.members[1].api) as page:
        dialog = page.get_by_role("dialog")
        show(page, "thought/OS%2FPaging")
        choose_action(page, "Delete")
        expect(dialog).to_contain_text("Posted to The old mill: Paging")
        keep_picture(page, "delete-posted")
        dialog.get_by_role("checkbox", name="Withdraw 1 post").uncheck()
        click(dialog, "Delete")
        expect(dialog).to_have_count(0)
        assert "Paging" in posted(circle)

        show(page, "trash")
        click(page, "Empty the trash…")
        expect(dialog).to_contain_text("Posted to The old mill: Paging")
        assert barriers(page) == []
        keep_picture(page, "erase-posted")
        click(dialog, "Erase")
        dialog.get_by_role("button", name="Close").first.click()
        assert "Paging" not in posted(circle)

        show(page, "alive/time")
        page.locator(".alive-row", has_text="Kernel").get_by_role("checkbox").check()
        click(page.get_by_role("toolbar"), "Delete")
        click(dialog, "Delete")
        expect(dialog).to_have_count(0)
        rows_of(page)("OS").click(button="right")
        page.get_by_role("menuitem", name="Delete").click()
        expect(dialog).to_contain_text("Withdraw 3 posts")
        click(dialog, "Delete")
        expect(dialog).to_have_count(0)
        assert posted(circle) == {}


def test_a_circle_says_that_it_is_connecting(browser, circle):
    """It warns of nothing meanwhile, and notices the end without an event."""
    answer = circle.members[0].api.get("/v1/circles")
    answer["items"][0] |= {"connecting": True, "cause": "nobody answers"}
    with signed_in(browser, circle.members[0].api) as page:
        page.route("**/v1/circles", lambda each: each.fulfill(json=answer))
        go(page, circle, "circles")
        health = page.locator(".circle-health")
        expect(health).to_contain_text("Connecting to the other members…")
        expect(health).not_to_contain_text("out of date")
        answer["items"][0]["connecting"] = False
        expect(health).to_contain_text("out of date")
