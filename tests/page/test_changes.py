"""The screen *Changes*, with the daemons of three members."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, expect

from tests.support.daemons.browser import (
    NARROW,
    barriers,
    keep_picture,
    open_address,
    signed_in,
)
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.groups import Group
from tests.support.daemons.households import files_of, household, save

NOTES = [f"lab/runs/run {number}.md" for number in range(30)]
COMMENT = "\n> [!comment]\n> - **Cem** (2027-01-08): Is <b>0.5</b> right, @Ada?\n"


@pytest.fixture
def group() -> Iterator[Group]:
    with household() as house:
        yield Group(house)


def replace_and_ask(group: Group) -> dict[str, str]:
    """Ben replaces a word everywhere, and Cem comments; return the files before."""
    ada, ben, cem = everybody = group.ada, group.ben, group.cem
    save(ada, {name: f"The threshold of {name} is 0.5.\n" for name in NOTES})
    group.settle(*everybody)
    before = files_of(ada)
    save(ben, {name: before[name].replace("threshold", "cutoff") for name in NOTES})
    group.settle(*everybody)
    save(cem, {NOTES[7]: files_of(cem)[NOTES[7]] + COMMENT})
    group.settle(*everybody)
    return before


def test_a_replace_in_thirty_notes_is_reverted(browser: Browser, group: Group) -> None:
    """Cem's later question stays, comes first, and has a dot until it is seen."""
    ada, ben = group.ada, group.ben
    before = replace_and_ask(group)

    with signed_in(browser, ada.api) as page:
        link = page.get_by_role("link", name="Changes")
        expect(link).to_contain_text("30")
        link.click()
        rows = page.get_by_role("region", name="lab").get_by_role("listitem")
        expect(rows.first).to_contain_text("Cem mentioned you: Is <b>0.5</b> right")
        dots = page.get_by_role("img", name="Changed since you looked")
        for folder in ("lab", "runs"):
            page.locator(".tree").get_by_role("button", name=folder).first.click()
        expect(dots).to_have_count(2 + len(NOTES))
        assert barriers(page) == []
        keep_picture(page, "changes-light")
        rows.first.get_by_role("button").press("Enter")
        expect(page.get_by_role("dialog").locator("del")).to_have_text("threshold")
        keep_picture(page, "changes-difference")
        page.keyboard.press("Escape")

        page.get_by_label("Changed by").select_option("Ben")
        page.get_by_role("button", name="Select all").click()
        page.get_by_role("button", name="Revert 30 selected…").click()
        expect(page.get_by_role("dialog").locator("ins")).to_have_count(30)
        assert barriers(page) == []
        keep_picture(page, "changes-revert")
        page.get_by_role("button", name="Revert", exact=True).click()
        expect(rows).to_have_count(1)
        after = before | {NOTES[7]: before[NOTES[7]] + COMMENT}
        wait_until(lambda: files_of(ben) == after)

        with signed_in(browser, ada.api, NARROW, locale="de") as narrow:
            open_address(narrow, f"http://127.0.0.1:{ada.api.port}/#/changes")
            expect(narrow.get_by_text("Cem hat dich erwähnt:")).to_be_visible()
            keep_picture(narrow, "changes-narrow")
            narrow.get_by_role("button", name="Alle als gesehen markieren").click()
        expect(page.get_by_text("No changes since you looked.")).to_be_visible()
        expect(dots).to_have_count(0)


def test_typing_that_goes_on_after_a_mark_is_listed(
    browser: Browser, group: Group
) -> None:
    """The history joins a member's typing, but not across what was seen."""
    ada, ben = group.ada, group.ben
    save(ben, {"lab/minutes.md": "Present:"})
    group.settle(ada, ben, group.cem)
    key, port = group.key(ada, "minutes"), ben.api.port

    def added() -> list[tuple[str, str]] | None:
        return group.difference(ada, "minutes") if group.rows(ada) else None

    with signed_in(browser, ben.api) as page:
        open_address(
            page, f"http://127.0.0.1:{port}/?space={group.space}#/thought/{key}"
        )
        page.locator(".cm-content").click()
        page.keyboard.press("Control+End")
        for name in (" Ada", " Ben"):
            position = group.unseen(ada)["position"]
            group.api(ada).request("POST", "/v1/seen", {"position": position})
            page.keyboard.type(name)
            wait_until(lambda name=name: added() == [("added", name)])
