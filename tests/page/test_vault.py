"""A vault with a shared folder is one vault in the web app."""

import re

from playwright.sync_api import expect

from tests.page.test_spaces import check
from tests.support.daemons.browser import signed_in
from tests.support.daemons.households import household, save, share, wait_calm

PICTURE = '<svg xmlns="http://www.w3.org/2000/svg" width="90" height="30"><rect width="90" height="30" fill="teal"/></svg>'  # noqa: E501  # one file
FILES = {
    "Diary.md": "Start.\n\nSee [[Roof#Price]] and [[Nothing]].\n\n![[Gate]]\n",
    "Ideas/Paint.md": "Green, perhaps.\n",
    "Home/Roof.md": "Old tiles.\n\n![[Paint]]\n\n## Price\n\nMuch.\n",
    "Home/Gate.md": "It squeaks. Like the [[Roof]].\n\n![[gate.svg]]\n",
    "Home/gate.svg": PICTURE,
}


def title(page, name):
    return page.get_by_role("heading", level=1, name=name)


def test_a_shared_folder_stays_a_part_of_the_vault(browser):
    """Links, embeds and the tree lead into it and back."""
    with household() as house:
        ada = house.first("ada")
        save(ada, FILES)
        house.keep_vaults(ada)
        space = share(ada, "Home")
        wait_calm(ada)
        with signed_in(browser, ada.api) as page:
            follow_links(page, space)
            read_trash(page)
            follow_rows(page, ada, space)


def follow_links(page, space):
    tree = page.locator(".tree")
    tree.get_by_role("link", name="Diary").click()
    expect(page.get_by_role("img", name="gate.svg")).to_be_visible()
    missing = page.get_by_role("link", name="Nothing")
    expect(missing).to_have_css("text-decoration-style", "dashed")
    link = page.locator('.link[data-target="Roof#Price"]')
    expect(link).not_to_have_css("text-decoration-style", "dashed")
    tree.get_by_role("button", name="Home Shared").press("ArrowRight")
    expect(tree.get_by_role("link", name="Gate", exact=True)).to_be_visible()
    check(page, "vault-personal")

    link.click()
    expect(title(page, "Roof")).to_be_visible()
    expect(page).to_have_url(re.compile(f"space={space}"))
    expect(page.locator("mark.found")).to_contain_text("Price")
    expect(page.locator(".embedded-name")).to_have_text("Paint · Personal")
    page.get_by_role("tab", name="Backlinks").click()
    backlinks = page.get_by_role("region", name="Backlinks")
    expect(backlinks).to_contain_text("2 backlinks")
    expect(tree.get_by_role("link", name="Diary")).to_be_visible()
    check(page, "vault-shared")
    backlinks.get_by_role("link", name="Diary").press("Enter")
    expect(title(page, "Diary")).to_be_visible()


def read_trash(page):
    page.get_by_role("link", name="Trash").click()
    expect(title(page, "empty")).to_be_visible()
    page.get_by_label("Show my copies from before sharing").check()
    page.get_by_role("link", name=re.compile("Roof Moved to “Home”")).click()
    expect(page.locator(".card")).to_contain_text("moved to the shared space")
    expect(page.get_by_role("heading", name="Roof")).to_be_visible()
    check(page, "vault-trash")


def follow_rows(page, ada, space):
    tree = page.locator(".tree")
    tree.get_by_role("link", name="Gate", exact=True).click()
    expect(title(page, "Gate")).to_be_visible()
    tree.get_by_role("link", name="Diary").click()
    expect(title(page, "Diary")).to_be_visible()

    # Somebody links to a shared note, which gives the link a placeholder.
    save(ada, {"Later.md": "[[Gate]]\n"})
    wait_calm(ada)
    page.evaluate("location.hash = '#/thought/Gate'")
    expect(page.locator(".cm-content").first).to_contain_text("It squeaks")
    expect(page).to_have_url(re.compile(f"space={space}"))
