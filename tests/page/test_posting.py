"""A folder is posted after one preview, and its posts are withdrawn together."""

import re

import pytest
from playwright.sync_api import expect

from tests.page.test_arranging import rows_of
from tests.support.daemons.browser import (
    NARROW,
    barriers,
    keep_picture,
    open_address,
    signed_in,
)
from tests.support.daemons.circle import circle_of
from tests.support.daemons.daemons import wait_until
from tests.support.replicas.moved_vaults import save_files
from tests.support.replicas.replicas import scratch_folder

FILES = {
    **{f"OS/System call {n}.md": f"This is about the call {n}.\n" for n in range(198)},
    "OS/Paging.md": "Paging maps memory to frames, unlike [[Segments]].\n",
    "OS/Segments.md": "Segments can have many sizes. #memory\n",
    "OS/Chapter 2.md": "This chapter is about many things.\n",
    "Diary.md": "Nobody in the circle must know of this.\n\n"
    "## My fear of exams\n\nIt keeps me awake at night.\n",
}


@pytest.fixture(scope="module")
def circle():
    """Ada alone in a circle, with her vault beside her home."""
    with scratch_folder() as folder, circle_of(folder, "ada") as made:
        save_files(folder / "Vault", FILES)
        api = made.members[0].api
        api.request("POST", "/v1/notes-folders", {"path": str(folder / "Vault")})
        wait_until(lambda: api.get("/v1/notes-folders")["items"][0]["in_step"])
        yield made


def excerpts(circle):
    return {e["title"]: e["excerpt"] for e in circle.get(0, "note-posts")["items"]}


def address(circle):
    return f"http://127.0.0.1:{circle.members[0].api.port}/#"


def row(page, title):
    rows = page.locator(".posting-row")
    return rows.filter(has=page.locator(f"label :text-is('{title}')"))


def click(within, name):
    """By its text: finding a role among hundreds of rows is slow."""
    within.locator("button", has_text=name).click()


def test_a_folder_is_posted_updated_and_withdrawn(browser, circle):
    """200 notes take at most six actions, and what leaves is what was shown."""
    with signed_in(browser, circle.members[0].api) as page:
        post_the_folder(page, circle)
        preview_a_tag_and_a_selection(page, circle)
        update_with_an_edit(page, circle)
        withdraw_all(page, circle)
        post_without_a_linked_note(page, circle)


def test_a_device_that_needs_an_update_is_named(browser, circle):
    """Also in a circle of one person, whose other causes are not shown."""
    api, code = circle.members[0].api, "circle_sync.version.own_older"
    cause = "another device of yours runs an older version of Fractality"

    def with_cause(route):
        answer = route.fetch().json()
        for each in answer.get("items", [answer]):
            each["cause"] = cause
            each["messages"]["cause"] = {"code": code, "values": {}, "text": cause}
        route.fulfill(json=answer)

    with signed_in(browser, api) as page:
        page.route(re.compile(r"/v1/circles(/\w+)?$"), with_cause)
        chosen = api.get("/v1/circles")["items"][0]["id"]
        open_address(page, f"{address(circle)}/circles/{chosen}")

        expect(page.locator(".circle-health")).to_contain_text(cause)


def post_the_folder(page, circle):
    page.evaluate(
        "window.actions = 0; for (const type of ['pointerdown', 'keydown'])"
        " addEventListener(type, () => { window.actions += 1 }, true)"
    )
    dialog = page.get_by_role("dialog")
    rows_of(page)("OS").click(button="right")
    page.get_by_role("menuitem", name="Post to a circle…").click()
    expect(row(page, "Chapter 2")).to_contain_text("The title names no subject")
    expect(dialog).not_to_contain_text("Paging maps memory")
    dialog.get_by_text("Beginning").click()
    expect(row(page, "Paging")).to_contain_text("unlike Segments.")
    expect(row(page, "Paging")).to_contain_text("Links: Segments")
    assert excerpts(circle) == {}
    click(dialog, "Publish 200 posts")
    expect(page.get_by_text("Added 200 posts")).to_be_visible()
    assert page.evaluate("window.actions") <= 6
    assert len(excerpts(circle)) == 200


