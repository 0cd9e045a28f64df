"""The side panel shows related notes of all spaces, and a shared note's matches."""

from urllib.parse import quote

import pytest
from playwright.sync_api import expect

from tests.page.test_spaces import visit
from tests.support.daemons.browser import (
    NARROW,
    barriers,
    keep_picture,
    open_address,
    open_panel,
    signed_in,
    wait_until_idle,
)
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.households import files_of
from tests.support.daemons.research_group import FILES, POSTS, research_group


@pytest.fixture(scope="module")
def group():
    with research_group() as made:
        yield made


def related_to_private_note(page, group):
    address = f"#/thought/{quote(group.key(None, 'Zzzworry'), safe='')}"
    open_address(page, f"http://127.0.0.1:{group.ada.api.port}/{address}")
    return open_panel(page, "Related").get_by_role("region", name="Related notes")


def row(related, title):
    return related.get_by_role("listitem").filter(has_text=title)


def test_link_writes_only_into_the_private_note(browser, group):
    """From either side, by keyboard. Between two shared spaces there is no button."""
    private = FILES["Zzzworry.md"]
    with signed_in(browser, group.ada.api) as page:
        related = related_to_private_note(page, group)
        shared = row(related, "Preprocessing")
        expect(shared).to_contain_text("Shared · last changed by Bob")
        before = [group.api(e).space()["digest"] for e in (group.lab, group.club)]
        row(related, "Zzzclub").get_by_role("button", name="Link").press("Enter")
        expect(row(related, "Zzzclub").get_by_role("button")).to_have_count(0)
        expect(row(related, "Zzzclub").get_by_role("link")).to_be_focused()
        listed = page.get_by_role("region", name="Linked notes", exact=True)
        expect(row(listed, "Zzzclub")).to_be_visible()
        wait_until_idle(page)
        expect(listed).not_to_contain_text("not created yet")
        keep_picture(page, "related-of-private")

        shared.get_by_role("link").click()
        expect(row(related, "Zzzworry")).to_contain_text("private")
        expect(row(related, "Zzzclub")).to_contain_text("last changed by Ada")
        expect(row(related, "Zzzclub").get_by_role("button")).to_have_count(0)
        keep_picture(page, "related-of-shared")
        row(related, "Zzzworry").get_by_role("button", name="Link").press("Enter")
        expect(page.get_by_text("Link added to your private note")).to_be_visible()
        expect(row(related, "Zzzworry").get_by_role("button")).to_have_count(0)

        linked = f"{private}\n[[Zzzclub]]\n\n[[Preprocessing]]\n"
        wait_until(lambda: files_of(group.ada)["Zzzworry.md"] == linked)
        assert [
            group.api(e).space()["digest"] for e in (group.lab, group.club)
        ] == before


def test_a_shared_note_shows_matches_at_a_phones_width(browser, group):
    """Its related notes fit there too."""
    with signed_in(browser, group.ada.api, NARROW) as page:
        related = related_to_private_note(page, group)
        expect(row(related, "Preprocessing")).to_be_visible()
        assert barriers(page) == []
        keep_picture(page, "related-narrow")
        key = quote(group.key(group.lab, "Paging"), safe="")
        visit(page, group.ada, group.lab, f"thought/{key}")

        others = page.get_by_role("region", name="Others wrote about this, too")
        expect(others).to_contain_text(POSTS["Paging"])
        keep_picture(page, "shared-matches-narrow")