def preview_a_tag_and_a_selection(page, circle):
    dialog, titles = page.get_by_role("dialog"), page.locator(".posting-row label")
    open_address(page, f"{address(circle)}/tag/memory")
    click(page.get_by_role("main"), "Post to a circle…")
    expect(titles).to_have_text(["Segments"])
    expect(dialog).to_contain_text("Already posted")
    click(dialog, "Cancel")
    rows_of(page)("Diary").first.click(modifiers=["Control"])
    click(page.locator(".tree-selection"), "Post to a circle…")
    expect(titles).to_have_text(["Diary"])
    row(page, "Diary").get_by_role("checkbox").check()
    row(page, "Diary").get_by_role("checkbox").uncheck()
    dialog.get_by_text("Headings instead of notes").click()
    expect(row(page, "My fear of exams").get_by_role("checkbox")).not_to_be_checked()
    click(dialog, "Cancel")


def update_with_an_edit(page, circle):
    dialog = page.get_by_role("dialog")
    open_address(page, f"{address(circle)}/thought/OS%2FPaging")
    mark = page.locator(".posting-mark")
    expect(mark).to_have_text("Posted to The old mill")
    paging = circle.members[0].home.parent / "Vault/OS/Paging.md"
    paging.write_text("Pages all have one size, unlike [[Segments]].\n")
    expect(mark).to_contain_text("Changed since posted")
    page.get_by_role("button", name="Actions").click()
    page.get_by_role("menuitem", name="Circles").click()
    page.get_by_role("menuitem", name="Post to The old mill…").click()
    expect(dialog).to_contain_text("Paging maps memory")
    expect(dialog).not_to_contain_text("Keep private")
    click(dialog, "Update…")
    expect(row(page, "Paging")).to_contain_text("Pages all have one size")
    click(dialog, "Edit excerpt")
    page.keyboard.press("Control+a")
    page.keyboard.insert_text("é" * 1001)
    expect(dialog.get_by_role("button", name="Update 1 post")).to_be_disabled()
    page.keyboard.press("Control+a")
    page.keyboard.insert_text("In my own words.")
    page.keyboard.press("Escape")
    assert barriers(page) == []
    click(dialog, "Update 1 post")
    expect(mark).to_have_text("Posted to The old mill")
    assert excerpts(circle)["Paging"] == "In my own words."


def withdraw_all(page, circle):
    dialog = page.get_by_role("dialog")
    page.set_viewport_size(dict(zip(("width", "height"), NARROW, strict=True)))
    open_address(page, f"{address(circle)}/circles/{circle.id}/told")
    main = page.get_by_role("main")
    main.locator(".posting-filter").fill("size")
    expect(page.locator(".posting-row")).to_have_count(1)
    main.locator(".posting-filter").fill("OS/")
    click(main, "Select all")
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
    keep_picture(page, "own-posts-narrow")
    click(main, "Withdraw 200 selected…")
    click(dialog, "Withdraw 200 posts")
    expect(main).to_contain_text("You have not posted anything yet.")


def post_without_a_linked_note(page, circle):
    dialog, main = page.get_by_role("dialog"), page.get_by_role("main")
    click(main, "Post a folder…")
    page.get_by_role("option", name="Vault/OS").click()
    dialog.get_by_text("Beginning").click()
    expect(row(page, "Paging")).to_contain_text("You unticked or withdrew this")
    expect(page.locator(".posting-row :checked")).to_have_count(0)
    keep_picture(page, "declined-notes")
    click(dialog, "Select all")
    for words in ("call", "Chapter"):
        dialog.locator(".posting-filter").fill(words)
        click(dialog, "Select none")
    dialog.locator(".posting-filter").fill("")
    row(page, "Segments").locator("input").press("Space")
    with page.expect_request(
        lambda e: e.post_data and e.url.endswith("/note-posts")
    ) as post:
        click(dialog, "Publish 1 post")
    expect(dialog).to_have_count(0)
    unticked = post.value.post_data_json["unticked"]
    assert {"key": "OS/Segments", "heading": None} in unticked
    assert excerpts(circle) == {"Paging": "Pages all have one size, unlike …."}
